#include "ingest/write_api/quotas.h"

#include <gtest/gtest.h>

namespace tusk::sql::ingest {
namespace {

TEST(IngestQuotas, WhoWaitsAsLongAsToldIsNotRefusedAgainAndGetsTheRate) {
  SimulatedClock clock;
  Quotas quotas;
  const Quota table[] = {{"t", 1000}, {"ann", 0}};
  const TimePoint begin = clock.Now();
  for (int i = 0; i < 101; ++i) {
    if (const auto refusal = quotas.Take(table, 2500, clock.Now())) {
      EXPECT_TRUE(refusal->message.starts_with("Exceeds 'AppendRows throughput' quota"));
      clock.Advance(refusal->wait);
      ASSERT_FALSE(quotas.Take(table, 2500, clock.Now()));
    }
  }
  EXPECT_EQ(clock.Now() - begin, std::chrono::seconds(249));
}

TEST(IngestQuotas, ARefusedRequestCostsNobodyAnything) {
  const SimulatedClock clock;
  Quotas quotas;
  const Quota ann[] = {{"t", 1000}, {"ann", 100}}, bob[] = {{"t", 1000}, {"bob", 1000}};
  EXPECT_FALSE(quotas.Take(ann, 500, clock.Now()));
  EXPECT_TRUE(quotas.Take(ann, 5000, clock.Now()));
  EXPECT_FALSE(quotas.Take(bob, 500, clock.Now()));
}

}  // namespace
}  // namespace tusk::sql::ingest
