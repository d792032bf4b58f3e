#include "tablets/model/timestamps.h"
#include "tests/unit/tablets/store/tablet_fixture.h"

namespace tusk::tablets {
namespace {

class ServerTimeTest : public TabletTest {
 protected:
  int64_t NowMicros() const { return clock_.WallMillis() * 1000; }
  std::string Newest(const std::string& row) { return Read(KeyRange::Row(row)).at(row).begin()->second; }

  wire::ChangeResult Change(wire::RowChange change) {
    wire::TabletRequest request;
    wire::TabletReply reply;
    change.set_row_key("r");
    *request.mutable_change()->add_changes() = std::move(change);
    CHECK(tablet_->Execute(*table_, request, &reply).ok());
    return reply.results(0);
  }

  bool TakeIfFree(const std::string& owner, bool is_dated_by_library) {
    wire::RowChange change;
    change.set_is_conditional(true);
    change.mutable_predicate()->mutable_chain()->add_filters()->set_cells_per_column_limit_filter(1);
    change.mutable_predicate()->mutable_chain()->add_filters()->set_value_regex_filter("free");
    bt::Mutation& put = *change.add_mutations();
    put.mutable_set_cell()->set_family_name("f");
    put.mutable_set_cell()->set_value(owner);
    put.mutable_set_cell()->set_timestamp_micros(is_dated_by_library ? NowMicros() : kServerTime);
    if (is_dated_by_library) put.set_timestamp_origin(bt::Mutation::CLIENT_AUTO_GENERATED);
    return Change(change).predicate_matched();
  }
};

TEST_F(ServerTimeTest, APutFollowsEarlierOnesWhenTheClockGoesBack) {
  const auto checkpoint_and_crash = [&] {
    CHECK(tablet_->Checkpoint(commit_).ok());
    Reopen({});
  };
  const auto split = [&] {
    CHECK(tablet_->GiveUpFrom("m", commit_).ok());
    Reopen({"m", ""});
  };
  const std::function<void()> handovers[] = {[] {}, [&] { Reopen({}); }, checkpoint_and_crash, split};
  for (const auto& hand_over : handovers) {
    clock_.Advance(std::chrono::hours(1));
    const int64_t first_us = NowMicros();
    ASSERT_EQ(Put("r", kServerTime, "new"), OkStatus());
    clock_.Advance(-std::chrono::minutes(2));
    hand_over();
    ASSERT_EQ(Put("r", kServerTime, "paid"), OkStatus());
    EXPECT_EQ(Read(KeyRange::Row("r")), (TabletModel{{"r", {{first_us + 1000, "paid"}, {first_us, "new"}}}}));
    ASSERT_EQ(Put("unrelated", kServerTime, "v"), OkStatus());
    EXPECT_TRUE(Read(KeyRange::Row("unrelated"))["unrelated"].contains(NowMicros()));
  }
}

TEST_F(ServerTimeTest, APutFollowsAnAppendWhenTheClockGoesBack) {
  wire::RowChange append;
  append.add_rules()->set_family_name("f");
  append.mutable_rules(0)->set_append_value("appended");
  Change(append);
  clock_.Advance(-std::chrono::minutes(2));
  Reopen({});
  ASSERT_EQ(Put("r", kServerTime, "put"), OkStatus());
  EXPECT_EQ(Newest("r"), "put");
}

// HBase gives the same answers.
TEST_F(ServerTimeTest, OneConditionalPutWinsOverACellFromTheFuture) {
  const std::pair<int64_t, bool> cases[] = {
      {NowMicros() + 20'000'000, false}, {NowMicros() + 40'000'000, true}, {INT64_MAX / 1000 * 1000, false}};
  for (const auto& [future_us, is_dated_by_library] : cases) {
    ASSERT_EQ(Put("r", future_us, "free"), OkStatus());
    EXPECT_TRUE(TakeIfFree("ann", is_dated_by_library));
    EXPECT_FALSE(TakeIfFree("bob", is_dated_by_library));
    EXPECT_EQ(Newest("r"), "ann");
  }
}

TEST_F(ServerTimeTest, APlainPutFollowsAConditionalOneButNotATimestampOfTheClient) {
  ASSERT_EQ(Put("r", NowMicros() + 20'000'000, "free"), OkStatus());
  Reopen({});
  ASSERT_EQ(Put("r", kServerTime, "older"), OkStatus());
  EXPECT_TRUE(TakeIfFree("ann", false));
  ASSERT_EQ(Put("r", kServerTime, "released"), OkStatus());
  EXPECT_EQ(Newest("r"), "released");
}

}  // namespace
}  // namespace tusk::tablets
