// What has happened to the cluster lately, in sentences for people: nodes that came and went, safe mode, missing blocks.
//
// Each look compares the core with what the last one saw, so that nothing else need know of it.
// Thread: namespace loop. Recovery: none; a NameNode begins anew.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "dfs/namenode/core.h"

namespace tusk::dfs::namenode {

class RecentEvents {
 public:
  static constexpr size_t kMax = 30;
  struct Event {
    int64_t ms = 0;  // wall clock
    std::string text;
  };

  void Look(const Core& core);
  const std::deque<Event>& newest_first() const { return events_; }

 private:
  enum class Presence { kUnknown, kAwaited, kLive, kDead };
  struct SeenNode {
    Presence presence = Presence::kUnknown;
    bool slow = false;
    AdminState admin = AdminState::kInService;
    size_t failed_folders = 0;
  };
  void LookAt(const Node& node, SeenNode& seen, int64_t now);
  void Add(int64_t now, std::string text);

  std::deque<Event> events_;
  std::vector<SeenNode> nodes_;  // by index
  bool begun_ = false;
  bool safe_mode_ = false;
  bool missing_ = false;
};

}  // namespace tusk::dfs::namenode
