#include "mapreduce/jobtracker/fair_share.h"

#include <gmock/gmock.h>

namespace tusk::mr::jobtracker {
namespace {

using Shares = std::vector<double>;
using Bounds = std::vector<ShareBounds>;

std::vector<Queue> QueuesOf(std::string_view text) {
  auto queues = ParseQueues(text);
  EXPECT_TRUE(queues.ok()) << queues.status();
  return queues.ok() ? *queues : std::vector<Queue>{};
}

auto SharesAre(const Shares& expected) { return ::testing::Pointwise(::testing::DoubleNear(1e-9), expected); }

TEST(FairShare, FollowsWeightsAndGivesOnWhatOneCannotUse) {
  EXPECT_THAT(DivideByWeight(9, Bounds{{1, 0, 100}, {2, 0, 100}}), SharesAre({3, 6}));
  // The example of max-min fairness in Keshav, "An Engineering Approach to Computer Networking", section 9.2.
  EXPECT_THAT(DivideByWeight(10, Bounds{{1, 0, 2}, {1, 0, 2.6}, {1, 0, 4}, {1, 0, 5}}), SharesAre({2, 2.6, 2.7, 2.7}));
  EXPECT_THAT(DivideByWeight(9, Bounds{{1, 0, 2}, {1, 0, 1}}), SharesAre({2, 1}));
}

TEST(FairShare, ServesMinimumsFirst) {
  EXPECT_THAT(DivideByWeight(8, Bounds{{1, 5, 100}, {3, 0, 100}}), SharesAre({5, 3}));
  EXPECT_THAT(DivideByWeight(4, Bounds{{1, 6, 100}, {9, 2, 100}}), SharesAre({3, 1})) << "minimums beyond the cluster";
}

TEST(FairShare, SaysWhatIsWrongWithAListOfQueues) {
  for (const auto& [text, part] : std::vector<std::pair<std::string, std::string>>{{"prod:weight=0", "weight=0"},
                                                                                   {"prod:weigth=3", "weigth=3"},
                                                                                   {"prod:min=-1", "min=-1"},
                                                                                   {"pr od", "pr od"},
                                                                                   {"prod; prod", "twice"},
                                                                                   {"prod:min=5,max=4", "above its maximum"},
                                                                                   {"prod:max=0", "max=0"},
                                                                                   {"prod:weight", "weight"}}) {
    const auto queues = ParseQueues(text);
    ASSERT_FALSE(queues.ok()) << text;
    EXPECT_NE(queues.status().message().find(part), std::string::npos) << queues.status();
  }
  EXPECT_EQ(QueuesOf("prod:min=2").size(), 2u);
  EXPECT_EQ(QueuesOf("prod").front().name, kDefaultQueue);
}

}  // namespace
}  // namespace tusk::mr::jobtracker
