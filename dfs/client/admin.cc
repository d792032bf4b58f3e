#include "dfs/client/admin.h"

#include "dfs/client/namenode_link.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs {
namespace {

NodeAdminState AdminFromWire(wire::ClusterReportReply::Node::Admin state) {
  switch (state) {
    case wire::ClusterReportReply::Node::Admin::IN_SERVICE: break;
    case wire::ClusterReportReply::Node::Admin::DECOMMISSIONING: return NodeAdminState::kDecommissioning;
    case wire::ClusterReportReply::Node::Admin::DECOMMISSIONED: return NodeAdminState::kDecommissioned;
    case wire::ClusterReportReply::Node::Admin::ENTERING_MAINTENANCE: return NodeAdminState::kEnteringMaintenance;
    case wire::ClusterReportReply::Node::Admin::IN_MAINTENANCE: return NodeAdminState::kInMaintenance;
  }
  return NodeAdminState::kInService;
}

NodeReport NodeFromWire(wire::ClusterReportReply::Node::Reader from) {
  NodeReport node;
  node.node = FromWire(from.getNode());
  node.live = from.getState() == wire::ClusterReportReply::Node::State::LIVE;
  node.capacity = from.getCapacity();
  node.used = from.getUsed();
  node.remaining = from.getRemaining();
  node.blocks = from.getBlocks();
  node.last_contact_ms = from.getLastContactMs();
  node.transfers = from.getTransfers();
  node.admin = AdminFromWire(from.getAdmin());
  node.admin_until_ms = from.getAdminUntilMs();
  node.slow = from.getSlow();
  node.blocking = from.getBlocking();
  node.blocking_bytes = from.getBlockingBytes();
  node.estimate_ms = from.getEstimateMs();
  node.blocked_by = from.getBlockedBy().cStr();
  node.version = from.getVersion().cStr();
  node.started_ms = from.getStartedMs();
  for (const auto folder : from.getFolders()) {
    node.folders.push_back({folder.getPath().cStr(), folder.getCapacity(), folder.getUsed(), folder.getRemaining(),
                            folder.getFailed().cStr(), folder.getSlow(), StorageTypeOf(folder.getStorage())});
  }
  return node;
}

ErasureReport ErasureFromWire(wire::ClusterReportReply::Erasure::Reader from) {
  return {.policies = from.getPolicies(),
          .stripes = from.getStripes(),
          .data_bytes = from.getDataBytes(),
          .parity_bytes = from.getParityBytes(),
          .deleted_bytes = from.getDeletedBytes(),
          .replicated_bytes = from.getReplicatedBytes(),
          .encoding = from.getEncoding(),
          .dissolving = from.getDissolving(),
          .degraded = from.getDegraded(),
          .lost = from.getLost(),
          .margin = from.getMargin(),
          .waiting_bytes = from.getWaitingBytes(),
          .is_counting = from.getCounting(),
          .obstacle = from.getObstacle().cStr()};
}

BlockReport::Member MemberFromWire(wire::FindBlockReply::Member::Reader from) {
  BlockReport::Member member{dfs::FromWire(from.getBlock()), from.getDeleted(), {}};
  for (const auto node : from.getHolders()) member.holders.push_back(dfs::FromWire(node));
  return member;
}

ClusterReport ReportFromWire(wire::ClusterReportReply::Reader from) {
  ClusterReport report;
  for (const auto& node : from.getNodes()) report.nodes.push_back(NodeFromWire(node));
  report.files = from.getFiles();
  report.directories = from.getDirectories();
  report.blocks = from.getBlocks();
  report.under_replicated = from.getUnderReplicated();
  report.over_replicated = from.getOverReplicated();
  report.missing = from.getMissing();
  report.corrupt_replicas = from.getCorruptReplicas();
  report.pending_replication = from.getPendingReplication();
  report.pending_deletion = from.getPendingDeletion();
  report.moving = from.getMoving();
  report.open_files = from.getOpenFiles();
  report.safe_mode = from.getSafeMode();
  report.safe_mode_reason = from.getSafeModeReason().cStr();
  report.epoch = from.getEpoch();
  report.erasure = ErasureFromWire(from.getErasure());
  report.rack_dependent_stripes = from.getRackDependentStripes();
  return report;
}

ReplicaState StateFromWire(wire::FindBlockReply::Replica::State state) {
  switch (state) {
    case wire::FindBlockReply::Replica::State::LIVE: break;
    case wire::FindBlockReply::Replica::State::STALE: return ReplicaState::kStale;
    case wire::FindBlockReply::Replica::State::DEAD: return ReplicaState::kDead;
    case wire::FindBlockReply::Replica::State::CORRUPT: return ReplicaState::kCorrupt;
    case wire::FindBlockReply::Replica::State::DECOMMISSIONING: return ReplicaState::kDecommissioning;
    case wire::FindBlockReply::Replica::State::DECOMMISSIONED: return ReplicaState::kDecommissioned;
    case wire::FindBlockReply::Replica::State::ENTERING_MAINTENANCE: return ReplicaState::kEnteringMaintenance;
    case wire::FindBlockReply::Replica::State::IN_MAINTENANCE: return ReplicaState::kInMaintenance;
  }
  return ReplicaState::kLive;
}

wire::TellDataNodeRequest::What ToWire(Admin::NodeTask task) {
  switch (task) {
    case Admin::NodeTask::kReportAll: return wire::TellDataNodeRequest::What::BLOCK_REPORT;
    case Admin::NodeTask::kReportChanges: return wire::TellDataNodeRequest::What::BLOCK_EVENTS;
    case Admin::NodeTask::kShutdown: break;
  }
  return wire::TellDataNodeRequest::What::SHUTDOWN;
}

wire::SafeModeRequest::Action ToWire(Admin::SafeModeAction action) {
  switch (action) {
    case Admin::SafeModeAction::kEnter: return wire::SafeModeRequest::Action::ENTER;
    case Admin::SafeModeAction::kLeave:
    case Admin::SafeModeAction::kForceExit: return wire::SafeModeRequest::Action::LEAVE;
    case Admin::SafeModeAction::kGet: break;
  }
  return wire::SafeModeRequest::Action::GET;
}

wire::NodeAdminRequest::Action ToWire(Admin::NodeAction action) {
  switch (action) {
    case Admin::NodeAction::kDecommission: return wire::NodeAdminRequest::Action::DECOMMISSION;
    case Admin::NodeAction::kMaintenance: return wire::NodeAdminRequest::Action::MAINTENANCE;
    case Admin::NodeAction::kRecommission: break;
  }
  return wire::NodeAdminRequest::Action::RECOMMISSION;
}

wire::BalancerRequest::Action ToWire(Admin::BalancerAction action) {
  switch (action) {
    case Admin::BalancerAction::kStart: return wire::BalancerRequest::Action::START;
    case Admin::BalancerAction::kPause: return wire::BalancerRequest::Action::PAUSE;
    case Admin::BalancerAction::kStatus: break;
  }
  return wire::BalancerRequest::Action::STATUS;
}

SettingsReport SettingsFromWire(wire::SettingsReply::Reader from) {
  SettingsReport report;
  for (const auto setting : from.getSettings()) {
    report.settings.push_back({setting.getName().cStr(), setting.getValue().cStr(), setting.getOrigin().cStr(),
                               setting.getHelp().cStr(), setting.getLive()});
  }
  for (const auto version : from.getVersions()) {
    SettingsReport::Version& to = report.versions.emplace_back();
    to.number = version.getNumber();
    to.time_ms = version.getTimeMs();
    to.user = version.getUser().cStr();
    for (const auto change : version.getChanges()) to.changes.emplace_back(change.cStr());
  }
  return report;
}

class RemoteAdmin final : public Admin {
 public:
  explicit RemoteAdmin(ClientOptions options) : namenode_(std::move(options)) {}

  Result<ClusterReport> Report() override {
    return namenode_.Ask(
        kClusterReport, [](auto) {}, [](auto reply) { return ReportFromWire(reply); });
  }

  Result<SafeModeState> SafeMode(SafeModeAction action) override {
    return namenode_.Ask(
        kSafeMode,
        [&](auto request) {
          request.setAction(ToWire(action));
          request.setForce(action == SafeModeAction::kForceExit);
        },
        [](auto reply) {
          return SafeModeState{reply.getOn(), std::string(reply.getReason().cStr())};
        });
  }

  Result<SavedNamespace> SaveNamespace() override {
    return namenode_.Ask(
        kSaveNamespace, [](auto) {},
        [](auto reply) {
          return SavedNamespace{reply.getIndex(), reply.getBytes()};
        });
  }

  Status OrderNode(const std::string& node, NodeAction action, int64_t until_ms) override {
    return namenode_.Change(kNodeAdmin, [&](auto request) {
      request.setNode(node);
      request.setAction(ToWire(action));
      request.setUntilMs(until_ms);
    });
  }

  Result<SettingsReport> Settings(SettingsAction action, const std::string& name, const std::string& value,
                                  uint64_t version) override {
    return namenode_.Ask(
        kSettings,
        [&](auto request) {
          request.setAction(static_cast<wire::SettingsRequest::Action>(action));
          request.setName(name);
          request.setValue(value);
          request.setVersion(version);
        },
        [](auto reply) { return SettingsFromWire(reply); });
  }

  Result<BalancerState> Balance(BalancerAction action, uint64_t bandwidth, double threshold) override {
    return namenode_.Ask(
        kBalancer,
        [&](auto request) {
          request.setAction(ToWire(action));
          request.setBandwidth(bandwidth);
          request.setThreshold(threshold);
        },
        [](auto reply) {
          return BalancerState{reply.getRunning(), reply.getBandwidth(),  reply.getThreshold(),      reply.getMoving(),
                               reply.getMoved(),   reply.getMovedBytes(), reply.getRemainingBytes(), reply.getBytesPerSecond()};
        });
  }

  Result<RefreshedNodes> RefreshNodes() override {
    return namenode_.Ask(
        kRefreshNodes, [](auto) {},
        [](auto reply) {
          return RefreshedNodes{reply.getRefused(), reply.getExcluded()};
        });
  }

  Result<DataNodeInfo> TellNode(const std::string& node, NodeTask task) override {
    return namenode_.Ask(
        kTellDataNode,
        [&](auto request) {
          request.setNode(node);
          request.setWhat(ToWire(task));
        },
        [](auto reply) { return dfs::FromWire(reply.getNode()); });
  }

  Result<OpenFilePage> OpenFiles(const std::string& path, InodeId after) override {
    return namenode_.Ask(
        kOpenFiles,
        [&](auto request) {
          request.setPath(path);
          request.setAfter(after.value());
        },
        [](auto reply) {
          OpenFilePage page{{}, reply.getMore(), InodeId(reply.getLast())};
          for (const auto file : reply.getFiles()) {
            page.files.push_back({file.getPath().cStr(), file.getUser().cStr(), file.getHost().cStr(), file.getClient().cStr()});
          }
          return page;
        });
  }

  Result<BlockReport> FindBlock(BlockId block) override {
    return namenode_.Ask(
        kFindBlock, [&](auto request) { request.setBlock(block.value()); },
        [](auto reply) {
          BlockReport report;
          report.path = reply.getPath().cStr();
          report.block = dfs::FromWire(reply.getBlock());
          report.replication = reply.getReplication();
          report.under_construction = reply.getUnderConstruction();
          for (const auto replica : reply.getReplicas()) {
            report.replicas.push_back({dfs::FromWire(replica.getNode()), StateFromWire(replica.getState())});
          }
          report.stripe = dfs::FromWire(reply.getStripe());
          for (const auto member : reply.getMembers()) report.members.push_back(MemberFromWire(member));
          return report;
        });
  }

  Result<std::string> MetaSave() override {
    return namenode_.Ask(
        kMetaSave, [](auto) {}, [](auto reply) { return std::string(reply.getText().cStr()); });
  }

 private:
  NameNodeLink namenode_;
};

}  // namespace

Result<std::shared_ptr<Admin>> Admin::Connect(ClientOptions options) {
  return std::shared_ptr<Admin>(std::make_shared<RemoteAdmin>(std::move(options)));
}

}  // namespace tusk::dfs
