// The report is in the form that Hadoop's client prints. The constants and the null of a missing counter are Oozie's.
#include "workflow/oozie/counters.h"

#include "tests/unit/workflow/oozie/oozie_rig.h"
#include "workflow/oozie/expression.h"

namespace tusk::flow::oozie {
namespace {

using testing::HasSubstr;

std::string WithCounters(const std::string& expression) {
  Scope scope({});
  scope.functions["c"] = {0, [](const Arguments&) {
                            return Value(ParseCounters("\tMap-Reduce Framework\n\t\tMap input records=10\n\t\tMap output "
                                                       "records=9\n\tcom.shop.Lines\n\t\ta=b=-3\n")
                                             .value());
                          }};
  const Result<std::string> text = Evaluate(expression, scope);
  return text.ok() ? *text : text.status().message();
}

TEST(OozieCounters, AreNumbersUnderBothNamesOfTheirGroup) {
  EXPECT_EQ(WithCounters("${c()['org.apache.hadoop.mapred.Task$Counter']['MAP_INPUT_RECORDS'] gt "
                         "c()['org.apache.hadoop.mapreduce.TaskCounter'].MAP_OUTPUT_RECORDS}"),
            "true");
  EXPECT_EQ(WithCounters("${c()['com.shop.Lines']['a=b']}"), "-3");
  EXPECT_EQ(WithCounters("${c()['com.shop.Lines']['none'] == null and c()['none']['a'] == null}"), "true");
}

using OozieCountersCheck = OozieRig;

TEST_F(OozieCountersCheck, RefusesWhatTheReportCannotGive) {
  source_.files[kCommandsEntry] = "map-reduce=run";
  const auto refusal = [this](const std::string& selection) {
    return Refusal(WorkflowXml("<action name='a'><map-reduce/><ok to='b'/><error to='fail'/></action>" +
                               ShellXml("b", "echo", "end", "fail", "${hadoop:counters('a')" + selection + "}")));
  };
  EXPECT_EQ(refusal("[RECORDS][GROUPS] / 2"), "");
  EXPECT_THAT(refusal("[RECORDS]['CPU_MILLISECONDS']"), HasSubstr("CPU_MILLISECONDS is not supported"));
  EXPECT_THAT(refusal("['FileSystemCounters']['HDFS_BYTES_READ']"), HasSubstr("FileSystemCounters are not supported"));
  EXPECT_THAT(refusal("[RECORDS]"), HasSubstr("only with a group and a name"));
}

}  // namespace
}  // namespace tusk::flow::oozie
