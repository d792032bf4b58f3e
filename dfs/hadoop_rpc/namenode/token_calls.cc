// Delegation tokens and the keys for encrypted transfer. A cluster that is not secured has neither.
#include <glog/logging.h>

#include "common/base/random.h"
#include "dfs/hadoop_rpc/data_key.h"
#include "dfs/hadoop_rpc/namenode/handlers.h"

namespace tusk::dfs::hadoop {
namespace {

Task<Status> GetDelegationToken(Call& call, const proto::TextMessage& renewer, proto::TokenMessage& response) {
  if (call.logged_in == nullptr) co_return OkStatus();
  // A connection can be days old, so the lifetime does not count from its login.
  login::Login owner = call.logged_in->login;
  TUSK_CO_ASSIGN(const login::Login fresh, call.logged_in->logins.Admit(owner.token.user));
  owner.token = fresh.token;
  TUSK_CO_ASSIGN(const login::HadoopToken token, call.logged_in->logins.Issue(owner, renewer.text()));
  LOG(INFO) << "gave a delegation token that follows from " << net::ToText(owner.token);
  proto::Token& out = *response.mutable_token();
  out.set_identifier(token.identifier);
  out.set_password(token.password);
  out.set_kind(token.kind);
  out.set_service(token.service);
  co_return OkStatus();
}

Result<login::HadoopToken> ValidDelegationToken(Call& call, const proto::TokenMessage& request) {
  if (call.logged_in == nullptr) return call.Throw(kInvalidTokenException, NotFound("this cluster gives no delegation tokens"));
  login::HadoopToken token{request.token().identifier(), request.token().password()};
  const Status valid = call.logged_in->logins.WithDelegation(token).status();
  if (!valid.ok()) return call.Throw(kInvalidTokenException, valid);
  return token;
}

Task<Status> RenewDelegationToken(Call& call, const proto::TokenMessage& request, proto::NumberMessage& response) {
  TUSK_CO_ASSIGN(const login::HadoopToken token, ValidDelegationToken(call, request));
  TUSK_CO_ASSIGN(const int64_t end_ms, call.logged_in->logins.Renew(call.logged_in->login, token));
  response.set_number(end_ms);
  co_return OkStatus();
}

Task<Status> CancelDelegationToken(Call& call, const proto::TokenMessage& request, proto::Empty&) {
  TUSK_CO_ASSIGN(const login::HadoopToken token, ValidDelegationToken(call, request));
  const LoggedIn& user = *call.logged_in;
  co_return co_await user.blocking_work.Run([&user, &token] { return user.logins.Cancel(user.login, token); });
}

Task<Status> GetDataEncryptionKey(Call& call, const proto::Empty&, proto::GetDataEncryptionKeyResponse& response) {
  if (call.logged_in != nullptr)
    *response.mutable_data_encryption_key() = MakeDataKey(call.logged_in->logins, call.logged_in->login, SecureRandom64());
  return Finished(OkStatus());
}

}  // namespace

Handlers TokenHandlers() {
  return {{"getDelegationToken", Handle<GetDelegationToken>()},
          {"renewDelegationToken", Handle<RenewDelegationToken>()},
          {"cancelDelegationToken", Handle<CancelDelegationToken>()},
          {"getDataEncryptionKey", Handle<GetDataEncryptionKey>()}};
}

}  // namespace tusk::dfs::hadoop
