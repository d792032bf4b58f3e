// Snapshots with real DataNodes: what was deleted, cut or written over is read back byte for byte.
#include "tests/integration/dfs/cluster_fixture.h"

namespace tusk::testing {
namespace {

constexpr size_t kSnapshotBlock = 1 << 20;

class SnapshotsOfFiles : public ClusterTest {
 protected:
  SnapshotsOfFiles() {
    StartCluster();
    EXPECT_TRUE(fs().Mkdirs("/d").ok());
    EXPECT_TRUE(fs().AllowSnapshots("/d", true).ok());
  }
  void Take(const std::string& name) {
    const auto made = fs().CreateSnapshot("/d", name);
    ASSERT_TRUE(made.ok()) << made.status();
    EXPECT_EQ(*made, "/d/.snapshot/" + name);
  }
  void AppendTo(const std::string& path, const std::string& bytes) {
    auto out = fs().Append(path);
    ASSERT_TRUE(out.ok()) << out.status();
    ASSERT_TRUE((*out)->Write(bytes).ok());
    const Status closed = (*out)->Close();
    ASSERT_TRUE(closed.ok()) << closed;
  }
  uint64_t StoredReplicas() {
    uint64_t replicas = 0;
    const auto report = cluster_->admin().Report();
    if (!report.ok()) return UINT64_MAX;
    for (const dfs::NodeReport& node : report->nodes) replicas += node.blocks;
    return replicas;
  }
};

TEST_F(SnapshotsOfFiles, KeepTheBytesOfWhatIsDeletedCutAndOverwritten) {
  const std::string large = Content(1, 2 * kSnapshotBlock + 12'345), small = Content(2, 30'000),
                    old = Content(3, kSnapshotBlock / 2);
  Write("/d/large", large);
  Write("/d/small", small);
  Write("/d/old", old);
  Take("s1");
  ASSERT_TRUE(fs().Delete("/d/large", false).ok());
  ASSERT_TRUE(fs().Truncate("/d/small", 20'001).ok());
  const std::string more = Content(4, 50'000);
  AppendTo("/d/small", more);
  ASSERT_TRUE(fs().Delete("/d/old", false).ok());
  Write("/d/old", "new");
  const auto check = [&] {
    ASSERT_TRUE(Read("/d/.snapshot/s1/large") == large);
    ASSERT_TRUE(Read("/d/.snapshot/s1/small") == small);
    ASSERT_TRUE(Read("/d/.snapshot/s1/old") == old);
    ASSERT_TRUE(Read("/d/small") == small.substr(0, 20'001) + more);
    ASSERT_EQ(Read("/d/old"), "new");
  };
  check();
  // The file has a part of a replica: its checksum is of that part.
  Write("/d/copy", small.substr(0, 20'001) + more);
  EXPECT_EQ(fs().Checksum("/d/small")->crc32c, fs().Checksum("/d/copy")->crc32c);
  ASSERT_TRUE(cluster_->RestartNameNode().ok());
  ASSERT_TRUE(cluster_->AwaitReady().ok());
  ASSERT_TRUE(Eventually([&] { return HasReplicas("/d/.snapshot/s1/large", 3) && HasReplicas("/d/.snapshot/s1/small", 3); }));
  check();

  ASSERT_TRUE(fs().DeleteSnapshot("/d", "s1").ok());
  ASSERT_TRUE(fs().Delete("/d", true).ok());
  EXPECT_TRUE(Eventually([&] { return StoredReplicas() == 0; })) << StoredReplicas() << " replicas are left";
}

TEST_F(SnapshotsOfFiles, HaveAFileThatIsAppendedToUpToItsLastSync) {
  const std::string before = Content(1, 300'000), after = Content(2, 200'000);
  Write("/d/log", before);
  auto out = fs().Append("/d/log");
  ASSERT_TRUE(out.ok()) << out.status();
  ASSERT_TRUE((*out)->Write(after).ok());
  ASSERT_TRUE((*out)->Sync().ok());
  Take("s1");
  ASSERT_TRUE(Read("/d/.snapshot/s1/log") == before + after) << "while it is written";
  ASSERT_TRUE((*out)->Write("the end").ok());
  ASSERT_TRUE((*out)->Close().ok());
  ASSERT_TRUE(Read("/d/.snapshot/s1/log") == before + after);
  ASSERT_TRUE(Read("/d/log") == before + after + "the end");
  ASSERT_TRUE(fs().Delete("/d/log", false).ok());
  ASSERT_TRUE(Read("/d/.snapshot/s1/log") == before + after);
}

TEST_F(SnapshotsOfFiles, SurviveTheDeletionOfAFileInTheMiddleOfAnAppend) {
  const std::string before = Content(1, 300'000);
  Write("/d/log", before);
  auto out = fs().Append("/d/log");
  ASSERT_TRUE(out.ok()) << out.status();
  ASSERT_TRUE((*out)->Write(Content(2, 100'000)).ok());
  ASSERT_TRUE((*out)->Flush().ok());
  Take("s1");
  ASSERT_TRUE(fs().Delete("/d/log", false).ok());
  // Its last block is closed by the NameNode and the DataNodes.
  ASSERT_TRUE(Eventually([&] { return HasReplicas("/d/.snapshot/s1/log", 3) && cluster_->admin().Report()->open_files == 0; }));
  ASSERT_TRUE(Read("/d/.snapshot/s1/log") == before);
  out->reset();
}

}  // namespace
}  // namespace tusk::testing
