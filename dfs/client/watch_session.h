// The watches of one client, and the one request that waits at the active NameNode for any of them. Every error triggers all of
// them, since a report may have been lost.
//
// Thread: any but the client's loop. Owner: NameNodeLink, which calls Stop before its client ends, and each ChangeWatch.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "common/rpc/leader_client.h"
#include "common/runtime/task_group.h"
#include "dfs/client/read_set.h"

namespace tusk::dfs {

class WatchSession {
 public:
  WatchSession(LoopThread& loop, rpc::Client& client, const rpc::LeaderClient& leader, std::string user)
      : client_(client), leader_(leader), user_(std::move(user)), tasks_(std::in_place, loop) {}

  // Returns the watch's id once the NameNode has it. `triggered` runs at most once, and not after End or an empty result.
  std::optional<uint64_t> Add(const std::set<WatchedPath>& paths, std::function<void()> triggered);
  void End(uint64_t watch);
  void Stop();

 private:
  Task<void> Listen(net::Endpoint namenode, uint64_t session);
  // The caller holds mutex_.
  void TriggerAll();

  rpc::Client& client_;
  const rpc::LeaderClient& leader_;
  const std::string user_;

  // It is held across the request of Add, so that only one session is opened. It is taken before mutex_.
  std::mutex adding_;
  std::optional<TaskGroup> tasks_;
  std::chrono::steady_clock::time_point failing_until_{};

  std::mutex mutex_;
  uint64_t session_ = 0, last_watch_ = 0;
  std::map<uint64_t, std::function<void()>> watches_;
  std::vector<uint64_t> ended_;
};

}  // namespace tusk::dfs
