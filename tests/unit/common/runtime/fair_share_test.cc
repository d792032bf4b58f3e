#include "common/runtime/fair_share.h"

#include <gtest/gtest.h>

#include "common/runtime/fair_queue.h"

namespace tusk {
namespace {

size_t TakeAllPlaces(FairShare& share, const std::string& user) {
  size_t taken = 0;
  for (; share.Admits(user); ++taken) share.Take(user);
  return taken;
}

TEST(FairShare, GivesALoneUserTheLimitAndLeavesRoomForAnother) {
  for (size_t limit = 1; limit < 300; ++limit) {
    FairShare share(limit);
    EXPECT_EQ(TakeAllPlaces(share, "ann"), limit);
    EXPECT_GE(TakeAllPlaces(share, "bob"), 1u) << limit;
    for (int user = 0; user < 300; ++user) TakeAllPlaces(share, std::to_string(user));
    EXPECT_EQ(share.held(), FairShare::CapacityOf(limit));
  }
}

TEST(FairShare, GivesEachFurtherUserHalfOfWhatIsLeft) {
  FairShare share(128);
  EXPECT_EQ(TakeAllPlaces(share, "ann"), 128u);
  EXPECT_EQ(TakeAllPlaces(share, "bob"), 16u);
  EXPECT_EQ(TakeAllPlaces(share, "eve"), 8u);
  share.Release("ann");
  EXPECT_FALSE(share.Admits("ann"));
  share.Release("bob", 16);
  share.Release("eve", 8);
  EXPECT_EQ(TakeAllPlaces(share, "ann"), 1u);
}

TEST(SharedPlaces, HoldsAPlaceUntilItsLastOwnerEnds) {
  SharedPlaces places(1);
  std::optional<SharedPlaces::Place> first = places.TryTake("ann");
  ASSERT_TRUE(first);
  std::optional<SharedPlaces::Place> moved = std::move(*first);
  first.reset();
  EXPECT_FALSE(places.TryTake("ann"));
  EXPECT_TRUE(places.TryTake("bob"));
  moved.reset();
  EXPECT_EQ(places.held(), 0u);
}

TEST(FairQueue, ServesEquallyLoadedUsersInArrivalOrder) {
  const FairShare share(4);
  FairQueue<int> queue;
  queue.Add(3, "bob");
  queue.Add(1, "ann");
  queue.Add(4, "bob");
  queue.Add(2, "ann");
  queue.Remove(2);
  EXPECT_EQ(queue.size(), 3u);
  for (const int item : {3, 1, 4}) EXPECT_EQ(queue.Next(share), item);
  EXPECT_EQ(queue.Next(share), std::nullopt);
}

TEST(FairQueue, PrefersTheUserWithTheFewestPlacesAndHoldsBackOneWithoutRoom) {
  FairShare share(4);
  share.Take("ann", 3);
  share.Take("eve");
  FairQueue<int> queue;
  queue.Add(1, "ann");
  queue.Add(2, "eve");
  queue.Add(3, "bob");
  EXPECT_EQ(queue.Next(share), 3);
  EXPECT_EQ(queue.Next(share), 2);
  EXPECT_FALSE(queue.HasNext(share));
  EXPECT_EQ(queue.Next(share), std::nullopt);
  share.Release("eve");
  EXPECT_EQ(queue.Next(share), 1);
}

TEST(FairQueue, BringsTwoBusyUsersToEqualShares) {
  FairShare share(128);
  TakeAllPlaces(share, "ann");
  FairQueue<std::string> queue;
  for (int i = 0; i < 1000; ++i) {
    for (const char* user : {"ann", "bob"}) queue.Add(user, user);
  }
  for (int i = 0; i < 500; ++i) {
    share.Release(i % 2 == 0 ? "ann" : "bob");
    while (const auto user = queue.Next(share)) share.Take(*user);
  }
  EXPECT_NEAR(static_cast<double>(share.HeldBy("ann")), 64, 1);
  EXPECT_NEAR(static_cast<double>(share.HeldBy("bob")), 64, 1);
}

}  // namespace
}  // namespace tusk
