// The expected values are from "Conditional coordinator input logic" in Oozie's specification, and the order of paths from its source.
#include "tests/unit/workflow/oozie/oozie_rig.h"

namespace tusk::flow::oozie {
namespace {

using testing::HasSubstr;

class OozieInputLogic : public OozieRig {
 protected:
  // The inputs a, b and c each have the instances 01 and 02. The workflow gets the condition with the name x.
  std::string Xml(const std::string& logic, const std::string& function = "current") {
    source_.files["/app/workflow.xml"] = WorkflowXml(ShellXml("a", "echo", "end", "fail", "[${v}]"));
    std::string datasets, events;
    for (const char* const name : {"a", "b", "c"}) {
      datasets.append("<dataset name='").append(name).append("' frequency='1440' initial-instance='2024-01-01T00:00Z' ");
      datasets.append("timezone='UTC'><uri-template>/").append(name).append("/${DAY}</uri-template></dataset>");
      events.append("<data-in name='").append(name).append("' dataset='").append(name).append("'><start-instance>${coord:");
      events.append(function).append("(-1)}</start-instance><end-instance>${coord:").append(function);
      events.append("(0)}</end-instance></data-in>");
    }
    return "<coordinator-app name='c' frequency='1440' timezone='UTC' start='2024-01-02T00:00Z' "
           "end='2024-01-03T00:00Z'><datasets>" +
           datasets + "</datasets><input-events>" + events + "</input-events><input-logic>" + logic +
           "</input-logic><action><workflow><app-path>/app</app-path><configuration><property><name>v</name>"
           "<value>${coord:dataIn('x')}</value></property></configuration></workflow></action></coordinator-app>";
  }

  std::string Chosen() const {
    if (scripts_.empty()) return States();
    const std::string& script = scripts_[0].second;
    return script.substr(script.find('[') + 1, script.find(']') - script.find('[') - 1);
  }
  std::string Chosen(const std::string& logic, const std::vector<std::string>& complete) {
    paths_.clear();
    for (const std::string& instance : complete) paths_.insert("/" + instance + "/_SUCCESS");
    Submit(Xml(logic));
    return Chosen();
  }

  const std::string both_ = "<data-in dataset='a'/><data-in dataset='b'/>";
};

TEST_F(OozieInputLogic, OrTakesTheFirstCompleteInput) {
  const std::string logic = "<or name='x'>" + both_ + "</or>";
  EXPECT_EQ(Chosen(logic, {"a/01", "b/02", "c/01", "c/02"}), "waiting");
  EXPECT_EQ(Chosen(logic, {"a/01", "b/01", "b/02"}), "/b/02,/b/01");
  EXPECT_EQ(Chosen(logic, {"a/01", "a/02", "b/01", "b/02"}), "/a/02,/a/01");
}

TEST_F(OozieInputLogic, AndNeedsAllItsPartsAndMinIsInherited) {
  const std::string logic = "<and name='x' min='1'><or>" + both_ + "</or><data-in dataset='c' min='2'/></and>";
  EXPECT_EQ(Chosen(logic, {"b/01", "c/01"}), "waiting");
  EXPECT_EQ(Chosen(logic, {"b/01", "c/01", "c/02"}), "/c/02,/c/01,/b/01");
  EXPECT_EQ(Chosen("<data-in name='x' dataset='a' min='0'/>", {}), "");
}

TEST_F(OozieInputLogic, CombineFillsTheGapsOfItsFirstInput) {
  const std::string logic = "<combine name='x'>" + both_ + "</combine>";
  EXPECT_EQ(Chosen(logic, {"a/01", "b/01"}), "waiting");
  EXPECT_EQ(Chosen(logic, {"a/01", "b/01", "b/02"}), "/b/02,/a/01");
}

TEST_F(OozieInputLogic, WaitDelaysBothAMinimumAndALaterAlternative) {
  for (const auto& [logic, chosen] :
       {std::pair("<data-in name='x' dataset='a' min='1' wait='10'/>", "/a/01"),
        {"<or name='x'><data-in dataset='a' wait='10'/><data-in dataset='b'/></or>", "/b/02,/b/01"}}) {
    EXPECT_EQ(Chosen(logic, {"a/01", "b/01", "b/02"}), "waiting");
    now_ms_ += 599'999;
    Settle();
    EXPECT_EQ(Chosen(), "waiting");
    now_ms_ += 1;
    Settle();
    EXPECT_EQ(Chosen(), chosen);
    EXPECT_EQ(Chosen(logic, {"a/01", "a/02"}), "/a/02,/a/01");
  }
}

TEST_F(OozieInputLogic, AnUnmetConditionStaysAnExpression) {
  EXPECT_THAT(Chosen("<or><data-in name='x' dataset='a'/><data-in dataset='b'/></or>", {"b/01", "b/02"}),
              HasSubstr("${coord:dataIn("));
}

TEST_F(OozieInputLogic, RefusesWhatCannotBeEvaluated) {
  EXPECT_THAT(Refusal(Xml("<and name='x'><data-in dataset='a'/><data-in dataset='z'/></and>")), HasSubstr("with the name z"));
  EXPECT_THAT(Refusal(Xml("<data-in name='x' dataset='a' min='some'/>")), HasSubstr("min=\"some\""));
  EXPECT_THAT(Refusal(Xml("<combine name='x'><data-in dataset='a'/></combine>")), HasSubstr("two inputs"));
  EXPECT_THAT(Refusal(Xml(both_)), HasSubstr("several conditions"));
  EXPECT_THAT(Refusal(Xml("<data-in name='x' dataset='a'/>", "latest")), HasSubstr("coord:latest"));
}

}  // namespace
}  // namespace tusk::flow::oozie
