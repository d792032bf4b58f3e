// What the native API answers from the state: children in pages, changes since an entry.
#include <capnp/message.h>
#include <gtest/gtest.h>

#include "coordination/server/change_feed.h"
#include "coordination/server/native_service.h"

namespace tusk::coordination {
namespace {

using Strings = std::vector<std::string>;

class PagesTest : public ::testing::Test {
 protected:
  void Run(const std::vector<Operation>& operations) {
    Command command;
    command.kind = CommandKind::kMulti;
    command.operations = operations;
    ByteWriter bytes;
    Encode(command, &bytes);
    Outcome outcome;
    ASSERT_TRUE(tree_.Apply(++zxid_, bytes.view(), &outcome));
    ASSERT_EQ(outcome.error, ZError::kOk);
  }
  static Operation On(OperationKind kind, std::string_view path) {
    Operation operation;
    operation.kind = kind;
    operation.path = path;
    return operation;
  }
  void Create(const Strings& paths) {
    std::vector<Operation> operations;
    for (const std::string& path : paths) operations.push_back(On(OperationKind::kCreate, path));
    Run(operations);
  }
  void Delete(const std::string& path) { Run({On(OperationKind::kDelete, path)}); }

  // The next page; remembers where it ended.
  Strings Page(uint32_t limit) {
    capnp::MallocMessageBuilder message;
    auto query = message.initRoot<wire::Query>();
    query.setKind(wire::Query::Kind::CHILDREN);
    query.setPath("/p");
    query.setAfter(after_);
    query.setAfterZxid(after_zxid_);
    query.setLimit(limit);
    capnp::MallocMessageBuilder reply;
    auto answer = reply.initRoot<wire::QueryReply::Answer>();
    AnswerQuery(tree_, {}, query, answer);
    EXPECT_EQ(answer.getError(), 0);
    more_ = answer.getMore();
    const auto data = answer.getData();
    ByteReader in({reinterpret_cast<const char*>(data.begin()), data.size()});
    Strings names;
    while (in.ok() && in.left() > 0) {
      names.emplace_back(in.Text());
      after_zxid_ = in.Signed();
    }
    EXPECT_TRUE(in.ok());
    if (!names.empty()) after_ = names.back();
    return names;
  }

  Tree tree_;
  LogIndex zxid_ = 0;
  std::string after_;
  int64_t after_zxid_ = 0;
  bool more_ = false;
};

TEST_F(PagesTest, GoOnWhereTheLastOneEndedWhateverHasGoneMeanwhile) {
  Create({"/p"});
  for (const char* path : {"/p/a", "/p/b", "/p/c", "/p/d", "/p/e"}) Create({path});
  EXPECT_EQ(Page(2), (Strings{"a", "b"}));
  EXPECT_TRUE(more_);
  Delete("/p/a");
  EXPECT_EQ(Page(1), (Strings{"c"}));
  Delete("/p/c");
  Create({"/p/c"});
  EXPECT_EQ(Page(1), (Strings{"d"})) << "the new c is another one";
  Delete("/p/d");
  EXPECT_EQ(Page(100), (Strings{"e", "c"}));
  EXPECT_FALSE(more_);
}

TEST_F(PagesTest, DoNotTearApartWhatCameTogether) {
  Create({"/p"});
  Create({"/p/a", "/p/b", "/p/c"});
  Create({"/p/d"});
  EXPECT_EQ(Page(1), (Strings{"a", "b", "c"}));
  Delete("/p/c");
  EXPECT_EQ(Page(1), (Strings{"d"}));
  EXPECT_FALSE(more_);
}

TEST(ChangeFeed, TellsWhatChangedBehindAnEntryToWhoMayKnow) {
  const Acl open = {{kAllPermissions, {"world", "anyone"}}}, secret = {{kRead, {"digest", "u:h"}}};
  ChangeFeed feed;
  feed.Begin(5);
  feed.Add(6, ChangeKind::kCreated, "/a", open);
  feed.Add(6, ChangeKind::kChildrenChanged, "/", open);
  feed.Add(7, ChangeKind::kCreated, "/a/b", secret);
  feed.Add(7, ChangeKind::kChildrenChanged, "/a", open);
  feed.Add(8, ChangeKind::kDataChanged, "/ab", open);
  const auto find = [&](int64_t since, const FeedPath& place, std::vector<Identity> caller = {}, size_t limit = 100) {
    Strings found;
    int64_t up_to = 8;
    for (const auto* change : feed.Find(since, {place}, caller, limit, &up_to))
      found.push_back(std::to_string(change->zxid) + change->path);
    if (up_to != 8) found.push_back("up to " + std::to_string(up_to));
    return found;
  };
  EXPECT_EQ(find(5, {"/a", true}), (Strings{"6/a"}));
  EXPECT_EQ(find(5, {"/a", true}, {{"digest", "u:h"}}), (Strings{"6/a", "7/a/b"}));
  EXPECT_EQ(find(5, {"/a", false}), (Strings{"6/a", "7/a"}));
  EXPECT_EQ(find(6, {"/", true}), (Strings{"8/ab"}));
  EXPECT_EQ(find(5, {"/", true}, {}, 1), (Strings{"6/a", "up to 6"}));
  EXPECT_TRUE(feed.Has(5));
  EXPECT_FALSE(feed.Has(4));
  for (int64_t i = 0; i < 100'000; ++i) feed.Add(10 + i, ChangeKind::kDataChanged, "/a", open);
  EXPECT_FALSE(feed.Has(7)) << "the oldest have made room";
  EXPECT_TRUE(feed.Has(8));
}

}  // namespace
}  // namespace tusk::coordination
