#include "dfs/namenode/ops/anchor.h"

#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::namenode {
namespace {

// The fixture skips the check at a request's arrival, so a change meets only the one in its entry.
class AnchoredRequests : public CoreFixture {
 protected:
  void SetUp() override {
    for (const char* path : {"/shared/table", "/secret"}) ASSERT_EQ(Mkdir(path), OkStatus());
    table_ = StatPath("/shared/table")->inode;
  }
  void FillAnchored(wire::CallerId::Builder caller, bool repeat) {
    FillCaller(caller, client, repeat);
    auto anchor = caller.initAnchor();
    anchor.setPath("/shared/table");
    anchor.setInode(table_.value());
  }
  Status MakeInTable(const std::string& name) {
    return Call<kMkdirs>([&](auto request) {
      FillAnchored(request.initCaller(), false);
      request.setPath("/shared/table/" + name);
      request.setParents(true);
      request.setMode(0755);
    });
  }
  Status Arrive(bool repeat = false) {
    capnp::MallocMessageBuilder message;
    auto caller = message.initRoot<wire::CallerId>();
    FillAnchored(caller, repeat);
    return CheckAnchor(*core, caller.asReader());
  }
  Status LinkTableTo(const std::string& target) {
    return Call<kCreateSymlink>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setPath("/shared/table");
      request.setTarget(target);
    });
  }

  InodeId table_;
};

TEST_F(AnchoredRequests, ReachNothingThatHasTakenTheDirectorysPlace) {
  EXPECT_EQ(Arrive(), OkStatus());
  EXPECT_EQ(MakeInTable("first"), OkStatus());
  ASSERT_EQ(RenamePath("/shared/table", "/shared/moved"), OkStatus());
  EXPECT_EQ(Arrive().code(), Code::kNotFound);
  EXPECT_EQ(MakeInTable("second").code(), Code::kNotFound);
  ASSERT_EQ(LinkTableTo("/secret"), OkStatus());
  EXPECT_EQ(Arrive().code(), Code::kAborted);
  EXPECT_EQ(MakeInTable("second").code(), Code::kAborted);
  EXPECT_TRUE(Names("/secret")->empty());
  const uint32_t digest = core->state->Digest();
  Restart();
  EXPECT_EQ(core->state->Digest(), digest);
}

TEST_F(AnchoredRequests, MayReachTheirDirectoryThroughASymlink) {
  ASSERT_EQ(RenamePath("/shared/table", "/shared/moved"), OkStatus());
  ASSERT_EQ(LinkTableTo("/shared/moved"), OkStatus());
  EXPECT_EQ(MakeInTable("made"), OkStatus());
  EXPECT_TRUE(StatPath("/shared/moved/made").ok());
}

TEST_F(AnchoredRequests, GetTheirFirstAnswerWhenTheyAreRepeatedAfterAMove) {
  ASSERT_EQ(MakeInTable("made"), OkStatus());
  TestClient other;
  other.low = 2;
  std::swap(client, other);
  ASSERT_EQ(RenamePath("/shared/table", "/shared/moved"), OkStatus());
  std::swap(client, other);
  EXPECT_EQ(Arrive(true), OkStatus());
}

TEST_F(AnchoredRequests, KeepTheAnchorOutOfTheLogUntilAllMembersKnowIt) {
  const std::string peer = "10.0.1.2:8020";
  replicated_log->peers = {peer};
  core->peer_levels.Note(peer, kErasureCodingLevel);
  ASSERT_EQ(RenamePath("/shared/table", "/shared/moved"), OkStatus());
  ASSERT_EQ(Mkdir("/shared/table"), OkStatus());
  EXPECT_EQ(Arrive().code(), Code::kAborted);
  EXPECT_EQ(MakeInTable("first"), OkStatus());
  core->peer_levels.Note(peer, kAnchorLevel);
  EXPECT_EQ(MakeInTable("second").code(), Code::kAborted);
}

}  // namespace
}  // namespace tusk::dfs::namenode
