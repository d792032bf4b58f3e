// Sends statements and shows what comes back, row by row as it comes.
//
// Errors: told on standard error in the server's words, as psql does: severity, message, the line with a caret, DETAIL and HINT.
// Thread: one.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>

#include "sqlgateway/tools/shell/connection.h"
#include "sqlgateway/tools/shell/output.h"
#include "sqlgateway/tools/shell/row_format.h"
#include "sqlgateway/tools/shell/statement_progress.h"

namespace tusk::sql::shell {

struct Display {
  FormatOptions format = {};
  bool quiet = false;   // no "INSERT 0 1"
  bool timing = false;  // "Time: 1.234 ms"
};

// Where a statement stands in a script, for messages.
struct Origin {
  std::string file;  // empty: typed, or of -c
  size_t line = 1;
};
// "tusk sql:FILE:LINE: ", or nothing.
std::string PrefixOf(const Origin& origin, size_t line_of_statement = 1);

// The other end of COPY.
struct CopyStreams {
  std::function<Result<std::optional<std::string>>()> read = {};  // for FROM STDIN: the next bytes; nothing at the end
  std::function<Status(std::string_view)> write = {};             // of TO STDOUT; none: where results go
};

enum class Outcome { kDone, kFailed, kDisconnected, kCannotWrite };

class StatementRunner {
 public:
  StatementRunner(Output& output, const Display& display) : output_(output), display_(display) {}

  Outcome Run(PGconn* connection, const std::string& sql, const Origin& origin, const CopyStreams& streams);
  // The last error with its code and place in the server.
  std::string LastErrorInFull() const;

 private:
  void Wait();
  ResultPointer Next();
  void Show(ResultPointer result);
  void BeginRows(const PGresult* result);
  void ShowRow(PGresult* result);
  void ShowTag(PGresult* result);
  void TakeCopyData();
  void GiveCopyData();
  void Fail(ResultPointer result);
  void Write(std::string_view text);
  void StopFor(const Status& status);
  static void OnNotice(void* runner, const char* message);

  Output& output_;
  const Display& display_;
  StatementProgress progress_;
  ResultPointer last_error_;

  // Of the statements that run.
  PGconn* connection_ = nullptr;
  const std::string* sql_ = nullptr;
  Origin origin_;
  const CopyStreams* streams_ = nullptr;
  std::unique_ptr<RowFormat> rows_;  // of the result that comes
  std::string text_;
  Outcome outcome_ = Outcome::kDone;
  bool stopped_ = false;  // the rest is not wanted
  std::chrono::nanoseconds shown_for_{0};
};

// "Time: 1234.567 ms (00:01.235)".
std::string TimingText(std::chrono::nanoseconds elapsed);

}  // namespace tusk::sql::shell
