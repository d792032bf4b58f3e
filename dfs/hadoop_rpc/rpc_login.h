// The login of one connection of Hadoop RPC: the client chooses between a token and Kerberos, and then SASL runs.
//
// Protections that are too weak are offered too, and then refused, because clients give no reason when they find none in common.
// Thread: one at a time.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/login/digest_md5.h"
#include "common/login/gssapi_sasl.h"
#include "dfs/hadoop_rpc/data_key.h"
#include "dfs/hadoop_rpc/proto/rpc.pb.h"

namespace tusk::dfs::hadoop {

class RpcLogin {
 public:
  struct Options {
    const login::Logins& logins;
    // Looks up a token by its identifier.
    std::function<Result<ClaimedLogin>(std::string_view)> find_token;
    // This server's own. Empty: Kerberos is not offered.
    std::string principal{};
    std::string peer_address{};
    std::string nonce = login::DigestMd5Server::NewNonce();
  };
  explicit RpcLogin(Options options);
  RpcLogin(const RpcLogin&) = delete;

  bool MayBlock(const proto::RpcSasl& request) const;
  Result<proto::RpcSasl> Answer(const proto::RpcSasl& request);
  // Takes the user whom the connection's context names.
  Status ActAs(const std::string& name);

  bool done() const { return done_; }
  bool uses_token() const { return sasl_ == &digest_; }
  // The rest is known once the login is done.
  const login::Login& login() const { return login_; }
  // Null if messages are not wrapped.
  login::SaslServer* layer() const { return done_ && sasl_->chosen() > login::kAuthentication ? sasl_ : nullptr; }
  // Go's client names every layer, expects wrapped replies, and does not wrap its requests.
  bool takes_plain_requests() const { return (sasl_->chosen() & allowed_ & login::kAuthentication) != 0; }

 private:
  Result<std::string> PasswordOf(const std::string& name);
  proto::RpcSasl Offer() const;
  Status Finish();

  const Options options_;
  const login::Protections allowed_;
  login::DigestMd5Server digest_;
  login::GssapiSaslServer kerberos_;
  login::SaslServer* sasl_ = nullptr;
  login::Login login_;
  bool has_offered_ = false, done_ = false;
};

// For Options::find_token of a NameNode.
Result<ClaimedLogin> FindDelegationToken(const login::Logins& logins, std::string_view identifier);
// Returns null unless this process admits Hadoop's clients with a login.
const login::Logins* HadoopLogins();

}  // namespace tusk::dfs::hadoop
