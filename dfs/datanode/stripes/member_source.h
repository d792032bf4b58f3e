// The verified bytes of one member of a stripe, from the first of its nodes that gives them, and zeros after its end.
//
// Reads are synchronous, and a connection that has failed is closed, so a late answer can reach no buffer.
//
// Thread: one at a time; blocks. The peers and the member outlive it.
#pragma once

#include <memory>
#include <span>

#include "common/base/clock.h"
#include "dfs/client/block_reader.h"
#include "dfs/datanode/stripes/stripe_peers.h"

namespace tusk::dfs::datanode {

class MemberSource {
 public:
  // Reads are expected to go on up to `end`.
  MemberSource(StripePeers& peers, const StripeLayout::Member& member, uint64_t end)
      : peers_(&peers), member_(&member), end_(end) {}

  // Sends the request for the Read that follows, so that the nodes of several members work at the same time.
  void Ask(uint64_t offset, size_t bytes, bool is_patient);
  // A replica whose bytes do not match their checksums is reported, and is still tried at other offsets.
  Status Read(uint64_t offset, std::span<std::byte> out, bool is_patient);

 private:
  Status Request(uint64_t offset, size_t bytes, bool is_patient);
  Status ReadFromNode(uint64_t offset, std::span<std::byte> out, bool is_patient);

  StripePeers* peers_;
  const StripeLayout::Member* member_;
  uint64_t end_;
  size_t node_ = 0;  // of the member's nodes
  std::unique_ptr<BlockReader> reader_;
  Status asked_;  // why Ask has failed
  bool has_answer_ = false;
  TimePoint used_at_;
};

}  // namespace tusk::dfs::datanode
