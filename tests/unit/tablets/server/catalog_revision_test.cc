#include "tablets/server/catalog_revision.h"

#include <gmock/gmock.h>

#include "tablets/protocol/backup_marker.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::tablets {
namespace {

// Every znode but the backup's marker exists and is empty. Only the root of the checkpoints remembers its changes.
class RevisedCoordinator final : public coordination::NativeClient {
 public:
  void Change(std::span<const coordination::Operation> operations, Done done) override {
    ++zxid;
    for (const coordination::Operation& operation : operations) {
      if (operation.path != kCheckpointsPath) continue;
      checkpoints.mzxid = zxid;
      ++checkpoints.version;
    }
    done(coordination::Changed());
  }
  Result<coordination::Znode> Get(std::string_view path, std::chrono::milliseconds) override {
    if (path == kBackupMarker && !is_backed_up) return NotFound("no such znode");
    coordination::Znode node;
    if (path == kCheckpointsPath) node.stat = checkpoints;
    return node;
  }
  Result<coordination::Moment> Get(std::span<const std::string>) override { return Internal("unused"); }
  Result<coordination::Listing> Children(std::string_view) override { return Internal("unused"); }
  Result<coordination::Explanation> Why(std::string_view) override { return Internal("unused"); }
  Result<coordination::Followed> Follow(const std::vector<coordination::Place>&, int64_t, std::chrono::milliseconds) override {
    return Internal("unused");
  }
  Status Await(const std::vector<std::string>&, int64_t, std::chrono::milliseconds) override { return Internal("unused"); }
  coordination::SessionId session() const override { return {}; }
  Status Alive() const override { return OkStatus(); }

  int64_t zxid = 8;
  coordination::Stat checkpoints;
  bool is_backed_up = false;
};

class CatalogRevisionTest : public ::testing::Test {
 protected:
  void CommitAndRecord() {
    ASSERT_EQ(catalog_.Commit("tablet", nullptr, {}), OkStatus());
    ASSERT_TRUE(revision_.Record().value());
  }

  RevisedCoordinator coordinator_;
  Catalog catalog_{coordinator_, "me"};
  tusk::testing::FakeFileSystem files_;
  CatalogRevision revision_{catalog_, files_, "/tablets"};
};

TEST_F(CatalogRevisionTest, RefusesAnOlderCatalogUntilTheRecordIsDeleted) {
  CommitAndRecord();
  const coordination::Stat monday = coordinator_.checkpoints;
  CommitAndRecord();
  EXPECT_EQ(revision_.CheckCurrent(), OkStatus());
  coordinator_.checkpoints = monday;
  EXPECT_EQ(revision_.Record().status().code(), Code::kCorruption);
  EXPECT_THAT(revision_.CheckCurrent().message(), ::testing::HasSubstr("`tusk dfs -rm -r /tablets/catalog_revision`"));
  ASSERT_TRUE(files_.Delete("/tablets/catalog_revision", true, dfs::Trash::kSkip).ok());
  EXPECT_EQ(revision_.CheckCurrent(), OkStatus());
}

TEST_F(CatalogRevisionTest, RefusesACatalogThatLacksAChangeOfATable) {
  CommitAndRecord();
  const coordination::Stat monday = coordinator_.checkpoints;
  ASSERT_TRUE(catalog_.UndeleteTable(0, "table").ok());
  ASSERT_TRUE(revision_.Record().value());
  const coordination::Stat tuesday = std::exchange(coordinator_.checkpoints, monday);
  EXPECT_EQ(revision_.CheckCurrent().code(), Code::kCorruption);
  coordinator_.checkpoints = tuesday;
  ASSERT_TRUE(catalog_.ChangeTable("table", [](wire::TableRecord record) -> Result<wire::TableRecord> { return record; }).ok());
  ASSERT_TRUE(revision_.Record().value());
  coordinator_.checkpoints = tuesday;
  EXPECT_EQ(revision_.CheckCurrent().code(), Code::kCorruption);
}

TEST_F(CatalogRevisionTest, RefusesANewCatalogWhateverItsZxid) {
  CommitAndRecord();
  coordinator_.checkpoints = {.mzxid = 1000};
  EXPECT_EQ(revision_.CheckCurrent().code(), Code::kCorruption);
}

TEST_F(CatalogRevisionTest, AcceptsTheCatalogThatABackupHasCopiedBeforeTheFiles) {
  CommitAndRecord();
  coordinator_.is_backed_up = true;
  const coordination::Stat copied = coordinator_.checkpoints;
  ASSERT_EQ(catalog_.Commit("tablet", nullptr, {}), OkStatus());
  EXPECT_FALSE(revision_.Record().value());
  coordinator_.checkpoints = copied;
  EXPECT_EQ(revision_.CheckCurrent(), OkStatus());
}

TEST_F(CatalogRevisionTest, TakesTheHighestOfSeveralRecords) {
  CommitAndRecord();
  ASSERT_EQ(files_.Mkdirs("/tablets/catalog_revision/10", true), OkStatus());
  EXPECT_EQ(revision_.CheckCurrent().code(), Code::kCorruption);
  CommitAndRecord();
}

}  // namespace
}  // namespace tusk::tablets
