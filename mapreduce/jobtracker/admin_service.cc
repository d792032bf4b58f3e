#include "mapreduce/jobtracker/admin_service.h"

#include <glog/logging.h>

#include <algorithm>
#include <limits>

#include "common/base/try.h"
#include "common/runtime/ticks.h"
#include "mapreduce/protocol/job_overrides.h"

namespace tusk::mr::jobtracker {
namespace {

// The NameNode's report grows with the cluster, so a large one is asked less often.
constexpr std::chrono::milliseconds kDataNodePollInterval{2000}, kDataNodePollIntervalPerTracker{10};
constexpr size_t kMaxQueuesTextBytes = 64 << 10;

void FillUse(const ShareNode& node, size_t jobs, wire::QueuesReply::Use::Builder to) {
  const ShareNode::Account &maps = node.in(Lane::kMaps), &reduces = node.in(Lane::kReduces),
                           &early = node.in(Lane::kEarlyReduces);
  to.setName(node.rules.name);
  to.setJobs(static_cast<uint32_t>(jobs));
  to.setMapSlots(maps.slots);
  to.setReduceSlots(reduces.slots + early.slots);
  to.setMemory(static_cast<uint64_t>(maps.memory + reduces.memory + early.memory));
  to.setWaitingSlots(maps.waiting_slots + reduces.waiting_slots);
}

void FillQueue(const ShareNode& queue, wire::QueuesReply::Queue::Builder to) {
  to.setWeight(queue.rules.weight);
  to.setMinSlots(queue.rules.min_slots);
  to.setMaxSlots(queue.rules.max_slots == std::numeric_limits<uint32_t>::max() ? 0 : queue.rules.max_slots);
  std::vector<const ShareNode*> users;
  size_t jobs = 0;
  for (const auto& [name, user] : queue.children) {
    if (!user->children.empty()) users.push_back(user.get());
    jobs += user->children.size();
  }
  FillUse(queue, jobs, to.initUse());
  auto list = to.initUsers(static_cast<unsigned>(users.size()));
  for (unsigned i = 0; i < list.size(); ++i) FillUse(*users[i], users[i]->children.size(), list[i]);
}

}  // namespace

Task<Status> AdminService::CheckAdministrator(const rpc::CallContext& call, std::string action) {
  const std::string caller = call.identity == nullptr ? std::string() : call.identity->user;
  if (caller.empty()) co_return OkStatus();
  co_return co_await pool_.Run([this, &caller, &action] { return access_.Check(caller, "", action); });
}

Task<Status> AdminService::Queues(const rpc::CallContext& call, wire::QueuesRequest::Reader request,
                                  wire::QueuesReply::Builder reply) {
  using Action = wire::QueuesRequest::Action;
  if (request.getAction() > Action::RESET) co_return InvalidArgument("this JobTracker does not know that action on queues");
  if (request.getText().size() > kMaxQueuesTextBytes) co_return InvalidArgument("a list of queues has at most 64 KiB");
  Engine& engine = shell_.engine();
  if (request.getAction() != Action::SHOW) {
    const Status allowed = co_await CheckAdministrator(call, "change the queues");
    TUSK_CO_TRY(allowed);
    std::optional<std::string> text;
    if (request.getAction() == Action::DEFINE) text = Str(request.getText());
    TUSK_CO_TRY(engine.DefineQueues(text));
    const Status journaled = co_await shell_.PumpAndWait();
    TUSK_CO_TRY(journaled);
    LOG(INFO) << "the queues are now " << text.value_or("those of mapreduce.queues");
  }
  reply.setIsDefined(engine.table().queues().has_value());
  auto list = reply.initQueues(static_cast<unsigned>(engine.queues().size()));
  for (unsigned i = 0; i < list.size(); ++i) FillQueue(*engine.shares().root().children.at(engine.queues()[i].name), list[i]);
  co_return OkStatus();
}

Task<Status> AdminService::Drain(const rpc::CallContext& call, wire::DrainRequest::Reader request, wire::DrainReply::Builder) {
  const std::string tracker = Str(request.getTracker());
  const Status allowed = co_await CheckAdministrator(call, request.getEnd() ? "end a drain" : "drain a TaskTracker");
  TUSK_CO_TRY(allowed);
  // An order that the NameNode has just been given decides how this drain ends.
  const Status followed = co_await FollowDataNodes();
  TUSK_CO_TRY(followed);
  const int64_t wall_ms = shell_.clock().WallMillis();
  std::optional<int64_t> deadline_ms;
  if (request.getTimeoutMs() >= 0) deadline_ms = wall_ms + std::min(request.getTimeoutMs(), kLargestOverride);
  TUSK_CO_TRY(request.getEnd() ? shell_.engine().EndDrain(tracker) : shell_.engine().OrderDrain(tracker, deadline_ms, wall_ms));
  co_return co_await shell_.PumpAndWait();
}

// While the NameNode is away, the drains stay as they are.
Task<Status> AdminService::FollowDataNodes() {
  if (!datanodes_) co_return OkStatus();
  const Result<std::vector<DataNodeState>> nodes = co_await pool_.Run([this] { return datanodes_(); });
  if (shell_.stopping()) co_return TermEnded();
  if (!nodes.ok()) co_return OkStatus();
  shell_.engine().FollowDataNodes(*nodes, shell_.clock().WallMillis());
  co_return co_await shell_.PumpAndWait();
}

Task<void> AdminService::FollowDataNodesForever() {
  while (datanodes_ && !shell_.stopping()) {
    const auto trackers = static_cast<int64_t>(shell_.engine().trackers().alive());
    const Status slept =
        co_await SleepFor(UntilNextTick(std::max(kDataNodePollInterval, trackers * kDataNodePollIntervalPerTracker)));
    if (!slept.ok()) co_return;
    static_cast<void>(co_await FollowDataNodes());
  }
}

}  // namespace tusk::mr::jobtracker
