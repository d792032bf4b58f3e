// How far a long statement is, for people at a terminal: asked on a second connection, which is opened once a statement takes longer than
// a moment. Shows nothing where the server does not know: PostgreSQL's own has no such column.
//
// It never blocks: who waits for the statement also waits for Socket(), and calls Step when something came or the time is over.
// Thread: one.
#pragma once

#include <poll.h>

#include <chrono>
#include <optional>
#include <string>

#include "sqlgateway/tools/shell/connection.h"

namespace tusk::sql::shell {

// "[=====>    ]  50%  1200000 rows  3.2 s"; `percent` below 0 is unknown.
std::string FormatStatementProgress(double percent, uint64_t rows, std::chrono::nanoseconds elapsed);

class StatementProgress {
 public:
  StatementProgress();
  void Begin(PGconn* statement);  // it has been sent
  void End();                     // its first result is there: takes the line away
  pollfd Socket() const;          // fd -1: nothing to wait for
  int TimeoutMs() const;          // -1: none
  void Step();

 private:
  enum class State { kOff, kIdle, kConnecting, kAsked, kPause };
  void Ask();
  void TakeAnswer();
  void GiveUp();  // for as long as this shell runs

  State state_;
  PostgresPollingStatusType wants_ = PGRES_POLLING_WRITING;  // kConnecting
  PGconn* statement_ = nullptr;                              // null: none runs
  ConnectionPointer connection_;
  std::chrono::steady_clock::time_point begin_, next_;
  bool shown_ = false;
};

}  // namespace tusk::sql::shell
