#include "dfs/namenode/recent_events.h"

namespace tusk::dfs::namenode {

void RecentEvents::Look(const Core& core) {
  const int64_t now = core.clock.WallMillis();
  if (!begun_) {
    Add(now, "The NameNode has started.");
    begun_ = true;
  }
  const NodeTable& nodes = core.blocks.nodes();
  nodes_.resize(nodes.size());
  for (size_t i = 0; i < nodes.size(); ++i) LookAt(nodes[static_cast<NodeIndex>(i)], nodes_[i], now);
  if (core.safe_mode.on() != safe_mode_) {
    safe_mode_ = core.safe_mode.on();
    Add(now, safe_mode_ ? "Safe mode is on." : "Safe mode is off.");
  }
  // While nodes come back after a start, blocks that nobody has reported yet tell nothing.
  if (safe_mode_) return;
  if (const bool missing = core.blocks.missing() > 0; missing != missing_) {
    missing_ = missing;
    Add(now, missing_ ? "Blocks are missing: no live node has a replica of them." : "No block is missing any more.");
  }
}

void RecentEvents::LookAt(const Node& node, SeenNode& seen, int64_t now) {
  const std::string& name = node.info.name;
  const Presence presence = node.live ? Presence::kLive : node.awaited ? Presence::kAwaited : Presence::kDead;
  if (presence != seen.presence) {
    // A dead node of before the start is no news.
    if (presence == Presence::kLive) Add(now, name + (seen.presence == Presence::kUnknown ? " has joined." : " is back."));
    if (presence == Presence::kDead && seen.presence != Presence::kUnknown) Add(now, name + " is dead: nothing was heard of it.");
    seen.presence = presence;
  }
  if (const AdminState admin = StateOf(node.order, node.admin_complete); admin != seen.admin) {
    Add(now, name + " is " + std::string(Name(admin)) + ".");
    seen.admin = admin;
  }
  if (node.slow != seen.slow) {
    Add(now, name + (node.slow ? " is slow." : " is no longer slow."));
    seen.slow = node.slow;
  }
  size_t failed = 0;
  for (const FolderFigures& folder : node.figures.folders) failed += folder.failed.empty() ? 0 : 1;
  if (failed > seen.failed_folders) Add(now, name + " has lost a data folder.");
  seen.failed_folders = failed;
}

void RecentEvents::Add(int64_t now, std::string text) {
  events_.push_front({now, std::move(text)});
  if (events_.size() > kMax) events_.pop_back();
}

}  // namespace tusk::dfs::namenode
