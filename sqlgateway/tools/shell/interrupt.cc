#include "sqlgateway/tools/shell/interrupt.h"

#include <poll.h>
#include <signal.h>

#include <atomic>
#include <cerrno>
#include <utility>

namespace tusk::sql::shell {
namespace {

std::atomic<PGcancel*> running = nullptr;
std::atomic<bool> interrupted = false;
bool shell_stays = false;

void OnInterrupt(int signal) {
  const int error = errno;
  PGcancel* cancel = running.load();
  if (cancel != nullptr) {
    char message[256];
    PQcancel(cancel, message, sizeof(message));
  } else if (!shell_stays) {
    ::signal(signal, SIG_DFL);
    ::raise(signal);
  }
  interrupted = true;
  errno = error;
}

}  // namespace

void HandleInterrupts(bool stays) {
  shell_stays = stays;
  struct sigaction action = {};
  action.sa_handler = OnInterrupt;  // without SA_RESTART: the line editor shall notice
  ::sigaction(SIGINT, &action, nullptr);
}

bool TakeInterrupt() { return interrupted.exchange(false); }

CancelOnInterrupt::CancelOnInterrupt(PGconn* connection) { running = PQgetCancel(connection); }
CancelOnInterrupt::~CancelOnInterrupt() { PQfreeCancel(running.exchange(nullptr)); }

InterruptsWait::InterruptsWait() {
  sigset_t interrupt;
  ::sigemptyset(&interrupt);
  ::sigaddset(&interrupt, SIGINT);
  ::pthread_sigmask(SIG_BLOCK, &interrupt, &before_);
}
InterruptsWait::~InterruptsWait() { ::pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

bool InterruptsWait::ForInput(int fd) const {
  pollfd input = {fd, POLLIN, 0};
  while (!TakeInterrupt()) {
    if (::ppoll(&input, 1, nullptr, &before_) >= 0 || errno != EINTR) return true;
  }
  return false;
}

}  // namespace tusk::sql::shell
