#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cluster/console/daemons/directory.h"
#include "cluster/console/daemons/forward.h"
#include "cluster/console/daemons/health.h"
#include "cluster/console/web/frame.h"
#include "common/http/page_frame.h"
#include "common/http/url.h"

namespace tusk::console {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

const std::vector<Daemon> kTwoNameNodes = {{"namenode1", "namenode1", "namenode", {"10.0.0.1", 9870}, false},
                                           {"namenode2", "namenode2", "namenode", {"10.0.0.2", 9870}, true}};

TEST(DaemonDirectory, PutsTheActiveMasterFirstAndKnowsNoOtherAddress) {
  ASSERT_EQ(SelectDaemons(kTwoNameNodes, "namenode").size(), 2u);
  EXPECT_EQ(SelectDaemons(kTwoNameNodes, "namenode")[0].name, "namenode2");
  EXPECT_EQ(SelectDaemons(kTwoNameNodes, "10.0.0.1:9870").at(0).name, "namenode1");
  for (const char* key : {"10.0.0.1:22", "10.0.0.3:9870", "10.0.0.1", ""})
    EXPECT_TRUE(SelectDaemons(kTwoNameNodes, key).empty()) << key;
}

TEST(DaemonDirectory, AsksTheClusterAtMostOnceASecondForUnknownDaemons) {
  SimulatedClock clock;
  int asked = 0;
  const ClusterProbes probes{.find_daemons = [&] { return ++asked, kTwoNameNodes; }, .check = {}, .fetch = {}};
  DaemonDirectory directory(probes, clock);
  for (int i = 0; i < 5; ++i) EXPECT_TRUE(directory.Find("ingest").empty());
  EXPECT_EQ(asked, 1);
  clock.Advance(std::chrono::seconds(1));
  EXPECT_EQ(directory.Find("namenode").size(), 2u);
  EXPECT_EQ(asked, 1);
  EXPECT_TRUE(directory.Find("ingest").empty());
  EXPECT_EQ(asked, 2);
}

TEST(EncodeTarget, GivesTheDaemonThePathAndTheQueryThatTheConsoleGot) {
  const http::Target target{"/webhdfs/v1/a b?#%\r\n+", {{"op", "RENAME"}, {"destination", "/x&user.name=y+"}}};
  const auto parsed = http::ParseTarget(EncodeTarget(target.path, target.query));
  EXPECT_EQ(parsed->path, target.path);
  EXPECT_EQ(parsed->query, target.query);
}

TEST(AdoptPage, ReplacesTheHeaderAndTheLinksButNoText) {
  const std::string text = http::EscapeHtml("<a href=\"http://x/\"></header>");
  const std::string page = AdoptPage(http::FramePage({.title = "<header>"}, "<a href=\"http://n:1/logs/a\">" + text + "</a>"),
                                     "/daemons/jobtracker", "/jobs", {.user = "a\"<b"});
  EXPECT_THAT(page, HasSubstr("<a href=\"/daemons/n:1/logs/a\">" + text + "</a>"));
  EXPECT_THAT(page, HasSubstr("<a href=\"/jobs\" aria-current=page>"));
  EXPECT_THAT(page, HasSubstr("data-user=\"a&quot;&lt;b\""));
  EXPECT_THAT(page, Not(HasSubstr("href=/metrics")));
  EXPECT_EQ(AdoptPage("no job <!doctype html></head><header></header>", "", "", {.user = "ann"}), "");
}

TEST(CheckupJson, HidesFromOtherUsersWhatMayQuoteTheirData) {
  const Checkup checkup{.findings = {{"warning", "job-failed", "the job a", "failed", "the secret row", ""},
                                     {"critical", "daemon-down", "ingest", "does not answer", "", ""}},
                        .daemons = {}};
  EXPECT_THAT(CheckupJson(checkup, true), HasSubstr("the secret row"));
  EXPECT_THAT(CheckupJson(checkup, false), Not(HasSubstr("the secret row")));
  EXPECT_THAT(CheckupJson(checkup, false), HasSubstr("does not answer"));
  EXPECT_THAT(CheckupJson(checkup, false), HasSubstr("\"hidden_findings\":1"));
}

}  // namespace
}  // namespace tusk::console
