// A NameNode's questions about the replicas of open blocks, which the next heartbeats answer. An answer that is lost is not sent
// again, because the NameNode repeats its question.
//
// Thread: one at a time. Examine blocks on the disk.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "dfs/datanode/store/data_folders.h"
#include "dfs/protocol/datanode.capnp.h"

namespace tusk::dfs::datanode {

class ReplicaProbes {
 public:
  struct Finding {
    uint64_t probe = 0;
    BlockId block;
    BlockStore::Participant replica;
  };

  void Add(wire::Command::Probe::Reader probe);
  bool empty() const { return waiting_.empty(); }
  // A replica of a former process is verified first, so this leaves what it cannot do in half a second to the next call.
  std::vector<Finding> Examine(DataFolders& store);
  static void Fill(const std::vector<Finding>& findings, wire::HeartbeatRequest::Builder request);

 private:
  // The number of the latest probe of each block.
  std::map<BlockId, uint64_t> waiting_;
};

}  // namespace tusk::dfs::datanode
