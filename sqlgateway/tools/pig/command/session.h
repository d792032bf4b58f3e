// Takes statements through the compiler and the runner.
//
// Invariant: no statement of a script runs before all of them, and the scripts that `exec` names, have been compiled.
// Thread: main. While a step runs, SIGINT and SIGTERM interrupt it.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "sqlgateway/tools/pig/command/flags.h"
#include "sqlgateway/tools/pig/compiler/compiler.h"
#include "sqlgateway/tools/pig/parser/parser.h"
#include "sqlgateway/tools/pig/runtime/runner.h"

namespace tusk::sql::pig {

class Session {
 public:
  Session(ScriptReader& reader, Runner& runner, const CompilerOptions& options)
      : reader_(reader), runner_(runner), options_(options), compiler_(runner, options) {}

  enum class Mode : uint8_t {
    kCheck,
    kScript,
    kInteractive,  // The text may use the aliases of earlier ones.
  };
  // Takes a text whose parameters have been replaced.
  Status Run(const SourceText& substituted, Mode mode);
  Status SetProperty(const std::string& name, const std::string& value);

  // Returns the exit code for the latest failure of Run.
  PigExit failure() const { return failure_; }
  bool has_quit() const { return has_quit_; }

 private:
  // Statements, and the scripts of their `exec` verbs in order.
  struct Script {
    std::vector<syntax::Statement> statements{};
    std::vector<Script> executed{};
  };
  Status Prepare(Script* script, size_t depth);
  Status CheckScript(const Script& script);
  Status RunScript(const Script& script, Compiler& compiler);
  Status BeginBatch(std::span<const Step> steps);
  Status RunPlan(const Plan& plan);
  Status RunStep(const Step& step);

  ScriptReader& reader_;
  Runner& runner_;
  const CompilerOptions options_;
  Compiler compiler_;
  std::map<std::string, std::string> properties_;
  size_t executed_scripts_ = 0;
  PigExit failure_ = kPigScriptRefused;
  bool has_stored_ = false, has_quit_ = false;
};

}  // namespace tusk::sql::pig
