#include "sqlgateway/server/gateway/protocol_state.h"

#include <gtest/gtest.h>

#include "sqlgateway/server/gateway/messages.h"

namespace tusk::sql::gateway {
namespace {

// The client's messages, and the worker's answers after a blank: "PBES 12C".
ProtocolState After(std::string_view client, std::string_view worker = {}, char transaction = 'I') {
  ProtocolState protocol_state;
  for (const char type : client) protocol_state.OnRequest(type);
  for (const char type : worker) protocol_state.OnResponse(type, transaction);
  return protocol_state;
}

// The types of what a client would hear.
std::string FailOf(ProtocolState protocol_state) {
  std::string types;
  const std::string text = protocol_state.Fail(ErrorMessage({"57P02", "ended"}));
  for (size_t at = 0; at < text.size(); at += 1 + BigEndian32(std::string_view(text).substr(at + 1))) types += text[at];
  return types + (protocol_state.skipping() ? "..." : "");
}

TEST(ProtocolState, FailsEachPendingQueryWithAnErrorAndReadyForQuery) {
  EXPECT_EQ(FailOf(After("Q")), "EZ");
  EXPECT_EQ(FailOf(After("QQ")), "EZEZ");
  EXPECT_EQ(FailOf(After("PBDES")), "EZ");
  EXPECT_EQ(FailOf(After("PBESPBES")), "EZEZ");
  EXPECT_EQ(FailOf(After("S")), "Z");
  EXPECT_EQ(FailOf(After("")), "");
}

TEST(ProtocolState, SkipsUpToTheSyncThatHasNotCome) {
  EXPECT_EQ(FailOf(After("PBE")), "E...");
  EXPECT_EQ(FailOf(After("PBESPB")), "EZE...");
  EXPECT_EQ(FailOf(After("PBQ")), "E...") << "a query before the Sync is skipped, too";
  ProtocolState protocol_state = After("PB");
  (void)protocol_state.Fail("");
  EXPECT_EQ(protocol_state.EndSkipping(), ReadyMessage('I'));
  EXPECT_FALSE(protocol_state.skipping());
}

TEST(ProtocolState, SendsNothingForAnsweredQueries) {
  EXPECT_FALSE(After("Q", "TDCZ").waiting());
  EXPECT_FALSE(After("PBES", "12DCZ").waiting());
  EXPECT_TRUE(After("PBESQ", "12DCZ").waiting());
  EXPECT_FALSE(After("PBESQ", "12DCZZ").waiting());
  EXPECT_TRUE(After("PBEH", "12DC").waiting()) << "the Sync is still to come";
}

TEST(ProtocolState, IsInARoundThatNeedsNoFurtherWordOfTheClient) {
  EXPECT_TRUE(After("Q", "").in_round());
  EXPECT_TRUE(After("PBES", "12DC").in_round());
  EXPECT_TRUE(After("Qdc", "G").in_round()) << "its data has come";
  EXPECT_FALSE(After("Q", "CZ").in_round());
  EXPECT_FALSE(After("PBE", "12DC").in_round());
  EXPECT_FALSE(After("Q", "G").in_round()) << "it waits for data";
}

TEST(ProtocolState, CountsNoSyncWithinTheDataOfACopy) {
  EXPECT_TRUE(After("PBDES", "12nG").waiting());
  EXPECT_FALSE(After("PBDESdddcS", "12nGCZ").waiting()) << "it takes the data blindly";
  ProtocolState protocol_state = After("PBDES", "12nG");
  for (const char type : std::string("dddcS")) protocol_state.OnRequest(type);
  EXPECT_EQ(FailOf(protocol_state), "EZ");
  protocol_state.OnResponse('C', 'I');
  protocol_state.OnResponse('Z', 'I');
  EXPECT_FALSE(protocol_state.waiting());
  EXPECT_EQ(FailOf(After("Q", "G")), "EZ");
}

TEST(ProtocolState, KnowsThatAnOpenTransactionHasFailed) {
  ProtocolState protocol_state = After("Q", "CZ", 'T');
  EXPECT_EQ(protocol_state.transaction(), 'T');
  protocol_state.OnRequest('Q');
  EXPECT_TRUE(protocol_state.Fail("").ends_with(ReadyMessage('E')));
  EXPECT_EQ(protocol_state.transaction(), 'E');
}

}  // namespace
}  // namespace tusk::sql::gateway
