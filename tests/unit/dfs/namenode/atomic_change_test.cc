// Conditions, attributes and renames in one entry of the log.
#include <gmock/gmock.h>

#include "dfs/namenode/namespace/acl.h"
#include "dfs/namenode/namespace/xattrs.h"
#include "dfs/namenode/ops/atomic_change.h"
#include "dfs/protocol/atomic_change_wire.h"
#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::namenode {
namespace {

using ChangeKind = AttributeChange::Kind;
using ChangeScope = AttributeChange::Scope;

class AtomicChanges : public CoreFixture {
 protected:
  void SetUp() override {
    for (const char* file : {"/table/log/new", "/table/part", "/table/state/secret"}) ASSERT_TRUE(WriteEmpty(file).ok());
  }
  // Also renames /table/log/new to `to`, which gets the entry's time.
  Status Change(const std::vector<PathCondition>& conditions, const std::vector<AttributeChange>& attributes,
                const std::string& to = "/table/log/1") {
    return Call<kAtomicChange>([&](auto request) {
      FillCaller(request.initCaller(), client);
      ToWire(conditions, attributes, request);
      auto step = request.initSteps(1)[0];
      step.setFrom("/table/log/new");
      step.setTo(to);
      request.setTouchedSteps(1);
    });
  }
  // Joins /parts/1 and /parts/2, which take the place of /table/part, and makes /table/new.
  Status JoinParts(const std::string& removed) {
    return Call<kAtomicChange>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setDirectories({"/table/new"});
      request.setUmask(027);
      request.setJoined({"/parts/1", "/parts/2"});
      request.setRemovals({"/table/part", removed.c_str()});
      auto step = request.initSteps(1)[0];
      step.setFrom("/parts/1");
      step.setTo("/table/part");
    });
  }
  Status CloseIf(InodeId file, const PathCondition& condition) {
    return Call<kAtomicComplete>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setInode(file.value());
      ToWire({condition}, {{.kind = ChangeKind::kVersionXattr, .path = "/table/copy", .xattr = {"user.of", "v"}}}, request);
    });
  }
  // Returns what was reached, and then the children's names.
  std::vector<std::string> Listed(const std::string& path, uint32_t limit = 0, std::string_view prefix = "",
                                  std::string_view first = "") {
    capnp::MallocMessageBuilder message;
    const auto fill = [&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setPath(path);
      request.setXattr("user.of");
      request.setLimit(limit);
      request.setPrefix(DataOf(prefix));
      request.setFirst(DataOf(first));
    };
    EXPECT_EQ(Call<kListVersions>(fill, &message), OkStatus());
    const auto reply = message.getRoot<wire::ListVersionsReply>().asReader();
    std::vector<std::string> names{reply.getReached().getStatus().getName()};
    for (const auto child : reply.getChildren()) names.emplace_back(child.getStatus().getName());
    if (reply.getMore()) names.emplace_back("...");
    return names;
  }
  std::string VersionAt(const std::string& path) { return VersionOf(core->state->view(), At(path).id, At(path).inode); }
  Found At(const std::string& path) { return *FindPath(core->state->view(), path); }
  Xattrs XattrsOf(const std::string& path) { return FindXattrs(core->state->view(), At(path).id, At(path).inode); }
  bool NamesAnn(const std::string& path) { return std::ranges::count(DecodeAcl(At(path).inode.acl), "ann", &AclEntry::name) > 0; }

  static AttributeChange Grant(ChangeScope scope) {
    return {ChangeKind::kModifyAcl, scope, "/table", "state", *ParseAcl("user:ann:r--", true)};
  }
  const AttributeChange mark_{.kind = ChangeKind::kWriteXattr, .path = "/table", .xattr = {"user.version", "2"}};
};

TEST_F(AtomicChanges, ChangeNothingIfOneConditionFails) {
  const std::vector<PathCondition> failing = {
      PathCondition::Absent("/table/part"), {.path = "/table/other"},
      {.path = "/table/part/below"},        {.path = "/table/part", .inode = At("/table").id},
      {.path = "/table", .children = 2},    {.path = "/table", .xattr = Xattr{"user.version", "1"}}};
  for (const PathCondition& condition : failing) {
    const Status status = Change({PathCondition::Absent("/nothing"), condition}, {mark_});
    EXPECT_TRUE(IsFailedCondition(status)) << status;
    EXPECT_EQ(status.subject(), condition.path);
  }
  EXPECT_TRUE(StatPath("/table/log/new").ok());
  EXPECT_THAT(XattrsOf("/table"), ::testing::IsEmpty());
}

TEST_F(AtomicChanges, AreOneEntryThatIsReplayedAlike) {
  const auto before = core->state->meta().applied;
  const AttributeChange stamp{.kind = ChangeKind::kStampXattr, .path = "/table/part", .xattr = {"user.time", "at "}};
  ASSERT_EQ(Change({PathCondition::Absent("/table/part/below"),
                    {.path = "/table", .inode = At("/table").id, .children = 3, .xattr = Xattr{"user.version", ""}}},
                   {mark_, stamp}),
            OkStatus());
  EXPECT_EQ(core->state->meta().applied, before + 1);
  EXPECT_EQ(XattrsOf("/table"), Xattrs{mark_.xattr});
  EXPECT_EQ(XattrsOf("/table/part").at(0).value, "at " + std::to_string(At("/table/log/1").inode.modified_ms));
  const uint32_t digest = core->state->Digest();
  Restart();
  EXPECT_EQ(core->state->Digest(), digest);
}

TEST_F(AtomicChanges, GiveTouchedFilesTheTimeOfTheEntry) {
  clock.Advance(std::chrono::seconds(3));
  ASSERT_EQ(Change({}, {}), OkStatus());
  EXPECT_EQ(At("/table/log/1").inode.modified_ms, clock.WallMillis());
}

TEST_F(AtomicChanges, ReachTheFilesOfATreeButNotItsException) {
  ASSERT_EQ(Change({}, {Grant(ChangeScope::kFiles)}), OkStatus());
  for (const char* path : {"/table/part", "/table/log/1"}) EXPECT_TRUE(NamesAnn(path)) << path;
  for (const char* path : {"/table", "/table/log", "/table/state/secret"}) EXPECT_FALSE(NamesAnn(path)) << path;
}

TEST_F(AtomicChanges, ReachTheDirectoriesOfATreeButNotItsException) {
  ASSERT_EQ(Change({}, {Grant(ChangeScope::kDirectories)}), OkStatus());
  for (const char* path : {"/table", "/table/log"}) EXPECT_TRUE(NamesAnn(path)) << path;
  for (const char* path : {"/table/part", "/table/state"}) EXPECT_FALSE(NamesAnn(path)) << path;
}

TEST_F(AtomicChanges, KeepNoAttributeIfARenameFails) {
  EXPECT_EQ(Change({}, {mark_, Grant(ChangeScope::kDirectories)}, "/table/part").code(), Code::kAlreadyExists);
  EXPECT_FALSE(NamesAnn("/table"));
  EXPECT_THAT(XattrsOf("/table"), ::testing::IsEmpty());
}

TEST_F(AtomicChanges, JoinReplaceAndMakeDirectoriesTogetherOrNotAtAll) {
  AddNodes(3);
  WriteFile("/parts/1", {100});
  WriteFile("/parts/2", {20});
  EXPECT_EQ(JoinParts("/table/log").code(), Code::kNotEmpty);
  EXPECT_EQ(At("/parts/1").inode.length, 100u);
  EXPECT_EQ(At("/table").inode.children, 3u);
  ASSERT_EQ(JoinParts("/missing"), OkStatus());
  EXPECT_EQ(At("/table/part").inode.length, 120u);
  EXPECT_EQ(At("/parts").inode.children, 0u);
  EXPECT_EQ(At("/table/new").inode.mode, 0750);
  const uint32_t digest = core->state->Digest();
  Restart();
  EXPECT_EQ(core->state->Digest(), digest);
}

TEST_F(AtomicChanges, CloseAFileOnlyIfTheConditionsHold) {
  const InodeId old = At("/table/part").id, copy = *CreateFile("/table/copy", client, true, 3, true, "/table/part");
  EXPECT_TRUE(IsFailedCondition(CloseIf(copy, PathCondition::Absent("/table/part"))));
  EXPECT_TRUE(IsFailedCondition(CloseIf(copy, {.path = "/table/part", .version = "another"})));
  EXPECT_EQ(At("/table/part").id, old);
  ASSERT_EQ(CloseIf(copy, {.path = "/table/part", .inode = old, .version = VersionAt("/table/part")}), OkStatus());
  EXPECT_EQ(At("/table/part").id, copy);
  EXPECT_EQ(XattrsOf("/table/part").at(0).value, "v" + VersionAt("/table/part"));
}

TEST_F(AtomicChanges, MoveAFileToTheTrashOnlyIfTheConditionsHoldAndAllMembersCheckThem) {
  options.trash_interval = std::chrono::hours(1);
  Restart();
  const auto delete_if = [&](const std::string& version) {
    return Call<kConditionalDelete>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setPath("/table/part");
      ToWire(PathCondition{.path = "/table/part", .version = version}, request.initConditions(1)[0]);
    });
  };
  const std::string peer = "10.0.1.2:8020", version = VersionAt("/table/part");
  replicated_log->peers = {peer};
  core->peer_levels.Note(peer, kErasureCodingLevel);
  EXPECT_EQ(delete_if(version).code(), Code::kUnimplemented);
  core->peer_levels.Note(peer, kConditionalDeleteLevel);
  EXPECT_TRUE(IsFailedCondition(delete_if("another")));
  ASSERT_EQ(delete_if(version), OkStatus());
  EXPECT_FALSE(StatPath("/table/part").ok());
  EXPECT_TRUE(StatPath("/user/tester/.Trash/Current/table/part").ok());
  const uint32_t digest = core->state->Digest();
  Restart();
  EXPECT_EQ(core->state->Digest(), digest);
}

TEST_F(AtomicChanges, HaveVersionsThatFollowContentAndPermissions) {
  AddNodes(3);
  WriteFile("/a", {100});
  WriteFile("/b", {100});
  EXPECT_NE(VersionAt("/a"), VersionAt("/b"));
  const std::string before = VersionAt("/table");
  ASSERT_EQ(Change({}, {mark_}, "/table/moved"), OkStatus());
  EXPECT_EQ(VersionAt("/table"), before);
  ASSERT_EQ(RenamePath("/table/moved", "/table/log/new"), OkStatus());
  ASSERT_EQ(Change({}, {Grant(ChangeScope::kItself)}), OkStatus());
  EXPECT_NE(VersionAt("/table"), before);
}

TEST_F(AtomicChanges, ListVersionsAsFarAsThePathLeadsWithoutALink) {
  using ::testing::ElementsAre;
  ASSERT_EQ(Call<kCreateSymlink>([&](auto request) {
              FillCaller(request.initCaller(), client);
              request.setPath("/table/link");
              request.setTarget("log");
            }),
            OkStatus());
  EXPECT_THAT(Listed("/table/link/new", 9), ElementsAre("/table/link"));
  EXPECT_THAT(Listed("/table/part/below", 9), ElementsAre("/table/part"));
  EXPECT_THAT(Listed("/table/missing/below", 9), ElementsAre("/table"));
  EXPECT_THAT(Listed("/table", 9, "l"), ElementsAre("/table", "link", "log"));
  EXPECT_THAT(Listed("/table", 2, "", "log"), ElementsAre("/table", "log", "part", "..."));
  EXPECT_THAT(Listed("/table", 9, "l", "m"), ElementsAre("/table"));
}

TEST_F(AtomicChanges, NeedTheRightsOfTheirParts) {
  options.permissions = true;
  options.superuser = "root";
  Restart();
  core->groups.Put("bob", {});
  client.user = "bob";
  const AttributeChange take{.kind = ChangeKind::kChangeOwner, .path = "/table", .owner = "bob"};
  for (const AttributeChange& change : {mark_, take, Grant(ChangeScope::kFiles)}) {
    const Status status = Call<kAtomicChange>([&](auto request) {
      FillCaller(request.initCaller(), client);
      ToWire(change, request.initAttributes(1)[0]);
    });
    EXPECT_EQ(status.code(), Code::kPermissionDenied) << status;
  }
}

TEST_F(AtomicChanges, GiveAFileThePermissionsOfTheOneThatItReplacesOnceAllMembersCan) {
  ASSERT_EQ(
      Change({}, {{ChangeKind::kModifyAcl, ChangeScope::kItself, "/table/part", "", *ParseAcl("user:ann:r--,other::---", true)}}),
      OkStatus());
  const auto replace = [&](const std::string& replaced) {
    return Call<kAtomicChange>([&](auto request) {
      FillCaller(request.initCaller(), client);
      const AttributeChange change{
          .kind = ChangeKind::kWriteXattr, .path = "/table/log/1", .xattr = {"user.of", "v"}, .replaces = replaced};
      ToWire(change, request.initAttributes(1)[0]);
    });
  };
  const std::string peer = "10.0.1.2:8020";
  replicated_log->peers = {peer};
  core->peer_levels.Note(peer, kErasureCodingLevel);
  ASSERT_EQ(replace("/table/part"), OkStatus());
  EXPECT_FALSE(NamesAnn("/table/log/1"));
  core->peer_levels.Note(peer, kReplacedPermissionsLevel);
  ASSERT_EQ(replace("/table/part"), OkStatus());
  EXPECT_TRUE(NamesAnn("/table/log/1"));
  EXPECT_EQ(At("/table/log/1").inode.mode, At("/table/part").inode.mode);
  ASSERT_EQ(replace("/table/deleted"), OkStatus());
  EXPECT_FALSE(NamesAnn("/table/log/1"));
  const uint32_t digest = core->state->Digest();
  Restart();
  EXPECT_EQ(core->state->Digest(), digest);
}

TEST_F(AtomicChanges, DoNotHandAFileToSomebodyWhoMayOnlyWriteIt) {
  ASSERT_EQ(Change({}, {{.kind = ChangeKind::kChangeMode, .path = "/table/part", .mode = 0666}}), OkStatus());
  options.permissions = true;
  options.superuser = "root";
  Restart();
  core->groups.Put("bob", {});
  client.user = "bob";
  const Status status = Call<kAtomicChange>([&](auto request) {
    FillCaller(request.initCaller(), client);
    const AttributeChange change{
        .kind = ChangeKind::kWriteXattr, .path = "/table/part", .xattr = {"user.of", "v"}, .replaces = "/nothing"};
    ToWire(change, request.initAttributes(1)[0]);
  });
  EXPECT_EQ(status.code(), Code::kPermissionDenied) << status;
  EXPECT_EQ(At("/table/part").inode.owner, "tester");
}

TEST_F(AtomicChanges, AreRefusedWhileAMemberWouldSkipTheirConditions) {
  const std::string peer = "10.0.1.2:8020";
  replicated_log->peers = {peer};
  core->peer_levels.Note(peer, kInheritanceLevel);
  EXPECT_EQ(Change({}, {}).code(), Code::kUnimplemented);
  core->peer_levels.Note(peer, kAtomicChangeLevel);
  EXPECT_EQ(Change({}, {}), OkStatus());
}

}  // namespace
}  // namespace tusk::dfs::namenode
