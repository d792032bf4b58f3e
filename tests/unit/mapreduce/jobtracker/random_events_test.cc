// Gives the engine random reports, losses and restarts, and checks its invariants after each.
#include <gtest/gtest.h>

#include "common/base/random.h"
#include "tests/harness/test_seed.h"
#include "tests/unit/mapreduce/jobtracker/engine_driver.h"

namespace tusk::mr::jobtracker {
namespace {

class RandomEvents {
 public:
  explicit RandomEvents(uint64_t seed) : random_(seed) {
    for (int node = 0; node < kNodes; ++node) driver_.Register(node);
  }

  void Step() {
    if (driver_.table.unfinished().size() < 2) Submit();
    const int node = static_cast<int>(random_.Below(kNodes));
    switch (random_.Below(20)) {
      case 0: return RestartTracker(node);
      case 1: return Silence(node);
      case 2: return FailOver();
      case 3: return KillOldestJob();
      case 4: return SilenceInIdleCluster(node);
      default: return EndAttempt(node);
    }
  }

  const Engine& engine() const { return *driver_.engine; }

 private:
  static constexpr int kNodes = 3;

  void Submit() {
    const auto maps = static_cast<uint32_t>(1 + random_.Below(8)), reducers = static_cast<uint32_t>(random_.Below(3));
    driver_.Submit(SpecOf(maps, reducers, "/out" + std::to_string(driver_.journal.size())));
  }

  std::vector<AttemptId> AttemptsOn(int node) const {
    const std::set<AttemptId>& attempts = engine().running().OfTracker("node" + std::to_string(node));
    return {attempts.begin(), attempts.end()};
  }

  void RestartTracker(int node) {
    driver_.instance_of[node] = random_();
    driver_.Register(node);
  }

  void Silence(int silent) {
    for (int seconds = 0; seconds < 6; ++seconds) {
      for (int node = 0; node < kNodes; ++node) {
        if (node != silent) driver_.Beat(node);
      }
      driver_.Pass(std::chrono::seconds(1));
    }
  }

  // The end of an attempt also refreshes its tracker's slots, so only an idle tracker shows what its death alone does.
  void SilenceInIdleCluster(int silent) {
    while (!driver_.table.unfinished().empty()) KillOldestJob();
    // The scheduling round for this job brings the cached slots up to date.
    driver_.Submit(SpecOf(1, 0));
    Silence(silent);
  }

  // The trackers keep their attempts, and lose their map output.
  void FailOver() {
    std::map<int, std::vector<AttemptId>> attempts;
    for (int node = 0; node < kNodes; ++node) attempts[node] = AttemptsOn(node);
    driver_.Start();
    for (const auto& [node, running] : attempts) driver_.Register(node, running);
  }

  void KillOldestJob() {
    EXPECT_EQ(driver_.engine->Kill(driver_.table.unfinished().begin()->second->id, "on request"), OkStatus());
    driver_.Settle();
  }

  void EndAttempt(int node) {
    const std::vector<AttemptId> attempts = AttemptsOn(node);
    if (attempts.empty()) return;
    const AttemptId& id = attempts[random_.Below(attempts.size())];
    const Job& job = driver_.job(id.task.job);
    const bool has_input = id.task.kind == TaskKind::kMap || job.maps_done == job.maps.size();
    if (!has_input) return;
    const bool may_succeed = !job.WritesOutput(id.task.kind) || driver_.Grant(id);
    driver_.Report(node, id, may_succeed && !random_.OneIn(5) ? State::kSucceeded : State::kFailed);
    if (job.phase == JobPhase::kCommitting) driver_.engine->Published(job.id, OkStatus());
    driver_.Settle();
  }

  Random random_;
  EngineDriver driver_;
};

TEST(EngineInvariants, HoldThroughRandomFailuresAndRestarts) {
  Random seeds(TestSeed());
  for (int run = 0; run < 10; ++run) {
    RandomEvents events(seeds());
    for (int step = 0; step < 150; ++step) {
      events.Step();
      ASSERT_EQ(events.engine().CheckInvariants(), OkStatus()) << "run " << run << ", step " << step;
    }
  }
}

}  // namespace
}  // namespace tusk::mr::jobtracker
