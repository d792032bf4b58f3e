#include "sqlgateway/server/gateway/fair_queue.h"

#include <gtest/gtest.h>

namespace tusk::sql::gateway {
namespace {

TEST(FairQueue, ServesEquallyLoadedUsersInArrivalOrder) {
  FairQueue line;
  for (const uint64_t session : {3, 1, 2}) line.Add(session, "ann");
  EXPECT_EQ(line.Next({{"ann", 4}}), 3u);
  EXPECT_EQ(line.Next({{"ann", 4}}), 1u);
  line.Remove(2);
  EXPECT_EQ(line.Next({}), std::nullopt);
}

TEST(FairQueue, PrefersTheUserWithTheFewestWorkers) {
  FairQueue line;
  line.Add(1, "ann");
  line.Add(2, "ann");
  line.Add(3, "bob");
  line.Add(4, "eve");
  EXPECT_EQ(line.Next({{"ann", 3}, {"eve", 1}}), 3u);
  EXPECT_EQ(line.Next({{"ann", 3}, {"eve", 1}}), 4u);
  EXPECT_EQ(line.Next({{"ann", 3}, {"eve", 2}}), 1u);
}

}  // namespace
}  // namespace tusk::sql::gateway
