// What strangers send to each protocol. A reply is bounded, and only grows as more bytes come, since its start has been sent.
#include <glog/logging.h>

#include "common/grpc/refusal.h"
#include "common/rpc/refusal.h"
#include "dfs/datanode/hadoop/data_port.h"
#include "sqlgateway/server/gateway/refusal.h"
#include "tablets/hbase/rpc/refusal.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  using namespace std::string_literals;
  std::array<std::byte, rpc::kFrameHeaderBytes> request{};
  rpc::EncodeFrameHeader({.body_bytes = 8, .method = 1, .request_id = 7}, request);
  return {Text(request) + std::string(8, '\0') + Text(request),
          "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0\0\0\x08\6\0\0\0\0\0pingping\0\0\1\1\4\0\0\0\1\x83"s,
          "\0\0\0\x08\x04\xd2\x16\x2f\0\0\0\x12\0\3\0\0user\0ann\0\0"s,
          "HBas\0P\0\0\0\0\0\0\0\3\2\x08\1"s,
          "hrpc\x09\0\0\0\0\0\x09\x08\x08\2\x10\0\x18\0\x22\0"s,
          "\0\x1cQ\0"s};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk;
  const std::string_view received = fuzz::View(data, size);
  const Status why(Code::kPermissionDenied, std::string(200, 'x'));
  for (const auto writer : {rpc::RefuseRequests, serve::RefuseGrpcCalls, sql::gateway::RefuseStartup,
                            tablets::hbase::RefuseRpcClient, dfs::datanode::RefuseDataPortClient}) {
    const net::Refusal earlier = writer(received.substr(0, size / 2), why), later = writer(received, why);
    CHECK(earlier.is_complete || later.reply.starts_with(earlier.reply));
    CHECK_LE(later.reply.size(), size + (32 << 10));
  }
  return 0;
}
