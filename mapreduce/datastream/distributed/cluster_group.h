// The tasks of a stream on a cluster, as its driver sees them: its own, in this process, and others that have called.
//
// When one is lost, Run answers kUnavailable; Restore waits until the JobTracker has started it again, and lets all go on from the last commit.
// Thread: the driver's; one that takes calls.
#pragma once

#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "mapreduce/datastream/distributed/member.h"
#include "mapreduce/datastream/runtime/task_group.h"

namespace tusk::stream {

class ClusterGroup final : public TaskGroup {
 public:
  // `give_up`: asked while it waits for tasks.
  static Result<std::unique_ptr<ClusterGroup>> Make(MemberOptions options, std::function<bool()> give_up);
  ~ClusterGroup() override;
  net::Endpoint endpoint() const { return {host_, listener_.port()}; }  // where the other tasks call

  Status Restore(const RestorePoint& from) override;
  Result<GroupResult> Run(const Batch& batch, const ReadLimits& limits) override;
  Status BeginSnapshot(const std::string& path) override;
  Result<std::vector<std::string>> EndedSnapshot() override;
  const std::vector<OperatorName>& operators() const override { return operators_; }
  const std::vector<OutputOf>& outputs() const override { return outputs_; }
  void End();  // tells the others that the stream is over

 private:
  struct Other {
    net::Socket socket{};
    net::Endpoint address{};
  };
  ClusterGroup(uint32_t tasks, std::string host, std::function<bool()> give_up)
      : tasks_(tasks), host_(std::move(host)), give_up_(std::move(give_up)) {}
  void AcceptConnections();
  Status AwaitOthers();
  Status Broadcast(uint8_t kind, const std::string& payload);
  Status ReceiveStatus(uint32_t task);
  Status ReceiveAllStatuses(Status own);  // what went wrong, if anything did
  Status RestoreOnce(const RestorePoint& from);
  void Lose(uint32_t task);

  const uint32_t tasks_;
  const std::string host_;
  const std::function<bool()> give_up_;
  std::unique_ptr<Member> own_;
  std::vector<OperatorName> operators_;
  std::vector<OutputOf> outputs_;
  std::map<uint32_t, Other> others_;  // the driver's
  uint64_t generation_ = 0;
  std::vector<std::string> snapshots_;
  bool snapshot_failed_ = false;

  net::Listener listener_;
  std::thread caller_;
  std::mutex mutex_;
  std::condition_variable called_;
  std::map<uint32_t, Other> callers_;  // not yet taken over by the driver
};

}  // namespace tusk::stream
