#include "dfs/namenode/policy_satisfier.h"

#include <glog/logging.h>

#include <algorithm>

#include "dfs/namenode/namespace/stripes.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/storage_policy.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kMaxMoving = 1'000;
constexpr size_t kNamesPerStep = 2'000;
constexpr int kMovesPerReplica = 2;
constexpr std::chrono::minutes kRepairPatience{10};  // a repair that finds no place would keep all others waiting

}  // namespace

void PolicySatisfier::Load(const View& view) {
  view.Scan(kSatisfyPrefix, {}, [this](std::string_view key, std::string_view) {
    Add(SatisfyKeyInode(key));
    return true;
  });
}

// Of the tree that is being walked too: it may have changed behind the walk.
void PolicySatisfier::Add(InodeId root) {
  const auto waiting = roots_.begin() + (begun_ ? 1 : 0);
  if (std::find(waiting, roots_.end(), root) == roots_.end()) roots_.push_back(root);
}

void PolicySatisfier::Begin(Core& core, BlockId block, const StoragePolicy& policy) {
  using enum ReplicaMoves::PolicyStep;
  if (moving_.contains(block)) return;
  const auto step = core.blocks.moves.Satisfy(block, policy);
  if (step == kMoving || step == kWaiting) moving_[block] = {file_, step == kMoving ? 1 : 0, core.clock.Now()};
  if (step == kStuck) ++stuck_;
}

// Some more blocks of the file, until too many are on their way. How many they were.
size_t PolicySatisfier::LookOn(Core& core) {
  const StoragePolicy& policy = StoragePolicyOrHot(PolicyOf(core, file_));
  const auto blocks = FileBlocks(core.state->view(), file_);
  const size_t first = next_block_;
  for (; next_block_ < blocks.size() && moving_.size() < kMaxMoving; ++next_block_) {
    const BlockRecord& block = blocks[next_block_];
    if (block.under_construction) continue;
    Begin(core, block.id, policy);
    // Parity and deleted members belong to no file, and go with the first file of their stripe.
    const std::optional<Stripe> stripe = StripeOf(core.state->view(), block);
    if (!stripe || std::ranges::find_if(stripe->members, &StripeMember::is_owned)->block.id != block.id) continue;
    for (const StripeMember& member : stripe->members) {
      if (!member.is_owned()) Begin(core, member.block.id, policy);
    }
  }
  const size_t seen = next_block_ - first;
  if (next_block_ >= blocks.size()) {
    file_ = InodeId();
    next_block_ = 0;
  }
  return seen;
}

// What is on its way: it has arrived, moves again, or is given up.
void PolicySatisfier::Follow(Core& core) {
  using enum ReplicaMoves::PolicyStep;
  for (auto at = moving_.begin(); at != moving_.end();) {
    Moving& block = at->second;
    const auto step = core.blocks.moves.Satisfy(at->first, StoragePolicyOrHot(PolicyOf(core, block.file)));
    const auto file = step == kMoving ? FindInode(core.state->view(), block.file) : std::nullopt;
    const bool again = file && ++block.moves <= kMovesPerReplica * file->replication;
    if (again) block.begun = core.clock.Now();
    const bool waits = step == kWaiting && core.clock.Now() - block.begun < kRepairPatience;
    if (step != kContent && !again && !waits) ++stuck_;
    at = waits || again ? std::next(at) : moving_.erase(at);
  }
}

void PolicySatisfier::Walk(Core& core) {
  const View& view = core.state->view();
  size_t names = 0;
  while ((file_ != InodeId() || !cursor_.is_done()) && names < kNamesPerStep && moving_.size() < kMaxMoving) {
    if (file_ != InodeId()) {
      names += LookOn(core);
      continue;
    }
    const std::optional<Dirent> next = cursor_.Next(view);
    ++names;
    if (next && next->is_directory) cursor_.Enter(next->inode);
    if (next && !next->is_directory) file_ = next->inode;
  }
}

Task<void> PolicySatisfier::Step(Core& core) {
  if (roots_.empty() || !core.leads() || core.safe_mode.on() || !core.blocks.nodes().HasHeardAll()) co_return;
  const InodeId root = roots_.front();
  if (!begun_) {
    begun_ = true;
    const auto inode = FindInode(core.state->view(), root);
    if (inode && inode->is_directory) cursor_.Enter(root);
    if (inode && !inode->is_directory) file_ = root;
  }
  Follow(core);
  Walk(core);
  if (file_ != InodeId() || !cursor_.is_done() || !moving_.empty()) co_return;
  if (stuck_ > 0) {
    LOG(WARNING) << stuck_ << " blocks below " << FullPath(core.state->view(), root)
                 << " do not lie where their storage policies want them: no DataNode has room there";
  }
  roots_.pop_front();
  begun_ = false;
  stuck_ = 0;
  if (std::find(roots_.begin(), roots_.end(), root) != roots_.end()) co_return;  // it was asked for again
  const auto answer =
      co_await ProposeOwn(core, [&](edit::Edit::Builder edit) { edit.initSatisfyPolicy().setDone(root.value()); });
  if (!answer.ok()) LOG(WARNING) << "that the replicas below " << root << " lie right is not noted now: " << answer.status();
}

}  // namespace tusk::dfs::namenode
