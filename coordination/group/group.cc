#include "coordination/group/group.h"

#include <glog/logging.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <utility>

#include "common/base/try.h"
#include "common/runtime/ticks.h"
#include "coordination/group/group_start.h"

namespace tusk::coordination {
namespace {

constexpr size_t kSnapshotsToCatchUp = 8;  // for so many the log is kept for a member that is behind
constexpr size_t kMaxReads = 16;           // questions to the leader at a time; each is for all that waited for it
constexpr size_t kEntriesToStartWriting = 8;
constexpr size_t kMaxEntryBytes = 31 << 20;  // the log takes 32 MiB (log.h)

raft::Millis MillisOf(const Clock& clock) {
  return static_cast<raft::Millis>(std::chrono::duration_cast<std::chrono::milliseconds>(clock.Now().time_since_epoch()).count());
}

std::string EntryTooLarge(size_t bytes) {
  return "a change has " + std::to_string(bytes) + " bytes; an entry of the log has at most " + std::to_string(kMaxEntryBytes);
}

Status Stopping() { return Cancelled("this member of the group is stopping"); }

Group::Done Set(OneShot<Result<LogIndex>> answer) {
  return [answer](Result<LogIndex> result) mutable { answer.Set(std::move(result)); };
}
Task<Result<LogIndex>> Answer(OneShot<Result<LogIndex>> answer) {
  auto result = co_await answer.Wait();
  co_return result ? std::move(*result) : Result<LogIndex>(Stopping());  // cancelled
}

}  // namespace

using raft::Effects;
using raft::Entry;
using raft::EventBody;
using raft::Message;
using raft::MessageKind;
using raft::NodeId;

Result<std::unique_ptr<Group>> Group::Open(LoopThread& loop, const Clock& clock, Log& log, StateMachine& machine,
                                           Transport& transport, const Options& options, const raft::Configuration& first) {
  if (!first.voters.empty() && log.last_index() == 0 && !machine.NewestSnapshot()) {
    // Every first member begins its log with the same entry, so that each knows the others after a restart.
    TUSK_TRY(log.Append(0, EntryType::kConfiguration, raft::Encode(first), {}));
    TUSK_TRY(log.Flush());
  }
  TUSK_ASSIGN(raft::Raft::Start start, FindStart(log, machine));
  start.lost_up_to = options.lost_up_to;
  start.now = MillisOf(clock);
  return std::unique_ptr<Group>(new Group(loop, clock, log, machine, transport, options, start));
}

Group::Group(LoopThread& loop, const Clock& clock, Log& log, StateMachine& machine, Transport& transport, const Options& options,
             const raft::Raft::Start& start)
    : clock_(clock),
      options_(options),
      machine_(machine),
      transport_(transport),
      random_(options.seed != 0 ? options.seed : SecureRandom64()),
      core_(options.raft,
            [&] {
              raft::Raft::Start seeded = start;
              seeded.random = random_();
              return seeded;
            }()),
      log_(loop.context(), log, options.memory_bytes,
           {.state_saved = [this](const HardState& state) { Step(raft::StateSaved{state}); },
            .entries_saved = [this](uint64_t ticket) { Step(raft::EntriesSaved{ticket}); }}),
      last_tick_(start.now),
      next_id_(random_() >> 1 | 1),
      applied_(machine.applied()),
      context_(loop.context()),
      tasks_(loop) {}

Group::~Group() = default;

void Group::Start() { tasks_.Spawn(TickForever()); }

Task<void> Group::Stop() {
  stopped_ = true;
  co_await tasks_.CancelAndJoin();
  log_.Stop();
  FailWaiters(Stopping());
}

raft::Millis Group::Now() const {
  const raft::Millis now = MillisOf(clock_) - stalled_;
  const auto max_gap = static_cast<raft::Millis>(options_.max_tick_gap.count());
  return max_gap == 0 ? now : std::min(now, last_tick_ + max_gap);
}

Task<void> Group::TickForever() {
  while (!stopped_) {
    last_tick_ = Now();
    if (options_.max_tick_gap.count() != 0) stalled_ = MillisOf(clock_) - last_tick_;
    const raft::Millis heartbeat = options_.raft.heartbeat;
    Step(raft::Tick{random_(), core_.IsQuietFor(heartbeat) ? heartbeat : 0});
    is_ticking_slowly_ = core_.IsQuietFor(heartbeat);
    // Members notice a lost leader at the same moment. With equal pauses, their elections would often begin together.
    const Duration fast = Duration(options_.tick) * static_cast<int64_t>(250 + random_.Below(750)) / 1000;
    const Duration pause = is_ticking_slowly_ ? UntilNextTick(std::chrono::milliseconds(heartbeat)) : fast;
    co_await needs_ticks_.WaitUntil(Clock::System().Now() + pause);
  }
}

void Group::Step(EventBody body) {
  events_.push_back(std::move(body));
  StepAll();
}

void Group::StepAll() {
  if (stepping_) return;
  stepping_ = true;
  while (!stopped_ && (!events_.empty() || !appended_.empty())) {
    if (!appended_.empty()) {
      ApplyEffects(ProposeAppended());
      continue;
    }
    const raft::Event event{Now(), std::move(events_.front())};
    events_.pop_front();
    ApplyEffects(core_.Step(event));
  }
  stepping_ = false;
  if (is_ticking_slowly_ && !core_.IsQuietFor(options_.raft.heartbeat)) {
    is_ticking_slowly_ = false;
    needs_ticks_.NotifyAll();
  }
}

Effects Group::ProposeAppended() {
  const size_t count = appended_.size();
  appended_bytes_ = 0;
  Effects effects = core_.Step({Now(), raft::Propose{std::exchange(appended_, {}), 0}});
  CHECK_EQ(effects.append.size(), count) << "the core has refused entries whose indexes were promised";
  appended_.reserve(count);
  return effects;
}

void Group::ApplyEffects(Effects effects) {
  if (effects.save) log_.Save(*effects.save);
  if (effects.truncate_from) log_.TruncateFrom(*effects.truncate_from);
  if (!effects.append.empty()) log_.Append(std::move(effects.append), effects.ticket);
  for (Message& message : effects.send) {
    if (message.kind == MessageKind::kAppend) {
      SendAppends(std::move(message));
    } else {
      Send(std::move(message));
    }
  }
  for (const raft::Accepted& accepted : effects.accepted) {
    const auto found = proposed_.find(accepted.id);
    if (found == proposed_.end()) continue;
    LogIndex index = accepted.first;
    for (Done& done : found->second.done) waiting_.insert_or_assign(index++, Waiter{accepted.term, std::move(done)});
    for (OneShot<Status>& one : found->second.in_log) one.Set(OkStatus());
    proposed_.erase(found);
  }
  for (const raft::Refused& refused : effects.refused) Refuse(refused);
  committed_ = std::max(committed_, effects.commit);
  Apply();
  for (const raft::ReadReady& ready : effects.reads) {
    const auto found = reads_.find(ready.id);
    if (found == reads_.end()) continue;
    for (Done& done : found->second) reads_waiting_.emplace(ready.index, std::move(done));
    reads_.erase(found);
  }
  AskForReads();
  FinishReads();
  for (const NodeId to : effects.snapshots) tasks_.Spawn(SendSnapshot(to));
  // In another term the same leader is a new one: what it had taken before may have been lost in between.
  if (effects.role_changed || core_.leader() != told_leader_ || core_.term() != told_term_) {
    told_leader_ = core_.leader();
    told_term_ = core_.term();
    if (!leads()) {
      // The new leader decides what becomes of them.
      auto lost = std::exchange(waiting_, {});
      for (auto& [index, waiter] : lost) {
        waiter.done(Unavailable("this member lost the leadership while entry " + std::to_string(index) +
                                " was under way; whether it will be committed is not known"));
      }
    }
    machine_.OnRole(core_.role(), core_.term(), core_.leader());
  }
}

// --- Messages

void Group::Send(Message message) {
  if (message.to == answered_ && message.kind == MessageKind::kAppendReply && !answer_) {
    answer_ = std::move(message);
    return;
  }
  if (const std::string address = AddressOf(message.to); !address.empty()) transport_.Send(address, std::move(message));
}

void Group::SendAppends(Message message) {
  const bool empty = message.last < message.first;
  const NodeId to = message.to;
  const auto behind = from_disk_.find(to);
  if (behind == from_disk_.end()) {
    if (empty || log_.InMemory(message.first)) {
      if (!empty) message.entries = log_.FromMemory(message.first, message.last);
      return Send(std::move(message));
    }
    from_disk_[to].push_back(std::move(message));
    return tasks_.Spawn(SendFromDisk(to));
  }
  // A peer refuses what overtakes the entries before it, and the leader would begin anew with each refusal.
  const auto progress = core_.progress().find(to);
  const bool replicates = progress != core_.progress().end() && progress->second.state == raft::Progress::State::kReplicate;
  if (!empty || !replicates) return behind->second.push_back(std::move(message));
  message.kind = MessageKind::kSnapshotOffer;  // a sign of life that says nothing about the log
  Send(std::move(message));
}

// What waits for this peer, one message after the other. After an error the peer's next answer, or a heartbeat, starts over.
Task<void> Group::SendFromDisk(NodeId to) {
  std::deque<Message>& queue = from_disk_[to];
  while (!queue.empty()) {
    Message message = std::move(queue.front());
    queue.pop_front();
    const auto is_mine = [&] { return leads() && core_.term() == message.term && !stopped_; };
    const bool empty = message.last < message.first;
    if (is_mine() && !empty && log_.InMemory(message.first)) {
      message.entries = log_.FromMemory(message.first, message.last);
    } else if (is_mine() && !empty) {
      auto entries = co_await log_.FromDisk(message.first, message.last, options_.raft.max_append_bytes);
      if (!entries.ok()) {
        EndIfDamaged(entries.status());
        queue.clear();
        break;
      }
      message.entries = std::move(*entries);
    }
    if (!is_mine()) continue;  // what was read meanwhile may be another leader's
    message.commit = std::max(message.commit, core_.commit());
    Send(std::move(message));
  }
  from_disk_.erase(to);
}

// At its next start the damage is found again, and the other members repair it.
void Group::EndIfDamaged(const Status& read) {
  LOG_IF(FATAL, read.code() == Code::kCorruption)
      << "the log of member " << self() << " is damaged: " << read << "; the process ends";
  LOG_IF_EVERY_N(ERROR, read.code() == Code::kIoError, 100) << "the log of member " << self() << " cannot be read: " << read;
}

Task<void> Group::SendSnapshot(NodeId to) {
  const Term term = core_.term();
  const Result<Snapshot> snapshot = co_await machine_.SnapshotToSend(core_.base());
  Status sent = snapshot.status();
  const std::string address = AddressOf(to);
  if (sent.ok()) sent = co_await transport_.SendSnapshot(address, to, *snapshot);
  if (!sent.ok() && !stopped_) {
    LOG(WARNING) << "no snapshot has reached member " << to << " at " << address << ": " << sent;
    // The next attempt may have to write the snapshot again.
    const Status slept = co_await SleepFor(std::chrono::milliseconds(options_.raft.election_min));
    if (!slept.ok()) co_return;
  }
  if (core_.term() == term) Step(raft::SnapshotSent{to, sent.ok()});
}

void Group::Deliver(Message message) {
  // A leader that removes itself is no member any more, but still has to commit that change.
  const bool is_stranger = !core_.configuration().IsMember(message.from) && message.from != core_.leader();
  if (options_.sole_voter_ignores_strangers && core_.IsSoleVoter() && is_stranger) return;
  if (!stopped_) Step(raft::Receive{std::move(message)});
}

std::optional<Message> Group::DeliverAndAnswer(Message message) {
  answered_ = message.from;
  Deliver(std::move(message));
  answered_ = raft::kNobody;
  return std::exchange(answer_, std::nullopt);
}

Task<Status> Group::Install(Snapshot snapshot) {
  const auto old = [&] { return Aborted("snapshot " + snapshot.path + " is no news here any more"); };
  if (stopped_ || installing_ || !Wants(snapshot.index, snapshot.term)) co_return old();
  installing_ = true;  // nothing is applied meanwhile
  const Status installed = co_await machine_.Install(snapshot);
  if (!installed.ok() || stopped_) {
    installing_ = false;
    co_return installed;
  }
  // The state is the snapshot's now, whatever became of the log meanwhile: entries before it are not applied any more.
  applied_ = std::max(applied_, snapshot.index);
  if (!Wants(snapshot.index, snapshot.term)) {
    installing_ = false;
    Apply();
    co_return OkStatus();
  }
  OneShot<bool> reset(context_);
  log_.Reset(snapshot.index + 1, snapshot.term, [reset]() mutable { reset.Set(true); });
  // At once, so that nothing is appended to a log that goes.
  Step(raft::SnapshotInstalled{snapshot.index, snapshot.term, snapshot.configuration});
  co_await reset.Wait();
  installing_ = false;
  Apply();
  co_return OkStatus();
}

void Group::SnapshotSaved() {
  const auto snapshot = machine_.NewestSnapshot();
  if (!snapshot) return;
  snapshots_.push_back(snapshot->index);
  if (snapshots_.size() > kSnapshotsToCatchUp) snapshots_.pop_front();
  if (snapshot->index <= options_.trailing_entries) return;
  DropLogBefore(FirstNeeded(snapshot->index - options_.trailing_entries + 1, snapshots_.front() + 1));
}

LogIndex Group::FirstNeeded(LogIndex keep_from, LogIndex floor) const {
  // A member that is catching up would need this snapshot, too, and then the next one.
  for (const auto& [peer, progress] : core_.progress()) {
    if (!leads() || Now() - progress.contact > options_.raft.election_min) continue;
    const bool takes_snapshot = progress.state == raft::Progress::State::kSnapshot;
    keep_from = std::min(keep_from, std::max((takes_snapshot ? progress.snapshot : progress.match) + 1, floor));
  }
  return keep_from;
}

void Group::DropLogBefore(LogIndex keep_from) {
  log_.DropPrefix(keep_from, [this](LogIndex first) { Step(raft::SnapshotTaken{first + 1}); });
}

// --- Proposals and reads

void Group::Propose(Payload payload, Done done) {
  if (stopped_) return done(Stopping());
  if (payload->size() > kMaxEntryBytes) return done(InvalidArgument(EntryTooLarge(payload->size())));
  entries_.push_back({.type = EntryType::kData, .payload = std::move(payload)});
  batch_.done.push_back(std::move(done));
  // All of one turn of the loop go through the core together.
  if (std::exchange(flush_posted_, true)) return;
  tasks_.Spawn([](Group& group) -> Task<void> {
    group.FlushProposals();
    co_return;
  }(*this));
}

Result<LogIndex> Group::Append(Payload payload) {
  if (stopped_ || !leads() || core_.transferring()) return NotLeader();
  const size_t bytes = payload->size();
  if (bytes > kMaxEntryBytes) return ResourceExhausted(EntryTooLarge(bytes));
  if (core_.uncommitted_bytes() + appended_bytes_ + bytes > options_.raft.max_uncommitted_bytes) {
    return ResourceExhausted("too much waits for being replicated; try again");
  }
  if (appended_.empty() && !stepping_) {
    asio::post(context_, [handle = std::weak_ptr(handle_)] {
      if (const auto group = handle.lock()) (*group)->StepAll();
    });
  }
  appended_.push_back({.type = EntryType::kData, .payload = std::move(payload)});
  appended_bytes_ += bytes;
  // The disk begins with these while the loop reads further requests. Without peers, that is all that a proposal causes.
  if (appended_.size() >= kEntriesToStartWriting && core_.progress().empty()) {
    Effects effects = ProposeAppended();
    CHECK(!effects.save && effects.send.empty() && effects.reads.empty() && !effects.role_changed);
    log_.Append(std::move(effects.append), effects.ticket);
  }
  return last_appended();
}

void Group::FlushProposals() {
  flush_posted_ = false;
  const uint64_t id = next_id_++;
  proposed_.emplace(id, std::exchange(batch_, {}));
  Step(raft::Propose{std::exchange(entries_, {}), id});
}

Task<Status> Group::Submit(std::vector<Payload> payloads) {
  if (payloads.empty()) co_return OkStatus();
  if (stopped_) co_return Stopping();
  for (Payload& payload : payloads) Propose(std::move(payload), [](const Result<LogIndex>&) {});
  OneShot<Status> in_log(context_);
  batch_.in_log.push_back(in_log);  // a batch is taken as a whole
  const std::optional<Status> answer = co_await in_log.Wait();
  co_return answer ? *answer : Stopping();  // cancelled
}

Task<Result<LogIndex>> Group::Propose(Payload payload) {
  OneShot<Result<LogIndex>> answer(context_);
  Propose(std::move(payload), Set(answer));
  co_return co_await Answer(answer);
}

void Group::ReadIndex(Done done) {
  if (stopped_) return done(Stopping());
  next_reads_.push_back(std::move(done));
  if (std::exchange(asking_, true)) return;
  tasks_.Spawn([](Group& group) -> Task<void> {
    group.asking_ = false;
    group.AskForReads();
    co_return;
  }(*this));
}

void Group::AskForReads() {
  if (next_reads_.empty() || reads_.size() >= kMaxReads) return;
  const uint64_t id = next_id_++;
  reads_.emplace(id, std::exchange(next_reads_, {}));
  Step(raft::ReadRequest{id});
}

Task<Result<LogIndex>> Group::ReadIndex() {
  OneShot<Result<LogIndex>> answer(context_);
  ReadIndex(Set(answer));
  co_return co_await Answer(answer);
}

Task<Result<LogIndex>> Group::Change(raft::ChangeMember::Kind kind, NodeId node, std::string address) {
  if (stopped_) co_return Stopping();
  OneShot<Result<LogIndex>> answer(context_);
  const uint64_t id = next_id_++;
  proposed_[id].done.push_back(Set(answer));
  Step(raft::ChangeMember{kind, node, id, std::move(address)});
  co_return co_await Answer(answer);
}

void Group::Transfer(NodeId to) { Step(raft::Transfer{to}); }

Task<void> Group::HandOver() {
  NodeId best = raft::kNobody;
  for (const NodeId voter : configuration().voters) {
    if (voter == self() || !Hears(voter)) continue;
    if (best == raft::kNobody || AcknowledgedBy(voter) > AcknowledgedBy(best)) best = voter;
  }
  if (best == raft::kNobody) co_return;
  Transfer(best);
  const raft::Millis end = Now() + options_.raft.election_min;
  while ((leads() || leader() == raft::kNobody) && Now() < end) {
    const Status slept = co_await SleepFor(options_.tick);
    if (!slept.ok()) co_return;
  }
}

void Group::Refuse(const raft::Refused& refused) {
  const auto status = [&]() -> Status {
    switch (refused.why) {
      case raft::Refusal::kNotLeader: return NotLeader();
      case raft::Refusal::kTransferring: return Unavailable("the leadership is being handed over; try again");
      case raft::Refusal::kTooMany: return ResourceExhausted("too much waits for being replicated; try again");
      case raft::Refusal::kChangePending: return Unavailable("another change of the members is not committed yet; try again");
      case raft::Refusal::kNotReady:
        return Unavailable("the leader has not committed anything yet, or the learner has not caught up; try again");
      case raft::Refusal::kNoMajority:
        return FailedPrecondition(
            "the group would lose its majority: too few of the members that there would be answer; start those that are down "
            "first");
      case raft::Refusal::kInvalid:
        return InvalidArgument(
            "the members of the group cannot be changed like that: no such member, already one, the last voter, or an address of "
            "more than 300 bytes");
    }
    return Internal("unknown refusal");
  }();
  if (auto proposed = proposed_.extract(refused.id)) {
    Fail(proposed.mapped(), status);
  } else if (auto read = reads_.extract(refused.id)) {
    for (Done& done : read.mapped()) done(status);
  }
}

void Group::Fail(Batch& batch, const Status& status) {
  for (OneShot<Status>& one : batch.in_log) one.Set(status);
  for (Done& done : batch.done) done(status);
}

Status Group::NotLeader() const {
  const std::string address = leader_address();
  return {Code::kNotLeader, address.empty() ? "this member does not lead its group, and who does is not known; try again"
                                            : "this member does not lead its group; ask " + address};
}

LogIndex Group::AcknowledgedBy(NodeId node) const {
  const auto found = core_.progress().find(node);
  return !leads() || found == core_.progress().end() ? 0 : std::min(found->second.match, core_.commit());
}

bool Group::Hears(NodeId node) const {
  if (node == self()) return true;
  const auto found = core_.progress().find(node);
  return leads() && found != core_.progress().end() && found->second.match > 0 &&
         Now() - found->second.contact <= options_.raft.election_min;
}

std::string Group::AddressOf(NodeId node) const {
  // It may have moved, and the leader that would note it may be what is being elected.
  const auto heard = heard_from_.find(node);
  if (heard != heard_from_.end()) return heard->second;
  const auto& addresses = core_.configuration().addresses;
  const auto found = addresses.find(node);
  return found == addresses.end() ? std::string() : found->second.substr(0, found->second.find(';'));
}

void Group::FailWaiters(const Status& status) {
  Batch batch = std::exchange(batch_, {});
  Fail(batch, status);
  for (auto& [id, proposed] : std::exchange(proposed_, {})) Fail(proposed, status);
  for (auto& [index, waiter] : std::exchange(waiting_, {})) waiter.done(status);
  for (Done& done : std::exchange(next_reads_, {})) done(status);
  for (auto& [id, reads] : std::exchange(reads_, {})) {
    for (Done& done : reads) done(status);
  }
  for (auto& [index, done] : std::exchange(reads_waiting_, {})) done(status);
}

// --- Applying

void Group::Apply() {
  if (applying_ || applying_from_disk_ || installing_ || applied_ >= committed_ || stopped_) return;
  if (!log_.InMemory(applied_ + 1)) {
    applying_from_disk_ = true;
    tasks_.Spawn(ApplyFromDisk());
    return;
  }
  ApplyEntries(log_.FromMemory(applied_ + 1, committed_));
}

void Group::ApplyEntries(const std::vector<Entry>& entries) {
  applying_ = true;
  machine_.Apply(entries);
  applying_ = false;
  applied_ = entries.back().index;
  // Without peers nobody needs them again, and memory that is reused at once is still in the processor's cache.
  if (leads() && core_.progress().empty()) log_.ForgetUpTo(applied_);
  for (const Entry& entry : entries) {
    if (waiting_.empty()) break;
    const auto found = waiting_.find(entry.index);
    if (found == waiting_.end()) continue;
    Waiter waiter = std::move(found->second);
    waiting_.erase(found);
    if (waiter.term == entry.term) {
      waiter.done(entry.index);
    } else {
      waiter.done(Unavailable("another leader's entry took the place of entry " + std::to_string(entry.index) + "; try again"));
    }
  }
  FinishReads();
}

Task<void> Group::ApplyFromDisk() {
  while (applied_ < committed_ && !installing_ && !log_.InMemory(applied_ + 1)) {
    auto entries = co_await log_.FromDisk(applied_ + 1, committed_, options_.apply_bytes);
    if (stopped_ || installing_) break;
    if (!entries.ok()) {
      EndIfDamaged(entries.status());
      break;  // a snapshot has taken its place meanwhile
    }
    if (entries->front().index != applied_ + 1) continue;
    ApplyEntries(*entries);
  }
  applying_from_disk_ = false;
  if (applied_ < committed_ && log_.InMemory(applied_ + 1)) Apply();
}

void Group::FinishReads() {
  while (!reads_waiting_.empty() && reads_waiting_.begin()->first <= applied_) {
    Done done = std::move(reads_waiting_.begin()->second);
    reads_waiting_.erase(reads_waiting_.begin());
    done(applied_);
  }
}

}  // namespace tusk::coordination
