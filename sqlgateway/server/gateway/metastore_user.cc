#include "sqlgateway/server/gateway/metastore_user.h"

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/login/digest_md5.h"
#include "common/login/gssapi_sasl.h"
#include "common/text/base64.h"

namespace tusk::sql::gateway {

thrift::Transport::ServerMechanism MetastoreUser::WithKerberos() {
  const auto server = std::make_shared<login::GssapiSaslServer>(logins_->keytab(), logins_->hadoop_protection());
  const auto admit = [this, server]() -> Status {
    TUSK_ASSIGN(login_, logins_->WithPrincipal(server->principal()));
    return OkStatus();
  };
  return {server, "", admit};
}

thrift::Transport::ServerMechanism MetastoreUser::WithToken() {
  const auto id = std::make_shared<login::DelegationId>();
  const auto password_of = [this, id](const std::string& name) -> Result<std::string> {
    TUSK_ASSIGN(*id, login::DecodeDelegationId(text::FromBase64(name).value_or("")));
    return text::ToBase64(login::PasswordOf(*id, logins_->secret()));
  };
  const auto admit = [this, id]() -> Status {
    TUSK_ASSIGN(login_, logins_->WithDelegation(*id));
    return OkStatus();
  };
  const auto server = std::make_shared<login::DigestMd5Server>("default", login::DigestMd5Server::NewNonce(),
                                                               logins_->hadoop_protection(), password_of);
  return {server, server->Challenge(), admit};
}

Result<thrift::Transport::ServerMechanism> MetastoreUser::FindMechanism(const std::string& name) {
  if (logins_ == nullptr) return login::Denied("the cluster is not secured; set hive.metastore.sasl.enabled=false");
  if (name == "DIGEST-MD5") return WithToken();
  if (name != "GSSAPI") return login::Denied("the metastore takes only Kerberos and delegation tokens");
  if (logins_->keytab().empty())
    return login::Denied("the gateway has no login.kerberos_keytab; use the files of tusk security token --hadoop");
  return WithKerberos();
}

Result<std::string> MetastoreUser::Name() const {
  if (logins_ == nullptr) return claimed_name_.empty() ? LoginName() : claimed_name_;
  if (!login_)
    return login::Denied(
        "the cluster is secured; set hive.metastore.sasl.enabled=true, and log in with Kerberos or a delegation token");
  TUSK_TRY(login::CheckStillValid(*login_));
  if (login_->token.expires_s <= logins_->now_s())
    return login::Denied("the login of this connection has expired; connect again");
  return login_->token.user;
}

Result<thrift::ThriftValue> MetastoreUser::Answer(const metastore::Request& request) {
  using enum metastore::Operation;
  if (request.operation == kSetUser) {
    const std::string name = metastore::ShortUserName(request.text);
    if (login_ && name != login_->token.user)
      return login::Denied("set_ugi cannot change the user of a login; fetch a delegation token as a proxy user");
    claimed_name_ = name;
    return metastore::ToThrift(std::vector{name});
  }
  if (!login_) return login::Denied("the cluster is not secured, and has no delegation tokens");
  if (request.operation == kIssueToken) {
    TUSK_ASSIGN(const login::Login owner, logins_->ActingAs(*login_, request.text, address_));
    // Spark names the metastore's own principal, for which there need not be a rule.
    const bool is_pattern = request.renewer.find('/') != std::string::npos && !logins_->WithPrincipal(request.renewer).ok();
    TUSK_ASSIGN(login::HadoopToken token, logins_->Issue(owner, is_pattern ? owner.token.user : request.renewer));
    token.kind = login::kMetastoreTokenKind;
    return thrift::ThriftValue::Binary(login::ToUrlText(token));
  }
  TUSK_ASSIGN(const login::HadoopToken token, login::ParseUrlToken(request.text));
  if (request.operation == kCancelToken) {
    TUSK_TRY(logins_->Cancel(*login_, token));
    return thrift::ThriftValue();
  }
  TUSK_ASSIGN(const int64_t end_ms, logins_->Renew(*login_, token));
  return thrift::ThriftValue::Number(thrift::ThriftType::kI64, end_ms);
}

}  // namespace tusk::sql::gateway
