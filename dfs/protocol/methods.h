// The requests of the NameNode, declared once each: messages, number on the wire, name in metrics, whether a lost reply may be
// answered by sending again, and name in the audit log: HDFS's where it has the operation, none for DataNodes, which speak for
// nobody. What the NameNode does for one is its `Serve` (dfs/namenode/ops/operation.h).
//
// Append only. Mutations are safe to repeat because their CallerId makes them execute once.
#pragma once

#include <string_view>

#include "common/rpc/method.h"
#include "dfs/protocol/datanode.capnp.h"
#include "dfs/protocol/namenode.capnp.h"
#include "dfs/protocol/xattr.h"  // its XattrWrite::kCreate must not come after the kCreate below

namespace tusk::dfs {

using rpc::Method;
using rpc::Repeat;

template <class RequestType, class ReplyType>
struct NameNodeMethod : Method<RequestType, ReplyType> {
  constexpr NameNodeMethod(uint16_t number, std::string_view metric, std::string_view audited_as, Repeat again = Repeat::kSafe)
      : Method<RequestType, ReplyType>{number, metric, again, audited_as.empty() ? rpc::Callers::kDaemons : rpc::Callers::kUsers},
        audited(audited_as) {}
  // For a request that is not audited although users may send it.
  constexpr NameNodeMethod(uint16_t number, std::string_view metric, rpc::Callers who)
      : Method<RequestType, ReplyType>{number, metric, Repeat::kSafe, who} {}
  std::string_view audited;
};

// Clients.
inline constexpr NameNodeMethod<wire::MkdirsRequest, wire::MkdirsReply> kMkdirs{1, "mkdirs", "mkdirs"};
inline constexpr NameNodeMethod<wire::CreateRequest, wire::CreateReply> kCreate{2, "create", "create"};
inline constexpr NameNodeMethod<wire::AddBlockRequest, wire::AddBlockReply> kAddBlock{3, "add_block", "addBlock"};
inline constexpr NameNodeMethod<wire::AbandonBlockRequest, wire::AbandonBlockReply> kAbandonBlock{4, "abandon_block",
                                                                                                  "abandonBlock"};
inline constexpr NameNodeMethod<wire::BumpGenerationRequest, wire::BumpGenerationReply> kBumpGeneration{5, "bump_generation",
                                                                                                        "updateBlockForPipeline"};
inline constexpr NameNodeMethod<wire::UpdatePipelineRequest, wire::UpdatePipelineReply> kUpdatePipeline{6, "update_pipeline",
                                                                                                        "updatePipeline"};
inline constexpr NameNodeMethod<wire::CompleteRequest, wire::CompleteReply> kComplete{7, "complete", "complete"};
inline constexpr NameNodeMethod<wire::RenameRequest, wire::RenameReply> kRename{8, "rename", "rename"};
inline constexpr NameNodeMethod<wire::DeleteRequest, wire::DeleteReply> kDelete{9, "delete", "delete"};
inline constexpr NameNodeMethod<wire::SetReplicationRequest, wire::SetReplicationReply> kSetReplication{10, "set_replication",
                                                                                                        "setReplication"};
inline constexpr NameNodeMethod<wire::SetTimesRequest, wire::SetTimesReply> kSetTimes{11, "set_times", "setTimes"};
inline constexpr NameNodeMethod<wire::PublishRequest, wire::PublishReply> kPublish{12, "publish", "publish"};
inline constexpr NameNodeMethod<wire::AppendRequest, wire::AppendReply> kAppend{13, "append", "append"};
inline constexpr NameNodeMethod<wire::TruncateRequest, wire::TruncateReply> kTruncate{14, "truncate", "truncate"};
inline constexpr NameNodeMethod<wire::ConcatRequest, wire::ConcatReply> kConcat{15, "concat", "concat"};
inline constexpr NameNodeMethod<wire::RecoverLeaseRequest, wire::RecoverLeaseReply> kRecoverLease{16, "recover_lease",
                                                                                                  "recoverLease"};
inline constexpr NameNodeMethod<wire::AdditionalNodeRequest, wire::AdditionalNodeReply> kAdditionalNode{17, "additional_node",
                                                                                                        "getAdditionalDatanode"};
inline constexpr NameNodeMethod<wire::NodeAdminRequest, wire::NodeAdminReply> kNodeAdmin{18, "node_admin", "nodeAdmin"};
inline constexpr NameNodeMethod<wire::StatRequest, wire::StatReply> kStat{20, "stat", "getfileinfo"};
inline constexpr NameNodeMethod<wire::ListRequest, wire::ListReply> kList{21, "list", "listStatus"};
inline constexpr NameNodeMethod<wire::LocationsRequest, wire::LocationsReply> kLocations{22, "locations", "open"};
inline constexpr NameNodeMethod<wire::ContentSummaryRequest, wire::ContentSummaryReply> kContentSummary{23, "content_summary",
                                                                                                        "contentSummary"};
inline constexpr NameNodeMethod<wire::RenewLeaseRequest, wire::RenewLeaseReply> kRenewLease{24, "renew_lease", "renewLease"};
inline constexpr NameNodeMethod<wire::ReportBadReplicaRequest, wire::ReportBadReplicaReply> kReportBadReplica{
    25, "report_bad_replica", "reportBadBlocks"};
inline constexpr NameNodeMethod<wire::ClusterReportRequest, wire::ClusterReportReply> kClusterReport{26, "cluster_report",
                                                                                                     "datanodeReport"};
inline constexpr NameNodeMethod<wire::SafeModeRequest, wire::SafeModeReply> kSafeMode{27, "safe_mode", "safemode"};
inline constexpr NameNodeMethod<wire::ServerDefaultsRequest, wire::ServerDefaultsReply> kServerDefaults{28, "server_defaults",
                                                                                                        "getServerDefaults"};
inline constexpr NameNodeMethod<wire::BalancerRequest, wire::BalancerReply> kBalancer{29, "balancer", "balancer"};
inline constexpr NameNodeMethod<wire::SaveNamespaceRequest, wire::SaveNamespaceReply> kSaveNamespace{30, "save_namespace",
                                                                                                     "saveNamespace"};
inline constexpr NameNodeMethod<wire::SetPermissionRequest, wire::SetPermissionReply> kSetPermission{31, "set_permission",
                                                                                                     "setPermission"};
inline constexpr NameNodeMethod<wire::SetOwnerRequest, wire::SetOwnerReply> kSetOwner{32, "set_owner", "setOwner"};
inline constexpr NameNodeMethod<wire::CheckAccessRequest, wire::CheckAccessReply> kCheckAccess{33, "check_access", "checkAccess"};
inline constexpr NameNodeMethod<wire::SetAclRequest, wire::SetAclReply> kSetAcl{34, "set_acl", "setAcl"};
inline constexpr NameNodeMethod<wire::GetAclRequest, wire::GetAclReply> kGetAcl{35, "get_acl", "getAclStatus"};
inline constexpr NameNodeMethod<wire::SetXattrRequest, wire::SetXattrReply> kSetXattr{36, "set_xattr", "setXAttr"};
inline constexpr NameNodeMethod<wire::GetXattrsRequest, wire::GetXattrsReply> kGetXattrs{37, "get_xattrs", "getXAttrs"};
inline constexpr NameNodeMethod<wire::SetQuotaRequest, wire::SetQuotaReply> kSetQuota{38, "set_quota", "setQuota"};
inline constexpr NameNodeMethod<wire::SnapshotRequest, wire::SnapshotReply> kSnapshot{39, "snapshot", "createSnapshot"};
inline constexpr NameNodeMethod<wire::ListSnapshotsRequest, wire::ListSnapshotsReply> kListSnapshots{40, "list_snapshots",
                                                                                                     "listSnapshots"};
inline constexpr NameNodeMethod<wire::SnapshotDiffRequest, wire::SnapshotDiffReply> kSnapshotDiff{41, "snapshot_diff",
                                                                                                  "computeSnapshotDiff"};
inline constexpr NameNodeMethod<wire::ExpungeRequest, wire::ExpungeReply> kExpunge{42, "expunge", "expunge"};
inline constexpr NameNodeMethod<wire::SetUserQuotaRequest, wire::SetUserQuotaReply> kSetUserQuota{43, "set_user_quota",
                                                                                                  "setUserQuota"};
inline constexpr NameNodeMethod<wire::UserQuotasRequest, wire::UserQuotasReply> kUserQuotas{44, "user_quotas", "listUserQuotas"};
inline constexpr NameNodeMethod<wire::SetStoragePolicyRequest, wire::SetStoragePolicyReply> kSetStoragePolicy{
    45, "set_storage_policy", "setStoragePolicy"};
inline constexpr NameNodeMethod<wire::SatisfyStoragePolicyRequest, wire::SatisfyStoragePolicyReply> kSatisfyStoragePolicy{
    46, "satisfy_storage_policy", "satisfyStoragePolicy"};
inline constexpr NameNodeMethod<wire::CreateSymlinkRequest, wire::CreateSymlinkReply> kCreateSymlink{47, "create_symlink",
                                                                                                     "createSymlink"};
inline constexpr NameNodeMethod<wire::RenameAllRequest, wire::RenameAllReply> kRenameAll{48, "rename_all", "renameAll"};
inline constexpr NameNodeMethod<wire::AtomicChangeRequest, wire::AtomicChangeReply> kAtomicChange{66, "atomic_change",
                                                                                                  "renameAll"};
inline constexpr NameNodeMethod<wire::CompleteRequest, wire::CompleteReply> kAtomicComplete{67, "atomic_complete", "complete"};
inline constexpr NameNodeMethod<wire::DeleteRequest, wire::DeleteReply> kConditionalDelete{73, "conditional_delete", "delete"};
inline constexpr NameNodeMethod<wire::ListVersionsRequest, wire::ListVersionsReply> kListVersions{68, "list_versions",
                                                                                                  "getfileinfo"};
inline constexpr NameNodeMethod<wire::WatchPathsRequest, wire::WatchPathsReply> kWatchPaths{58, "watch_paths",
                                                                                            rpc::Callers::kUsers};
inline constexpr NameNodeMethod<wire::AwaitChangesRequest, wire::AwaitChangesReply> kAwaitChanges{59, "await_changes",
                                                                                                  rpc::Callers::kUsers};
inline constexpr NameNodeMethod<wire::SetErasurePolicyRequest, wire::SetErasurePolicyReply> kSetErasurePolicy{
    69, "set_erasure_policy", "setErasureCodingPolicy"};
inline constexpr NameNodeMethod<wire::GetErasurePolicyRequest, wire::GetErasurePolicyReply> kGetErasurePolicy{
    70, "get_erasure_policy", "getErasureCodingPolicy"};

// Operators.
inline constexpr NameNodeMethod<wire::RefreshNodesRequest, wire::RefreshNodesReply> kRefreshNodes{60, "refresh_nodes",
                                                                                                  "refreshNodes"};
inline constexpr NameNodeMethod<wire::TellDataNodeRequest, wire::TellDataNodeReply> kTellDataNode{61, "tell_datanode",
                                                                                                  "tellDatanode"};
inline constexpr NameNodeMethod<wire::OpenFilesRequest, wire::OpenFilesReply> kOpenFiles{62, "open_files", "listOpenFiles"};
inline constexpr NameNodeMethod<wire::FindBlockRequest, wire::FindBlockReply> kFindBlock{63, "find_block", "findBlock"};
inline constexpr NameNodeMethod<wire::MetaSaveRequest, wire::MetaSaveReply> kMetaSave{64, "meta_save", "metaSave"};
inline constexpr NameNodeMethod<wire::SettingsRequest, wire::SettingsReply> kSettings{65, "settings", "settings"};
inline constexpr NameNodeMethod<wire::PrepareBackupRequest, wire::PrepareBackupReply> kPrepareBackup{56, "prepare_backup",
                                                                                                     "prepareBackup"};
inline constexpr NameNodeMethod<wire::RestoreInodesRequest, wire::RestoreInodesReply> kRestoreInodes{57, "restore_inodes",
                                                                                                     "restoreInodes"};

// DataNodes.
inline constexpr NameNodeMethod<wire::RegisterRequest, wire::RegisterReply> kRegister{50, "register", ""};
inline constexpr NameNodeMethod<wire::HeartbeatRequest, wire::HeartbeatReply> kHeartbeat{51, "heartbeat", ""};
inline constexpr NameNodeMethod<wire::BlockReportRequest, wire::BlockReportReply> kBlockReport{52, "block_report", ""};
inline constexpr NameNodeMethod<wire::BlockEventsRequest, wire::BlockEventsReply> kBlockEvents{53, "block_events", ""};
inline constexpr NameNodeMethod<wire::CommitRecoveryRequest, wire::CommitRecoveryReply> kCommitRecovery{54, "commit_recovery",
                                                                                                        ""};
inline constexpr NameNodeMethod<wire::AwaitOrdersRequest, wire::AwaitOrdersReply> kAwaitOrders{55, "await_orders", ""};
inline constexpr NameNodeMethod<wire::LocateStripeRequest, wire::LocateStripeReply> kLocateStripe{71, "locate_stripe", ""};
inline constexpr NameNodeMethod<wire::CommitStripeRequest, wire::CommitStripeReply> kCommitStripe{72, "commit_stripe", ""};

// All of them: the NameNode serves no other.
template <const auto&... methods>
struct MethodList {};
using NameNodeMethods =
    MethodList<kMkdirs, kCreate, kAddBlock, kAbandonBlock, kBumpGeneration, kUpdatePipeline, kComplete, kRename, kDelete,
               kSetReplication, kSetTimes, kPublish, kAppend, kTruncate, kConcat, kRecoverLease, kAdditionalNode, kNodeAdmin,
               kStat, kList, kLocations, kContentSummary, kRenewLease, kReportBadReplica, kClusterReport, kSafeMode,
               kServerDefaults, kBalancer, kSaveNamespace, kSetPermission, kSetOwner, kCheckAccess, kSetAcl, kGetAcl, kSetXattr,
               kGetXattrs, kSetQuota, kSnapshot, kListSnapshots, kSnapshotDiff, kExpunge, kSetUserQuota, kUserQuotas,
               kSetStoragePolicy, kSatisfyStoragePolicy, kCreateSymlink, kRenameAll, kRefreshNodes, kTellDataNode, kOpenFiles,
               kFindBlock, kMetaSave, kSettings, kRegister, kHeartbeat, kBlockReport, kBlockEvents, kCommitRecovery, kAwaitOrders,
               kPrepareBackup, kRestoreInodes, kWatchPaths, kAwaitChanges, kAtomicChange, kAtomicComplete, kConditionalDelete,
               kListVersions, kSetErasurePolicy, kGetErasurePolicy, kLocateStripe, kCommitStripe>;

}  // namespace tusk::dfs
