// What operators look with, on a real cluster: doctor, logs, trace, support-bundle and net.
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>

#include "common/text/json_fields.h"
#include "tests/harness/eventually.h"
#include "tests/harness/process_cluster.h"

namespace tusk::testing {
namespace {

constexpr const char* kTraceparent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

class OperatorsView : public ::testing::Test {
 protected:
  static void SetUpTestSuite() {
    auto started = ProcessCluster::Start({.nodes = 3, .settings = {{"coordination.secret", "hunter2"}}});
    ASSERT_TRUE(started.ok()) << started.status();
    cluster_ = std::move(*started);
  }
  static void TearDownTestSuite() { cluster_.reset(); }
  void SetUp() override { ASSERT_NE(cluster_, nullptr); }

  static std::string Output(const std::vector<std::string>& arguments, int code = 0) {
    const auto run = cluster_->Run("tusk", arguments);
    EXPECT_EQ(run.exit_code, code) << arguments[0] << "\n" << run.output;
    return run.output;
  }
  // "kind subject" of what is wrong; the disk of the machine that runs the tests may be full, and its ports used by other tests.
  static std::vector<std::string> Findings() {
    const auto document = text::ParseJson(cluster_->Run("tusk", {"doctor", "--json"}).output);
    std::vector<std::string> findings;
    for (const auto& entry : text::ListOf(text::ObjectOf(&document), "findings")) {
      const auto& finding = text::ObjectOf(&entry);
      const std::string kind = text::TextOf(finding, "kind");
      if (text::TextOf(finding, "weight") == "advice" || kind == "space" || kind == "node-full" || kind == "time-wait") continue;
      findings.push_back(kind + " " + text::TextOf(finding, "subject"));
    }
    return findings;
  }
  using Strings = std::vector<std::string>;

  static inline std::unique_ptr<ProcessCluster> cluster_;
};

bool Has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

TEST_F(OperatorsView, TheDoctorNamesAKilledDaemonUntilItIsBack) {
  EXPECT_TRUE(Eventually([] { return Findings().empty(); }));
  ASSERT_TRUE(cluster_->Kill("node2/tasktracker").ok());
  EXPECT_EQ(Findings(), Strings{"daemon-down node2/tasktracker"});
  EXPECT_TRUE(Has(Output({"net", "check"}, 4), "node2/tasktracker does not run"));
  // What it said last is there without it.
  EXPECT_TRUE(Has(Output({"logs", "node2/tasktracker"}), "TaskTracker node2 answers"));
  ASSERT_TRUE(cluster_->Restart("node2/tasktracker").ok());
  EXPECT_TRUE(Eventually([] { return Findings().empty(); }));
}

TEST_F(OperatorsView, ATraceLeadsFromTheNameNodeToEveryReplica) {
  const std::string file = cluster_->directory() + "/file";
  std::ofstream(file) << std::string(100'000, 'x');
  ::setenv("TRACEPARENT", kTraceparent, 1);
  Output({"dfs", "-put", file, "/traced"});
  ::unsetenv("TRACEPARENT");
  const std::string trace = Output({"trace", kTraceparent});
  for (const char* part : {"namenode  create", "node1/datanode  write blk_", "node2/datanode  write", "node3/datanode  write"}) {
    EXPECT_TRUE(Has(trace, part)) << part << "\n" << trace;
  }
  EXPECT_TRUE(Has(Output({"trace", "0123456789abcdef0123456789abcdef"}, 1), "no daemon remembers"));
  Output({"trace", "nonsense"}, 2);
}

TEST_F(OperatorsView, TheSupportBundleHasNoSecrets) {
  const std::string bundle = cluster_->directory() + "/bundle.tar.gz", folder = cluster_->directory() + "/unpacked";
  Output({"support-bundle", "-o", bundle});
  const std::string unpack = "mkdir " + folder + " && tar -xzf " + bundle + " -C " + folder;
  ASSERT_EQ(std::system(unpack.c_str()), 0);  // NOLINT: paths of our own
  EXPECT_NE(std::system(("grep -rq hunter2 " + folder).c_str()), 0);
  EXPECT_EQ(std::system(("grep -rq 'coordination.secret = (hidden)' " + folder).c_str()), 0);
  EXPECT_EQ(std::system(("grep -q tusk_ " + folder + "/*/daemons/node3-datanode/metrics").c_str()), 0);
}

TEST_F(OperatorsView, KernelSettingsAreWrittenAndTakenBack) {
  const std::string folder = cluster_->directory();
  const auto tuned = cluster_->Run("tusk", {"net", "tune", "--write", "--folder", folder});
  EXPECT_EQ(tuned.exit_code, 0) << tuned.output;
  const bool written = Has(tuned.output, "wrote " + folder + "/60-tusk.conf");
  EXPECT_EQ(std::ifstream(folder + "/60-tusk.conf").good(), written) << tuned.output;
  if (written) {
    EXPECT_TRUE(Has(Output({"net", "tune", "--write", "--folder", folder}, 1), "is there already"));
  }
  Output({"net", "tune", "--undo", "--folder", folder});
  EXPECT_FALSE(std::ifstream(folder + "/60-tusk.conf").good());
}

}  // namespace
}  // namespace tusk::testing
