// Makes stripes of groups of blocks, a bounded number at a time.
//
//   begin    an entry allocates the parity blocks
//   encode   a DataNode reads the data blocks, and sends each parity block to its node, which syncs and reports it
//   verify   another DataNode decodes data blocks from the stored parity, and compares them with their stored checksums
//   commit   an entry makes the blocks members, unless one has changed; only then may their surplus replicas go
//
// A stripe whose step fails or is late is dropped, and the next pass finds its blocks again.
//
// Thread:   namespace loop.
// Recovery: volatile. The next leader's reviewer drops the stripes that were not committed.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "common/base/clock.h"
#include "common/runtime/task.h"
#include "dfs/namenode/blocks/stripe_planner.h"
#include "dfs/namenode/edits/edit.capnp.h"
#include "dfs/namenode/stripes/decisions.h"

namespace tusk::dfs::namenode {

class Core;

void SetPlaces(const BlockGroup& group, capnp::List<edit::BlockInFile>::Builder out);

class StripeEncoder {
 public:
  bool HasRoom(const Core& core) const;
  // Returns false if the group should be offered again, because the nodes are busy with repairs.
  Task<bool> Begin(Core& core, BlockGroup group);
  // Orders the next step of each stripe whose last one has ended, and drops those that have failed.
  Task<void> Follow(Core& core);

  // kAborted: the stripe was given up, or this node was not told to verify it.
  Result<BlockGroup> GroupVerifiedBy(BlockId stripe, DataNodeId node) const;
  // Does nothing unless this node works on the stripe.
  void NoteFailure(BlockId stripe, DataNodeId node);

  bool is_idle() const { return jobs_.empty(); }
  bool WorksOn(BlockId stripe) const { return jobs_.contains(stripe); }
  uint64_t committed_bytes() const { return committed_bytes_; }
  // Why the last stripe that was tried did not come about; empty: it did.
  const std::string& trouble() const { return trouble_; }

 private:
  struct Job {
    BlockGroup group;
    ParityPlan plan;
    bool is_verifying = false;
    NodeIndex worker = 0;  // the node that encodes or verifies
    DataNodeId worker_id{};
    uint64_t instance = 0;  // of its process
    TimePoint deadline{};
    bool has_failed = false;
  };
  void Order(Core& core, const Stripe& stripe, Job& job);
  uint64_t BytesAt(NodeIndex node) const;
  // Returns false if the stripe must be dropped.
  bool Advance(Core& core, const Stripe& stripe, Job& job);

  std::map<BlockId, Job> jobs_;
  uint64_t committed_bytes_ = 0;
  std::string trouble_;
};

// Proposes to drop those of the stripes that are still dissolving or, if `dissolved` is false, still being encoded.
Task<Status> DropStripes(Core& core, std::vector<BlockId> stripes, bool dissolved);

}  // namespace tusk::dfs::namenode
