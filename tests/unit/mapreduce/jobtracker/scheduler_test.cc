#include "mapreduce/jobtracker/scheduler.h"

#include <gtest/gtest.h>

#include <map>

#include "common/base/random.h"

namespace tusk::mr::jobtracker {
namespace {

std::vector<TrackerSlots> ThreeNodes(uint32_t maps, uint32_t reduces) {
  return {{"node0", "host0", "/rack1", maps, reduces},
          {"node1", "host1", "/rack1", maps, reduces},
          {"node2", "host2", "/rack2", maps, reduces}};
}

// Serves the jobs in their order, each as far as it can be.
std::vector<Assignment> ScheduleOn(const std::vector<TrackerSlots>& trackers, std::span<const WaitingJob> jobs) {
  SlotTable table;
  for (const TrackerSlots& tracker : trackers) table.Set(tracker);
  Round round(table);
  for (const WaitingJob& job : jobs) {
    size_t waiting = job.pending->size(job.kind);
    while (round.Start(job)) --waiting;
    if (waiting > 0) round.KeepFree(job);
  }
  return round.assignments();
}

WaitingJob WaitingJobOf(const PendingTasks& pending, std::string_view id = "job_1_1", TaskKind kind = TaskKind::kMap) {
  return {id, &pending, kind};
}

std::set<uint32_t> WaitingMaps(const PendingTasks& pending, const PendingTasks::HostMaps* host) {
  std::set<uint32_t> maps;
  for (auto map = pending.Next(TaskKind::kMap, host, 0); map; map = pending.Next(TaskKind::kMap, host, *map + 1))
    maps.insert(*map);
  return maps;
}

TEST(PendingTasks, ListsWhatASetWouldAfterAnyChanges) {
  for (uint64_t seed = 1; seed <= 30; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Random random(seed);
    PendingTasks pending;
    std::set<uint32_t> expected;
    for (int step = 0; step < 300; ++step) {
      const auto map = static_cast<uint32_t>(13 * random.Below(seed));
      if (random.Below(2) == 0) {
        pending.Add(TaskKind::kMap, map, {map % 2 == 0 ? "even" : "odd", "all", "all"}, {});
        expected.insert(map);
      } else {
        pending.Remove(TaskKind::kMap, map);
        expected.erase(map);
      }
      if (random.Below(4) != 0) continue;
      ASSERT_EQ(pending.size(TaskKind::kMap), expected.size());
      ASSERT_EQ(WaitingMaps(pending, nullptr), expected);
      ASSERT_EQ(pending.on_host("all") == nullptr, expected.empty());
      ASSERT_EQ(WaitingMaps(pending, pending.on_host("all")), expected);
      std::set<uint32_t> even = expected;
      std::erase_if(even, [](uint32_t index) { return index % 2 != 0; });
      ASSERT_EQ(pending.WaitsForHost([](const std::string& host) { return host == "even"; }), !even.empty());
      if (even.empty()) continue;
      ASSERT_EQ(WaitingMaps(pending, pending.on_host("even")), even);
    }
  }
}

TEST(Scheduler, PrefersTheNodeThenTheRackThenAny) {
  PendingTasks pending;
  pending.Add(TaskKind::kMap, 0, {"host2"}, {});
  pending.Add(TaskKind::kMap, 1, {"host0"}, {});
  pending.Add(TaskKind::kMap, 2, {"host0"}, {});
  const std::vector<WaitingJob> jobs{WaitingJobOf(pending)};
  const auto result = ScheduleOn(ThreeNodes(1, 0), jobs);
  ASSERT_EQ(result.size(), 3u);
  std::map<uint32_t, Assignment> by_task;
  for (const auto& assignment : result) by_task[assignment.task.index] = assignment;
  EXPECT_EQ(by_task[0].tracker, "node2");
  EXPECT_EQ(by_task[0].locality, Locality::kNode);
  EXPECT_EQ(by_task[1].tracker, "node0");
  EXPECT_EQ(by_task[2].tracker, "node1");
  EXPECT_EQ(by_task[2].locality, Locality::kRack);
  PendingTasks far;
  far.Add(TaskKind::kMap, 0, {"elsewhere"}, {});
  const std::vector<WaitingJob> far_jobs{WaitingJobOf(far)};
  EXPECT_EQ(ScheduleOn(ThreeNodes(1, 0), far_jobs).at(0).locality, Locality::kAny);
}

TEST(Scheduler, LeavesSlotsFreeThatAreFartherThanTheJobMayGo) {
  PendingTasks pending;
  pending.Add(TaskKind::kMap, 0, {"host0"}, {});
  pending.Add(TaskKind::kMap, 1, {"host0"}, {});
  pending.Add(TaskKind::kMap, 2, {"host0"}, {});
  std::vector<WaitingJob> jobs{WaitingJobOf(pending)};
  jobs[0].farthest = Locality::kNode;
  EXPECT_EQ(ScheduleOn(ThreeNodes(1, 0), jobs).size(), 1u);
  jobs[0].farthest = Locality::kRack;
  EXPECT_EQ(ScheduleOn(ThreeNodes(1, 0), jobs).size(), 2u);
  jobs[0].farthest = Locality::kAny;
  EXPECT_EQ(ScheduleOn(ThreeNodes(1, 0), jobs).size(), 3u);
}

TEST(Scheduler, DoesNotLetAJobWaitForInputThatNoTrackerHas) {
  PendingTasks pending;
  pending.Add(TaskKind::kMap, 0, {"elsewhere"}, {});
  pending.Add(TaskKind::kMap, 1, {}, {});
  std::vector<WaitingJob> jobs{WaitingJobOf(pending)};
  jobs[0].farthest = Locality::kNode;
  EXPECT_EQ(ScheduleOn(ThreeNodes(1, 0), jobs).size(), 2u);
}

TEST(Scheduler, ATaskNeedsAsManyFreeSlotsAsItSays) {
  PendingTasks pending;
  for (uint32_t i = 0; i < 4; ++i) pending.Add(TaskKind::kMap, i, {}, {});
  std::vector<WaitingJob> jobs{WaitingJobOf(pending)};
  jobs[0].slots = 2;
  EXPECT_EQ(ScheduleOn(ThreeNodes(5, 0), jobs).size(), 4u);
  EXPECT_EQ(ScheduleOn(ThreeNodes(3, 0), jobs).size(), 3u) << "one slot of each node is of no use";
  EXPECT_EQ(ScheduleOn(ThreeNodes(1, 0), jobs).size(), 0u);
}

TEST(Scheduler, ATaskNeedsItsMemory) {
  constexpr uint64_t kGiB = 1 << 30;
  PendingTasks pending;
  for (uint32_t i = 0; i < 9; ++i) pending.Add(TaskKind::kMap, i, {}, {});
  std::vector<WaitingJob> jobs{WaitingJobOf(pending)};
  auto trackers = ThreeNodes(4, 0);
  for (TrackerSlots& tracker : trackers) {
    tracker.free_memory = 8 * kGiB;
    tracker.slot_memory = 2 * kGiB;
  }
  jobs[0].memory = 3 * kGiB;
  EXPECT_EQ(ScheduleOn(trackers, jobs).size(), 6u) << "two of 3 GiB on each node";
  jobs[0].memory = kGiB;
  EXPECT_EQ(ScheduleOn(trackers, jobs).size(), 9u) << "no task takes less than its slot has";
}

TEST(Scheduler, KeepsATrackerFreeForALargeTaskThatSmallOnesWouldAlwaysOvertake) {
  PendingTasks large, small;
  large.Add(TaskKind::kMap, 0, {}, {});
  for (uint32_t i = 0; i < 9; ++i) small.Add(TaskKind::kMap, i, {}, {});
  std::vector<WaitingJob> jobs{WaitingJobOf(large, "job_1_1"), WaitingJobOf(small, "job_1_2")};
  jobs[0].slots = 4;
  auto trackers = ThreeNodes(1, 0);
  trackers[1].free_maps = 3;
  for (const auto& assignment : ScheduleOn(trackers, jobs)) {
    EXPECT_EQ(assignment.task.job, "job_1_2");
    EXPECT_NE(assignment.tracker, "node1");
  }
  trackers[1].free_maps = 4;
  const auto result = ScheduleOn(trackers, jobs);
  ASSERT_EQ(result.size(), 3u);
  EXPECT_EQ(result[0], (Assignment{{"job_1_1", TaskKind::kMap, 0}, "node1", Locality::kAny}));
}

TEST(Scheduler, KeepsNoTrackerFreeThatCouldNeverHoldTheTask) {
  PendingTasks large, small;
  large.Add(TaskKind::kMap, 0, {}, {});
  for (uint32_t i = 0; i < 9; ++i) small.Add(TaskKind::kMap, i, {}, {});
  std::vector<WaitingJob> jobs{WaitingJobOf(large, "job_1_1"), WaitingJobOf(small, "job_1_2")};
  jobs[0].slots = 4;
  auto trackers = ThreeNodes(2, 0);
  trackers[0].maps = trackers[1].maps = 2;
  trackers[2].maps = 8;
  trackers[2].free_maps = 1;
  const auto result = ScheduleOn(trackers, jobs);
  EXPECT_EQ(result.size(), 4u) << "both slots of each small node";
  for (const auto& assignment : result) EXPECT_NE(assignment.tracker, "node2") << "only it has four slots";
}

TEST(Scheduler, ServesJobsInOrderAndGivesTheRestToLaterOnes) {
  PendingTasks first, second;
  first.Add(TaskKind::kMap, 0, {}, {});
  first.Add(TaskKind::kMap, 1, {}, {});
  for (uint32_t i = 0; i < 5; ++i) second.Add(TaskKind::kMap, i, {}, {});
  const std::vector<WaitingJob> jobs{WaitingJobOf(first, "job_1_1"), WaitingJobOf(second, "job_1_2")};
  const auto result = ScheduleOn(ThreeNodes(1, 0), jobs);
  ASSERT_EQ(result.size(), 3u);
  EXPECT_EQ(std::count_if(result.begin(), result.end(), [](const auto& a) { return a.task.job == "job_1_1"; }), 2);
}

TEST(Scheduler, SpreadsTasksOverTrackers) {
  PendingTasks pending;
  for (uint32_t i = 0; i < 3; ++i) pending.Add(TaskKind::kReduce, i, {}, {});
  const std::vector<WaitingJob> jobs{WaitingJobOf(pending, "job_1_1", TaskKind::kReduce)};
  std::set<std::string> used;
  for (const auto& assignment : ScheduleOn(ThreeNodes(0, 4), jobs)) used.insert(assignment.tracker);
  EXPECT_EQ(used.size(), 3u);
}

TEST(Scheduler, StartsReducersWhenOneInTwentyMapsIsDone) {
  EXPECT_TRUE(ReducesMayStart(0, 0));
  EXPECT_TRUE(ReducesMayStart(19, 0));
  EXPECT_FALSE(ReducesMayStart(20, 0));
  EXPECT_TRUE(ReducesMayStart(20, 1));
  EXPECT_FALSE(ReducesMayStart(1000, 49));
  EXPECT_TRUE(ReducesMayStart(1000, 50));
}

TEST(Scheduler, StartsAllTasksOfAStreamOrNone) {
  SlotTable table;
  for (const TrackerSlots& tracker : ThreeNodes(3, 0)) table.Set(tracker);
  PendingTasks pending;
  for (uint32_t i = 0; i < 4; ++i) pending.Add(TaskKind::kMap, i, {}, {});
  WaitingJob stream = WaitingJobOf(pending);
  stream.slots = 2;
  Round round(table);
  EXPECT_FALSE(round.StartAll(stream)) << "nine slots are free, but only three pairs";
  EXPECT_TRUE(round.assignments().empty());
  stream.slots = 1;
  EXPECT_TRUE(round.StartAll(stream));
  EXPECT_EQ(round.assignments().size(), 4u);
}

TEST(Scheduler, AvoidsTrackersOnWhichTheTaskFailedUnlessThereIsNoOther) {
  PendingTasks pending;
  pending.Add(TaskKind::kMap, 0, {"host0"}, {"node0"});
  const std::vector<WaitingJob> jobs{WaitingJobOf(pending)};
  const auto result = ScheduleOn(ThreeNodes(1, 0), jobs);
  ASSERT_EQ(result.size(), 1u);
  EXPECT_NE(result[0].tracker, "node0");
  // The others are full, but alive: the task waits for them.
  auto full = ThreeNodes(1, 0);
  full[1].free_maps = full[2].free_maps = 0;
  EXPECT_TRUE(ScheduleOn(full, jobs).empty());
  // Alone, the tracker that failed is better than none.
  EXPECT_EQ(ScheduleOn({full[0]}, jobs).size(), 1u);
}

TEST(Scheduler, AvoidsTrackersThatFailTheJob) {
  PendingTasks pending;
  for (uint32_t i = 0; i < 6; ++i) pending.Add(TaskKind::kMap, i, {"host1"}, {});
  std::vector<WaitingJob> jobs{WaitingJobOf(pending)};
  const std::set<std::string> unwanted{"node1"};
  jobs[0].unwanted = &unwanted;
  for (const auto& assignment : ScheduleOn(ThreeNodes(2, 0), jobs)) EXPECT_NE(assignment.tracker, "node1");
}

// Over random clusters and jobs: no slot twice, no task twice, nothing waits while a slot could take it.
TEST(Scheduler, KeepsItsRulesOnRandomClusters) {
  constexpr uint64_t kSeed = 20260101;
  SCOPED_TRACE("seed " + std::to_string(kSeed));
  Random random(kSeed);
  for (int round = 0; round < 500; ++round) {
    std::vector<TrackerSlots> trackers;
    const uint64_t nodes = random.Below(6);
    for (uint64_t n = 0; n < nodes; ++n) {
      trackers.push_back({"node" + std::to_string(n), "host" + std::to_string(n), "/rack" + std::to_string(n % 2),
                          static_cast<uint32_t>(random.Below(4)), static_cast<uint32_t>(random.Below(3))});
    }
    std::vector<PendingTasks> pending(random.Below(4));
    const std::vector<std::string> ids{"job_1_0", "job_1_1", "job_1_2"};
    std::vector<WaitingJob> jobs;
    for (size_t j = 0; j < pending.size(); ++j) {
      const uint64_t maps = random.Below(8);
      for (uint64_t i = 0; i < maps; ++i) {
        std::vector<std::string> avoid;
        if (random.OneIn(3)) avoid.push_back("node" + std::to_string(random.Below(6)));
        pending[j].Add(TaskKind::kMap, static_cast<uint32_t>(i), {"host" + std::to_string(random.Below(6))}, avoid);
      }
      const uint64_t reduces = random.Below(4);
      for (uint64_t i = 0; i < reduces; ++i) pending[j].Add(TaskKind::kReduce, static_cast<uint32_t>(i), {}, {});
      for (const TaskKind kind : {TaskKind::kMap, TaskKind::kReduce}) jobs.push_back(WaitingJobOf(pending[j], ids[j], kind));
    }
    std::set<TaskId> seen;
    std::map<std::string, TrackerSlots> left;
    for (const auto& tracker : trackers) left[tracker.name] = tracker;
    for (const auto& assignment : ScheduleOn(trackers, jobs)) {
      EXPECT_TRUE(seen.insert(assignment.task).second);
      auto& slots = left.at(assignment.tracker);
      uint32_t& free = assignment.task.kind == TaskKind::kMap ? slots.free_maps : slots.free_reduces;
      ASSERT_GT(free, 0u);
      --free;
    }
    for (size_t j = 0; j < pending.size(); ++j) {
      for (const uint32_t index : WaitingMaps(pending[j], nullptr)) {
        if (seen.contains({ids[j], TaskKind::kMap, index})) continue;
        const auto avoid = pending[j].avoids(TaskKind::kMap, index);
        for (const auto& [name, slots] : left) {
          EXPECT_TRUE(slots.free_maps == 0 || std::find(avoid.begin(), avoid.end(), name) != avoid.end())
              << "task " << index << " waits although " << name << " is free";
        }
      }
    }
  }
}

TEST(Scheduler, RetriesOnTheSameTrackerWhenNoOtherCanTakeTheTask) {
  PendingTasks pending;
  pending.Add(TaskKind::kMap, 0, {}, {"node0"});
  std::vector<WaitingJob> jobs{WaitingJobOf(pending)};
  auto trackers = ThreeNodes(0, 0);
  for (TrackerSlots& tracker : trackers) tracker.maps = 1;
  trackers[0].free_maps = 1;
  trackers[1].endless_maps = 1;
  EXPECT_TRUE(ScheduleOn(trackers, jobs).empty()) << "the task on node2 will end";
  jobs[0].may_use_avoided = true;
  EXPECT_EQ(ScheduleOn(trackers, jobs).at(0).tracker, "node0") << "the job has waited too long";
  jobs[0].may_use_avoided = false;
  trackers[2].endless_maps = 1;
  EXPECT_EQ(ScheduleOn(trackers, jobs).at(0).tracker, "node0") << "streams hold all other slots";
}

}  // namespace
}  // namespace tusk::mr::jobtracker
