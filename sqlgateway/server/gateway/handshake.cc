#include "sqlgateway/server/gateway/handshake.h"

#include <utility>

#include "common/net/token_state.h"
#include "sqlgateway/server/gateway/messages.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::gateway {
namespace {

constexpr size_t kMaxPasswordBytes = 10'000;
constexpr size_t kMaxTicketBytes = kWholeBytes - 1;  // Also for a JWT.
constexpr uint32_t kVersion = 3 << 16;
constexpr uint32_t kOk = 0, kPlainPassword = 3, kGssStart = 7, kGssContinue = 8, kSasl = 10, kSaslContinue = 11, kSaslFinal = 12;

std::string Authentication(uint32_t kind, std::string_view data = {}) {
  std::string body;
  AppendBigEndian32(kind, &body);
  return EncodeMessage('R', body.append(data));
}

// We speak 3.0 and know no options: the client decides whether it goes on.
std::string Negotiate(const StartupPacket& packet) {
  std::string body;
  AppendBigEndian32(kVersion, &body);  // both numbers, whatever the documentation says of the minor one alone
  AppendBigEndian32(static_cast<uint32_t>(packet.unknown.size()), &body);
  for (const std::string& option : packet.unknown) body.append(option) += '\0';
  return EncodeMessage('v', body);
}

// SASLInitialResponse: the mechanism, and the length of what follows.
std::optional<std::string_view> InitialResponse(std::string_view body) {
  const size_t end = body.find('\0');
  if (end == body.npos || body.substr(0, end) != kScramMechanism || body.size() < end + 5) return std::nullopt;
  const std::string_view data = body.substr(end + 5);
  if (BigEndian32(body.substr(end + 1)) != data.size()) return std::nullopt;
  return data;
}

}  // namespace

Handshake::Next Handshake::Refuse(std::string_view code, const std::string& why, std::string* out) const {
  *out += FatalMessage({std::string(code), why});
  return Next::kEnd;
}

Handshake::Next Handshake::Take(const Rules& rules, std::string_view bytes, size_t* done, std::string* out) {
  *done = 0;
  for (;;) {
    size_t size = 0;
    const std::string_view rest = bytes.substr(*done);
    const Next next = scram_ == nullptr && kerberos_ == nullptr && !awaits_password_ ? TakeStart(rules, rest, &size, out)
                                                                                     : TakePassword(rules, rest, &size, out);
    *done += size;
    if (next != Next::kMore || size == 0) return next;
  }
}

Handshake::Next Handshake::TakeStart(const Rules& rules, std::string_view bytes, size_t* done, std::string* out) {
  auto first = ReadStartupPacket(bytes);
  if (!first.ok()) return Refuse(sqlstate::kProtocol, first.status().message(), out);
  if (!*first) return Next::kMore;
  *done = (*first)->size;
  packet_ = std::move((*first)->packet);
  switch (packet_.kind) {
    case StartupPacket::Kind::kCancel: return Next::kCancel;
    case StartupPacket::Kind::kTls:
    case StartupPacket::Kind::kGss: {
      bool& asked = packet_.kind == StartupPacket::Kind::kTls ? asked_for_tls_ : asked_for_gss_;
      // What came in the same breath was not encrypted, whoever sent it.
      if (std::exchange(asked, true) || *done != bytes.size()) {
        return Refuse(sqlstate::kProtocol, "the client went on before its request for encryption was answered", out);
      }
      const bool begins = packet_.kind == StartupPacket::Kind::kTls && rules.has_tls;
      encrypted_ = encrypted_ || begins;
      *out += begins ? 'S' : 'N';
      return begins ? Next::kTls : Next::kMore;
    }
    case StartupPacket::Kind::kSession: break;
  }
  if (packet_.minor > 0 || !packet_.unknown.empty()) *out += Negotiate(packet_);
  if (WantsTicket(rules)) {
    if (!encrypted_) return Refuse(sqlstate::kWrongPassword, "this gateway takes tickets in TLS alone; set sslmode=require", out);
    kerberos_ = std::make_unique<login::KerberosAcceptor>(rules.logins->keytab());
    *out += Authentication(kGssStart);
    return Next::kMore;
  }
  if (rules.check_password) {
    if (!encrypted_)
      return Refuse(sqlstate::kWrongPassword, "this gateway takes passwords in TLS alone; set sslmode=require", out);
    awaits_password_ = true;
    *out += Authentication(kPlainPassword);
    return Next::kMore;
  }
  if (rules.users == nullptr) return AdmitByName(out);
  Users::Found user = rules.users->Find(packet_.user);
  scram_ = std::make_unique<ScramServer>(std::move(user.verifier), user.known, RandomNonce());
  *out += Authentication(kSasl, std::string(kScramMechanism) + std::string(2, '\0'));
  return Next::kMore;
}

Handshake::Next Handshake::TakePassword(const Rules& rules, std::string_view bytes, size_t* done, std::string* out) {
  if (bytes.size() < kHeadBytes) return Next::kMore;
  const size_t length = BigEndian32(bytes.substr(1));
  if (bytes[0] != 'p' || length < kHeadBytes - 1 || length > (rules.logins != nullptr ? kMaxTicketBytes : kMaxPasswordBytes)) {
    return Refuse(sqlstate::kProtocol, "a password was expected", out);
  }
  if (bytes.size() < length + 1) return Next::kMore;
  *done = length + 1;
  const std::string_view body = bytes.substr(kHeadBytes, length + 1 - kHeadBytes);
  const std::string password(body.substr(0, body.find('\0')));
  if (kerberos_ != nullptr || (awaits_password_ && rules.logins != nullptr && rules.logins->TakesPassword(password))) {
    unchecked_ = kerberos_ != nullptr ? body : password;
    return Next::kBlocked;
  }
  if (awaits_password_) {
    if (!rules.check_password(packet_.user, password))
      return Refuse(sqlstate::kWrongPassword,
                    "the password of \"" + packet_.user + "\" is no token of that user, or has expired or been revoked", out);
    awaits_password_ = false;
    if (const auto token = net::ParseToken(password); token.ok()) token_ = token->identity;
    *out += Authentication(kOk);
    return Next::kSession;
  }
  const bool is_first = !scram_->begun();
  const auto data = is_first ? InitialResponse(body) : body;
  if (!data) return Refuse(sqlstate::kProtocol, "the client chose another way to log in than SCRAM-SHA-256", out);
  const auto answer = is_first ? scram_->First(*data) : scram_->Final(*data);
  if (!answer.ok()) {
    if (answer.status().code() != Code::kPermissionDenied) return Refuse(sqlstate::kProtocol, answer.status().message(), out);
    return Refuse(sqlstate::kWrongPassword, "password authentication failed for user \"" + packet_.user + "\"", out);
  }
  *out += Authentication(is_first ? kSaslContinue : kSaslFinal, *answer);
  if (is_first) return Next::kMore;
  scram_.reset();
  return AdmitByName(out);
}

// The server must choose the method. A client asks for GSS encryption only if it has a ticket. Tusk's own programs have tokens.
bool Handshake::WantsTicket(const Rules& rules) const {
  if (rules.users != nullptr || rules.logins == nullptr || rules.logins->keytab().empty()) return false;
  const auto program = packet_.settings.find("application_name");
  const bool is_of_tusk = program != packet_.settings.end() && (program->second + " ").starts_with("tusk ");
  return asked_for_gss_ || (rules.expects_tickets && !is_of_tusk);
}

Handshake::Next Handshake::AdmitByName(std::string* out) {
  token_ = net::Identity{packet_.user, 0};
  if (const Status valid = net::CheckNotRevoked(*token_); !valid.ok())
    return Refuse(sqlstate::kWrongPassword, valid.message(), out);
  *out += Authentication(kOk);
  return Next::kSession;
}

Handshake::Next Handshake::RunBlockedStep(const Rules& rules, std::string* out) {
  if (kerberos_ == nullptr) return Admit(rules.logins->WithPassword(packet_.user, unchecked_), out);
  const auto reply = kerberos_->Accept(unchecked_);
  if (!reply.ok()) return Admit(reply.status(), out);
  if (!reply->empty()) *out += Authentication(kGssContinue, *reply);
  return kerberos_->principal().empty() ? Next::kMore : Admit(rules.logins->WithPrincipal(kerberos_->principal()), out);
}

Handshake::Next Handshake::Admit(const Result<login::Login>& login, std::string* out) {
  if (!login.ok()) return Refuse(sqlstate::kWrongPassword, login.status().message(), out);
  if (login->token.user != packet_.user) {
    return Refuse(sqlstate::kWrongPassword,
                  "the ticket is that of " + login->token.user + ", not of " + packet_.user + "; log in with that name" +
                      (asked_for_gss_ ? ", or set gssencmode=disable to use a password" : ""),
                  out);
  }
  token_ = login->token;
  *out += Authentication(kOk);
  return Next::kSession;
}

}  // namespace tusk::sql::gateway
