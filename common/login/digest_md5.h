// The SASL mechanism DIGEST-MD5 (RFC 2831), with which Hadoop's clients prove a token.
//
// Thread: as SaslServer, except that Wrap and Unwrap may run at the same time.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "common/login/digest_layer.h"
#include "common/login/sasl_server.h"

namespace tusk::login {

class DigestMd5Server final : public SaslServer {
 public:
  using PasswordLookup = std::function<Result<std::string>(const std::string& name)>;
  static std::string NewNonce();
  DigestMd5Server(std::string realm, std::string nonce, Protections offered, PasswordLookup password_of)
      : realm_(std::move(realm)), nonce_(std::move(nonce)), offered_(offered), password_of_(std::move(password_of)) {}

  // The server speaks first, and one Step follows.
  std::string Challenge() const;
  Result<std::string> Step(std::string_view response) override;
  Protections chosen() const override { return chosen_; }
  Result<std::string> Wrap(std::string_view message) override { return sending_->Wrap(message); }
  Result<std::string> Unwrap(std::string_view wrapped) override { return receiving_->Unwrap(wrapped); }

 private:
  const std::string realm_, nonce_;
  const Protections offered_;
  const PasswordLookup password_of_;
  Protections chosen_ = 0;
  std::unique_ptr<DigestLayer> sending_, receiving_;
};

}  // namespace tusk::login
