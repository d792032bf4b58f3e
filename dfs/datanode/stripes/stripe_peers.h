// What a DataNode's work on stripes needs of others: connections to the members' nodes, and three calls to the NameNode.
//
// Thread: any; the calls block. Owner: DataNode.
#pragma once

#include <chrono>
#include <functional>
#include <span>

#include "common/rpc/leader_client.h"
#include "dfs/client/block_checksum.h"
#include "dfs/client/data_connections.h"
#include "dfs/protocol/stripe_layout.h"

namespace tusk::dfs::datanode {

class StripePeers {
 public:
  // `namenodes` returns nothing while the DataNode is starting.
  StripePeers(DataNodeId self, std::chrono::milliseconds data_timeout,
              std::function<std::optional<rpc::LeaderClient>()> namenodes);

  // A source that is slow is given up early, so that another one can answer before the client gives up. Only if there is no other
  // is it waited for with the whole data timeout.
  DataConnections& connections(bool is_patient) { return is_patient ? patient_ : quick_; }
  void CloseIdle();

  // kNotFound: the block is in no stripe.
  Result<StripeLayout> Locate(BlockId member) const;
  // `sums` has each member's checksum.
  Status Commit(BlockId stripe, std::span<const BlockSums> sums) const;
  void ReportBadReplica(const Block& block, DataNodeId node) const;

 private:
  template <class Request, class Reply, class Fill>
  Result<rpc::Message<Reply>> Call(rpc::Method<Request, Reply> method, Fill fill) const;

  const DataNodeId self_;
  DataConnections quick_;
  DataConnections patient_;
  const std::function<std::optional<rpc::LeaderClient>()> namenodes_;
};

}  // namespace tusk::dfs::datanode
