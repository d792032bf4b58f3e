#include "cluster/doctor/diagnose.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace tusk::cluster {
namespace {

// Three nodes and both masters, all well.
class Doctor : public ::testing::Test {
 protected:
  Doctor() {
    facts_.local = true;
    facts_.now_ms = 10'000'000'000;
    for (const char* role : {"namenode", "jobtracker"}) Add(role, role, role);
    for (const char* node : {"node1", "node2", "node3"}) {
      for (const char* role : {"datanode", "tasktracker"}) Add(std::string(node) + "/" + role, node, role);
    }
    facts_.statuses["namenode"] = boost::json::parse(R"({"capacity_bytes": 1000, "remaining_bytes": 900, "safe_mode": false,
      "missing": 0, "under_replicated": 0, "corrupt_replicas": 0, "pending_replication": 0, "nodes": [
      {"name": "node1", "live": true, "capacity_bytes": 300, "remaining_bytes": 300, "failed_folders": []},
      {"name": "node2", "live": true, "capacity_bytes": 300, "remaining_bytes": 300, "failed_folders": []},
      {"name": "node3", "live": true, "capacity_bytes": 300, "remaining_bytes": 300, "failed_folders": []}]})");
    facts_.statuses["jobtracker"] = boost::json::parse(R"({"jobs": [], "trackers": [
      {"name": "node1", "state": "alive"}, {"name": "node2", "state": "alive"}, {"name": "node3", "state": "alive"}]})");
  }

  void Add(const std::string& name, const std::string& node, const std::string& role) {
    facts_.daemons.push_back({.member = {.name = name, .node = node, .role = role, .host = node}});
    facts_.daemons.back().host = HostFacts{.role = role, .name = node, .version = "1"};
  }
  DaemonFacts& Daemon(const std::string& name) {
    return *std::ranges::find(facts_.daemons, name, [](const DaemonFacts& one) { return one.member.name; });
  }
  boost::json::object& NameNode() { return facts_.statuses["namenode"].get_object(); }
  boost::json::object& Node(size_t number) { return NameNode()["nodes"].get_array()[number].get_object(); }
  std::vector<std::string> Kinds() const {
    std::vector<std::string> kinds;
    for (const Finding& finding : Diagnose(facts_)) kinds.push_back(finding.kind + " " + finding.subject);
    return kinds;
  }
  using Strings = std::vector<std::string>;

  ClusterFacts facts_;
};

TEST_F(Doctor, FindsNothingWhereAllIsWell) { EXPECT_EQ(Kinds(), Strings{}); }

TEST_F(Doctor, ReportsStripesByHowNearTheyAreToALoss) {
  const auto kinds_of = [this](const char* figures) {
    NameNode()["erasure_coding"] = boost::json::parse(figures);
    return Kinds();
  };
  EXPECT_EQ(kinds_of(R"({"policies": 0, "stripes": 0, "margin": 0, "obstacle": ""})"), Strings{});
  EXPECT_EQ(kinds_of(R"({"policies": 1, "stripes": 9, "margin": 3, "waiting_bytes": 7})"), Strings{});
  ASSERT_EQ(kinds_of(R"({"policies": 1, "stripes": 9, "degraded": 2, "margin": 2})"), Strings{"stripes-degraded 2 stripes"});
  EXPECT_EQ(Diagnose(facts_)[0].problem, "are degraded; the weakest survives 2 more failures");
  EXPECT_EQ(Diagnose(facts_)[0].severity, Finding::Severity::kWarning);
  ASSERT_EQ(kinds_of(R"({"policies": 1, "stripes": 9, "degraded": 1, "margin": 0})"), Strings{"stripes-degraded 1 stripe"});
  EXPECT_EQ(Diagnose(facts_)[0].severity, Finding::Severity::kCritical);
  EXPECT_EQ(kinds_of(R"({"policies": 1, "stripes": 9, "degraded": 2, "lost": 1, "margin": -1})"),
            (Strings{"stripes-lost 1 stripe", "stripes-degraded 2 stripes"}));
  EXPECT_EQ(kinds_of(R"({"policies": 0, "stripes": 9, "margin": 3})"), Strings{"stripes-without-policy 9 stripes"});
  EXPECT_EQ(kinds_of(R"({"policies": 1, "stripes": 9, "margin": 3, "rack_dependent": 2})"),
            Strings{"stripes-depend-on-rack 2 stripes"});
}

TEST_F(Doctor, SaysWhyFilesStayReplicated) {
  NameNode()["erasure_coding"] = boost::json::parse(R"({"policies": 1, "waiting_bytes": 2048, "obstacle": "add DataNodes"})");
  ASSERT_EQ(Kinds(), Strings{"encoding-blocked erasure coding"});
  EXPECT_EQ(Diagnose(facts_)[0].cause, "add DataNodes");
}

TEST_F(Doctor, ReportsEachFlowThatFailsOrIsLateOnce) {
  const auto kinds_of = [this](const std::string& line) {
    for (const char* name : {"scheduler1", "scheduler2"})
      facts_.metrics[name] = ParseMetricValues("tusk_scheduler_failed_runs{flow=\"fixed\"} 0\n" + line);
    return Kinds();
  };
  EXPECT_EQ(kinds_of(R"(tusk_scheduler_flows{state="active"} 2)"), Strings{});
  EXPECT_EQ(kinds_of(R"(tusk_scheduler_flows{state="unreadable"} 2)"), Strings{"flow-unreadable 2 flows"});
  EXPECT_EQ(kinds_of(R"(tusk_scheduler_late_runs{flow="daily"} 1)"), Strings{"flow-late the flow daily"});
  EXPECT_EQ(kinds_of(R"(tusk_scheduler_failed_runs{flow=""} 1)"), Strings{"flow-fails temporary flows"});
  ASSERT_EQ(kinds_of(R"(tusk_scheduler_failed_runs{flow="daily"} 3)"), Strings{"flow-fails the flow daily"});
  EXPECT_EQ(Diagnose(facts_)[0].problem, "has 3 runs that failed or timed out");
}

class DoctorOfTablets : public Doctor {
 protected:
  DoctorOfTablets() {
    for (const std::string node : {"node1", "node2"}) {
      Add(node + "/tabletserver", node, "tabletserver");
      facts_.statuses[node + "/tabletserver"] = boost::json::object();
    }
  }
  void Report(const std::string& node, const char* status) {
    facts_.statuses[node + "/tabletserver"] = boost::json::parse(status);
  }
};

TEST_F(DoctorOfTablets, ADeadServerIsCriticalOnlyIfNoOtherAnswers) {
  EXPECT_EQ(Kinds(), Strings{});
  Daemon("node1/tabletserver").silence = "refused";
  EXPECT_EQ(Kinds(), Strings{"daemon-down node1/tabletserver"});
  EXPECT_EQ(Diagnose(facts_).at(0).severity, Finding::Severity::kWarning);
  Daemon("node2/tabletserver").silence = "refused";
  EXPECT_EQ(Diagnose(facts_).at(0).severity, Finding::Severity::kCritical);
  EXPECT_EQ(Diagnose(facts_).at(0).problem, "does not answer: no sorted table can be read or written");
}

TEST_F(DoctorOfTablets, UnassignedTabletsAreReportedOnceAndNotFromAnOldView) {
  constexpr char kUnassigned[] =
      R"({"unassigned_tablets": 2, "tables": [{"table": "a", "unassigned": 0}, {"table": "b", "unassigned": 2}]})";
  Report("node1", kUnassigned);
  Report("node2", kUnassigned);
  EXPECT_EQ(Kinds(), Strings{"tablets-unassigned the sorted tables"});
  EXPECT_EQ(Diagnose(facts_).at(0).problem, "have 2 tablets without a server, in b");
  Report("node2", "{}");
  Daemon("node1/tabletserver").not_ready = "no lease";
  EXPECT_EQ(Kinds(), Strings{"not-ready node1/tabletserver"});
}

TEST_F(DoctorOfTablets, TheProblemsOfEachServerAreReportedUnlessTheNameNodeIsDown) {
  Report("node1", R"({"failing_tablets": [{"problem": "a file is missing"}]})");
  Report("node2", R"({"maintenance_problem": "no space", "hot_tablets": [{"table": "t", "hot_row": "k"}]})");
  EXPECT_EQ(Kinds(), (Strings{"tablets-not-open node1/tabletserver", "tablet-maintenance-fails node2/tabletserver",
                              "tablet-hot the sorted table t"}));
  EXPECT_EQ(Diagnose(facts_).at(0).cause, "a file is missing");
  Daemon("namenode").silence = "refused";
  EXPECT_EQ(Kinds(), Strings{"daemon-down namenode"});
}

TEST_F(DoctorOfTablets, AStatusThatCannotBeReadIsNotTakenForHealth) {
  facts_.statuses.erase("node2/tabletserver");
  EXPECT_EQ(Kinds(), Strings{"not-checked the sorted tables"});
}

// The NameNode is namenode2 of three.
class DoctorOfThreeMasters : public Doctor {
 protected:
  DoctorOfThreeMasters() {
    std::erase_if(facts_.daemons, [](const DaemonFacts& daemon) { return daemon.member.role == "namenode"; });
    NameNode()["group"] = boost::json::parse(R"({"role": "active", "address": "b:1", "change_reason": "a:1 handed over",
      "change_time_ms": 0, "problems": [], "members": [{"votes": true}, {"votes": true}, {"votes": true}]})");
    for (const std::string name : {"namenode1", "namenode2", "namenode3"}) {
      Add(name, name, "namenode");
      facts_.statuses[name] = NameNode();
      if (name != "namenode2") facts_.statuses[name].at("group").at("role") = "standby";
    }
  }
  void Lose(const std::string& name) {
    Daemon(name).silence = "connection refused";
    facts_.statuses.erase(name);
  }
};

TEST_F(DoctorOfThreeMasters, SaysWhoIsActiveAndWhy) {
  EXPECT_EQ(Kinds(), Strings{});
  EXPECT_EQ(DescribeLeaders(facts_), "The active NameNode is b:1, since 1970-01-01 00:00:00 UTC: a:1 handed over\n");
}

TEST_F(DoctorOfThreeMasters, ALostStandbyIsAWarningAndALostMajorityIsCritical) {
  Lose("namenode1");
  ASSERT_EQ(Kinds(), Strings{"daemon-down namenode1"});
  EXPECT_EQ(Diagnose(facts_)[0].severity, Finding::Severity::kWarning);
  Lose("namenode2");
  facts_.statuses.erase("namenode");
  Daemon("node1/datanode").not_ready = "no NameNode is active";
  ASSERT_EQ(Kinds(), (Strings{"no-active-master the NameNodes", "daemon-down namenode1", "daemon-down namenode2"}));
  EXPECT_NE(Diagnose(facts_)[0].command.find("-forceRecovery namenode3"), std::string::npos);
}

TEST_F(DoctorOfThreeMasters, ReportsAProblemThatSeveralMastersSeeOnce) {
  for (const char* name : {"namenode1", "namenode3"})
    facts_.statuses[name].at("group").at("problems") = boost::json::array{"a clock"};
  EXPECT_EQ(Kinds(), Strings{"master-group namenode1"});
}

TEST_F(Doctor, SaysToWhomTheClusterIsOpen) {
  for (DaemonFacts& daemon : facts_.daemons) {
    daemon.host->trusted_accounts = "ann,@tusk";
    daemon.host->trusted_networks = "10.0.0.0/24";
    daemon.host = ParseHostFacts(ToJson(*daemon.host));
  }
  ASSERT_EQ(Kinds(), (Strings{"open-to-accounts the cluster", "open-to-networks the cluster"}));
  EXPECT_EQ(Diagnose(facts_)[0].problem, "is open to the local accounts ann,@tusk");
  EXPECT_EQ(Diagnose(facts_)[1].problem, "is open to everybody in 10.0.0.0/24");
  EXPECT_FALSE(AnyWrong(Diagnose(facts_)));
}

TEST_F(Doctor, NamesTheDaemonsThatAreOpenIfTheOthersAreNot) {
  Daemon("namenode").host->trusted_networks = "0.0.0.0/0";
  for (const char* name : {"node1/datanode", "node2/datanode"}) Daemon(name).host->trusted_networks = "10.0.0.0/24";
  ASSERT_EQ(Kinds(), (Strings{"open-to-networks namenode", "open-to-networks node1/datanode and 1 other daemon"}));
  EXPECT_EQ(Diagnose(facts_)[0].problem, "is open to everybody in 0.0.0.0/0");
  EXPECT_EQ(Diagnose(facts_)[1].problem, "are open to everybody in 10.0.0.0/24");
}

TEST_F(Doctor, ReportsRefusedCredentialsOnceForAllDaemons) {
  facts_.statuses.clear();
  for (DaemonFacts& daemon : facts_.daemons) {
    daemon.host.reset();
    daemon.host_failure = Status(Code::kPermissionDenied, "the token has expired");
  }
  ASSERT_EQ(Kinds(), Strings{"access-refused namenode and 7 other daemons"});
  EXPECT_EQ(Diagnose(facts_)[0].cause, "the token has expired");
  EXPECT_TRUE(AnyWrong(Diagnose(facts_)));
  Daemon("namenode").not_ready = "in safe mode";
  EXPECT_EQ(Kinds().back(), "safe-mode namenode");
}

TEST_F(Doctor, IsNotHealthyIfAnySingleFactIsMissing) {
  const ClusterFacts complete = facts_;
  for (const auto& [role, status] : complete.statuses) {
    facts_ = complete;
    facts_.statuses.erase(role);
    EXPECT_TRUE(AnyWrong(Diagnose(facts_))) << role;
    EXPECT_EQ(Diagnose(facts_).at(0).kind, "not-checked") << role;
  }
  for (const DaemonFacts& daemon : complete.daemons) {
    facts_ = complete;
    Daemon(daemon.member.name).host.reset();
    EXPECT_EQ(Kinds(), Strings{"not-checked the clock and limits of " + daemon.member.name});
  }
  facts_ = complete;
  facts_.unchecked = {{"the stream alerts", "HTTP status 403"}};
  EXPECT_EQ(Kinds(), Strings{"not-checked the stream alerts"});
}

TEST_F(Doctor, WarnsThirtyDaysBeforeACertificateExpiresAndIsCriticalAtSeven) {
  const auto expire_in_days = [&](int64_t days) {
    const std::string seconds = std::to_string(facts_.now_ms / 1000 + days * 86'400);
    facts_.metrics["namenode"] = facts_.metrics["node1/datanode"] = ParseMetricValues(
        "# HELP tusk_certificate_expiry_timestamp_seconds In 1\ntusk_certificate_expiry_timestamp_seconds{of=\"a b\"} " +
        seconds + "\ntusk_certificate_expiry_timestamp_seconds{of=\"authority\"} 9e+09\n");
    return Diagnose(facts_);
  };
  EXPECT_TRUE(expire_in_days(30).empty());
  EXPECT_EQ(expire_in_days(29).at(0).severity, Finding::Severity::kWarning);
  EXPECT_EQ(Kinds(), Strings{"certificate-expires a certificate of namenode and 1 other daemon"});
  EXPECT_EQ(expire_in_days(6).at(0).severity, Finding::Severity::kCritical);
  EXPECT_EQ(expire_in_days(-1).at(0).problem, "expired at 1970-04-25 17:46 UTC");
}

TEST_F(Doctor, ReportsAFullMetadataDiskInsteadOfTheSafeModeThatItCauses) {
  NameNode()["safe_mode"] = NameNode()["metadata_disk_full"] = true;
  NameNode()["metadata_disk_reason"] = "/name has 1 M left";
  Daemon("namenode").not_ready = "in safe mode: /name has 1 M left";
  ASSERT_EQ(Kinds(), Strings{"metadata-disk-full namenode"});
  EXPECT_EQ(Diagnose(facts_)[0].cause, "/name has 1 M left");
}

TEST_F(Doctor, ReportsAnInvalidatedSqlWorkerForAnHour) {
  facts_.statuses["sqlgateway"] = boost::json::object{{"last_worker_invalidated_ms", facts_.now_ms - 3'599'000}};
  EXPECT_EQ(Kinds(), Strings{"sql-worker-invalidated a SQL worker"});
  facts_.now_ms += 2'000;
  EXPECT_EQ(Kinds(), Strings{});
}

TEST_F(Doctor, ReportsSubscriptionsThatFailLagOrRetainLog) {
  const auto kinds_of = [this](const std::string& subscription) {
    facts_.statuses["sqlgateway"] = boost::json::parse(R"({"subscriptions": [{"name": "shop", )" + subscription + "}]}");
    return Kinds();
  };
  EXPECT_EQ(kinds_of(R"("state": "running", "lag_ms": 60000, "retained_log_bytes": 4294967296)"), Strings{});
  EXPECT_EQ(kinds_of(R"("state": "disabled")"), Strings{});
  EXPECT_EQ(kinds_of(R"("state": "disabled", "retained_log_bytes": 0)"), Strings{"subscription-disabled the subscription shop"});
  EXPECT_EQ(kinds_of(R"("state": "silent")"), Strings{"subscription-fails the subscription shop"});
  EXPECT_EQ(kinds_of(R"("state": "running", "lag_ms": 60001)"), Strings{"subscription-lags the subscription shop"});
  EXPECT_EQ(kinds_of(R"("retained_log_bytes": 4294967297)"), Strings{"subscription-retains-log the subscription shop"});
  ASSERT_EQ(kinds_of(R"("stopped_tables": [{"table": "public.t", "error": "why"}])"),
            Strings{"subscription-table-stopped the table public.t"});
  EXPECT_EQ(Diagnose(facts_)[0].cause, "why");
}

TEST_F(Doctor, NamesADaemonThatWasKilledAndHowToStartIt) {
  Daemon("node2/datanode").silence = "nothing listens there";
  Daemon("node2/datanode").ended = "killed by signal 9 (Killed)";
  const auto findings = Diagnose(facts_);
  ASSERT_EQ(findings.size(), 1u);
  EXPECT_EQ(findings[0].cause, "its process has ended: killed by signal 9 (Killed)");
  EXPECT_EQ(findings[0].command, "tusk cluster restart node2/datanode");
  facts_.local = false;
  EXPECT_EQ(Diagnose(facts_)[0].command, "systemctl restart tusk-datanode    (on node2)");
}

TEST_F(Doctor, SaysWhatStopsWithoutTheIngestServer) {
  Add("ingest", "ingest", "ingest");
  Daemon("ingest").silence = "nothing listens there";
  ASSERT_EQ(Kinds(), Strings{"daemon-down ingest"});
  EXPECT_EQ(Diagnose(facts_)[0].problem, "does not answer: no rows are taken from producers");
}

TEST_F(Doctor, NamesATableWhoseRowsCannotBeMovedUnlessTheNameNodeExplainsIt) {
  facts_.statuses["ingest"] = boost::json::parse(
      R"({"tables": [{"table": "/w/well", "problem": ""}, {"table": "/w/full", "problem": "the quota is used up"}]})");
  ASSERT_EQ(Kinds(), Strings{"rows-not-moved the table /w/full"});
  EXPECT_EQ(Diagnose(facts_)[0].cause, "the quota is used up");
  Daemon("namenode").silence = "nothing listens there";
  facts_.statuses.erase("namenode");
  EXPECT_EQ(Kinds(), Strings{"daemon-down namenode"});
}

TEST_F(Doctor, SaysHowToStartALocalClusterThatWasStopped) {
  facts_.start = "tusk cluster start --dir /tmp/tusk";
  EXPECT_EQ(Kinds(), Strings{});  // whatever lies there: all answer
  for (DaemonFacts& daemon : facts_.daemons) daemon.silence = "nothing listens there";
  ASSERT_EQ(Diagnose(facts_).size(), 1u);
  EXPECT_EQ(Diagnose(facts_)[0].command, "tusk cluster start --dir /tmp/tusk");
}

TEST_F(Doctor, BlamesTheNameNodeAloneForWhatWaitsForIt) {
  Daemon("namenode").silence = "nothing listens there";
  facts_.statuses.erase("namenode");
  for (const char* name : {"node1/datanode", "node2/datanode", "jobtracker"})
    Daemon(name).not_ready = "the NameNode does not answer";
  EXPECT_EQ(Kinds(), Strings{"daemon-down namenode"});
}

TEST_F(Doctor, PutsLostBlocksBeforeMissingReplicas) {
  NameNode()["missing"] = 2;
  NameNode()["under_replicated"] = 5;
  Node(2)["live"] = false;
  Daemon("node3/datanode").silence = "no answer";
  const auto findings = Diagnose(facts_);
  ASSERT_EQ(findings.size(), 3u);
  EXPECT_EQ(findings[0].subject + " " + findings[0].problem, "2 blocks have no live replica: their files cannot be read");
  EXPECT_EQ(findings[0].cause, "the DataNode node3 is gone");
  EXPECT_EQ(findings[1].subject, "3 blocks");
  EXPECT_EQ(findings[2].kind, "daemon-down");
}

TEST_F(Doctor, ExplainsSafeMode) {
  NameNode()["safe_mode"] = true;
  NameNode()["missing"] = 7;  // their DataNodes are still expected
  Daemon("namenode").not_ready = "in safe mode: 3 of 10 blocks are reported";
  const auto findings = Diagnose(facts_);
  ASSERT_EQ(findings.size(), 1u);
  EXPECT_EQ(findings[0].kind, "safe-mode");
  EXPECT_EQ(findings[0].cause, "in safe mode: 3 of 10 blocks are reported");
}

TEST_F(Doctor, ReportsSafeModeThatWaitsForAnOperator) {
  NameNode()["safe_mode"] = NameNode()["awaits_confirmation"] = true;
  NameNode()["unknown_replicas"] = 6;
  NameNode()["safe_mode_reason"] = "put the current directory back, or run forceExit";
  Daemon("namenode").not_ready = "in safe mode";
  ASSERT_EQ(Kinds(), Strings{"older-directory namenode"});
  EXPECT_EQ(Diagnose(facts_)[0].cause, "put the current directory back, or run forceExit");
  NameNode()["safe_mode"] = NameNode()["awaits_confirmation"] = false;
  Daemon("namenode").not_ready = "";
  EXPECT_EQ(Kinds(), Strings{"replicas-unknown 6 replicas"});
  EXPECT_FALSE(AnyWrong(Diagnose(facts_)));
}

TEST_F(Doctor, ReportsClonedAndEmptiedDataNodes) {
  NameNode()["refused_datanodes"] = boost::json::parse(R"([{"name": "node4", "host": "d", "reason": "it is a copy of node1"}])");
  Node(1)["lost_replicas"] = 12;
  ASSERT_EQ(Kinds(), (Strings{"datanode-refused the DataNode node4 at d", "replicas-lost node2"}));
  EXPECT_EQ(Diagnose(facts_)[0].cause, "it is a copy of node1");
}

TEST_F(Doctor, TellsADeadNodeFromOneThatOnlyTheNameNodeDoesNotHear) {
  Node(0)["live"] = false;
  EXPECT_EQ(Kinds(), Strings{"node-unheard node1/datanode"});
}

TEST_F(Doctor, LooksAtSpaceAsAWholeThenAtNodes) {
  Node(1)["remaining_bytes"] = 3;
  EXPECT_EQ(Kinds(), Strings{"node-full node2"});
  NameNode()["remaining_bytes"] = 150;
  EXPECT_EQ(Kinds(), Strings{"space the DFS"});
}

TEST_F(Doctor, NamesAFailedDiskWithItsReason) {
  Node(1)["failed_folders"] = boost::json::parse(R"([{"path": "/data/2", "reason": "Input/output error"}])");
  const auto findings = Diagnose(facts_);
  ASSERT_EQ(findings.size(), 1u);
  EXPECT_EQ(findings[0].problem + ": " + findings[0].cause, "has lost the data folder /data/2: Input/output error");
}

TEST_F(Doctor, NamesJobsThatFailedLately) {
  auto& jobs = facts_.statuses["jobtracker"].get_object()["jobs"].get_array();
  for (int i = 0; i < 5; ++i) {
    jobs.push_back(
        {{"id", "job_" + std::to_string(i)}, {"name", "sort"}, {"state", "FAILED"}, {"finished_ms", facts_.now_ms - 1000}});
  }
  jobs.push_back({{"id", "job_old"}, {"name", "sort"}, {"state", "FAILED"}, {"finished_ms", 5}});
  const auto findings = Diagnose(facts_);
  ASSERT_EQ(findings.size(), 4u);
  EXPECT_EQ(findings[0].command, "tusk job diagnose job_0");
  EXPECT_EQ(findings[3].subject, "2 more jobs");
}

TEST_F(Doctor, SaysWhenNobodyRunsTasks) {
  for (auto& tracker : facts_.statuses["jobtracker"].get_object()["trackers"].get_array()) tracker.get_object()["state"] = "dead";
  EXPECT_EQ(Kinds(), Strings{"no-tasktracker the JobTracker"});
}

TEST_F(Doctor, NamesStreamsThatStandStill) {
  facts_.streams = {{"alerts", "the output /alerts cannot be written"}};
  EXPECT_EQ(Diagnose(facts_).at(0).command, "tusk stream why-stuck alerts");
}

TEST_F(Doctor, WarnsOfManySocketsInTimeWait) {
  facts_.here.port_first = 32768;
  facts_.here.port_last = 60999;
  facts_.here.time_wait = 10'000;
  EXPECT_EQ(Kinds(), Strings{});
  ++facts_.here.time_wait;
  EXPECT_EQ(Kinds(), Strings{"time-wait this machine"});
}

TEST_F(Doctor, LooksAtLimitsOfProcesses) {
  Daemon("node1/datanode").host->file_limit = 1024;
  Daemon("node1/datanode").host->open_files = 100;
  EXPECT_FALSE(AnyWrong(Diagnose(facts_)));
  EXPECT_EQ(Kinds(), Strings{"file-limit node1/datanode"});
  Daemon("node1/datanode").host->open_files = 1000;
  EXPECT_EQ(Diagnose(facts_).at(0).severity, Finding::Severity::kCritical);
}

}  // namespace
}  // namespace tusk::cluster
