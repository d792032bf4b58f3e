// On October 27, 2024, Berlin's clocks showed 02:00 at 00:00 and at 01:00 UTC.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "workflow/toml/toml_flow.h"

namespace tusk::flow {
namespace {

Result<Action> ResolveInAutumn(const std::string& step, const std::string& utc, const std::string& schedule = "0 * * * *") {
  const std::string text = (schedule.empty() ? "" : "schedule = '" + schedule + "'\n") +
                           "zone = 'Europe/Berlin'\nparameters.out = '/o/${hour}'\n[step.a]\n" + step;
  const FlowPtr flow = ReadTomlFlow({.format = "toml", .main = "f.toml", .files = {{"f.toml", text}}}).value();
  const Run run{.time_s = ParseTime("2024-10-27T" + utc, *Zone::Utc())->begin_s};
  return flow->Resolve(0, {.run = &run});
}

std::string StepThatMakes(const std::string& path) { return "run = 'true'\nmakes = '" + path + "'"; }

TEST(RepeatedHour, OnlyTheFirstRunMayWriteToItsName) {
  const std::string steps[] = {StepThatMakes("/o/${hour}"),
                               StepThatMakes("/o/${minute}"),
                               StepThatMakes("/o/${day}/${time:%H}"),
                               StepThatMakes("/o/${time:%T}"),
                               StepThatMakes("${out}"),
                               "hive = 'INSERT OVERWRITE TABLE t PARTITION (h = ${hour}) SELECT 1'",
                               "sql = 'DELETE FROM t WHERE h = ${hour}'",
                               "sql = 'DELETE FROM t WHERE h = ${hour}; INSERT INTO t VALUES (${hour}, ${time})'",
                               "hive = 'INSERT OVERWRITE TABLE t PARTITION (h = ${hour}) SELECT ${time}'",
                               "pig = 'rmf ${out}'",
                               "import = ['--delete-target-dir', '--target-dir', '${out}']"};
  for (const std::string& step : steps) {
    EXPECT_EQ(ResolveInAutumn(step, "00:00").status(), OkStatus()) << step;
    EXPECT_THAT(ResolveInAutumn(step, "01:00").status().message(), testing::HasSubstr("the run at 2024-10-27T02:00+02:00"))
        << step;
    EXPECT_EQ(ResolveInAutumn(step, "02:00").status(), OkStatus()) << step;
  }
}

TEST(RepeatedHour, IsFoundWithOffsetsAndOtherSchedules) {
  EXPECT_TRUE(ResolveInAutumn(StepThatMakes("/o/${hour-5}"), "05:00").ok());
  EXPECT_FALSE(ResolveInAutumn(StepThatMakes("/o/${hour-5}"), "06:00").ok());
  EXPECT_TRUE(ResolveInAutumn(StepThatMakes("${out}"), "00:45", "*/15 * * * *").ok());
  EXPECT_FALSE(ResolveInAutumn(StepThatMakes("${out}"), "01:45", "*/15 * * * *").ok());
  EXPECT_FALSE(ResolveInAutumn(StepThatMakes("${out}"), "01:00", "").ok());
}

TEST(RepeatedHour, LeavesStepsAloneThatReplaceNoOtherHour) {
  for (const char* const path : {"/latest", "/o/${day}", "/o/${time:%F}", "/o/${time}", "/o/${hour:%s}"})
    EXPECT_EQ(ResolveInAutumn(StepThatMakes(path), "01:00").status(), OkStatus()) << path;
  EXPECT_TRUE(ResolveInAutumn(StepThatMakes("/o/${hour-1}"), "02:00", "0 3 * * *").ok());
  EXPECT_TRUE(ResolveInAutumn("sql = 'DELETE FROM t WHERE at = ${time}; INSERT INTO t VALUES (${hour}, ${time})'", "01:00").ok());
  EXPECT_TRUE(ResolveInAutumn("run = 'echo ${hour}'", "01:00").ok());
}

TEST(RepeatedHour, IsFollowedThroughTheOutputsOfSteps) {
  const std::string steps =
      StepThatMakes("/o/${step.b.h}") + "\nafter = 'b'\n[step.b]\nafter = 'c'\nrun = 'echo h=${step.c.h}'\n[step.c]\n";
  for (const char* const source : {"run = 'echo h=${hour}'", "run = 'echo h=$H'\nenv.H = '${hour}'"}) {
    EXPECT_EQ(ResolveInAutumn(steps + source, "00:00").status(), OkStatus());
    EXPECT_THAT(ResolveInAutumn(steps + source, "01:00").status().message(), testing::HasSubstr("repeats an hour"));
  }
  EXPECT_EQ(ResolveInAutumn(steps + "run = 'echo h=${hour:%H%z}'", "01:00").status(), OkStatus());
}

TEST(RepeatedHour, HasTwoNamesWithTheOffset) {
  EXPECT_THAT(ResolveInAutumn(StepThatMakes("/${hour:%H%z}"), "00:00")->makes, testing::ElementsAre("/02+0200"));
  EXPECT_THAT(ResolveInAutumn(StepThatMakes("/${hour:%H%z}"), "01:00")->makes, testing::ElementsAre("/02+0100"));
}

}  // namespace
}  // namespace tusk::flow
