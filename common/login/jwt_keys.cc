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
  const std::lock_guard lock(keys_mutex_);
  if (keys.ok()) {
    keys_ = *std::move(keys);
    fetched_ = now;
    usable_until_ = now + kKeysUsable;
  }
}

Result<std::string> JwtIssuer::Verify(std::string_view jwt) {
  const std::lock_guard lock(keys_mutex_);
  if (Clock::System().Now() > usable_until_) keys_.clear();
  return VerifyJwt(jwt, keys_, rules_, net::SecondsNow());
}

Result<std::string> JwtIssuer::UserOf(std::string_view jwt) {
  std::unique_lock lock(fetching_, std::try_to_lock);
  if (lock.owns_lock() && Clock::System().Now() > fetched_ + kKeysFresh) Refresh();
  auto user = Verify(jwt);
  if (user.status().code() != Code::kNotFound) return user;
  if (!lock.owns_lock()) lock.lock();
  Refresh();
  if (!last_fetch_.ok()) return Unavailable("cannot fetch the keys of JWTs from " + keys_url_ + ": " + last_fetch_.message());
  user = Verify(jwt);
  if (!user.ok()) return Denied(user.status().message());
  return user;
}

}  // namespace tusk::login
