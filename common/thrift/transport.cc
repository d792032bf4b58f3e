#include "common/thrift/transport.h"

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/base/try.h"

namespace tusk::thrift {
namespace {

constexpr char kSaslOk = 2, kSaslBad = 3, kSaslError = 4, kSaslComplete = 5;
constexpr size_t kMaxNegotiationBytes = 64 << 10;
constexpr int kMaxNegotiationRounds = 8;

Status EndlessLogin() { return {Code::kPermissionDenied, "the SASL exchange does not end"}; }

}  // namespace

// The buffer grows only with the bytes that arrive.
Result<std::string> Transport::ReadBytes(size_t size) {
  std::string bytes;
  for (size_t done = 0; done < size;) {
    bytes.resize(std::min(size, done + kMaxNegotiationBytes));
    TUSK_ASSIGN(const size_t count, read_some_(std::as_writable_bytes(std::span(bytes).subspan(done))));
    if (count == 0) return Unavailable("connection closed by peer");
    done += count;
  }
  return bytes;
}

Result<std::string> Transport::ReadFrame(size_t limit) {
  TUSK_ASSIGN(const std::string length, ReadBytes(4));
  if (BigEndian32(length) > limit) return InvalidArgument("a SASL frame has more than " + std::to_string(limit) + " bytes");
  return ReadBytes(BigEndian32(length));
}

Result<Transport::Negotiation> Transport::ReadNegotiation() {
  TUSK_ASSIGN(const std::string status, ReadBytes(1));
  if (status[0] < kSaslStart || status[0] > kSaslComplete) return InvalidArgument("the peer does not use SASL");
  TUSK_ASSIGN(std::string payload, ReadFrame(kMaxNegotiationBytes));
  if (status[0] == kSaslBad || status[0] == kSaslError)
    return Status(Code::kPermissionDenied,
                  "the peer has ended the login: " + payload.substr(0, std::min<size_t>(payload.find('\n'), 500)));
  return Negotiation{status[0], std::move(payload)};
}

Status Transport::WriteFrame(std::string head, std::string_view payload) {
  AppendBigEndian32(static_cast<uint32_t>(payload.size()), &head);
  head += payload;
  return write_(std::as_bytes(std::span(head)));
}

Status Transport::Negotiate(const FindMechanism& find) {
  TUSK_ASSIGN(const Negotiation start, ReadNegotiation());
  if (start.status != kSaslStart) return InvalidArgument("the login does not begin with a mechanism");
  // Closing a socket with unread bytes could discard the refusal, so the first response is read before anything is decided.
  TUSK_ASSIGN(Negotiation response, ReadNegotiation());
  TUSK_ASSIGN(const ServerMechanism mechanism, find(start.payload));
  for (int round = 0; round < kMaxNegotiationRounds; ++round) {
    const bool speaks_first = round == 0 && !mechanism.first_challenge.empty();
    TUSK_ASSIGN(const std::string challenge, speaks_first ? mechanism.first_challenge : mechanism.server->Step(response.payload));
    if (mechanism.server->chosen() != 0) {
      TUSK_TRY(mechanism.admit());
      layer_ = mechanism.server;
      return WriteFrame({kSaslComplete}, challenge);
    }
    TUSK_TRY(WriteFrame({kSaslOk}, challenge));
    TUSK_ASSIGN(response, ReadNegotiation());
  }
  return EndlessLogin();
}

Status Transport::AcceptLogin(const FindMechanism& find) {
  Status accepted = Negotiate(find);
  if (!accepted.ok()) (void)WriteFrame({kSaslBad}, accepted.message()).ok();
  return accepted;
}

Status Transport::LogIn(std::string_view mechanism, std::shared_ptr<login::SaslMechanism> client) {
  TUSK_TRY(WriteFrame({kSaslStart}, mechanism));
  Negotiation challenge;
  for (int round = 0; round < kMaxNegotiationRounds && client->chosen() == 0; ++round) {
    TUSK_ASSIGN(const std::string response, client->Step(challenge.payload));
    TUSK_TRY(WriteFrame({client->chosen() == 0 ? kSaslOk : kSaslComplete}, response));
    TUSK_ASSIGN(challenge, ReadNegotiation());
  }
  if (client->chosen() == 0 || challenge.status != kSaslComplete) return EndlessLogin();
  layer_ = std::move(client);
  return OkStatus();
}

Result<size_t> Transport::ReadSome(std::span<std::byte> out) {
  if (!layer_) return read_some_(out);
  while (!has_more()) {
    read_ = 0;
    TUSK_ASSIGN(frame_, ReadFrame(kMaxMessageBytes));
    if (layer_->chosen() == login::kAuthentication) continue;
    TUSK_ASSIGN(frame_, layer_->Unwrap(frame_));
  }
  const size_t count = frame_.copy(reinterpret_cast<char*>(out.data()), out.size(), read_);
  read_ += count;
  return count;
}

Status Transport::Write(std::string_view message) {
  if (!layer_) return write_(std::as_bytes(std::span(message)));
  if (layer_->chosen() == login::kAuthentication) return WriteFrame("", message);
  TUSK_ASSIGN(const std::string wrapped, layer_->Wrap(message));
  return WriteFrame("", wrapped);
}

}  // namespace tusk::thrift
