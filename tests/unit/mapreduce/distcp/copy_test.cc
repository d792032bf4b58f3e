// Whole copies between two file systems in memory, with faults at each step.
#include "mapreduce/distcp/copy.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>

#include "common/base/try.h"
#include "mapreduce/distcp/worker.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::mr::distcp {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

class DistCpCopy : public ::testing::Test {
 protected:
  static constexpr uint64_t kBlockSize = 1024;

  Result<CopyReport> Copy(std::vector<std::string> words) {
    words.insert(words.end(), {"/s", "/t"});
    TUSK_ASSIGN(const Options options, ParseOptions(words));
    const auto from = MakeDfsStore(source_), to = MakeDfsStore(target_);
    const MapRunner run_maps = [&](const std::vector<std::vector<WorkItem>>& maps) -> Result<MapResults> {
      if (before_maps_) before_maps_();
      MapResults results;
      for (const std::vector<WorkItem>& items : maps) {
        TUSK_ASSIGN(const WorkList list, DecodeWorkList(EncodeWorkList({"", "", options.copy, items})));
        TUSK_ASSIGN(const auto done, DoWork(*from, *to, list, false, [](double) { return OkStatus(); }));
        TUSK_ASSIGN(results.maps.emplace_back(), DecodeResults(EncodeResults(done)));
      }
      if (after_maps_) after_maps_();
      return results;
    };
    return RunCopy({*from, *to, options.sources, options.target, "", options}, run_maps, {});
  }

  static std::shared_ptr<testing::FakeFileSystem> NewFileSystem() {
    return std::make_shared<testing::FakeFileSystem>(testing::FakeFileSystem::Options{.block_size = kBlockSize, .list_limit = 2});
  }

  static std::string Blocks(std::string_view letters) {
    std::string bytes;
    for (const char letter : letters) bytes.append(kBlockSize, letter);
    return bytes;
  }

  const std::shared_ptr<testing::FakeFileSystem> source_ = NewFileSystem(), target_ = NewFileSystem();
  std::function<void()> before_maps_, after_maps_;
};

TEST_F(DistCpCopy, AListingThatFailsOnALaterPageDeletesNothing) {
  for (const std::string name : {"a", "b", "c"}) source_->Put("/s/" + name, name);
  target_->Put("/t/c", "c");
  target_->Put("/t/extra", "");
  for (const char* flag : {"-v", "-i"}) {
    int pages = 0;
    source_->SetFault([&](std::string_view operation, const std::string&) {
      return operation == "list" && ++pages == 2 ? IoError("lost") : OkStatus();
    });
    EXPECT_THAT(Copy({"-update", "-delete", flag})->left_undone, HasSubstr("nothing was"));
    EXPECT_THAT(target_->AllPaths(), ElementsAre("/t", "/t/c", "/t/extra"));
    source_->SetFault(nullptr);
  }
}

TEST_F(DistCpCopy, AFileThatTheListingMissedIsNotDeleted) {
  source_->Put("/s/a", "a");
  target_->Put("/t/missed", "m");
  target_->Put("/t/extra", "");
  before_maps_ = [&] { source_->Put("/s/missed", "m"); };
  EXPECT_EQ(Copy({"-update", "-delete"})->paths_deleted, 1U);
  EXPECT_THAT(target_->AllPaths(), ElementsAre("/t", "/t/a", "/t/missed"));
}

TEST_F(DistCpCopy, NothingIsDeletedIfTheSourceHasGone) {
  source_->Put("/s/a", "a");
  target_->Put("/t/extra", "");
  after_maps_ = [&] { ASSERT_TRUE(source_->Rename("/s", "/moved", dfs::Existing::kRefuse).ok()); };
  EXPECT_THAT(Copy({"-update", "-delete"}).status().message(), HasSubstr("has gone"));
  EXPECT_TRUE(target_->Has("/t/extra"));
}

TEST_F(DistCpCopy, AnotherClustersDirectoryWithTheSameInodeAndTimeIsNotTheSource) {
  source_->Put("/first", "");
  source_->Put("/s/d/a", "a");
  target_->Put("/t/d/extra", "");
  ASSERT_EQ(source_->Stat("/s")->inode, target_->Stat("/t/d")->inode);
  EXPECT_EQ(Copy({"-update", "-delete"})->paths_deleted, 1U);
}

TEST_F(DistCpCopy, AFailureAtAnyStepLeavesOldOrNewFilesAndTheNextRunFinishes) {
  source_->Put("/s/large", Blocks("abcde"));
  source_->Put("/s/d/small", "new");
  const std::vector<std::string> words{"-update", "-delete", "-p", "-blocksperchunk", "2"};
  for (int good_steps = 0;; ++good_steps) {
    target_->Put("/t/large", Blocks("vwxyz"));
    target_->Put("/t/d/small", "old");
    target_->Put("/t/extra", "");
    std::atomic<int> steps{0};
    target_->SetFault([&](std::string_view, const std::string&) { return steps++ < good_steps ? OkStatus() : IoError("down"); });
    const auto broken = Copy(words);
    target_->SetFault(nullptr);
    ASSERT_THAT(target_->Get("/t/large"), ::testing::AnyOf(Blocks("abcde"), Blocks("vwxyz"))) << good_steps;
    ASSERT_THAT(target_->Get("/t/d/small"), ::testing::AnyOf("old", "new")) << good_steps;
    const bool has_succeeded = broken.ok() && broken->failures.empty();
    if (!has_succeeded) {
      ASSERT_TRUE(Copy(words)->failures.empty()) << good_steps;
    }
    ASSERT_THAT(target_->AllPaths(), ElementsAre("/t", "/t/d", "/t/d/small", "/t/large")) << good_steps;
    ASSERT_EQ(target_->Get("/t/large") + target_->Get("/t/d/small"), Blocks("abcde") + "new") << good_steps;
    if (steps <= good_steps) break;
  }
}

TEST_F(DistCpCopy, ADamagedChunkOfAnEarlierRunIsNeverPublished) {
  source_->Put("/s/large", Blocks("ab"));
  const std::vector<std::string> words{"-update", "-blocksperchunk", "1"};
  after_maps_ = [&] { target_->SetFault([](std::string_view, const std::string&) { return IoError("down"); }); };
  ASSERT_EQ(Copy(words)->failures.size(), 1U);
  after_maps_ = nullptr;
  target_->SetFault(nullptr);
  target_->Put(target_->AllPaths().back(), Blocks("x"));
  EXPECT_THAT(Copy(words)->failures.at(0).status.message(), HasSubstr("checksum"));
  EXPECT_THAT(target_->AllPaths(), ElementsAre("/t"));
  EXPECT_EQ(Copy(words)->bytes_copied, 2 * kBlockSize);
  EXPECT_EQ(target_->Get("/t/large"), Blocks("ab"));
}

TEST_F(DistCpCopy, ACopyThatIsStoredWronglyIsNeverPublished) {
  source_->Put("/s/file", "right");
  target_->SetFault([&](std::string_view operation, const std::string& path) {
    if (operation == "checksum") target_->Put(path, "wrong");
    return OkStatus();
  });
  EXPECT_THAT(Copy({})->failures.at(0).status.message(), HasSubstr("does not have the bytes"));
  EXPECT_THAT(target_->AllPaths(), ElementsAre("/t"));
}

TEST_F(DistCpCopy, AFileThatChangesAfterTheListingIsCopiedWhole) {
  source_->Put("/s/longer", "short");
  source_->Put("/s/shorter", "quite long");
  before_maps_ = [&] {
    source_->Put("/s/longer", "quite long");
    source_->Put("/s/shorter", "short");
  };
  EXPECT_EQ(Copy({})->files_copied, 2U);
  EXPECT_EQ(target_->Get("/t/longer"), "quite long");
  EXPECT_EQ(target_->Get("/t/shorter"), "short");
}

TEST_F(DistCpCopy, ChunksOfAReplacedFileAreNotJoined) {
  source_->Put("/s/large", Blocks("ab"));
  after_maps_ = [&] { source_->Put("/s/large", Blocks("abc")); };
  EXPECT_THAT(Copy({"-blocksperchunk", "1", "-skipcrccheck"})->failures.at(0).status.message(), HasSubstr("changed"));
  EXPECT_FALSE(target_->Has("/t/large"));
}

TEST_F(DistCpCopy, AppendWritesOnlyTheNewBytes) {
  source_->Put("/s/log", Blocks("abc"));
  target_->Put("/t/log", Blocks("ab"));
  EXPECT_EQ(Copy({"-update", "-append"})->bytes_copied, kBlockSize);
  EXPECT_EQ(target_->Get("/t/log"), Blocks("abc"));
}

TEST_F(DistCpCopy, AtomicLeavesNothingIfAFileFails) {
  source_->Put("/s/good", "");
  source_->Put("/s/bad", "bytes");
  source_->SetFault(
      [](std::string_view operation, const std::string&) { return operation == "read" ? IoError("bad") : OkStatus(); });
  const auto report = Copy({"-atomic", "-i"});
  EXPECT_TRUE(report->failures.at(0).is_of_source);
  EXPECT_THAT(report->left_undone, HasSubstr("not made"));
  EXPECT_THAT(target_->AllPaths(), ElementsAre());
}

TEST_F(DistCpCopy, SymlinksAreCopiedAndNeverFollowedInTheTarget) {
  source_->Put("/s/file", "new");
  ASSERT_TRUE(source_->CreateSymlink("file", "/s/link", false).ok());
  target_->Put("/outside", "old");
  ASSERT_TRUE(target_->CreateSymlink("/outside", "/t/file", true).ok());
  EXPECT_EQ(Copy({"-update", "-p"})->files_copied, 2U);
  EXPECT_EQ(*target_->ReadLink("/t/link"), "file");
  EXPECT_EQ(target_->Get("/t/file"), "new");
  EXPECT_EQ(target_->Get("/outside"), "old");
}

}  // namespace
}  // namespace tusk::mr::distcp
