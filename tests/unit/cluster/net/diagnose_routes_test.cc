#include "cluster/net/diagnose_routes.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

namespace tusk::cluster {
namespace {

using Kind = ConnectOutcome::Kind;

// Hosts a, b, c, d with a DataNode each; all ways are open.
class Network : public ::testing::Test {
 protected:
  Network() {
    for (const std::string& host : hosts_) {
      Member member{.name = host + "/datanode", .node = host, .role = "datanode", .host = host, .pages = 9864};
      member.ports = {{"pages", 9864}, {"data", 9866}};
      facts_.daemons.push_back({.member = std::move(member)});
    }
    for (std::string from : {"a", "b", "c", "d", kHere}) {
      for (const DaemonFacts& daemon : facts_.daemons) {
        Route route{
            .to = daemon.member.name, .host = daemon.member.host, .found_role = "datanode", .found_name = daemon.member.node};
        for (const MemberPort& port : daemon.member.ports)
          route.ports.push_back({port.use, port.number, {Kind::kOpen, "10.0.0.1", "", 1}});
        if (from != kHere) route.bytes_per_second = 1e9;
        facts_.routes[from].push_back(std::move(route));
      }
    }
  }

  Route& WayOf(const std::string& from, const std::string& to) {
    return *std::ranges::find(facts_.routes.at(from), to, &Route::host);
  }
  void Cut(const std::string& from, const std::string& to) {
    Route& route = WayOf(from, to);
    for (Route::Port& port : route.ports) port.outcome = {Kind::kSilent, "10.0.0.1", "", 0};
    route.found_role = route.found_name = "";
    route.bytes_per_second = 0;
  }
  // "kind subject", sorted.
  std::vector<std::string> Verdict() const {
    std::vector<Finding> findings;
    DiagnoseRoutes(facts_, &findings);
    std::vector<std::string> said;
    for (const Finding& finding : findings) said.push_back(finding.kind + " " + finding.subject);
    std::ranges::sort(said);
    return said;
  }
  using Strings = std::vector<std::string>;

  const std::vector<std::string> hosts_{"a", "b", "c", "d"};
  NetFacts facts_;
};

TEST_F(Network, ThatIsWholeHasNoFindings) { EXPECT_EQ(Verdict(), Strings{}); }

TEST_F(Network, TwoThatDoNotReachEachOtherAreAPartition) {
  Cut("a", "b");
  Cut("b", "a");
  EXPECT_EQ(Verdict(), Strings{"partition a and b"});
}

TEST_F(Network, AWayThatLosesPacketsInOneDirectionIsNamedByTheHalfOpenConnections) {
  Cut("a", "b");
  Cut("b", "a");
  facts_.half_open = {{"a", "b"}};  // b's packets came to a
  EXPECT_EQ(Verdict(), Strings{"one-way a to b"});
  facts_.half_open = {{"b", "a"}};
  EXPECT_EQ(Verdict(), Strings{"one-way b to a"});
  facts_.half_open = {{"a", "b"}, {"b", "a"}};  // of an earlier moment: then nothing can be told
  EXPECT_EQ(Verdict(), Strings{"partition a and b"});
}

TEST_F(Network, AFirewallThatLetsConnectionsInFromOneSideOnlyIsOneWay) {
  Cut("a", "b");
  EXPECT_EQ(Verdict(), Strings{"one-way a to b"});
}

TEST_F(Network, AMachineThatNobodyReachesIsNamedOnce) {
  for (const char* other : {"a", "b", "c", kHere}) Cut(other, "d");
  facts_.routes.erase("d");
  facts_.daemons[3].silence = "no answer";
  EXPECT_EQ(Verdict(), Strings{"cut-off d"});
}

TEST_F(Network, AClosedPortIsToldFromADeadDaemon) {
  for (auto& [from, routes] : facts_.routes) WayOf(from, "b").ports[1].outcome.kind = Kind::kRefused;
  std::vector<Finding> findings;
  DiagnoseRoutes(facts_, &findings);
  ASSERT_EQ(findings.size(), 1u);
  EXPECT_EQ(findings[0].subject + " " + findings[0].problem, "b/datanode has a closed port: nothing listens on 9866 (data)");
  for (auto& [from, routes] : facts_.routes) WayOf(from, "b").ports[0].outcome.kind = Kind::kRefused;
  findings.clear();
  DiagnoseRoutes(facts_, &findings);
  ASSERT_EQ(findings.size(), 1u);
  EXPECT_EQ(findings[0].problem, "does not run: nothing listens on its ports 9864 (pages), 9866 (data)");
}

TEST_F(Network, APortThatIsSilentWhileItsMachineAnswersIsFiltered) {
  WayOf("a", "b").ports[1].outcome.kind = Kind::kSilent;
  EXPECT_EQ(Verdict(), Strings{"port-filtered b/datanode"});
}

TEST_F(Network, AnotherDaemonAtAnAddressIsAWrongName) {
  WayOf("c", "b").found_name = "d";
  EXPECT_EQ(Verdict(), Strings{"wrong-name b/datanode"});
  WayOf("c", "b").found_name = "";  // one that takes any free port does not know its name
  EXPECT_EQ(Verdict(), Strings{});
}

TEST_F(Network, ANameWithoutAnAddressIsNoPartition) {
  for (Route::Port& port : WayOf("c", "b").ports) port.outcome = {Kind::kNoSuchHost, "", "", 0};
  EXPECT_EQ(Verdict(), Strings{"no-such-name b"});
}

TEST_F(Network, ALimitedLinkIsNamedByItsMachine) {
  for (const char* from : {"a", "b", "d"}) WayOf(from, "c").bytes_per_second = 1e6;
  EXPECT_EQ(Verdict(), Strings{"slow-link c"});
}

TEST_F(Network, OneSlowWayIsNamedByItsEnds) {
  WayOf("a", "c").bytes_per_second = 1e6;
  EXPECT_EQ(Verdict(), Strings{"slow-link c to a"});
}

TEST_F(Network, AddressesOfOneMachineHaveNoLinkThatCouldBeSlow) {
  for (DaemonFacts& daemon : facts_.daemons) daemon.host.emplace().network = daemon.member.host == "d" ? "other" : "one";
  WayOf("a", "c").bytes_per_second = 1e6;
  WayOf("a", "d").bytes_per_second = 1e6;
  EXPECT_EQ(Verdict(), Strings{"slow-link d to a"});
}

TEST_F(Network, WhereAllMachinesAreBusyNobodyIsAccused) {
  for (auto& [from, routes] : facts_.routes) {
    for (Route& route : routes) route.bytes_per_second /= 200;
  }
  EXPECT_EQ(Verdict(), Strings{"slow-network the network"});
}

TEST_F(Network, AWayThatCarriesNothingLargeHasAnotherCause) {
  for (const char* from : {"a", "b", "d"}) {
    WayOf(from, "c").bytes_per_second = 0;
    WayOf(from, "c").stalled = true;
  }
  EXPECT_EQ(Verdict(), Strings{"large-packets-lost c"});
}

}  // namespace
}  // namespace tusk::cluster
