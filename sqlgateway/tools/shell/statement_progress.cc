#include "sqlgateway/tools/shell/statement_progress.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>

#include "common/base/units.h"
#include "common/cli/progress.h"

namespace tusk::sql::shell {
namespace {

using std::chrono::steady_clock;
constexpr std::chrono::milliseconds kFirstQuestion{1000}, kEvery{500};
constexpr size_t kBarWidth = 30;

}  // namespace

std::string FormatStatementProgress(double percent, uint64_t rows, std::chrono::nanoseconds elapsed) {
  std::string line;
  if (percent >= 0) {
    percent = std::min(percent, 100.0);
    std::string bar(static_cast<size_t>(percent / 100 * kBarWidth), '=');
    if (bar.size() < kBarWidth) bar += '>';
    bar.resize(kBarWidth, ' ');
    char number[16];
    std::snprintf(number, sizeof(number), "%3.0f%%", std::floor(percent));
    line = "[" + bar + "] " + number + "  ";
  }
  if (rows > 0) line += std::to_string(rows) + (rows == 1 ? " row  " : " rows  ");
  return line + FormatDuration(elapsed);
}

StatementProgress::StatementProgress() : state_(cli::StdErrIsTerminal() ? State::kIdle : State::kOff) {}

void StatementProgress::Begin(PGconn* statement) {
  statement_ = statement;
  begin_ = steady_clock::now();
  next_ = begin_ + kFirstQuestion;
  if (state_ == State::kAsked) return;  // about the statement before; its answer is not shown
  if (connection_ != nullptr && state_ != State::kConnecting) state_ = State::kPause;
}

void StatementProgress::End() {
  statement_ = nullptr;
  if (std::exchange(shown_, false)) std::fputs("\r\x1b[K", stderr);
}

pollfd StatementProgress::Socket() const {
  if (state_ == State::kConnecting) {
    return {PQsocket(connection_.get()), static_cast<short>(wants_ == PGRES_POLLING_READING ? POLLIN : POLLOUT), 0};
  }
  return {state_ == State::kAsked ? PQsocket(connection_.get()) : -1, POLLIN, 0};
}

int StatementProgress::TimeoutMs() const {
  if (statement_ == nullptr || (state_ != State::kIdle && state_ != State::kPause)) return -1;
  const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(next_ - steady_clock::now()).count() + 1;
  return static_cast<int>(std::clamp<int64_t>(left, 0, 1000));
}

void StatementProgress::GiveUp() {
  connection_.reset();
  state_ = State::kOff;
}

void StatementProgress::Step() {
  if (state_ == State::kConnecting) {
    wants_ = PQconnectPoll(connection_.get());
    if (wants_ == PGRES_POLLING_FAILED) return GiveUp();
    if (wants_ == PGRES_POLLING_OK) Ask();
    return;
  }
  if (state_ == State::kAsked) return TakeAnswer();
  if (state_ == State::kOff || statement_ == nullptr || steady_clock::now() < next_) return;
  if (state_ == State::kPause) return Ask();
  const Parameters parameters = ParametersOf(statement_);
  const pq::ParameterArrays arrays(parameters);
  connection_.reset(PQconnectStartParams(arrays.keywords.data(), arrays.values.data(), 0));
  if (connection_ == nullptr || PQstatus(connection_.get()) == CONNECTION_BAD) return GiveUp();
  wants_ = PGRES_POLLING_WRITING;
  state_ = State::kConnecting;
}

void StatementProgress::Ask() {
  if (statement_ == nullptr) {
    state_ = State::kPause;
    return;
  }
  const std::string question =
      "select progress, rows from pg_catalog.pg_stat_activity where pid = " + std::to_string(PQbackendPID(statement_));
  if (PQsendQuery(connection_.get(), question.c_str()) == 0) return GiveUp();
  state_ = State::kAsked;
}

void StatementProgress::TakeAnswer() {
  if (PQconsumeInput(connection_.get()) == 0) return GiveUp();
  while (PQisBusy(connection_.get()) == 0) {
    const ResultPointer result(PQgetResult(connection_.get()));
    if (result == nullptr) {
      state_ = State::kPause;
      next_ = steady_clock::now() + kEvery;
      return;
    }
    if (PQresultStatus(result.get()) != PGRES_TUPLES_OK) return GiveUp();
    if (statement_ == nullptr || PQntuples(result.get()) == 0) continue;
    const double permille = std::strtod(PQgetvalue(result.get(), 0, 0), nullptr);  // 0: unknown as yet
    std::string line =
        FormatStatementProgress(permille > 0 ? permille / 10 : -1, std::strtoull(PQgetvalue(result.get(), 0, 1), nullptr, 10),
                                steady_clock::now() - begin_);
    if (const size_t columns = cli::StdErrColumns(); columns > 0) line.resize(std::min(line.size(), columns - 1));
    std::fprintf(stderr, "\r%s\x1b[K", line.c_str());
    shown_ = true;
  }
}

}  // namespace tusk::sql::shell
