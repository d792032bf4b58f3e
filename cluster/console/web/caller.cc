#include "cluster/console/web/caller.h"

#include <algorithm>
#include <string_view>

#include "common/base/try.h"
#include "common/http/login.h"
#include "common/http/url.h"

namespace tusk::console {
namespace {

constexpr std::string_view kUserCookie = "tusk_user=";
constexpr int64_t kTokenStepSeconds = 3600;

// Returns the value of the cookie that pages/console.js sets, still percent-encoded.
std::string_view FindUserCookie(const http::Request& request) {
  const auto header = request.headers.find("cookie");
  std::string_view rest = header == request.headers.end() ? std::string_view() : header->second;
  while (!rest.empty()) {
    const std::string_view cookie = rest.substr(0, rest.find(';'));
    if (cookie.starts_with(kUserCookie)) return cookie.substr(kUserCookie.size());
    rest.remove_prefix(std::min(rest.find_first_not_of("; ", cookie.size()), rest.size()));
  }
  return {};
}

}  // namespace

Result<Caller> IdentifyCaller(const http::Request& request, const LoginRules& rules, int64_t now_s) {
  if (!rules.secret) {
    const std::string_view cookie = FindUserCookie(request);
    std::string user = cookie.empty() ? rules.default_user : http::PercentDecode(cookie, false).value_or("");
    TUSK_TRY(net::CheckUserName(user).WithContext("the cookie tusk_user"));
    return Caller{.user = std::move(user)};
  }
  Caller caller{.user = request.user.empty() ? rules.own_user : request.user, .is_daemon = request.user.empty()};
  if (const auto header = request.headers.find("authorization"); header != request.headers.end()) {
    const auto login = http::ParseBasic(header->second);
    const auto token = net::ParseToken(login ? login->password : "");
    if (token.ok() && token->identity.user == caller.user && net::Holds(*token, *rules.secret, now_s)) {
      caller.token = net::ToText(*token);
      return caller;
    }
  }
  // The token stays the same for an hour, so that connections which were opened with it can be used again.
  const net::Identity identity{caller.user, (now_s / kTokenStepSeconds + 2) * kTokenStepSeconds};
  caller.token = net::ToText(net::Token{identity, net::KeyOf(*rules.secret, identity)});
  return caller;
}

}  // namespace tusk::console
