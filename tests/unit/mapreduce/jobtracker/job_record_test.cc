#include "mapreduce/jobtracker/job_record.h"

#include <gmock/gmock.h>

#include "mapreduce/jobtracker/history_keeper.h"
#include "mapreduce/jobtracker/pages.h"
#include "tests/unit/mapreduce/jobtracker/engine_driver.h"

namespace tusk::mr::jobtracker {
namespace {

using history::Outcome;
using ::testing::ElementsAre;
using State = AttemptUpdate::State;

TEST(JobListing, SearchesAndPagesBeyondTheNewestJobs) {
  EngineDriver d;
  JobSpec spec = SpecOf(1, 0);
  spec.name = "Oldest";
  spec.user = "ann";
  const std::string id = d.Submit(spec);
  for (int i = 0; i < 500; ++i) d.Submit(SpecOf(1, 0, "/out" + std::to_string(i)));
  EXPECT_EQ(ListJobs(*d.engine, 0, {}, {}).more_jobs, 1u);
  for (const JobSearch& search : {JobSearch{.text = "oLD"}, {.text = id}, {.user = "ann", .state = "running"}, {.page = 2}}) {
    const JobListing listing = ListJobs(*d.engine, 0, search, {});
    ASSERT_EQ(listing.jobs.size(), 1u);
    EXPECT_EQ(listing.jobs[0].job.id, id);
    EXPECT_EQ(listing.more_jobs, 0u);
  }
  EXPECT_TRUE(ListJobs(*d.engine, 0, {.state = "failed"}, {}).jobs.empty());
}

TEST(JobRecord, HasEveryAttemptWithItsNodeAndItsEnd) {
  EngineDriver d;
  d.Register(0, {}, {}, 1);
  const std::string id = d.Submit(SpecOf(2, 1));
  // host0 has the input of map 0; that of map 1 lies on host1, in the same rack.
  const AttemptId map0{{id, TaskKind::kMap, 0}, 0}, map1{{id, TaskKind::kMap, 1}, 0};
  d.clock.Advance(std::chrono::seconds(3));
  d.Report(0, map0, State::kSucceeded, "", {{"MAP_INPUT_RECORDS", 5}});
  d.Register(1, {}, {}, 1);
  d.Report(0, map1, State::kFailed, "exited with code 3");
  const history::JobRecord record = RecordOf(*d.engine, d.job(id));
  EXPECT_EQ(record.job.id, id);
  EXPECT_EQ(record.job.outcome, Outcome::kRunning);
  EXPECT_EQ(record.job.trackers, 2u);
  EXPECT_EQ(record.job.map_slots, 2u);
  ASSERT_EQ(record.tasks.size(), 3u);
  const history::AttemptRecord& first = record.tasks[0].attempts.at(0);
  EXPECT_EQ(first.outcome, Outcome::kSucceeded);
  EXPECT_EQ(first.tracker, "node0");
  EXPECT_EQ(first.locality, history::Locality::kNode);
  EXPECT_EQ(first.millis(), 3000);
  EXPECT_EQ(record.tasks[0].Count("MAP_INPUT_RECORDS"), 5);
  const auto& second = record.tasks[1].attempts;
  ASSERT_EQ(second.size(), 2u) << "one failed, one runs";
  EXPECT_EQ(second[0].message, "exited with code 3");
  EXPECT_EQ(second[0].locality, history::Locality::kRack);
  EXPECT_EQ(second[1].outcome, Outcome::kRunning);
  EXPECT_EQ(record.tasks[2].kind, TaskKind::kReduce);
}

TEST(History, OfEarlierProcessesIsWrittenUnlessItWouldBeDeletedAgain) {
  const std::vector<EndedJob> ended{{"job_1_0001", 1000}, {"job_2_0001", 2000}, {"job_3_0001", 3000}, {"job_4_0001", 4000}};
  const std::vector<history::KeptJob> kept{{"job_2_0001", 2000}, {"job_3_0001", 3000}};
  const std::chrono::seconds age(60);
  EXPECT_THAT(MissingRecords(ended, kept, {.jobs = 10, .age = age}, 5000), ElementsAre("job_1_0001", "job_4_0001"));
  EXPECT_THAT(MissingRecords(ended, kept, {.jobs = 2, .age = age}, 5000), ElementsAre("job_4_0001"));
  EXPECT_THAT(MissingRecords(ended, {}, {.jobs = 10, .age = std::chrono::seconds(2)}, 5000), ElementsAre("job_4_0001"));
}

}  // namespace
}  // namespace tusk::mr::jobtracker
