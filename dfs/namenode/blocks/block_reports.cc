// What DataNodes report, and how it changes the tables.
//
//   a replica is reported of                        then
//   a block unknown to the namespace                it is deleted (not in safe mode)
//   a generation that this namespace never issued   it is kept, and the NameNode enters safe mode (generation_history.h)
//   a block being written                           it is remembered; it counts when the block is finished as reported
//   a finished block, older generation              garbage: deleted once a current replica is readable on another node
//   a finished block, newer generation              neither counted nor deleted: its writer died between two steps of a recovery
//   a finished block, right generation, other length  corrupt
//   a finished block, as it should be               counts
// A report of a bucket whose digest is that of the inventory says nothing new and is passed over.
//
// The time of a node's last contact is kept in memory only: who is alive is learnt again after a restart.
#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"
#include "common/fault/rare_branch.h"
#include "dfs/namenode/blocks/block_manager.h"
#include "dfs/namenode/blocks/unfinished_replicas.h"

namespace tusk::dfs::namenode {
namespace {

constexpr uint64_t kMaxReportedReplicas = 50'000'000;

bool ByBucket(const Block& a, const Block& b) {
  const uint16_t bucket_a = InventoryDigest::BucketOf(a.id);
  const uint16_t bucket_b = InventoryDigest::BucketOf(b.id);
  return bucket_a != bucket_b ? bucket_a < bucket_b : a.id < b.id;
}

std::vector<uint16_t> AllBuckets() {
  std::vector<uint16_t> all(kInventoryBuckets);
  for (uint16_t bucket = 0; bucket < kInventoryBuckets; ++bucket) all[bucket] = bucket;
  return all;
}

bool IsDamagedMember(const BlockTable& table, BlockId id) {
  const BlockEntry* entry = table.Find(id);
  return entry != nullptr && entry->role != StripeRole::kNone && table.corrupt.contains(id);
}

}  // namespace

Result<ReportRequest> BlockManager::Register(const DataNodeInfo& info, uint64_t instance, std::span<const uint64_t> digest,
                                             uint64_t message) {
  TUSK_ASSIGN(const NodeIndex index, nodes_.FindOrAdd(info.id));
  Node& node = nodes_[index];
  ReportRequest request;
  if (node.live && node.instance == instance && !Takes(info.id, message)) return request;
  if (!node.live || node.instance != instance) {
    LOG(INFO) << "DataNode " << info.name << " (" << info.host << ":" << info.data_port << ", " << info.rack << ") registers";
  }
  if (node.instance != instance) {
    copies.EndOf(index);
    node.lost_replicas = 0;
    node.may_have_unknown_failed_folder = true;
  }
  const bool told = node.info != info;
  node.info = info;
  node.instance = instance;
  node.live = true;
  node.awaited = false;
  node.reports_to_all = false;
  node.settled = true;
  node.last_message = message;
  node.last_contact = clock_.Now();
  node.report.reset();
  node.report_wanted = false;
  node.orders.clear();
  if (digest.empty()) {
    request.all = true;
    node.unreported.set();
  } else {
    request.buckets = node.replicas.digest().Differences(digest);
    node.unreported.reset();
    for (const uint16_t bucket : request.buckets) node.unreported.set(bucket);
  }
  standing.Update(index);
  if (told) standing.Save(index);
  RetirePredecessors(index);
  store_.SoftDone();
  return request;
}

// Two processes cannot share a port. Writers that were sent to the former node would reach this one under the wrong identity.
void BlockManager::RetirePredecessors(NodeIndex index) {
  const DataNodeInfo& info = nodes_[index].info;
  const auto on_host = nodes_.OnHost(info.host);
  for (const NodeIndex other : std::vector<NodeIndex>(on_host.begin(), on_host.end())) {
    const Node& former = nodes_[other];
    if (other == index || former.info.data_port != info.data_port || (!former.live && !former.awaited)) continue;
    fault::Reached<"a node takes the place of one that counts as alive">();
    LOG(WARNING) << "DataNode " << former.info.name << " (" << former.info.id << ") is dead: another node has its address now";
    DeclareDead(other);
  }
}

void BlockManager::DescribeProgram(DataNodeId id, std::string version, int64_t started_ms, std::string directory, bool decodes) {
  const auto index = nodes_.Find(id);
  if (!index) return;
  nodes_[*index].version = std::move(version);
  nodes_[*index].started_ms = started_ms;
  nodes_[*index].directory = std::move(directory);
  nodes_[*index].decodes = decodes;
}

bool BlockManager::Contact(DataNodeId id, uint64_t instance) {
  const auto index = nodes_.Find(id);
  if (!index) return false;
  Node& node = nodes_[*index];
  if (!node.live || node.instance != instance) return false;
  node.last_contact = clock_.Now();
  return true;
}

bool BlockManager::Takes(DataNodeId id, uint64_t message) {
  const auto index = nodes_.Find(id);
  if (!index || message == 0) return true;
  Node& node = nodes_[*index];
  if (message <= node.last_message) return false;
  node.last_message = message;
  return true;
}

void BlockManager::Heartbeat(DataNodeId id, const NodeFigures& figures) {
  const auto index = nodes_.Find(id);
  if (!index) return;
  nodes_.SetFigures(*index, figures);
  nodes_[*index].may_have_unknown_failed_folder = false;
}

Status BlockManager::ReportPage(DataNodeId id, ReportedPage page, bool act) {
  const auto index = nodes_.Find(id);
  if (!index) return FailedPrecondition("the DataNode is not registered; register before a block report");
  Node& node = nodes_[*index];
  if (page.page == 0) node.report = Node::Report{page.report, 0, {}, {}};
  if (!node.report || node.report->id != page.report || page.page > node.report->pages) {
    node.report.reset();
    node.report_wanted = true;
    node.ask_for_report_at = {};
    return FailedPrecondition("page " + std::to_string(page.page) + " of block report " + std::to_string(page.report) +
                              " came before its first pages; send the report again from page 0");
  }
  if (page.page < node.report->pages) return OkStatus();  // a repeated request
  Node::Report& report = *node.report;
  if (report.replicas.size() + page.replicas.size() + report.unfinished.size() + page.unfinished.size() > kMaxReportedReplicas) {
    node.report.reset();
    return ResourceExhausted("a block report names more than 50 million replicas");
  }
  ++report.pages;
  report.replicas.insert(report.replicas.end(), page.replicas.begin(), page.replicas.end());
  report.unfinished.insert(report.unfinished.end(), page.unfinished.begin(), page.unfinished.end());
  if (!page.last) return OkStatus();
  const Node::Report whole = std::move(report);
  node.report.reset();
  if (page.buckets.empty()) node.report_wanted = false;
  for (const Block& replica : whole.replicas) history.Observe(replica, node.info.name);
  for (const Block& replica : whole.unfinished) history.Observe(replica, node.info.name);
  ApplyReport(*index, page.buckets.empty() ? AllBuckets() : std::move(page.buckets), whole.replicas);
  if (act) JudgeUnfinished(*index, whole.unfinished);
  store_.SoftDone();
  return OkStatus();
}

void BlockManager::ApplyReport(NodeIndex index, std::vector<uint16_t> buckets, std::vector<Block> replicas) {
  Node& node = nodes_[index];
  std::sort(replicas.begin(), replicas.end(), ByBucket);
  InventoryDigest reported;
  for (const Block& replica : replicas) reported.Add(replica);
  size_t lost = 0;
  for (const uint16_t bucket : buckets) {
    if (bucket >= kInventoryBuckets) continue;
    const bool same = reported.buckets()[bucket] == node.replicas.digest().buckets()[bucket];
    if (same && !node.unreported[bucket]) continue;
    node.unreported.reset(bucket);
    table_.Trim();
    const auto begin = std::partition_point(replicas.begin(), replicas.end(),
                                            [&](const Block& b) { return InventoryDigest::BucketOf(b.id) < bucket; });
    const auto end =
        std::partition_point(begin, replicas.end(), [&](const Block& b) { return InventoryDigest::BucketOf(b.id) == bucket; });
    const auto has = [&](BlockId id) {
      const auto at = std::partition_point(begin, end, [&](const Block& b) { return b.id < id; });
      return at != end && at->id == id;
    };
    for (const Block& known : node.replicas.InBucket(bucket)) {
      if (has(known.id)) continue;
      // A replica that is being appended to is not finalized, and so not in the report.
      const BlockEntry* entry = table_.Find(known.id);
      if (entry != nullptr && entry->state != BlockState::kOpen && !node.deletions.contains(known.id)) ++lost;
      node.replicas.Erase(known.id);
      orders.EndDeletion(index, known.id);
      table_.RemoveReplica(index, known.id);
    }
    for (auto replica = begin; replica != end; ++replica) AddReplica(index, *replica, false);
  }
  nodes_.Reindex(index);
  if (lost > 0) NoteLostReplicas(index, lost);
}

void BlockManager::NoteLostReplicas(NodeIndex index, uint64_t count) {
  Node& node = nodes_[index];
  fault::Reached<"a report lacks replicas">();
  node.lost_replicas += count;
  node.may_have_unknown_failed_folder = true;
  LOG(WARNING) << "DataNode " << node.info.name << " no longer has " << count
               << " replicas that it has reported before: it runs on an older copy of its directory, or a disk is missing or has "
                  "lost data; if the current directory still exists, stop the DataNode and put it back, otherwise the replicas "
                  "are copied from other nodes";
}

void BlockManager::JudgeUnfinished(NodeIndex index, const std::vector<Block>& unfinished) {
  for (const Block& replica : unfinished) {
    UnfinishedReplica judged;
    judged.generation = replica.generation;
    const BlockEntry* entry = table_.Find(replica.id);
    judged.known = entry != nullptr;
    if (entry != nullptr) {
      judged.open = entry->state == BlockState::kOpen;
      judged.block_generation = entry->generation;
      for (const NodeIndex node : entry->replicas) judged.readable += nodes_[node].live && node != index ? 1 : 0;
      judged.expected = entry->wanted();
      const auto pending = table_.pending.find(replica.id);
      judged.being_copied =
          pending != table_.pending.end() &&
          std::find(pending->second.targets.begin(), pending->second.targets.end(), index) != pending->second.targets.end();
    }
    if (IsUseless(judged)) orders.Delete(index, replica);
  }
}

void BlockManager::Events(DataNodeId id, const std::vector<BlockEvent>& events) {
  const auto index = nodes_.Find(id);
  if (!index) return;
  table_.Trim();
  bool repairs_member = false;
  for (const BlockEvent& event : events) {
    switch (event.kind) {
      case BlockEventKind::kReceived:
        repairs_member = repairs_member || IsDamagedMember(table_, event.block.id);
        AddReplica(*index, event.block, true);
        break;
      case BlockEventKind::kDeleted:
        if (!nodes_[*index].deletions.contains(event.block.id)) nodes_[*index].may_have_unknown_failed_folder = true;
        orders.EndDeletion(*index, event.block.id);
        nodes_[*index].replicas.Erase(event.block.id);
        table_.RemoveReplica(*index, event.block.id);
        break;
      case BlockEventKind::kCorrupt: Damaged(*index, event.block); break;
    }
  }
  store_.SoftDone();
  // No report withdraws a mark of damage, so after a crash the member's only replica would count as damaged again.
  if (repairs_member) store_.Flush();
}

// A reader's word.
void BlockManager::MarkCorrupt(DataNodeId id, const Block& block) {
  const auto index = nodes_.Find(id);
  const BlockEntry* entry = table_.Find(block.id);
  if (!index || entry == nullptr || entry->state == BlockState::kOpen || !nodes_[*index].replicas.contains(block.id)) return;
  if (block.generation.value() != 0 && block.generation != entry->generation) return;  // of a replica that is gone
  AddCorrupt(*index, block.id);
}

// The node's own word: the replica is not in its digest any more, but lies there still.
void BlockManager::Damaged(NodeIndex index, const Block& replica) {
  nodes_[index].replicas.Erase(replica.id);
  const BlockEntry* entry = table_.Find(replica.id);
  if (entry == nullptr || replica.generation < entry->generation) {
    table_.RemoveReplica(index, replica.id);
    orders.Delete(index, replica);
  } else if (entry->state == BlockState::kOpen) {
    table_.RemoveReplica(index, replica.id);
    fault::Reached<"a finalized replica of an open block is damaged">();
    table_.open[replica.id].damaged.push_back({index, replica.generation, replica.length});
    table_.Refresh(replica.id);
  } else if (replica.generation == entry->generation) {
    AddCorrupt(index, replica.id);
  }
}

void BlockManager::AddCorrupt(NodeIndex index, BlockId id) {
  BlockEntry* entry = table_.Find(id);
  auto& corrupt = table_.corrupt[id];
  if (std::find(corrupt.begin(), corrupt.end(), index) != corrupt.end()) return;
  LOG(WARNING) << "the replica of block " << id << " on DataNode " << nodes_[index].info.name << " is corrupt";
  corrupt.push_back(index);
  if (const auto it = std::find(entry->replicas.begin(), entry->replicas.end(), index); it != entry->replicas.end()) {
    entry->replicas.erase(it);
  }
  copies.EndAt(id, index);
  table_.Refresh(id);
}

void BlockManager::AddReplica(NodeIndex index, const Block& replica, bool from_event) {
  Node& node = nodes_[index];
  node.replicas.Put(replica);
  if (const auto deletion = node.deletions.find(replica.id); deletion != node.deletions.end()) {
    if (replica.generation <= deletion->second.block.generation) {
      deletion->second.sent = 0;  // it is still there: order it again
      return;
    }
  }
  orders.EndDeletion(index, replica.id);
  BlockEntry* entry = table_.Find(replica.id);
  if (entry == nullptr) {
    orders.Delete(index, replica);
    return;
  }
  if (entry->state == BlockState::kOpen) {
    auto& finished = table_.open[replica.id].finished;
    const auto same = std::find_if(finished.begin(), finished.end(), [&](const auto& known) { return known.node == index; });
    const OpenBlock::Replica now{index, replica.generation, replica.length};
    std::erase_if(table_.open[replica.id].damaged, [&](const auto& bad) { return bad.node == index; });  // it was replaced
    if (same == finished.end()) {
      finished.push_back(now);
    } else {
      *same = now;
    }
    table_.Refresh(replica.id);
    if (on_replica_) on_replica_(replica.id);
    return;
  }
  if (replica.generation < entry->generation) {
    table_.RemoveReplica(index, replica.id);
    orders.Delete(index, replica);
    return;
  }
  if (replica.generation > entry->generation) {
    LOG(WARNING) << "DataNode " << node.info.name << " has block " << replica.id << " with generation " << replica.generation
                 << ", the namespace has " << entry->generation << "; it is left alone";
    table_.RemoveReplica(index, replica.id);
    return;
  }
  if (replica.length != entry->length) {
    AddCorrupt(index, replica.id);
    return;
  }
  if (const auto corrupt = table_.corrupt.find(replica.id); corrupt != table_.corrupt.end()) {
    const auto bad = std::find(corrupt->second.begin(), corrupt->second.end(), index);
    if (bad != corrupt->second.end()) {
      if (!from_event) return;  // a report names what lies there, good or bad; only a new copy is good
      corrupt->second.erase(bad);
      if (corrupt->second.empty()) table_.corrupt.erase(corrupt);
    }
  }
  if (std::find(entry->replicas.begin(), entry->replicas.end(), index) == entry->replicas.end()) entry->replicas.push_back(index);
  copies.EndAt(replica.id, index);
  table_.Refresh(replica.id);
  if (on_replica_) on_replica_(replica.id);
}

std::vector<NodeCommand> BlockManager::TakeCommands(DataNodeId id, bool act) {
  const auto index = nodes_.Find(id);
  if (!index) return {};
  NodeOrders::Taken taken = orders.Take(*index, act && (!leads_ || nodes_[*index].settled));
  // A standby goes through its deletions as the leader does, so that it forgets those of replicas that never existed.
  if (!leads_)
    std::erase_if(taken.commands, [](const NodeCommand& order) { return order.kind != NodeCommand::Kind::kReportAll; });
  for (const Block& replica : taken.spared) AddReplica(*index, replica, false);
  for (const Block& replica : taken.spared_damaged) {
    const BlockEntry* entry = table_.Find(replica.id);
    if (entry->state != BlockState::kOpen && entry->generation == replica.generation) AddCorrupt(*index, replica.id);
  }
  return std::move(taken.commands);
}

uint64_t BlockManager::SafeBlocks() const { return DefinitelySafe(table_.counts(), nodes_.doubtful()); }

}  // namespace tusk::dfs::namenode
