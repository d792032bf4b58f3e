#include "workflow/page/pages.h"

#include "tests/unit/workflow/core/rig.h"
#include "workflow/page/flow_metrics.h"
#include "workflow/page/lineage_json.h"
#include "workflow/toml/toml_flow.h"

namespace tusk::flow {
namespace {

using testing::HasSubstr;
using testing::Not;

class FlowPagesTest : public SchedulerRig {
 protected:
  void SetUp() override {
    Add("schedule = '@daily'\nstart = 2024-01-01\nlate_after = '1h'\nstep.a.run = 'true'\n", {.owner = "ann"});
    End(January(1), "a", {.state = StepState::kFailed, .message = "<script>"});
  }
  http::Response Get(const std::string& path, const std::string& viewer, const std::string& format = "html") const {
    http::Request request;
    request.path = path;
    request.query.emplace("format", format);
    return ServeFlows(*scheduler_, request, viewer, now_ms_);
  }
};

TEST_F(FlowPagesTest, ShowMessagesAsText) {
  for (const char* path : {"/flows/f", "/flows/f/2024-01-01", "/flows/f/2024-01-01T09:00+09:00"}) {
    EXPECT_THAT(Get(path, "ann").body, HasSubstr("&lt;script&gt;")) << path;
    EXPECT_THAT(Get(path, "ann").body, Not(HasSubstr("<script>"))) << path;
  }
  EXPECT_THAT(Get("/flows/f/2024-01-01", "", "json").body, HasSubstr(R"("name":"a","state":"failed","tries":1)"));
  EXPECT_EQ(Get("/flows/f/2024-01-02", "").status, 404);
  EXPECT_EQ(Get("/flows/f/soon", "").status, 400);
}

TEST_F(FlowPagesTest, HideTheFlowsOfOtherUsers) {
  EXPECT_THAT(Get("/flows", "ann").body, HasSubstr("/flows/f"));
  EXPECT_THAT(Get("/flows", "bob").body, Not(HasSubstr("/flows/f")));
  EXPECT_EQ(Get("/flows", "bob", "json").body, R"({"flows":[]})");
  EXPECT_EQ(Get("/flows/f", "bob", "json").status, 404);
}

TEST_F(FlowPagesTest, ListManyFlowsInPages) {
  for (int i = 100; i < 300; ++i) Add("step.a.run = 'true'\n", {.name = "g" + std::to_string(i), .owner = "ann"});
  EXPECT_THAT(Get("/flows", "ann").body,
              testing::AllOf(HasSubstr("/flows/g298"), Not(HasSubstr("/flows/g299")), HasSubstr("start=g299")));
  for (const char* parameter : {"start", "q"}) {
    const std::string page = ServeFlows(*scheduler_, {"GET", "/flows", {{parameter, "g299"}}, {}, "", ""}, "ann", now_ms_).body;
    EXPECT_THAT(page, testing::AllOf(HasSubstr("/flows/g299"), Not(HasSubstr("/flows/g298"))));
  }
}

TEST_F(FlowPagesTest, MetricsCountFailedAndLateRunsUntilTheyAreRepaired) {
  observe::Metrics metrics;
  FlowMetrics flow_metrics(&metrics);
  const auto expect = [&](const Scheduler* leader, const std::string& failed, const std::string& late) {
    flow_metrics.Update(leader, now_ms_);
    EXPECT_THAT(metrics.Text(), HasSubstr("tusk_scheduler_failed_runs{flow=\"f\"} " + failed + "\n"));
    EXPECT_THAT(metrics.Text(), HasSubstr("tusk_scheduler_late_runs{flow=\"f\"} " + late + "\n"));
  };
  MoveTo(January(2) + 3599);
  expect(scheduler_.get(), "1", "0");
  MoveTo(January(2) + 3600);
  expect(scheduler_.get(), "1", "1");
  expect(nullptr, "0", "0");
  expect(scheduler_.get(), "1", "1");
  ASSERT_TRUE(scheduler_->Rerun({"f", January(1)}, {}, now_ms_).ok());
  EndAll();
  expect(scheduler_.get(), "0", "0");
}

TEST(LineageWriter, FollowsANewDefinitionAndANewDay) {
  const auto importing = [](const std::string& table) {
    const std::string text = "step.a.run = 'tusk sqoop import --table s --hive-table " + table + "'";
    return FlowConditions{
        {{"f", "ann", ReadTomlFlow({.format = "toml", .main = "f.toml", .files = {{"f.toml", text}}}).value()}}};
  };
  constexpr int64_t kFirstOfFebruaryMs = 1'706'745'600'000;
  LineageWriter writer;
  const FlowConditions fixed = importing("orders"), daily = importing("t${day}");
  EXPECT_THAT(writer.ToJson(fixed, kFirstOfFebruaryMs - 1), HasSubstr("orders"));
  EXPECT_THAT(writer.ToJson(daily, kFirstOfFebruaryMs - 1), HasSubstr("t2024-01-31"));
  EXPECT_THAT(writer.ToJson(daily, kFirstOfFebruaryMs), HasSubstr("t2024-02-01"));
}

}  // namespace
}  // namespace tusk::flow
