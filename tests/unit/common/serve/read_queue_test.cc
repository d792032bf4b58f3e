#include "common/serve/read_queue.h"

#include <gtest/gtest.h>

#include <vector>

namespace tusk::serve {
namespace {

TEST(ReadQueue, BeginsReadsInTheirOrderAndSkipsCancelledOnes) {
  asio::io_context loop;
  CallResources resources(64 << 20, 1);
  const Link link{loop, resources, "a", [] {}};
  ReadQueue queue(link);
  std::list<ReadQueue::Turn> turns;
  std::vector<int> begun;
  const auto read = [&](ReadQueue::Turn* turn, int number) -> Task<void> {
    const Status waited = co_await turn->Await([number] { return number == 9; });
    if (waited.ok()) begun.push_back(number);
  };
  for (int number = 0; number < 12; ++number) resources.Spawn(loop, read(&turns.emplace_back(queue), number));
  loop.poll();
  EXPECT_EQ(begun.size(), 8U);
  for (int ended = 0; ended < 3; ++ended) turns.pop_front();
  loop.poll();
  EXPECT_EQ(begun, (std::vector{0, 1, 2, 3, 4, 5, 6, 7, 8, 10, 11}));
  EXPECT_EQ(resources.running_tasks(), 0U);
}

}  // namespace
}  // namespace tusk::serve
