#include "sqlgateway/storage/tables/vacuum.h"

#include <gtest/gtest.h>

#include "sqlgateway/storage/tables/deletion_vector_writer.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/sqlgateway/storage/tables/example_table.h"

namespace tusk::sql::tables {
namespace {

constexpr int64_t kHour = 3'600'000, kDay = 24 * kHour;
const std::string kDusty = "/w/dusty";
const std::string kVectorFile = "ab/deletion_vector_d2c639aa-8816-431a-aaf6-d3fe2512ff61.bin";

using Names = std::vector<std::string>;

// A table partitioned by `b`, in a file system whose files are a month old.
class VacuumTest : public ::testing::Test {
 protected:
  VacuumTest() { fs_.SetNow(now_ms_ - 30 * kDay); }

  void Create(const std::string& folder, const std::string& retention = "") {
    Change creation = Creation(folder);
    creation.metadata->partition_columns = {"b"};
    if (!retention.empty()) creation.metadata->configuration["delta.deletedFileRetentionDuration"] = retention;
    ASSERT_TRUE(Commit(fs_, {creation}, "make", "ann", format_).ok());
  }
  void Put(const Names& names) {
    for (const std::string& name : names) fs_.Put(kDusty + "/" + name, "12345");
  }
  void Add(const std::string& path, const std::string& deletion_vector = "") {
    Change change = Appending(kDusty, Latest(fs_, kDusty, format_).value(), path);
    change.added.front().partition["b"] = "1";
    change.added.front().deletion_vector = deletion_vector;
    ASSERT_TRUE(Commit(fs_, {change}, "add " + path, "ann", format_).ok());
  }
  void Remove(const std::string& path) {
    fs_.SetNow(now_ms_);
    ASSERT_TRUE(
        Commit(fs_, {Removing(kDusty, Latest(fs_, kDusty, format_).value(), path)}, "remove " + path, "ann", format_).ok());
  }
  Result<Vacuumed> Run(int64_t later_ms = kHour, const std::string& folder = kDusty) {
    fs_.SetNow(now_ms_ + later_ms);
    auto vacuumed = Vacuum(fs_, folder, format_, {.deletes_foreign_files = true, .now_ms = now_ms_ + later_ms});
    fs_.SetNow(now_ms_ - 30 * kDay);
    return vacuumed;
  }

  testing::FakeFileSystem fs_;
  const CheckpointFormat format_ = TextCheckpoints(fs_);
  const int64_t now_ms_ = 1'600'000'000'000;  // years behind the clock of the process that commits
};

TEST_F(VacuumTest, KeepsTheChangeFilesOfRetainedVersions) {
  Put({"_change_data/b=1/old.parquet", "_change_data/b=1/recent.parquet", "_change_data/notes.txt"});
  Create(kDusty);
  for (const std::string name : {"old", "recent"}) {
    Change change{.folder = kDusty, .base = Latest(fs_, kDusty, format_).value(), .added = {}, .removed = {}};
    change.change_files = {{.path = "_change_data/b=1/" + name + ".parquet", .partition = {{"b", "1"}}}};
    ASSERT_TRUE(Commit(fs_, {change}, name, "ann", format_).ok());
    fs_.SetNow(now_ms_ - kDay);
  }
  EXPECT_EQ(Run()->paths, Names{kDusty + "/_change_data/b=1/old.parquet"});
  EXPECT_EQ(Run(8 * kDay)->paths, Names{kDusty + "/_change_data/b=1/recent.parquet"});
}

TEST_F(VacuumTest, DeletesAReplacedDeletionVectorButNotItsDataFile) {
  Put({"used.parquet", kVectorFile});
  Create(kDusty);
  Add("used.parquet",
      R"({"storageType":"u","pathOrInlineDv":"ab^-aqEH.-t@S}K{vb[*k^","offset":4,"sizeInBytes":40,"cardinality":6})");
  Change change = Removing(kDusty, Latest(fs_, kDusty, format_).value(), "used.parquet");
  DeletionVectorFile newer;
  change.readded = change.base->files;
  change.readded.front().deletion_vector = newer.Add({{0, 30}});
  Put({newer.name()});
  fs_.SetNow(now_ms_);
  ASSERT_TRUE(Commit(fs_, {change}, "hide", "ann", format_).ok());
  EXPECT_EQ(Run()->paths, Names{});
  EXPECT_EQ(Run(8 * kDay)->paths, Names{kDusty + "/" + kVectorFile});
}

TEST_F(VacuumTest, DeletesOldFilesThatNoVersionNeeds) {
  Put({"used", "removed", "orphan.parquet", "b=1/orphan.parquet", "_hidden/x.parquet", "deletion_vector_1.bin", kVectorFile});
  Create(kDusty);
  Add("used", R"({"storageType":"u","pathOrInlineDv":"ab^-aqEH.-t@S}K{vb[*k^","offset":4,"sizeInBytes":40,"cardinality":6})");
  Add("removed");
  Remove("removed");
  fs_.SetNow(now_ms_ - kDay);
  Put({"being-written.parquet"});

  const Names orphans{kDusty + "/b=1/orphan.parquet", kDusty + "/deletion_vector_1.bin", kDusty + "/orphan.parquet"};
  const auto found = Vacuum(fs_, kDusty, format_, {.dry_run = true, .deletes_foreign_files = true, .now_ms = now_ms_ + kHour});
  ASSERT_TRUE(found.ok()) << found.status();
  EXPECT_EQ(found->paths, orphans);
  EXPECT_EQ(found->bytes, 15);
  EXPECT_TRUE(fs_.Has(orphans[0]));
  EXPECT_EQ(Run()->paths, orphans);
  EXPECT_FALSE(fs_.Has(orphans[0]));
  EXPECT_TRUE(fs_.Has(kDusty + "/removed"));

  EXPECT_EQ(Run(8 * kDay)->paths, (Names{kDusty + "/being-written.parquet", kDusty + "/removed"}));
  EXPECT_TRUE(fs_.Has(kDusty + "/used"));
  EXPECT_TRUE(fs_.Has(kDusty + "/" + kVectorFile));
  EXPECT_EQ(Vacuum(fs_, kDusty, format_, {.kept_ms = 8 * kDay}).status().code(), Code::kInvalidArgument);
}

TEST_F(VacuumTest, DoesNotTakeAFileOfAnotherClusterForItsOwn) {
  const std::string foreign = "hdfs://other" + kDusty + "/data";
  Put({"data"});
  Create(kDusty);
  Add(foreign);
  EXPECT_EQ(Latest(fs_, kDusty, format_).status().code(), Code::kUnimplemented);
  fs_.SetOldNames({"other"});
  Remove(foreign);
  fs_.SetOldNames({});
  EXPECT_TRUE(Latest(fs_, kDusty, format_).ok());
  EXPECT_EQ(Run().status().code(), Code::kUnimplemented);
  EXPECT_EQ(Run(8 * kDay)->paths, Names{});
}

TEST_F(VacuumTest, RefusesATableWhoseDeletionVectorIsElsewhere) {
  Create(kDusty);
  Add("b=12:/data", R"({"storageType":"p","pathOrInlineDv":"s3://b/v.bin","offset":1,"sizeInBytes":40,"cardinality":6})");
  EXPECT_EQ(Run().status().code(), Code::kUnimplemented);
  EXPECT_EQ(Latest(fs_, kDusty, format_).status().code(), Code::kUnimplemented);
  fs_.SetOldNames({"s3://b"});
  EXPECT_TRUE(Latest(fs_, kDusty, format_).ok());
}

TEST_F(VacuumTest, KeepsLiveFilesUnderEverySpellingOfTheirPathsAndOfTheLocation) {
  fs_.SetOldNames({"namenode", "n", "file://"});
  Create(kDusty);
  ASSERT_TRUE(fs_.CreateSymlink(kDusty, "/alias", false).ok());
  ASSERT_TRUE(fs_.CreateSymlink("6.parquet", kDusty + "/link.parquet", false).ok());
  Put({"1.parquet", "2.parquet", "3.parquet", "4.parquet", "5.parquet", "6.parquet", "7 %.parquet", "b=1/8.parquet",
       "deletion_vector_9.bin"});
  for (const std::string path : {"./1.parquet", "b=1/../2.parquet", "hdfs://namenode:8020/w//dusty/3.parquet",
                                 "file:/w/dusty/4.parquet", "/alias/5.parquet", "link.parquet", "7 %.parquet"})
    Add(path);
  Add("b=1//8.parquet",
      R"({"storageType":"p","pathOrInlineDv":"hdfs://n/alias/deletion%5Fvector_9.bin","offset":1,"sizeInBytes":40,"cardinality":6})");
  for (const std::string location : {"/w/dusty", "/w//dusty", "//w/dusty/", "/alias"}) {
    const Names before = fs_.AllPaths();
    Put({"orphan.parquet"});
    const auto done = Run(kHour, location);
    ASSERT_TRUE(done.ok()) << done.status();
    EXPECT_EQ(fs_.AllPaths(), before) << location;
  }
}

TEST_F(VacuumTest, KeepsOtherTablesAndFilesThatAreNoDataFiles) {
  Create(kDusty);
  Create(kDusty + "/inner");
  Create(kDusty + "/b=2");
  Put({"inner/x.parquet", "b=2/x.parquet", "export/x.parquet", "day=1/x.parquet", "README", "b=1/notes.csv"});
  EXPECT_EQ(Run(30 * kDay)->paths, Names{});
}

TEST_F(VacuumTest, DeletesNothingIfAListingOrALookupFails) {
  Create(kDusty);
  Put({"a.parquet", "b=1/x.parquet"});
  fs_.Put("/elsewhere/x.parquet", "1");
  Add("/elsewhere/x.parquet");
  const Names before = fs_.AllPaths();
  for (const std::string& failing : Names{kDusty + "/b=1", "/elsewhere/x.parquet", kDusty + "/_delta_log"}) {
    fs_.SetFault([&](std::string_view, const std::string& path) { return path == failing ? IoError("no answer") : OkStatus(); });
    EXPECT_EQ(Run().status().code(), Code::kIoError) << failing;
    fs_.SetFault([](std::string_view, const std::string&) { return OkStatus(); });
    EXPECT_EQ(fs_.AllPaths(), before);
  }
}

TEST_F(VacuumTest, DeletesNothingIfALiveFileIsMissing) {
  Create(kDusty);
  Put({"renamed.parquet"});
  Add("original.parquet");
  EXPECT_EQ(Run().status().code(), Code::kFailedPrecondition);
  EXPECT_TRUE(fs_.Has(kDusty + "/renamed.parquet"));
}

TEST_F(VacuumTest, DeletesNothingIfADeletionVectorIsNotUnderstood) {
  Create(kDusty);
  Put({"a.parquet", "deletion_vector_1.bin"});
  Add("a.parquet", R"({"storageType":"z","pathOrInlineDv":"1","sizeInBytes":40,"cardinality":6})");
  EXPECT_FALSE(Run().ok());
  EXPECT_TRUE(fs_.Has(kDusty + "/deletion_vector_1.bin"));
}

TEST_F(VacuumTest, DeletesNothingIfTheRetentionPeriodIsNotUnderstood) {
  Create(kDusty, "interval 3 months");
  Put({"orphan.parquet"});
  EXPECT_EQ(Run().status().code(), Code::kInvalidArgument);
}

TEST_F(VacuumTest, KeepsFilesOfOpenTransactionsUnderAShortRetentionPeriod) {
  Create(kDusty, "interval 0 hours");
  fs_.SetNow(now_ms_);
  Put({"removed.parquet", "uncommitted.parquet"});
  Add("removed.parquet");
  Remove("removed.parquet");
  EXPECT_EQ(Run()->paths, Names{kDusty + "/removed.parquet"});
}

TEST_F(VacuumTest, OneClockThatIsAheadDeletesNothing) {
  Create(kDusty);
  fs_.SetNow(now_ms_);
  Put({"removed.parquet", "part-12345678901234-1-0.parquet"});
  Add("removed.parquet");
  Remove("removed.parquet");
  const Names before = fs_.AllPaths();
  EXPECT_EQ(Vacuum(fs_, kDusty, format_, {.now_ms = now_ms_ + 30 * kDay})->paths, Names{});
  fs_.SetNow(now_ms_ + 30 * kDay);
  EXPECT_EQ(Vacuum(fs_, kDusty, format_, {.now_ms = now_ms_})->paths, Names{});
  EXPECT_EQ(fs_.AllPaths(), before);
  EXPECT_EQ(Vacuum(fs_, kDusty, format_, {.now_ms = now_ms_ + 30 * kDay})->paths.size(), 2);
}

TEST_F(VacuumTest, ARemovalExpiresByTheNameNodesClockAndNotByItsWriters) {
  Create(kDusty);
  Put({"removed.parquet"});
  Add("removed.parquet");
  Remove("removed.parquet");
  EXPECT_EQ(Run(6 * kDay)->paths, Names{});
  EXPECT_EQ(Run(8 * kDay)->paths, Names{kDusty + "/removed.parquet"});
}

TEST_F(VacuumTest, ReadsTheNameNodesClockAboveAFullQuota) {
  Create(kDusty);
  Put({"orphan.parquet"});
  fs_.SetFault([](std::string_view operation, const std::string& path) {
    return operation == "mkdirs" && path.starts_with(kDusty) ? Status(Code::kQuotaExceeded, "full") : OkStatus();
  });
  EXPECT_EQ(Run()->paths, Names{kDusty + "/orphan.parquet"});
}

TEST_F(VacuumTest, UnaskedItDeletesOnlyWhatTheLogHasRemovedOrTuskHasWritten) {
  Create(kDusty);
  Put({"adopted.parquet", "november.parquet", "part-00000-a1.parquet", "part-12345678901234-1-0.parquet"});
  Add("adopted.parquet");
  Remove("adopted.parquet");
  fs_.SetNow(now_ms_ + 8 * kDay);
  EXPECT_EQ(Vacuum(fs_, kDusty, format_, {.now_ms = now_ms_ + 8 * kDay})->paths,
            (Names{kDusty + "/adopted.parquet", kDusty + "/part-12345678901234-1-0.parquet"}));
}

}  // namespace
}  // namespace tusk::sql::tables
