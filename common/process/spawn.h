// Starts a program as a child process, or in place of this process.
//
// Between fork and exec the child makes only async-signal-safe calls, in this order: process group, confinement, parent-death
// signal, core limit, signal dispositions, signal mask, directory, descriptors. The task sandbox depends on that order: changing
// credentials clears the parent-death signal, and paths must be resolved in the sandbox's read-only mounts.
//
// Errors: Spawn returns once the program runs. If a step or the exec fails, it reaps the child and returns that step's errno.
// Thread: any. With `kill_with_parent`, the calling thread must live as long as the child shall.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"

namespace tusk::process {

// The hooks by which a sandbox creates and restricts the child.
class Confinement {
 public:
  virtual ~Confinement() = default;
  // Is called in place of fork, and returns as fork does.
  virtual pid_t Fork() const = 0;
  // Runs in the child, and must be async-signal-safe. Returns null, or sets errno and returns a literal that names the failed step.
  virtual const char* Enter() const = 0;
  // Whether the child is in a PID namespace, where it cannot see its parent.
  virtual bool hides_parent() const = 0;
};

// As the source of a descriptor, this gives the child /dev/null for reading.
inline constexpr int kNullInput = -2;

// The child's descriptor `target` is a copy of the caller's `source`, which stays open. Sources and targets may overlap.
struct DescriptorMapping {
  int target;
  int source;
};

enum class Lookup {
  kExactPath,
  // As execvp does, this searches PATH for a name without a slash, and runs a script without `#!` with /bin/sh.
  kLikeShell,
};

enum class SignalReset { kNone, kSigpipe, kAll };

// By default the child inherits everything that fork and exec pass on.
struct SpawnOptions {
  // The child's argv, beginning with the program's name.
  std::vector<std::string> arguments = {};
  // The file to run, if that is not `arguments[0]`.
  std::string program = {};
  Lookup lookup = Lookup::kExactPath;
  // What errors call the program, if not by its file.
  std::string description = {};

  // The whole environment, as NAME=VALUE.
  std::optional<std::vector<std::string>> environment = {};
  std::string directory = {};
  std::vector<DescriptorMapping> descriptors = {};
  // Closes every descriptor above standard error that is not a target.
  bool close_other_descriptors = false;

  // Makes the child the leader of a new group, which Ctrl-C at the terminal does not reach.
  bool new_process_group = false;
  // Sends the child SIGKILL when the thread that spawned it ends.
  bool kill_with_parent = false;
  bool disable_core_dumps = false;
  // The signals that get their default disposition, even if the caller ignores them.
  SignalReset reset_signals = SignalReset::kNone;
  bool unblock_signals = false;
  const Confinement* confinement = nullptr;
};

// Why Spawn failed, for callers that retry or word the error themselves.
struct SpawnFailure {
  int error = 0;
  // Whether a child was created, and then failed to run the program.
  bool in_child = false;
  // What Confinement::Enter returned, if that failed.
  const char* confinement_step = nullptr;
};

// Returns the id of the child, which the caller must reap (exit_status.h).
Result<pid_t> Spawn(const SpawnOptions& options, SpawnFailure* failure = nullptr);

// Runs `arguments[0]` in place of this process. It returns only if that fails, with "cannot run DESCRIPTION" and the reason.
Status ReplaceProcess(const std::vector<std::string>& arguments, Lookup lookup, const std::string& description);

// Returns this process's environment, as NAME=VALUE.
std::vector<std::string> CurrentEnvironment();

}  // namespace tusk::process
