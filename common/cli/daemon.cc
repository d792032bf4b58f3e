#include "common/cli/daemon.h"

#include <glog/logging.h>
#include <signal.h>

#include <cerrno>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/cli/exit_code.h"
#include "common/cli/service_manager.h"
#include "common/cli/start_when_free.h"
#include "common/observe/draining.h"

namespace tusk::cli {
namespace {

// Another of these signals cuts it short.
void Drain(const sigset_t& ends) {
  const std::chrono::milliseconds time = observe::BeginDraining();
  if (time.count() == 0) return;
  LOG(INFO) << "serves for " << FormatDuration(time) << " more (daemon.drain_time), and tells who asks that it is not ready";
  const timespec span{.tv_sec = time.count() / 1000, .tv_nsec = time.count() % 1000 * 1'000'000};
  while (sigtimedwait(&ends, nullptr, &span) < 0 && errno == EINTR) {
  }
}

}  // namespace

bool IsAskedToStop() {
  sigset_t pending;
  return sigpending(&pending) == 0 && (sigismember(&pending, SIGTERM) == 1 || sigismember(&pending, SIGINT) == 1);
}

int RunDaemon(std::string_view program, const std::function<Result<std::function<void()>>()>& start) {
  sigset_t ends;
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  signal(SIGPIPE, SIG_IGN);  // a peer that went away is an error of the call, not of the process

  const ServiceManager manager = ServiceManager::FromEnvironment();
  std::function<void()> stop;
  const Status started = StartWhenFree(
      [&]() -> Status {
        TUSK_ASSIGN(stop, start());
        return OkStatus();
      },
      [](const Status& held) {
        LOG(WARNING) << held.message() << "; trying again for 5 s, as its last user may just have ended";
      });
  if (!started.ok()) return Fail(program, started);
  manager.Ready();
  int signal_number = 0;
  sigwait(&ends, &signal_number);
  manager.Stopping();
  LOG(INFO) << program << " stops on signal " << signal_number;
  Drain(ends);
  struct sigaction by_default {};
  by_default.sa_handler = SIG_DFL;
  sigaction(SIGTERM, &by_default, nullptr);
  sigaction(SIGINT, &by_default, nullptr);
  pthread_sigmask(SIG_UNBLOCK, &ends, nullptr);
  stop();
  return kExitOk;
}

}  // namespace tusk::cli
