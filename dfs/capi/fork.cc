#include "dfs/capi/fork.h"

#include <pthread.h>

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <set>
#include <thread>

#include "dfs/capi/handles.h"
#include "dfs/client/input_stream.h"
#include "dfs/client/remote_file_system.h"

namespace tusk::dfs::capi {
namespace {

constexpr std::chrono::milliseconds kForkPatience{1000}, kForkPollInterval{1};

std::mutex fork_mutex;  // The forking thread holds it.
std::atomic<bool> is_forking{false};
std::atomic<int> threads_in_calls{0};
thread_local int call_depth = 0;

// In the child, this stands for a file that the parent writes. Even Close fails, because success would promise durable bytes.
class ParentsOutput final : public OutputStream {
 public:
  explicit ParentsOutput(const OutputStream& out) : file_(out.file()), position_(out.position()) {}

  using OutputStream::Write;
  Status Write(std::span<const std::byte>) override { return Refusal(); }
  Status Flush() override { return Refusal(); }
  Status Sync() override { return Refusal(); }
  Status Close() override { return Refusal(); }
  uint64_t position() const override { return position_; }
  const FileStatus& file() const override { return file_; }

 private:
  Status Refusal() const {
    return FailedPrecondition(
        "cannot write or close " + file_.path +
        " after a fork, because it belongs to the process that has opened it; open the file after the fork");
  }

  const FileStatus file_;
  const uint64_t position_;
};

void RestartHandlesAfterFork() {
  std::set<ClientContext*> contexts;
  Connections().ForEach([&](hdfs_internal& connection) {
    std::construct_at(&connection.mutex);
    if (auto* const remote = dynamic_cast<RemoteFileSystem*>(connection.fs.get())) contexts.insert(&remote->context());
  });
  OpenFiles().ForEach([&](hdfsFile_internal& file) {
    std::construct_at(&file.mutex);
    if (auto* const in = dynamic_cast<DfsInputStream*>(file.in.get())) {
      in->RestartAfterFork();
      contexts.insert(&in->context());
    }
    if (const OutputStream* const leaked = file.out.release()) file.out = std::make_unique<ParentsOutput>(*leaked);
  });
  for (ClientContext* const context : contexts) ClientContext::RestartAfterFork(context);
}

void HoldCallsBeforeFork() {
  fork_mutex.lock();
  is_forking = true;
  const auto deadline = std::chrono::steady_clock::now() + kForkPatience;
  while (threads_in_calls > 0 && std::chrono::steady_clock::now() < deadline) std::this_thread::sleep_for(kForkPollInterval);
}

void AdmitCallsAfterFork() {
  is_forking = false;
  fork_mutex.unlock();
}

// This starts no thread and makes no request, since many children only call exec.
void BeginForkedChild() {
  threads_in_calls = 0;
  AdmitCallsAfterFork();
  RestartHandlesAfterFork();
  EndFuturesAfterFork();
}

[[maybe_unused]] const int kForkHandlersResult = ::pthread_atfork(HoldCallsBeforeFork, AdmitCallsAfterFork, BeginForkedChild);

}  // namespace

RunningCall::RunningCall() {
  if (call_depth++ > 0) return;
  ++threads_in_calls;
  if (!is_forking) return;
  --threads_in_calls;
  const std::lock_guard after_fork(fork_mutex);
  ++threads_in_calls;
}

RunningCall::~RunningCall() {
  if (--call_depth == 0) --threads_in_calls;
}

}  // namespace tusk::dfs::capi
