#include "sqlgateway/values/protocol/session_state.h"

#include <gtest/gtest.h>

namespace tusk::sql {
namespace {

SessionState Example() {
  SessionState state{.user = "ann", .database = "shop", .client = "10.0.0.7", .process = -5};
  state.settings = {{"timezone", "Europe/Berlin"}, {"application_name", "caf\xC3\xA9"}};
  state.statements["s1"] = {"SELECT $1", {23, 0}};
  state.transaction = 'T';
  state.changes = std::string("\0\xFF", 2);
  state.temporary = ".temporary-1";
  state.sequences = {{"/a", -7}, {"/b", 3}};
  state.last_sequence = "/b";
  return state;
}

TEST(SessionState, IsTheSameInTheNextWorker) {
  const auto read = DecodeSessionState(Encode(Example()));
  ASSERT_TRUE(read.ok()) << read.status();
  EXPECT_EQ(*read, Example());
}

TEST(SessionState, WithoutItsEndIsRefused) {
  const std::string bytes = Encode(Example());
  for (size_t size = 0; size < bytes.size(); ++size) EXPECT_FALSE(DecodeSessionState(bytes.substr(0, size)).ok()) << size;
  EXPECT_FALSE(DecodeSessionState(bytes + "x").ok());
}

}  // namespace
}  // namespace tusk::sql
