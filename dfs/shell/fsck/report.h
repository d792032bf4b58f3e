// What `tusk fsck` says, in HDFS's words: a judgement of each block, the lines of each file, the sums at the end.
//
// Pure: a view in, text out; what is kept does not grow with the namespace. Thread: one.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <thread>

#include "common/base/json_writer.h"
#include "dfs/client/admin.h"
#include "dfs/client/file_system.h"

namespace tusk::dfs::shell {

struct FsckOptions {
  bool files = false, blocks = false, locations = false, racks = false, replica_details = false;
  bool storage_policies = false;
  bool open_files = false;    // count and show files that are being written
  bool list_corrupt = false;  // only the damaged blocks
  bool snapshots = false;     // also walk each snapshot of the directories below the path
  bool json = false;
  bool remove = false, move = false;  // damaged files: delete them, copy what is left of them
  uint16_t default_replication = 3;
  std::function<void(std::chrono::milliseconds)> sleep = [](std::chrono::milliseconds pause) {
    std::this_thread::sleep_for(pause);
  };
};

// Of the cluster, what a judgement needs.
struct FsckCluster {
  uint64_t nodes = 0, racks = 0, queued = 0;   // live ones; blocks that wait to be copied
  std::map<uint64_t, NodeAdminState> leaving;  // by DataNodeId
  std::set<DataNodeId> live{};
};
FsckCluster FsckClusterOf(const ClusterReport& report);

struct BlockVerdict {
  bool missing = false;  // no readable replica
  bool corrupt = false;  // every known replica is corrupt
  uint64_t live = 0, decommissioned = 0, decommissioning = 0;
  uint64_t lacking = 0;        // replicas
  uint64_t surplus = 0;        // as well
  uint64_t lacking_racks = 0;  // all replicas lie on one, and there are more
  bool encoded = false;        // it is a member of a stripe, and needs one replica
  bool decoded = false;        // it has no intact replica, but its stripe gives its bytes
  bool degraded = false;       // it can be read, but its stripe lacks members
  bool damaged() const { return missing || corrupt; }
};
BlockVerdict JudgeBlock(const FileStatus& file, const LocatedBlock& block, const FsckCluster& cluster);

struct FsckTally {
  uint64_t bytes = 0, files = 0, directories = 0, symlinks = 0, open_files = 0, open_bytes = 0, open_blocks = 0;
  uint64_t blocks = 0, readable = 0, under = 0, over = 0, misplaced = 0;
  uint64_t missing = 0, corrupt = 0, missing_bytes = 0, corrupt_bytes = 0, damaged_files = 0;
  uint64_t replicas = 0, expected_replicas = 0, lacking_replicas = 0, decommissioned = 0, decommissioning = 0;
  uint64_t encoded = 0, encoded_bytes = 0, encoded_replicas = 0, degraded = 0, decoded = 0, undecodable = 0;
  int margin = kMaxParity;  // the lowest of any stripe

  void AddFile(const LocatedFile& file, const FsckCluster& cluster);
  bool is_healthy() const { return missing == 0 && corrupt == 0; }
};
bool IsDamaged(const LocatedFile& file, const FsckCluster& cluster);

std::string BlockName(const Block& block);  // "blk_1073741825_1001"
// The lines of one file: what the flags ask for, and what is wrong with it in any case. `details`: of -replicaDetails, by node.
using ReplicaDetails = std::map<uint64_t, std::map<uint64_t, ReplicaState>>;  // BlockId -> DataNodeId
std::string FsckFileText(const LocatedFile& file, const FsckCluster& cluster, const FsckOptions& options,
                         const ReplicaDetails& details = {});
void ToJson(const LocatedFile& file, const FsckCluster& cluster, JsonWriter& json);  // an object
std::string FsckReportText(const FsckTally& tally, const FsckCluster& cluster, uint16_t default_replication);
void AddFsckReport(const FsckTally& tally, const FsckCluster& cluster, JsonWriter& json);  // to the object that is open

// -blockId.
std::string BlockReportText(const BlockReport& report);
void ToJson(const BlockReport& report, JsonWriter& json);  // an object
bool IsHealthy(const BlockReport& report);

}  // namespace tusk::dfs::shell
