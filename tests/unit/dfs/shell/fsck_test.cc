#include "dfs/shell/fsck/fsck.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

#include "tests/harness/fake_admin.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::dfs::shell {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

struct Outcome {
  int code = 0;
  std::string out, err;
};

Outcome CheckWith(Admin& admin, FileSystem& fs, const std::string& path, FsckOptions options) {
  std::ostringstream out, err;
  options.sleep = [](std::chrono::milliseconds) {};
  const int code = Fsck(fs, admin, path, options, out, err);
  return {code, out.str(), err.str()};
}

Outcome Check(FileSystem& fs, const std::string& path, const FsckOptions& options = {}) {
  testing::FakeAdmin admin;
  return CheckWith(admin, fs, path, options);
}

testing::FakeFileSystem::Options SmallBlocks() {
  testing::FakeFileSystem::Options options;
  options.block_size = 1024;
  return options;
}

TEST(Fsck, CallsAWholeTreeHealthy) {
  testing::FakeFileSystem fs(SmallBlocks());
  fs.Put("/a/one", std::string(2500, 'x'));
  fs.Put("/a/b/empty", "");
  const Outcome outcome = Check(fs, "/");
  EXPECT_EQ(outcome.code, 0) << outcome.err;
  EXPECT_THAT(outcome.out, HasSubstr("Status: HEALTHY"));
  EXPECT_THAT(outcome.out, HasSubstr("Total size:\t2500 B"));
  EXPECT_THAT(outcome.out, HasSubstr("Total files:\t2"));
  EXPECT_THAT(outcome.out, HasSubstr("Total dirs:\t\t\t3"));
  EXPECT_THAT(outcome.out, HasSubstr("Total blocks (validated):\t3 (avg. block size 833 B)"));
  EXPECT_THAT(outcome.out, HasSubstr("Minimally replicated blocks:\t3 (100.0 %)"));
  EXPECT_THAT(outcome.out, HasSubstr("Average block replication:\t3.0\n"));
  EXPECT_THAT(outcome.out, HasSubstr("The filesystem under path '/' is HEALTHY"));
}

TEST(Fsck, SaysWhereStoragePoliciesAreNotSatisfied) {
  testing::FakeFileSystem fs(SmallBlocks());
  fs.Put("/hot", std::string(2500, 'x'));
  fs.Put("/cold", "x");
  fs.EditBlocks("/cold", [](auto& blocks) { blocks[0].locations[0].storage = StorageType::kSsd; });
  FsckOptions options;
  options.storage_policies = true;
  EXPECT_THAT(Check(fs, "/hot", options).out, HasSubstr("\nBlocks satisfying the specified storage policy:\n"
                                                        "Storage Policy                  # of blocks       % of blocks\n"
                                                        "DISK:3(HOT)                        3             100.0000%\n\n"
                                                        "All blocks satisfy specified storage policy.\n"));
  const std::string out = Check(fs, "/", options).out;
  EXPECT_THAT(out, HasSubstr("DISK:3(HOT)                        3              75.0000%\n"));
  EXPECT_THAT(out, HasSubstr("SSD:1,DISK:2(ONE_SSD)               HOT                           1              25.0000%\n"));
  options.json = true;
  EXPECT_THAT(Check(fs, "/cold", options).out,
              HasSubstr("\"storagePolicies\":[{\"policy\":\"HOT\",\"replicas\":\"SSD:1,DISK:2(ONE_SSD)\",\"satisfied\":false,"
                        "\"blocks\":1}]}"));
}

TEST(Fsck, CountsSymlinksApartFromFiles) {
  testing::FakeFileSystem fs(SmallBlocks());
  fs.Put("/file", "x");
  ASSERT_TRUE(fs.CreateSymlink("/file", "/link", false).ok());
  ASSERT_TRUE(fs.CreateSymlink("/nowhere", "/dangling", false).ok());
  const Outcome outcome = Check(fs, "/");
  EXPECT_EQ(outcome.code, 0) << outcome.err;
  EXPECT_THAT(outcome.out, HasSubstr("Total files:\t1"));
  EXPECT_THAT(outcome.out, HasSubstr("Total symlinks:\t\t2"));
}

TEST(Fsck, CountsUnderReplicatedBlocksButStaysHealthy) {
  testing::FakeFileSystem fs(SmallBlocks());
  fs.Put("/f", std::string(2000, 'x'));
  fs.EditBlocks("/f", [](auto& blocks) { blocks[0].locations.pop_back(); });
  const Outcome outcome = Check(fs, "/f");
  EXPECT_EQ(outcome.code, 0);
  EXPECT_THAT(outcome.out, HasSubstr("/f:  Under replicated blk_"));
  EXPECT_THAT(
      outcome.out,
      HasSubstr("Target Replicas is 3 but found 2 live replica(s), 0 decommissioned replica(s), 0 decommissioning replica(s)."));
  EXPECT_THAT(outcome.out, HasSubstr("Under-replicated blocks:\t1 (50.0 %)"));
  EXPECT_THAT(outcome.out, HasSubstr("Missing replicas:\t\t1 (16.666666 %)"));
}

TEST(Fsck, NamesMissingAndCorruptBlocksAndAnswersFour) {
  testing::FakeFileSystem fs(SmallBlocks());
  fs.Put("/lost", std::string(1500, 'x'));
  fs.Put("/rotten", std::string(10, 'x'));
  fs.EditBlocks("/lost", [](auto& blocks) { blocks[1].locations.clear(); });
  fs.EditBlocks("/rotten", [](auto& blocks) { blocks[0].corrupt = true; });
  const Outcome outcome = Check(fs, "/");
  EXPECT_EQ(outcome.code, 4);
  EXPECT_THAT(outcome.out, HasSubstr("Status: CORRUPT"));
  EXPECT_THAT(outcome.out, HasSubstr("/lost: MISSING 1 blocks of total size 476 B\n"));
  EXPECT_THAT(outcome.out, HasSubstr("MISSING SIZE:\t\t476 B"));
  EXPECT_THAT(outcome.out, HasSubstr("/rotten: CORRUPT block blk_"));
  EXPECT_THAT(outcome.out, HasSubstr("Missing blocks:\t\t1\n"));
  EXPECT_THAT(outcome.out, HasSubstr("Corrupt blocks:\t\t1\n"));
}

TEST(Fsck, FindsAFileThatOnlyASnapshotHasWhenAsked) {
  testing::FakeFileSystem fs(SmallBlocks());
  fs.Put("/kept/ledger", "x");
  fs.Put("/kep/other", "x");
  fs.EditBlocks("/kept/ledger", [](auto& blocks) { blocks[0].locations.clear(); });
  ASSERT_TRUE(fs.AllowSnapshots("/kept", true).ok());
  ASSERT_TRUE(fs.CreateSnapshot("/kept", "monday").ok());
  ASSERT_TRUE(fs.Delete("/kept/ledger", false, Trash::kSkip).ok());
  EXPECT_EQ(Check(fs, "/").code, 0);
  EXPECT_EQ(Check(fs, "/kep", {.snapshots = true}).code, 0);
  for (const char* const top : {"/", "/kept"}) {
    const Outcome outcome = Check(fs, top, {.snapshots = true});
    EXPECT_EQ(outcome.code, 4);
    EXPECT_THAT(outcome.out, HasSubstr("/kept/.snapshot/monday/ledger: MISSING 1 blocks"));
  }
}

TEST(Fsck, ShowsFilesBlocksLocationsAndRacksWhenAsked) {
  testing::FakeFileSystem fs(SmallBlocks());
  fs.Put("/d/f", "hello");
  EXPECT_THAT(Check(fs, "/").out, Not(HasSubstr("/d/f")));
  FsckOptions options{.files = true};
  EXPECT_THAT(Check(fs, "/", options).out, HasSubstr("/d/f 5 bytes, replicated: replication=3, 1 block(s):  OK"));
  EXPECT_THAT(Check(fs, "/", options).out, HasSubstr("/d <dir>"));
  options.blocks = options.locations = options.racks = true;
  EXPECT_THAT(Check(fs, "/", options).out, HasSubstr("len=5 Live_repl=3 [/rack"));
}

TEST(Fsck, JsonIsOneObject) {
  testing::FakeFileSystem fs(SmallBlocks());
  fs.Put("/lost", "x");
  fs.EditBlocks("/lost", [](auto& blocks) { blocks[0].locations.clear(); });
  FsckOptions options;
  options.json = true;
  const Outcome outcome = Check(fs, "/", options);
  EXPECT_EQ(outcome.code, 4);
  EXPECT_THAT(outcome.out, ::testing::StartsWith("{\"path\":\"/\",\"damagedFiles\":[\"/lost\"],\"healthy\":false,"));
  EXPECT_THAT(outcome.out, ::testing::EndsWith(",\"pending_replication\":0,\"pendingReplication\":0}\n"));
  options.files = true;
  const std::string listing = Check(fs, "/", options).out;
  EXPECT_THAT(listing, HasSubstr("\"listing\":[{\"path\":\"/lost\",\"length\":1,\"replication\":3,"));
  EXPECT_THAT(listing, HasSubstr("\"files\":1,"));
  EXPECT_EQ(listing.find("\"files\""), listing.rfind("\"files\"")) << "no key comes twice";
}

TEST(Fsck, AnswersOneForNoSuchPathAndThreeWithoutANameNode) {
  testing::FakeFileSystem fs;
  const Outcome missing = Check(fs, "/none");
  EXPECT_EQ(missing.code, 1);
  EXPECT_EQ(missing.err, "fsck: `/none': No such file or directory\n");
  fs.SetFault([](auto, const auto&) { return Unavailable("the NameNode cannot be reached"); });
  EXPECT_EQ(Check(fs, "/").code, 3);
}

TEST(Fsck, PassesOverFilesThatAreBeingWrittenUnlessAsked) {
  testing::FakeFileSystem fs;
  auto out = fs.Create("/open", {});
  ASSERT_TRUE(out.ok());
  EXPECT_THAT(Check(fs, "/").out, HasSubstr("Total files:\t0 (Files currently being written: 1)"));
  FsckOptions options;
  options.open_files = true;
  EXPECT_THAT(Check(fs, "/", options).out,
              HasSubstr("/open 0 bytes, replicated: replication=3, 0 block(s), OPENFORWRITE:  OK\n"));
}

TEST(Fsck, ListsOnlyDamagedBlocks) {
  testing::FakeFileSystem fs(SmallBlocks());
  fs.Put("/d/lost", std::string(1500, 'x'));
  fs.Put("/d/good", "x");
  FsckOptions options;
  options.list_corrupt = true;
  EXPECT_EQ(Check(fs, "/d", options).out,
            "The list of corrupt files under path '/d' are:\nThe filesystem under path '/d' has 0 CORRUPT files\n");
  fs.EditBlocks("/d/lost", [](auto& blocks) { blocks[1].locations.clear(); });
  const Outcome outcome = Check(fs, "/d", options);
  EXPECT_EQ(outcome.code, 4);
  EXPECT_THAT(outcome.out, ::testing::ContainsRegex("\nblk_[0-9]+_1001\t/d/lost\n.*has 1 CORRUPT files\n$"));
}

TEST(Fsck, CopiesWhatIsLeftOfDamagedFilesAndDeletesThem) {
  testing::FakeFileSystem fs(SmallBlocks());
  const std::string bytes = std::string(1024, 'a') + std::string(1024, 'b') + std::string(1024, 'c') + std::string(10, 'd');
  fs.Put("/d/torn", bytes);
  fs.Put("/d/good", "x");
  fs.EditBlocks("/d/torn", [](auto& blocks) { blocks[1].locations.clear(); });
  FsckOptions options;
  options.move = true;
  EXPECT_EQ(Check(fs, "/d", options).code, 4);
  EXPECT_EQ(fs.Get("/lost+found/d/torn/0"), std::string(1024, 'a'));
  EXPECT_EQ(fs.Get("/lost+found/d/torn/1"), std::string(1024, 'c') + std::string(10, 'd'));
  EXPECT_TRUE(fs.Has("/d/torn")) << "the damaged file stays";
  const Outcome again = Check(fs, "/d", options);
  EXPECT_EQ(again.code, 1);
  EXPECT_THAT(again.err, HasSubstr("move it away first"));
  options.move = false;
  options.remove = true;
  EXPECT_EQ(Check(fs, "/d", options).code, 4);
  EXPECT_FALSE(fs.Has("/d/torn"));
  EXPECT_TRUE(fs.Has("/d/good"));
  EXPECT_EQ(Check(fs, "/d", options).code, 0);
}

// Calls a function before each report, with the number of the earlier ones.
struct ChangingAdmin : testing::FakeAdmin {
  Result<ClusterReport> Report() override {
    ClusterReport answer;
    change(reports++, answer);
    return answer;
  }

  std::function<void(int, ClusterReport&)> change;
  int reports = 0;
};

TEST(Fsck, KeepsAFileWhoseReplicasAreReportedLate) {
  testing::FakeFileSystem fs(SmallBlocks());
  fs.Put("/new", "x");
  decltype(LocatedBlock::locations) unreported;
  const auto exchange = [&] { fs.EditBlocks("/new", [&](auto& blocks) { std::swap(blocks[0].locations, unreported); }); };
  exchange();
  ChangingAdmin admin;
  admin.change = [&](int earlier, ClusterReport&) {
    if (earlier == 2) exchange();
  };
  EXPECT_EQ(CheckWith(admin, fs, "/", {.remove = true}).code, 0);
  EXPECT_TRUE(fs.Stat("/new").ok());
}

TEST(Fsck, DeletesNothingMoreAfterAFailover) {
  testing::FakeFileSystem fs(SmallBlocks());
  for (const char* path : {"/a", "/b"}) {
    fs.Put(path, "x");
    fs.EditBlocks(path, [](auto& blocks) { blocks[0].locations.clear(); });
  }
  ChangingAdmin admin;
  admin.change = [&](int, ClusterReport& answer) { answer.epoch = fs.Stat("/a").ok() ? 1 : 2; };
  const Outcome outcome = CheckWith(admin, fs, "/", {.remove = true});
  EXPECT_NE(outcome.code, 0);
  EXPECT_THAT(outcome.err, HasSubstr("/b was not deleted"));
  EXPECT_TRUE(fs.Stat("/b").ok());
}

TEST(Fsck, TellsThatAllReplicasLieOnOneRack) {
  testing::FakeFileSystem fs;
  fs.Put("/f", "x");
  fs.EditBlocks("/f", [](auto& blocks) {
    for (DataNodeInfo& node : blocks[0].locations) node.rack = "/rack1";
  });
  const Outcome outcome = Check(fs, "/");
  EXPECT_EQ(outcome.code, 0);
  EXPECT_THAT(outcome.out, HasSubstr("Replica placement policy is violated for blk_"));
  EXPECT_THAT(outcome.out, HasSubstr("Mis-replicated blocks:\t\t1 (100.0 %)"));
}

TEST(Fsck, WalksPageByPage) {
  testing::FakeFileSystem fs;
  for (int i = 0; i < 7; ++i) fs.Put("/d/sub" + std::to_string(i % 2) + "/f" + std::to_string(i), "x");
  const std::string whole = Check(fs, "/", {.files = true}).out;
  fs.SetListLimit(1);
  const std::string paged = Check(fs, "/", {.files = true}).out;
  const auto body = [](const std::string& text) {
    return text.substr(text.find('\n'), text.find("FSCK ended") - text.find('\n'));
  };
  EXPECT_EQ(body(paged), body(whole));
  EXPECT_THAT(whole, HasSubstr("Total files:\t7"));
}

TEST(FsckBlocks, NamesTheFileAndEachReplica) {
  testing::FakeAdmin admin;
  const DataNodeInfo node = admin.report.nodes[0].node;
  admin.blocks = {
      {"/f", {BlockId(7), Generation(1001), 5}, 3, false, {{node, ReplicaState::kLive}, {node, ReplicaState::kCorrupt}}},
      {"/g", {BlockId(8), Generation(1002), 5}, 1, false, {{node, ReplicaState::kDead}}}};
  std::ostringstream out, err;
  EXPECT_EQ(FsckBlocks(admin, "blk_7", false, out, err), 0);
  EXPECT_EQ(out.str(),
            "Block Id: blk_7_1001\nBlock belongs to: /f\nNo. of Expected Replica: 3\nNo. of live Replica: 1\n"
            "No. of excess Replica: 0\nNo. of stale Replica: 0\nNo. of decommissioned Replica: 0\n"
            "No. of decommissioning Replica: 0\nNo. of corrupted Replica: 1\n"
            "Block replica on datanode/rack: node1/rack2 is HEALTHY\nBlock replica on datanode/rack: node1/rack2 is CORRUPT\n");
  EXPECT_EQ(FsckBlocks(admin, "blk_7_1001 8", true, out, err), 4);
  EXPECT_EQ(FsckBlocks(admin, "blk_9", false, out, err), 1);
  EXPECT_THAT(err.str(), HasSubstr("blk_9 does not exist"));
  EXPECT_EQ(FsckBlocks(admin, "block", false, out, err), 2);
}

}  // namespace
}  // namespace tusk::dfs::shell
