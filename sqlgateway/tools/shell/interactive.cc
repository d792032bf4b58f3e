#include "sqlgateway/tools/shell/interactive.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "sqlgateway/tools/shell/command_words.h"
#include "sqlgateway/tools/shell/completion.h"
#include "sqlgateway/tools/shell/describe.h"
#include "sqlgateway/tools/shell/interrupt.h"
#include "sqlgateway/tools/shell/line_editor.h"

namespace tusk::sql::shell {
namespace {

// "tusk=> ", as psql's: the database, then what is waited for and whether a transaction is open.
std::string PromptFor(const Session& session) {
  PGconn* connection = session.connection.get();
  if (PQstatus(connection) == CONNECTION_BAD) return "!?> ";
  const PGTransactionStatusType transaction = PQtransactionStatus(connection);
  const char* mark = transaction == PQTRANS_INTRANS ? "*" : transaction == PQTRANS_INERROR ? "!" : "";
  return std::string(PQdb(connection)) + session.script->WaitsFor() + mark + "> ";
}

// Asks only between statements: within a transaction a failed question would end it.
std::vector<std::string> NamesFrom(const Session& session, const std::string& sql) {
  std::vector<std::string> names;
  if (PQtransactionStatus(session.connection.get()) != PQTRANS_IDLE) return names;
  const auto rows = Ask(session.connection.get(), sql);
  if (!rows.ok()) return names;
  for (const auto& row : *rows) names.push_back(row[0]);
  return names;
}

std::vector<std::string> FilesLike(const std::string& word) {
  const size_t slash = word.rfind('/');
  const std::string folder = slash == std::string::npos ? "" : word.substr(0, slash + 1), begin = word.substr(folder.size());
  std::vector<std::string> found;
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder.empty() ? "." : ExpandHome(folder), error), end; !error && at != end;
       at.increment(error)) {
    const std::string name = at->path().filename();
    if (!name.starts_with(begin) || (name.starts_with('.') && begin.empty())) continue;
    std::error_code unknown;
    found.push_back(folder + name + (at->is_directory(unknown) ? "/" : ""));
  }
  std::sort(found.begin(), found.end());
  return found;
}

Completions CompletionsFor(const Session& session, const std::string& before, const std::string& after) {
  const CompletionPlace place = FindCompletionPlace(before.starts_with('\\') ? before : session.script->open() + before, after);
  Completions found{place.word.size(), {}};
  const auto add = [&found](std::vector<std::string> words) {
    found.words.insert(found.words.end(), words.begin(), words.end());
  };
  if (place.commands) add(MatchingCommands(place.word));
  if (place.files) add(FilesLike(place.word));
  if (place.columns && !place.tables.empty()) add(MatchingNames(place.word, NamesFrom(session, ColumnNamesSql(place.tables))));
  if (place.relations) add(MatchingNames(place.word, NamesFrom(session, RelationNamesSql(place.qualifier))));
  if (place.schemas || (place.relations && place.qualifier.empty())) {
    for (std::string& schema : MatchingNames(place.word, NamesFrom(session, SchemaNamesSql())))
      found.words.push_back(schema + (place.schemas ? "" : "."));
  }
  // A bare Tab lists columns, not all of SQL.
  if (!place.word.empty()) add(MatchingKeywords(place.word, place.keywords));
  return found;
}

// People who do not know the backslash yet.
bool WantsToLeave(const std::string& line) {
  const std::string word = line.substr(0, line.find_last_not_of(" \t\n;") + 1);
  return word == "exit" || word == "quit";
}

CopyStreams DataFrom(LineEditor& editor) {
  return {.read = [&editor]() -> Result<std::optional<std::string>> {
    std::string line;
    switch (editor.Read("data, \\. ends it> ", &line)) {
      case LineEditor::Got::kInterrupt: return Cancelled("interrupted");
      case LineEditor::Got::kEnd: return std::optional<std::string>();
      case LineEditor::Got::kLine: break;
    }
    return line == "\\.\n" ? std::optional<std::string>() : std::optional(line);
  }};
}

}  // namespace

void RunInteractive(Session& session) {
  session.interactive = session.keep_going = true;
  HandleInterrupts(true);
  ScriptScanner script;
  session.script = &script;
  LineEditor editor(HistoryFile(), [&session](const std::string& before, const std::string& after) {
    return CompletionsFor(session, before, after);
  });
  const CopyStreams streams = DataFrom(editor);
  std::string typed;  // of the open statement
  Next next = Next::kOn;
  while (next != Next::kQuit) {
    std::string line;
    const auto got = editor.Read(PromptFor(session), &line);
    if (got == LineEditor::Got::kInterrupt) {
      script = {};
      typed.clear();
      continue;
    }
    if (got == LineEditor::Got::kEnd) std::fputs("\\q\n", stdout);
    if (got == LineEditor::Got::kEnd || (typed.empty() && WantsToLeave(line))) break;
    typed += line;
    script.Add(line);
    next = RunWholeParts(session, "", streams);
    if (script.WaitsFor() != '=') continue;
    editor.Remember(typed.substr(0, typed.find_last_not_of('\n') + 1));
    typed.clear();
  }
  session.script = nullptr;
  session.failed = false;  // who types sees errors; they are no outcome of the shell
}

}  // namespace tusk::sql::shell
