#include "dfs/datanode/stripes/stripe_peers.h"

#include <glog/logging.h>

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/methods.h"

namespace tusk::dfs::datanode {
namespace {

constexpr std::chrono::milliseconds kQuickSourceTimeout{3'000};

}  // namespace

StripePeers::StripePeers(DataNodeId self, std::chrono::milliseconds data_timeout,
                         std::function<std::optional<rpc::LeaderClient>()> namenodes)
    : self_(self),
      quick_(std::min(kQuickSourceTimeout, data_timeout / (int{kMaxParity} + 1))),
      patient_(data_timeout),
      namenodes_(std::move(namenodes)) {}

void StripePeers::CloseIdle() {
  quick_.CloseIdle();
  patient_.CloseIdle();
}

template <class Request, class Reply, class Fill>
Result<rpc::Message<Reply>> StripePeers::Call(rpc::Method<Request, Reply> method, Fill fill) const {
  const std::optional<rpc::LeaderClient> namenodes = namenodes_();
  if (!namenodes) return Unavailable("this DataNode is starting; try again");
  return namenodes->CallBlocking(method, fill, {.deadline = patient_.timeout() / 2});
}

Result<StripeLayout> StripePeers::Locate(BlockId member) const {
  TUSK_ASSIGN(const auto reply, Call(kLocateStripe, [&](auto request) { request.setBlock(member.value()); }));
  return FromWire(reply->getStripe());
}

Status StripePeers::Commit(BlockId stripe, std::span<const BlockSums> sums) const {
  const auto fill = [&](wire::CommitStripeRequest::Builder request) {
    request.setNode(self_.value());
    request.setStripe(stripe.value());
    auto crcs = request.initCrc32c(static_cast<unsigned>(sums.size()));
    auto chunk_bytes = request.initChunkBytes(crcs.size());
    for (unsigned i = 0; i < crcs.size(); ++i) {
      crcs.set(i, sums[i].crc32c);
      chunk_bytes.set(i, sums[i].chunk_bytes);
    }
  };
  return Call(kCommitStripe, fill).status();
}

void StripePeers::ReportBadReplica(const Block& block, DataNodeId node) const {
  const auto fill = [&](wire::ReportBadReplicaRequest::Builder request) {
    ToWire(block, request.initBlock());
    request.setNode(node.value());
  };
  const Status reported = Call(kReportBadReplica, fill).status();
  LOG_IF(WARNING, !reported.ok()) << "cannot report the bad replica of block " << block.id << ": " << reported;
}

}  // namespace tusk::dfs::datanode
