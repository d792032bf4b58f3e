// Tick runs once in dfs.replication_interval, and first asks whether this process itself stood still (NotePause). Then silence
// proves nothing, and every node and writer gets that time again.
#include "dfs/namenode/core.h"

#include <glog/logging.h>

#include "common/base/try.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

constexpr std::chrono::seconds kFlushInterval{5};  // bounds what a start after a crash applies again
constexpr std::chrono::seconds kPause{3};          // longer than a busy machine delays what is due twice a second

std::string OlderDirectoryReason(const GenerationHistory::Evidence& evidence) {
  return "the NameNode's directory is older than the cluster: DataNode " + evidence.node +
         " knows of changes that it lacks; stop the NameNode and put the current dfs.namenode_dir back, or run `tusk dfsadmin "
         "-safemode forceExit` to give up the newer files, whose blocks are then kept for dfs.unknown_block_grace";
}

}  // namespace

Core::Core(asio::io_context& io, const Clock& time, const CoreOptions& given, std::unique_ptr<Namespace> applied_state,
           ReplicatedLog& log)
    : context(io),
      clock(time),
      options(given),
      state(std::move(applied_state)),
      replication(log),
      blocks(given.blocks, time, state->store()),
      trash(given.trash_interval, given.trash_checkpoint_interval),
      safe_mode(given.safe_mode_threshold),
      waiters(io, AskAgain("DataNodes have not reported enough replicas of the file's blocks yet; ask again")),
      order_waiters(io, Unavailable("no orders")),
      group_waiters(io, AskAgain("the groups of the caller are still being looked up by this machine; ask again")),
      watch_waiters(io, Unavailable("no changes")),
      tokens(time, given.block_key_interval),
      groups(time),
      proposals(log),
      operator_state(*this),
      looked_(time.Now()) {}

Status Core::Load() {
  TUSK_ASSIGN(hosts, ReadHostLists(options.hosts_file, options.hosts_exclude_file));
  loaded_ = state->applied();
  LoadGenerationHistory(*this);
  if (!blocks.Restore()) {
    state->ForEachBlock([this](InodeId inode, const BlockRecord& block) { blocks.Load(inode, block); });
    state->ForEachStripe([this](const Stripe& stripe) { blocks.Load(stripe); });
  }
  return OkStatus();
}

void Core::FinishRecovery() {
  recovered_ = true;
  LOG(INFO) << "the namespace is at entry " << state->applied() << " (" << state->applied() - loaded_
            << " replayed): " << state->meta().files << " files, " << state->meta().directories << " directories, "
            << state->meta().blocks << " blocks";
  LoadNodeOrders(*this);
  blocks.view.OnPolicy([this](InodeId inode) { return PolicyOf(*this, inode); });
  blocks.open_blocks.OnPolicy([this](InodeId inode) { return PolicyOf(*this, inode); });
  state->ForEachLease([this](InodeId inode, const ClientId& holder) { leases.Add(holder, inode, clock.Now()); });
  // The block table decodes its entries on demand, but it must know all open blocks.
  for (const InodeId inode : leases.Files()) {
    if (const auto last = FindOpenBlock(state->view(), inode)) blocks.blocks().Find(last->id);
  }
  state->store().OnCommit([this](const Entry& entry) { watches.Changed(entry); });
  blocks.OnReplica([this](BlockId block) { waiters.Changed(block); });
  blocks.orders.OnOrder([this](DataNodeId node) { order_waiters.Changed(node); });
  blocks.orders.OnRecoveryTaken(
      [this](DataNodeId primary, const NodeCommand& order) { recoveries.Taken(*this, primary, order); });
  blocks.Extend(clock.Now() - looked_, clock.Now());  // nobody could be heard while the log was applied
  looked_ = clock.Now();
  if (blocks.blocks().counts().blocks > 0) hold_copies_until_ = clock.Now() + options.blocks.dead_after;
  blocks.StepDown();
  operator_state.Recovered();
  UpdateSafeMode();
}

Status Core::Apply(const coordination::EntryView& entry) {
  if (entry.type != coordination::EntryType::kData) {
    state->ApplyGroupEntry(entry);
    return OkStatus();
  }
  const bool is_own = proposals.IsOldest(entry.index);
  if (is_own && proposals.OldestIsFlat()) {
    // This process has built the message, so there is nothing to check and no reader to set up.
    const auto* const words = reinterpret_cast<const capnp::word*>(entry.payload.data());
    ApplyEdit(entry.index, capnp::readMessageUnchecked<edit::Edit>(words + 1));
  } else {
    TUSK_TRY(VisitEdit(entry.index, entry.payload, [&](edit::Edit::Reader edit) { ApplyEdit(entry.index, edit); }));
  }
  if (is_own) proposals.AnswerOldest(applied_.answer);
  return OkStatus();
}

void Core::ApplyEdit(coordination::LogIndex index, edit::Edit::Reader edit) {
  watches.BeginEdit(edit.isSetPermission() || edit.isSetOwner() || edit.isSetAcl());
  state->Apply(index, edit, applied_);
  if (edit.isSkipStamps()) LoadGenerationHistory(*this);
  blocks.history.SetNextGeneration(state->meta().next_generation);
  blocks.Apply(applied_.effects);
  if (!recovered_) return;
  if (!applied_.effects.leases.empty()) leases.Apply(applied_.effects, clock.Now());
  if (edit.isSetOperatorState()) operator_state.Applied(BytesOf(edit.getSetOperatorState().getName()));
  if (!leads()) return;
  for (const uint64_t session : watches.EndEdit()) watch_waiters.Changed(session);
  for (const InodeId inode : applied_.effects.garbage) reclaimer.Add(inode);
  for (const InodeId inode : applied_.effects.unsatisfied) satisfier.Add(inode);
  erasure.Apply(applied_.effects);
}

void Core::BecomeLeader(coordination::Term term) {
  CHECK(recovered_ && !leads());
  options.epoch = term;
  proposals.Open();
  blocks.BecomeLeader(replication.has_peers());
  blocks.open_blocks.BecomeLeader(term);
  // Writers have renewed their leases with the previous leader only.
  leases.RenewAll(clock.Now());
  reclaimer.Load(state->view());
  satisfier.Load(state->view());
  operator_state.BecomeLeader();
}

void Core::StepDown() {
  if (!leads()) return;
  blocks.StepDown();
  proposals.Close();
  waiters.FailAll(replication.NotLeader());
  watch_waiters.FailAll(replication.NotLeader());
  watches = {};
  recoveries = {};
  reclaimer = {};
  satisfier = {};
  erasure = {};
  access_times = {};
  operator_state.TakePublished();
}

void Core::SetHostLists(HostLists lists) {
  hosts = std::move(lists);
  const NodeTable& nodes = blocks.nodes();
  for (size_t i = 0; i < nodes.size(); ++i) {
    const DataNodeInfo node = nodes[static_cast<NodeIndex>(i)].info;
    blocks.standing.SetExcluded(node.id, hosts.Excludes(node));
  }
}

void Core::UpdateSafeMode() {
  const bool before = safe_mode.on();
  if (const auto& evidence = blocks.history.evidence(); evidence.has_value() != safe_mode.awaits_confirmation()) {
    safe_mode.AwaitConfirmation(evidence ? OlderDirectoryReason(*evidence) : "");
    LOG_IF(ERROR, evidence.has_value()) << "safe mode is on: " << safe_mode.reason();
  }
  const auto& counts = blocks.blocks().counts();
  safe_mode.Update(counts.blocks, blocks.SafeBlocks());
  if (safe_mode.starting() && blocks.MayFollowLeaderOutOfSafeMode()) safe_mode.EndStart();
  if (safe_mode.on()) return;
  if (before) LOG(INFO) << "safe mode is off: " << counts.safe << " of " << counts.blocks << " blocks have a replica";
  blocks.StartReplication();
}

void Core::NotePause() {
  const TimePoint now = clock.Now();
  const Duration gap = now - looked_;
  looked_ = now;
  if (gap <= std::min<Duration>(kPause, options.blocks.dead_after / 2)) return;
  if (gap > kPause) {
    LOG(WARNING) << "this process stood still for " << std::chrono::duration_cast<std::chrono::milliseconds>(gap).count()
                 << " ms: DataNodes and writers get that time again";
  }
  leases.Extend(gap, now);
  blocks.Extend(gap, now);
  hold_copies_until_ += gap;
}

Status Core::CheckHoldersAreKnown(const LocatedBlock& located) const {
  const BlockEntry* entry = blocks.blocks().Find(located.block.id);
  if (entry == nullptr || located.locations.size() >= entry->expected) return OkStatus();
  // A new generation would make the corrupt replicas garbage, although the others may need their chunks.
  const auto corrupt = blocks.blocks().corrupt.find(located.block.id);
  if (corrupt != blocks.blocks().corrupt.end() &&
      std::ranges::any_of(corrupt->second, [this](NodeIndex node) { return blocks.nodes()[node].live; })) {
    return Unavailable("a damaged replica of its block is being replaced; try again");
  }
  // A state that was rebuilt from the log does not know which nodes to await.
  if (blocks.nodes().unconfirmed() == 0 && clock.Now() >= hold_copies_until_) return OkStatus();
  return Unavailable("DataNodes that may hold its block have not reported to the NameNode yet; try again");
}

void Core::Tick() {
  NotePause();
  // On a full disk the state is not written. Nothing is lost by that, because the log has every change.
  if (clock.Now() - flushed_ >= kFlushInterval && !safe_mode.disk_full()) {
    flushed_ = clock.Now();
    state->store().Flush();
  }
  UpdateSafeMode();
  blocks.Tick(safe_mode.on() || clock.Now() < hold_copies_until_);
  waiters.Expire(clock.Now());
  order_waiters.Expire(clock.Now());
  group_waiters.Expire(clock.Now());
  watch_waiters.Expire(clock.Now());
  watches.Expire(clock.Now());
}

}  // namespace tusk::dfs::namenode
