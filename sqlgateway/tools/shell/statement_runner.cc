#include "sqlgateway/tools/shell/statement_runner.h"

#include <poll.h>

#include <algorithm>
#include <array>
#include <cstdlib>

#include "sqlgateway/tools/shell/interrupt.h"

namespace tusk::sql::shell {
namespace {

using std::chrono::steady_clock;

std::vector<Column> ColumnsOf(const PGresult* result) {
  std::vector<Column> columns(static_cast<size_t>(PQnfields(result)));
  for (size_t i = 0; i < columns.size(); ++i) {
    columns[i] = {PQfname(result, static_cast<int>(i)), PQftype(result, static_cast<int>(i))};
  }
  return columns;
}

// Of the character that the server complains about, in the statement.
size_t LineOfError(const PGresult* result, std::string_view sql) {
  const char* position = PQresultErrorField(result, PG_DIAG_STATEMENT_POSITION);
  if (position == nullptr) return 1;
  uint64_t left = std::strtoull(position, nullptr, 10);
  size_t line = 1;
  for (const char c : sql) {
    if ((static_cast<uint8_t>(c) & 0xC0) != 0x80 && --left == 0) break;
    if (c == '\n') ++line;
  }
  return line;
}

}  // namespace

std::string PrefixOf(const Origin& origin, size_t line_of_statement) {
  if (origin.file.empty()) return {};
  return "tusk sql:" + origin.file + ":" + std::to_string(origin.line + line_of_statement - 1) + ": ";
}

std::string TimingText(std::chrono::nanoseconds elapsed) {
  const double ms = std::chrono::duration<double, std::milli>(elapsed).count();
  std::array<char, 96> text;
  if (ms < 1000) {
    std::snprintf(text.data(), text.size(), "Time: %.3f ms", ms);
  } else {
    const auto minutes = static_cast<int64_t>(ms / 60'000);
    const double seconds = ms / 1000 - static_cast<double>(minutes) * 60;
    if (minutes < 60) {
      std::snprintf(text.data(), text.size(), "Time: %.3f ms (%02ld:%06.3f)", ms, minutes, seconds);
    } else {
      std::snprintf(text.data(), text.size(), "Time: %.3f ms (%ld:%02ld:%06.3f)", ms, minutes / 60, minutes % 60, seconds);
    }
  }
  return text.data();
}

std::string StatementRunner::LastErrorInFull() const {
  if (last_error_ == nullptr) return "there was no error yet";
  char* text = PQresultVerboseErrorMessage(last_error_.get(), PQERRORS_VERBOSE, PQSHOW_CONTEXT_ALWAYS);
  if (text == nullptr) return "there is no memory for the message";
  std::string message = text;
  while (message.ends_with('\n')) message.pop_back();
  PQfreemem(text);
  return message;
}

void StatementRunner::OnNotice(void* runner, const char* message) {
  auto& self = *static_cast<StatementRunner*>(runner);
  self.progress_.End();
  (void)self.output_.Flush();  // an error of it comes again with the next write
  std::fprintf(stderr, "%s%s", PrefixOf(self.origin_).c_str(), message);
}

Outcome StatementRunner::Run(PGconn* connection, const std::string& sql, const Origin& origin, const CopyStreams& streams) {
  connection_ = connection;
  sql_ = &sql;
  origin_ = origin;
  streams_ = &streams;
  outcome_ = Outcome::kDone;
  stopped_ = false;
  shown_for_ = {};
  PQsetNoticeProcessor(connection, OnNotice, this);
  const auto begin = steady_clock::now();
  {
    const CancelOnInterrupt cancel(connection);
    if (PQsendQuery(connection, sql.c_str()) == 0) {
      std::fprintf(stderr, "%s%s\n", PrefixOf(origin).c_str(), pq::ErrorMessage(connection).c_str());
      return PQstatus(connection) == CONNECTION_BAD ? Outcome::kDisconnected : Outcome::kFailed;
    }
    PQsetSingleRowMode(connection);
    progress_.Begin(connection);
    while (ResultPointer result = Next()) {
      Show(std::move(result));
      if (PQstatus(connection) == CONNECTION_BAD) break;  // what libpq says next is about itself
    }
    progress_.End();
  }
  if (PQstatus(connection) == CONNECTION_BAD) outcome_ = Outcome::kDisconnected;
  if (outcome_ != Outcome::kCannotWrite) stopped_ = false;  // by a pager that was left, and only the result
  if (display_.timing) Write(TimingText(steady_clock::now() - begin - shown_for_) + "\n");
  if (const Status status = output_.Flush(); !status.ok()) StopFor(status);
  return outcome_;
}

// Until the server has sent something, or the progress has something to do.
void StatementRunner::Wait() {
  if (!stopped_) {
    if (const Status status = output_.Flush(); !status.ok()) StopFor(status);
  }
  std::array<pollfd, 2> sockets = {pollfd{PQsocket(connection_), POLLIN, 0}, progress_.Socket()};
  const int ready = ::poll(sockets.data(), sockets.size(), progress_.TimeoutMs());
  if (ready == 0 || (ready > 0 && sockets[1].revents != 0)) progress_.Step();
}

ResultPointer StatementRunner::Next() {
  while (PQisBusy(connection_) != 0) {
    Wait();
    if (PQconsumeInput(connection_) == 0) break;  // PQgetResult has the reason
  }
  return ResultPointer(PQgetResult(connection_));
}

void StatementRunner::StopFor(const Status& status) {
  if (std::exchange(stopped_, true)) return;
  // Whoever leaves the pager has seen enough; the server need not go on either.
  if (status.code() != Code::kCancelled) {
    std::fprintf(stderr, "tusk sql: %s\n", status.message().c_str());
    outcome_ = Outcome::kCannotWrite;
  }
  PGcancel* cancel = PQgetCancel(connection_);
  std::array<char, 256> error;
  if (cancel != nullptr && PQtransactionStatus(connection_) == PQTRANS_ACTIVE) PQcancel(cancel, error.data(), error.size());
  PQfreeCancel(cancel);
}

void StatementRunner::Write(std::string_view text) {
  if (stopped_) return;
  progress_.End();
  const auto begin = steady_clock::now();
  if (const Status status = output_.Write(text); !status.ok()) StopFor(status);
  shown_for_ += steady_clock::now() - begin;
}

void StatementRunner::Show(ResultPointer result) {
  switch (PQresultStatus(result.get())) {
    case PGRES_SINGLE_TUPLE: return ShowRow(result.get());
    case PGRES_TUPLES_OK: {
      if (rows_ == nullptr) BeginRows(result.get());
      text_.clear();
      rows_->End(&text_);
      rows_.reset();
      Write(text_);
      const auto begin = steady_clock::now();  // people read in the pager
      if (const Status status = output_.End(); !status.ok()) StopFor(status);
      shown_for_ += steady_clock::now() - begin;
      const std::string_view tag = PQcmdStatus(result.get());
      if (!tag.starts_with("SELECT") && !tag.starts_with("SHOW") && !tag.starts_with("FETCH") && !tag.starts_with("EXPLAIN")) {
        ShowTag(result.get());
      }
      return;
    }
    case PGRES_COMMAND_OK: return ShowTag(result.get());
    case PGRES_COPY_OUT: return TakeCopyData();
    case PGRES_COPY_IN: return GiveCopyData();
    case PGRES_EMPTY_QUERY: return;
    default: return Fail(std::move(result));
  }
}

void StatementRunner::BeginRows(const PGresult* result) {
  FormatOptions format = display_.format;
  format.columns = SizeOfTerminal().columns;  // it may have another size by now
  output_.Begin();
  rows_ = MakeRowFormat(format, ColumnsOf(result));
}

void StatementRunner::ShowRow(PGresult* result) {
  if (rows_ == nullptr) BeginRows(result);
  if (stopped_) return;
  std::vector<Cell> cells(static_cast<size_t>(PQnfields(result)));
  for (size_t i = 0; i < cells.size(); ++i) {
    const int column = static_cast<int>(i);
    if (PQgetisnull(result, 0, column) == 0) {
      cells[i] = std::string_view(PQgetvalue(result, 0, column), static_cast<size_t>(PQgetlength(result, 0, column)));
    }
  }
  text_.clear();
  rows_->Row(cells, &text_);
  if (!text_.empty()) Write(text_);
}

void StatementRunner::ShowTag(PGresult* result) {
  const std::string tag = PQcmdStatus(result);
  if (display_.quiet || tag.empty()) return;
  // Programs that read CSV and JSON do not expect it.
  const bool for_programs = display_.format.format == Format::kCsv || display_.format.format == Format::kJson;
  if (!for_programs || (output_.is_standard() && SizeOfTerminal().rows > 0)) Write(tag + "\n");
}

void StatementRunner::TakeCopyData() {
  const auto write = [this](std::string_view data) {
    if (!streams_->write) return Write(data);
    if (stopped_) return;
    if (const Status status = streams_->write(data); !status.ok()) StopFor(status);
  };
  while (true) {
    char* data = nullptr;
    const int size = PQgetCopyData(connection_, &data, 1);
    if (size > 0) {
      write({data, static_cast<size_t>(size)});
      PQfreemem(data);
    } else if (size == 0) {
      Wait();
      if (PQconsumeInput(connection_) == 0) break;
    } else {
      break;
    }
  }
  if (streams_->write) return;
  // No tag behind data that went where tags go.
  ResultPointer end = Next();
  if (end != nullptr && PQresultStatus(end.get()) != PGRES_COMMAND_OK) Fail(std::move(end));
}

void StatementRunner::GiveCopyData() {
  constexpr size_t kCopyChunkBytes = 64 << 10;
  progress_.End();
  std::string data, failure;
  bool wanted = true;
  for (bool more = true; more;) {
    auto read = streams_->read ? streams_->read()
                               : Result<std::optional<std::string>>(FailedPrecondition("there is no data for COPY here"));
    if (!read.ok()) failure = read.status().message();
    more = read.ok() && read->has_value();
    if (more) data += **read;
    if (more && data.size() < kCopyChunkBytes) continue;
    // Data that the server does not want any more is still read to its end: in a script, statements follow it.
    PQconsumeInput(connection_);
    wanted = wanted && (data.empty() || PQputCopyData(connection_, data.data(), static_cast<int>(data.size())) == 1);
    data.clear();
  }
  if (wanted) PQputCopyEnd(connection_, failure.empty() ? nullptr : failure.c_str());
}

void StatementRunner::Fail(ResultPointer result) {
  progress_.End();
  if (rows_ != nullptr) {
    // JSON stays open, so that nobody takes what came before the error for all.
    rows_.reset();
    if (const Status status = output_.End(); !status.ok()) StopFor(status);
  }
  if (stopped_) return;  // we have asked for it
  if (const Status status = output_.Flush(); !status.ok()) StopFor(status);
  if (outcome_ == Outcome::kDone) outcome_ = Outcome::kFailed;
  std::fprintf(stderr, "%s%s\n", PrefixOf(origin_, LineOfError(result.get(), *sql_)).c_str(),
               pq::ErrorMessage(result.get()).c_str());
  last_error_ = std::move(result);
}

}  // namespace tusk::sql::shell
