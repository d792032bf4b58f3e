// The trash: what is deleted moves there in the same step, with the rights of a delete, and expires.
#include <gmock/gmock.h>

#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::namenode {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using namespace std::chrono_literals;

class TrashBin : public CoreFixture {
 protected:
  void SetUp() override {
    options.trash_interval = 24h;
    options.trash_checkpoint_interval = 1h;
    options.permissions = true;
    options.superuser = "hdfs";
    client.user = "hdfs";
    Start();
    ASSERT_TRUE(Mkdir("/data").ok());
    SetMode("/data", 0777);
  }
  void Start() {
    Restart();
    for (const char* user : {"ann", "bob", "a/b"}) core->groups.Put(user, {});
  }
  void SetMode(const std::string& path, uint16_t mode) {
    ASSERT_TRUE(Call<kSetPermission>([&](auto request) {
                  FillCaller(request.initCaller(), client);
                  request.setPath(path);
                  request.setMode(mode);
                }).ok());
  }
  // Where it lies now; empty: nowhere.
  Result<std::string> Remove(const std::string& path, const std::string& user = "ann", bool recursive = true,
                             bool skip_trash = false) {
    client.user = user;
    capnp::MallocMessageBuilder reply;
    TUSK_TRY(Call<kDelete>(
        [&](auto request) {
          FillCaller(request.initCaller(), client);
          request.setPath(path);
          request.setRecursive(recursive);
          request.setSkipTrash(skip_trash);
        },
        &reply));
    EXPECT_TRUE(reply.getRoot<wire::DeleteReply>().getDeleted()) << path;
    return std::string(reply.getRoot<wire::DeleteReply>().getTrash().cStr());
  }
  Status Make(const std::string& path, const std::string& user = "ann") {
    client.user = user;
    return Call<kMkdirs>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setPath(path);
      request.setParents(true);
      request.setMode(0755);
    });
  }
  Status Link(const std::string& path, const std::string& target, const std::string& user) {
    client.user = user;
    return Call<kCreateSymlink>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setPath(path);
      request.setTarget(target);
    });
  }
  Status LimitNames(const std::string& path, int64_t names) {
    client.user = "hdfs";
    return Call<kSetQuota>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setPath(path);
      request.setNames(names);
      request.setSpace(kNoQuota);
    });
  }
  Status TryToEmpty(const std::string& user, bool immediately, capnp::MallocMessageBuilder& reply) {
    client.user = user;
    return Call<kExpunge>(
        [&](auto request) {
          FillCaller(request.initCaller(), client);
          request.setImmediately(immediately);
        },
        &reply);
  }
  Expunged Empty(const std::string& user, bool immediately) {
    capnp::MallocMessageBuilder reply;
    const Status status = TryToEmpty(user, immediately, reply);
    EXPECT_TRUE(status.ok()) << status;
    Expunged done{reply.getRoot<wire::ExpungeReply>().getMade().cStr(), {}};
    for (const auto path : reply.getRoot<wire::ExpungeReply>().getDeleted()) done.deleted.emplace_back(path.cStr());
    return done;
  }
  void Pass(std::chrono::milliseconds time) {
    clock.Advance(time);
    asio::co_spawn(context, core->trash.Step(*core), asio::detached);
    Poll();
  }
  std::vector<std::string> Below(const std::string& path) {
    client.user = "hdfs";
    auto names = Names(path);
    return names.ok() ? *names : std::vector<std::string>();
  }
};

TEST_F(TrashBin, TakesWhatIsDeletedUnderItsOldPath) {
  ASSERT_TRUE(Make("/data/x/y").ok());
  const InodeId inode = StatPath("/data/x")->inode;
  const auto place = Remove("/data/x");
  ASSERT_TRUE(place.ok()) << place.status();
  EXPECT_EQ(*place, "/user/ann/.Trash/Current/data/x");
  EXPECT_EQ(StatPath("/data/x").status().code(), Code::kNotFound);
  EXPECT_EQ(StatPath(*place)->inode, inode) << "it moved";
  EXPECT_TRUE(StatPath(*place + "/y").ok());
  client.user = "hdfs";
  EXPECT_EQ(StatPath("/user")->mode, 0755);
  EXPECT_EQ(StatPath("/user")->owner, StatPath("/")->owner);
  EXPECT_EQ(StatPath("/user/ann")->owner, "ann");
  EXPECT_EQ(StatPath("/user/ann/.Trash")->mode, 0700);
}

TEST_F(TrashBin, GivesASecondOneOfAPathTheTimeAsWell) {
  const std::string time = std::to_string(clock.WallMillis()), next = std::to_string(clock.WallMillis() + 1);
  ASSERT_TRUE(Make("/data/x").ok());
  EXPECT_EQ(*Remove("/data/x"), "/user/ann/.Trash/Current/data/x");
  ASSERT_TRUE(Make("/data/x").ok());
  EXPECT_EQ(*Remove("/data/x"), "/user/ann/.Trash/Current/data/x" + time);
  ASSERT_TRUE(Make("/data/x").ok());
  EXPECT_EQ(*Remove("/data/x"), "/user/ann/.Trash/Current/data/x" + next);
  // A file of the name that a directory on the way has now.
  client.user = "ann";
  ASSERT_TRUE(WriteEmpty("/data/d").ok());
  EXPECT_EQ(*Remove("/data/d"), "/user/ann/.Trash/Current/data/d");
  ASSERT_TRUE(Make("/data/d/below").ok());
  EXPECT_EQ(*Remove("/data/d/below"), "/user/ann/.Trash/Current/data/d" + time + "/below");
  // A name that is as long as a name can be, and would be cut within a character.
  const std::string name = std::string(241, 'n') + "\xC3\xA9" + std::string(12, 'n');
  ASSERT_TRUE(Make("/data/" + name).ok());
  ASSERT_TRUE(Remove("/data/" + name).ok());
  ASSERT_TRUE(Make("/data/" + name).ok());
  EXPECT_EQ(*Remove("/data/" + name), "/user/ann/.Trash/Current/data/" + std::string(241, 'n') + time);
}

TEST_F(TrashBin, IsSkippedWhenToldAndByWhatLiesInIt) {
  ASSERT_TRUE(Make("/data/x").ok());
  EXPECT_EQ(*Remove("/data/x", "ann", true, true), "");
  EXPECT_THAT(Below("/user"), IsEmpty());
  ASSERT_TRUE(Make("/data/x").ok());
  const std::string place = *Remove("/data/x");
  EXPECT_EQ(*Remove(place), "");
  EXPECT_THAT(Below("/user/ann/.Trash/Current/data"), IsEmpty());
  EXPECT_EQ(*Remove("/user/ann/.Trash", "hdfs"), "") << "nor does it go into another's";
  EXPECT_THAT(Below("/user"), ElementsAre("ann"));
}

TEST_F(TrashBin, NeedsTheRightsOfADeleteAndNoOthers) {
  ASSERT_TRUE(Make("/user", "hdfs").ok());  // 0755: ann may make no home there
  ASSERT_TRUE(Make("/data/of-ann").ok());
  EXPECT_TRUE(Remove("/data/of-ann").ok());
  ASSERT_TRUE(Make("/data/sticky", "hdfs").ok());
  SetMode("/data/sticky", 01777);
  ASSERT_TRUE(Make("/data/sticky/of-ann").ok());
  EXPECT_EQ(Remove("/data/sticky/of-ann", "bob").status().code(), Code::kPermissionDenied);
  EXPECT_TRUE(Remove("/data/sticky/of-ann", "ann").ok());
  ASSERT_TRUE(Make("/private/x", "hdfs").ok());
  EXPECT_EQ(Remove("/private/x", "ann").status().code(), Code::kPermissionDenied);
}

// HDFS checks a rename that has the flag (FSDirRenameOp). The other renames end in the same deletion.
TEST_F(TrashBin, TakesByRenameOnlyWhatTheCallerMayDelete) {
  ASSERT_TRUE(Make("/user", "hdfs").ok());
  SetMode("/user", 0777);
  ASSERT_TRUE(Make("/data/ann/private").ok());
  SetMode("/data/ann", 0700);
  for (const char* path : {"/user/bob/.Trash/Current", "/data/box/.Trash", "/data/own/below"})
    ASSERT_TRUE(Make(path, "bob").ok());
  ASSERT_TRUE(Call<kCreateSymlink>([&](auto request) {
                FillCaller(request.initCaller(), client);
                request.setPath("/data/link");
                request.setTarget("/user/bob/.Trash");
              }).ok());
  for (const char* to : {"/user/bob/.Trash/Current/x", "/user/bob/.Trash", "/data/link/Current"})
    EXPECT_EQ(RenamePath("/data/ann", to).code(), Code::kPermissionDenied) << to;
  const Status flagged = Call<kRename>([&](auto request) {
    FillCaller(request.initCaller(), client);
    request.setFrom("/data/ann");
    request.setTo("/data/bin");
    request.setToTrash(true);
  });
  EXPECT_EQ(flagged.code(), Code::kPermissionDenied);
  EXPECT_EQ(RenameFiles({{"/data/ann", "/data/box/ann"}, {"/data/box", "/user/bob/.Trash/Current/box"}}).code(),
            Code::kPermissionDenied);
  ASSERT_TRUE(RenamePath("/data/ann", "/data/box/.Trash/Current").ok());
  EXPECT_EQ(RenamePath("/data/box", "/user").code(), Code::kPermissionDenied);
  EXPECT_TRUE(RenamePath("/data/own", "/user/bob/.Trash/Current").ok());
}

TEST_F(TrashBin, SaysWhyItCannotTakeSomething) {
  ASSERT_TRUE(Make("/data/x").ok());
  ASSERT_TRUE(Remove("/data/x").ok());
  const Status itself = Remove("/user/ann", "ann").status();
  EXPECT_EQ(itself.code(), Code::kPermissionDenied) << "of /user, before anything else";
  client.user = "hdfs";
  ASSERT_TRUE(Make("/user/hdfs", "hdfs").ok());
  const Status holds = Remove("/user/hdfs", "hdfs").status();
  EXPECT_EQ(holds.code(), Code::kFailedPrecondition);
  EXPECT_EQ(holds.message(), "cannot move /user/hdfs to the trash: it contains the trash; delete it for good (-skipTrash)");
  client.user = "hdfs";
  ASSERT_TRUE(WriteEmpty("/user/bob").ok());
  ASSERT_TRUE(Make("/data/x").ok());
  const Status blocked = Remove("/data/x", "bob").status();
  EXPECT_EQ(blocked.code(), Code::kFailedPrecondition);
  EXPECT_THAT(blocked.message(), HasSubstr("/user/bob is a file; delete it for good"));
  EXPECT_THAT(Remove("/data/x", "a/b").status().message(), HasSubstr("no trash for user \"a/b\""));
  EXPECT_TRUE(StatPath("/data/x").ok());
  EXPECT_EQ(*Remove("/data/x", "bob", true, true), "");
}

TEST_F(TrashBin, IsHeldToTheQuotaOfTheHome) {
  ASSERT_TRUE(Make("/user/ann", "hdfs").ok());
  ASSERT_TRUE(Call<kSetQuota>([&](auto request) {
                FillCaller(request.initCaller(), client);
                request.setPath("/user/ann");
                request.setNames(4);
                request.setSpace(kNoQuota);
              }).ok());
  ASSERT_TRUE(Make("/data/x").ok());
  const Status full = Remove("/data/x").status();
  EXPECT_EQ(full.code(), Code::kQuotaExceeded);
  EXPECT_THAT(full.message(), HasSubstr("cannot move it to the trash, delete it for good (-skipTrash): The NameSpace quota"));
  EXPECT_TRUE(StatPath("/data/x").ok()) << "nothing was changed";
}

TEST_F(TrashBin, ATreeThatIsDeletedNameByNameLeavesItsFilesOnly) {
  ASSERT_TRUE(Make("/data/x/y").ok());
  client.user = "ann";
  ASSERT_TRUE(WriteEmpty("/data/x/y/f").ok());
  EXPECT_EQ(*Remove("/data/x/y/f", "ann", false), "/user/ann/.Trash/Current/data/x/y/f");
  EXPECT_EQ(*Remove("/data/x/y", "ann", false), "");
  EXPECT_EQ(*Remove("/data/x", "ann", false), "");
  EXPECT_THAT(Below("/user/ann/.Trash/Current/data"), ElementsAre("x"));
}

TEST_F(TrashBin, AFullDirectoryStillNeedsARecursiveDelete) {
  ASSERT_TRUE(Make("/data/x/y").ok());
  EXPECT_EQ(Remove("/data/x", "ann", false).status().code(), Code::kNotEmpty);
}

TEST_F(TrashBin, MakesCheckpointsEachHourAndDeletesThemAfterADay) {
  Pass(0ms);  // 22:13:20
  ASSERT_TRUE(Make("/data/x").ok());
  ASSERT_TRUE(Remove("/data/x").ok());
  Pass(46min);
  EXPECT_THAT(Below("/user/ann/.Trash"), ElementsAre("Current"));
  Pass(1min);
  EXPECT_THAT(Below("/user/ann/.Trash"), ElementsAre("231114230020"));
  EXPECT_THAT(Below("/user/ann/.Trash/231114230020/data"), ElementsAre("x"));
  Pass(1h);
  EXPECT_THAT(Below("/user/ann/.Trash"), ElementsAre("231114230020")) << "nothing new, no checkpoint";
  Pass(22h);
  EXPECT_THAT(Below("/user/ann/.Trash"), ElementsAre("231114230020"));
  Pass(2h);
  EXPECT_THAT(Below("/user/ann/.Trash"), IsEmpty());
}

TEST_F(TrashBin, ANameNodeThatWasAwayDeletesWhatIsDueAndLeavesWhatIsYoung) {
  ASSERT_TRUE(Make("/data/x").ok());
  ASSERT_TRUE(Remove("/data/x").ok());
  ASSERT_NE(Empty("ann", false).made, "");
  ASSERT_TRUE(Make("/data/y").ok());
  ASSERT_TRUE(Remove("/data/y").ok());
  clock.Advance(25h);
  Start();
  Pass(0ms);
  EXPECT_THAT(Below("/user/ann/.Trash"), ElementsAre("Current"));
}

TEST_F(TrashBin, NothingExpiresInSafeModeOrWithoutAnInterval) {
  ASSERT_TRUE(Make("/data/x").ok());
  ASSERT_TRUE(Remove("/data/x").ok());
  Pass(0ms);
  core->safe_mode.Enter();
  Pass(48h);
  core->safe_mode.Leave();
  EXPECT_THAT(Below("/user/ann/.Trash"), ElementsAre("Current"));
  options.trash_interval = 0ms;
  Start();
  Pass(48h);
  EXPECT_THAT(Below("/user/ann/.Trash"), ElementsAre("Current"));
  ASSERT_TRUE(Make("/data/x").ok());
  EXPECT_EQ(*Remove("/data/x"), "") << "there is no trash";
}

TEST_F(TrashBin, ExpungeIsForTheCallersOwn) {
  for (const char* user : {"ann", "bob"}) {
    ASSERT_TRUE(Make("/data/x", user).ok());
    ASSERT_TRUE(Remove("/data/x", user).ok());
  }
  const std::string first = "/user/ann/.Trash/231114221320";
  Expunged done = Empty("ann", false);
  EXPECT_EQ(done.made, first);
  EXPECT_THAT(done.deleted, IsEmpty());
  ASSERT_TRUE(Make("/data/x").ok());
  ASSERT_TRUE(Remove("/data/x").ok());
  EXPECT_EQ(Empty("ann", false).made, first + "-1") << "in the same second";
  ASSERT_TRUE(Make("/user/ann/.Trash/mine").ok());
  done = Empty("ann", true);
  EXPECT_EQ(done.made, "");
  EXPECT_THAT(done.deleted, ElementsAre(first, first + "-1"));
  EXPECT_THAT(Below("/user/ann/.Trash"), ElementsAre("mine"));
  EXPECT_THAT(Below("/user/bob/.Trash"), ElementsAre("Current"));
}

TEST_F(TrashBin, ExpungeReadsATrashOfAnySize) {
  client.user = "hdfs";
  for (int i = 0; i < 450; ++i) ASSERT_TRUE(Mkdir("/user/ann/.Trash/231114221320-" + std::to_string(i)).ok());
  EXPECT_EQ(Empty("ann", true).deleted.size(), 450u);
  EXPECT_THAT(Below("/user/ann/.Trash"), IsEmpty());
}

TEST_F(TrashBin, DoesNotTakeItselfInByAPathThroughASymlink) {
  ASSERT_TRUE(Make("/data/x").ok());
  ASSERT_TRUE(Remove("/data/x").ok());
  ASSERT_TRUE(Link("/data/root", "/", "ann").ok());
  const Status holds = Remove("/data/root/user/ann", "hdfs").status();
  EXPECT_TRUE(holds.ok()) << "of another: " << holds;
  ASSERT_TRUE(Make("/user/hdfs", "hdfs").ok());
  EXPECT_THAT(Remove("/data/root/user/hdfs", "hdfs").status().message(), HasSubstr("to the trash: it contains the trash"));
  ASSERT_TRUE(Make("/data/x").ok());
  ASSERT_TRUE(Remove("/data/x").ok());
  EXPECT_EQ(*Remove("/data/root/user/ann/.Trash"), "") << "what lies in a trash is deleted for good, by whatever path";
  EXPECT_THAT(Below("/user/ann"), IsEmpty());
}

TEST_F(TrashBin, IsNotEmptiedThroughASymlink) {
  ASSERT_TRUE(Make("/data/x", "bob").ok());
  ASSERT_TRUE(Remove("/data/x", "bob").ok());
  ASSERT_NE(Empty("bob", false).made, "");
  ASSERT_TRUE(Make("/data/days/231114221320", "hdfs").ok());
  for (const char* target : {"/user/bob/.Trash", "/data/days"}) {
    ASSERT_TRUE(Make("/data/x").ok());
    ASSERT_TRUE(Remove("/data/x").ok());
    ASSERT_TRUE(Remove("/user/ann/.Trash").ok());
    ASSERT_TRUE(Link("/user/ann/.Trash", target, "ann").ok());
    EXPECT_THAT(Empty("ann", true).deleted, IsEmpty()) << target;
    EXPECT_THAT(Below(target), ElementsAre("231114221320")) << target;
    ASSERT_TRUE(Remove("/user/ann/.Trash").ok());
  }
}

TEST_F(TrashBin, ExpungeNeedsTheRightsToDeleteWhatSomebodyElseOwns) {
  ASSERT_TRUE(Make("/data/ann/private").ok());
  client.user = "ann";
  SetMode("/data/ann", 0700);
  ASSERT_TRUE(Make("/data/x", "bob").ok());
  ASSERT_TRUE(Remove("/data/x", "bob").ok());
  EXPECT_EQ(Remove("/data/ann", "bob").status().code(), Code::kPermissionDenied);
  client.user = "hdfs";
  ASSERT_TRUE(RenamePath("/data/ann", "/user/bob/.Trash/Current/y").ok());
  capnp::MallocMessageBuilder reply;
  const Status refused = TryToEmpty("bob", true, reply);
  EXPECT_EQ(refused.code(), Code::kPermissionDenied) << refused;
  EXPECT_THAT(refused.message(),
              HasSubstr("cannot delete the trash checkpoint /user/bob/.Trash/231114221320: Permission denied"));
  client.user = "hdfs";
  EXPECT_TRUE(StatPath("/user/bob/.Trash/231114221320/y/private").ok());
}

TEST_F(TrashBin, TurnedOffWhileItIsEmptiedItKeepsWhatIsYoung) {
  for (const char* user : {"ann", "bob"}) {
    ASSERT_TRUE(Make("/data/x", user).ok());
    ASSERT_TRUE(Remove("/data/x", user).ok());
    ASSERT_NE(Empty(user, false).made, "");
    if (user == std::string_view("ann")) clock.Advance(25h);
  }
  clock.Advance(1min);
  asio::co_spawn(context, core->trash.Step(*core), asio::detached);
  context.restart();
  for (const auto before = log->last_index(); log->last_index() == before;) ASSERT_GT(context.poll_one(), 0u);
  core->trash.SetIntervals(0ms, 0ms);
  Poll();
  EXPECT_THAT(Below("/user/ann/.Trash"), IsEmpty());
  EXPECT_THAT(Below("/user/bob/.Trash"), ElementsAre("231115231320"));
}

TEST_F(TrashBin, ATreeTooLargeToBeCountedForAQuotaIsNotTaken) {
  for (int i = 0; i < 5100; ++i) ASSERT_TRUE(Make("/data/large/" + std::to_string(i) + "/below").ok());
  ASSERT_TRUE(Make("/data/x").ok());
  ASSERT_TRUE(Remove("/data/x").ok());
  ASSERT_TRUE(LimitNames("/user/ann", 1'000'000).ok());
  const Status refused = Remove("/data/large").status();
  EXPECT_EQ(refused.code(), Code::kFailedPrecondition);
  EXPECT_THAT(refused.message(), HasSubstr("/data/large is too large a tree to come from under one quota to another at once; "
                                           "delete it for good (-skipTrash)"));
  client.user = "hdfs";
  EXPECT_THAT(RenamePath("/data/large", "/user/ann/large").message(), HasSubstr("at once; move it in parts"));
  EXPECT_TRUE(RenamePath("/data/large", "/data/larger").ok()) << "nothing is to be counted";
  ASSERT_TRUE(LimitNames("/user/ann", kNoQuota).ok());
  EXPECT_EQ(*Remove("/data/larger"), "/user/ann/.Trash/Current/data/larger");
}

}  // namespace
}  // namespace tusk::dfs::namenode
