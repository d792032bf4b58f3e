// Decides which program executes an action, whether it may be started again, and what its output means.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "dfs/client/commit_markers.h"
#include "workflow/model/action.h"

namespace tusk::flow {

// What happens if the task is lost while the program runs.
enum class Recovery {
  kNone,     // Its effect is unknown, so the attempt fails.
  kJob,      // The program submits one job, which publishes its output atomically and is found again.
  kMarkers,  // The program skips the effects that its commit markers name.
};
Recovery RecoveryOf(const Action& action);

// The effects whose markers prove that the whole step is done. The second is that of `tusk sqoop import`.
inline constexpr std::string_view kSqlEffect = "sql", kImportStepEffect = "import";
// Returns one of those, or an empty text for an action that may have several effects.
std::string_view FinalEffectOf(Action::Kind kind);

struct StepProgram {
  std::vector<std::string> words{};
  // A file to write first, unless the name is empty.
  std::string script_name{}, script{};
  // Whether the script itself has effects that no marker describes.
  bool is_unrepeatable = false;
};
StepProgram ProgramOf(const Action& action, const dfs::CommitMarkers& markers);

// Whether a step gets this variable from the TaskTracker. It gets none that chooses an SQL server or sets up a session.
bool IsInheritedBySteps(std::string_view name);

// Whether the end of a program's error output says that it has lost the SQL gateway or one of its workers.
bool HasLostGateway(std::string_view error_output);

// Returns the lines of the form name=value. Other lines are ignored.
Properties ParseOutputs(std::string_view output);

// Returns the line of an error output that best says what went wrong.
std::string_view ErrorLineOf(std::string_view error_output);

}  // namespace tusk::flow
