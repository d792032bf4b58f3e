// What the operations of the NameNode work on: the namespace, the tables beside it, the proposals, the settings.
//
// A mutation: an operation checks and stamps an entry, Mutate() (ops/operation.h) proposes it, the group commits it, and Apply
// changes the namespace and then the volatile tables from the entry's effects. Every member applies every entry; only the leader
// proposes any.
// Thread:   namespace loop, construction too (or before the loop runs).
// Recovery: Load() fills the tables from the applied state, Apply() takes the log's tail, and after FinishRecovery() the core
//           serves as a standby, until BecomeLeader().
// Owner:    the Member (member.h), or a test's fixture. The replicated log, the clock and the context must outlive it.
#pragma once

#include <functional>
#include <memory>

#include "common/base/clock.h"
#include "dfs/namenode/access_times.h"
#include "dfs/namenode/blocks/block_manager.h"
#include "dfs/namenode/blocks/node_admission.h"
#include "dfs/namenode/blocks/safe_mode.h"
#include "dfs/namenode/edits/edit_clock.h"
#include "dfs/namenode/edits/peer_levels.h"
#include "dfs/namenode/edits/proposals.h"
#include "dfs/namenode/file_recovery.h"
#include "dfs/namenode/host_lists.h"
#include "dfs/namenode/lease_table.h"
#include "dfs/namenode/namespace/namespace.h"
#include "dfs/namenode/operator_state.h"
#include "dfs/namenode/policy_satisfier.h"
#include "dfs/namenode/reclaimer.h"
#include "dfs/namenode/stripes/erasure_coding.h"
#include "dfs/namenode/stripes/options.h"
#include "dfs/namenode/token_keys.h"
#include "dfs/namenode/trash_emptier.h"
#include "dfs/namenode/user_groups.h"
#include "dfs/namenode/waiters.h"
#include "dfs/namenode/watch_table.h"

namespace tusk::dfs::namenode {

class Snapshots;
struct RunningSettings;

struct CoreOptions {
  uint64_t cluster_id = 0;
  uint64_t epoch = 1;  // the log's term: fences commands to DataNodes
  // Whether the next change must first skip block ids and generation stamps forward (blocks/generation_history.h).
  bool skip_stamps = false;
  uint64_t block_size = 128 << 20;
  uint16_t replication = 3;
  uint32_t packet_bytes = 1 << 20;
  uint32_t chunk_bytes = 16 << 10;
  std::chrono::milliseconds heartbeat_interval{1000};
  std::chrono::milliseconds lease_soft_limit{60'000};
  std::chrono::milliseconds lease_hard_limit{1'200'000};
  double safe_mode_threshold = 0.999;
  std::chrono::milliseconds block_key_interval{10 * 3'600'000};
  // Limits of what requests make; what is there already stays. They never refuse an entry of the log.
  size_t max_component_bytes = kMaxNameBytes;
  size_t max_path_bytes = kMaxPathBytes;
  uint32_t max_blocks_per_file = 10'000;
  uint32_t list_limit = 1000;
  std::chrono::milliseconds trash_interval{0};  // how long deleted files stay in the trash; 0: there is none
  std::string trash_scope;  // if not empty, the trash takes only the children and grandchildren of this directory
  std::chrono::milliseconds trash_checkpoint_interval{0};
  std::chrono::milliseconds access_time_precision{3'600'000};  // 0: reading leaves no trace
  BlockManager::Options blocks;
  ErasureOptions erasure;
  bool permissions = false;  // whether anything is checked
  std::string superuser;     // may do everything, as the members of the supergroup may
  std::string supergroup = "supergroup";
  std::string hosts_file, hosts_exclude_file;  // host_lists.h; empty: none
};

class Core {
 public:
  Core(asio::io_context& context, const Clock& clock, const CoreOptions& options, std::unique_ptr<Namespace> state,
       ReplicatedLog& log);

  // Reads the host lists and fills the volatile tables from the applied state. Once, before anything else.
  Status Load();
  // Applies the next committed entry, and answers the request that waits for it. kCorruption: it is no edit that this program
  // knows, and the core must not be used any more.
  // The payload is aligned for Cap'n Proto.
  Status Apply(const coordination::EntryView& entry);
  // Once, when the entries that were committed before the start are applied.
  void FinishRecovery();
  bool recovered() const { return recovered_; }

  // This member leads in `term`, and has applied an entry of that term, and so all entries of earlier leaders.
  void BecomeLeader(coordination::Term term);
  // Requests that wait for their entries are told that the outcome is unknown. Does nothing on a standby.
  void StepDown();
  bool leads() const { return proposals.is_open(); }

  // Replaces the lists, and begins or ends the emptying of the DataNodes that they exclude.
  void SetHostLists(HostLists lists);

  // Every dfs.replication_interval: dead nodes, late copies, plans, waiting requests.
  void Tick();
  // After reports of DataNodes.
  void UpdateSafeMode();
  // Takes files from writers that have been silent beyond the hard limit, and sees that files in recovery get closed.
  Task<void> CloseExpiredFiles() { return recoveries.Drive(*this); }
  // Before anybody's silence is judged: if this process stood still since the last call (it was stopped, or its machine), nobody
  // could be heard, and everybody gets that time again. Tick and CloseExpiredFiles call it often enough to tell.
  void NotePause();
  // A new generation makes all other replicas stale. So this is kUnavailable while the block lacks replicas that nodes may still
  // report, as after a restart.
  Status CheckHoldersAreKnown(const LocatedBlock& located) const;
  // Ends what waits; later waits fail at once.
  void Stop() {
    waiters.Stop();
    order_waiters.Stop();
    group_waiters.Stop();
    watch_waiters.Stop();
  }
  // What the machine says of a user; who waited for it goes on.
  void LearnGroups(const std::string& user, std::vector<std::string> names) {
    groups.Put(user, std::move(names));
    group_waiters.Changed(user);
  }

  asio::io_context& context;
  const Clock& clock;
  CoreOptions options;  // what is live of them changes (live_options.h)
  std::unique_ptr<Namespace> state;
  ReplicatedLog& replication;
  BlockManager blocks;
  LeaseTable leases;
  FileRecoveries recoveries;
  Reclaimer reclaimer;
  TrashEmptier trash;
  PolicySatisfier satisfier;
  ErasureCoding erasure;
  AccessTimes access_times;
  SafeMode safe_mode;
  Waiters<BlockId> waiters;            // until blocks have enough reported replicas
  Waiters<DataNodeId> order_waiters;   // until nodes are given orders
  Waiters<std::string> group_waiters;  // until the groups of users are known
  Waiters<uint64_t> watch_waiters;     // until a watch of a session is triggered
  WatchTable watches;
  TokenKeys tokens;
  UserGroups groups;
  PeerLevels peer_levels;
  HostLists hosts;
  RefusedNodes refused;
  Snapshots* snapshots = nullptr;       // the NameNode's; none in tests that need no image
  RunningSettings* settings = nullptr;  // as well
  Proposals proposals;
  EditClock edit_clock;
  OperatorState operator_state;

 private:
  void ApplyEdit(coordination::LogIndex index, edit::Edit::Reader edit);

  bool recovered_ = false;
  coordination::LogIndex loaded_ = 0;  // the last entry that the state held at the start
  Namespace::Applied applied_;         // by the last entry
  TimePoint looked_;                   // when it was last seen that this process runs
  TimePoint flushed_;                  // when the state's delta was last written for its age
  TimePoint hold_copies_until_;        // after a restart: nodes get the time to come back before their replicas are copied
};

}  // namespace tusk::dfs::namenode
