#include "tablets/hbase/rpc/refusal.h"

#include "common/base/byte_codec.h"
#include "tablets/hbase/rpc/exceptions.h"

namespace tusk::tablets::hbase {
namespace {

net::Refusal RefusalOfCall(uint32_t call_id, const Status& why) {
  pb::ResponseHeader header;
  header.set_call_id(call_id);
  *header.mutable_exception() = ToException(why);
  ByteWriter message;
  message.Text(header.SerializeAsString());
  net::Refusal refusal{"", true};
  AppendBigEndian32(static_cast<uint32_t>(message.view().size()), &refusal.reply);
  refusal.reply.append(message.view());
  return refusal;
}

}  // namespace

net::Refusal RefuseRpcClient(std::string_view received, const Status& why) {
  constexpr std::string_view kSimplePreamble("HBas\0P", 6);
  constexpr size_t kFrameLengthBytes = 4;
  if (received.size() < kSimplePreamble.size()) return {};
  // The other preambles are questions, which have no ID.
  if (!received.starts_with(kSimplePreamble)) return RefusalOfCall(UINT32_MAX, why);
  received.remove_prefix(kSimplePreamble.size());
  if (received.size() < kFrameLengthBytes) return {};
  // The connection's header is skipped, and so is the length of the first call.
  const size_t skipped = 2 * kFrameLengthBytes + BigEndian32(received);
  if (received.size() <= skipped) return {};
  ByteReader call(received.substr(skipped));
  const Result<pb::RequestHeader> header = Decode<pb::RequestHeader>(call.Text());
  return call.ok() && header.ok() ? RefusalOfCall(header->call_id(), why) : net::Refusal();
}

}  // namespace tusk::tablets::hbase
