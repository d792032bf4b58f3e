#include "dfs/namenode/stripes/encoder.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/fault/rare_branch.h"
#include "dfs/namenode/namespace/stripes.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

// A node has work for so many seconds in hand, within these limits.
constexpr uint64_t kSecondsInHand = 4;
constexpr uint64_t kMaxBytesInHand = 1 << 30;
constexpr size_t kMaxStripesInHand = 8;
// Each step looks at all of them.
constexpr size_t kMaxStripesAtOnce = 1'000;
// Bytes per second that even a busy node encodes, unless ec.bandwidth is lower.
constexpr uint64_t kSlowEncoding = 16 << 20;

// The parity blocks have no ids yet. They follow the storage policy of the first block.
PlannerStripe DescribeGroup(const Core& core, const BlockGroup& group) {
  PlannerStripe stripe{group.code, {}};
  PlannerBlock parity;
  for (const ColdBlock& cold : group.blocks) {
    stripe.members.push_back({core.blocks.view.Of(cold.block.id)});
    parity.block.length = std::max(parity.block.length, cold.block.length);
  }
  parity.policy = stripe.members.front().replicas.policy;
  stripe.members.resize(group.code.members(), {parity});
  return stripe;
}

}  // namespace

void SetPlaces(const BlockGroup& group, capnp::List<edit::BlockInFile>::Builder out) {
  for (unsigned i = 0; i < out.size(); ++i) {
    out[i].setInode(group.blocks[i].file.value());
    out[i].setIndex(group.blocks[i].index);
  }
}

Task<Status> DropStripes(Core& core, std::vector<BlockId> stripes, bool dissolved) {
  if (stripes.empty()) co_return OkStatus();
  TUSK_CO_TRY(co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
    auto drop = edit.initDropStripes();
    drop.setDissolved(dissolved);
    auto ids = drop.initStripes(static_cast<unsigned>(stripes.size()));
    for (unsigned i = 0; i < ids.size(); ++i) ids.set(i, stripes[i].value());
  }));
  co_return OkStatus();
}

bool StripeEncoder::HasRoom(const Core& core) const {
  uint64_t bytes = 0;
  for (const auto& [id, job] : jobs_) bytes += job.group.bytes();
  const size_t nodes = core.blocks.nodes().in_service();
  const uint64_t in_hand = std::min(core.options.erasure.bandwidth, kMaxBytesInHand / kSecondsInHand) * kSecondsInHand;
  if (jobs_.size() >= kMaxStripesAtOnce) return false;
  return jobs_.size() < nodes || (jobs_.size() < nodes * kMaxStripesInHand && bytes < nodes * in_hand);
}

Task<bool> StripeEncoder::Begin(Core& core, BlockGroup group) {
  if (!std::ranges::all_of(group.blocks, [&core](const ColdBlock& cold) { return IsReadyToEncode(core, cold.block); })) {
    co_return true;
  }
  Random random(group.blocks.front().block.id.value() ^ core.state->meta().next_generation << 32);
  std::optional<ParityPlan> plan = PlanParity(DescribeGroup(core, group), core.blocks.view.Nodes(), random);
  if (!plan) {
    if (core.blocks.copies.planned() > 0) co_return false;
    trouble_ = "too few DataNodes answer and have room for parity blocks; see `tusk dfsadmin -report`, and free some space";
    co_return true;
  }
  const uint64_t epoch = core.options.epoch;
  const Result<Answer> answer = co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
    auto begin = edit.initBeginStripe();
    begin.setParity(group.code.parity);
    SetPlaces(group, begin.initBlocks(group.code.data));
  });
  if (!answer.ok() || !core.leads() || core.options.epoch != epoch) co_return true;
  const Stripe stripe = FindStripe(core.state->view(), answer->block.id).value();
  Job& job = jobs_.emplace(stripe.id(), Job{std::move(group), std::move(*plan)}).first->second;
  Order(core, stripe, job);
  co_return true;
}

uint64_t StripeEncoder::BytesAt(NodeIndex node) const {
  uint64_t bytes = 0;
  for (const auto& [id, job] : jobs_) bytes += job.instance != 0 && job.worker == node ? job.group.bytes() : 0;
  return bytes;
}

// The worker is the least busy of the nodes that get parity, but the one that has encoded does not verify.
void StripeEncoder::Order(Core& core, const Stripe& stripe, Job& job) {
  const NodeTable& nodes = core.blocks.nodes();
  std::vector<NodeIndex> workers;
  for (const TypedTarget& target : job.plan.targets) {
    if (!job.is_verifying || target.node != job.worker) workers.push_back(target.node);
  }
  job.worker = std::ranges::min(workers, {}, [this](NodeIndex node) { return BytesAt(node); });
  job.worker_id = nodes[job.worker].info.id;
  job.instance = nodes[job.worker].instance;
  const uint64_t bandwidth = core.options.erasure.bandwidth;
  const std::chrono::seconds queued(2 * BytesAt(job.worker) / std::min(bandwidth, kSlowEncoding));
  job.deadline = core.clock.Now() + core.options.blocks.pending_timeout + queued;

  NodeCommand order{.kind = NodeCommand::Kind::kCoding, .bytes_per_second = bandwidth};
  order.task = job.is_verifying ? CodingTask::VERIFY : CodingTask::ENCODE;
  order.member = stripe.code.data;
  order.stripe = core.blocks.locator.LayoutOf(stripe);
  for (size_t i = 0; i < stripe.members.size(); ++i) {
    std::vector<DataNodeInfo>& told = order.stripe.members[i].nodes;
    if (i >= stripe.code.data) {
      const TypedTarget& target = job.plan.targets[i - stripe.code.data];
      told = {nodes[target.node].info};
      told.front().storage = target.storage;
    } else if (const std::optional<Site> keeper = job.plan.keepers.of_member[i]) {
      std::stable_partition(told.begin(), told.end(),
                            [&](const DataNodeInfo& node) { return node.id == nodes[keeper->node].info.id; });
    }
  }
  core.blocks.orders.Give(job.worker_id, std::move(order));
}

bool StripeEncoder::Advance(Core& core, const Stripe& stripe, Job& job) {
  const NodeTable& nodes = core.blocks.nodes();
  if (job.has_failed || nodes.LiveInstance(job.worker_id) != job.instance || core.clock.Now() > job.deadline) {
    const bool has_changed =
        !std::ranges::all_of(job.group.blocks, [&](const ColdBlock& cold) { return IsReadyToEncode(core, cold.block); });
    if (has_changed) return false;
    trouble_ = "DataNode " + nodes[job.worker].info.name + " could not " + (job.is_verifying ? "verify" : "encode") + " stripe " +
               std::to_string(stripe.id().value()) + ", which will be tried again; if this lasts, see that node's log";
    if (job.is_verifying) fault::Reached<"a stripe is given up during its verification">();
    LOG(WARNING) << trouble_;
    return false;
  }
  const auto is_stored = [&core](const StripeMember& parity) {
    return !core.blocks.locator.LiveHoldersOf(parity.block.id).empty();
  };
  if (job.is_verifying || !std::all_of(stripe.members.begin() + stripe.code.data, stripe.members.end(), is_stored)) return true;
  job.is_verifying = true;
  Order(core, stripe, job);
  return true;
}

Task<void> StripeEncoder::Follow(Core& core) {
  std::vector<BlockId> failed;
  for (auto job = jobs_.begin(); job != jobs_.end();) {
    const std::optional<Stripe> stripe = FindStripe(core.state->view(), job->first);
    if (stripe && stripe->state == StripeState::kEncoding) {
      if (Advance(core, *stripe, job->second)) {
        ++job;
        continue;
      }
      failed.push_back(job->first);
    } else {
      committed_bytes_ += job->second.group.bytes();
      trouble_.clear();
    }
    job = jobs_.erase(job);
  }
  // If this fails, the reviewer finds them.
  const Status dropped = co_await DropStripes(core, std::move(failed), false);
  LOG_IF(WARNING, !dropped.ok()) << "unfinished stripes are not dropped now: " << dropped;
}

Result<BlockGroup> StripeEncoder::GroupVerifiedBy(BlockId stripe, DataNodeId node) const {
  const auto job = jobs_.find(stripe);
  if (job != jobs_.end() && job->second.is_verifying && job->second.worker_id == node) return job->second.group;
  return Aborted("stripe " + std::to_string(stripe.value()) + " is not being verified by this DataNode any more");
}

void StripeEncoder::NoteFailure(BlockId stripe, DataNodeId node) {
  const auto job = jobs_.find(stripe);
  if (job != jobs_.end() && job->second.worker_id == node) job->second.has_failed = true;
}

}  // namespace tusk::dfs::namenode
