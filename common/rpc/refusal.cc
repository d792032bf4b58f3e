#include "common/rpc/refusal.h"

#include <capnp/serialize.h>

#include <array>

#include "common/net/wire_security.h"
#include "common/rpc/error.capnp.h"

namespace tusk::rpc {

FrameHeader BuildErrorReply(const FrameHeader& request, const Status& status, capnp::MessageBuilder& body) {
  auto error = body.initRoot<wire::Error>();
  error.setCode(static_cast<uint16_t>(status.code()));
  error.setMessage(status.message());
  error.setStatesReason(true);
  error.setReason(static_cast<uint8_t>(status.reason()));
  error.setSubject(kj::arrayPtr(status.subject().data(), status.subject().size()).asBytes());
  FrameHeader header;
  header.method = request.method;
  header.flags = kReply | kError;
  header.request_id = request.request_id;
  header.trace = request.trace;
  return header;
}

net::Refusal RefuseRequests(std::string_view received, const Status& why) {
  constexpr int kMaxRefusedRequests = 64;
  // No frame begins with this byte, because a body's size is a multiple of 8.
  if (received.starts_with(net::kTlsBegins)) return {std::string(net::kNoTlsHere.begin(), net::kNoTlsHere.end()), true};
  net::Refusal refusal;
  for (int count = 1; received.size() >= kFrameHeaderBytes && !refusal.is_complete; ++count) {
    const auto request = DecodeFrameHeader(std::as_bytes(std::span(received)).first<kFrameHeaderBytes>());
    refusal.is_complete = !request.ok() || count == kMaxRefusedRequests;
    if (!request.ok()) break;
    received.remove_prefix(std::min(received.size(), kFrameHeaderBytes + request->body_bytes));
    if ((request->flags & kKeepalive) != 0) continue;
    capnp::MallocMessageBuilder message;
    FrameHeader header = BuildErrorReply(*request, why, message);
    const kj::Array<capnp::word> body = capnp::messageToFlatArray(message);
    header.body_bytes = static_cast<uint32_t>(body.asBytes().size());
    std::array<std::byte, kFrameHeaderBytes> head{};
    EncodeFrameHeader(header, head);
    refusal.reply.append(reinterpret_cast<const char*>(head.data()), head.size());
    refusal.reply.append(body.asChars().begin(), body.asChars().size());
  }
  return refusal;
}

}  // namespace tusk::rpc
