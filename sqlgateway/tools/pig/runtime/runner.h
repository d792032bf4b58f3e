// Runs the steps of a plan with its user's rights: in this process, or as a job if their input is large.
//
// Errors: a Status whose message is for the user. kCancelled after Interrupt.
// Durability: the directory of a STORE appears whole, with _SUCCESS, or not at all.
// Thread: one, but Interrupt is for any thread and for signal handlers.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/config/config.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/tools/pig/compiler/compiler.h"

namespace tusk::sql::pig {

struct RunnerOptions {
  // The cluster's settings. Without them (-x local), paths name local files, and everything runs in this process.
  const config::Config* cluster = nullptr;
  // Takes warnings and progress, one line at a time and without its end. Progress comes from another thread.
  std::function<void(std::string_view line)> report{};
};

// Takes the next piece of the output of DUMP.
using WriteLines = std::function<Status(std::string_view lines)>;

class Runner : public Environment {
 public:
  static Result<std::unique_ptr<Runner>> Create(RunnerOptions options);

  // Returns the files that LOAD and STORE use, which are local ones with -x local.
  virtual const std::shared_ptr<dfs::FileSystem>& files() = 0;
  // Returns the absolute path in files(). It refuses the URI of another file system.
  virtual Result<std::string> Resolve(std::string_view path) = 0;
  virtual const std::string& directory() const = 0;
  virtual Status ChangeDirectory(std::string_view path) = 0;
  // Obeys the job's name and queue, the output's compression, and the settings that begin with "tusk.". Returns false for others.
  virtual Result<bool> Set(std::string_view name, std::string_view value) = 0;

  // Fails with kAlreadyExists if the directory of a kStore step exists. Run checks this too.
  virtual Status CheckOutput(const Step& store) = 0;
  // Runs a step of the kind kKeep, kStream, kStore or kDump. The last gives its rows to `write`.
  virtual Status Run(const Step& step, const WriteLines& write) = 0;
  // Runs a shell verb that changes something, unless an earlier attempt of this workflow step has. `is_repeatable` says that
  // running it twice in a row does no harm, as with rmf and mkdir.
  virtual Status RunEffect(bool is_repeatable, const std::function<Status()>& change) = 0;
  // Drops the temporary results of a plan, whether or not its steps have succeeded.
  virtual void EndPlan() = 0;

  // Ends the step that runs, or else the next one of this plan.
  virtual void Interrupt() = 0;
};

}  // namespace tusk::sql::pig
