// Ctrl-C ends the statement that runs, and not the shell. Without a terminal, and between statements, it ends the program as usual.
//
// Thread: main; the handler asks the server from within the signal, as libpq allows.
#pragma once

#include <libpq-fe.h>
#include <signal.h>

namespace tusk::sql::shell {

// `stays`: between statements the shell stays too (it is interactive).
void HandleInterrupts(bool stays);

// Whether Ctrl-C came since the last call.
bool TakeInterrupt();

// While it lives, Ctrl-C cancels what runs on this connection.
class CancelOnInterrupt {
 public:
  explicit CancelOnInterrupt(PGconn* connection);
  ~CancelOnInterrupt();
  CancelOnInterrupt(const CancelOnInterrupt&) = delete;
};

// While it lives, Ctrl-C is noticed in ForInput only, and there for sure.
class InterruptsWait {
 public:
  InterruptsWait();
  ~InterruptsWait();
  InterruptsWait(const InterruptsWait&) = delete;

  bool ForInput(int fd) const;  // false: Ctrl-C came first

 private:
  sigset_t before_;
};

}  // namespace tusk::sql::shell
