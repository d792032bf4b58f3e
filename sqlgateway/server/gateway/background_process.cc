#include "sqlgateway/server/gateway/background_process.h"

#include <glog/logging.h>
#include <poll.h>

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/rpc/backoff.h"
#include "sqlgateway/server/gateway/worker_process.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::gateway {
namespace {

constexpr std::chrono::milliseconds kWorkSearchInterval{10'000};
// A search must not hold up the gateway's stop while the NameNode is down.
constexpr std::chrono::milliseconds kWorkSearchTimeout{500};
constexpr int kProcessPollMillis = 50;
// A process that fails sooner than this is started again after a growing pause.
constexpr std::chrono::milliseconds kHealthyProcess{300};
constexpr std::chrono::milliseconds kMinProcessPause{20}, kMaxProcessPause{10'000};

}  // namespace

void BackgroundProcess::Start() {
  thread_ = std::thread([this] { Run(); });
}

void BackgroundProcess::Demand() {
  const std::lock_guard lock(mutex_);
  is_demanded_ = true;
  signal_.notify_all();
}

void BackgroundProcess::Stop() {
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
    signal_.notify_all();
  }
  if (thread_.joinable()) thread_.join();
}

void BackgroundProcess::Run() {
  std::string failure;
  int early_exits = 0;
  while (failure.empty() ? WaitForWork() : Pause(rpc::ExponentialDelay(kMinProcessPause, kMaxProcessPause, early_exits))) {
    while (IsHeld()) {
      if (!Pause(kWorkSearchTimeout)) return;
    }
    const auto began = std::chrono::steady_clock::now();
    failure = RunOnce(failure);
    if (!failure.empty()) LOG(WARNING) << options_.program << " " << failure;
    const bool was_healthy = std::chrono::steady_clock::now() - began >= kHealthyProcess;
    early_exits = was_healthy ? 0 : early_exits + 1;
  }
}

bool BackgroundProcess::Pause(std::chrono::milliseconds time) {
  std::unique_lock lock(mutex_);
  return !signal_.wait_for(lock, time, [this] { return is_stopping_; });
}

bool BackgroundProcess::WaitForWork() {
  while (Pause({})) {
    const Result<bool> found = HasWork();
    if (found.ok() && *found) return true;
    std::unique_lock lock(mutex_);
    signal_.wait_for(lock, found.ok() ? kWorkSearchInterval : kWorkSearchTimeout,
                     [this] { return is_stopping_ || is_demanded_; });
    if (std::exchange(is_demanded_, false)) return !is_stopping_;
  }
  return false;
}

Status BackgroundProcess::Connect() {
  if (files_) return OkStatus();
  dfs::ClientOptions client = options_.client;
  client.timeout = client.first_contact = kWorkSearchTimeout;
  TUSK_ASSIGN(files_, dfs::FileSystem::Connect(std::move(client)));
  return OkStatus();
}

Result<bool> BackgroundProcess::HasWork() {
  TUSK_TRY(Connect());
  return options_.has_work(files_);
}

bool BackgroundProcess::IsHeld() {
  if (options_.held_by.empty()) return false;
  const Status connected = Connect();
  const Result<bool> exists = connected.ok() ? files_->Exists(options_.held_by) : Result<bool>(connected);
  LOG_IF_EVERY_N(WARNING, exists.ok() && *exists, 600) << options_.program << " waits while " << options_.held_by << " exists";
  return !exists.ok() || *exists;
}

std::string BackgroundProcess::RunOnce(const std::string& last_failure) {
  std::vector<std::string> environment = options_.environment;
  environment.push_back(std::string(link::kLastViewProcessEnd) + "=" + last_failure);
  const Result<WorkerProcess> process = StartWorker(options_.program, environment);
  if (!process.ok()) return "cannot start: " + process.status().message();
  // The process never writes to its socket, which therefore becomes readable when it ends.
  pollfd socket{.fd = process->data.fd(), .events = POLLIN, .revents = 0};
  while (Pause({}) && ::poll(&socket, 1, kProcessPollMillis) <= 0) {
  }
  const bool is_killed_here = !Pause({});
  if (is_killed_here) KillWorker(process->pid);
  const std::string end = EndWorker(process->pid);
  return is_killed_here || end == "exited with code 0" ? "" : end;
}

}  // namespace tusk::sql::gateway
