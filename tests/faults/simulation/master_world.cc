#include "tests/faults/simulation/master_world.h"

#include <glog/logging.h>

#include <boost/asio/post.hpp>
#include <map>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/rpc/error.capnp.h"
#include "common/rpc/leader_client.h"
#include "common/runtime/one_shot.h"
#include "coordination/master/master_group.h"
#include "tests/faults/simulation/kernel/machine.h"
#include "tests/faults/simulation/kernel/machine_disk.h"
#include "tests/faults/simulation/kernel/network.h"

namespace tusk::sim {
namespace {

using coordination::LogIndex;
using coordination::Term;

constexpr int kMasters = 3, kWriterNode = 9;
constexpr LogIndex kEntriesPerSnapshot = 8;
constexpr size_t kEntryBytes = 1500;  // A few entries fill a segment, so the log is really dropped.
constexpr const char* kSnapshotPath = "/sim/master/snapshot";
// The request's retryAfterMs carries the number.
constexpr rpc::Method<rpc::wire::Error, rpc::wire::Empty> kRaiseCounter{1, "raise_counter", rpc::Repeat::kSafe};

// What the machines have seen. It outlives their processes.
struct MasterHistory {
  void Fail(const std::string& what) { failure = failure.empty() ? what : failure; }
  std::string failure;
  uint64_t acknowledged = 0;
  std::map<LogIndex, std::pair<Term, uint64_t>> entries;
  std::map<Term, int> leaders;
  std::array<uint64_t, kMasters + 1> confirmed{};
  int leader() const { return leaders.empty() ? 1 : leaders.rbegin()->second; }
} history;

std::vector<net::Endpoint> MasterAddresses() { return {{"10.0.0.1", 8020}, {"10.0.0.2", 8020}, {"10.0.0.3", 8020}}; }

// The writer counts up, and repeats a number until it is acknowledged. So a gap is an acknowledged change that was lost.
class CounterMaster final : public coordination::MasterState {
 public:
  explicit CounterMaster(int node) : node_(node) {}

  Status Run() {
    coordination::MasterGroup::Options options{.noun = "master", .name = "counter", .directory = "/sim/master"};
    options.log = {.directory = "/sim/master/log", .segment_bytes = 8192, .spare_segments = 0};
    options.addresses = MasterAddresses();
    options.self = options.addresses[static_cast<size_t>(node_ - 1)];
    TUSK_ASSIGN(group_, coordination::MasterGroup::Open(loop_, Clock::System(), disk_, metrics_, options));
    if (const Status loaded = Load(); loaded.code() != Code::kNotFound) TUSK_TRY(loaded);
    server_.Handle(kRaiseCounter,
                   [this](const rpc::CallContext&, auto request, auto) { return Raise(request.getRetryAfterMs()); });
    TUSK_TRY(group_->Attach(*this, server_));
    TUSK_TRY(server_.Start(options.self));
    TUSK_TRY(group_->Start(options.self, {}));
    return loop_.RunBlocking(ReadForever());
  }

  LogIndex applied() const override { return applied_; }
  void Apply(std::span<const coordination::raft::Entry> entries) override {
    for (const coordination::raft::Entry& entry : entries) {
      const bool data = entry.type == coordination::EntryType::kData;
      const std::pair seen(entry.term, data ? BigEndian({reinterpret_cast<const char*>(entry.payload->data()), 8}) : 0);
      if (entry.index != ++applied_) history.Fail("a master skipped or repeated an entry");
      if (history.entries.try_emplace(entry.index, seen).first->second != seen) history.Fail("masters applied different entries");
      if (leading_ != 0 && entry.term != leading_) history.Fail("an active master applied an entry of another term");
      if (seen.second > counter_ + 1) history.Fail("an acknowledged change is missing");
      counter_ = std::max(counter_, seen.second);
      if (auto waiter = waiters_.extract(entry.index)) waiter.mapped().Set(OkStatus());
      if (applied_ % kEntriesPerSnapshot == 0 && Save(kSnapshotPath).ok()) group_->ReleaseLog(applied_ + 1);
    }
    CheckAfterStep();
  }
  void OnLead(Term term) override {
    if (!history.leaders.try_emplace(term, node_).second) history.Fail("two masters were active in one term");
    leading_ = term;
    CheckAfterStep();
  }
  void OnStepDown() override {
    leading_ = 0;
    CheckAfterStep();
    for (auto& [index, waiter] : std::exchange(waiters_, {})) waiter.Set(Unavailable("the outcome is unknown"));
  }
  Task<Result<coordination::SnapshotFile>> ExportSnapshot(LogIndex) override {
    const coordination::SnapshotFile file{applied_, kSnapshotPath + std::to_string(applied_)};
    TUSK_CO_TRY(Save(file.path));
    co_return file;
  }
  Task<Status> InstallSnapshot(coordination::SnapshotFile snapshot) override {
    TUSK_CO_ASSIGN(const std::string bytes, storage::ReadFile(disk_, snapshot.path));
    if (bytes.size() != 16 || BigEndian(bytes) != snapshot.index) co_return Corruption("the snapshot is damaged");
    TUSK_CO_TRY(storage::WriteFileAtomically(disk_, kSnapshotPath, bytes));
    CheckAfterStep();
    co_return Load();
  }

 private:
  void CheckAfterStep() {
    asio::post(loop_.context(), [this] {
      if (const Status checked = group_->CheckInvariants(); !checked.ok()) history.Fail(checked.message());
    });
  }
  Task<Status> ReadForever() {
    for (;;) {
      CheckAfterStep();
      const uint64_t owed = history.acknowledged;
      Status current;
      if (!group_->IsCurrent()) current = co_await group_->AwaitCurrent();
      if (current.ok() && counter_ < owed) history.Fail("a confirmed read lacks an acknowledged change");
      if (current.ok()) history.confirmed[static_cast<size_t>(node_)] = counter_;
      TUSK_CO_TRY(co_await SleepFor(std::chrono::milliseconds(150)));
    }
  }
  Task<Status> Raise(uint64_t number) {
    std::vector<std::byte> payload(kEntryBytes);
    PutBigEndian(number, reinterpret_cast<char*>(payload.data()));
    TUSK_CO_ASSIGN(const LogIndex index, group_->Append(std::move(payload)));
    OneShot<Status> done(loop_.context());
    waiters_.emplace(index, done);
    const std::optional<Status> outcome = co_await done.Wait();
    co_return outcome.value_or(Unavailable("stopping"));
  }
  Status Save(const std::string& path) {
    std::string bytes;
    AppendBigEndian(applied_, &bytes);
    AppendBigEndian(counter_, &bytes);
    return storage::WriteFileAtomically(disk_, path, bytes);
  }
  Status Load() {
    TUSK_ASSIGN(const std::string bytes, storage::ReadFile(disk_, kSnapshotPath));
    applied_ = BigEndian(bytes);
    counter_ = BigEndian(bytes.substr(8));
    return OkStatus();
  }

  const int node_;
  storage::Disk& disk_ = storage::Disk::Posix();
  observe::Metrics metrics_;
  LoopThread loop_{"master"};
  rpc::Server server_{loop_, {}};
  std::unique_ptr<coordination::MasterGroup> group_;
  LogIndex applied_ = 0;
  uint64_t counter_ = 0;
  Term leading_ = 0;
  std::map<LogIndex, OneShot<Status>> waiters_;
};

void CountUp() {
  LoopThread loop("writer");
  rpc::Client client(loop, {});
  const rpc::LeaderClient masters(client, MasterAddresses());
  for (;; Scheduler::Get().Sleep(60 * kMilli)) {
    const auto fill = [](auto request) { request.setRetryAfterMs(static_cast<uint32_t>(history.acknowledged + 1)); };
    if (!masters.CallBlocking(kRaiseCounter, fill, {.deadline = std::chrono::seconds(2)}).ok()) continue;
    ++history.acknowledged;
    Scheduler::Get().Wake(&history);
  }
}

void Isolate(int node, bool both_ways) {
  for (int other = 1; other <= kMasters; ++other) {
    if (other == node) continue;
    Network::Get().Block(node, other, true);
    if (both_ways) Network::Get().Block(other, node, true);
  }
}

// One fault, which begins at an acknowledgement, and its end.
void StrikeMasters(std::vector<Machine>& machines, Random& random) {
  Scheduler& scheduler = Scheduler::Get();
  scheduler.Block(&history, scheduler.now() + 2 * kSecond);
  Machine& leader = machines[static_cast<size_t>(history.leader() - 1)];
  Machine& standby = machines[(static_cast<size_t>(leader.node()) + random.Below(2)) % kMasters];
  const auto lasts = static_cast<Nanos>(kSecond + random.Below(kSecond));
  switch (random.Below(6)) {
    case 0: leader.Kill(); break;
    case 1: Isolate(leader.node(), random.OneIn(2)); break;
    case 2:
      // The leader is left with an entry that nobody else has.
      Isolate(leader.node(), true);
      scheduler.Sleep(200 * kMilli);
      leader.PowerCut(false);
      break;
    case 3:
      // The standby that is behind must not win.
      standby.PowerCut(false);
      scheduler.Sleep(lasts);
      leader.Kill();
      standby.Boot();
      break;
    case 4:
      for (Machine& machine : machines) machine.PowerCut(true);
      for (Machine& machine : machines) {
        if (&machine != &leader) machine.Boot();
      }
      break;
    default: standby.Kill();
  }
  scheduler.Sleep(lasts);
  Network::Get().HealAll();
  for (Machine& machine : machines) machine.Boot();
  scheduler.Sleep(static_cast<Nanos>(random.Below(kSecond)));
}

}  // namespace

std::string SimulateMasters(uint64_t seed) {
  Scheduler& scheduler = Scheduler::Get();
  Random random(seed * 0x9E3779B97F4A7C15 + 1);
  Network::Get().link.jitter = static_cast<Nanos>(random.Below(4 * kMilli));
  std::vector<Machine> machines;
  for (int node = 1; node <= kMasters; ++node) {
    MachineDisk::Of(node).sync_time = static_cast<Nanos>(100 * kMicro + random.Below(random.OneIn(2) ? kMilli : 10 * kMilli));
    // The master ends with its machine.
    machines.emplace_back(node, "master",
                          [node] { history.Fail("a master cannot start: " + (new CounterMaster(node))->Run().ToString()); });
  }
  for (Machine& machine : machines) machine.Boot();
  Machine(kWriterNode, "writer", CountUp).Boot();
  scheduler.Block(&history, scheduler.now() + 10 * kSecond);
  for (int faults = 0; faults < 3 && history.failure.empty(); ++faults) StrikeMasters(machines, random);
  const uint64_t wanted = history.acknowledged + 1;
  for (const Nanos end = scheduler.now() + 30 * kSecond; history.failure.empty(); scheduler.Sleep(100 * kMilli)) {
    if (*std::min_element(history.confirmed.begin() + 1, history.confirmed.end()) >= wanted) break;
    if (scheduler.now() > end) history.Fail("a master does not catch up although the faults have ended");
  }
  return history.failure;
}

}  // namespace tusk::sim
