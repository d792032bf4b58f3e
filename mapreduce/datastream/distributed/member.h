// One task of a stream with what it needs on a cluster: connections to the others, and snapshots that it writes beside its work.
//
// Thread: the task's.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "mapreduce/datastream/checkpoint/progress_log.h"
#include "mapreduce/datastream/checkpoint/stream_files.h"
#include "mapreduce/datastream/distributed/background_snapshot.h"
#include "mapreduce/datastream/distributed/mesh.h"
#include "mapreduce/datastream/runtime/task.h"

namespace tusk::stream {

struct MemberOptions {
  Define define = nullptr;
  Place place{};
  const mr::Context* arguments = nullptr;  // outlive the member
  std::shared_ptr<dfs::FileSystem> file_system{};
  StreamFiles* files = nullptr;  // outlives the member
  std::string host{};            // where others reach this one
};

struct MemberResult {
  uint64_t records = 0;
  bool ended = false, waiting = false;
  BatchResult batch{};
  std::string snapshot{};  // a file that is finished since the last batch
  bool snapshot_failed = false;
  std::optional<TaskReport> report{};
};

class Member {
 public:
  static Result<std::unique_ptr<Member>> Make(MemberOptions options);
  net::Endpoint endpoint() const { return {options_.host, listener_.port()}; }
  const Graph& graph() const { return task_->graph(); }  // not between DropState and Restore

  // Who must wait for others before Restore does this first: to free a large state takes a good part of a second.
  void DropState();
  // First each task loads its state, which may take long; when all have it they connect.
  Status Restore(const RestorePoint& from);
  Status Join(uint64_t generation, const std::vector<net::Endpoint>& peers);
  // An error leaves the member in the middle of a batch, and the others alone: Restore.
  Result<MemberResult> Run(const Batch& batch, const ReadLimits& limits);
  Status BeginSnapshot(const std::string& path);

 private:
  explicit Member(MemberOptions options) : options_(std::move(options)), snapshot_(options_.files) {}
  Result<MemberResult> RunBatch(const Batch& batch, const ReadLimits& limits);

  const MemberOptions options_;
  net::Listener listener_;
  std::unique_ptr<Task> task_;
  std::unique_ptr<Mesh> mesh_;
  BackgroundSnapshot snapshot_;
};

}  // namespace tusk::stream
