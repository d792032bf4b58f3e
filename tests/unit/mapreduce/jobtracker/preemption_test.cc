// Reducers that wait for maps give way to tasks that can run.
#include <gtest/gtest.h>

#include "tests/unit/mapreduce/jobtracker/engine_driver.h"

namespace tusk::mr::jobtracker {
namespace {

class WaitingReducers : public ::testing::Test, protected EngineDriver {
 protected:
  using Attempts = std::vector<AttemptId>;

  static AttemptId Map(const std::string& id, uint32_t index) { return {{id, TaskKind::kMap, index}, 0}; }
  static AttemptId Reducer(const std::string& id, uint32_t index) { return {{id, TaskKind::kReduce, index}, 0}; }
  uint32_t Running(const std::string& id, TaskKind kind) const { return engine->running().CountOfJob(id, kind); }
  int NodeRunning(const AttemptId& id) const { return NodeOf(CHECK_NOTNULL(engine->running().Find(id))->tracker); }
  void End(const AttemptId& id, State state = State::kSucceeded) { Report(NodeRunning(id), id, state); }

  // Lets time pass, and returns the attempts that were to be killed meanwhile.
  Attempts KillsWithin(int ms) {
    for (; ms > 0; ms -= 250) {
      for (const auto& [name, tracker] : engine->trackers().all()) Beat(NodeOf(name));
      Pass(std::chrono::milliseconds(250));
    }
    EXPECT_EQ(engine->CheckInvariants(), OkStatus());
    Attempts killed;
    for (const Command& command : std::exchange(commands, {})) {
      if (command.kind == Command::Kind::kKill) killed.push_back(command.attempt);
    }
    return killed;
  }

  // Submits a job of one map to two nodes that have memory for one task each, and restarts the map's node without slots.
  std::string LoseMapBesideReducer(float reducer_progress) {
    memory = 2000;
    Register(0);
    Register(1);
    JobSpec spec = SpecOf(1, 1);
    spec.task_memory = 1500;
    const std::string id = Submit(spec);
    End(Map(id, 0));
    AttemptUpdate update;
    update.attempt = Reducer(id, 0);
    update.progress = reducer_progress;
    EXPECT_TRUE(engine->Heartbeat("node1", 1, {update}, clock.Now()));
    instance_of[0] = 2;
    Register(0, {}, {}, 0);
    return id;
  }
};

TEST_F(WaitingReducers, GiveTheirMemoryToALostMap) {
  const std::string id = LoseMapBesideReducer(0.32F);
  ASSERT_EQ(KillsWithin(500), Attempts{Reducer(id, 0)});
  ASSERT_EQ(KillsWithin(500), Attempts{Reducer(id, 0)}) << "an order may be lost";
  End(Reducer(id, 0), State::kKilled);
  ASSERT_EQ(Running(id, TaskKind::kMap), 1u);
  End({Map(id, 0).task, 1});
  EXPECT_EQ(Running(id, TaskKind::kReduce), 1u);
  EXPECT_EQ(job(id).failed_attempts, 0u);
}

TEST_F(WaitingReducers, DoNotIncludeThoseThatHaveFetchedEverything) {
  LoseMapBesideReducer(0.33F);
  EXPECT_EQ(KillsWithin(3000), Attempts{});
}

TEST_F(WaitingReducers, GiveOnlyTheYoungestSlotToASmallJobAndReturnAfterAPause) {
  Register(0);
  const std::string slow = Submit(SpecOf(1, 2, "/slow")), small = Submit(SpecOf(1, 1, "/small"));
  EXPECT_EQ(KillsWithin(2000), Attempts{}) << "the small job's reducer would only wait too";
  End(Map(small, 0));
  EXPECT_EQ(KillsWithin(250), Attempts{});
  ASSERT_EQ(KillsWithin(250), Attempts{Reducer(slow, 1)});
  End(Reducer(slow, 1), State::kKilled);
  ASSERT_TRUE(Grant(Reducer(small, 0)));
  End(Reducer(small, 0));
  EXPECT_EQ(Running(slow, TaskKind::kReduce), 1u);
  EXPECT_EQ(KillsWithin(10'000), Attempts{});
  EXPECT_EQ(Running(slow, TaskKind::kReduce), 2u);
}

TEST_F(WaitingReducers, GiveWayWithinTheMaximumOfTheirQueue) {
  queues = *ParseQueues("default:max=2");
  Start();
  Register(0, {}, {}, 4);
  const std::string slow = Submit(SpecOf(1, 4, "/slow")), small = Submit(SpecOf(1, 2, "/small"));
  End(Map(small, 0));
  for (const AttemptId& id : KillsWithin(250)) End(id, State::kKilled);
  EXPECT_EQ(KillsWithin(12'000), Attempts{});
  EXPECT_EQ(Running(small, TaskKind::kReduce), 2u);
  EXPECT_EQ(Running(slow, TaskKind::kReduce), 0u);
}

TEST_F(WaitingReducers, DoNotPreemptWorkingOnesForTheMinimumOfTheirQueue) {
  queues = *ParseQueues("prod:min=2");
  Start();
  Register(0);
  End(Map(Submit(SpecOf(1, 2, "/working")), 0));
  JobSpec spec = SpecOf(1, 2, "/prod");
  spec.queue = "prod";
  const std::string id = Submit(spec);
  EXPECT_EQ(KillsWithin(40'000), Attempts{});
  End(Map(id, 0));
  EXPECT_EQ(KillsWithin(6000).size(), 2u);
}

TEST_F(WaitingReducers, DoNotStartInTheMemoryOfMapsThatWaitForACloserSlot) {
  locality_wait = std::chrono::milliseconds(200);
  memory = 2000;
  Start();
  for (int node = 0; node < 3; ++node) Register(node);
  JobSpec spec = SpecOf(3, 3);
  spec.task_memory = 1500;
  for (Split& split : spec.splits) split.hosts = {"host0"};
  const std::string id = Submit(spec);
  EXPECT_EQ(KillsWithin(2000), Attempts{});
  EXPECT_EQ(Running(id, TaskKind::kMap), 3u);
}

}  // namespace
}  // namespace tusk::mr::jobtracker
