#include "common/grpc/refusal.h"

#include "common/base/byte_codec.h"
#include "common/grpc/header_text.h"

namespace tusk::serve {
namespace {

constexpr std::string_view kHttp2Preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
constexpr size_t kHttp2HeadBytes = 9;
constexpr char kHttp2Headers = 1, kHttp2Settings = 4, kHttp2Ping = 6;
constexpr char kHttp2Ack = 1, kHttp2EndStream = 1, kHttp2EndHeaders = 4;

void AppendHttp2Frame(char type, char flags, uint32_t stream, std::string_view payload, std::string* out) {
  AppendBigEndian32(static_cast<uint32_t>(payload.size()) << 8 | static_cast<uint32_t>(type), out);
  *out += flags;
  AppendBigEndian32(stream, out);
  out->append(payload);
}

// The length is an integer with a prefix of seven bits.
void AppendHpackString(std::string_view text, std::string* out) {
  constexpr size_t kFull = 127, kMore = 128;
  *out += static_cast<char>(std::min(text.size(), kFull));
  if (text.size() >= kFull) {
    size_t rest = text.size() - kFull;
    for (; rest >= kMore; rest /= kMore) *out += static_cast<char>(kMore + rest % kMore);
    *out += static_cast<char>(rest);
  }
  out->append(text);
}

std::string DeniedTrailers(const Status& why) {
  const std::string message = EncodeGrpcMessage(why.message());
  const std::pair<std::string_view, std::string_view> fields[] = {
      {":status", "200"}, {"content-type", "application/grpc"}, {"grpc-status", "7"}, {"grpc-message", message}};
  std::string block;
  for (const auto& [name, value] : fields) {
    block += '\0';  // This begins a literal field that is not indexed.
    AppendHpackString(name, &block);
    AppendHpackString(value, &block);
  }
  return block;
}

}  // namespace

net::Refusal RefuseGrpcCalls(std::string_view received, const Status& why) {
  constexpr size_t kMaxGrpcRefusalBytes = 16 << 10;
  if (!received.starts_with(kHttp2Preface)) return {"", !kHttp2Preface.starts_with(received)};
  received.remove_prefix(kHttp2Preface.size());
  net::Refusal refusal;
  AppendHttp2Frame(kHttp2Settings, 0, 0, "", &refusal.reply);
  while (received.size() >= kHttp2HeadBytes && !refusal.is_complete) {
    const size_t length = BigEndian32(received) >> 8;
    if (received.size() < kHttp2HeadBytes + length) break;
    const char type = received[3];
    if (type == kHttp2Headers) {
      AppendHttp2Frame(type, kHttp2EndStream | kHttp2EndHeaders, BigEndian32(received.substr(5)), DeniedTrailers(why),
                       &refusal.reply);
    } else if ((type == kHttp2Settings || type == kHttp2Ping) && (received[4] & kHttp2Ack) == 0) {
      AppendHttp2Frame(type, kHttp2Ack, 0, type == kHttp2Ping ? received.substr(kHttp2HeadBytes, length) : "", &refusal.reply);
    }
    received.remove_prefix(kHttp2HeadBytes + length);
    refusal.is_complete = refusal.reply.size() >= kMaxGrpcRefusalBytes;
  }
  return refusal;
}

}  // namespace tusk::serve
