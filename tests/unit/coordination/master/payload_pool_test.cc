#include "coordination/master/payload_pool.h"

#include <gtest/gtest.h>

#include <map>

namespace tusk::coordination {
namespace {

std::vector<std::byte> NumberedPayload(size_t number) {
  std::vector<std::byte> payload(number % 700, static_cast<std::byte>(number));
  return payload;
}

TEST(PayloadPoolTest, APayloadKeepsItsBytesWhileOthersAreReusedAndAfterThePoolIsGone) {
  std::map<size_t, std::shared_ptr<const std::vector<std::byte>>> kept;
  {
    PayloadPool pool;
    for (size_t number = 0; number < 10'000; ++number) {
      auto payload = pool.Keep(NumberedPayload(number));
      ASSERT_EQ(*payload, NumberedPayload(number));
      if (number % 97 == 0) kept[number] = std::move(payload);
    }
  }
  for (const auto& [number, payload] : kept) EXPECT_EQ(*payload, NumberedPayload(number));
}

}  // namespace
}  // namespace tusk::coordination
