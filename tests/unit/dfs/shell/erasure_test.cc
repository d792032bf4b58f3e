// How the shell's commands show erasure coding policies and stripes.
#include <glog/logging.h>
#include <gmock/gmock.h>

#include <sstream>

#include "dfs/client/directory_attributes.h"
#include "dfs/shell/dfsadmin.h"
#include "dfs/shell/erasure/command.h"
#include "dfs/shell/fsck/fsck.h"
#include "dfs/shell/verb.h"
#include "tests/harness/fake_admin.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::dfs::shell {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class ErasureShell : public ::testing::Test {
 protected:
  static constexpr int64_t kWrittenMs = 1'700'000'000'000, kDayMs = 86'400'000;
  static constexpr ErasureCode kSmallCode{3, 2};

  ErasureShell() {
    fs_->SetNow(kWrittenMs);
    fs_->Put("/cold/file", std::string(3072, 'x'));
    CHECK(fs_->Mkdirs("/cold/hot", true).ok());
  }

  static std::shared_ptr<testing::FakeFileSystem> WithSmallBlocks() {
    testing::FakeFileSystem::Options options;
    options.block_size = 1024;
    return std::make_shared<testing::FakeFileSystem>(options);
  }

  Shell::Connect Connect() {
    out_.str("");
    err_.str("");
    return [this]() -> Result<std::shared_ptr<FileSystem>> { return std::shared_ptr<FileSystem>(fs_); };
  }
  int Ec(const std::vector<std::string>& args) {
    const auto admin = [this]() -> Result<std::shared_ptr<Admin>> { return std::shared_ptr<Admin>(admin_); };
    return RunErasureCommand(args, {Connect(), admin, {std::chrono::hours(48), 100}, kWrittenMs + 3 * kDayMs, out_, err_});
  }
  std::string EcSays(const std::vector<std::string>& args) {
    EXPECT_EQ(Ec(args), 0) << err_.str();
    return out_.str();
  }
  std::string DfsSays(const std::vector<std::string>& args) {
    Shell shell(Connect(), out_, err_, false);
    EXPECT_EQ(RunVerb(shell, args), 0) << err_.str();
    return out_.str();
  }
  std::string FsckSays(FsckOptions options, int code = 0) {
    options.sleep = [](std::chrono::milliseconds) {};
    std::ostringstream out;
    EXPECT_EQ(Fsck(*fs_, *admin_, "/", options, out, out), code);
    return out.str();
  }

  void GrowTo(size_t nodes, size_t racks) {
    admin_->report.nodes.assign(nodes, NodeReport(admin_->report.nodes[0]));
    for (size_t i = 0; i < nodes; ++i) admin_->report.nodes[i].node.rack = "/rack" + std::to_string(i % racks);
  }
  // Makes the file's three blocks a stripe, whose first members have lost their replicas.
  void Encode(size_t absent = 0) {
    CHECK(fs_->SetErasurePolicy("/cold", kSmallCode).ok());
    fs_->EditBlocks("/cold/file", [&](auto& blocks) {
      for (size_t i = 0; i < blocks.size(); ++i) {
        blocks[i].stripe = {77, kSmallCode, static_cast<int8_t>(2 - static_cast<int>(absent))};
        if (absent <= 2) blocks[i].decoders = {blocks[i].locations.back()};
        blocks[i].locations.resize(i < absent ? 0 : 1);
      }
    });
  }

  const std::shared_ptr<testing::FakeFileSystem> fs_ = WithSmallBlocks();
  const std::shared_ptr<testing::FakeAdmin> admin_ = std::make_shared<testing::FakeAdmin>();
  std::ostringstream out_, err_;
};

TEST_F(ErasureShell, APolicyIsSetInheritedAndRemoved) {
  GrowTo(10, 1);
  admin_->settings.settings.push_back({"ec.min_age", "8d", "default", "", true});
  EXPECT_EQ(EcSays({"get", "/cold"}), "REPLICATION (no policy is set)\n");
  EXPECT_EQ(EcSays({"set", "/cold", "rs-6-3"}),
            "Set the policy RS-6-3 on /cold.\n"
            "Files are encoded in the background once they have not been modified for 8d (ec.min_age).\n");
  EXPECT_EQ(err_.str(), "");
  EXPECT_EQ(EcSays({"get", "/cold/file"}), "RS-6-3 (set on /cold)\n");
  EcSays({"set", "/cold/hot", "REPLICATION"});
  EXPECT_EQ(EcSays({"get", "/cold/hot", "--json"}), "{\"policy\":\"REPLICATION\",\"directory\":\"/cold/hot\"}\n");
  EXPECT_THAT(EcSays({"unset", "/cold/hot"}), HasSubstr("It now inherits RS-6-3 from /cold."));
  EXPECT_THAT(EcSays({"unset", "/cold"}), HasSubstr("get their replicas back"));
  EXPECT_EQ(Ec({"unset", "/cold"}), 1);
  EXPECT_EQ(Ec({"set", "/cold", "RS-10-4"}), 2);
  EXPECT_THAT(err_.str(), HasSubstr("choose RS-3-2, RS-6-3 or REPLICATION"));
}

TEST_F(ErasureShell, SettingAPolicyWarnsOfASmallCluster) {
  const auto warning = [this](size_t nodes, size_t racks, const std::string& policy) {
    GrowTo(nodes, racks);
    EcSays({"set", "/cold", policy});
    return err_.str();
  };
  EXPECT_THAT(warning(5, 1, "RS-3-2"), HasSubstr("RS-3-2 needs 6 DataNodes in service, and the cluster has 5; add DataNodes\n"));
  EXPECT_THAT(warning(9, 3, "RS-6-3"), HasSubstr("add DataNodes, or choose RS-3-2"));
  EXPECT_THAT(warning(10, 2, "RS-6-3"), HasSubstr("add a third rack"));
  EXPECT_EQ(warning(6, 3, "RS-3-2"), "");
  EXPECT_EQ(warning(1, 1, "REPLICATION"), "");
}

TEST_F(ErasureShell, AUserWhoMayNotSeeTheClusterStillSetsAPolicy) {
  admin_->failure = Status(Code::kPermissionDenied, "only the superuser may");
  EXPECT_THAT(EcSays({"set", "/cold", "RS-3-2"}), HasSubstr("for 2d (ec.min_age)"));
  EXPECT_THAT(EcSays({"status", "/cold"}), HasSubstr("3 KB waiting"));
}

TEST_F(ErasureShell, TheVerbsOfHdfsAnswerInItsWords) {
  GrowTo(6, 1);
  EXPECT_EQ(EcSays({"-getPolicy", "-path", "/cold"}), "The erasure coding policy of /cold is unspecified\n");
  EXPECT_EQ(EcSays({"-setPolicy", "-path", "/cold"}), "Set default erasure coding policy on /cold\n");
  EXPECT_EQ(EcSays({"-getPolicy", "-path", "/cold/file"}), "RS-6-3-1024k\n");
  EXPECT_EQ(EcSays({"-setPolicy", "-policy", "RS-3-2-1024k", "-path", "/cold"}),
            "Set RS-3-2-1024k erasure coding policy on /cold\n");
  EXPECT_EQ(EcSays({"-setPolicy", "-path", "/cold/hot", "-replicate"}), "Set replication erasure coding policy on /cold/hot\n");
  EXPECT_EQ(EcSays({"-unsetPolicy", "-path", "/cold"}), "Unset erasure coding policy from /cold\n");
  EXPECT_EQ(EcSays({"-enablePolicy", "-policy", "RS-3-2-1024k"}), "Erasure coding policy RS-3-2-1024k is enabled\n");
  EXPECT_THAT(EcSays({"-help", "setPolicy"}), HasSubstr("-setPolicy -path PATH"));
  EXPECT_THAT(EcSays({"-listPolicies"}),
              HasSubstr("numDataUnits=6, numParityUnits=3]], CellSize=1048576, Id=1], State=ENABLED\n"));
  EXPECT_EQ(EcSays({"-verifyClusterSetup", "-policy", "RS-3-2"}), "The cluster setup can support EC policies: RS-3-2-1024k\n");
  EXPECT_EQ(Ec({"-verifyClusterSetup", "-policy", "RS-3-2", "RS-6-3"}), 4);
  EXPECT_THAT(out_.str(), HasSubstr("10 DataNodes are required for the erasure coding policies: RS-3-2-1024k, RS-6-3-1024k."));
}

TEST_F(ErasureShell, OtherVerbsAndFlagsOfHdfsAreRefusedByName) {
  const auto refusal = [this](const std::vector<std::string>& args) {
    EXPECT_EQ(Ec(args), 2);
    return err_.str();
  };
  EXPECT_THAT(refusal({"-addPolicies", "-policyFile", "x"}),
              HasSubstr("-addPolicies is not supported: the policies are built in"));
  EXPECT_THAT(refusal({"-disablePolicy", "-policy", "RS-6-3"}), HasSubstr("-disablePolicy is not supported"));
  EXPECT_THAT(refusal({"-enablePolicy", "-policy", "XOR-2-1-1024k"}), HasSubstr("no erasure coding policy \"XOR-2-1-1024k\""));
  EXPECT_THAT(refusal({"-setPolicy", "-path", "/cold", "-replicate", "-policy", "RS-6-3"}), HasSubstr("at the same time"));
  EXPECT_THAT(refusal({"-getPolicy", "-path", "/cold", "-policy", "RS-6-3"}), HasSubstr("\"-policy\" is not expected"));
  EXPECT_THAT(refusal({"-setPolicy", "-path"}), HasSubstr("-path wants a value"));
  EXPECT_THAT(refusal({"-setPolice"}), HasSubstr("did you mean -setPolicy?"));
}

TEST_F(ErasureShell, TheStatusOfATreeSaysWhyBytesAreStillReplicated) {
  Encode(1);
  fs_->Put("/cold/waits", std::string(1024, 'x'));
  fs_->Put("/cold/small", std::string(100, 'x'));
  fs_->Put("/cold/many", std::string(200, 'x'));
  ASSERT_TRUE(fs_->SetReplication("/cold/many", 4).ok());
  fs_->Put("/cold/hot/exempt", std::string(300, 'x'));
  ASSERT_TRUE(fs_->SetErasurePolicy("/cold/hot", kReplicated).ok());
  fs_->SetNow(kWrittenMs + 2 * kDayMs);
  fs_->Put("/cold/young", std::string(400, 'x'));
  EXPECT_EQ(EcSays({"status", "/cold"}),
            "Policy:            RS-3-2 (set on /cold)\n"
            "Stripes:           1, 1 degraded\n"
            "Encoded:           3 KB\n"
            "Still replicated:  1.98 KB\n"
            "  1 KB waiting to be encoded\n"
            "  400 B in files that are open or younger than 2d (ec.min_age)\n"
            "  100 B in blocks of up to 100 B (dfs.packed_block_bytes)\n"
            "  200 B in files whose replicas survive more failures than a stripe; see `tusk dfs -setrep`\n"
            "  300 B without a policy that encodes\n"
            "Saved:             4 KB (1.67 stored bytes for each byte instead of 3.00)\n"
            "Safety:            the encoded data survives 1 more failure; the replicated data survives 2 more failures\n"
            "Obstacle:          RS-3-2 needs 6 DataNodes in service, and the cluster has 2; add DataNodes\n");
  EXPECT_THAT(EcSays({"status", "/cold/file", "--json"}),
              HasSubstr("\"degraded\":1,\"lost\":0,\"margin\":1,\"unencoded_bytes\":0,"));
}

TEST_F(ErasureShell, TheClustersFiguresAppearInTheReportOnlyWithStripes) {
  admin_->report.erasure = {.policies = 1, .obstacle = "add DataNodes"};
  EXPECT_THAT(AdminReportText(admin_->report) + AdminReportJson(admin_->report), Not(HasSubstr("rasure")));
  EXPECT_THAT(EcSays({"status"}), HasSubstr("Obstacle:          add DataNodes\n"));
  admin_->report.erasure = {
      .stripes = 2, .data_bytes = 600, .parity_bytes = 300, .replicated_bytes = 600, .lost = 1, .margin = -1};
  EXPECT_THAT(AdminReportText(admin_->report), HasSubstr("\tLost stripes: 1\n"));
  EXPECT_THAT(EcSays({"status"}), HasSubstr("Saved:             -300 B"));
  EXPECT_THAT(out_.str(), HasSubstr("some data cannot be read"));
  EXPECT_THAT(EcSays({"status", "--json"}), HasSubstr("\"saved_bytes\":-300,"));
}

TEST_F(ErasureShell, TheStatusSaysWhenARackIsARisk) {
  Encode();
  admin_->report.erasure = {.stripes = 7, .margin = 2};
  EXPECT_THAT(EcSays({"status"}), HasSubstr("survives 2 more failures\n"));
  admin_->report.rack_dependent_stripes = 4;
  const std::string warning = "survives 2 more failures, but 4 of the cluster's stripes would not survive the loss of a rack\n";
  EXPECT_THAT(EcSays({"status"}), HasSubstr(warning));
  EXPECT_THAT(EcSays({"status", "/cold"}), HasSubstr(warning));
  EXPECT_THAT(EcSays({"status", "--json"}), HasSubstr("\"rack_dependent\":4"));
}

TEST_F(ErasureShell, ListingsShowThePolicy) {
  ASSERT_TRUE(fs_->SetErasurePolicy("/cold", kSmallCode).ok());
  ASSERT_TRUE(fs_->SetErasurePolicy("/cold/hot", kReplicated).ok());
  EXPECT_THAT(DfsSays({"-ls", "-e", "/cold"}), HasSubstr("supergroup RS-3-2-1024k       3072 "));
  EXPECT_THAT(out_.str(), HasSubstr("supergroup replication           0 "));
  EXPECT_THAT(DfsSays({"-ls", "-e", "--json", "/cold/file"}), HasSubstr("\"ec\":\"RS-3-2\""));
  EXPECT_THAT(DfsSays({"-count", "-e", "/cold"}), HasSubstr(" EC:RS-3-2-1024k /cold\n"));
  EXPECT_THAT(DfsSays({"-count", "-e", "/cold/hot"}), HasSubstr(" EC:replication /cold/hot\n"));
}

TEST_F(ErasureShell, SetrepDoesNotWaitForBlocksThatStayEncoded) {
  Encode();
  EXPECT_THAT(DfsSays({"-setrep", "-w", "3", "/cold/file"}), HasSubstr("done (3 block(s) stay erasure coded)\n"));
}

TEST_F(ErasureShell, FsckTakesOneReplicaOfAMemberForEnough) {
  Encode();
  const std::string out = FsckSays({.blocks = true, .storage_policies = true});
  EXPECT_THAT(out, HasSubstr("3072 bytes, erasure-coded: policy=RS-3-2, replication=3, 3 block(s):  OK\n"));
  EXPECT_THAT(out, HasSubstr("Live_repl=1 stripe=blk_77 policy=RS-3-2 margin=2\n"));
  EXPECT_THAT(out, HasSubstr("Under-replicated blocks:\t0 (0.0 %)\n Mis-replicated blocks:\t\t0 (0.0 %)"));
  EXPECT_THAT(out, HasSubstr(" Encoded blocks:\t\t3\n"));
  EXPECT_THAT(out, HasSubstr("All blocks satisfy specified storage policy."));
}

TEST_F(ErasureShell, FsckNeverTouchesAFileThatCanBeDecoded) {
  Encode(1);
  fs_->EditBlocks("/cold/file", [](auto& blocks) { blocks[1].corrupt = true; });
  const std::string out = FsckSays({.remove = true, .move = true});
  EXPECT_THAT(out, HasSubstr("It has no replica and is read by decoding; the stripe survives 1 more failure.\n"));
  EXPECT_THAT(out, HasSubstr("is HEALTHY"));
  EXPECT_TRUE(fs_->Stat("/cold/file").ok());
  EXPECT_FALSE(fs_->Stat("/lost+found").ok());
  EXPECT_THAT(FsckSays({.list_corrupt = true}), HasSubstr("has 0 CORRUPT files"));
  EXPECT_THAT(FsckSays({.json = true}),
              HasSubstr("\"encoded\":{\"bytes\":3072,\"blocks\":3,\"degraded\":3,\"decoded\":2,\"undecodable\":0,\"margin\":1}"));
}

TEST_F(ErasureShell, FsckNamesAFileThatCannotBeDecoded) {
  Encode(3);
  const std::string out = FsckSays({}, 4);
  EXPECT_THAT(out, HasSubstr("/cold/file: MISSING 3 blocks of total size 3072 B\n"));
  EXPECT_THAT(out, HasSubstr("Undecodable blocks:\t\t3\n Weakest stripe:\t\tcannot be decoded\n"));
}

TEST_F(ErasureShell, FsckShowsTheStripeOfABlock) {
  const DataNodeInfo node = admin_->report.nodes[0].node;
  BlockReport& report = admin_->blocks.emplace_back();
  report.block = {BlockId(1), Generation(5), 10};
  report.replication = 1;
  report.stripe = {4, kSmallCode, 1};
  for (uint64_t id = 1; id <= 5; ++id) report.members.push_back({{BlockId(id), Generation(5), 10}, id == 2, {node}});
  report.members[0].holders.clear();
  EXPECT_EQ(FsckBlocks(*admin_, "blk_1", false, out_, err_), 0);
  EXPECT_THAT(out_.str(), HasSubstr("Stripe: blk_4 (RS-3-2) survives 1 more failure\n0. blk_1_5 len=10 data NO REPLICA\n"
                                    "1. blk_2_5 len=10 deleted node1/rack2\n2. blk_3_5 len=10 data node1/rack2\n"
                                    "3. blk_4_5 len=10 parity node1/rack2\n"));
  report.stripe.margin = -1;
  EXPECT_EQ(FsckBlocks(*admin_, "blk_1", true, out_, err_), 4);
  EXPECT_THAT(out_.str(), HasSubstr("\"role\":\"parity\""));
}

TEST_F(ErasureShell, TheCopyOfADirectoryGetsOnlyItsOwnPolicy) {
  ASSERT_TRUE(fs_->SetErasurePolicy("/cold", kSmallCode).ok());
  for (const auto& [original, expected] : {std::pair{"/cold/hot", kReplicated}, std::pair{"/cold", kSmallCode}}) {
    ASSERT_TRUE(fs_->Mkdirs("/copy", true).ok());
    ASSERT_TRUE(CopyDirectoryAttributes(*fs_, original, "/copy").ok());
    EXPECT_EQ(fs_->GetErasurePolicy("/copy")->code, expected) << original;
  }
}

}  // namespace
}  // namespace tusk::dfs::shell
