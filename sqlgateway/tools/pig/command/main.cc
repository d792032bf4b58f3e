// The program tusk_pig, to which `tusk pig` and `pig` hand over.
#include <glog/logging.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <fstream>
#include <iostream>
#include <random>
#include <sstream>

#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "common/cli/tree_json.h"
#include "common/config/usual_file.h"
#include "common/observe/logging.h"
#include "common/text/ascii.h"
#include "mapreduce/submit/client_config.h"
#include "sqlgateway/tools/pig/command/flags.h"
#include "sqlgateway/tools/pig/command/local_host.h"
#include "sqlgateway/tools/pig/command/session.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql::pig {
namespace {

int FailWith(PigExit code, const Status& status) { return cli::Fail(kPigProgram, status), code; }

// Returns the script of -f, -e or standard input with its parameters replaced, or nothing for a terminal.
Result<std::optional<SourceText>> ReadMainScript(const PigFlags& flags, ScriptReader& reader) {
  for (const std::string& file : flags.parameter_files) TUSK_TRY(reader.AddParameterFile(file));
  for (const std::string& parameter : flags.parameters) TUSK_TRY(reader.AddParameter(parameter));
  std::string bytes = flags.statements.value_or("");
  if (flags.file.empty() && !flags.statements) {
    if (::isatty(STDIN_FILENO) != 0) return std::optional<SourceText>();
    TUSK_ASSIGN(bytes, ReadScriptBytes(STDIN_FILENO, "standard input"));
  }
  TUSK_ASSIGN(const SourceText source, flags.file.empty() ? DecodeScript(bytes, "") : reader.Open(flags.file));
  TUSK_ASSIGN(SourceText substituted, reader.Substitute(source));
  return std::optional(std::move(substituted));
}

int WriteSubstituted(const SourceText& script) {
  const std::string path = script.file() + ".substituted";
  std::ofstream file(path);
  file << script.text();
  file.close();
  if (!file) return FailWith(kPigIoFailed, FromErrno(errno, "cannot write " + path));
  std::fprintf(stderr, "Dry run completed. Substituted pig script is at %s\n", path.c_str());
  return kPigSucceeded;
}

Status SetProperties(const PigFlags& flags, const ScriptReader& reader, Session& session) {
  std::vector<std::string> assignments;
  for (const std::string& file : flags.property_files) {
    TUSK_ASSIGN(const SourceText source, reader.Open(file));
    std::istringstream lines(source.text());
    for (std::string line; std::getline(lines, line);) {
      const std::string_view trimmed = text::Trim(line);
      if (!trimmed.empty() && trimmed[0] != '#' && trimmed[0] != '!') assignments.emplace_back(trimmed);
    }
  }
  assignments.insert(assignments.end(), flags.properties.begin(), flags.properties.end());
  for (const std::string_view assignment : assignments) {
    const size_t equals = assignment.find('=');
    if (equals == assignment.npos)
      return InvalidArgument("expected a property as NAME=VALUE, but found " + std::string(assignment));
    const std::string name(text::Trim(assignment.substr(0, equals))), value(text::Trim(assignment.substr(equals + 1)));
    TUSK_TRY(session.SetProperty(name, value));
  }
  return OkStatus();
}

void RunGrunt(ScriptReader& reader, Session& session) {
  const auto run = [&](const std::string& statements) -> Status {
    TUSK_ASSIGN(const SourceText source, DecodeScript(statements, ""));
    TUSK_ASSIGN(const SourceText substituted, reader.Substitute(source));
    return session.Run(substituted, Session::Mode::kInteractive);
  };
  std::string pending, line;
  while (!session.has_quit() && WriteStandardOutput(pending.empty() ? "grunt> " : ">> ").ok() && std::getline(std::cin, line)) {
    pending += line + "\n";
    if (EndsInsideStatement(pending)) continue;
    if (const Status status = run(std::exchange(pending, {})); !status.ok()) cli::Fail(kPigProgram, status);
  }
}

int RunPig(std::vector<std::string> arguments) {
  PigFlags flags;
  if (cli::AsksToDescribe(arguments))
    return cli::PrintTree(cli::AskForTree([&flags] { ParsePigFlags({}, &flags); }).value_or(cli::CommandTree{}));
  if (const auto code = ParsePigFlags(std::move(arguments), &flags)) return *code;
  // A closed output is an error of the step that writes to it, which then removes its temporary files.
  std::signal(SIGPIPE, SIG_IGN);
  observe::SetLogLevel(google::GLOG_ERROR);
  ScriptReader reader(LocalScriptHost());
  const Result<std::optional<SourceText>> script = ReadMainScript(flags, reader);
  if (!script.ok()) return FailWith(kPigIoFailed, script.status());
  if (flags.dry_run) return WriteSubstituted(**script);

  const bool has_cluster = !flags.conf.empty() || !flags.settings.empty() || !config::UsualFile().empty();
  std::optional<config::Config> cluster;
  if (!flags.is_local.value_or(flags.check && !has_cluster)) {
    cluster = mr::LoadClientConfig(kPigProgram, flags.conf, flags.settings, kSqlSettings);
    if (!cluster) return kPigWrongArguments;
  }
  const auto report = [](std::string_view line) { std::fprintf(stderr, "%.*s\n", static_cast<int>(line.size()), line.data()); };
  const Result<std::unique_ptr<Runner>> runner = Runner::Create({.cluster = cluster ? &*cluster : nullptr, .report = report});
  if (!runner.ok()) {
    cli::Fail(kPigProgram, runner.status());
    if (cluster && !has_cluster) report("No cluster is configured. Set TUSK_CONF, or pass -x local to use local files.");
    return kPigIoFailed;
  }
  Session session(reader, **runner, {.store_in_key_order = !cluster, .seed = std::random_device()()});
  if (const Status set = SetProperties(flags, reader, session); !set.ok()) return FailWith(kPigWrongArguments, set);
  if (!*script) return RunGrunt(reader, session), kPigSucceeded;
  if (const Status ran = session.Run(**script, flags.check ? Session::Mode::kCheck : Session::Mode::kScript); !ran.ok())
    return FailWith(session.failure(), ran);
  if (flags.check) report(flags.file + " syntax OK");
  return kPigSucceeded;
}

}  // namespace
}  // namespace tusk::sql::pig

int main(int argc, char** argv) { return tusk::sql::pig::RunPig({argv + (argc > 0 ? 1 : 0), argv + argc}); }
