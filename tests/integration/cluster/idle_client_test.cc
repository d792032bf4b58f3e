// What a long-lived DFS client keeps open. The daemons are other processes, so all descriptors here are the clients'.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "tests/harness/eventually.h"
#include "tests/harness/process_cluster.h"

namespace tusk::testing {
namespace {

// Returns what each descriptor refers to: a path, or a text such as socket:[4711].
std::set<std::string> OpenDescriptors() {
  std::set<std::string> targets;
  for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
    std::error_code was_closed;
    const auto target = std::filesystem::read_symlink(entry, was_closed);
    if (!was_closed) targets.insert(target);
  }
  return targets;
}

TEST(IdleClient, ClosesReplicasAndConnectionsToDataNodes) {
  auto cluster = ProcessCluster::Start({.nodes = 1, .settings = {{"dfs.block_size", "4m"}, {"dfs.replication", "1"}}});
  ASSERT_TRUE(cluster.ok()) << cluster.status();
  auto writer = (*cluster)->Connect();
  auto reader = (*cluster)->Connect();
  ASSERT_TRUE(writer.ok() && reader.ok());
  ASSERT_TRUE((*writer)->Stat("/").ok() && (*reader)->Stat("/").ok());
  const std::set<std::string> before = OpenDescriptors();
  const auto has_no_more = [&] { return std::ranges::includes(before, OpenDescriptors()); };

  const std::string bytes(8 << 20, 'x');
  auto out = (*writer)->Create("/f");
  ASSERT_TRUE(out.ok()) << out.status();
  ASSERT_TRUE((*out)->Write(bytes).ok());
  ASSERT_TRUE((*out)->Close().ok());
  const auto reads_the_file = [&] {
    const auto read = dfs::ReadWholeFile(**reader, "/f", UINT64_MAX);
    return read.ok() && *read == bytes;
  };
  ASSERT_TRUE(reads_the_file());
  const auto is_replica = [&](const std::string& target) { return target.starts_with((*cluster)->directory()); };
  ASSERT_TRUE(std::ranges::any_of(OpenDescriptors(), is_replica));

  EXPECT_TRUE(Eventually(has_no_more, std::chrono::minutes(1))) << ::testing::PrintToString(OpenDescriptors());
  EXPECT_TRUE(reads_the_file());
}

}  // namespace
}  // namespace tusk::testing
