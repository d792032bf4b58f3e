// Storage policies against real DataNodes, each with a folder on a disk and one that is said to be an SSD.
#include <filesystem>

#include "tests/integration/dfs/cluster_fixture.h"

namespace tusk::testing {
namespace {

using dfs::StorageType;

class StoragePolicyTest : public ClusterTest {
 protected:
  void SetUp() override {
    StartCluster({.datanodes = 3, .settings = {{"dfs.folder_balance_rate", "0"}}, .storages = {"DISK", "SSD"}});
    ASSERT_TRUE(fs().Mkdirs("/fast").ok());
    ASSERT_TRUE(fs().SetStoragePolicy("/fast", dfs::FindStoragePolicy("ALL_SSD")->id).ok());
  }
  // How many of the replicas of the file's only block the NameNode believes to lie there.
  size_t On(StorageType storage, const std::string& path) {
    const auto file = fs().Locate(path);
    if (!file.ok() || file->blocks.size() != 1) return 0;
    size_t count = 0;
    for (const auto& node : file->blocks[0].locations) count += node.storage == storage ? 1 : 0;
    return count;
  }
  // A file can be closed before its last replica is reported.
  void AwaitReports(const std::string& path) {
    EXPECT_TRUE(
        Eventually([&] { return On(StorageType::kDisk, path) + On(StorageType::kSsd, path) == 3; }, std::chrono::seconds(20)));
  }
  // How many data files of the block there are below the nodes' folders of this type.
  size_t FilesIn(const std::string& type, const std::string& path) {
    const auto file = fs().Locate(path);
    if (!file.ok()) return 0;
    const std::string name = "blk_" + std::to_string(file->blocks.at(0).block.id.value());
    size_t count = 0;
    for (int i = 0; i < cluster_->datanodes(); ++i) {
      std::error_code vanished;
      for (const auto& entry :
           std::filesystem::recursive_directory_iterator(cluster_->datanode_directory(i) + "/" + type, vanished)) {
        count += entry.path().filename() == name ? 1 : 0;
      }
    }
    return count;
  }
};

TEST_F(StoragePolicyTest, FilesLieWhereTheirPolicySays) {
  Write("/plain", Content(1, 300'000));
  Write("/fast/file", Content(2, 300'000));
  Write("/fast/small", "a packed block");
  EXPECT_EQ(FilesIn("DISK", "/plain"), 3u);
  EXPECT_EQ(FilesIn("SSD", "/fast/file"), 3u);
  for (const char* path : {"/plain", "/fast/file", "/fast/small"}) AwaitReports(path);
  EXPECT_EQ(On(StorageType::kDisk, "/plain"), 3u);
  EXPECT_EQ(On(StorageType::kSsd, "/fast/file"), 3u);
  EXPECT_EQ(On(StorageType::kSsd, "/fast/small"), 3u);
  EXPECT_EQ(Read("/fast/file"), Content(2, 300'000));
  EXPECT_EQ(Read("/fast/small"), "a packed block");
}

TEST_F(StoragePolicyTest, SatisfyMovesWhatLiesElsewhere) {
  Write("/file", Content(3, 300'000));
  Write("/small", "a packed block");
  ASSERT_TRUE(fs().Rename("/file", "/fast/file").ok());
  ASSERT_TRUE(fs().Rename("/small", "/fast/small").ok());
  AwaitReports("/fast/file");
  EXPECT_EQ(On(StorageType::kDisk, "/fast/file"), 3u) << "a rename moves no bytes";
  ASSERT_TRUE(fs().SatisfyStoragePolicy("/fast").ok());
  EXPECT_TRUE(Eventually([&] { return On(StorageType::kSsd, "/fast/file") == 3 && On(StorageType::kSsd, "/fast/small") == 3; },
                         std::chrono::seconds(30)));
  EXPECT_TRUE(Eventually([&] { return FilesIn("SSD", "/fast/file") == 3 && FilesIn("DISK", "/fast/file") == 0; },
                         std::chrono::seconds(10)));
  EXPECT_EQ(Read("/fast/file"), Content(3, 300'000));
  EXPECT_EQ(Read("/fast/small"), "a packed block");
}

TEST_F(StoragePolicyTest, ARestartOfAllKnowsTheTypesAgain) {
  Write("/fast/file", Content(4, 300'000));
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(cluster_->RestartDataNode(i).ok());
  ASSERT_TRUE(cluster_->RestartNameNode().ok());
  ASSERT_TRUE(cluster_->AwaitReady().ok());
  EXPECT_TRUE(Eventually([&] { return On(StorageType::kSsd, "/fast/file") == 3; }, std::chrono::seconds(20)));
}

}  // namespace
}  // namespace tusk::testing
