#include "dfs/client/backup_calls.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "common/net/message_stream.h"
#include "dfs/client/admin.h"
#include "dfs/client/namenode_link.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/data_transfer.capnp.h"

namespace tusk::dfs {
namespace {

constexpr std::chrono::seconds kHoldPatience{3};
constexpr size_t kInodesPerRequest = 500;

struct HeldNode {
  std::string name;
  net::Socket socket;
};

Status NotHeld(const std::string& node, const Status& why) {
  return Aborted("the DataNode " + node + " has not held its writes: " + why.message());
}

Status ReadHoldReply(net::Socket& socket) {
  TUSK_ASSIGN(auto received, net::ReadMessage(socket));
  try {
    const auto reply = received.As<wire::DataReply>();
    return reply.getCode() == 0 ? OkStatus()
                                : Aborted(std::string(reply.getMessage().cStr()) + "; it may be of an earlier version");
  } catch (const std::exception& error) {
    return Corruption(std::string("its reply cannot be decoded: ") + error.what());
  }
}

Status ExchangeWithAll(std::vector<HeldNode>& nodes, capnp::MallocMessageBuilder& message) {
  for (HeldNode& node : nodes) {
    if (const Status sent = net::WriteMessage(node.socket, message); !sent.ok()) return NotHeld(node.name, sent);
  }
  for (HeldNode& node : nodes) {
    if (const Status answered = ReadHoldReply(node.socket); !answered.ok()) return NotHeld(node.name, answered);
  }
  return OkStatus();
}

Result<std::vector<DataNodeInfo>> LiveDataNodes(Admin& admin) {
  TUSK_ASSIGN(const ClusterReport report, admin.Report());
  std::vector<DataNodeInfo> nodes;
  for (const NodeReport& node : report.nodes) {
    if (node.live) nodes.push_back(node.node);
  }
  return nodes;
}

void FillRestoredEntry(const FileStatus& file, wire::RestoreInodesRequest::Entry::Builder entry) {
  entry.setPath(file.path);
  entry.setInode(file.inode.value());
  entry.setIsDirectory(file.is_directory);
  entry.setSymlink(file.symlink);
  entry.setOwner(file.owner);
  entry.setGroup(file.group);
  entry.setMode(file.mode);
  entry.setModifiedMs(file.modified_ms);
  entry.setAccessedMs(file.accessed_ms);
  entry.setReplication(file.replication);
  entry.setBlockSize(file.block_size);
}

}  // namespace

BackupCalls::BackupCalls(ClientOptions options) : link_(std::make_unique<NameNodeLink>(std::move(options))) {}
BackupCalls::~BackupCalls() = default;

Result<BackupCalls::Facts> BackupCalls::Prepare() {
  return link_->Ask(
      kPrepareBackup, [](auto) {},
      [](auto reply) {
        Facts facts{reply.getClusterId(), reply.getNextInode(), std::string(AsView(reply.getHoldToken()))};
        for (const auto quota : reply.getQuotas())
          facts.quotas.push_back({InodeId(quota.getDirectory()), quota.getNames(), quota.getSpace()});
        return facts;
      });
}

Status BackupCalls::WithWritesHeld(std::chrono::milliseconds limit, const std::function<Status()>& work) {
  TUSK_ASSIGN(const Facts facts, Prepare());
  TUSK_ASSIGN(const auto admin, Admin::Connect(link_->options()));
  TUSK_ASSIGN(const std::vector<DataNodeInfo> before, LiveDataNodes(*admin));
  std::vector<HeldNode> nodes;
  for (const DataNodeInfo& node : before) {
    auto socket = net::Socket::Connect({node.host, node.data_port}, kHoldPatience);
    if (!socket.ok()) return NotHeld(node.name, socket.status());
    TUSK_TRY(socket->SetTimeout(kHoldPatience));
    nodes.push_back({node.name, *std::move(socket)});
  }
  capnp::MallocMessageBuilder message;
  auto request = message.initRoot<wire::DataRequest>();
  request.setToken(AsData(facts.hold_token));
  request.setHold(static_cast<uint32_t>(limit.count()));
  TUSK_TRY(ExchangeWithAll(nodes, message));
  TUSK_TRY(work());
  TUSK_TRY(ExchangeWithAll(nodes, message));
  TUSK_ASSIGN(const std::vector<DataNodeInfo> after, LiveDataNodes(*admin));
  for (const DataNodeInfo& node : after) {
    if (std::ranges::count(before, node.id, &DataNodeInfo::id) == 0) return NotHeld(node.name, Aborted("it has just joined"));
  }
  return OkStatus();
}

Status BackupCalls::ReserveInodes(uint64_t next_inode) {
  return link_->Change(kRestoreInodes, [&](auto request) { request.setNextInode(next_inode); });
}

Status BackupCalls::RestoreInodes(std::span<const FileStatus> files) {
  while (!files.empty()) {
    const auto some = files.first(std::min(files.size(), kInodesPerRequest));
    TUSK_TRY(link_->Change(kRestoreInodes, [&](auto request) {
      auto entries = request.initEntries(static_cast<unsigned>(some.size()));
      for (unsigned i = 0; i < some.size(); ++i) FillRestoredEntry(some[i], entries[i]);
    }));
    files = files.subspan(some.size());
  }
  return OkStatus();
}

}  // namespace tusk::dfs
