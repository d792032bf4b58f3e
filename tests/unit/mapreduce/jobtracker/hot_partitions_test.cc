// A partition that is much larger than the others gets several reducers.
#include <gtest/gtest.h>

#include <algorithm>

#include "mapreduce/jobtracker/job_finisher.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/mapreduce/jobtracker/engine_driver.h"

namespace tusk::mr::jobtracker {
namespace {

JobSpec Divisible(uint32_t maps, uint32_t reducers) {
  JobSpec spec = SpecOf(maps, reducers);
  spec.hot_partition_bytes = 100;
  return spec;
}

void Succeed(EngineDriver& d, const std::pair<std::string, AttemptId>& launch, std::vector<uint64_t> bytes = {},
             std::vector<HotPartition> hot = {}) {
  const AttemptId& id = launch.second;
  AttemptUpdate update;
  update.attempt = id;
  update.state = State::kSucceeded;
  if (id.task.kind == TaskKind::kReduce) {
    ASSERT_TRUE(d.Grant(id));
    update.output.file = "/staging/jobs/" + id.task.job + "/" + id.ToString() + "/part";
    update.output.name = "part-" + std::to_string(id.task.index);
  }
  update.output.partition_bytes = std::move(bytes);
  update.output.hot = std::move(hot);
  ASSERT_TRUE(d.engine->Heartbeat(launch.first, 1, {update}, d.clock.Now()));
  d.Settle();
}

const std::vector<HotPartition> kHot = {{1, {"b", "d", "f", "h", "j"}}};

// Two maps that have 600 of their 700 bytes for the second of three reducers.
void RunMaps(EngineDriver& d, const std::vector<HotPartition>& hot) {
  for (const auto& launch : d.TakeLaunches()) {
    if (launch.second.task.kind == TaskKind::kMap) Succeed(d, launch, {50, 600, 50}, hot);
  }
}

TEST(HotPartitions, AreDividedAmongFurtherReducersWhenTheLastMapIsDone) {
  EngineDriver d;
  d.Register(0, {}, {}, 8);
  const std::string id = d.Submit(Divisible(2, 3));
  RunMaps(d, kHot);
  ASSERT_EQ(d.job(id).reduces.size(), 5u);
  const std::vector<std::string> cuts = {"d", "h"};
  EXPECT_EQ(d.job(id).RangeOf(0), (KeyRange{0, 0, {}}));
  EXPECT_EQ(d.job(id).RangeOf(1), (KeyRange{1, 0, cuts}));
  EXPECT_EQ(d.job(id).RangeOf(3), (KeyRange{1, 1, cuts}));
  EXPECT_EQ(d.job(id).RangeOf(4), (KeyRange{1, 2, cuts}));
  d.Start();
  EXPECT_EQ(d.job(id).RangeOf(4), (KeyRange{1, 2, cuts})) << "the journal tells the same again";
}

TEST(HotPartitions, BecomeOneFileAgain) {
  EngineDriver d;
  d.Register(0, {}, {}, 8);
  const std::string id = d.Submit(Divisible(2, 3));
  std::vector<std::pair<std::string, AttemptId>> reducers;
  for (auto launches = d.TakeLaunches(); !launches.empty(); launches = d.TakeLaunches()) {
    for (const auto& launch : launches) {
      if (launch.second.task.kind == TaskKind::kMap) {
        Succeed(d, launch, {50, 600, 50}, kHot);
      } else {
        reducers.push_back(launch);
      }
    }
  }
  ASSERT_EQ(reducers.size(), 5u);
  for (const auto& reducer : reducers) Succeed(d, reducer);
  ASSERT_EQ(d.job(id).phase, JobPhase::kCommitting);
  const Publication publication = PublicationOf(d.job(id), 1, "/staging");
  const auto file = [&](uint32_t reducer) { return d.job(id).reduces[reducer].output.file; };
  ASSERT_EQ(publication.joined.size(), 1u);
  EXPECT_EQ(publication.joined[0].file, file(1));
  EXPECT_EQ(publication.joined[0].parts, (std::vector{file(3), file(4)}));
  std::vector<std::string> names;
  for (const auto& move : publication.moves) names.push_back(move.name);
  EXPECT_EQ(names, (std::vector<std::string>{"part-0", "part-1", "part-2"}));
}

TEST(HotPartitions, AreJoinedOnceHoweverOftenThePublicationIsTried) {
  tusk::testing::FakeFileSystem fs;
  for (const std::string part : {"a", "b", "c"}) fs.Put("/staging/jobs/j/" + part, part);
  const Publication publication{"j",
                                "",
                                "/out",
                                "/staging/jobs/j",
                                1,
                                {{"/staging/jobs/j/a", {"/staging/jobs/j/b", "/staging/jobs/j/c"}}},
                                {{"/staging/jobs/j/a", "part-0"}}};
  fs.SetFault([](std::string_view operation, const std::string&) {
    return operation == "publish" ? Unavailable("nobody answers") : OkStatus();
  });
  EXPECT_EQ(PublishOnce(fs, publication, "").code(), Code::kUnavailable);
  fs.SetFault({});
  for (int i = 0; i < 2; ++i) {  // and again, its answer being lost
    EXPECT_TRUE(PublishOnce(fs, publication, "").ok()) << PublishOnce(fs, publication, "");
    EXPECT_EQ(fs.Get("/out/part-0"), "abc");
  }
}

TEST(HotPartitions, AreNotPublishedWithoutAPart) {
  tusk::testing::FakeFileSystem fs;
  fs.Put("/staging/jobs/j/a", "a");
  fs.Put("/staging/jobs/j/c", "c");
  const Publication publication{
      "j", "", "/out", "/staging/jobs/j", 1, {{"/staging/jobs/j/a", {"/staging/jobs/j/b", "/staging/jobs/j/c"}}}, {}};
  EXPECT_EQ(PublishOnce(fs, publication, "").code(), Code::kNotFound);
  EXPECT_FALSE(fs.Has("/out"));
}

TEST(HotPartitions, StayWholeWhenAReducerMayHaveBegun) {
  EngineDriver d;
  d.Register(0, {}, {}, 8);
  const std::string id = d.Submit(Divisible(2, 3));
  std::vector<AttemptId> maps;
  AttemptId reducer;
  for (const auto& launch : d.TakeLaunches()) {
    (launch.second.task.kind == TaskKind::kMap ? maps.emplace_back() : reducer) = launch.second;
  }
  ASSERT_EQ(maps.size(), 2u);
  Succeed(d, {"node0", maps[0]}, {50, 600, 50}, kHot);
  reducer = {{id, TaskKind::kReduce, 0}, 0};
  for (int i = 0; i < 3; ++i) d.engine->FetchFailed(reducer, maps[0], "connection refused");
  d.Settle();
  ASSERT_EQ(d.job(id).maps_done, 0u);
  Succeed(d, {"node0", maps[1]}, {50, 600, 50}, kHot);
  RunMaps(d, kHot);
  EXPECT_EQ(d.job(id).maps_done, 2u);
  EXPECT_EQ(d.job(id).reduces.size(), 3u);
}

TEST(HotPartitions, StayWholeWhenTheyHaveOneKeyOrTheJobForbidsIt) {
  for (const bool allowed : {true, false}) {
    EngineDriver d;
    d.Register(0, {}, {}, 8);
    JobSpec spec = Divisible(2, 3);
    if (!allowed) spec.hot_partition_bytes = 0;
    const std::string id = d.Submit(spec);
    RunMaps(d, allowed ? std::vector<HotPartition>{{1, {"k", "k", "k", "k"}}} : kHot);
    EXPECT_EQ(d.job(id).maps_done, 2u);
    EXPECT_EQ(d.job(id).reduces.size(), 3u);
  }
}

}  // namespace
}  // namespace tusk::mr::jobtracker
