// The faults that destroy data, and no more of them than the cluster has promised to survive.
//
// A round begins when the disks show that every block has its full redundancy. Its victims are drawn then: as many DataNodes as a
// stripe has parity blocks, or a whole rack. A victim may lose disks, stay away, or have bits flipped, at any moment. Only
// replicated blocks can spare it, and only the disks say so, never the NameNode:
//
// - Three victims must not have the same block, because three replicas do not survive that.
// - A block that was written amid faults may have a single replica. It must have been seen on a node that is no victim.
//
// Thread: the auditor's, and the worker's for the notes. Owner: the history.
#pragma once

#include <map>
#include <vector>

#include "tests/faults/simulation/stripes/owed_files.h"
#include "tests/faults/simulation/stripes/stripe_cluster.h"

namespace tusk::sim {

class LossBudget {
 public:
  LossBudget(const StripePlan& plan, StripeCluster& cluster, Random& random) : plan_(plan), cluster_(cluster), random_(random) {}

  // Draws the victims. They are a whole rack, or a single node, only for an outage.
  void BeginRound(bool is_outage);
  // Hits the next victim. Returns false if none is left, or if it must be spared now.
  bool StrikeNext();
  // Sends all victims away at once, some without their disks.
  void StrikeAll();
  // The cluster would rebuild a member whose last replica it has deleted, so this must be called often to see that.
  Status CheckNothingElseIsLost(const OwedFiles& owed) const;
  // Brings nodes back until the cluster can hold a stripe, in some plans against the rule for racks, and by chance more.
  void EndRound();

  // No victim is hit between these two. `blocks` are those of the file that was written.
  void BeginWrite() { is_writing_ = true; }
  void EndWrite(const std::vector<dfs::LocatedBlock>& blocks);
  // An append or a truncation amid faults could leave a rotten replica as the only one of its generation.
  bool allows_rewrites() const { return !has_rotted_; }

 private:
  void ForgetSafeBlocks();
  // Counts the node's replicas as lost, unless the node must be spared.
  bool Admit(int node);

  const StripePlan& plan_;
  StripeCluster& cluster_;
  Random& random_;
  std::vector<int> victims_;
  size_t struck_ = 0;
  std::map<dfs::BlockId, int> lost_replicas_;
  std::vector<dfs::Block> young_blocks_;
  bool is_writing_ = false;
  bool has_rotted_ = false;
};

}  // namespace tusk::sim
