// A DataNode's conversations with all NameNodes of a group.
//
// Each NameNode has a link with its own queue of events, so one that is dead or frozen delays nothing for the others. The links
// are those of dfs.namenode_address, and one for each further member that the NameNodes name.
//
// Recovery: nothing is kept. After a restart, one running NameNode of dfs.namenode_address is enough to find the others.
// Thread:   Start and Stop off the loop; the rest from any, also before Start and after Stop.
// Owner:    DataNode.
#pragma once

#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "common/base/json_writer.h"
#include "common/runtime/task_group.h"
#include "dfs/datanode/namenode_link.h"

namespace tusk::dfs::datanode {

class NameNodeLinks : private NameNodeLink::Group {
 public:
  void Start(const NameNodeLink::Parts& parts, NameNodeLink::Options options, const std::vector<net::Endpoint>& configured);
  void Stop();

  // Does not block. An event before Start is not needed, because a link begins with the digest of all replicas.
  void AddEvent(const BlockEvent& event);
  void CopyFailed(const Block& block);

  // Returns ok if the node is in service at the leader.
  Status ready() const;
  // The leader comes first, if it is known.
  std::vector<net::Endpoint> Endpoints() const;
  size_t undelivered_events() const;  // of the NameNode that is furthest behind
  // Adds the member "namenodes" to the object that is open.
  void ToJson(JsonWriter& json) const;

 private:
  bool Claim(NameNodeLink& link) override;
  void TakeMembers(const NameNodeLink& from, bool from_leader, const std::vector<std::string>& addresses) override;
  bool HasStartedLeader() const override;

  void Add(const net::Endpoint& namenode);
  void Retire(NameNodeLink& link);
  std::vector<NameNodeLink*> Active() const;
  NameNodeLink* Leader() const;  // null: the node is not in service at a leader

  std::optional<NameNodeLink::Parts> parts_;
  NameNodeLink::Options options_;
  std::vector<net::Endpoint> configured_;
  // The loop's. A retired link stays, because its last call and other threads may still refer to it.
  std::vector<std::unique_ptr<NameNodeLink>> all_;
  std::optional<TaskGroup> tasks_;

  mutable std::mutex mutex_;
  std::vector<NameNodeLink*> active_;
  bool stopped_ = false;
};

}  // namespace tusk::dfs::datanode
