// Who makes the calls of one connection. On a secured cluster that is proved with SASL, by Kerberos or a delegation token.
//
// Errors: kPermissionDenied.
// Thread: one at a time. Step may block.
#pragma once

#include <memory>
#include <optional>

#include "common/login/logins.h"
#include "tablets/model/permissions.h"

namespace tusk::tablets::hbase {

class RpcLogin {
 public:
  // The last byte of a connection's preamble.
  static constexpr char kSimple = 80, kKerberos = 81, kDigest = 82;

  // `logins` is null unless the cluster is secured.
  explicit RpcLogin(const login::Logins* logins) : logins_(logins) {}

  // Takes the client's next SASL message, and returns the challenge, if one is to be sent.
  Result<std::optional<std::string>> Step(char method, std::string_view response);
  bool is_proved() const { return login_.has_value(); }
  // Null unless all further bytes are wrapped.
  login::SaslServer* layer() const { return is_proved() && sasl_->chosen() > login::kAuthentication ? sasl_.get() : nullptr; }
  // Takes the user that the connection's header names, if any.
  Status Claim(const std::string& user, const std::string& address);
  // A login can be revoked, so this is asked for each call.
  Result<Caller> CurrentCaller() const;

 private:
  const login::Logins* const logins_;
  std::unique_ptr<login::SaslServer> sasl_;
  login::DelegationId delegation_;
  std::optional<login::Login> login_;
  std::string stated_user_;
};

}  // namespace tusk::tablets::hbase
