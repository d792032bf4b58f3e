#include "dfs/datanode/command_runner.h"

#include <glog/logging.h>
#include <kj/exception.h>

#include "dfs/datanode/pipeline/background.h"
#include "dfs/datanode/pipeline/block_copier.h"
#include "dfs/datanode/pipeline/peer_repair.h"
#include "dfs/datanode/stripes/coding_tasks.h"

namespace tusk::dfs::datanode {
namespace {

constexpr size_t kMoves = 2;            // at a time; they share one allowance
constexpr size_t kDeletedAtOnce = 256;  // packed replicas, by one write

}  // namespace

CommandRunner::CommandRunner(PipelineContext& context, size_t copy_streams, std::function<void(const Block&)> failed)
    : context_(context),
      failed_(std::move(failed)),
      copies_({.name = "dn-copy", .threads = copy_streams, .queue_limit = 10'000}),
      moves_({.name = "dn-move", .threads = kMoves, .queue_limit = 1'000}),
      deletions_({.name = "dn-delete", .threads = 1, .queue_limit = 10'000}) {}

bool CommandRunner::IsOver(uint64_t epoch) const {
  return context_.sockets.stopped() || epoch < context_.store.identity().epoch();
}

void CommandRunner::Copy(const Block& block, std::vector<DataNodeInfo> targets, std::string token, const CopyRate& rate,
                         uint64_t epoch, bool is_open) {
  std::string what = "copying " + BlockName(block.id) + " to " + std::to_string(targets.size()) + " nodes";
  RunCopy(rate.move ? moves_ : copies_, block, epoch, std::move(what),
          [this, block, rate, is_open, targets = std::move(targets), token = std::move(token)] {
            return (is_open ? CopyStoppedBlock : CopyBlock)(context_, block, targets, token, rate);
          });
}

void CommandRunner::Repair(const Block& block, std::vector<DataNodeInfo> peers, std::string token, uint64_t epoch) {
  RunCopy(copies_, block, epoch, "repairing " + BlockName(block.id),
          [this, block, peers = std::move(peers), token = std::move(token)] {
            return RepairFromPeers(context_, block, ReplicaState::kFinalized, peers, token);
          });
}

void CommandRunner::RunCoding(wire::Command::Coding::Reader order, uint64_t epoch) {
  using CodingTask = wire::Command::Coding::Task;
  Result<StripeLayout> told = FromWire(order.getStripe());
  const size_t member = order.getMember();
  if (!told.ok() || member >= told->members.size()) {
    LOG(WARNING) << "ignoring an order for a stripe that this DataNode cannot read: " << told.status();
    return;
  }
  const auto layout = std::make_shared<const StripeLayout>(std::move(*told));
  const Block block = layout->members[member].block;
  const std::string stripe = "stripe " + std::to_string(layout->id().value());
  const CopyRate rate{order.getBytesPerSecond(), order.getTask() != CodingTask::REBUILD};
  switch (order.getTask()) {
    case CodingTask::ENCODE:
      return RunCopy(moves_, block, epoch, "encoding " + stripe, [=, this] { return EncodeStripe(context_, *layout, rate); });
    case CodingTask::VERIFY:
      return RunCopy(moves_, block, epoch, "verifying " + stripe, [=, this] { return VerifyStripe(context_, *layout, rate); });
    case CodingTask::REBUILD:
      return RunCopy(copies_, block, epoch, "rebuilding " + BlockName(block.id) + " of " + stripe,
                     [=, this, storage = StorageTypeOf(order.getStorage())] {
                       return RebuildMember(context_, *layout, member, storage, rate);
                     });
  }
  LOG(WARNING) << "ignoring an order for " << stripe << " that this DataNode does not know; the NameNode is newer";
}

void CommandRunner::RunCopy(WorkerPool& pool, const Block& block, uint64_t epoch, std::string what,
                            std::function<Status()> copy) {
  {
    std::lock_guard lock(mutex_);
    if (!copying_.insert(block.id).second) return;
  }
  const bool queued = pool.TrySubmit([this, block, epoch, what = std::move(what), copy = std::move(copy)] {
    GoToBackground();
    if (IsOver(epoch)) return EndCopy(block, false);
    Status copied;
    try {
      copied = copy();
    } catch (const kj::Exception& error) {  // a malformed reply of the target
      copied = Corruption(error.getDescription().cStr());
    }
    if (!copied.ok() && !context_.sockets.stopped()) {
      context_.metrics.copies_failed.Increment();
      LOG(WARNING) << what << " failed: " << copied.message();
    }
    EndCopy(block, copied.ok());
  });
  if (queued) return;
  LOG(WARNING) << "too many copies are waiting; the order to copy block " << block.id << " is dropped";
  EndCopy(block, false);
}

void CommandRunner::Relocate(const Block& block, StorageType storage, uint64_t bytes_per_second, uint64_t epoch) {
  const CopyRate rate{bytes_per_second, true};
  const bool queued = moves_.TrySubmit([this, block, storage, rate, epoch] {
    if (IsOver(epoch)) return;
    GoToBackground();
    const Status moved = context_.store.Relocate(block, storage, [&](uint64_t bytes) {
      if (context_.sockets.stopped()) return Cancelled("the DataNode stops");
      context_.pacer.Pace(bytes, rate);
      return OkStatus();
    });
    if (!moved.ok() && !context_.sockets.stopped()) {
      LOG(WARNING) << "block " << block.id << " is not moved to " << Name(storage) << ": " << moved.message();
    }
  });
  if (!queued) LOG(WARNING) << "too many moves are waiting; the order to move block " << block.id << " is dropped";
}

void CommandRunner::EndCopy(const Block& block, bool made) {
  {
    std::lock_guard lock(mutex_);
    copying_.erase(block.id);  // before it is told: the next order may come at once
  }
  if (!made && failed_ && !context_.sockets.stopped()) failed_(block);
}

void CommandRunner::Invalidate(std::vector<Block> blocks, uint64_t epoch) {
  const size_t count = blocks.size();
  const bool queued = deletions_.TrySubmit([this, epoch, blocks = std::move(blocks)] {
    {
      std::lock_guard lock(mutex_);
      deleting_epoch_ = epoch;
    }
    for (std::span<const Block> left(blocks); !left.empty() && !IsOver(epoch);
         left = left.subspan(std::min(kDeletedAtOnce, left.size()))) {
      Delete(left.first(std::min(kDeletedAtOnce, left.size())), epoch);
    }
    std::lock_guard lock(mutex_);
    deleting_epoch_.reset();
    deleted_.notify_all();
  });
  if (!queued) LOG(WARNING) << "too many deletions are waiting; an order to delete " << count << " replicas is dropped";
}

void CommandRunner::AwaitStaleDeletions() {
  const uint64_t epoch = context_.store.identity().epoch();
  std::unique_lock lock(mutex_);
  deleted_.wait(lock, [&] { return !deleting_epoch_ || *deleting_epoch_ >= epoch; });
}

void CommandRunner::Delete(std::span<const Block> blocks, uint64_t epoch) {
  const auto note = [](const Status& deleted) {
    if (!deleted.ok()) LOG(WARNING) << "not deleted: " << deleted.message();
  };
  note(context_.store.InvalidatePacked(blocks));
  for (const Block& block : blocks) {  // what is left of them
    if (IsOver(epoch)) return;
    note(context_.store.Invalidate(block));
  }
}

void CommandRunner::Stop() {
  copies_.Stop();
  moves_.Stop();
  deletions_.Stop();
}

}  // namespace tusk::dfs::datanode
