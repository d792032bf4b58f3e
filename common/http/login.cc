#include "common/http/login.h"

#include <algorithm>

#include "common/text/ascii.h"
#include "common/text/base64.h"

namespace tusk::http {
namespace {

constexpr size_t kMaxBase64 = 48 << 10;  // A JWT can list many groups.
// No header from the wire can have a colon in its name.
constexpr const char* kCredentialExpiry = ":credential-expiry";

// It is never destroyed, because connections may outlive static objects.
const ExternalLogin* external_login = nullptr;

}  // namespace

bool IsOpenToAll(std::string_view path) {
  return path == "/healthz" || path == "/readyz" || path == "/isActive" || path == "/metrics" ||
         path == "/monitoring/targets.json";
}

std::optional<NameAndPassword> ParseBasic(std::string_view authorization) {
  constexpr std::string_view kScheme = "basic ";
  const bool basic = authorization.size() > kScheme.size() && text::StartsWithIgnoreCase(authorization, kScheme);
  if (!basic) return std::nullopt;
  std::string_view text = authorization.substr(kScheme.size());
  while (text.starts_with(' ')) text.remove_prefix(1);
  while (text.ends_with(' ')) text.remove_suffix(1);
  if (text.empty() || text.size() > kMaxBase64) return std::nullopt;
  const std::optional<std::string> bytes = text::FromBase64(text);
  if (!bytes) return std::nullopt;
  const std::string_view plain = *bytes;
  const size_t colon = plain.find(':');
  if (colon == std::string_view::npos) return std::nullopt;
  return NameAndPassword{std::string(plain.substr(0, colon)), std::string(plain.substr(colon + 1))};
}

std::optional<net::Identity> ValidTokenOf(const Request& request, const std::optional<net::WireKey>& secret) {
  const auto header = request.headers.find("authorization");
  if (header == request.headers.end() || !secret) return std::nullopt;
  const auto given = ParseBasic(header->second);
  if (!given || !net::IsTokenOf(given->name, given->password, *secret)) return std::nullopt;
  return net::ParseToken(given->password)->identity;
}

void SetOwnCredential(Request& request, const net::Identity& identity) {
  request.user = identity.user;
  request.headers[kCredentialExpiry] = std::to_string(identity.expires_s);
}

std::optional<net::Identity> OwnCredentialOf(const Request& request) {
  const auto expiry = request.headers.find(kCredentialExpiry);
  if (expiry == request.headers.end()) return std::nullopt;
  return net::Identity{request.user, std::stoll(expiry->second)};
}

void ExternalLogin::Use(std::unique_ptr<const ExternalLogin> login) { external_login = login.release(); }
const ExternalLogin* ExternalLogin::InUse() { return external_login; }

Response AskToLogIn(std::string why) {
  Response response = Response::Error(401, std::move(why));
  response.headers[kChallengeHeader] = "Basic realm=\"Tusk\", charset=\"UTF-8\"";
  if (external_login != nullptr && external_login->negotiates()) response.headers[kChallengeHeader] += "\nNegotiate";
  return response;
}

Response SendToHttps(const Request& request, std::string_view target) {
  const auto host = request.headers.find("host");
  if (host == request.headers.end() || host->second.empty() || !target.starts_with('/'))
    return Response::Error(400, "this server speaks https alone");
  Response response = Response::Error(307, "this server speaks https alone");
  response.headers["Location"] = "https://" + host->second + std::string(target);
  return response;
}

}  // namespace tusk::http
