#include "mapreduce/client/job_text.h"

#include <gtest/gtest.h>

#include <ctime>

#include "mapreduce/client/history_text.h"
#include "mapreduce/client/past_jobs.h"
#include "tests/unit/mapreduce/history/example_job.h"

#include "mapreduce/protocol/query_arguments.h"

namespace tusk::mr {
namespace {

class JobTexts : public ::testing::Test {
 protected:
  JobTexts() {
    ::setenv("TZ", "UTC", 1);
    ::tzset();
  }
};

JobStatus Failed() {
  JobStatus job = StatusOfRecord(history::ExampleJob().job);
  job.state = JobState::kFailed;
  job.failure = "map task 0 failed 4 times";
  job.failed_attempts = 4;
  job.maps_done = 2;
  job.map_progress = 0.25;
  job.counters = {{"MAP_INPUT_RECORDS", 2000}, {"MINE", -1}};
  return job;
}

std::vector<AttemptInfo> TwoAttempts() {
  return {
      {"attempt_1764000000_0001_m_000000_0", "FAILED", "node1", "http://127.0.1.1:50060/logs/a/stderr", "no such word", 0, 1, 2},
      {"attempt_1764000000_0001_m_000001_0", "SUCCEEDED", "node2", "", "", 1, 1, 2}};
}

TEST_F(JobTexts, AList) {
  JobStatus running = Failed();
  running.id = "job_1764000000_0002";
  running.state = JobState::kRunning;
  running.name = "grep";
  EXPECT_EQ(
      JobListText({Failed(), running}),
      "JOB                        STATE        MAPS REDUCES  SUBMITTED            USER       QUEUE      PRIORITY  NAME\n"
      "job_1764000000_0001        FAILED        25%    100%  2025-11-24 16:00:00  ann        prod       HIGH      wordcount\n"
      "job_1764000000_0002        RUNNING       25%    100%  2025-11-24 16:00:00  ann        prod       HIGH      grep\n");
}

TEST_F(JobTexts, OneJob) {
  const std::string head =
      "job_1764000000_0001  FAILED  wordcount\n"
      "  user ann, queue prod, priority HIGH, output /out\n"
      "  submitted 2025-11-24 16:00:00, finished 2025-11-24 16:00:50\n"
      "  maps 2 of 8 (25%), reduces 4 of 4 (100%)\n"
      "  attempts: 0 running, 4 failed, 0 killed\n"
      "  why: map task 0 failed 4 times\n"
      "  attempt_1764000000_0001_m_000000_0 FAILED on node1: no such word\n";
  const std::string counters =
      "  counters\n"
      "  MAP_INPUT_RECORDS  2000\n"
      "  MINE               -1\n";
  EXPECT_EQ(JobText(Failed(), TwoAttempts(), false), head + counters);
  EXPECT_EQ(JobText(Failed(), TwoAttempts(), true),
            head + "  attempt_1764000000_0001_m_000001_0 SUCCEEDED on node2\n" + counters);
}

TEST_F(JobTexts, ShowAQueryWithTheProgressOfItsStages) {
  history::JobSummary job;
  job.arguments = {StageArgument("A", 4, "x0 (scan t)"),
                   {"plan", "/p"},
                   {std::string(kStatementArgument), "SELECT *\nFROM t"},
                   StageArgument("B", 1, "x1 (sort)")};
  job.counters = {{"A", 3}};
  EXPECT_EQ(QueryText(history::QueryOfJob(job)),
            "  statement\n    SELECT *\n    FROM t\n  stages\n    x0 (scan t): 3 of 4 done\n    x1 (sort): 0 of 1 done\n");
}

TEST_F(JobTexts, ForPrograms) {
  const std::string job =
      R"({"id":"job_1764000000_0001","name":"wordcount","user":"ann","queue":"prod","priority":"HIGH","state":"FAILED",)"
      R"("maps":8,"maps_done":2,"reduces":4,"reduces_done":4,"map_progress":0.250000,"reduce_progress":1.000000,"failed_attempts":4,"killed_attempts":0,)"
      R"("running_attempts":0,"output":"/out","submitted_ms":1764000000000,"finished_ms":1764000050200,)"
      R"("failure":"map task 0 failed 4 times")";
  EXPECT_EQ(JobListJson({Failed()}), "[" + job + "}]");
  EXPECT_EQ(JobJson(Failed(), {TwoAttempts()[0]}),
            job + R"(,"counters":{"MAP_INPUT_RECORDS":2000,"MINE":-1},"attempts":[{"id":"attempt_1764000000_0001_m_000000_0",)"
                  R"("state":"FAILED","tracker":"node1","log_url":"http://127.0.1.1:50060/logs/a/stderr","progress":0.000000,)"
                  R"("started_ms":1,"finished_ms":2,"message":"no such word"}]})");
}

TEST_F(JobTexts, TaskTrackers) {
  const std::vector<TrackerStatus> trackers{{"node1", "127.0.1.1", true, false, 2, 1, 3, 0},
                                            {"node2", "127.0.1.2", true, true, 2, 1, 0, 5},
                                            {"node3", "127.0.1.3", false, false, 2, 1, 0, 1}};
  EXPECT_EQ(TrackersText(trackers),
            "TASKTRACKER              STATE     MAP SLOTS REDUCE SLOTS RUNNING FAILED  HOST\n"
            "node1                    alive             2            1       3      0  127.0.1.1\n"
            "node2                    aside             2            1       0      5  127.0.1.2\n"
            "node3                    dead              2            1       0      1  127.0.1.3\n");
  EXPECT_EQ(TrackersJson({trackers[1]}),
            R"([{"name":"node2","host":"127.0.1.2","state":"aside","map_slots":2,"reduce_slots":1,"running":0,"failed":5}])");
}

TEST_F(JobTexts, History) {
  history::JobRecord record = history::ExampleJob({.maps = 2, .reduces = 1});
  record.tasks[1].attempts.push_back({.number = 1,
                                      .outcome = history::Outcome::kFailed,
                                      .tracker = "node2",
                                      .started_ms = 1000,
                                      .finished_ms = 3500,
                                      .message = "no such word"});
  record.job.failed_attempts = 1;
  record.job.counters = {{"MAP_INPUT_RECORDS", 2000}};
  EXPECT_EQ(HistoryText(record, false),
            "job_1764000000_0001  SUCCEEDED  wordcount\n"
            "  user ann, queue prod, priority HIGH, output /out\n"
            "  submitted 2025-11-24 16:00:00, took 30.2 s\n"
            "  waiting 0 us, maps 20.1 s, reduces after them 10.0 s, publishing 100 ms\n"
            "  3 TaskTrackers with 6 map slots and 6 reduce slots\n"
            "  maps         2  median 20.0 s, longest 20.0 s: map 0 on node1\n"
            "  reduces      1  median 10.0 s, longest 10.0 s: reduce 0 on node1\n"
            "  input        2  maps: on its node 2, in its rack 0, farther away 0\n"
            "  attempts: 1 failed, 0 killed\n"
            "  attempt_1764000000_0001_m_000001_1 FAILED on node2 after 2.5 s: no such word\n"
            "  counters\n"
            "  MAP_INPUT_RECORDS  2000\n");
}

TEST_F(JobTexts, Difference) {
  const history::JobRecord before = history::ExampleJob();
  history::JobRecord after = history::ExampleJob({.map_ms = 30'000});
  after.job.id = "job_1764000000_0002";
  after.job.counters["MINE"] = 5;
  after.job.counters["MAP_INPUT_RECORDS"] = 8400;
  EXPECT_EQ(DifferenceText(before, after),
            "                      job_1764000000_0001  job_1764000000_0002\n"
            "                                wordcount            wordcount\n"
            "                                SUCCEEDED            SUCCEEDED\n"
            "all                                50.2 s                 1:10     +40 %\n"
            "waiting                            100 ms               100 ms\n"
            "maps                               40.0 s                 1:00     +50 %\n"
            "reduces after them                 10.0 s               10.0 s\n"
            "publishing                         100 ms               100 ms\n"
            "map: read and Map                  19.5 s               29.5 s     +51 %\n"
            "map: sort and merge                500 ms               500 ms\n"
            "reduce: shuffle                     1.0 s                1.0 s\n"
            "reduce: Reduce                      9.0 s                9.0 s\n"
            "longest map                        20.0 s               30.0 s     +50 %\n"
            "longest reduce                     10.0 s               10.0 s\n"
            "MAP_INPUT_RECORDS                    8000                 8400    +5.0 %\n"
            "MINE                                    0                    5\n");
  EXPECT_TRUE(DifferenceJson(before, before)
                  .starts_with(R"({"jobs":["job_1764000000_0001","job_1764000000_0001"],"times_ms":{"all":[50200,50200],)"));
  EXPECT_TRUE(DifferenceText(before, before).ends_with("\nall counters are equal\n"));
}

TEST_F(JobTexts, Diagnosis) {
  const history::JobSummary job = history::ExampleJob().job;
  EXPECT_EQ(DiagnosisText(job, {}), "job_1764000000_0001 (wordcount) SUCCEEDED after 50.2 s: nothing found\n");
  EXPECT_EQ(DiagnosisText(job, {{"skew", "one is larger", "divide it"}}),
            "job_1764000000_0001 (wordcount) SUCCEEDED after 50.2 s: 1 finding\n"
            "- skew: one is larger\n"
            "  divide it\n");
  EXPECT_EQ(DiagnosisJson(job, {{"skew", "one is larger", "divide it"}}),
            R"({"job":"job_1764000000_0001","findings":[{"kind":"skew","problem":"one is larger","advice":"divide it"}]})");
}

}  // namespace
}  // namespace tusk::mr
