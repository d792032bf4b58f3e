#include "sqlgateway/tools/pig/command/session.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <cstdio>

#include "common/base/try.h"
#include "sqlgateway/tools/pig/command/local_host.h"
#include "sqlgateway/tools/pig/command/properties.h"
#include "sqlgateway/tools/pig/command/verbs.h"

namespace tusk::sql::pig {
namespace {

using syntax::Statement;
using syntax::StatementKind;

bool IsVerb(const Statement& statement, std::string_view name) {
  return statement.kind == StatementKind::kCommand && statement.text == name;
}

bool ExecutesScript(const Statement& statement) { return IsVerb(statement, "exec") && !statement.words.empty(); }

// The statements after `cd` are compiled when it has run, because their paths begin in its directory.
bool EndsPlan(const Statement& statement) { return IsVerb(statement, "cd") || ExecutesScript(statement); }

// Pig runs the STOREs before a DUMP or a shell verb together, with the properties that are set by then.
bool EndsBatch(const Step& step) {
  return step.kind == Step::Kind::kDump || (step.kind == Step::Kind::kCommand && step.statement.kind == StatementKind::kCommand);
}

Status AtPosition(const Position& at, const Status& status) {
  const bool has_position = status.message().find(", column ") != std::string::npos;
  return has_position ? status : status.WithContext(PositionText(at));
}

// While it lives, the first SIGINT or SIGTERM ends the step that runs, so that its job and its temporary files are removed.
class InterruptScope {
 public:
  explicit InterruptScope(Runner& runner) {
    interrupted_runner = &runner;
    struct sigaction action = {};
    action.sa_handler = [](int) { interrupted_runner.load()->Interrupt(); };
    action.sa_flags = static_cast<int>(SA_RESETHAND | SA_RESTART);
    ::sigaction(SIGINT, &action, &on_interrupt_);
    ::sigaction(SIGTERM, &action, &on_terminate_);
  }
  ~InterruptScope() {
    ::sigaction(SIGINT, &on_interrupt_, nullptr);
    ::sigaction(SIGTERM, &on_terminate_, nullptr);
  }
  InterruptScope(const InterruptScope&) = delete;

 private:
  static inline std::atomic<Runner*> interrupted_runner = nullptr;
  struct sigaction on_interrupt_ = {}, on_terminate_ = {};
};

}  // namespace

Status Session::Run(const SourceText& substituted, Mode mode) {
  failure_ = kPigScriptRefused;
  executed_scripts_ = 0;
  Script script;
  TUSK_ASSIGN(script.statements, reader_.Read(substituted));
  TUSK_TRY(Prepare(&script, 0));
  if (mode == Mode::kCheck) return CheckScript(script);
  if (mode == Mode::kScript && std::ranges::any_of(script.statements, EndsPlan)) {
    TUSK_TRY(CheckScript(script));
    runner_.EndPlan();
  }
  has_quit_ = !script.statements.empty() && IsVerb(script.statements.back(), "quit");
  return RunScript(script, compiler_);
}

Status Session::SetProperty(const std::string& name, const std::string& value) {
  TUSK_TRY(CheckProperty(name, value));
  TUSK_ASSIGN(const bool is_obeyed, runner_.Set(name, value));
  if (!is_obeyed && !properties_.contains(name))
    std::fprintf(stderr, "%s: the property %s has no effect\n", kPigProgram, name.c_str());
  properties_[name] = value;
  return OkStatus();
}

Status Session::Prepare(Script* script, size_t depth) {
  constexpr size_t kMaxDepth = 32, kMaxScripts = 1000;
  for (const Statement& statement : script->statements) {
    if (statement.kind == StatementKind::kCommand) TUSK_TRY(CheckVerb(statement));
    if (statement.kind == StatementKind::kSet && statement.words.size() == 2)
      TUSK_TRY(AtPosition(statement.at, CheckProperty(statement.words[0], statement.words[1])));
    if (!ExecutesScript(statement)) continue;
    if (depth == kMaxDepth || ++executed_scripts_ > kMaxScripts)
      return ErrorAt(statement.at, "exec is nested more than 32 deep, or runs more than 1000 scripts", Code::kResourceExhausted);
    TUSK_ASSIGN(script->executed.emplace_back().statements, reader_.ReadExecuted(statement));
    TUSK_TRY(Prepare(&script->executed.back(), depth + 1));
  }
  return OkStatus();
}

Status Session::CheckScript(const Script& script) {
  TUSK_TRY(Compiler(runner_, options_).Compile(script.statements));
  for (const Script& executed : script.executed) TUSK_TRY(CheckScript(executed));
  return OkStatus();
}

Status Session::RunScript(const Script& script, Compiler& compiler) {
  auto executed = script.executed.begin();
  for (auto begin = script.statements.begin(), end = begin; begin != script.statements.end(); begin = end) {
    end = std::find_if(begin, script.statements.end() - 1, EndsPlan) + 1;
    failure_ = kPigScriptRefused;
    TUSK_ASSIGN(const Plan plan, compiler.Compile({begin, end}));
    const Status status = RunPlan(plan);
    runner_.EndPlan();
    TUSK_TRY(status);
    if (!ExecutesScript(end[-1])) continue;
    Compiler own_aliases(runner_, options_);
    TUSK_TRY(RunScript(*executed++, own_aliases));
  }
  return OkStatus();
}

Status Session::BeginBatch(std::span<const Step> steps) {
  failure_ = kPigScriptRefused;
  for (const Step& step : steps) {
    const std::vector<std::string>& words = step.statement.words;
    if (step.kind == Step::Kind::kStore) TUSK_TRY(AtPosition(step.at, runner_.CheckOutput(step)));
    if (step.kind == Step::Kind::kCommand && step.statement.kind == StatementKind::kSet && words.size() == 2)
      TUSK_TRY(AtPosition(step.at, SetProperty(words[0], words[1])));
  }
  return OkStatus();
}

Status Session::RunPlan(const Plan& plan) {
  for (auto begin = plan.begin(), end = begin; begin != plan.end(); begin = end) {
    end = std::find_if(begin, plan.end() - 1, EndsBatch) + 1;
    TUSK_TRY(BeginBatch({begin, end}));
    for (auto step = begin; step != end; ++step) {
      const Status status = RunStep(*step);
      if (status.ok()) continue;
      // A temporary result fails with the exit code of the output that needs it.
      const auto output = std::find_if(step, end, [](const Step& next) { return next.temporary.empty(); });
      if (output != end && output->kind == Step::Kind::kDump) failure_ = kPigScriptRefused;
      return AtPosition(step->at, status);
    }
  }
  return OkStatus();
}

Status Session::RunStep(const Step& step) {
  failure_ = kPigIoFailed;
  if (step.kind == Step::Kind::kPrint) return WriteStandardOutput(step.text + "\n");
  if (step.kind == Step::Kind::kCommand && step.statement.kind == StatementKind::kCommand)
    return RunVerb(step.statement, runner_);
  if (step.kind == Step::Kind::kCommand) {
    // SET without a value shows properties.
    const std::vector<std::string>& words = step.statement.words;
    for (const auto& [name, value] : properties_) {
      if (words.empty() || (words.size() == 1 && words[0] == name)) TUSK_TRY(WriteStandardOutput(name + "=" + value + "\n"));
    }
    return OkStatus();
  }
  failure_ = step.kind == Step::Kind::kDump ? kPigScriptRefused : has_stored_ ? kPigSomeJobsFailed : kPigJobFailed;
  const InterruptScope interrupts(runner_);
  Status status = runner_.Run(step, WriteStandardOutput);
  if (status.code() == Code::kAlreadyExists) failure_ = kPigScriptRefused;
  if (status.ok() && step.kind == Step::Kind::kStore) has_stored_ = true;
  return status;
}

}  // namespace tusk::sql::pig
