#include "dfs/namenode/waiters.h"

#include <gtest/gtest.h>

#include <boost/asio/co_spawn.hpp>
#include <map>
#include <set>

namespace tusk::dfs::namenode {
namespace {

class WaitersTest : public ::testing::Test {
 protected:
  ~WaitersTest() override {
    waiters.Stop();
    Poll();
  }
  void Wait(int request, std::vector<int> keys, TimePoint deadline = TimePoint::max()) {
    asio::co_spawn(context,
                   waiters.Wait(
                       std::move(keys), [this, request] { return ready.contains(request); }, deadline),
                   [this, request](const std::exception_ptr&, const Status& status) { answers[request] = status.code(); });
    Poll();
  }
  void Poll() {
    context.restart();
    context.poll();
  }

  asio::io_context context;
  Waiters<int> waiters{context, Unavailable("late")};
  std::set<int> ready;
  std::map<int, Code> answers;
};

TEST_F(WaitersTest, EndingOneLeavesThoseBeforeAndAfterItWaiting) {
  for (int request = 1; request <= 3; ++request) Wait(request, {request});
  ready = {1, 2, 3};
  waiters.Changed(2);
  Poll();
  EXPECT_EQ(answers, (std::map<int, Code>{{2, Code::kOk}}));
  EXPECT_EQ(waiters.size(), 2u);
}

TEST_F(WaitersTest, ARequestThatNamesAKeyTwiceEndsOnce) {
  Wait(1, {7, 7, 8});
  Wait(2, {8});
  ready = {1};
  waiters.Changed(7);
  waiters.Changed(8);
  Poll();
  EXPECT_EQ(answers, (std::map<int, Code>{{1, Code::kOk}}));
  EXPECT_EQ(waiters.size(), 1u);
}

TEST_F(WaitersTest, OnlyRequestsWhoseDeadlineHasComeExpire) {
  const TimePoint now = TimePoint() + std::chrono::seconds(10);
  Wait(1, {1});
  Wait(2, {2}, now);
  waiters.Expire(now);
  Poll();
  EXPECT_EQ(answers, (std::map<int, Code>{{2, Code::kUnavailable}}));
  EXPECT_EQ(waiters.size(), 1u);
}

}  // namespace
}  // namespace tusk::dfs::namenode
