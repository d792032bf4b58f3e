#include "sqlgateway/server/gateway/workers.h"

#include <glog/logging.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <fstream>

#include "common/rpc/backoff.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::gateway {
namespace {

using std::chrono::milliseconds;
using std::chrono::minutes;
using std::chrono::seconds;

constexpr seconds kStartPatience{60};   // until it says that it is ready
constexpr seconds kCancelPatience{10};  // until a cancelled statement ends
constexpr seconds kClearPatience{5};    // until it has forgotten who has gone
constexpr minutes kIdle{5};             // then one that is free ends, unless it is the last
constexpr seconds kLookAfter{3};        // how long a worker that is free is looked at
// A worker of the reserve ends when it has been free for so long.
constexpr seconds kReserveIdle{10};
constexpr int kFailuresToTell = 3;
constexpr milliseconds kFirstPause{100};
constexpr milliseconds kLongestPause{12'800};

uint64_t ResidentBytes(pid_t pid) {
  std::ifstream file("/proc/" + std::to_string(pid) + "/statm");
  uint64_t all = 0, resident = 0;
  file >> all >> resident;
  return resident * static_cast<uint64_t>(::sysconf(_SC_PAGESIZE));
}

}  // namespace

Workers::Workers(LoopThread& loop, SharedReadBuffer& buffer, Options options, Answer answer,
                 std::function<void(CompactionCandidate)> needs_compaction)
    : loop_(loop),
      buffer_(buffer),
      options_(std::move(options)),
      dependencies_{.free = [this](Worker& worker) { OnFree(worker); },
                    .ended = [this](Worker& worker) { OnEnded(worker); },
                    .answer =
                        [this, other = std::move(answer)](Worker& worker, const Message& question) {
                          return question.type == link::kAskLocks ? AnswerAboutLocks(worker, question.body == "t")
                                                                  : other(worker, question);
                        },
                    .needs_compaction = std::move(needs_compaction)} {}

Workers::~Workers() { Stop(); }

void Workers::Start() { KeepReady(); }

FairShare Workers::Share() const {
  FairShare share(options_.most);
  for (const auto& [id, user] : users_) {
    if (!workers_.at(id)->has_locks) share.Take(user);
  }
  return share;
}

void Workers::ServeWaiting() {
  while (queue_.size() > 0 && !stopping_) {
    const std::shared_ptr<Worker> worker = FindFree(0);
    const std::optional<uint64_t> next = worker == nullptr ? std::nullopt : queue_.Next(Share());
    if (!next) return;
    const auto worker_client = waiting_clients_.extract(*next);
    CHECK(!worker_client.empty()) << "every queued session is registered";
    users_[worker->id()] = worker_client.mapped()->user();
    worker_client.mapped()->OnWorker(worker);
  }
}

void Workers::KeepReady() {
  const TimePoint now = Clock::System().Now();
  if (stopping_ || now < next_start_) return;
  size_t busy = 0;
  for (const auto& [id, worker] : workers_)
    busy += worker->worker_client() != nullptr || worker->phase() == Worker::Phase::kClearing;
  size_t wanted = std::min(options_.most + CountWithLocks(), busy + queue_.size() + 1);
  if (queue_.size() > 0 && queue_.HasNext(Share())) wanted = std::max(wanted, users_.size() + 1);
  while (workers_.size() + starting_ < wanted) StartOne();
}

size_t Workers::CountWithLocks() const {
  return static_cast<size_t>(std::ranges::count_if(workers_, [](const auto& one) { return one.second->has_locks; }));
}

// If such workers counted against the limit, sessions that wait for a lock could keep its holder's other sessions from running.
std::string Workers::AnswerAboutLocks(Worker& worker, bool wants_locks) {
  FairShare with_locks(link::kMaxSessionsWithLocks);
  for (const auto& [id, user] : users_) {
    if (id != worker.id() && workers_.at(id)->has_locks) with_locks.Take(user);
  }
  const auto user = users_.find(worker.id());
  worker.has_locks = wants_locks && user != users_.end() && with_locks.Admits(user->second);
  loop_.Post([this] { ServeWaiting(); });
  KeepReady();
  return worker.has_locks ? "t" : "f";
}

void Workers::StartOne() {
  ++starting_;
  processes_.Submit([this] {
    auto process = std::make_shared<Result<WorkerProcess>>(StartWorker(options_.program, options_.environment));
    loop_.Post([this, process] { OnStarted(std::move(*process)); });
  });
}

void Workers::OnStarted(Result<WorkerProcess> process) {
  CHECK(starting_ > 0);
  --starting_;
  if (!process.ok()) return NoteFailure(process.status().message());
  const uint64_t id = next_id_++;
  const auto worker = std::make_shared<Worker>(loop_.context(), buffer_, dependencies_, id, std::move(*process));
  workers_.emplace(id, worker);
  worker->Start();
  if (stopping_) OnEnded(*worker);
}

void Workers::NoteFailure(const std::string& why) {
  last_failure_ = why;
  LOG(ERROR) << "an SQL worker did not start: " << why;
  next_start_ = Clock::System().Now() + rpc::ExponentialDelay(kFirstPause, kLongestPause, failures_);
  if (++failures_ < kFailuresToTell) return;
  const SqlError error{
      std::string(sqlstate::kStarting), "no SQL worker can start: " + why, {}, "See the log of the SQL gateway."};
  for (const auto& [number, worker_client] : std::exchange(waiting_clients_, {})) {
    queue_.Remove(number);
    worker_client->OnNoWorker(error);
  }
}

std::shared_ptr<Worker> Workers::FindFree(uint64_t before) const {
  std::shared_ptr<Worker> found;
  for (const auto& [id, worker] : workers_) {
    if (worker->phase() != Worker::Phase::kFree) continue;
    if (id == before) return worker;
    if (found == nullptr) found = worker;
  }
  return found;
}

std::shared_ptr<Worker> Workers::Acquire(WorkerClient& worker_client, uint64_t before) {
  const FairShare share = Share();
  auto worker = share.Admits(worker_client.user()) && !queue_.HasNext(share) ? FindFree(before) : nullptr;
  if (worker != nullptr) {
    users_[worker->id()] = worker_client.user();
    // Once this has been served, so that it waits for no new process.
    loop_.Post([this] { KeepReady(); });
    return worker;
  }
  waiting_clients_.emplace(worker_client.number(), &worker_client);
  queue_.Add(worker_client.number(), worker_client.user());
  KeepReady();
  return nullptr;
}

void Workers::Forget(WorkerClient& worker_client) {
  if (waiting_clients_.erase(worker_client.number()) > 0) queue_.Remove(worker_client.number());
}

void Workers::OnFree(Worker& worker) {
  failures_ = 0;
  users_.erase(worker.id());
  const bool is_surplus = workers_.size() > FairShare::CapacityOf(options_.most) + CountWithLocks();
  if (worker.invalidated() || IsTooLarge(worker) || is_surplus) return OnEnded(worker);
  ServeWaiting();
  if (queue_.size() > 0) KeepReady();
}

void Workers::OnEnded(Worker& worker) {
  const auto kept = worker.shared_from_this();
  if (workers_.erase(worker.id()) == 0) return;
  users_.erase(worker.id());
  if (worker.invalidated()) {
    LOG(ERROR) << "SQL worker " << worker.pid() << " is replaced, because an internal error has invalidated its engine";
    ++invalidated_;
    last_invalidated_ms_ = Clock::System().WallMillis();
  }
  const bool came_up = worker.phase() != Worker::Phase::kStarting;
  WorkerClient* const worker_client = worker.worker_client();
  worker.End();
  Reap(worker.pid(), came_up);
  if (stopping_) return;
  if (worker_client != nullptr) worker_client->OnWorkerEnd();
  loop_.Post([this] { ServeWaiting(); });
  KeepReady();
}

void Workers::Reap(pid_t pid, bool came_up) {
  const auto reap = [this, pid, came_up] {
    const std::string how = EndWorker(pid);
    LOG(INFO) << "SQL worker " << pid << " " << how;
    loop_.Post([this, how, came_up] {
      if (!came_up && !stopping_) NoteFailure("it " + how);
    });
  };
  if (!processes_.Submit(reap)) reap();
}

// Looked at once a second at most: a busy worker is free a thousand times in it.
bool Workers::IsTooLarge(Worker& worker) const {
  const TimePoint now = Clock::System().Now();
  if (options_.memory == 0 || now - worker.measured < seconds(1)) return false;
  worker.measured = now;
  if (ResidentBytes(worker.pid()) <= options_.memory) return false;
  LOG(INFO) << "SQL worker " << worker.pid() << " has grown beyond sql.worker_memory and is replaced";
  return true;
}

void Workers::Check() {
  const TimePoint now = Clock::System().Now();
  size_t free = 0;
  std::vector<std::shared_ptr<Worker>> over;
  for (const auto& [id, worker] : workers_) {
    const auto lasts = now - worker->since();
    const auto cancelled = worker->cancelled_since();
    const bool is_free = worker->phase() == Worker::Phase::kFree;
    if ((worker->phase() == Worker::Phase::kStarting && lasts > kStartPatience) ||
        (worker->phase() == Worker::Phase::kClearing && lasts > kClearPatience) ||
        (cancelled && now - *cancelled > kCancelPatience)) {
      LOG(WARNING) << "SQL worker " << worker->pid() << " does not answer and is killed";
      KillWorker(worker->pid());
      over.push_back(worker);
    } else if (is_free && ((lasts < kLookAfter && IsTooLarge(*worker)) || (++free > 1 && lasts > kIdle))) {
      over.push_back(worker);
    } else if (is_free && lasts > kReserveIdle && workers_.size() - over.size() > options_.most + CountWithLocks()) {
      over.push_back(worker);
    }
  }
  for (const auto& worker : over) OnEnded(*worker);
  ServeWaiting();
  KeepReady();
}

// While the first one starts, too: who asks now waits for a moment.
Status Workers::Ready() const {
  const bool any = std::any_of(workers_.begin(), workers_.end(),
                               [](const auto& one) { return one.second->phase() != Worker::Phase::kStarting; });
  return any || failures_ < kFailuresToTell ? OkStatus() : Unavailable("no SQL worker can start: " + last_failure_);
}

void Workers::Stop() {
  loop_.CallBlocking([this] {
    stopping_ = true;
    while (!workers_.empty()) OnEnded(*workers_.begin()->second);
    return true;
  });
  processes_.Stop();
}

}  // namespace tusk::sql::gateway
