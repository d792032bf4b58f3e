// Who belongs to the group, one change at a time, and handing leadership over.
#include "tests/unit/coordination/raft/group_of_three.h"

namespace tusk::coordination::raft {
namespace {

class RaftMembers : public Group {};

TEST_F(RaftMembers, ChangesMembersOnlyAfterACommitOfItsOwnTermAndOneAtATime) {
  Start({1, kNobody}, {Data(1, 1)});
  Lead();
  const ChangeMember add{ChangeMember::Kind::kAddLearner, 4, 1};
  ASSERT_EQ(Step(add).refused.size(), 1u) << "nothing of this term is committed";
  Match(2, noop_);
  EXPECT_EQ(Step(add).accepted.size(), 1u);
  const Effects second = Step(ChangeMember{ChangeMember::Kind::kRemove, 3, 2});
  ASSERT_EQ(second.refused.size(), 1u);
  EXPECT_EQ(second.refused[0].why, Refusal::kChangePending);
}

TEST_F(RaftMembers, RefusesAChangeThatTooFewWouldBeLeftToDecide) {
  Start({1, kNobody}, {});
  Lead();
  Match(2, noop_);
  const Effects refused = Step(ChangeMember{ChangeMember::Kind::kRemove, 2, 1});
  ASSERT_EQ(refused.refused.size(), 1u) << "member 3 has never answered";
  EXPECT_EQ(refused.refused[0].why, Refusal::kNoMajority);
  EXPECT_EQ(Step(ChangeMember{ChangeMember::Kind::kRemove, 3, 2}).accepted.size(), 1u);
}

TEST_F(RaftMembers, LeavesWhenItsRemovalIsOnItsOwnDiskSoThatItCanAnswer) {
  Start({1, kNobody}, {});
  Lead();
  Match(2, noop_);
  Match(3, noop_);
  const Effects change = Step(ChangeMember{ChangeMember::Kind::kRemove, 1, 1});
  ASSERT_EQ(change.accepted.size(), 1u);
  const LogIndex removal = change.accepted[0].first;
  Match(2, removal);
  EXPECT_LT(Match(3, removal).commit, removal);
  EXPECT_EQ(raft_->role(), Role::kLeader);
  EXPECT_EQ(Step(EntriesSaved{change.ticket}).commit, removal);
  EXPECT_EQ(raft_->role(), Role::kFollower);
}

// The others may lack the entry, and cannot be elected without this one's vote then.
TEST_F(RaftMembers, LeadsOnceMoreToCommitItsOwnRemoval) {
  Entry removal = Data(1, 1);
  removal.type = EntryType::kConfiguration;
  removal.payload = std::make_shared<const std::vector<std::byte>>(Encode(Configuration{{2, 3}, {}}));
  Start({1, kNobody}, {removal});
  EXPECT_EQ(Count(Timeout(), MessageKind::kPreVote), 2u);
  From(2, Reply(MessageKind::kPreVoteReply, 2));
  const Effects campaign = From(3, Reply(MessageKind::kPreVoteReply, 2));
  ASSERT_TRUE(campaign.save) << "of the two that stay it needs both";
  Step(StateSaved{*campaign.save});
  From(2, Reply(MessageKind::kVoteReply, 2));
  Step(EntriesSaved{From(3, Reply(MessageKind::kVoteReply, 2)).ticket});
  ASSERT_EQ(raft_->role(), Role::kLeader);
  Match(2, 2);
  Match(3, 2);
  EXPECT_EQ(raft_->commit(), 2u);
  EXPECT_EQ(raft_->role(), Role::kFollower);
  EXPECT_EQ(Count(Timeout(), MessageKind::kPreVote), 0u) << "nobody needs it any more";
}

TEST_F(RaftMembers, KeepsTheVoteOfAMemberThatMoves) {
  Start({1, kNobody}, {});
  Lead();
  Match(2, noop_);
  EXPECT_EQ(Step(ChangeMember{ChangeMember::Kind::kMove, 2, 1, "10.0.0.2:1"}).accepted.size(), 1u);
  EXPECT_EQ(raft_->configuration().voters, (std::vector<NodeId>{1, 2, 3}));
  EXPECT_EQ(raft_->configuration().addresses.at(2), "10.0.0.2:1");
}

TEST(FoundGroup, IsTheFirstEntryAndNeverAnother) {
  Raft::Options options;
  options.self = 1;
  Raft raft(options, {});
  const Effects founded = raft.Step({0, FoundGroup{{{1, 2}, {}}}});
  ASSERT_EQ(founded.append.size(), 1u);
  EXPECT_EQ(founded.append[0].term, 0u);
  EXPECT_EQ(raft.configuration().voters, (std::vector<NodeId>{1, 2}));
  EXPECT_TRUE(raft.Step({0, FoundGroup{{{1, 3}, {}}}}).append.empty());
  Raft::Start voted;
  voted.state = {4, 9};
  Raft other(options, voted);
  EXPECT_TRUE(other.Step({0, FoundGroup{{{1, 3}, {}}}}).append.empty()) << "it has voted in a group";
}

TEST_F(RaftMembers, PromotesALearnerOnlyWhenItAnswersAndHasAlmostEverything) {
  Start({1, kNobody}, {});
  Lead();
  Match(2, noop_);
  const Effects added = Step(ChangeMember{ChangeMember::Kind::kAddLearner, 4, 1});
  Step(EntriesSaved{added.ticket});
  Match(2, raft_->last());
  const ChangeMember promote{ChangeMember::Kind::kPromote, 4, 2};
  Match(3, raft_->last());
  ASSERT_EQ(Step(promote).refused.size(), 1u) << "it has never answered";
  const LogIndex there = raft_->last();
  const Effects many = Step(Propose{std::vector<Entry>(1500), 3});
  Step(EntriesSaved{many.ticket});
  Match(2, raft_->last());
  Match(4, there);
  const Effects refused = Step(promote);
  ASSERT_EQ(refused.refused.size(), 1u) << "it lacks 1500 entries";
  EXPECT_EQ(refused.refused[0].why, Refusal::kNotReady);
  Match(4, raft_->last());
  EXPECT_EQ(Step(promote).accepted.size(), 1u);
}

TEST_F(RaftMembers, FallsBackToTheFormerMembersWhenAChangeIsReplaced) {
  Start({1, kNobody}, {});
  Entry change = Data(1, 1);
  change.type = EntryType::kConfiguration;
  change.payload = std::make_shared<const std::vector<std::byte>>(Encode({{1, 2}, {}}));
  From(2, Append(1, 0, 0, {change}, 0));
  EXPECT_EQ(raft_->configuration().voters, (std::vector<NodeId>{1, 2})) << "it counts from its entry on";
  From(3, Append(2, 0, 0, {Data(1, 2)}, 0));
  EXPECT_EQ(raft_->configuration().voters, (std::vector<NodeId>{1, 2, 3}));
}

TEST_F(RaftMembers, AreThoseOfASnapshotThatIsReceived) {
  Start({1, kNobody}, {Data(1, 1)});
  Step(SnapshotInstalled{10, 1, {{1, 2}, {}}});
  EXPECT_EQ(raft_->configuration().voters, (std::vector<NodeId>{1, 2}));
  EXPECT_EQ(raft_->commit(), 10u);
}

TEST_F(RaftMembers, KeepTheLastVoter) {
  Start({1, kNobody}, {});
  Step(SnapshotInstalled{10, 1, {{1}, {2}}});
  const Effects campaign = Timeout();
  ASSERT_TRUE(campaign.save);
  const Effects leads = Step(StateSaved{*campaign.save});
  Step(EntriesSaved{leads.ticket});
  ASSERT_EQ(raft_->commit(), 11u);
  const Effects refused = Step(ChangeMember{ChangeMember::Kind::kRemove, 1, 1});
  ASSERT_EQ(refused.refused.size(), 1u);
  EXPECT_EQ(refused.refused[0].why, Refusal::kInvalid);
}

TEST_F(RaftMembers, HandOverOnlyToOneThatHasEverythingAndAcceptNothingMeanwhile) {
  Start({1, kNobody}, {});
  Lead();
  Match(2, noop_);
  EXPECT_EQ(Count(Step(Transfer{3}), MessageKind::kTimeoutNow), 0u) << "it lacks an entry";
  const Effects refused = Step(Propose{{Data(0, 0)}, 1});
  ASSERT_EQ(refused.refused.size(), 1u);
  EXPECT_EQ(refused.refused[0].why, Refusal::kTransferring);
  EXPECT_EQ(Count(Match(3, noop_), MessageKind::kTimeoutNow), 1u);
  const Effects moved = Step(ChangeMember{.kind = ChangeMember::Kind::kMove, .node = 2, .id = 3, .address = "elsewhere"});
  ASSERT_EQ(moved.refused.size(), 1u) << "the successor would lose its election against a longer log";
  EXPECT_EQ(moved.refused[0].why, Refusal::kTransferring);
  for (int i = 0; i < 6; ++i) {  // nothing comes of it
    now_ += 100;
    Match(2, noop_);
    Step(Tick{0});
  }
  EXPECT_EQ(Step(Propose{{Data(0, 0)}, 2}).accepted.size(), 1u);
}

}  // namespace
}  // namespace tusk::coordination::raft
