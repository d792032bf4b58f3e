#include "dfs/namenode/file_recovery.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/fault/rare_branch.h"
#include "dfs/namenode/ops/keep_record.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kFilesPerRound = 100;
// A primary verifies and cuts at most a block or two, and waits up to 10 s for nodes that hang (datanode/block_recovery.cc).
constexpr std::chrono::seconds kAttempt{15};
// How long nodes that are away may keep a file open when the replicas found have no byte of its last block.
constexpr std::chrono::seconds kPatience{300};

// A file that was open when an older directory was copied may be complete in the newer one. Recovering or deleting it would
// destroy the replicas that the newer directory needs, so its lease does not expire while that directory may still return.
bool IsKeptForNewerDirectory(Core& core, InodeId inode) {
  const auto file = FindInode(core.state->view(), inode);
  if (!file || file->block_count == 0) return false;
  const auto last = FindBlock(core.state->view(), inode, file->block_count - 1);
  return last && core.blocks.history.IsInGrace(last->generation, core.clock.WallMillis(), core.options.blocks.unknown_grace);
}

// DataNodes drop a block that none of them has, unless they are told that it had bytes.
uint64_t LeastLengthOf(const Core& core, const BlockRecord& block) {
  const auto& all_open = core.blocks.blocks().open;
  const auto open = all_open.find(block.id);
  const bool has_bytes = open != all_open.end() && open->second.has_synced_bytes;
  return std::max<uint64_t>(block.length, has_bytes ? 1 : 0);
}

bool IsAnyAwaited(const NodeTable& table, const std::vector<DataNodeId>& nodes) {
  return std::ranges::any_of(nodes, [&](DataNodeId id) {
    const auto index = table.Find(id);
    return index && table[*index].awaited;
  });
}

// The file keeps the length that the namespace knows, so that its earlier blocks can be read again.
Task<void> CloseWithoutReplicas(Core& core, InodeId inode, BlockRecord last) {
  const Result<bool> keeps_record = MayLogKeptRecord(core, inode);
  // The next round tries again.
  if (!keeps_record.ok()) co_return;
  LOG(WARNING) << FullPath(core.state->view(), inode) << " is closed by force, although no DataNode of its last block is alive";
  const auto closed = co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
    auto commit = edit.initCommitRecovery();
    commit.setInode(inode.value());
    SetEditBlock({last.id, last.next_generation, last.length}, commit.initBlock());
    commit.setKeepsRecord(*keeps_record);
  });
  if (!closed.ok()) LOG(WARNING) << "cannot close file " << inode << ": " << closed.status();
}

}  // namespace

void FileRecoveries::Begun(Core& core, InodeId inode, Generation generation) {
  const auto lease = FindLease(core.state->view(), inode);
  const auto file = FindInode(core.state->view(), inode);
  if (!lease || !file || file->block_count == 0 || !IsRecovery(lease->holder)) return;
  const auto last = FindBlock(core.state->view(), inode, file->block_count - 1);
  if (!last || last->next_generation != generation) return;
  NodeCommand command;
  command.kind = NodeCommand::Kind::kRecover;
  Attempt& attempt = attempts_[inode];
  command.block = {last->id, last->generation, attempt.is_forced ? last->length : LeastLengthOf(core, *last)};
  command.is_forced = attempt.is_forced;
  command.new_generation = generation;
  if (lease->holder == kTruncateHolder) command.truncate_to = last->length;
  attempt.instances.clear();
  attempt.logging_until = {};
  const NodeTable& nodes = core.blocks.nodes();
  for (const DataNodeId id : core.blocks.locator.MayHaveReplica(*last)) {
    // One that has not registered since the start is named too: that it does not answer must count.
    std::vector<DataNodeInfo> known = nodes.Infos({id});
    if (known.empty()) {
      known.emplace_back();
      known.back().id = id;
      known.back().name = std::to_string(id.value());
    }
    command.targets.push_back(std::move(known.front()));
    const auto index = nodes.Find(id);
    if (nodes.IsLive(id)) {
      attempt.instances[id] = nodes.LiveInstance(id);
    } else if (!index || !nodes[*index].awaited) {
      command.dead.push_back(id);
    }
  }
  const TimePoint now = core.clock.Now();
  const std::vector<DataNodeId> candidates = ChooseCandidates(attempt, now);
  attempt.primary = DataNodeId();
  attempt.deadline = now + (candidates.empty() ? std::chrono::seconds(0) : kAttempt);
  if (candidates.empty()) return;
  if (!attempt.since) attempt.since = now;
  command.give_up_absent = now - *attempt.since >= kPatience;
  for (const DataNodeId id : candidates) core.blocks.orders.Give(id, command);
  LOG(INFO) << "recovery " << generation << " of block " << last->id << " of " << FullPath(core.state->view(), inode)
            << " is ordered, " << attempt.instances.size() << " of " << last->nodes.size() << " nodes are alive";
}

std::vector<DataNodeId> FileRecoveries::ChooseCandidates(Attempt& attempt, TimePoint now) {
  if (attempt.instances.contains(attempt.primary)) {
    // It may still be waiting for the node that has died, and the new order ends that wait.
    if (now < attempt.deadline) return {attempt.primary};
    fault::Reached<"a recovery gets another primary">();
    attempt.tried.insert(attempt.primary);
  }
  std::vector<DataNodeId> all, untried;
  for (const auto& [id, instance] : attempt.instances) {
    all.push_back(id);
    if (!attempt.tried.contains(id)) untried.push_back(id);
  }
  if (!untried.empty()) return untried;
  attempt.tried.clear();
  return all;
}

void FileRecoveries::Force(InodeId inode) {
  Attempt& attempt = attempts_[inode];
  if (attempt.is_forced) return;
  fault::Reached<"a recovery is forced">();
  attempt.is_forced = true;
  attempt.deadline = {};
}

void FileRecoveries::Taken(Core& core, DataNodeId primary, const NodeCommand& order) {
  const auto inode = core.blocks.blocks().FileOfOpen(order.block.id);
  if (const auto it = inode ? attempts_.find(*inode) : attempts_.end(); it != attempts_.end()) it->second.primary = primary;
}

bool FileRecoveries::Due(Core& core, InodeId inode) const {
  const auto it = attempts_.find(inode);
  if (it == attempts_.end()) return true;
  const Attempt& attempt = it->second;
  if (core.clock.Now() < attempt.logging_until) return false;
  const auto has_ended = [&](const auto& node) { return core.blocks.nodes().LiveInstance(node.first) != node.second; };
  return core.clock.Now() >= attempt.deadline || std::any_of(attempt.instances.begin(), attempt.instances.end(), has_ended);
}

Task<void> FileRecoveries::Drive(Core& core) {
  core.NotePause();
  if (!core.leads() || core.safe_mode.on()) co_return;
  const auto expired = core.leases.Expired(core.clock.Now(), core.options.lease_hard_limit, SIZE_MAX);
  size_t expiries = 0;
  for (const LeaseTable::Held& held : expired) {
    if (IsKeptForNewerDirectory(core, held.inode)) continue;
    if (++expiries > kFilesPerRound) break;
    // The writer may have been heard, or this member elected again, while the previous file was taken.
    if (!core.leases.SilentFor(held.holder, core.clock.Now(), core.options.lease_hard_limit)) continue;
    fault::Reached<"a lease expires">();
    LOG(INFO) << FullPath(core.state->view(), held.inode) << " is taken from its writer, which has been silent for longer than "
              << core.options.lease_hard_limit.count() << " ms";
    const auto taken = co_await TakeFile(core, held.inode, held.holder);
    if (!taken.ok()) LOG(WARNING) << "cannot recover file " << held.inode << " of a silent writer: " << taken.status();
  }
  const std::set<InodeId> recovering = core.leases.Recovering();
  std::erase_if(attempts_, [&](const auto& entry) { return !recovering.contains(entry.first); });
  size_t begun = 0;
  for (const InodeId inode : recovering) {
    if (begun == kFilesPerRound || !core.leads()) break;
    if (!Due(core, inode)) continue;
    const auto file = FindInode(core.state->view(), inode);
    if (!file || file->block_count == 0) continue;
    const auto last = FindBlock(core.state->view(), inode, file->block_count - 1);
    if (!last) continue;
    const std::vector<DataNodeId> nodes = core.blocks.locator.MayHaveReplica(*last);
    if (std::none_of(nodes.begin(), nodes.end(), [&](DataNodeId id) { return core.blocks.nodes().IsLive(id); })) {
      const auto attempt = attempts_.find(inode);
      const bool is_forced = attempt != attempts_.end() && attempt->second.is_forced;
      if (!is_forced || IsAnyAwaited(core.blocks.nodes(), nodes)) continue;
      co_await CloseWithoutReplicas(core, inode, *last);
      continue;
    }
    ++begun;
    attempts_[inode].logging_until = core.clock.Now() + kAttempt;
    const auto taken = co_await TakeFile(core, inode, ClientId());
    if (!taken.ok()) LOG(WARNING) << "cannot repeat the recovery of file " << inode << ": " << taken.status();
  }
}

Task<Result<bool>> TakeFile(Core& core, InodeId inode, ClientId holder) {
  if (core.safe_mode.on()) co_return core.safe_mode.Refusal("files are not recovered in safe mode");
  TUSK_CO_TRY(SkipStampsOnce(core));
  TUSK_CO_ASSIGN(const Answer answer, co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
                   auto begin = edit.initBeginRecovery();
                   begin.setInode(inode.value());
                   begin.setHolderHigh(holder.high);
                   begin.setHolderLow(holder.low);
                   begin.setDiscard(true);
                 }));
  if (answer.block.id == BlockId()) co_return true;
  core.recoveries.Begun(core, inode, answer.block.generation);
  co_return false;
}

Task<void> DeleteDeadCopies(Core& core, std::string path) {
  core.NotePause();
  for (const LeaseTable::Held& held : core.leases.Expired(core.clock.Now(), core.options.lease_soft_limit, SIZE_MAX)) {
    const auto lease = FindLease(core.state->view(), held.inode);
    if (!lease || lease->becomes != path) continue;
    const auto taken = co_await TakeFile(core, held.inode, held.holder);
    if (!taken.ok()) LOG(WARNING) << "cannot delete file " << held.inode << ", a copy that nobody finishes: " << taken.status();
  }
}

bool MayPreempt(Core& core, std::string_view path, ClientId client) {
  if (!core.leases.AnySilentFor(core.clock.Now(), core.options.lease_soft_limit)) return false;
  const Result<Walk> walk = WalkPath(core.state->view(), path);
  if (!walk.ok() || !walk->exists() || walk->last_is_directory()) return false;  // the operation itself will say
  const auto holder = FindHolder(core.state->view(), walk->inode());
  return holder && *holder != client;
}

Task<Status> PreemptSilentWriter(Core& core, std::string path, ClientId client) {
  const Result<Walk> walk = WalkPath(core.state->view(), path);
  if (!walk.ok() || !walk->exists() || walk->last_is_directory()) co_return OkStatus();  // the operation itself will say
  const InodeId inode = walk->inode();
  const auto lease = FindLease(core.state->view(), inode);
  if (!lease || lease->holder == client) co_return OkStatus();
  if (!IsRecovery(lease->holder)) {
    core.NotePause();
    if (!core.leases.SilentFor(lease->holder, core.clock.Now(), core.options.lease_soft_limit)) co_return OkStatus();
    fault::Reached<"a writer preempts a silent one">();
    TUSK_CO_ASSIGN(const bool closed, co_await TakeFile(core, inode, lease->holder));
    if (closed) co_return OkStatus();
  }
  co_return Status(
      Code::kUnavailable, Reason::kRecoveryInProgress,
      "the last block of " + path + " is being recovered, because its writer " + lease->user + " is gone; try again in a moment");
}

}  // namespace tusk::dfs::namenode
