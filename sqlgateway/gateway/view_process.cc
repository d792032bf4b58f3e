#include "sqlgateway/gateway/view_process.h"

#include <glog/logging.h>
#include <poll.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "sqlgateway/gateway/worker_process.h"

namespace tusk::sql::gateway {
namespace {

constexpr std::chrono::milliseconds kViewProcessTick{100};
// A process that ends sooner is started again after a growing pause.
constexpr std::chrono::milliseconds kHealthyViewProcess{300};
constexpr int kMaxViewProcessPauseTicks = 100;

}  // namespace

ViewProcess::ViewProcess(std::string program, std::vector<std::string> environment)
    : program_(std::move(program)), environment_(std::move(environment)), thread_([this] { Run(); }) {}

ViewProcess::~ViewProcess() {
  is_stopping_ = true;
  thread_.join();
}

void ViewProcess::Run() {
  for (int pause_ticks = 1; !is_stopping_;) {
    const auto began = std::chrono::steady_clock::now();
    const std::string end = RunOnce();
    if (is_stopping_) return;
    LOG(WARNING) << "the process of the continuous views " << end;
    const bool was_healthy = std::chrono::steady_clock::now() - began >= kHealthyViewProcess;
    pause_ticks = was_healthy ? 1 : std::min(2 * pause_ticks, kMaxViewProcessPauseTicks);
    for (int tick = 0; tick < pause_ticks && !is_stopping_; ++tick) std::this_thread::sleep_for(kViewProcessTick);
  }
}

std::string ViewProcess::RunOnce() {
  const Result<WorkerProcess> process = StartWorker(program_, environment_);
  if (!process.ok()) return "cannot start: " + process.status().message();
  // The process never writes to its socket, which therefore becomes readable when it ends.
  pollfd socket{.fd = process->data.fd(), .events = POLLIN, .revents = 0};
  while (!is_stopping_ && ::poll(&socket, 1, static_cast<int>(kViewProcessTick.count())) <= 0) {
  }
  if (is_stopping_) KillWorker(process->pid);
  return EndWorker(process->pid);
}

}  // namespace tusk::sql::gateway
