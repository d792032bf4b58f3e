// What the parts of the shell share, and how a script runs: statement by statement, with backslash commands between them.
//
// Thread: main.
#pragma once

#include <string>

#include "sqlgateway/tools/shell/connection.h"
#include "sqlgateway/tools/shell/line_reader.h"
#include "sqlgateway/tools/shell/output.h"
#include "sqlgateway/tools/shell/script_scanner.h"
#include "sqlgateway/tools/shell/statement_runner.h"

namespace tusk::sql::shell {

struct Session {
  Session(ConnectionPointer to, Target where, Display shown, bool use_pager)
      : connection(std::move(to)),
        target(std::move(where)),
        display(std::move(shown)),
        output(use_pager),
        runner(output, display) {}

  ConnectionPointer connection;
  Target target;
  Display display;
  Output output;
  StatementRunner runner;
  bool interactive = false;
  bool keep_going = false;          // after a failed statement of a script
  bool failed = false;              // something has, of a script that went on
  int depth = 0;                    // of \i in \i
  ScriptScanner* script = nullptr;  // the one that runs
  std::string last_statement = {};  // for \g without one
};

// What a statement or command has led to. kFatal: the shell itself cannot go on: no script to read, no place for results.
enum class Next { kOn, kFailed, kQuit, kDisconnected, kFatal };

// psql's exit codes.
enum ExitCode : int { kExitDone = 0, kExitFatal = 1, kExitConnection = 2, kExitScript = 3 };
int ExitCodeOf(const Session& session, Next last);

// One request, in which there may be several statements.
Next RunStatement(Session& session, const std::string& sql, const Origin& origin, const CopyStreams& streams);
// What the script has whole by now; an error ends it unless session.keep_going.
Next RunWholeParts(Session& session, const std::string& file, const CopyStreams& streams);
Next RunScript(Session& session, LineReader& lines);
// -c: one request, so that its statements are one transaction; with backslash commands, a script.
Next RunText(Session& session, const std::string& text);
Next RunFile(Session& session, const std::string& path);  // "-": standard input

// An error of the shell's own.
Next ReportError(const Origin& origin, const Status& status);
// To where results go.
Next PrintOutput(Session& session, const std::string& text);

}  // namespace tusk::sql::shell
