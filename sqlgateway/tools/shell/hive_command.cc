#include <unistd.h>

#include <clocale>
#include <cstdio>
#include <fstream>

#include "common/cli/exit_code.h"
#include "sqlgateway/language/hive/script.h"
#include "sqlgateway/tools/shell/command.h"
#include "sqlgateway/tools/shell/hive_import.h"
#include "sqlgateway/tools/shell/hive_session.h"
#include "sqlgateway/tools/shell/interrupt.h"
#include "sqlgateway/tools/shell/line_editor.h"

namespace tusk::sql::shell {
namespace {

constexpr char kHiveProgram[] = "tusk hive";
// These are beeline's exit codes.
constexpr int kHiveCannotStart = 1, kHiveFailed = 2;

void RunHiveInteractively(HiveSession& session) {
  HandleInterrupts(true);
  const std::string history = HistoryFile();
  LineEditor editor(history.empty() ? "" : history + "_hive",
                    [](const std::string&, const std::string&) { return Completions(); });
  std::string text, line;
  while (!session.has_quit()) {
    const LineEditor::Got got = editor.Read(text.empty() ? session.Prompt() : "    > ", &line);
    if (got == LineEditor::Got::kEnd) return;
    text = got == LineEditor::Got::kInterrupt ? "" : text + line;
    const auto statements = hive::SplitScript(text);
    if (!statements.empty() && !statements.back().is_terminated) continue;
    if (!statements.empty()) editor.Remember(text.substr(0, text.size() - 1));
    session.RunText(std::exchange(text, {}));
  }
}

}  // namespace

int RunHiveShell(std::vector<std::string> arguments) {
  std::setlocale(LC_CTYPE, "");
  if (MB_CUR_MAX == 1) std::setlocale(LC_CTYPE, "C.UTF-8");
  HiveFlags flags;
  if (const auto code = ParseHiveFlags(std::move(arguments), &flags))
    return *code == cli::kExitOk ? cli::kExitOk : kHiveCannotStart;
  if (!flags.metastore.empty()) {
    const Status printed = PrintHiveImport(flags);
    if (printed.ok()) return cli::kExitOk;
    cli::Fail(kHiveProgram, printed);
    return kHiveFailed;
  }
  Target& target = flags.connection.target;
  if (std::ifstream file(flags.password_file); !flags.password_file.empty() && !std::getline(file, target.password))
    return cli::Fail(kHiveProgram, NotFound("cannot read a password from " + flags.password_file)), kHiveCannotStart;
  if (const Status found = FindGateway(flags.connection, &target); !found.ok())
    return cli::Fail(kHiveProgram, found), kHiveCannotStart;
  auto connection = Connect(target);
  if (!connection.ok()) return cli::Fail(kHiveProgram, connection.status()), kHiveFailed;
  if (flags.is_beeline && !flags.silent)
    std::fprintf(stderr, "Connected to Tusk at %s:%s\n", PQhost(connection->get()), PQport(connection->get()));

  HandleInterrupts(false);
  const auto progress = HiveProgress::FromEnvironment(flags.connection);
  if (!progress.ok()) return cli::Fail(kHiveProgram, progress.status()), kHiveFailed;
  HiveSession session(std::move(*connection), flags, progress->get());
  if (!session.Begin()) return kHiveFailed;
  for (const std::string& file : flags.init_files) {
    if (!session.RunFile(file)) return kHiveFailed;
  }
  for (const std::string& text : flags.statements) {
    if (!session.has_quit() && !session.RunText(text)) return kHiveFailed;
  }
  if (flags.statements.empty() && !session.has_quit()) {
    if (flags.file.empty() && ::isatty(STDIN_FILENO) != 0) return RunHiveInteractively(session), cli::kExitOk;
    session.RunFile(flags.file.empty() ? "-" : flags.file);
  }
  if (session.has_failed()) return kHiveFailed;
  const Status complete = *progress == nullptr ? OkStatus() : (*progress)->CheckComplete();
  return complete.ok() ? cli::kExitOk : (cli::Fail(kHiveProgram, complete), kHiveFailed);
}

}  // namespace tusk::sql::shell
