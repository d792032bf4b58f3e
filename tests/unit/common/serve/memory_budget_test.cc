#include "common/serve/memory_budget.h"

#include <gtest/gtest.h>

#include <list>

namespace tusk::serve {
namespace {

using Use = Reservation::Use;

class MemoryShares : public testing::Test {
 protected:
  using Account = std::shared_ptr<MemoryBudget::Account>;
  static constexpr size_t kMega = 1 << 20, kLargestRequest = 260 * kMega;

  // Takes all that it can get in buffers of this size, and returns the sum.
  size_t Fill(const Account& account, Use use, size_t bytes) {
    size_t sum = 0;
    while (sum < 2048 * kMega && held_.emplace_back(account, use).TryResize(bytes)) sum += bytes;
    return sum;
  }

  void FillInEveryWay(const Account& account) {
    Fill(account, Use::kRequest, kMega);
    Fill(account, Use::kReply, kMega);
    Fill(account, Use::kRequest, 64 << 10);
  }

  bool Fits(const std::string& address, size_t bytes) {
    return Reservation(budget_.OpenAccount(address), Use::kRequest).TryResize(bytes);
  }

  MemoryBudget budget_{1024 * kMega};
  std::list<Reservation> held_;
};

TEST_F(MemoryShares, AConnectionLeavesRoomForTheLargestRequestOfItsNeighbor) {
  FillInEveryWay(budget_.OpenAccount("a"));
  EXPECT_TRUE(Fits("a", kLargestRequest));
}

TEST_F(MemoryShares, AnAddressLeavesRoomForTheLargestRequestOfAnother) {
  for (int connection = 0; connection < 10; ++connection) {
    FillInEveryWay(budget_.OpenAccount("a"));
    // Addresses that come and go do not make the budget forget this one.
    for (int other = 0; other < 10; ++other) budget_.OpenAccount(std::to_string(connection * 10 + other));
  }
  EXPECT_FALSE(Fits("a", kMega));
  EXPECT_TRUE(Fits("b", kLargestRequest));
}

TEST_F(MemoryShares, ManyClientsBehindOneAddressCanUseMostOfTheBudget) {
  for (int connection = 0; connection < 10; ++connection) Fill(budget_.OpenAccount("a"), Use::kRequest, kMega);
  EXPECT_EQ(budget_.reserved_bytes(), 704 * kMega);
}

TEST_F(MemoryShares, LargeRequestsLeaveRoomForRepliesAndThoseForSmallRequests) {
  for (const auto& [use, bytes, limit] : {std::tuple(Use::kRequest, kMega, 1024U), std::tuple(Use::kReply, kMega, 1152U),
                                          std::tuple(Use::kRequest, kMega / 16, 1280U)}) {
    for (int address = 0; address < 10; ++address) Fill(budget_.OpenAccount(std::to_string(address)), use, bytes);
    EXPECT_EQ(budget_.reserved_bytes(), limit * kMega);
  }
  EXPECT_TRUE(Reservation(budget_.OpenAccount("a"), Use::kReply).TryResize(100));
}

TEST_F(MemoryShares, OnlyALoneReplyMayExceedTheConnectionsShare) {
  const Account account = budget_.OpenAccount("a");
  EXPECT_EQ(Fill(account, Use::kReply, 512 * kMega), 512 * kMega);
  EXPECT_EQ(Fill(account, Use::kReply, kMega), 0U);
  EXPECT_EQ(Fill(budget_.OpenAccount("a"), Use::kReply, 512 * kMega), 0U);
}

TEST_F(MemoryShares, TheLargestRequestCanBeDecompressed) {
  const Account account = budget_.OpenAccount("a");
  EXPECT_EQ(Fill(account, Use::kRequest, kLargestRequest), kLargestRequest);
  EXPECT_EQ(Fill(account, Use::kStaging, kLargestRequest), kLargestRequest);
}

TEST_F(MemoryShares, ARefusalChangesNothingAndAllIsGivenBack) {
  const Account account = budget_.OpenAccount("a");
  {
    Reservation request(account, Use::kRequest), reply(account, Use::kReply);
    EXPECT_TRUE(request.TryResize(200 * kMega));
    EXPECT_TRUE(request.TryResize(kLargestRequest));
    EXPECT_FALSE(request.TryResize(300 * kMega));
    reply.Resize(900 * kMega);
    EXPECT_TRUE(reply.TryResize(800 * kMega));
    EXPECT_EQ(account->reply_bytes(), 800 * kMega);
    EXPECT_EQ(budget_.reserved_bytes(), kLargestRequest + 800 * kMega);
  }
  EXPECT_EQ(account->reply_bytes(), 0U);
  EXPECT_EQ(Fill(account, Use::kRequest, kMega), account->share());
}

}  // namespace
}  // namespace tusk::serve
