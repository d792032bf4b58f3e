#include "tablets/hbase/rpc/login.h"

#include "common/base/login_name.h"
#include "common/login/digest_md5.h"
#include "common/login/gssapi_sasl.h"
#include "common/text/base64.h"

namespace tusk::tablets::hbase {

Result<std::optional<std::string>> RpcLogin::Step(char method, std::string_view response) {
  if (sasl_ == nullptr && method == kDigest) {
    const auto password_of = [this](const std::string& name) -> Result<std::string> {
      TUSK_ASSIGN(delegation_, login::DecodeDelegationId(text::FromBase64(name).value_or("")));
      return text::ToBase64(login::PasswordOf(delegation_, logins_->secret()));
    };
    auto digest = std::make_unique<login::DigestMd5Server>("default", login::DigestMd5Server::NewNonce(),
                                                           logins_->hadoop_protection(), password_of);
    std::optional<std::string> challenge = digest->Challenge();
    sasl_ = std::move(digest);
    return challenge;
  }
  if (sasl_ == nullptr) {
    if (method != kKerberos) return login::Denied("tablet servers take only Kerberos and delegation tokens");
    if (logins_->keytab().empty())
      return login::Denied("the tablet server has no login.kerberos_keytab; use the files of tusk security token --hadoop");
    sasl_ = std::make_unique<login::GssapiSaslServer>(logins_->keytab(), logins_->hadoop_protection());
  }
  TUSK_ASSIGN(std::string challenge, sasl_->Step(response));
  if (sasl_->chosen() == 0) return std::optional(std::move(challenge));
  if (method == kDigest) {
    TUSK_ASSIGN(login_, logins_->WithDelegation(delegation_));
    return std::optional(std::move(challenge));
  }
  // The client expects no answer to its last message, so Claim reports a principal that is no user.
  login_.emplace();
  return std::optional<std::string>();
}

Status RpcLogin::Claim(const std::string& user, const std::string& address) {
  if (logins_ == nullptr) {
    stated_user_ = net::CheckUserName(user).ok() ? user : LoginName();
    return OkStatus();
  }
  if (!login_)
    return login::Denied(
        "the cluster is secured; set hbase.security.authentication to kerberos, and log in with Kerberos or a delegation token");
  if (const auto* const kerberos = dynamic_cast<login::GssapiSaslServer*>(sasl_.get())) {
    TUSK_ASSIGN(login_, logins_->WithPrincipal(kerberos->principal()));
  }
  if (user.empty()) return OkStatus();
  TUSK_ASSIGN(login_, logins_->ActingAs(*login_, user, address));
  return OkStatus();
}

Result<Caller> RpcLogin::CurrentCaller() const {
  static const std::string kServersUser = LoginName();
  // HBase checks no permissions without security, and neither does the Thrift port.
  if (logins_ == nullptr) return Caller{stated_user_, true};
  if (!login_ || login_->token.user.empty()) return login::Denied("this connection has no user");
  TUSK_TRY(login::CheckStillValid(*login_));
  return Caller{login_->token.user, login_->token.user == kServersUser};
}

}  // namespace tusk::tablets::hbase
