#include "sqlgateway/storage/tables/table_log.h"

#include <gtest/gtest.h>

#include "sqlgateway/storage/tables/log_names.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/sqlgateway/storage/tables/example_table.h"

namespace tusk::sql::tables {
namespace {

const std::string kTable = "/warehouse/t";

std::string LogPath(int64_t version) { return LogFolder(kTable) + "/" + CommitName(version); }

class TableLog : public ::testing::Test {
 protected:
  SnapshotPtr Newest(SnapshotPtr known = nullptr) {
    auto snapshot = Latest(fs_, kTable, format_, std::move(known));
    EXPECT_TRUE(snapshot.ok()) << snapshot.status();
    return snapshot.ok() ? *snapshot : nullptr;
  }
  int64_t MustCommit(const Change& change) {
    const auto versions = Commit(fs_, {change}, "commit-" + std::to_string(++commits_), "ann", format_);
    EXPECT_TRUE(versions.ok()) << versions.status();
    return versions.ok() ? versions->front() : -1;
  }
  void MakeTable(int appends) {
    MustCommit(Creation(kTable));
    for (int i = 1; i <= appends; ++i) {
      fs_.SetNow(kStart + i * 1000);
      MustCommit(Appending(kTable, Newest(), "f" + std::to_string(i)));
    }
  }

  static constexpr int64_t kStart = 1'700'000'000'000;
  testing::FakeFileSystem fs_;
  CheckpointFormat format_ = TextCheckpoints(fs_);
  int commits_ = 0;
};

TEST_F(TableLog, IsReadAsItWasWritten) {
  MakeTable(2);
  const SnapshotPtr snapshot = Newest();
  EXPECT_EQ(snapshot->version, 2);
  EXPECT_EQ(snapshot->metadata, TwoColumns());
  EXPECT_EQ(snapshot->protocol, (Protocol{1, 2}));
  EXPECT_EQ(snapshot->files, (std::vector<DataFile>{File("f1"), File("f2")}));
  EXPECT_EQ(snapshot->time_ms, kStart + 2000);
}

TEST_F(TableLog, IsNotThereWithoutAFolderOrAVersion) {
  EXPECT_EQ(Latest(fs_, kTable, format_).status().code(), Code::kNotFound);
  fs_.Put(LogFolder(kTable) + "/note", "x");
  EXPECT_EQ(Latest(fs_, kTable, format_).status().code(), Code::kNotFound);
}

TEST_F(TableLog, CostsOneRequestWhenNothingIsNew) {
  MakeTable(12);
  const SnapshotPtr known = Newest();
  int requests = 0;
  fs_.SetFault([&](std::string_view, const std::string&) {
    ++requests;
    return OkStatus();
  });
  EXPECT_EQ(Newest(known), known);
  EXPECT_EQ(requests, 1);
}

TEST_F(TableLog, ReadsOnlyWhatIsNew) {
  MakeTable(3);
  const SnapshotPtr known = Newest();
  MustCommit(Removing(kTable, known, "f2"));
  MustCommit(Appending(kTable, known, "f0"));
  std::vector<std::string> opened;
  fs_.SetFault([&](std::string_view operation, const std::string& path) {
    if (operation == "open") opened.push_back(path);
    return OkStatus();
  });
  const SnapshotPtr next = Newest(known);
  EXPECT_EQ(Paths(*next), (std::vector<std::string>{"f0", "f1", "f3"}));
  EXPECT_EQ(opened, (std::vector<std::string>{LogPath(4), LogPath(5)}));
  EXPECT_EQ(Paths(*known), (std::vector<std::string>{"f1", "f2", "f3"}));
}

TEST_F(TableLog, NoticesThatTheTableWasMadeAnew) {
  MakeTable(3);
  const SnapshotPtr known = Newest();
  ASSERT_TRUE(fs_.FileSystem::Delete(kTable, true).ok());
  EXPECT_EQ(Latest(fs_, kTable, format_, known).status().code(), Code::kNotFound);
  MakeTable(1);
  EXPECT_EQ(Newest(known)->version, 1);
  MustCommit(Appending(kTable, Newest(), "g2"));
  MustCommit(Appending(kTable, Newest(), "g3"));
  EXPECT_EQ(Paths(*Newest(known)), (std::vector<std::string>{"f1", "g2", "g3"}));
  const auto late = Commit(fs_, {Appending(kTable, known, "late")}, "late", "ann", format_);
  EXPECT_EQ(late.status().code(), Code::kAborted) << late.status();
}

TEST_F(TableLog, IsReadFromItsCheckpoint) {
  MakeTable(13);
  EXPECT_TRUE(fs_.Has(LogFolder(kTable) + "/" + CheckpointName(10)));
  const SnapshotPtr whole = Newest();
  for (int version = 0; version < 10; ++version) ASSERT_TRUE(fs_.FileSystem::Delete(LogPath(version), false).ok());
  EXPECT_EQ(Newest()->files, whole->files);
  fs_.Put(LogFolder(kTable) + "/_last_checkpoint", R"({"version":99})");
  EXPECT_EQ(Newest()->files, whole->files);
  fs_.Put(LogFolder(kTable) + "/_last_checkpoint", "torn");
  EXPECT_EQ(Newest()->files, whole->files);
  EXPECT_EQ(AtVersion(fs_, kTable, format_, 4).status().code(), Code::kNotFound);
}

TEST_F(TableLog, IsReadAsItWas) {
  MakeTable(12);
  for (int version = 0; version <= 12; ++version) {
    const auto then = AtVersion(fs_, kTable, format_, version);
    ASSERT_TRUE(then.ok()) << then.status();
    EXPECT_EQ((*then)->files.size(), version);
    const auto by_time = AtTime(fs_, kTable, format_, kStart + version * 1000 + 999);
    ASSERT_TRUE(by_time.ok()) << by_time.status();
    EXPECT_EQ((*by_time)->version, version);
  }
  EXPECT_EQ(AtVersion(fs_, kTable, format_, 13).status().code(), Code::kNotFound);
  EXPECT_EQ(AtTime(fs_, kTable, format_, kStart - 1).status().code(), Code::kNotFound);
}

TEST_F(TableLog, TellsItsOwnTimesWhereItHasThem) {
  Change creation = Creation(kTable);
  creation.metadata->configuration["delta.enableInCommitTimestamps"] = "true";
  MustCommit(creation);
  for (int i = 1; i <= 4; ++i) MustCommit(Appending(kTable, Newest(), "f" + std::to_string(i)));
  int64_t before_ms = 0;
  for (int64_t version = 0; version <= 4; ++version) {
    const auto snapshot = AtVersion(fs_, kTable, format_, version);
    ASSERT_TRUE(snapshot.ok()) << snapshot.status();
    const int64_t time_ms = (*snapshot)->time_ms;
    EXPECT_GT(time_ms, before_ms);
    const auto then = AtTime(fs_, kTable, format_, time_ms);
    ASSERT_TRUE(then.ok()) << then.status();
    EXPECT_EQ((*then)->version, version);
    before_ms = time_ms;
  }
}

TEST_F(TableLog, TellsALaterTimeThanAWriterWhoseClockIsAhead) {
  Change creation = Creation(kTable);
  creation.metadata->configuration["delta.enableInCommitTimestamps"] = "true";
  MustCommit(creation);
  const SnapshotPtr base = Newest();
  constexpr int64_t kAhead = 9'999'999'999'999;
  fs_.Put(LogPath(1), R"({"commitInfo":{"inCommitTimestamp":)" + std::to_string(kAhead) + "}}");
  EXPECT_EQ(MustCommit(Appending(kTable, base, "f")), 2);
  EXPECT_EQ(Newest()->time_ms, kAhead + 1);
}

TEST_F(TableLog, NamesTheFileAndTheLineThatAreDamaged) {
  MakeTable(2);
  const std::string good = fs_.Get(LogPath(1));
  fs_.Put(LogPath(1), good.substr(0, good.size() - 5));
  const Status torn = Latest(fs_, kTable, format_).status();
  EXPECT_EQ(torn.code(), Code::kCorruption);
  EXPECT_NE(torn.message().find(LogPath(1) + ", line 2"), std::string::npos) << torn;
  fs_.Put(LogPath(1), "");
  EXPECT_EQ(Latest(fs_, kTable, format_).status().code(), Code::kCorruption);
  ASSERT_TRUE(fs_.FileSystem::Delete(LogPath(1), false).ok());
  const Status hole = Latest(fs_, kTable, format_).status();
  EXPECT_EQ(hole.code(), Code::kCorruption);
  EXPECT_NE(hole.message().find(CommitName(1)), std::string::npos) << hole;
}

TEST_F(TableLog, RefusesWhatItCannotReadByName) {
  MakeTable(0);
  fs_.Put(LogPath(1),
          R"({"protocol":{"minReaderVersion":3,"minWriterVersion":7,"readerFeatures":["catalogManaged"],"writerFeatures":[]}})");
  const Status status = Latest(fs_, kTable, format_).status();
  EXPECT_EQ(status.code(), Code::kUnimplemented);
  EXPECT_NE(status.message().find("catalogManaged"), std::string::npos) << status;
}

TEST_F(TableLog, HasAPartitionValueForEachColumnWhereACheckpointLeftOutNulls) {
  Change creation = Creation(kTable);
  creation.metadata->partition_columns = {"b"};
  MustCommit(creation);
  fs_.Put(LogPath(1), R"({"add":{"path":"f","partitionValues":{},"size":1,"modificationTime":1}})");
  const std::map<std::string, std::optional<std::string>> expected{{"b", std::nullopt}};
  EXPECT_EQ(Newest()->files.at(0).partition, expected);
}

TEST_F(TableLog, ReadsACheckpointWithSidecars) {
  MakeTable(3);
  const SnapshotPtr whole = Newest();
  std::string head, files;
  for (int version = 0; version <= 3; ++version) {
    std::string text = fs_.Get(LogPath(version));
    for (size_t begin = 0; begin < text.size();) {
      const size_t end = text.find('\n', begin) + 1;
      const std::string line = text.substr(begin, end - begin);
      if (line.starts_with(R"({"add")")) files += line;
      if (line.starts_with(R"({"metaData")") || line.starts_with(R"({"protocol")")) head += line;
      begin = end;
    }
    ASSERT_TRUE(fs_.FileSystem::Delete(LogPath(version), false).ok());
  }
  head += R"({"checkpointMetadata":{"version":3}})"
          "\n"
          R"({"sidecar":{"path":"x.parquet","sizeInBytes":1,"modificationTime":1}})"
          "\n";
  fs_.Put(LogFolder(kTable) + "/_sidecars/x.parquet", files);
  fs_.Put(LogFolder(kTable) + "/" + VersionPrefix(3) + ".checkpoint.80a083e8-7026-4e79-81be-64bd76c43a11.json", head);
  EXPECT_EQ(Newest()->files, whole->files);
}

}  // namespace
}  // namespace tusk::sql::tables
