// What operators ask of the whole cluster: the report, safe mode, orders for nodes, balancing. Thread: any.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "dfs/client/file_system.h"

namespace tusk::dfs {

struct FolderReport {  // one data folder of a node
  std::string path;
  uint64_t capacity = 0, used = 0, remaining = 0;  // bytes
  std::string failed;                              // why it was taken out; empty: in use
  bool slow = false;
  StorageType storage{};
};

enum class NodeAdminState { kInService, kDecommissioning, kDecommissioned, kEnteringMaintenance, kInMaintenance };

struct NodeReport {
  DataNodeInfo node;
  bool live = false;
  uint64_t capacity = 0, used = 0, remaining = 0;  // bytes
  uint64_t blocks = 0;
  uint64_t last_contact_ms = 0;  // ago
  uint32_t transfers = 0;        // open data connections
  NodeAdminState admin = NodeAdminState::kInService;
  int64_t admin_until_ms = 0;  // maintenance: wall clock; 0: until told otherwise
  bool slow = false;           // its peers see it much slower than the others
  // Before decommission or maintenance is complete:
  uint64_t blocking = 0, blocking_bytes = 0;  // blocks that still need copies elsewhere
  int64_t estimate_ms = 0;                    // -1: unknown
  std::string blocked_by;                     // why it does not go on; empty: it does
  std::vector<FolderReport> folders;
  std::string version;     // of its program
  int64_t started_ms = 0;  // wall clock
};

struct ClusterReport {
  std::vector<NodeReport> nodes;
  uint64_t files = 0, directories = 0, blocks = 0;
  uint64_t under_replicated = 0, over_replicated = 0, missing = 0, corrupt_replicas = 0;
  uint64_t pending_replication = 0, pending_deletion = 0, moving = 0, open_files = 0;
  bool safe_mode = false;
  std::string safe_mode_reason;
  uint64_t epoch = 0;
  ErasureReport erasure{};
  uint64_t rack_dependent_stripes = 0;  // can be decoded, but not without one of the cluster's several racks
};

struct SafeModeState {
  bool on = false;
  std::string reason;
};

struct BalancerState {
  bool running = false;
  uint64_t bandwidth = 0;  // bytes per second and node
  double threshold = 0;    // percent
  uint64_t moving = 0, moved = 0;
  uint64_t moved_bytes = 0, remaining_bytes = 0;
  uint64_t bytes_per_second = 0;  // over the last minute
};

struct SavedNamespace {
  uint64_t index = 0;  // of the log: what the snapshot contains
  uint64_t bytes = 0;
};

struct OpenFile {  // that somebody writes
  std::string path, user, host, client;
};
struct OpenFilePage {
  std::vector<OpenFile> files;  // may be empty although there are more
  bool more = false;
  InodeId last;
};

enum class ReplicaState {
  kLive,
  kStale,  // its node is silent
  kDead,
  kCorrupt,
  kDecommissioning,
  kDecommissioned,
  kEnteringMaintenance,
  kInMaintenance
};
struct BlockReport {
  struct Replica {
    DataNodeInfo node;
    ReplicaState state = ReplicaState::kLive;
  };
  std::string path;  // of its file
  Block block;
  uint16_t replication = 0;
  bool under_construction = false;
  std::vector<Replica> replicas;
  struct Member {
    Block block;
    bool is_deleted = false;
    std::vector<DataNodeInfo> holders;  // live nodes with a good replica
  };
  // For parity and deleted members, `path` is that of another member of the stripe.
  StripeStatus stripe{};
  std::vector<Member> members{};  // of the stripe, the parity blocks last
};

struct RefreshedNodes {  // of those the NameNode knows
  uint32_t refused = 0;  // may not take part any more
  uint32_t excluded = 0;
};

// What the NameNode goes by, and what was set while it ran.
struct SettingsReport {
  struct Setting {
    std::string name, value, origin, help;
    bool live = false;  // can be set while it runs
  };
  struct Version {
    uint64_t number = 0;
    int64_t time_ms = 0;
    std::string user;
    std::vector<std::string> changes;
  };
  std::vector<Setting> settings;  // by name
  std::vector<Version> versions;  // the newest last
};

class Admin {
 public:
  // kLeave is kFailedPrecondition while the NameNode's directory is older than the cluster; kForceExit confirms that directory.
  enum class SafeModeAction { kGet, kEnter, kLeave, kForceExit };
  virtual ~Admin() = default;
  static Result<std::shared_ptr<Admin>> Connect(ClientOptions options);
  virtual Result<ClusterReport> Report() = 0;
  virtual Result<SafeModeState> SafeMode(SafeModeAction action) = 0;
  // Has the NameNode write a snapshot now; returns when it is on disk. kUnavailable: one is being written.
  virtual Result<SavedNamespace> SaveNamespace() = 0;
  // `node` by name, host:port or id. until_ms: wall clock at which maintenance ends; 0: when told. kNotFound names the nodes.
  enum class NodeAction { kDecommission, kMaintenance, kRecommission };
  virtual Status OrderNode(const std::string& node, NodeAction action, int64_t until_ms) = 0;
  // A change is obeyed and on disk when this returns. kRollBack: to this version, 0: to the configuration. The superuser's.
  enum class SettingsAction { kShow, kSet, kUnset, kRollBack };
  virtual Result<SettingsReport> Settings(SettingsAction action, const std::string& name, const std::string& value,
                                          uint64_t version) = 0;
  // bandwidth, threshold: 0 leaves it as it is.
  enum class BalancerAction { kStatus, kStart, kPause };
  virtual Result<BalancerState> Balance(BalancerAction action, uint64_t bandwidth, double threshold) = 0;
  // Has the NameNode read the files of dfs.hosts and dfs.hosts_exclude anew.
  virtual Result<RefreshedNodes> RefreshNodes() = 0;
  // Gives an order to a live DataNode, which has it at once; the node that was meant. kNotFound names the nodes.
  enum class NodeTask { kReportAll, kReportChanges, kShutdown };
  virtual Result<DataNodeInfo> TellNode(const std::string& node, NodeTask task) = 0;
  // Files that are being written, at `path` or below it, a page at a time: the one after InodeId() first.
  virtual Result<OpenFilePage> OpenFiles(const std::string& path, InodeId after) = 0;
  virtual Result<BlockReport> FindBlock(BlockId block) = 0;
  // What the NameNode knows of nodes and of blocks that need work, as text for people.
  virtual Result<std::string> MetaSave() = 0;
};

}  // namespace tusk::dfs
