#include "dfs/namenode/member.h"

#include <glog/logging.h>

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/runtime/ticks.h"
#include "dfs/namenode/image/image_reader.h"
#include "dfs/namenode/level_service.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

constexpr std::chrono::milliseconds kBackgroundInterval{1000};
constexpr std::chrono::milliseconds kWorkPause{1};
constexpr std::chrono::milliseconds kIdlePause{100};
constexpr std::chrono::milliseconds kMemberPollInterval{10};
constexpr std::chrono::seconds kReelectionPatience{5};

Task<void> Every(std::chrono::milliseconds interval, std::function<Task<void>()> step) {
  while (true) {
    const Status slept = co_await SleepFor(UntilNextTick(interval));  // a statement of its own: g++ 12 breaks the frame otherwise
    if (!slept.ok()) co_return;
    co_await step();
  }
}

// Walks over many blocks share the loop with requests: a step, then whoever waits.
Task<void> WorkOnBlocks(Core& core) {
  while (true) {
    const bool more = core.blocks.Work();
    const Status slept = co_await SleepFor(more ? Duration(kWorkPause) : UntilNextTick(kIdlePause));
    if (!slept.ok()) co_return;
  }
}

// Likewise, for what is done by entries of the log: half of the loop's time at most.
Task<void> StepForever(Core& core, Task<bool> (*step)(Core&)) {
  while (true) {
    const TimePoint begun = core.clock.Now();
    const bool more = co_await step(core);
    const Status slept =
        co_await SleepFor(more ? std::max<Duration>(kWorkPause, core.clock.Now() - begun) : UntilNextTick(kIdlePause));
    if (!slept.ok()) co_return;
  }
}

}  // namespace

Member::Member(LoopThread& loop, coordination::MasterGroup& group, metadata::SpaceWatch& space, observe::Metrics& metrics,
               Options options)
    : loop_(loop),
      group_(group),
      space_(space),
      options_(std::move(options)),
      images_(storage::Disk::Posix(), options_.image_directory),
      gauges_(metrics),
      has_peers_(options_.lists_peers),
      peers_(loop, {}),
      tasks_(loop) {}

Member::~Member() = default;

Status Member::Open() {
  TUSK_ASSIGN(auto state,
              RecoverState(options_.place, images_, options_.core.cluster_id, group_.log(), options_.state, group_.installing()));
  TUSK_ASSIGN(auto core, LoadCore(std::move(state)));
  loop_.CallBlocking([&] { UseCore(std::move(core)); });
  return OkStatus();
}

Result<std::unique_ptr<Core>> Member::LoadCore(std::unique_ptr<Namespace> state) {
  auto core = std::make_unique<Core>(loop_.context(), Clock::System(), options_.core, std::move(state), *this);
  TUSK_TRY(core->Load());
  return core;
}

void Member::UseCore(std::unique_ptr<Core> core) {
  core_ = std::move(core);
  core_->options.epoch = core_->state->leader().term;
  applied_ = core_->state->applied();
  Snapshots::Options snapshot;
  snapshot.cluster_id = options_.core.cluster_id;
  snapshot.release_log = [this](coordination::LogIndex keep_from) { group_.ReleaseLog(keep_from); };
  snapshots_ = std::make_unique<Snapshots>(Clock::System(), snapshot, core_->state->store(), group_.log(), images_);
  core_->snapshots = snapshots_.get();
  core_tasks_ = std::make_shared<TaskGroup>(loop_);
  options_.connect(*core_);
  MarkStripes();
}

// Without the mark, an earlier release still cannot open the state, but it finds that out only after it has cleared state/.
void Member::MarkStripes() {
  if (has_marked_stripes_ || core_->state->meta().format != kStateFormatWithStripes) return;
  has_marked_stripes_ = true;
  const Status marked = options_.mark_stripes();
  LOG_IF(WARNING, !marked.ok()) << "cannot note that this directory has stripes; the next start tries again: " << marked;
}

void Member::Start() {
  RefreshMembers();
  if (core() != nullptr) core_tasks_->Spawn(RecoverAsStandby());
}

Task<void> Member::RecoverAsStandby() {
  while (!core_->recovered()) {
    const Status current = co_await CatchUp();
    if (current.ok() && !installing_ && !core_->recovered()) FinishRecovery();
    const Status slept = co_await SleepFor(kMemberPollInterval);
    if (!slept.ok()) co_return;
  }
}

// The steps that propose entries do nothing on a standby.
void Member::FinishRecovery() {
  RefreshMembers();
  CheckSpace();
  core_->FinishRecovery();
  Core& core = *core_;
  TaskGroup& tasks = *core_tasks_;
  tasks.Spawn(Every(options_.tick, [this]() -> Task<void> {
    Tick();
    co_return;
  }));
  tasks.Spawn(TrackPeerLevels(core, peers_));
  tasks.Spawn(WorkOnBlocks(core));
  tasks.Spawn(StepForever(core, [](Core& its) { return its.reclaimer.Step(its); }));
  tasks.Spawn(StepForever(core, CountSomeOwners));
  tasks.Spawn(Every(kBackgroundInterval, [&core] { return core.CloseExpiredFiles(); }));
  tasks.Spawn(Every(kBackgroundInterval, [&core] { return core.trash.Step(core); }));
  tasks.Spawn(Every(kBackgroundInterval, [&core] { return core.satisfier.Step(core); }));
  tasks.Spawn(Every(kErasureStepInterval, [&core] { return core.erasure.Step(core); }));
  tasks.Spawn(Every(kBackgroundInterval, [&core] { return core.access_times.Write(core); }));
  tasks.Spawn(Every(kBackgroundInterval, [this]() -> Task<void> {
    CheckSpace();
    if (!space_.full()) co_await snapshots_->SaveIfDue(applied_);
  }));
}

void Member::Tick() {
  RefreshMembers();
  CheckSpace();  // The core's tick may write the applied state.
  const size_t live = core_->blocks.nodes().live();
  core_->Tick();
  // Recoveries may be waiting for the DataNodes that have just been found dead.
  if (core_->blocks.nodes().live() < live) core_tasks_->Spawn(core_->CloseExpiredFiles());
  gauges_.Update(*core_);
  events_.Look(*core_);
}

// A full disk holds the NameNode in safe mode, and a leader hands over if it can. Entries that are under way still fit, because
// log segments are preallocated.
void Member::CheckSpace() {
  space_.Update();
  const std::string reason = space_.reason();
  core_->safe_mode.SetDiskFull(reason, space_.has_room_to_delete());
  if (std::exchange(unfit_reason_, reason) != reason) group_.SetUnfit(reason);
}

void Member::RefreshMembers() {
  const coordination::MasterStatus status = group_.status();
  own_address_ = status.address;
  addresses_.clear();
  for (const coordination::MasterMember& member : status.members) addresses_.push_back(member.address);
  has_peers_ = status.members.size() != 1 || status.members.front().id != status.id;
}

void Member::Stop() {
  const std::shared_ptr<TaskGroup> core_tasks = loop_.CallBlocking([this] {
    stopped_ = true;
    if (core() != nullptr) core_->Stop();
    return core_tasks_;
  });
  if (core_tasks) core_tasks->CancelAndWait();
  tasks_.CancelAndWait();
  peers_.Stop();
}

void Member::Close() {
  installer_.Stop();
  snapshots_.reset();
  space_.Update();
  if (core_ && !space_.full()) core_->state->store().FlushAndWait();
  core_.reset();
}

Task<Result<coordination::Term>> Member::ConfirmLead() {
  if (!leads()) co_return NotLeader();
  const coordination::Term term = core_->options.epoch;
  if (!group_.IsCurrent()) {
    TUSK_CO_TRY(co_await group_.AwaitCurrent());
  }
  if (!leads() || core_->options.epoch != term) co_return NotLeader();
  co_return term;
}

void Member::Apply(std::span<const coordination::raft::Entry> entries) {
  if (!core_ || entries.empty()) return;  // It was stopped while it installed an image.
  for (const coordination::raft::Entry& entry : entries) {
    coordination::EntryView view{entry.index, entry.term, entry.type, {}};
    if (entry.payload) view.payload = *entry.payload;
    const Status applied = core_->Apply(view);
    // To go on without the entry would make this state differ from that of the program that wrote it.
    LOG_IF(FATAL, !applied.ok()) << applied.message();
    if (entry.type == coordination::EntryType::kConfiguration) RefreshMembers();
  }
  applied_ = entries.back().index;
  MarkStripes();
  if (!core_->leads()) core_->options.epoch = entries.back().term;
  if (core_->recovered()) gauges_.Applied(entries.size());
}

void Member::OnLead(coordination::Term term) {
  if (core() == nullptr) return;
  RefreshMembers();
  if (!core_->recovered()) FinishRecovery();
  core_->options.skip_stamps = term > 1;
  core_->BecomeLeader(term);
}

void Member::OnStepDown() {
  if (core_) core_->StepDown();
}

std::string Member::WhyNotReadyToLead() const {
  if (!recovered() || !core_->safe_mode.starting()) return {};
  return "the NameNode at " + own_address_ +
         " is in safe mode until the DataNodes have reported their blocks to it; wait for that";
}

Task<Result<coordination::SnapshotFile>> Member::ExportSnapshot(coordination::LogIndex min_index) {
  if (core() == nullptr) co_return NotLeader();
  const Pin pin(*this);
  // A damaged image would be refused by the other member again and again.
  Result<coordination::LogIndex> index =
      co_await installer_.Run([this] { return images_.NewestWhole(options_.core.cluster_id); });
  if (!index.ok() || *index < min_index) {
    TUSK_CO_TRY(space_.CheckRoom());
    TUSK_CO_ASSIGN(const SavedImage saved, co_await snapshots_->SaveAtLeast(min_index));
    index = saved.applied;
  }
  coordination::SnapshotFile snapshot;
  snapshot.index = *index;
  snapshot.path = images_.PathOf(*index);
  co_return snapshot;
}

// Returns when nothing on the loop uses the core any more.
Task<void> Member::RetireCore() {
  installing_ = true;
  core_->Stop();
  for (auto& [id, waiter] : std::exchange(catching_up_, {})) waiter.Set(NotLeader());
  const std::shared_ptr<TaskGroup> core_tasks = core_tasks_;
  co_await core_tasks->CancelAndJoin();
  while (pins_ > 0) {
    // If the group is stopping, the next co_await ends this coroutine.
    const Status slept = co_await SleepFor(kMemberPollInterval);
    static_cast<void>(slept);
  }
}

Task<Status> Member::InstallSnapshot(coordination::SnapshotFile snapshot) {
  if (stopped_ || installing_) co_return Unavailable("this NameNode is stopping");
  TUSK_CO_TRY(space_.CheckRoom());
  const uint64_t cluster_id = options_.core.cluster_id;
  Status whole = co_await installer_.Run([&] { return VerifyImage(images_.disk(), snapshot.path, cluster_id, snapshot.index); });
  TUSK_CO_TRY(std::move(whole));
  if (stopped_) co_return Unavailable("this NameNode is stopping");
  LOG(INFO) << "replaces its namespace, which is at entry " << applied_ << ", with the leader's image of entry "
            << snapshot.index;
  co_await RetireCore();
  std::unique_ptr<Snapshots> old_snapshots = std::move(snapshots_);
  std::unique_ptr<Core> core = std::move(core_);
  const Status installed = co_await installer_.Run([&]() -> Status {
    old_snapshots.reset();
    core.reset();
    TUSK_ASSIGN(auto state, InstallImage(options_.place, images_, snapshot.path, cluster_id, options_.state));
    TUSK_ASSIGN(core, LoadCore(std::move(state)));
    return OkStatus();
  });
  // The old state is gone, and a start knows how to rebuild one from whatever is on the disk.
  LOG_IF(FATAL, !installed.ok()) << "cannot load the leader's image: " << installed << "; start this NameNode again";
  UseCore(std::move(core));
  if (stopped_) co_return OkStatus();
  installing_ = false;
  core_tasks_->Spawn(RecoverAsStandby());
  co_return OkStatus();
}

Result<coordination::LogIndex> Member::Append(std::vector<std::byte> payload) {
  Result<coordination::LogIndex> index = group_.Append(std::move(payload));
  if (!index.ok() && index.status().code() == Code::kNotLeader) return NotLeader();
  return index;
}

// The caller has a Pin, and the group's barrier may wait for an image, which waits for the pins. So the barrier runs apart.
Task<Status> Member::CatchUp() {
  if (group_.IsCurrent()) co_return OkStatus();
  if (installing_ || stopped_) co_return NotLeader();
  OneShot<Status> done(loop_.context());
  catching_up_.emplace(++next_catch_up_, done);
  tasks_.Spawn(AnswerCatchUp(next_catch_up_));
  const std::optional<Status> status = co_await done.Wait();
  if (!status) co_return NotLeader();
  co_return *status;
}

Task<void> Member::AnswerCatchUp(uint64_t id) {
  const Status current = co_await group_.AwaitCurrent();
  if (auto waiter = catching_up_.extract(id)) waiter.mapped().Set(current);
}

Task<Status> Member::RaiseTerm(coordination::Term term) {
  group_.RaiseTerm(term);
  const TimePoint deadline = Clock::System().Now() + kReelectionPatience;
  while (!leads() || core_->options.epoch <= term) {
    if (has_peers_ || Clock::System().Now() > deadline) co_return NotLeader();
    TUSK_CO_TRY(co_await SleepFor(kMemberPollInterval));
  }
  co_return OkStatus();
}

Status Member::NotLeader() const {
  // Released clients and DataNodes, which work with a single NameNode only, repeat a request after kUnavailable.
  if (!has_peers_) return AskAgain("the NameNode is starting or stopping; ask again");
  return group_.NotLeader();
}

}  // namespace tusk::dfs::namenode
