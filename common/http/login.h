// Who a request comes from, where daemons are secured (common/net/wire_security.h).
//
// A browser or curl logs in with a user's name and token (Basic), or with a certificate; Tusk's own programs have proved who they
// are before the first request. Everybody may ask whether a daemon is well, also without TLS: load balancers and Prometheus do.
// Thread: any.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/http/http_server.h"
#include "common/net/token.h"

namespace tusk::http {

// What load balancers and Prometheus ask for: health, metrics and where the daemons are, but no user's data.
bool IsOpenToAll(std::string_view path);

// "Basic ..." as name and password; nullopt: it is something else.
struct NameAndPassword {
  std::string name, password;
};
std::optional<NameAndPassword> ParseBasic(std::string_view authorization);

// The token that the request has, if it follows from `secret` and is valid.
std::optional<net::Identity> ValidTokenOf(const Request& request, const std::optional<net::WireKey>& secret);

// Notes that one of Tusk's own tokens or certificates has proved the request's user.
void SetOwnCredential(Request& request, const net::Identity& identity);
std::optional<net::Identity> OwnCredentialOf(const Request& request);

// The further ways to log in that a daemon has been configured with (common/login/web_login.h).
class ExternalLogin {
 public:
  enum class Work { kNone, kQuick, kBlocking };
  struct Outcome {
    std::optional<Response> refusal;
    std::string user;
    // The response's WWW-Authenticate, with which the server proves itself.
    std::string reply;
  };
  // Call this before a server starts.
  static void Use(std::unique_ptr<const ExternalLogin> login);
  static const ExternalLogin* InUse();

  virtual ~ExternalLogin() = default;
  virtual bool negotiates() const = 0;
  // kNone: the request has no credentials of these kinds.
  virtual Work WorkFor(const Request& request) const = 0;
  virtual Outcome LogIn(const Request& request) const = 0;
};

// Each line of its value becomes a header of its own, because browsers read one challenge from each.
inline constexpr const char* kChallengeHeader = "WWW-Authenticate";
// 401, so that browsers ask for name and token.
Response AskToLogIn(std::string why = "log in with your name and, as password, your token; `tusk security token` makes one");
// To the same address with https.
Response SendToHttps(const Request& request, std::string_view target);

}  // namespace tusk::http
