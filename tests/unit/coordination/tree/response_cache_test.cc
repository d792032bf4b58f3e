// Changes that a client numbers: made once, in order, whatever comes again.
#include "tests/unit/coordination/tree/tree_fixture.h"

namespace tusk::coordination {
namespace {

class AnswersTest : public TreeTest {
 protected:
  AnswersTest() { EXPECT_EQ(OnSession(CommandKind::kOpenSession, 5), ZError::kOk); }
  Outcome Numbered(uint64_t number, const Operation& operation, uint64_t acknowledged = 0) {
    Command command;
    command.session = 5;
    command.server = kServer;
    command.operations = {operation};
    command.number = number;
    command.acknowledged = acknowledged;
    return Apply(command);
  }
  // A part of a change, from this byte on.
  Outcome Part(uint64_t number, std::string_view whole, size_t begin, size_t size) {
    Operation part;
    part.kind = OperationKind::kPart;
    part.epoch = static_cast<int64_t>(begin);
    part.ttl = static_cast<int64_t>(whole.size());
    part.data = whole.substr(begin, size);
    return Numbered(number, part);
  }
  static std::string Change(const std::vector<Operation>& operations) {
    ByteWriter bytes;
    Encode(operations, &bytes);
    return bytes.Take();
  }
};

TEST_F(AnswersTest, AChangeThatComesAgainIsAnsweredAgainAndNotMadeAgain) {
  const Operation next = CreateNode("/n-", "", CreateMode::kSequential);
  const Outcome first = Numbered(1, next), again = Numbered(1, next);
  ASSERT_EQ(first.error, ZError::kOk);
  ASSERT_EQ(again.error, ZError::kOk);
  EXPECT_EQ(again.results[0].path, first.results[0].path);
  EXPECT_EQ(again.zxid, first.zxid);
  EXPECT_EQ(Numbered(2, DeleteNode("/none")).error, ZError::kNoNode);
  ASSERT_EQ(Do(CreateNode("/none")), ZError::kOk);
  EXPECT_EQ(Numbered(2, DeleteNode("/none")).error, ZError::kNoNode) << "an error is an answer, too";
}

TEST_F(AnswersTest, AChangeWaitsForItsTurn) {
  EXPECT_EQ(Numbered(2, CreateNode("/b")).error, ZError::kOutOfTurn);
  EXPECT_EQ(Numbered(1, CreateNode("/a")).error, ZError::kOk);
  EXPECT_EQ(Numbered(2, CreateNode("/b")).error, ZError::kOk);
  EXPECT_EQ(Numbered(3, CreateNode("/c"), 2).error, ZError::kOk);
  EXPECT_EQ(Numbered(2, CreateNode("/d")).error, ZError::kOutOfTurn) << "its client has said that it has the answer";
  EXPECT_FALSE(Exists("/d"));
}

TEST_F(AnswersTest, KeepsABoundedNumber) {
  for (uint64_t number = 1; number <= ResponseCache::kMaxResponses; ++number)
    ASSERT_EQ(Numbered(number, SetNode("/", "")).error, ZError::kOk);
  EXPECT_EQ(Numbered(ResponseCache::kMaxResponses + 1, SetNode("/", "")).error, ZError::kOutOfTurn);
  EXPECT_EQ(Numbered(ResponseCache::kMaxResponses + 1, SetNode("/", ""), 1).error, ZError::kOk);
}

TEST_F(AnswersTest, AreKeptBesideASnapshot) {
  ASSERT_EQ(Numbered(1, CreateNode("/a")).error, ZError::kOk);
  ASSERT_EQ(Numbered(2, CreateNode("/b"), 1).error, ZError::kOk);
  const std::vector<std::string> answers = tree_.EncodeAnswers();
  ASSERT_EQ(answers.size(), 1u);
  Tree copy;
  SnapshotWriter writer(tree_);
  SnapshotReader reader(copy);
  for (std::string chunk; writer.Next(1 << 20, &chunk);) ASSERT_EQ(reader.Take(chunk), OkStatus());
  ASSERT_EQ(reader.Finish(), OkStatus());
  ASSERT_TRUE(copy.DecodeAnswers(answers[0]));
  const Outcome again = Numbered(2, CreateNode("/b"), 1);
  Outcome there;
  ASSERT_TRUE(copy.Apply(log_.size(), log_.back(), &there));
  EXPECT_EQ(there.error, ZError::kOk);
  EXPECT_EQ(there.zxid, again.zxid);
  EXPECT_FALSE(copy.DecodeAnswers(answers[0])) << "twice";
  Tree empty;
  EXPECT_FALSE(empty.DecodeAnswers(answers[0])) << "of sessions that are not there";
}

TEST_F(AnswersTest, AChangeInPartsHappensWithItsLastOne) {
  const std::string data(1000, 'x'), whole = Change({CreateNode("/a", data), CreateNode("/b", data)});
  ASSERT_EQ(Part(1, whole, 0, 900).error, ZError::kOk);
  ASSERT_EQ(Part(2, whole, 900, 1000).error, ZError::kOk);
  ASSERT_EQ(Part(2, whole, 900, 1000).error, ZError::kOk) << "it comes again, because its answer was lost";
  EXPECT_FALSE(Exists("/a"));
  const Outcome made = Part(3, whole, 1900, 1000);
  ASSERT_EQ(made.error, ZError::kOk);
  EXPECT_EQ(made.results.size(), 2u);
  EXPECT_EQ(DataOf("/a"), data);
  EXPECT_EQ(DataOf("/b"), data);
}

TEST_F(AnswersTest, AChangeWithAPartMissingDoesNotHappen) {
  const std::string whole = Change({CreateNode("/a", std::string(1000, 'x'))});
  ASSERT_EQ(Part(1, whole, 0, 300).error, ZError::kOk);
  EXPECT_EQ(Part(2, whole, 600, 300).error, ZError::kBadArguments);
  EXPECT_EQ(Part(3, whole, 900, 1000).error, ZError::kBadArguments);
  EXPECT_FALSE(Exists("/a"));
  EXPECT_EQ(Part(4, std::string(static_cast<size_t>(kMaxChangeBytes) + 1, 'x'), 0, 1).error, ZError::kBadArguments);
  EXPECT_EQ(Part(5, "no change", 0, 100).error, ZError::kMarshalling);
}

TEST_F(AnswersTest, PartsAreInSnapshotsAndGoWithTheirSession) {
  const std::string whole = Change({CreateNode("/a", std::string(1000, 'x'))});
  ASSERT_EQ(Part(1, whole, 0, 900).error, ZError::kOk);
  const std::vector<std::string> partial_change = tree_.EncodePartialChanges();
  ASSERT_EQ(partial_change.size(), 1u);
  Tree copy;
  Outcome outcome;
  EXPECT_FALSE(copy.DecodePartialChanges(partial_change[0])) << "of a session that is not there";
  ASSERT_TRUE(copy.Apply(1, log_[0], &outcome));
  ASSERT_TRUE(copy.DecodePartialChanges(partial_change[0]));
  EXPECT_EQ(copy.EncodePartialChanges(), partial_change);
  Command end;
  end.kind = CommandKind::kCloseSession;
  end.session = 5;
  ASSERT_EQ(Apply(end).error, ZError::kOk);
  EXPECT_TRUE(tree_.EncodePartialChanges().empty());
}

TEST_F(AnswersTest, UnfinishedChangesOfAllSessionsAreBounded) {
  const std::string whole(static_cast<size_t>(kMaxChangeBytes), 'x');
  const auto send = [&](SessionId session) {
    Command command;
    command.session = session;
    command.server = kServer;
    command.number = 1;
    command.operations = {{.kind = OperationKind::kPart,
                           .path = {},
                           .data = std::string_view(whole).substr(1),
                           .ttl = kMaxChangeBytes,
                           .acl = {},
                           .epoch = 0}};
    const ZError error = Apply(command).error;
    log_.back().clear();
    return error;
  };
  const int64_t room = kMaxPartialChangeBytes / (kMaxChangeBytes - 1);
  for (SessionId session = 10; session < 10 + room; ++session) {
    ASSERT_EQ(OnSession(CommandKind::kOpenSession, session), ZError::kOk);
    ASSERT_EQ(send(session), ZError::kOk);
  }
  ASSERT_EQ(OnSession(CommandKind::kOpenSession, 99), ZError::kOk);
  EXPECT_EQ(send(99), ZError::kQuotaExceeded);
}

}  // namespace
}  // namespace tusk::coordination
