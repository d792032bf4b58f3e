#include "common/login/digest_md5.h"

#include <array>
#include <map>

#include "common/login/digests.h"
#include "common/login/login.h"
#include "common/text/ascii.h"
#include "common/text/base64.h"
#include "common/text/hex.h"

namespace tusk::login {
namespace {

using Directives = std::map<std::string, std::string>;
using NamedQop = std::pair<std::string_view, Protection>;

constexpr size_t kMaxDigestResponseBytes = 4096;  // RFC 2831, section 2.1.2.
constexpr std::array<NamedQop, 3> kQops{{{"auth-conf", kPrivacy}, {"auth-int", kIntegrity}, {"auth", kAuthentication}}};

std::optional<std::string> TakeDirectiveValue(std::string_view& rest) {
  if (!rest.starts_with('"')) {
    const std::string_view value = rest.substr(0, rest.find(','));
    rest.remove_prefix(value.size());
    return std::string(text::Trim(value));
  }
  std::string value;
  for (size_t at = 1; at < rest.size(); ++at) {
    if (rest[at] == '"') {
      rest.remove_prefix(at + 1);
      return value;
    }
    if (rest[at] == '\\' && at + 1 < rest.size()) ++at;
    value += rest[at];
  }
  return std::nullopt;
}

Result<Directives> ParseDirectives(std::string_view rest) {
  constexpr std::string_view kBetween = ", \t\r\n";
  const auto malformed = [] { return Denied("the response of DIGEST-MD5 is malformed"); };
  if (rest.size() > kMaxDigestResponseBytes) return malformed();
  Directives directives;
  for (rest = text::Trim(rest, kBetween); !rest.empty(); rest = text::Trim(rest, kBetween)) {
    const size_t equals = rest.find('=');
    if (equals == rest.npos) return malformed();
    const std::string name = text::ToLower(text::Trim(rest.substr(0, equals)));
    rest = text::Trim(rest.substr(equals + 1));
    const auto value = TakeDirectiveValue(rest);
    if (!value || directives.contains(name)) return malformed();
    directives[name] = *value;
  }
  return directives;
}

Result<DigestCipher> CipherOf(Protection protection, const std::string& name) {
  if (protection != kPrivacy) return DigestCipher::kNone;
  if (name == "rc4") return DigestCipher::kRc4;
  if (name == "3des") return DigestCipher::kTripleDes;
  return Denied("the client has chosen another cipher than 3des and rc4");
}

std::string HexMd5(const std::string& bytes) { return text::ToHex(Hash(EVP_md5(), bytes)); }

}  // namespace

std::string DigestMd5Server::NewNonce() { return text::ToBase64(RandomBytes(30)); }

std::string DigestMd5Server::Challenge() const {
  std::string qops;
  for (const auto& [name, protection] : kQops) {
    if ((offered_ & protection) != 0) qops.append(qops.empty() ? "" : ",").append(name);
  }
  return "realm=\"" + realm_ + "\",nonce=\"" + nonce_ + "\",qop=\"" + qops + "\",charset=utf-8," +
         ((offered_ & kPrivacy) != 0 ? "cipher=\"3des,rc4\"," : "") + "algorithm=md5-sess";
}

Result<std::string> DigestMd5Server::Step(std::string_view response) {
  TUSK_ASSIGN(Directives given, ParseDirectives(response));
  given.try_emplace("qop", "auth");
  if (chosen_ != 0 || given["nonce"] != nonce_ || given["realm"] != realm_ || given["nc"] != "00000001" ||
      given["cnonce"].empty())
    return Denied("the response of DIGEST-MD5 does not answer this challenge");
  const auto* const qop = std::ranges::find(kQops, given["qop"], &NamedQop::first);
  if (qop == kQops.end() || (offered_ & qop->second) == 0)
    return Denied("the client has chosen a protection that was not offered");
  TUSK_ASSIGN(const DigestCipher cipher, CipherOf(qop->second, given["cipher"]));
  TUSK_ASSIGN(const std::string password, password_of_(given["username"]));

  std::string a1 = Hash(EVP_md5(), given["username"] + ":" + realm_ + ":" + password) + ":" + nonce_ + ":" + given["cnonce"];
  if (given.contains("authzid")) {
    if (given["authzid"] != given["username"]) return Denied("a token cannot be used in another name");
    a1 += ":" + given["authzid"];
  }
  const std::string session_key = Hash(EVP_md5(), a1);
  const std::string a2 = ":" + given["digest-uri"] + (qop->second == kAuthentication ? "" : ":" + std::string(32, '0'));
  const std::string head = text::ToHex(session_key) + ":" + nonce_ + ":00000001:" + given["cnonce"] + ":" + given["qop"] + ":";
  if (!IsSameSecret(given["response"], HexMd5(head + HexMd5("AUTHENTICATE" + a2))))
    return Denied("the token's password is wrong; it may be a token of another cluster");

  chosen_ = qop->second;
  sending_ = std::make_unique<DigestLayer>(session_key, DigestLayer::Direction::kToClient, cipher);
  receiving_ = std::make_unique<DigestLayer>(session_key, DigestLayer::Direction::kToServer, cipher);
  return "rspauth=" + HexMd5(head + HexMd5(a2));
}

}  // namespace tusk::login
