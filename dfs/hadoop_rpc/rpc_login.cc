#include "dfs/hadoop_rpc/rpc_login.h"

#include <bit>

#include "common/text/base64.h"

namespace tusk::dfs::hadoop {
namespace {

constexpr const char* kTokenRealm = "default";

login::Protections WithWeaker(login::Protections allowed) {
  return static_cast<login::Protections>(2 * std::bit_floor(allowed) - 1);
}

std::string MethodOf(const proto::RpcSasl& request) { return request.auths_size() == 1 ? request.auths(0).method() : ""; }

}  // namespace

RpcLogin::RpcLogin(Options options)
    : options_(std::move(options)),
      allowed_(options_.logins.hadoop_protection()),
      digest_(kTokenRealm, options_.nonce, WithWeaker(allowed_), [this](const std::string& name) { return PasswordOf(name); }),
      kerberos_(options_.logins.keytab(), WithWeaker(allowed_)) {}

Result<std::string> RpcLogin::PasswordOf(const std::string& name) {
  TUSK_ASSIGN(const ClaimedLogin claimed, options_.find_token(text::FromBase64(name).value_or("")));
  login_ = claimed.login;
  return text::ToBase64(claimed.password);
}

proto::RpcSasl RpcLogin::Offer() const {
  proto::RpcSasl offer;
  offer.set_state(proto::RpcSasl::NEGOTIATE);
  proto::RpcSasl::Auth& token = *offer.add_auths();
  token.set_method("TOKEN");
  token.set_mechanism("DIGEST-MD5");
  token.set_protocol("");
  token.set_server_id(kTokenRealm);
  token.set_challenge(digest_.Challenge());
  if (options_.principal.empty()) return offer;
  const std::string name = options_.principal.substr(0, options_.principal.find('@'));
  proto::RpcSasl::Auth& kerberos = *offer.add_auths();
  kerberos.set_method("KERBEROS");
  kerberos.set_mechanism("GSSAPI");
  kerberos.set_protocol(name.substr(0, name.find('/')));
  kerberos.set_server_id(name.substr(name.find('/') + 1));
  return offer;
}

bool RpcLogin::MayBlock(const proto::RpcSasl& request) const {
  if (sasl_ == nullptr) return !options_.principal.empty() && MethodOf(request) == "KERBEROS";
  return sasl_ == &kerberos_ && kerberos_.principal().empty();
}

Result<proto::RpcSasl> RpcLogin::Answer(const proto::RpcSasl& request) {
  if (request.state() == proto::RpcSasl::NEGOTIATE && !has_offered_) {
    has_offered_ = true;
    return Offer();
  }
  if (done_ || request.state() != (sasl_ == nullptr ? proto::RpcSasl::INITIATE : proto::RpcSasl::RESPONSE))
    return login::Denied("the messages of the login are out of order");
  if (sasl_ == nullptr && MethodOf(request) == "TOKEN") sasl_ = &digest_;
  if (sasl_ == nullptr && MethodOf(request) == "KERBEROS" && !options_.principal.empty()) sasl_ = &kerberos_;
  if (sasl_ == nullptr) return login::Denied("the client has chosen a way to log in that was not offered");
  TUSK_ASSIGN(const std::string challenge, sasl_->Step(request.token()));
  if (sasl_->chosen() != 0) TUSK_TRY(Finish());
  proto::RpcSasl reply;
  reply.set_state(done_ ? proto::RpcSasl::SUCCESS : proto::RpcSasl::CHALLENGE);
  if (!done_ || !challenge.empty()) reply.set_token(challenge);
  return reply;
}

Status RpcLogin::Finish() {
  if ((std::bit_floor(sasl_->chosen()) & allowed_) == 0) {
    return FailedPrecondition("this cluster does not admit the protection " + login::ProtectionsText(sasl_->chosen()) +
                              "; set hadoop.rpc.protection to " + login::ProtectionsText(allowed_) +
                              " in the client's core-site.xml");
  }
  if (!uses_token()) {
    TUSK_ASSIGN(login_, options_.logins.WithPrincipal(kerberos_.principal()));
  }
  done_ = true;
  return OkStatus();
}

Status RpcLogin::ActAs(const std::string& name) {
  TUSK_ASSIGN(login_, options_.logins.ActingAs(login_, name, options_.peer_address));
  return OkStatus();
}

Result<ClaimedLogin> FindDelegationToken(const login::Logins& logins, std::string_view identifier) {
  TUSK_ASSIGN(const login::DelegationId id, login::DecodeDelegationId(identifier));
  TUSK_ASSIGN(login::Login claimed, logins.WithDelegation(id));
  return ClaimedLogin{std::move(claimed), login::PasswordOf(id, logins.secret())};
}

const login::Logins* HadoopLogins() {
  const login::Logins* const logins = login::Logins::InUse();
  return logins != nullptr && logins->hadoop_protection() != 0 ? logins : nullptr;
}

}  // namespace tusk::dfs::hadoop
