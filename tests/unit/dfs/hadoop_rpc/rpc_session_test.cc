#include "dfs/hadoop_rpc/rpc_session.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/harness/hadoop_calls.h"

namespace tusk::dfs::hadoop {
namespace {

// Returns the header of the last reply, which these bytes cause.
proto::RpcResponseHeader RefusalOf(const std::string& bytes, bool secured = false) {
  RpcSession session(secured);
  std::string out;
  session.Feed(bytes);
  EXPECT_FALSE(session.Next(out));
  EXPECT_TRUE(session.ended());
  session.Feed(ContextFrame("ann") + CallFrame(1, "getFileInfo", ""));
  EXPECT_FALSE(session.Next(out));
  const RpcReply reply = TakeReply(out);
  EXPECT_EQ(reply.header.status(), secured ? proto::RpcResponseHeader::ERROR : proto::RpcResponseHeader::FATAL);
  EXPECT_EQ(out, "");
  return reply.header;
}

TEST(HadoopRpcSession, ReturnsCallsThatArriveByteByByteAndIgnoresPings) {
  RpcSession session(false);
  std::string out;
  std::vector<RpcCall> calls;
  const std::string large(300, 'x');
  const std::string bytes = kTestPreamble + ContextFrame("ann") + CallFrame(0, "mkdirs", large) + FrameOf({RequestHeaderOf(-4)}) +
                            CallFrame(7, "msync", "");
  for (const char& byte : bytes) {
    session.Feed({&byte, 1});
    while (auto call = session.Next(out)) calls.push_back(std::move(*call));
  }
  ASSERT_EQ(calls.size(), 2u);
  EXPECT_EQ(calls[0].method, "mkdirs");
  EXPECT_EQ(calls[0].request, large);
  EXPECT_EQ(calls[1].id, 7);
  EXPECT_EQ(session.user(), "ann");
  EXPECT_EQ(out, "");
}

TEST(HadoopRpcSession, TellsAClientThatTriesSaslToGoOnWithoutIt) {
  RpcSession session(false);
  std::string out;
  session.Feed(std::string("hrpc\x09\0\xDF", 7) + FrameOf({RequestHeaderOf(-33), "\x10\x01"}));
  EXPECT_FALSE(session.Next(out));
  const RpcReply reply = TakeReply(out);
  EXPECT_EQ(static_cast<int32_t>(reply.header.call_id()), -33);
  EXPECT_EQ(reply.response, std::string("\x10\0", 2));
  session.Feed(ContextFrame("ann") + CallFrame(0, "msync", ""));
  EXPECT_TRUE(session.Next(out));
}

TEST(HadoopRpcSession, OfASecuredProcessRefusesTheFirstCallAndSasl) {
  const auto simple = RefusalOf(kTestPreamble + ContextFrame("root") + CallFrame(5, "delete", ""), true);
  EXPECT_EQ(simple.call_id(), 5u);
  EXPECT_EQ(simple.exception_class_name(), "org.apache.hadoop.security.AccessControlException");
  EXPECT_THAT(simple.error_msg(), testing::HasSubstr("secured"));
  EXPECT_THAT(RefusalOf(kTestPreamble + FrameOf({RequestHeaderOf(-33), "\x10\x01"}), true).error_msg(),
              testing::HasSubstr("secured"));
}

TEST(HadoopRpcSession, RefusesOtherVersionsHugeFramesAndCallsOutOfOrder) {
  EXPECT_EQ(RefusalOf(std::string("hrpc\x04\0\0", 7)).error_detail(), proto::RpcResponseHeader::FATAL_VERSION_MISMATCH);
  EXPECT_THAT(RefusalOf(kTestPreamble + "\x7F\xFF\xFF\xFF").error_msg(), testing::HasSubstr("at most 16777216"));
  EXPECT_THAT(RefusalOf(kTestPreamble + CallFrame(0, "msync", "")).error_msg(),
              testing::HasSubstr("before the connection context"));
  EXPECT_THAT(RefusalOf(kTestPreamble + ContextFrame("ann") + ContextFrame("root")).error_msg(), testing::HasSubstr("repeated"));
}

}  // namespace
}  // namespace tusk::dfs::hadoop
