// What a FileSystem and its streams share: requests, data connections, and the background work. That closes idle connections and
// replicas, and looks after files being written (lease renewal, signs of life on idle pipelines, and their repair).
//
// Thread: any. Owner: the FileSystem and every stream, by shared_ptr; the background coroutines end in the destructor.
#pragma once

#include <memory>
#include <mutex>
#include <set>
#include <string>

#include "common/runtime/task_group.h"
#include "dfs/client/data_connections.h"
#include "dfs/client/hedge_policy.h"
#include "dfs/client/local_replica.h"
#include "dfs/client/namenode_link.h"

namespace tusk::dfs {

// A file being written. These functions are called on the loop and must not block.
class OpenWriter {
 public:
  virtual ~OpenWriter() = default;
  virtual void KeepAlive() = 0;
  virtual BlockId open_block() const = 0;
  virtual void BeginRepair(const PipelineRepair& repair) = 0;
};

class ClientContext {
 public:
  explicit ClientContext(ClientOptions options);
  ~ClientContext();

  NameNodeLink& namenode() { return namenode_; }
  DataConnections& connections() { return connections_; }
  LocalReplicas& local_replicas() { return local_replicas_; }
  HedgePolicy& hedging() { return hedging_; }
  const ClientOptions& options() const { return namenode_.options(); }

  // Each stream calls this, or Register, before it uses a DataNode. Only the first call has an effect.
  void StartBackgroundWork();
  void Register(OpenWriter* writer);
  void Unregister(OpenWriter* writer);  // waits for a KeepAlive that is running

  // In a forked child, before it has threads: makes `context` a new client, with an id of its own and no connections, writers or
  // threads. Those of the parent are leaked.
  static void RestartAfterFork(ClientContext* context);

 private:
  static constexpr std::chrono::seconds kTick{5};

  Task<void> CloseIdleDescriptors();
  Task<void> KeepWritersAlive();
  void BeginRepairs(const std::vector<PipelineRepair>& repairs);

  NameNodeLink namenode_;
  DataConnections connections_;
  LocalReplicas local_replicas_;
  HedgePolicy hedging_;
  std::mutex mutex_;
  std::set<OpenWriter*> writers_;
  std::once_flag background_started_;
  std::unique_ptr<TaskGroup> background_;
};

}  // namespace tusk::dfs
