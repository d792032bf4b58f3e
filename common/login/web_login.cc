#include "common/login/web_login.h"

#include <glog/logging.h>

#include "common/base/json_text.h"
#include "common/http/login.h"
#include "common/login/kerberos.h"
#include "common/text/ascii.h"
#include "common/text/base64.h"

namespace tusk::login {
namespace {

std::string_view AuthorizationOf(const http::Request& request) {
  const auto header = request.headers.find("authorization");
  return header == request.headers.end() ? std::string_view() : header->second;
}

std::string_view AfterScheme(const http::Request& request, std::string_view scheme) {
  const std::string_view header = AuthorizationOf(request);
  return text::StartsWithIgnoreCase(header, scheme) ? text::Trim(header.substr(scheme.size())) : std::string_view();
}

std::string_view DelegationOf(const http::Request& request) {
  if (request.path != "/webhdfs/v1" && !request.path.starts_with("/webhdfs/v1/")) return {};
  for (const auto& [name, value] : request.query) {
    if (text::EqualsIgnoreCase(name, "delegation")) return value;
  }
  return {};
}

std::optional<http::NameAndPassword> PasswordOf(const http::Request& request) {
  const std::string_view bearer = AfterScheme(request, "bearer ");
  return bearer.empty() ? http::ParseBasic(AuthorizationOf(request)) : http::NameAndPassword{"", std::string(bearer)};
}

// Hadoop's clients fetch a new token after this exception.
http::Response InvalidTokenResponse(const Status& why) {
  return http::Response::Json(R"({"RemoteException":{"exception":"InvalidToken","javaClassName":)"
                              R"("org.apache.hadoop.security.token.SecretManager$InvalidToken","message":)" +
                                  QuoteJson(why.message()) + "}}",
                              403);
}

class WebLogins final : public http::ExternalLogin {
 public:
  explicit WebLogins(const Logins& logins) : logins_(logins) {}

  bool negotiates() const override { return !logins_.keytab().empty(); }

  Work WorkFor(const http::Request& request) const override {
    if (!DelegationOf(request).empty()) return Work::kQuick;
    const auto given = PasswordOf(request);
    const bool is_ours =
        given ? logins_.TakesPassword(given->password) : negotiates() && !AfterScheme(request, "negotiate ").empty();
    return is_ours ? Work::kBlocking : Work::kNone;
  }

  Outcome LogIn(const http::Request& request) const override {
    Outcome outcome;
    const bool is_delegated = !DelegationOf(request).empty();
    const Result<Login> login = is_delegated ? LoginOf(request, logins_) : Prove(request, &outcome.reply);
    if (login.ok()) {
      outcome.user = login->token.user;
    } else if (login.status().code() == Code::kUnavailable) {
      outcome.refusal = http::Response::Error(503, login.status().message());
    } else {
      outcome.refusal = is_delegated ? InvalidTokenResponse(login.status()) : http::AskToLogIn(login.status().message());
    }
    return outcome;
  }

 private:
  Result<Login> Prove(const http::Request& request, std::string* reply) const {
    if (const auto given = PasswordOf(request)) return logins_.WithPassword(given->name, given->password);
    KerberosAcceptor acceptor(logins_.keytab());
    TUSK_ASSIGN(const std::string proof, acceptor.Accept(text::FromBase64(AfterScheme(request, "negotiate ")).value_or("")));
    if (acceptor.principal().empty()) return Denied("the client has sent no Kerberos ticket; run kinit");
    if (!proof.empty()) *reply = "Negotiate " + text::ToBase64(proof);
    return logins_.WithPrincipal(acceptor.principal());
  }

  const Logins& logins_;
};

}  // namespace

void UseWebLogins(const Logins& logins) { http::ExternalLogin::Use(std::make_unique<WebLogins>(logins)); }

Result<Login> LoginOf(const http::Request& request, const Logins& logins) {
  if (const std::string_view text = DelegationOf(request); !text.empty()) {
    TUSK_ASSIGN(const HadoopToken token, ParseUrlToken(text));
    return logins.WithDelegation(token);
  }
  if (const auto own = http::OwnCredentialOf(request)) return Login{*own};
  return logins.Admit(request.user);
}

http::Response GiveToken(const http::Request& request) {
  const Logins* const logins = Logins::InUse();
  if (logins == nullptr || http::OwnCredentialOf(request))
    return http::Response::Error(403, "a token is given only for a Kerberos ticket, a directory's password or a JWT");
  const Result<Login> login = logins->Admit(request.user);
  if (!login.ok()) return http::Response::Error(403, login.status().message());
  LOG(INFO) << "gave the token " << net::ToText(login->token) << " to " << request.peer;
  return {.headers = {{"Cache-Control", "no-store"}},
          .body = net::ToText(net::Token{login->token, net::KeyOf(logins->secret(), login->token)}) + "\n"};
}

}  // namespace tusk::login
