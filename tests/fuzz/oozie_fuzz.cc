// Oozie's files, their expressions, and the words of its command.
#include <glog/logging.h>

#include "common/base/utf8.h"
#include "tests/fuzz/seeds.h"
#include "workflow/oozie/bundle.h"
#include "workflow/oozie/command_line.h"
#include "workflow/oozie/counters.h"
#include "workflow/oozie/expression.h"
#include "workflow/oozie/job_id.h"
#include "workflow/oozie/oozie_flow.h"
#include "workflow/oozie/properties.h"

namespace tusk::fuzz {
namespace {

namespace oozie = flow::oozie;

constexpr const char* kOozieWorkflow = R"x(<workflow-app xmlns="uri:oozie:workflow:1.0" name="w${1}">
<parameters><property><name>p</name><value>/p</value></property></parameters><start to="d"/>
<decision name="d"><switch><case to="f">${fs:exists(p) and 1 lt 2}</case><default to="end"/></switch></decision>
<fork name="f"><path start="a"/><path start="b"/></fork><join name="j" to="c"/>
<action name="a" retry-max="1"><shell><exec>x</exec><file>x#y</file><archive>a.tgz</archive><capture-output/></shell><ok to="j"/><error to="k"/></action>
<action name="b"><fs><move source="${p}" target="hdfs://n/../q"/><chmod path="/a" permissions="750"/></fs><ok to="j"/><error to="j"/></action>
<action name="c"><sub-workflow><app-path>/sub</app-path><propagate-configuration/></sub-workflow><ok to="end"/><error to="k"/></action>
<kill name="k"><message>${wf:actionData('a')['x']}</message></kill><end name="end"/></workflow-app>)x";

constexpr const char* kOozieCoordinator =
    R"x(<coordinator-app name="c" frequency="${coord:days(1)}" start="2024-03-09T08:00Z" end="2025-01-01T00:00Z" timezone="PST">
<controls><timeout>-1</timeout></controls><datasets><dataset name="d" frequency="${coord:months(1)}" initial-instance="2024-01-31T00:00Z"
timezone="GMT+0530"><uri-template>/d/${YEAR}${MONTH}</uri-template></dataset></datasets><input-events><data-in name="i" dataset="d">
<start-instance>${coord:offset(-99, 'DAY')}</start-instance><end-instance>${coord:offset(coord:hoursInDay(0), 'HOUR')}</end-instance></data-in></input-events>
<input-logic><or name="o" min="1"><combine wait="2"><data-in dataset="i"/><data-in dataset="i"/></combine><data-in dataset="i"/></or></input-logic>
<action><workflow><app-path>/app</app-path><configuration><property><name>p</name>
<value>${coord:dataIn('i')}${coord:dataIn('o')}${coord:formatTime(coord:nominalTime(), 'yyyy-ww')}</value></property></configuration></workflow></action></coordinator-app>)x";

constexpr const char* kOozieBundle =
    R"x(<bundle-app name="b"><parameters><property><name>p</name><value>/c</value></property></parameters>
<controls><kick-off-time>2024-01-01T00:00Z</kick-off-time></controls><coordinator name="one"><app-path>${p}</app-path>
<configuration><property><name>q</name><value>${p}/q</value></property></configuration></coordinator>
<coordinator name="two" enabled="${1 gt 2}" critical="false"><app-path>/c</app-path></coordinator></bundle-app>)x";

void CheckOozieFlow(const flow::Flow& read) {
  CHECK(flow::SortSteps(read.steps).ok());
  flow::Run run{.time_s = read.options.start_s.value_or(0)};
  if (const auto next_s = read.NextTime(run.time_s)) CHECK_GT(*next_s, run.time_s);
  for (const flow::Step& step : read.steps) run.steps.push_back({.name = step.name});
  const flow::RunContext context{.flow = "f", .run = &run};
  (void)read.Inputs(context);
  // Without files, every error is the result of its step.
  for (size_t step = 0; step < read.steps.size(); ++step) CHECK(read.Resolve(step, context).ok());
}

void CheckOozieBundle(const std::string& text) {
  oozie::Application application({.main = "/main.xml", .files = {{"/main.xml", text}}});
  auto bundle = oozie::ReadBundle(&application, 1'800'000'000'000);
  if (!bundle.ok()) return;
  CHECK(!bundle->members.empty());
  for (oozie::Bundle::Member& member : bundle->members) {
    CHECK(member.properties.contains(oozie::kCoordinatorPathProperty));
    const auto read =
        flow::ReadOozieFlow({.main = "/c.xml", .files = {{"/c.xml", kOozieCoordinator}}, .properties = member.properties});
    if (read.ok()) member.flow = *read;
  }
  CheckOozieFlow(*oozie::OverviewOf(std::move(*bundle)));
}

void CheckOozieProperties(std::string_view text) {
  const auto properties = oozie::ParseProperties(text);
  if (!properties.ok()) return;
  for (const auto& [name, value] : *properties) CHECK(IsUtf8(name) && IsUtf8(value));
  if (const auto expanded = oozie::ExpandProperties(*properties); expanded.ok()) CHECK_EQ(expanded->size(), properties->size());
}

}  // namespace

std::vector<std::string> Seeds() {
  return {kOozieWorkflow,
          kOozieCoordinator,
          kOozieBundle,
          "\tGroup\n\t\tname=1\n",
          "a = ${b}\\\n  \\u00e9\r\n#c\nb:1",
          R"x(${-n % 3 ge 1.5e1 || !empty 'a\'' ? replaceAll(n, '(1)', '$1x') : appendAll(n, 2 * KB, '0')} \${)x",
          "job -rerun 0000042-240101000000007-oozie-3r1-W@a -action 1,3-5 -Da=b"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const std::string text(View(data, size));
  CheckOozieProperties(text);
  if (const auto counters = oozie::ParseCounters(text); counters.ok()) CHECK_LE(counters->values->size(), text.size() / 3);
  const auto evaluated = oozie::Evaluate(text, oozie::Scope(tusk::flow::Properties{{"n", "10"}}));
  if (text.find("${") == text.npos) CHECK_EQ(evaluated.value(), text);
  if (const auto call = oozie::ParseOozieCall(oozie::SplitList(text, " ")); call.ok()) {
    (void)oozie::ParseJobId(call->subject);
    (void)oozie::IsRunInList({}, oozie::ValueOf(call->flags, "action"), false);
  }
  if (const auto root = oozie::ParseXml(text); root.ok()) {
    const auto read =
        tusk::flow::ReadOozieFlow({.main = "/main.xml", .files = {{"/main.xml", text}, {"/app/workflow.xml", kOozieWorkflow}}});
    if (read.ok()) CheckOozieFlow(**read);
    CheckOozieBundle(text);
  }
  return 0;
}
