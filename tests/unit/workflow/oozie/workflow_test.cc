// The states of jobs are those of Oozie 5.2.1, or else of its workflow specification.
#include "tests/unit/workflow/oozie/oozie_rig.h"
#include "workflow/oozie/actions.h"

namespace tusk::flow::oozie {
namespace {

using testing::EndsWith;
using testing::HasSubstr;

std::string ForkXml(const std::string& first, const std::string& second) {
  return "<fork name='a'><path start='x'/><path start='y'/></fork>" + first + second + "<join name='join' to='after'/>" +
         ShellXml("after", "true", "end");
}

std::string ActionXml(const std::string& body, const std::string& attributes = "") {
  return "<action name='a' " + attributes + ">" + body + "<ok to='end'/><error to='fail'/></action>";
}

std::string PropertyXml(const std::string& name, const std::string& value) {
  return "<property><name>" + name + "</name><value>" + value + "</value></property>";
}

class OozieWorkflow : public OozieRig {
 protected:
  std::string ScriptOf(const std::string& body, const std::string& before = "") {
    Submit(WorkflowXml(before + ActionXml(body)));
    return scripts_.empty() ? "" : scripts_[0].second;
  }
  void WakeUp() {
    for (const Order& order : std::exchange(sleeping_, {})) scheduler_->StepEnded(order.key, order.id, {}, now_ms_);
    Settle();
  }
};

TEST_F(OozieWorkflow, ARerunOfTheFailedNodesKeepsTheOthers) {
  source_.properties["program"] = "false";
  Submit(WorkflowXml(ShellXml("a", "true", "b") + ShellXml("b", "${program}", "end")));
  EXPECT_EQ(States(), "killed");
  EXPECT_EQ(FirstRun().message, "b failed");
  ASSERT_TRUE(scheduler_->Rerun({"f", 0}, {.failed_steps_only = true, .properties = {{"program", "true"}}}, now_ms_).ok());
  Settle();
  EXPECT_EQ(States(), "succeeded");
  EXPECT_EQ(Executed(), "a b b");
}

TEST_F(OozieWorkflow, AnErrorThatLeadsToTheEndSucceeds) {
  Submit(WorkflowXml(ShellXml("a", "false", "fail", "end")));
  EXPECT_EQ(States(), "succeeded");
}

TEST_F(OozieWorkflow, AKillInAForkStopsEverything) {
  Submit(WorkflowXml(ForkXml(ShellXml("x", "sleep", "join"), ShellXml("y", "false", "join"))));
  EXPECT_EQ(States(), "killed");
  EXPECT_EQ(Executed(), "x y");
}

TEST_F(OozieWorkflow, AnUndefinedVariableFailsWhenItIsReached) {
  Submit(WorkflowXml(ShellXml("a", "true", "b") + ShellXml("b", "echo", "end", "end", "${nope}")));
  EXPECT_EQ(States(), "failed");
  EXPECT_EQ(Executed(), "a");
  EXPECT_THAT(FirstRun().message, HasSubstr("variable [nope] cannot be resolved"));
}

TEST_F(OozieWorkflow, AJoinWaitsForEachPathEvenIfTheyShareAHandler) {
  Submit(WorkflowXml(ForkXml(ShellXml("x", "sleep", "join", "mail"), ShellXml("y", "false", "join", "mail")) +
                     ShellXml("mail", "true", "join")));
  EXPECT_EQ(Executed(), "x y mail");
  WakeUp();
  EXPECT_EQ(Executed(), "x y mail after");
}

TEST_F(OozieWorkflow, AJoinIsNotPassedWhileAPathIsOnItsWayToAKill) {
  Submit(WorkflowXml(ForkXml(ShellXml("x", "true", "join"), ShellXml("y", "false", "join", "mail")) +
                     ShellXml("mail", "sleep", "fail")));
  WakeUp();
  EXPECT_EQ(Executed(), "x y mail");
  EXPECT_EQ(States(), "killed");
}

TEST_F(OozieWorkflow, ADecisionTakesTheFirstTrueCase) {
  paths_ = {"/in/a.txt", "/in/b.txt", "/in/sub/c.txt"};
  Submit(WorkflowXml(
      "<decision name='a'><switch><case to='fail'>${fs:exists('/in/*.csv') or fs:isDir('/in/a.txt')}</case>"
      "<case to='b'> ${fs:exists('hdfs://nn:8020/in/{x,s?b}/*')} </case><case to='fail'>true</case><default "
      "to='end'/></switch></decision>" +
      ShellXml("b", "echo", "end", "fail",
               "${fs:dirSize('/in')} ${fs:dirSize('/none')} ${wf:conf('nope') eq '' ? 'same' : 'other'} ${wf:user()}")));
  EXPECT_EQ(States(), "succeeded");
  EXPECT_THAT(scripts_.at(0).second, EndsWith("'14 -1 other ann'"));
}

TEST_F(OozieWorkflow, ASubWorkflowsKillIsAnErrorOfItsAction) {
  source_.properties["outer"] = "o";
  source_.files["/app/sub/workflow.xml"] =
      WorkflowXml(ForkXml(ShellXml("x", "sleep", "z", "fail", "${outer}${inner}"), ShellXml("y", "${program}", "join")) +
                  ShellXml("z", "true", "join"));
  const std::string xml = WorkflowXml(
      "<action name='a'><sub-workflow><app-path>${wf:appPath()}/sub</app-path><propagate-configuration/><configuration>" +
      PropertyXml("inner", "${outer}i") + "</configuration></sub-workflow><ok to='end'/><error to='b'/></action>" +
      ShellXml("b", "echo", "end", "fail", "${wf:lastErrorNode()}: ${wf:errorMessage('a')}"));
  source_.properties["program"] = "false";
  Submit(xml);
  WakeUp();
  EXPECT_EQ(Executed(), "a.x a.y b");
  EXPECT_THAT(scripts_.at(0).second, EndsWith("sleep ooi"));
  EXPECT_THAT(scripts_.at(2).second, EndsWith("'a: y failed'"));
  EXPECT_EQ(States(), "succeeded");
  ASSERT_TRUE(scheduler_->Rerun({"f", 0}, {.failed_steps_only = true, .properties = {{"program", "true"}}}, now_ms_).ok());
  Settle();
  EXPECT_THAT(Executed(), HasSubstr("a.z"));
  EXPECT_THAT(Executed(), EndsWith("a.after"));
}

TEST_F(OozieWorkflow, TheAppPathIsTheFileOrTheDirectoryThatTheJobNames) {
  source_.files[kAppPathAsGivenEntry] = "";
  source_.main = "/app/workflow.xml";
  for (const std::string given : {"/app", "/app/workflow.xml"}) {
    source_.properties["oozie.wf.application.path"] = given;
    Submit(WorkflowXml(ShellXml("a", "echo", "end", "fail", "${wf:appPath()}")));
    EXPECT_THAT(scripts_.at(0).second, EndsWith("echo " + given));
  }
}

TEST_F(OozieWorkflow, RetriesAfterTheInterval) {
  Submit(WorkflowXml(ActionXml("<shell><exec>false</exec></shell>", "retry-max='1' retry-interval='2'")));
  EXPECT_EQ(States(), "running");
  now_ms_ += 120'000;
  Settle();
  EXPECT_EQ(Executed(), "a a");
  EXPECT_EQ(States(), "killed");
}

TEST_F(OozieWorkflow, ValuesStayWords) {
  source_.properties["v"] = "a'; rm $(x) *";
  EXPECT_THAT(ScriptOf("<shell><exec>echo</exec><argument>${v}</argument></shell>"),
              EndsWith(R"x(exec echo 'a'\''; rm $(x) *')x"));
}

TEST_F(OozieWorkflow, ActionsBecomeCommands) {
  EXPECT_THAT(ScriptOf("<pig><prepare><delete path='hdfs://nn/o/../p'/></prepare><script>s.pig</script><param>A=1</param></pig>"),
              testing::AllOf(testing::StartsWith("tusk oozie prepare delete /p trash\n"),
                             EndsWith("tusk pig -param 'A=1' -file ./s.pig")));
  EXPECT_THAT(ScriptOf("<sqoop><command>sqoop import  --table t</command></sqoop>"), EndsWith("tusk sqoop import --table t"));
  EXPECT_THAT(ScriptOf("<fs><move source='/a' target='/b'/><chmod path='/b' permissions='-rwxr-x---'><recursive/></chmod></fs>"),
              EndsWith("tusk oozie fs move /a /b chmod-tree /b -rwxr-x---"));
  source_.files[kCommandsEntry] = "email=/bin/mailer, java=/bin/runner";
  EXPECT_THAT(ScriptOf("<java><main-class>A</main-class></java>"), EndsWith("exec /bin/runner .action.xml"));
}

TEST_F(OozieWorkflow, AnActionsConfigurationOverridesJobXmlAndGlobal) {
  source_.files["/app/site.xml"] = "<configuration>" + PropertyXml("b", "${1 + 1}") + PropertyXml("c", "2") +
                                   PropertyXml("hive.metastore.uris", "thrift://${system:host}") + "</configuration>";
  EXPECT_THAT(ScriptOf("<hive><job-xml>site.xml</job-xml><configuration>" + PropertyXml("c", "3") +
                           "</configuration><script>s.q</script></hive>",
                       "<global><configuration>" + PropertyXml("a", "1") + PropertyXml("b", "1") + "</configuration></global>"),
              EndsWith("tusk hive --hiveconf 'a=1' --hiveconf 'b=2' --hiveconf 'c=3' -f ./s.q"));
}

TEST_F(OozieWorkflow, RefusesByNameBeforeAnythingRuns) {
  source_.files["/app/workflow.xml"] = WorkflowXml(ActionXml("<sub-workflow><app-path>/app</app-path></sub-workflow>"));
  const std::pair<std::string, std::string> cases[] = {
      {ShellXml("a", "true", "b") + ShellXml("b", "true", "a"), "cycle"},
      {ForkXml(ShellXml("x", "true", "join"), ShellXml("y", "true", "end")), "leads to the end"},
      {ForkXml(ShellXml("x", "true", "y"), ShellXml("y", "true", "join")), "would both run y"},
      {ShellXml("a", "true", "j") + "<join name='j' to='end'/>", "without a fork"},
      {ShellXml("a", "true", "nowhere"), "a leads to nowhere"},
      {ShellXml("a", "true", "end") + ShellXml("a", "true", "end"), "two nodes have the name a"},
      {ShellXml("a", "${hadoop:counters('a')[RECORDS][MAP_IN]}", "end"), "only for <map-reduce> actions"},
      {"<parameters><property><name>p</name></property></parameters>" + ShellXml("a", "true", "end"), "have no value: p"},
      {ActionXml("<spark/>"), "add spark=PROGRAM to the setting scheduler.oozie_commands"},
      {ActionXml("<map-reduce/>"), "<map-reduce> actions in Java"},
      {ActionXml("<shell><exec>x</exec><arg>1</arg></shell>"), "<arg> is not supported in <shell>"},
      {ActionXml("<fs><delete path='hdfs://other/${wf:id()}'/></fs>"), "add hdfs://other to paths.old_cluster_names"},
      {ActionXml("<fs><delete path='s3a://bucket/x'/></fs>"), "s3a:"},
      {ActionXml("<fs><delete path='x'/></fs>"), "must be absolute"},
      {ActionXml("<fs><chmod path='/x' permissions='999'/></fs>"), "999"},
      {ActionXml("<fs/>", "retry-policy='exponential'"), "exponential"},
      {ActionXml("<fs><job-xml>none.xml</job-xml></fs>"), "/app/none.xml does not exist"},
      {ActionXml("<hive><configuration>" + PropertyXml("hive.compat", "0.12") + "</configuration><query/></hive>"),
       "hive.compat"},
      {ActionXml("<sub-workflow><app-path>/app/${wf:id()}</app-path></sub-workflow>"), "depends on the run"},
      {ActionXml("<sub-workflow><app-path>/app</app-path></sub-workflow>"), "call itself"},
  };
  for (const auto& [nodes, expected] : cases) EXPECT_THAT(Refusal(WorkflowXml(nodes)), HasSubstr(expected)) << nodes;
  EXPECT_THAT(Refusal("<!DOCTYPE a [<!ENTITY b 'c'>]><a/>"), HasSubstr("DOCTYPE"));
  EXPECT_THAT(Refusal("<bundle-app/>"), HasSubstr("found <bundle-app>"));
}

TEST(OozieResults, AMoveWithoutItsSourceIsNotRetried) {
  StepResult result{.state = StepState::kFailed, .error_code = "106"};
  InterpretAction("fs", &result);
  EXPECT_EQ(result.error_code, "FS006");
  EXPECT_FALSE(result.may_retry);
}

}  // namespace
}  // namespace tusk::flow::oozie
