#include <gtest/gtest.h>

#include <algorithm>

#include "sqlgateway/storage/tables/checkpoint.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/table_log.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/sqlgateway/storage/tables/example_table.h"

namespace tusk::sql::tables {
namespace {

const std::string kOne = "/w/one", kTwo = "/w/two";

class Committing : public ::testing::Test {
 protected:
  Result<std::vector<int64_t>> Try(const std::vector<Change>& changes, const std::string& id) {
    return Commit(fs_, changes, id, "ann", format_);
  }
  std::vector<int64_t> Must(const std::vector<Change>& changes, const std::string& id) {
    const auto versions = Try(changes, id);
    EXPECT_TRUE(versions.ok()) << versions.status();
    return versions.ok() ? *versions : std::vector<int64_t>();
  }
  SnapshotPtr Now(const std::string& folder) { return Latest(fs_, folder, format_).value(); }
  bool LeavesNothingUnfinished() {
    return std::ranges::none_of(fs_.AllPaths(), [](const std::string& path) { return path.find("/.tusk-") != path.npos; });
  }

  testing::FakeFileSystem fs_;
  CheckpointFormat format_ = TextCheckpoints(fs_);
};

TEST_F(Committing, ChangesSeveralTablesInOneStep) {
  EXPECT_EQ(Must({Creation(kOne), Creation(kTwo)}, "make"), (std::vector<int64_t>{0, 0}));
  const SnapshotPtr one = Now(kOne), two = Now(kTwo);
  Must({Appending(kTwo, two, "first")}, "first");
  EXPECT_EQ(Must({Appending(kOne, one, "x"), Appending(kTwo, two, "y")}, "both"), (std::vector<int64_t>{1, 2}));
  EXPECT_EQ(Paths(*Now(kTwo)), (std::vector<std::string>{"first", "y"}));
}

TEST_F(Committing, PublishesAnEntryOnlyWhenItsDataFilesAreOnDisk) {
  Must({Creation(kOne)}, "make");
  Change change = Appending(kOne, Now(kOne), "x");
  change.await_files = [] { return IoError("the data file was lost"); };
  EXPECT_EQ(Try({change}, "lost").status().code(), Code::kIoError);
  EXPECT_EQ(Now(kOne)->version, 0);
  EXPECT_TRUE(LeavesNothingUnfinished());

  int64_t version_while_waiting = -1;
  change.await_files = [&] {
    version_while_waiting = Now(kOne)->version;
    return OkStatus();
  };
  EXPECT_EQ(Must({change}, "stored"), std::vector<int64_t>{1});
  EXPECT_EQ(version_while_waiting, 0);
}

TEST_F(Committing, ChecksKeptFilesOfATableWithoutGivingItAVersion) {
  Must({Creation(kOne), Creation(kTwo)}, "make");
  Must({Appending(kTwo, Now(kTwo), "f")}, "f");
  const Change check{.folder = kTwo, .base = Now(kTwo), .added = {}, .removed = {}, .kept = {"f"}, .only_checks = true};
  Must({Appending(kTwo, Now(kTwo), "g")}, "g");
  const std::vector<Change> both{Appending(kOne, Now(kOne), "x"), check};
  EXPECT_EQ(Must(both, "x"), (std::vector<int64_t>{1, 2}));
  EXPECT_EQ(Must(both, "x"), (std::vector<int64_t>{1, 2}));
  EXPECT_EQ(Now(kTwo)->version, 2);

  Must({Removing(kTwo, Now(kTwo), "f")}, "remove");
  EXPECT_EQ(Try({Appending(kOne, Now(kOne), "y"), check}, "y").status().code(), Code::kAborted);
  EXPECT_EQ(Paths(*Now(kOne)), std::vector<std::string>{"x"});
  EXPECT_TRUE(LeavesNothingUnfinished());
}

TEST_F(Committing, ChangesNoTableWhenOneCannotBe) {
  Must({Creation(kOne), Creation(kTwo)}, "make");
  Must({Appending(kTwo, Now(kTwo), "f")}, "f");
  const SnapshotPtr one = Now(kOne), two = Now(kTwo);
  Must({Removing(kTwo, two, "f")}, "remove");
  EXPECT_EQ(Try({Appending(kOne, one, "x"), Removing(kTwo, two, "f")}, "both").status().code(), Code::kAborted);
  EXPECT_EQ(Now(kOne)->version, 0);
  EXPECT_EQ(Now(kTwo)->version, 2);
  EXPECT_TRUE(LeavesNothingUnfinished());
}

TEST_F(Committing, HappensOnceHoweverOftenItIsRepeated) {
  const std::vector<Change> creation{Creation(kOne), Creation(kTwo)};
  Must(creation, "make");
  EXPECT_EQ(Must(creation, "make"), (std::vector<int64_t>{0, 0}));
  const std::vector<Change> change{Appending(kOne, Now(kOne), "x"), Appending(kTwo, Now(kTwo), "y")};
  Must({Appending(kOne, Now(kOne), "other")}, "other");
  const auto versions = Must(change, "both");
  Must({Appending(kOne, Now(kOne), "later")}, "later");
  EXPECT_EQ(Must(change, "both"), versions);
  EXPECT_EQ(Paths(*Now(kOne)), (std::vector<std::string>{"later", "other", "x"}));
  EXPECT_TRUE(LeavesNothingUnfinished());
}

TEST_F(Committing, LetsTablesTakeTheirNamesInTheSameStep) {
  Must({Creation(kOne)}, "make");
  const auto versions = Commit(fs_, {Appending(kOne, Now(kOne), "x"), Creation("/w/.new")}, "both", "ann", format_,
                               {{kOne, kTwo}, {"/w/.new", kOne}});
  EXPECT_EQ(versions.value(), (std::vector<int64_t>{1, 0}));
  EXPECT_EQ(Paths(*Now(kTwo)), std::vector<std::string>{"x"});
  EXPECT_EQ(Now(kOne)->version, 0);
}

TEST_F(Committing, SaysThatANewNameIsTaken) {
  Must({Creation(kOne), Creation(kTwo)}, "make");
  const auto versions =
      Commit(fs_, {Appending(kOne, Now(kOne), "x"), Creation("/w/.new")}, "both", "ann", format_, {{"/w/.new", kTwo}});
  EXPECT_EQ(versions.status().code(), Code::kAlreadyExists) << versions.status();
  EXPECT_EQ(Now(kOne)->version, 0);
}

TEST_F(Committing, FindsItselfWhereItHasMovedWhenTheAnswerWasLost) {
  bool lost = false;
  fs_.SetFault([&](std::string_view operation, const std::string& path) {
    if (operation != "rename" || std::exchange(lost, true)) return OkStatus();
    EXPECT_TRUE(fs_.RenameAll({{path, LogFolder("/w/.new") + "/" + CommitName(0)}, {"/w/.new", kOne}}).ok());
    return DeadlineExceeded("no answer");
  });
  EXPECT_EQ(Commit(fs_, {Creation("/w/.new")}, "x", "ann", format_, {{"/w/.new", kOne}}).value(), std::vector<int64_t>{0});
}

TEST_F(Committing, DoesNotTakeTheMoveOfAnotherWriterForItsOwn) {
  Must({Creation(kOne)}, "make");
  const Change change = Appending(kOne, Now(kOne), "x");
  fs_.Put("/w/mine", "position");
  bool overtaken = false;
  fs_.SetFault([&](std::string_view operation, const std::string&) {
    if (operation != "rename" || std::exchange(overtaken, true)) return OkStatus();
    Must({Appending(kOne, Now(kOne), "y")}, "other");
    fs_.Put("/w/position-1", "other position");
    EXPECT_TRUE(fs_.FileSystem::Delete("/w/mine", false).ok());
    return NotFound("/w/mine does not exist");
  });
  EXPECT_FALSE(Commit(fs_, {change}, "x", "ann", format_, {{"/w/mine", "/w/position-1"}}).ok());
  EXPECT_EQ(Paths(*Now(kOne)), std::vector<std::string>{"y"});
}

TEST_F(Committing, FindsItselfWhenOnlyTheAnswerWasLost) {
  Must({Creation(kOne)}, "make");
  const Change change = Appending(kOne, Now(kOne), "x");
  bool lost = false;
  fs_.SetFault([&](std::string_view operation, const std::string& path) {
    if (operation != "rename" || lost) return OkStatus();
    lost = true;
    EXPECT_TRUE(fs_.Rename(path, LogFolder(kOne) + "/" + CommitName(1), dfs::Existing::kRefuse).ok());
    return DeadlineExceeded("no answer");
  });
  EXPECT_EQ(Must({change}, "x"), std::vector<int64_t>{1});
  EXPECT_EQ(Now(kOne)->version, 1);
}

// The log keeps nothing but its last checkpoint, and others commit while the step of this commit is on its way.
class CommittingBesideCleanup : public Committing {
 protected:
  Status CommitAmidOthers(const std::function<Status(const std::string& entry)>& step) {
    Change creation = Creation(kOne);
    creation.metadata->configuration = {{"delta.logRetentionDuration", "interval 0 seconds"}, {"delta.checkpointInterval", "2"}};
    Must({creation}, "make");
    bool stalled = false;
    fs_.SetFault([&](std::string_view operation, const std::string& path) {
      if (operation != "rename" || std::exchange(stalled, true)) return OkStatus();
      Status answer = step(path);
      for (int i = 1; i <= 4; ++i) {
        fs_.SetNow(1'700'000'000'000 + int64_t{1000} * i);
        Must({Appending(kOne, Now(kOne), "other" + std::to_string(i))}, std::to_string(i));
      }
      return answer;
    });
    return Try({Appending(kOne, Now(kOne), "x")}, "x").status();
  }
};

TEST_F(CommittingBesideCleanup, AStalledCommitDoesNotTakeTheNameOfADeletedVersion) {
  EXPECT_FALSE(CommitAmidOthers([](const std::string&) { return OkStatus(); }).ok());
  EXPECT_FALSE(fs_.Has(LogFolder(kOne) + "/" + CommitName(1)));
}

TEST_F(CommittingBesideCleanup, ALostAnswerIsNotTakenForARefusal) {
  const Status committed = CommitAmidOthers([this](const std::string& entry) {
    EXPECT_TRUE(fs_.Rename(entry, LogFolder(kOne) + "/" + CommitName(1), dfs::Existing::kRefuse).ok());
    return DeadlineExceeded("no answer");
  });
  EXPECT_EQ(committed.code(), Code::kDeadlineExceeded);
}

TEST_F(Committing, FailsWhenTheStepDoes) {
  Must({Creation(kOne)}, "make");
  fs_.SetFault([&](std::string_view operation, const std::string&) {
    return operation == "rename" ? Status(Code::kQuotaExceeded, "full") : OkStatus();
  });
  EXPECT_EQ(Try({Appending(kOne, Now(kOne), "x")}, "x").status().code(), Code::kQuotaExceeded);
  EXPECT_TRUE(LeavesNothingUnfinished());
  EXPECT_EQ(Now(kOne)->version, 0);
}

TEST_F(Committing, DoesNotBringBackADroppedTable) {
  Must({Creation(kOne)}, "make");
  const SnapshotPtr base = Now(kOne);
  ASSERT_TRUE(fs_.FileSystem::Delete(kOne, true).ok());
  EXPECT_EQ(Try({Appending(kOne, base, "x")}, "x").status().code(), Code::kNotFound);
  EXPECT_FALSE(fs_.Has(kOne));
}

TEST_F(Committing, RefusesWhatCannotBe) {
  Must({Creation(kOne)}, "make");
  const SnapshotPtr base = Now(kOne);
  EXPECT_EQ(Try({Creation(kOne)}, "again").status().code(), Code::kAlreadyExists);
  EXPECT_EQ(Try({Appending(kOne, base, "x")}, "").status().code(), Code::kInvalidArgument);
  EXPECT_EQ(Try({Appending(kOne, base, "x"), Appending(kOne, base, "y")}, "twice").status().code(), Code::kInvalidArgument);
  EXPECT_EQ(Try({Removing(kOne, base, "nothing")}, "n").status().code(), Code::kInvalidArgument);
  Change change = Appending(kOne, base, "x");
  change.added[0].partition = {{"a", "1"}};
  EXPECT_EQ(Try({change}, "partition").status().code(), Code::kInvalidArgument);
  EXPECT_EQ(Now(kOne)->version, 0);
}

TEST_F(Committing, WritesCheckpointsAfterTheAnswerWhereItCan) {
  std::vector<std::function<void()>> waiting;
  format_.later = [&](std::function<void()> work) { waiting.push_back(std::move(work)); };
  Must({Creation(kOne)}, "make");
  for (int i = 1; i <= 10; ++i) Must({Appending(kOne, Now(kOne), "f" + std::to_string(i))}, std::to_string(i));
  EXPECT_FALSE(fs_.Has(LogFolder(kOne) + "/" + CheckpointName(10)));
  ASSERT_EQ(waiting.size(), 1);
  waiting[0]();
  EXPECT_TRUE(fs_.Has(LogFolder(kOne) + "/" + CheckpointName(10)));
  EXPECT_NE(fs_.Get(LogFolder(kOne) + "/_last_checkpoint").find(R"("version":10)"), std::string::npos);
}

TEST_F(Committing, SucceedsWhenItsCheckpointFails) {
  format_.write = [](const std::string&, const std::string&) { return IoError("no"); };
  Must({Creation(kOne)}, "make");
  for (int i = 1; i <= 11; ++i) Must({Appending(kOne, Now(kOne), "f" + std::to_string(i))}, std::to_string(i));
  EXPECT_EQ(Now(kOne)->files.size(), 11);
}

TEST(Checkpoint, KeepsWhatThisProgramDoesNotKnow) {
  testing::FakeFileSystem fs;
  const CheckpointFormat format = TextCheckpoints(fs);
  ASSERT_TRUE(Commit(fs, {Creation(kOne)}, "make", "ann", format).ok());
  const std::string log = LogFolder(kOne) + "/";
  fs.Put(log + CommitName(1), R"({"add":{"path":"a","tags":{"x":"y"},"size":1,"modificationTime":1}})"
                              "\n"
                              R"({"add":{"path":"b","size":1,"modificationTime":1}})"
                              "\n"
                              R"({"domainMetadata":{"domain":"d","configuration":"c","removed":false}})"
                              "\n"
                              R"({"txn":{"appId":"s","version":1}})");
  fs.Put(log + CommitName(2), R"({"remove":{"path":"b","deletionTimestamp":9999999999999}})"
                              "\n"
                              R"({"remove":{"path":"old","deletionTimestamp":1}})"
                              "\n"
                              R"({"txn":{"appId":"s","version":2}})");
  ASSERT_TRUE(WriteCheckpoint(fs, kOne, format, 2).ok());
  const std::string text = fs.Get(log + CheckpointName(2));
  for (const std::string_view kept : {R"("tags":{"x":"y"})", R"("domain":"d")", R"("appId":"s","version":2)",
                                      R"({"remove":{"path":"b")", "metaData", "protocol"}) {
    EXPECT_NE(text.find(kept), text.npos) << kept << " in " << text;
  }
  for (const std::string_view gone : {R"({"add":{"path":"b")", R"("path":"old")", R"("version":1})", "commitInfo"}) {
    EXPECT_EQ(text.find(gone), text.npos) << gone << " in " << text;
  }
}

TEST(Checkpoint, IsWhatOldVersionsAreForgottenBehind) {
  constexpr int64_t kDay = 24 * 3600 * 1000;
  std::vector<LogFile> files;
  const auto add = [&](const std::string& name, int64_t day) { files.push_back({ParseLogName(name), name, day * kDay, {}}); };
  add(".tusk-0000000000000001", 1);
  add(".tusk-0000000000000002", 40);
  for (int version = 0; version < 40; ++version) {
    if (version % 10 == 0) add(CheckpointName(version), version);
    add(CommitName(version), version);
  }
  const auto expired = ExpiredLogFiles(files, 15 * kDay);
  EXPECT_EQ(expired.size(), 1 + 20 + 2);  // the old unfinished one, versions 0 to 19, their checkpoints
  EXPECT_EQ(std::ranges::count(expired, CheckpointName(20)), 0);
  EXPECT_EQ(std::ranges::count(expired, CommitName(20)), 0);
  EXPECT_EQ(std::ranges::count(expired, CommitName(19)), 1);
}

TEST(Checkpoint, IntervalsAreReadAsOthersWriteThem) {
  const auto read = [](const std::string& text) {
    Metadata metadata;
    metadata.configuration["k"] = text;
    return IntervalSetting(metadata, "k", -1);
  };
  EXPECT_EQ(read("interval 7 days"), 7 * 24 * 3600 * 1000);
  EXPECT_EQ(read("interval 1 week"), read("INTERVAL 7 DAYS"));
  EXPECT_EQ(read("30 minutes"), 1'800'000);
  EXPECT_EQ(read("interval 1209600 seconds"), read("2 weeks"));
  EXPECT_EQ(read("interval 1 day 12 hours "), 36 * 3'600'000);
  EXPECT_EQ(read("1.5 seconds"), 1500);
  EXPECT_EQ(read(""), -1);
  for (const std::string wrong : {"interval", "interval days", "interval -1 days", "interval 3 moons", "1 month 2 days",
                                  "2 days 3", "interval 99999999999 weeks"}) {
    EXPECT_EQ(read(wrong), kForeverMillis) << wrong;
  }
}

}  // namespace
}  // namespace tusk::sql::tables
