// Tasks of a stream in one process, one after the other on the caller's thread.
//
// Thread: as task_group.h.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "mapreduce/datastream/checkpoint/stream_files.h"
#include "mapreduce/datastream/runtime/task_group.h"

namespace tusk::stream {

class LocalGroup final : public TaskGroup {
 public:
  // All but `define` must outlive the group.
  static Result<std::unique_ptr<LocalGroup>> Make(const Define& define, uint32_t tasks, const mr::Context& arguments,
                                                  StreamFiles* files, std::shared_ptr<dfs::FileSystem> file_system);

  Status Restore(const RestorePoint& from) override;
  Result<GroupResult> Run(const Batch& batch, const ReadLimits& limits) override;
  Status BeginSnapshot(const std::string& path) override;
  Result<std::vector<std::string>> EndedSnapshot() override;
  const std::vector<OperatorName>& operators() const override { return operators_; }
  const std::vector<OutputOf>& outputs() const override { return outputs_; }

 private:
  LocalGroup(const Define& define, uint32_t tasks, const mr::Context& arguments, StreamFiles* files,
             std::shared_ptr<dfs::FileSystem> file_system)
      : define_(define), tasks_(tasks), arguments_(arguments), files_(*files), file_system_(std::move(file_system)) {}
  Status Build();

  const Define define_;
  std::vector<std::unique_ptr<Task>> tasks_;
  const mr::Context& arguments_;
  StreamFiles& files_;
  const std::shared_ptr<dfs::FileSystem> file_system_;
  std::vector<OperatorName> operators_;
  std::vector<OutputOf> outputs_;
  std::vector<std::string> snapshots_;
};

}  // namespace tusk::stream
