#include "dfs/namenode/live_options.h"

#include <algorithm>

#include "common/base/login_name.h"
#include "common/base/random.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "dfs/namenode/image/snapshots.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/settings.h"
#include "dfs/protocol/undo_settings.h"

namespace tusk::dfs::namenode {

CoreOptions OptionsFrom(const config::Config& config) {
  CoreOptions options;
  options.block_size = config.Get(kBlockSize);
  options.replication = static_cast<uint16_t>(config.Get(kReplication));
  options.packet_bytes = static_cast<uint32_t>(config.Get(kPacketBytes));
  options.chunk_bytes = static_cast<uint32_t>(config.Get(kChunkBytes));
  options.heartbeat_interval = config.Get(kHeartbeatInterval);
  options.lease_soft_limit = config.Get(kLeaseSoftLimit);
  options.lease_hard_limit = config.Get(kLeaseHardLimit);
  options.safe_mode_threshold = std::clamp(config.Get(kSafeModeThreshold), 0.0, 1.0);
  options.block_key_interval = config.Get(kBlockKeyInterval);
  options.max_component_bytes = static_cast<size_t>(config.Get(kMaxComponentLength));
  options.max_path_bytes = static_cast<size_t>(config.Get(kMaxPathLength));
  options.access_time_precision = config.Get(kAccessTimePrecision);
  options.max_blocks_per_file = static_cast<uint32_t>(config.Get(kBlocksPerFileLimit));
  options.list_limit = static_cast<uint32_t>(config.Get(kListLimit));
  options.trash_interval = config.Get(kTrashInterval);
  options.trash_checkpoint_interval = config.Get(kTrashCheckpointInterval);
  const Result<std::string> warehouse = NormalizePath(config.Has(kUndoWarehouse) ? config.Get(kUndoWarehouse) : "");
  if (options.trash_interval.count() == 0 && warehouse.ok()) {
    options.trash_interval = config.Get(kUndoKeep);
    options.trash_scope = *warehouse;
    if (options.trash_checkpoint_interval.count() == 0)
      options.trash_checkpoint_interval = std::min<std::chrono::milliseconds>(options.trash_interval, std::chrono::hours(1));
  }
  options.blocks.min_replication = static_cast<uint32_t>(config.Get(kMinReplication));
  options.blocks.streams = static_cast<uint32_t>(config.Get(kReplicationStreams));
  options.blocks.dead_after = config.Get(kDataNodeDeadAfter);
  options.blocks.pending_timeout = config.Get(kPendingTimeout);
  options.blocks.unknown_grace = config.Get(kUnknownBlockGrace);
  options.blocks.heartbeat = config.Get(kHeartbeatInterval);
  options.blocks.repair_bandwidth = config.Get(kRepairBandwidth);
  options.blocks.balance = config.Get(kBalance);
  options.blocks.balance_bandwidth = config.Get(kBalanceBandwidth);
  options.blocks.balance_threshold = std::clamp(config.Get(kBalanceThreshold), 1.0, 100.0);
  options.blocks.repair_delay = config.Get(kEcRepairDelay);
  options.erasure = {config.Get(kEcMinAge), config.Get(kEcReclaimAfter), config.Get(kEcScanInterval), config.Get(kEcBandwidth),
                     config.Get(kPackedBlockBytes)};
  options.blocks.seed = SecureRandom64();
  options.permissions = config.Get(kPermissions);
  options.superuser = config.Get(kClientUser).empty() ? LoginName() : config.Get(kClientUser);
  options.supergroup = config.Get(kSuperuserGroup);
  options.hosts_file = config.Get(kHosts);
  options.hosts_exclude_file = config.Get(kHostsExclude);
  return options;
}

void TakeLiveOptions(const config::Config& config, Core& core) {
  const CoreOptions now = OptionsFrom(config);
  core.options.lease_hard_limit = now.lease_hard_limit;
  core.options.max_component_bytes = now.max_component_bytes;
  core.options.max_path_bytes = now.max_path_bytes;
  core.options.max_blocks_per_file = now.max_blocks_per_file;
  core.options.list_limit = now.list_limit;
  core.options.trash_interval = now.trash_interval;
  core.options.trash_checkpoint_interval = now.trash_checkpoint_interval;
  core.options.trash_scope = now.trash_scope;
  core.trash.SetIntervals(now.trash_interval, now.trash_checkpoint_interval);
  core.options.permissions = now.permissions;
  core.options.supergroup = now.supergroup;
  core.options.blocks = now.blocks;
  core.options.erasure = now.erasure;
  core.blocks.Change(now.blocks);
  core.safe_mode.SetThreshold(now.safe_mode_threshold);
  if (core.snapshots != nullptr) {
    core.snapshots->SetIntervals(static_cast<uint64_t>(config.Get(kSnapshotEntries)), config.Get(kSnapshotInterval));
  }
  if (config.Has(observe::kLogLevel)) observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
}

}  // namespace tusk::dfs::namenode
