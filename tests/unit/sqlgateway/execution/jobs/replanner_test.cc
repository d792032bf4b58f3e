#include "sqlgateway/execution/jobs/replanner.h"

#include <gtest/gtest.h>

#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::jobs {
namespace {

constexpr uint64_t kMiB = 1 << 20, kGiB = 1 << 30;

// On 100 slots, 4,000 tasks shuffle 1,000 GiB of facts and 40 tasks a dimension, for a join in 1,000 tasks.
class Replanning : public ::testing::Test {
 protected:
  Replanning() {
    const JoinInput facts{.op = 7, .estimated_bytes = 1000 * kGiB, .other_fragment = 1, .can_broadcast = true, .can_split = true};
    const JoinInput dimension{.op = 8, .estimated_bytes = 10 * kGiB, .other_fragment = 0, .can_broadcast = true};
    plan_.partitions = 1000;
    plan_.fragments = {{.tasks = 4000, .exchange_kind = ExchangeKind::kRepartition, .divided = {{1, ""}}, .join_input = facts},
                       {.tasks = 40, .exchange_kind = ExchangeKind::kRepartition, .join_input = dimension},
                       {.level = 1, .tasks = 1000, .inputs = {0, 1}}};
    auto snapshot = std::make_shared<tables::Snapshot>();
    snapshot->files.emplace_back().size = 1000 * kGiB;
    plan_.tables[1].snapshot = snapshot;
  }
  Result<std::optional<PlanFeedback>> Review(const std::vector<StageOutput>& outputs) {
    JobCounters counters;
    for (uint32_t i = 0; i < outputs.size(); ++i) counters.merge(StageCounters(i, outputs[i]));
    return Replanner(plan_, limits_, earlier_).Review(counters);
  }
  std::string Reason(const std::vector<StageOutput>& outputs) { return Review(outputs).value().value_or(PlanFeedback()).reason; }

  BatchPlan plan_;
  ReplanLimits limits_{.slots = 100, .task_bytes = kGiB, .broadcast_bytes = 256 * kMiB, .min_gain_bytes = 256 * kMiB};
  PlanFeedback earlier_;
};

TEST_F(Replanning, KeepsAPlanWhoseEstimatesHold) {
  EXPECT_EQ(Reason({}), "");
  EXPECT_EQ(Reason({{100, 25 * kGiB}, {4, kGiB}}), "");
  EXPECT_EQ(Reason({{4000, 1000 * kGiB}, {40, 10 * kGiB}, {1000, kMiB}}), "");
}

TEST_F(Replanning, BroadcastsASmallInputWhileThatStillPays) {
  EXPECT_EQ(Reason({{100, 25 * kGiB}, {4, kMiB}}), "stage x1 sends about 10 MiB, which is little enough to broadcast");
  EXPECT_DOUBLE_EQ(Review({{100, 25 * kGiB}, {4, kMiB}}).value()->bytes.at(8), 10 * kMiB);
  EXPECT_EQ(Reason({{100, 25 * kGiB}, {3, kMiB}}), "") << "too few tasks have reported";
  EXPECT_EQ(Reason({{2000, 500 * kGiB}, {4, kMiB}}), "") << "too much would be repeated";
  earlier_.restarts = 3;
  EXPECT_EQ(Reason({{100, 25 * kGiB}, {4, kMiB}}), "");
}

TEST_F(Replanning, ShufflesAnInputThatIsTooLargeToBroadcast) {
  plan_.fragments[1].exchange_kind = ExchangeKind::kBroadcast;
  EXPECT_EQ(Reason({{}, {4, kGiB}}), "stage x1 sends about 10240 MiB, which is too much to broadcast");
  EXPECT_EQ(Reason({{}, {4, kMiB}}), "");
}

TEST_F(Replanning, SplitsAPartitionThatWouldFinishLast) {
  const StageOutput skewed{100, 25 * kGiB, {{5, 12 * kGiB}, {6, 100 * kMiB}}};
  EXPECT_EQ(Review({skewed}).value().value().hot_partitions.at(7), std::set<uint32_t>{5});
  plan_.fragments[0].join_input->can_split = false;
  EXPECT_EQ(Reason({skewed}), "");
}

TEST_F(Replanning, SizesTheShufflesByTheirBytes) {
  EXPECT_EQ(Review({{100, 200 * kGiB}}).value().value().partitions, 8000u);
  plan_.partitions = 10'000;
  EXPECT_EQ(Review({{40, 100 * kMiB}}).value().value().partitions, 100u) << "10 GiB still fill all slots";
  EXPECT_EQ(Review({{40, 1000}}).value().value().partitions, 16u);
}

TEST_F(Replanning, DividesAStageThatIsOutOfMemoryTwice) {
  const std::vector<StageOutput> outputs{{}, {}, {.is_out_of_memory = true}};
  earlier_ = Review(outputs).value().value();
  EXPECT_EQ(earlier_.partitions, 4000u);
  earlier_ = Review(outputs).value().value();
  EXPECT_EQ(FromStatus(Review(outputs).status()).code, sqlstate::kOutOfMemory);
}

TEST_F(Replanning, SplitsAHotPartitionThatDoesNotFit) {
  const PlanFeedback feedback = Review({{4000, 1000 * kGiB, {{5, 4 * kGiB}}}, {}, {.is_out_of_memory = true}}).value().value();
  EXPECT_EQ(feedback.hot_partitions.at(7), std::set<uint32_t>{5});
  EXPECT_EQ(feedback.partitions, 0u);
}

TEST(OutputOfTask, NamesPartitionsWithMoreThanTwiceTheirShare) {
  EXPECT_EQ(OutputOfTask({10, 70, 10, 10}, true).hot_partitions, (std::map<uint32_t, uint64_t>{{1, 70}}));
  EXPECT_TRUE(OutputOfTask({20, 40, 20, 20}, true).hot_partitions.empty());
}

}  // namespace
}  // namespace tusk::sql::jobs
