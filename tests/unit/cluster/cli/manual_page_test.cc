#include "cluster/cli/manual_page.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::cluster {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST(ManualPage, IsCalledAsTheCommandWithDashes) {
  const ManualPage page = PageOfCommand({.name = "tusk job", .about = "Jobs."}, 1);
  EXPECT_EQ(page.name, "tusk-job");
  EXPECT_THAT(page.text, HasSubstr(".SH NAME\ntusk\\-job \\- Jobs\n"));
}

// A dot or a quote at the begin of a line would be an order to the formatter, a backslash anywhere.
TEST(ManualPage, ShowsTextThatLooksLikeOrdersAsText) {
  const ManualPage page = PageOfCommand(
      {.name = "tusk x", .about = "It", .examples = ".TH evil\n'quoted'", .flags = {{.names = {"-d"}, .help = ".\\d"}}}, 1);
  EXPECT_THAT(page.text, HasSubstr("\\&.TH evil\n\\&'quoted'\n"));
  EXPECT_THAT(page.text, HasSubstr("\n\\&.\\ed\n"));
}

TEST(ManualPage, KeepsExamplesAsTheyAre) {
  const ManualPage page = PageOfCommand({.name = "tusk x", .about = "It", .examples = "Examples:\n  tusk x a\n  tusk x b"}, 1);
  EXPECT_THAT(page.text, HasSubstr("Examples:\n.PP\n.nf\n  tusk x a\n  tusk x b\n.fi\n"));
}

TEST(ManualPage, TellsOfEveryCommandBelow) {
  const cli::CommandTree status{
      .name = "status", .about = "One job", .words = {{.name = "job", .help = "Its id", .required = true}}};
  const ManualPage page = PageOfCommand({.name = "tusk job", .about = "Jobs", .commands = {status}}, 1);
  EXPECT_THAT(page.text, HasSubstr(".SS tusk job status \\fIjob\\fR\nOne job\n"));
}

TEST(ManualPage, SaysThatADaemonNeedsNoneOfItsCommands) {
  const cli::CommandTree command{.name = "tusk x", .about = "It", .commands = {{.name = "retry", .about = "Again"}}};
  EXPECT_THAT(PageOfCommand(command, 8).text, HasSubstr("\\fBtusk x\\fR [\\fICOMMAND\\fR]\n"));
  EXPECT_THAT(PageOfCommand(command, 1).text, HasSubstr("\\fBtusk x\\fR \\fICOMMAND\\fR\n"));
}

TEST(ManualPage, LeavesOutHelpWhichEveryCommandHas) {
  const ManualPage page = PageOfCommand({.name = "tusk x", .about = "It", .flags = {{.names = {"--help", "-h"}}}}, 8);
  EXPECT_THAT(page.text, Not(HasSubstr("help")));
  EXPECT_EQ(page.section, 8);
}

}  // namespace
}  // namespace tusk::cluster
