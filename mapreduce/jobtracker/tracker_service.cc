#include "mapreduce/jobtracker/tracker_service.h"

#include <algorithm>

#include "common/base/try.h"

namespace tusk::mr::jobtracker {
namespace {

// An epoch must fit into 32 bits (Engine::VersionOf), with room for later terms.
constexpr uint64_t kMaxTrackerEpoch = 4'000'000'000;
constexpr uint64_t kMaxAttemptAgeMs = uint64_t{1} << 40;

Result<std::vector<AttemptId>> Ids(capnp::List<wire::AttemptId>::Reader from) {
  std::vector<AttemptId> ids;
  ids.reserve(from.size());
  for (auto id : from) {
    TUSK_ASSIGN(auto attempt, FromWire(id));
    ids.push_back(std::move(attempt));
  }
  return ids;
}

AttemptUpdate::State StateOf(wire::AttemptState state) {
  switch (state) {
    case wire::AttemptState::RUNNING: return AttemptUpdate::State::kRunning;
    case wire::AttemptState::COMMIT_PENDING: return AttemptUpdate::State::kCommitPending;
    case wire::AttemptState::SUCCEEDED: return AttemptUpdate::State::kSucceeded;
    case wire::AttemptState::FAILED: return AttemptUpdate::State::kFailed;
    case wire::AttemptState::KILLED: return AttemptUpdate::State::kKilled;
  }
  return AttemptUpdate::State::kFailed;
}

TrackerInfo InfoOf(wire::TrackerRegisterRequest::Reader request) {
  TrackerInfo info;
  info.name = Str(request.getName());
  info.host = Str(request.getHost());
  info.rack = Str(request.getRack());
  info.rpc_port = request.getRpcPort();
  info.http_port = request.getHttpPort();
  info.shuffle_port = request.getShufflePort();
  info.map_slots = request.getMapSlots();
  info.reduce_slots = request.getReduceSlots();
  info.instance = request.getInstance();
  info.memory = request.getMemory();
  return info;
}

RegistrationDetails DetailsOf(wire::TrackerRegisterRequest::Reader request) {
  RegistrationDetails details;
  for (const uint64_t ms : request.getRunningMs())
    details.running_ms.push_back(static_cast<int64_t>(std::min(ms, kMaxAttemptAgeMs)));
  for (const auto job : request.getJobs()) {
    if (IsJobId(Str(job))) details.jobs.push_back(Str(job));
  }
  return details;
}

Result<std::vector<AttemptUpdate>> UpdatesOf(wire::TrackerHeartbeatRequest::Reader request) {
  std::vector<AttemptUpdate> updates;
  updates.reserve(request.getUpdates().size());
  for (auto from : request.getUpdates()) {
    AttemptUpdate& update = updates.emplace_back();
    TUSK_ASSIGN(update.attempt, FromWire(from.getAttempt()));
    update.state = StateOf(from.getState());
    update.progress = from.getProgress();
    update.message = Str(from.getMessage());
    if (update.state != AttemptUpdate::State::kSucceeded) continue;
    update.output = OutputFromWire(from.getOutput());
    update.counters = CountersFromWire(from.getCounters());
  }
  return updates;
}

}  // namespace

// The higher epoch is that of a successor, or of a copy of the journal that is lost. In both cases the next term is above it.
std::shared_ptr<Leadership> TrackerService::LeadershipFor(uint64_t tracker_epoch) {
  std::shared_ptr<Leadership> leadership = master_.leadership();
  if (leadership == nullptr || tracker_epoch <= leadership->engine().epoch()) return leadership;
  if (tracker_epoch <= kMaxTrackerEpoch) master_.context().group.RaiseTerm(tracker_epoch);
  return nullptr;
}

Task<Status> TrackerService::Register(wire::TrackerRegisterRequest::Reader request, wire::TrackerRegisterReply::Builder reply) {
  const MasterContext& context = master_.context();
  const TrackerInfo info = InfoOf(request);
  if (info.name.empty() || info.name.size() > 255) co_return InvalidArgument("a TaskTracker needs a name of 1 to 255 bytes");
  TUSK_CO_ASSIGN(const auto running, Ids(request.getRunning()));
  TUSK_CO_ASSIGN(const auto finished, Ids(request.getFinishedMaps()));
  const auto leadership = LeadershipFor(request.getEpoch());
  if (leadership == nullptr && !request.getKnowsStandbys()) co_return context.group.NotLeader();
  master_.standby().NoteTracker(info, context.clock.Now());
  reply.setHeartbeatMs(static_cast<uint32_t>(context.service.heartbeat.count()));
  // Lists from before the tracker obeyed this epoch may lack attempts that an earlier leader has started since.
  if (leadership == nullptr || (request.getKnowsStandbys() && request.getEpoch() < leadership->engine().epoch())) {
    reply.setStandby(true);
    co_return OkStatus();
  }
  Engine& engine = leadership->engine();
  const auto forget =
      engine.Register(info, running, finished, context.clock.Now(), context.clock.WallMillis(), DetailsOf(request));
  reply.setEpoch(engine.epoch());
  auto list = reply.initForgetJobs(static_cast<unsigned>(forget.size()));
  for (unsigned i = 0; i < list.size(); ++i) list.set(i, forget[i]);
  leadership->shell().Pump();
  co_return OkStatus();
}

Task<Status> TrackerService::Heartbeat(wire::TrackerHeartbeatRequest::Reader request,
                                       wire::TrackerHeartbeatReply::Builder reply) {
  const MasterContext& context = master_.context();
  const std::string name = Str(request.getName());
  TUSK_CO_ASSIGN(const std::vector<AttemptUpdate> updates, UpdatesOf(request));
  DiskReport disks{Str(request.getDiskProblem()), request.getHasNoDisk()};
  TUSK_CO_ASSIGN(disks.lost_maps, Ids(request.getLostMaps()));
  const auto leadership = LeadershipFor(request.getEpoch());
  if (leadership == nullptr && !request.getKnowsStandbys()) co_return context.group.NotLeader();
  const bool is_noted = master_.standby().HearTracker(name, request.getInstance(), context.clock.Now());
  if (masters_.size() > 1) {
    auto masters = reply.initMasters(static_cast<unsigned>(masters_.size()));
    for (unsigned i = 0; i < masters.size(); ++i) masters.set(i, masters_[i]);
  }
  if (leadership == nullptr) {
    reply.setStandby(true);
    reply.setRegister(!is_noted);
    co_return OkStatus();
  }
  const bool known = leadership->engine().Heartbeat(name, request.getInstance(), updates, context.clock.Now());
  if (known) leadership->engine().NoteDisks(name, disks);
  // Answered only when what ended is in the journal: until then the tracker keeps, and repeats, its report.
  const bool ended =
      std::ranges::any_of(updates, [](const AttemptUpdate& update) { return update.state >= AttemptUpdate::State::kSucceeded; });
  if (known && (ended || !disks.lost_maps.empty())) {
    const Status journaled = co_await leadership->shell().PumpAndWait();
    TUSK_CO_TRY(journaled);
  } else {
    leadership->shell().Pump();
  }
  reply.setEpoch(leadership->engine().epoch());
  reply.setRegister(!known);
  co_return OkStatus();
}

}  // namespace tusk::mr::jobtracker
