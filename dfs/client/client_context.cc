#include "dfs/client/client_context.h"

#include <glog/logging.h>

#include <map>

namespace tusk::dfs {

ClientContext::ClientContext(ClientOptions options)
    : namenode_(std::move(options)),
      connections_(namenode_.options().data_timeout),
      local_replicas_(connections_, namenode_.options().local_reads),
      hedging_(namenode_.options().hedged_reads, Clock::System()) {}

ClientContext::~ClientContext() {
  if (background_) background_->CancelAndWait();
}

void ClientContext::RestartAfterFork(ClientContext* context) {
  context->local_replicas_.CloseAfterFork();
  ClientOptions options = context->options();
  std::construct_at(context, std::move(options));
}

void ClientContext::StartBackgroundWork() {
  std::call_once(background_started_, [this] {
    background_ = std::make_unique<TaskGroup>(namenode_.loop());
    background_->Spawn(CloseIdleDescriptors());
    background_->Spawn(KeepWritersAlive());
  });
}

void ClientContext::Register(OpenWriter* writer) {
  StartBackgroundWork();
  std::lock_guard lock(mutex_);
  writers_.insert(writer);
}

void ClientContext::Unregister(OpenWriter* writer) {
  std::lock_guard lock(mutex_);
  writers_.erase(writer);
}

Task<void> ClientContext::CloseIdleDescriptors() {
  while (true) {
    const Status slept = co_await SleepFor(kTick);
    if (!slept.ok()) co_return;
    connections_.CloseIdle();
    local_replicas_.CloseIdle();
  }
}

Task<void> ClientContext::KeepWritersAlive() {
  // The lease is renewed more often than it needs to be, because the reply tells which pipelines have lost a node.
  constexpr int kRenewalsPerPeriod = 4;
  const auto tick = std::min<std::chrono::milliseconds>(options().lease_renewal, kTick);
  auto renewed = std::chrono::steady_clock::now();
  while (true) {
    const Status slept = co_await SleepFor(tick);
    if (!slept.ok()) co_return;
    std::vector<BlockId> open_blocks;
    {
      std::lock_guard lock(mutex_);
      for (OpenWriter* writer : writers_) {
        writer->KeepAlive();
        open_blocks.push_back(writer->open_block());
      }
    }
    const auto now = std::chrono::steady_clock::now();
    if (open_blocks.empty() || now - renewed < options().lease_renewal / kRenewalsPerPeriod) continue;
    renewed = now;
    const auto repairs = co_await namenode_.RenewLease(std::move(open_blocks));
    if (repairs.ok()) {
      BeginRepairs(*repairs);
    } else {
      LOG(WARNING) << "cannot renew the lease of the files being written: " << repairs.status();
    }
  }
}

void ClientContext::BeginRepairs(const std::vector<PipelineRepair>& repairs) {
  std::map<BlockId, const PipelineRepair*> by_block;
  for (const PipelineRepair& repair : repairs) by_block[repair.block.id] = &repair;
  std::lock_guard lock(mutex_);
  for (OpenWriter* writer : writers_) {
    if (const auto repair = by_block.find(writer->open_block()); repair != by_block.end()) writer->BeginRepair(*repair->second);
  }
}

}  // namespace tusk::dfs
