#include "common/login/jwt_keys.h"

#include "common/http/https_client.h"
#include "common/login/login.h"

namespace tusk::login {
namespace {

constexpr std::chrono::seconds kKeysFresh{300}, kKeysUsable{3600}, kFetchPause{5}, kFetchTimeout{5};

}  // namespace

Result<std::vector<JwtKey>> JwtIssuer::Fetch() const {
  TUSK_ASSIGN(const http::ServerAndTarget url, http::SplitHttpsUrl(keys_url_));
  const http::ClientOptions options{.connect_timeout = kFetchTimeout, .idle_timeout = kFetchTimeout, .max_body_bytes = 1 << 20};
  TUSK_ASSIGN(const auto client, http::HttpsClient::Make(url.server, authorities_, options));
  TUSK_ASSIGN(const http::ClientResponse response, client->Send({.target = url.target}));
  if (response.status != 200) return Unavailable("the status is " + std::to_string(response.status));
  return ParseJwtKeys(response.body);
}

void JwtIssuer::Refresh() {
  if (Clock::System().Now() < next_fetch_) return;
  auto keys = Fetch();
  const TimePoint now = Clock::System().Now();
  next_fetch_ = now + kFetchPause;
  last_fetch_ = keys.status();
  if (keys.ok()) {
    keys_ = *std::move(keys);
    fetched_ = now;
  } else if (now > fetched_ + kKeysUsable) {
    keys_.clear();
  }
}

Result<std::string> JwtIssuer::UserOf(std::string_view jwt) {
  const std::lock_guard lock(mutex_);
  if (Clock::System().Now() > fetched_ + kKeysFresh) Refresh();
  auto user = VerifyJwt(jwt, keys_, rules_, net::SecondsNow());
  if (user.status().code() != Code::kNotFound) return user;
  Refresh();
  if (!last_fetch_.ok()) return Unavailable("cannot fetch the keys of JWTs from " + keys_url_ + ": " + last_fetch_.message());
  user = VerifyJwt(jwt, keys_, rules_, net::SecondsNow());
  if (!user.ok()) return Denied(user.status().message());
  return user;
}

}  // namespace tusk::login
