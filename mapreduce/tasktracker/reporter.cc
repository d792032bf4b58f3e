// An attempt's end is repeated until the JobTracker has it in its journal, so that an attempt that counts is never forgotten.
#include "mapreduce/tasktracker/reporter.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"
#include "mapreduce/protocol/methods.h"

namespace tusk::mr::tasktracker {
namespace {

constexpr std::chrono::milliseconds kReportDeadline{5'000};
constexpr std::chrono::milliseconds kRetryPause{100};
constexpr size_t kMaxLearnedMasters = 16;

rpc::CallOptions OneTry() {
  rpc::CallOptions options;
  options.deadline = kReportDeadline;
  options.retry = false;  // the next report says more than a repetition of this one
  return options;
}

wire::AttemptState StateOf(const Attempt& attempt) {
  switch (attempt.state) {
    case AttemptState::kLaunching:
    case AttemptState::kRunning: return attempt.commit_pending ? wire::AttemptState::COMMIT_PENDING : wire::AttemptState::RUNNING;
    case AttemptState::kDone: return wire::AttemptState::SUCCEEDED;
    case AttemptState::kFailed: return wire::AttemptState::FAILED;
    case AttemptState::kKilled: return wire::AttemptState::KILLED;
  }
  return wire::AttemptState::FAILED;
}

void Fill(const AttemptId& id, const Attempt& attempt, wire::TrackerHeartbeatRequest::Update::Builder to) {
  ToWire(id, to.initAttempt());
  to.setState(StateOf(attempt));
  to.setProgress(attempt.progress);
  to.setMessage(attempt.message);
  if (attempt.state != AttemptState::kDone) return;
  auto output = to.initOutput();
  output.setFile(attempt.output.file);
  output.setName(attempt.output.name);
  output.setRecords(attempt.output.records);
  output.setBytes(attempt.output.bytes);
  output.setDigest(attempt.output.digest);
  HotToWire(attempt.output.hot, output);
  auto bytes = output.initPartitionBytes(static_cast<unsigned>(attempt.output.partition_bytes.size()));
  for (unsigned i = 0; i < bytes.size(); ++i) bytes.set(i, attempt.output.partition_bytes[i]);
  auto named = output.initNamed(static_cast<unsigned>(attempt.output.named.size()));
  for (unsigned i = 0; i < named.size(); ++i) {
    named[i].setFile(attempt.output.named[i].first);
    named[i].setName(attempt.output.named[i].second);
  }
  auto counters = to.initCounters(static_cast<unsigned>(attempt.counters.size()));
  for (unsigned i = 0; i < counters.size(); ++i) {
    counters[i].setName(attempt.counters[i].first);
    counters[i].setValue(attempt.counters[i].second);
  }
}

template <class List>
void FillIds(const std::vector<AttemptId>& ids, List list) {
  for (unsigned i = 0; i < list.size(); ++i) ToWire(ids[i], list[i]);
}

}  // namespace

Reporter::Reporter(const Context& context, net::Endpoint jobtracker)
    : context_(context), jobtracker_(std::move(jobtracker)), heartbeat_(context.heartbeat), wakeup_(context.loop.context()) {}

void Reporter::ReportNow() {
  is_due_ = true;
  wakeup_.NotifyAll();
}

Task<void> Reporter::RunForever() {
  bool was_in_contact = true;
  while (!stopped_) {
    is_due_ = false;
    contact_ = co_await Heartbeat();
    if (contact_.code() == Code::kCancelled) co_return;
    if (std::exchange(was_in_contact, contact_.ok()) != contact_.ok()) {
      LOG(INFO) << "JobTracker at " << jobtracker_.ToString() << (contact_.ok() ? ": in contact" : ": " + contact_.ToString());
    }
    // After a failure news wait for the pause too: the JobTracker is away, and hurry would be spinning.
    if (!contact_.ok()) {
      const Status slept = co_await SleepFor(std::min(heartbeat_, kRetryPause));
      if (!slept.ok()) co_return;
    } else if (!is_due_) {
      const auto pause = context_.has_leader() ? heartbeat_ : std::min(heartbeat_, kRetryPause);
      (void)co_await wakeup_.WaitUntil(std::chrono::steady_clock::now() + pause);
    }
  }
}

Task<Status> Reporter::Heartbeat() {
  AttemptTable& table = context_.table;
  const uint64_t reported_to = reports_to_leader() ? registered_epoch_ : 0;
  const std::vector<AttemptId> reported = reported_to != 0 ? table.Unacknowledged() : std::vector<AttemptId>();
  std::vector<AttemptId> ended;
  for (const AttemptId& id : reported) {
    if (HasEnded(table.Find(id)->state)) ended.push_back(id);
  }
  const std::vector<AttemptId> lost = reported_to != 0 ? table.UnreportedLosses() : std::vector<AttemptId>();
  const auto fill = [this, &table, &reported, &lost](auto request) {
    const DiskHealth disks = context_.disks();
    request.setDiskProblem(disks.problem);
    request.setHasNoDisk(disks.has_no_disk);
    FillIds(lost, request.initLostMaps(static_cast<unsigned>(lost.size())));
    request.setName(context_.identity.name);
    request.setInstance(context_.identity.instance);
    request.setSequence(++sequence_);
    request.setEpoch(context_.fence.highest());
    request.setKnowsStandbys(true);
    auto updates = request.initUpdates(static_cast<unsigned>(reported.size()));
    for (unsigned i = 0; i < updates.size(); ++i) Fill(reported[i], *table.Find(reported[i]), updates[i]);
  };
  const auto reply = co_await context_.client.Call(jobtracker_, kTrackerHeartbeat, fill, OneTry());
  if (!reply.ok()) co_return reply.status();
  const uint64_t epoch = (*reply)->getEpoch();
  const bool leads = !(*reply)->getStandby(), is_known = !(*reply)->getRegister();
  // The list of a standby may be out of date, so it is used only while there is no better one.
  if (leads ? epoch >= context_.fence.highest() : !context_.has_leader()) LearnMasters(**reply);
  if (leads && is_known && reported_to != 0 && reported_to == epoch) {
    for (const AttemptId& id : ended) table.Acknowledge(id);
    for (const AttemptId& id : lost) table.AcknowledgeLoss(id);
    co_return OkStatus();
  }
  registered_epoch_ = 0;
  if (leads) {
    const Status obeyed = co_await context_.fence.Obey(epoch);
    TUSK_CO_TRY(obeyed);
  }
  if (stopped_ || (!leads && is_known)) co_return OkStatus();
  co_return co_await Register(leads);
}

void Reporter::LearnMasters(wire::TrackerHeartbeatReply::Reader reply) const {
  if (reply.getMasters().size() == 0 || reply.getMasters().size() > kMaxLearnedMasters) return;
  std::vector<net::Endpoint> members;
  for (const auto text : reply.getMasters()) {
    if (auto member = net::ParseEndpoint(text.cStr()); member.ok()) members.push_back(std::move(*member));
  }
  context_.learn_masters(members);
}

void Reporter::FillRegistration(wire::TrackerRegisterRequest::Builder request, bool with_leader) const {
  const Identity& identity = context_.identity;
  request.setName(identity.name);
  request.setHost(identity.host);
  request.setRack(identity.rack);
  request.setRpcPort(identity.rpc_port);
  request.setHttpPort(identity.http_port);
  request.setShufflePort(identity.shuffle_port);
  request.setMapSlots(identity.map_slots);
  request.setReduceSlots(identity.reduce_slots);
  request.setInstance(identity.instance);
  request.setMemory(identity.memory);
  request.setKnowsStandbys(true);
  // Without the lists the epoch stays 0, so a master that has become the leader meanwhile does not take them for empty.
  if (!with_leader) return;
  request.setEpoch(context_.fence.highest());
  const std::vector<AttemptId> running = context_.table.Unacknowledged();
  const std::vector<AttemptId> finished = context_.table.FinishedMaps();
  FillIds(running, request.initRunning(static_cast<unsigned>(running.size())));
  FillIds(finished, request.initFinishedMaps(static_cast<unsigned>(finished.size())));
  auto ages = request.initRunningMs(static_cast<unsigned>(running.size()));
  for (unsigned i = 0; i < ages.size(); ++i) {
    const Duration age = context_.clock.Now() - context_.table.Find(running[i])->launched;
    ages.set(i, static_cast<uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(age).count()));
  }
  const std::vector<std::string> jobs = context_.table.Jobs();
  auto list = request.initJobs(static_cast<unsigned>(jobs.size()));
  for (unsigned i = 0; i < list.size(); ++i) list.set(i, jobs[i]);
}

Task<Status> Reporter::Register(bool with_leader) {
  const auto fill = [this, with_leader](auto request) { FillRegistration(request, with_leader); };
  const auto reply = co_await context_.client.Call(jobtracker_, kTrackerRegister, fill, OneTry());
  if (!reply.ok()) co_return reply.status();
  if ((*reply)->getHeartbeatMs() > 0) heartbeat_ = std::chrono::milliseconds((*reply)->getHeartbeatMs());
  if ((*reply)->getStandby()) co_return OkStatus();
  const Status obeyed = co_await context_.fence.Obey((*reply)->getEpoch());
  TUSK_CO_TRY(obeyed);
  registered_epoch_ = (*reply)->getEpoch();
  context_.found_leader(jobtracker_);
  for (const auto job : (*reply)->getForgetJobs()) context_.forget(std::string(job.cStr(), job.size()));
  is_due_ = true;  // ends that happened meanwhile
  co_return OkStatus();
}

}  // namespace tusk::mr::tasktracker
