#include "workflow/steps/step_program.h"

#include <algorithm>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/tools/shell/script_scanner.h"

namespace tusk::flow {
namespace {

std::vector<std::string_view> TrimmedLines(std::string_view output) {
  std::vector<std::string_view> lines;
  while (!output.empty()) {
    const size_t end = std::min(output.find('\n'), output.size());
    if (const std::string_view line = text::Trim(output.substr(0, end)); !line.empty()) lines.push_back(line);
    output.remove_prefix(std::min(end + 1, output.size()));
  }
  return lines;
}

std::string_view WithoutExec(std::string_view script) {
  script = text::Trim(script);
  return script.starts_with("exec ") ? text::Trim(script.substr(5)) : script;
}

// Whether the shell would start nothing but the program that the first word names.
bool IsOneCommand(std::string_view script) {
  constexpr std::string_view kOperators = ";&|<>()#\n";
  char quote = 0;
  for (size_t at = 0; at < script.size(); ++at) {
    const char c = script[at];
    // A '#' begins a comment only at the start of a word.
    const bool is_operator =
        quote == 0 && kOperators.find(c) != kOperators.npos && (c != '#' || at == 0 || script[at - 1] <= ' ');
    if (quote == '\'') {
      if (c == quote) quote = 0;
    } else if (c == '\\') {
      ++at;
    } else if (c == '`' || script.substr(at, 2) == "$(" || is_operator) {
      return false;
    } else if (c == '"' || (quote == 0 && c == '\'')) {
      quote = quote == 0 ? c : '\0';
    }
  }
  return quote == 0;
}

bool IsStreamingCommand(std::string_view script) {
  script = WithoutExec(script);
  if (!IsOneCommand(script)) return false;
  if (script.starts_with("tusk job streaming ") || script.starts_with("mapred streaming ")) return true;
  constexpr std::string_view kJar = "hadoop jar ";
  return script.starts_with(kJar) && script.substr(0, script.find(' ', kJar.size())).find("hadoop-streaming") != script.npos;
}

std::string SetMarkerStatement(const dfs::CommitMarkers& markers, std::string_view effect) {
  return FormatSql("SET tusk.commit_marker = {}", SqlString(markers.PathOf(effect)));
}

// Several statements are one transaction. A single one stands alone, because some cannot be in a transaction block.
StepProgram SqlProgramOf(const Action& action, const dfs::CommitMarkers& markers) {
  StepProgram program{{"tusk", "sql"}, "step.sql", action.script};
  sql::shell::ScriptScanner scanner;
  scanner.Add(action.script);
  size_t statements = 0;
  std::string last;
  for (auto part = scanner.Next(); part; part = scanner.Next()) {
    ++statements;
    // A backslash command can run programs and other scripts, or connect again.
    if (part->kind == sql::shell::ScriptPart::Kind::kCommand) program.is_unrepeatable = true;
    last = std::move(part->text);
  }
  if (auto open = scanner.TakeOpen()) {
    ++statements;
    last = std::move(open->text);
  }
  // The step's own COMMIT takes the place of one at the end of the script.
  const std::string_view ending = text::Trim(last, " \t\r\n;");
  if (statements > 1 && text::ToLower(ending) == "commit" && text::Trim(action.script, " \t\r\n;").ends_with(ending))
    program.script.resize(program.script.rfind(ending));
  if (action.capture_output) program.words.emplace_back("-qAt");
  const auto add = [&](std::initializer_list<std::string> words) { program.words.insert(program.words.end(), words); };
  if (statements <= 1 && !program.is_unrepeatable) {
    add({"-c", SetMarkerStatement(markers, kSqlEffect), "-f", program.script_name});
  } else {
    // If the script commits by itself, that leaves the first marker.
    add({"-c", SetMarkerStatement(markers, dfs::kUnrepeatableMarker), "-c", "BEGIN", "-f", program.script_name});
    add({"-c", SetMarkerStatement(markers, kSqlEffect) + "; COMMIT"});
  }
  return program;
}

}  // namespace

Recovery RecoveryOf(const Action& action) {
  if (action.kind != Action::Kind::kCommand || action.is_resumable) return Recovery::kMarkers;
  return IsStreamingCommand(action.script) ? Recovery::kJob : Recovery::kNone;
}

std::string_view FinalEffectOf(Action::Kind kind) {
  return kind == Action::Kind::kSql ? kSqlEffect : kind == Action::Kind::kImport ? kImportStepEffect : "";
}

StepProgram ProgramOf(const Action& action, const dfs::CommitMarkers& markers) {
  StepProgram program;
  if (action.kind == Action::Kind::kSql) return SqlProgramOf(action, markers);
  if (action.kind == Action::Kind::kCommand) {
    // With exec, the job's client is the process that ends with the task.
    const bool is_job = RecoveryOf(action) == Recovery::kJob;
    program = {
        {"/bin/sh", "-e", "./.step.sh"}, ".step.sh", is_job ? "exec " + std::string(WithoutExec(action.script)) : action.script};
  } else if (action.kind == Action::Kind::kImport) {
    program.words = {"tusk", "sqoop", "import"};
  } else {
    const std::string language = action.kind == Action::Kind::kHive ? "hive" : "pig";
    program = {{"tusk", language}, action.script.empty() ? "" : "step." + language, action.script};
  }
  program.words.insert(program.words.end(), action.arguments.begin(), action.arguments.end());
  if (action.kind != Action::Kind::kCommand && !program.script_name.empty())
    program.words.insert(program.words.end(), {"-f", program.script_name});
  return program;
}

bool IsInheritedBySteps(std::string_view name) {
  constexpr std::string_view kSessionVariables[] = {"PGHOST",      "PGHOSTADDR",           "PGPORT",    "PGSERVICE",
                                                    "PGDATABASE",  "PGTARGETSESSIONATTRS", "PGOPTIONS", "PGTZ",
                                                    "PGDATESTYLE", "PGCLIENTENCODING",     "PGGEQO"};
  return std::ranges::find(kSessionVariables, name) == std::end(kSessionVariables);
}

// The clients' exit codes are those of psql, Hive and Sqoop, which do not tell this. A wrong answer cannot repeat a commit.
bool HasLostGateway(std::string_view error_output) {
  constexpr std::string_view kSigns[] = {"no SQL gateway answers",
                                         "tusk sql: connection to server",
                                         "tusk hive: connection to server",
                                         "Tusk's SQL gateway: connection to server",
                                         "server closed the connection unexpectedly",
                                         "could not receive data from server",
                                         "could not send data to server",
                                         "no connection to the server",
                                         "SSL SYSCALL error",
                                         "SSL error: unexpected eof",
                                         "SSL connection has been closed unexpectedly",
                                         "terminating connection",
                                         "no SQL worker can start",
                                         "current transaction is aborted",
                                         "the process that ran the statement has ended",
                                         "the process that kept the state of this session has ended",
                                         "has not answered whether the transaction is committed"};
  return std::ranges::any_of(kSigns, [&](std::string_view sign) { return error_output.find(sign) != error_output.npos; });
}

Properties ParseOutputs(std::string_view output) {
  Properties outputs;
  for (const std::string_view line : TrimmedLines(output)) {
    const size_t equals = line.find('=');
    if (equals == 0 || equals == line.npos || line.starts_with('#')) continue;
    outputs[std::string(text::Trim(line.substr(0, equals)))] = text::Trim(line.substr(equals + 1));
  }
  return outputs;
}

std::string_view ErrorLineOf(std::string_view error_output) {
  constexpr size_t kMaxLineBytes = 400;
  const std::vector<std::string_view> lines = TrimmedLines(error_output);
  if (lines.empty()) return {};
  // The lines after that of an SQL error show its place and give hints.
  const auto error = std::find_if(lines.rbegin(), lines.rend(), [](std::string_view line) {
    return line.find("ERROR") != line.npos || line.starts_with("FAILED: ") || line.starts_with("tusk sql: ");
  });
  const std::string_view line = error == lines.rend() ? lines.back() : *error;
  if (line.size() <= kMaxLineBytes) return line;
  size_t end = kMaxLineBytes;
  while (end > 0 && (static_cast<unsigned char>(line[end]) & 0xC0) == 0x80) --end;
  return line.substr(0, end);
}

}  // namespace tusk::flow
