// The SASL mechanism GSSAPI (RFC 4752).
//
// Thread: as SaslServer. Step may block.
#pragma once

#include <string>

#include "common/login/kerberos.h"
#include "common/login/sasl_server.h"

namespace tusk::login {

class GssapiSaslServer final : public SaslServer {
 public:
  GssapiSaslServer(std::string keytab, Protections offered) : acceptor_(std::move(keytab)), offered_(offered) {}

  Result<std::string> Step(std::string_view response) override;
  Protections chosen() const override { return chosen_; }
  Result<std::string> Wrap(std::string_view message) override { return acceptor_.Wrap(message, chosen_ >= kPrivacy); }
  Result<std::string> Unwrap(std::string_view wrapped) override { return acceptor_.Unwrap(wrapped, chosen_ >= kPrivacy); }
  const std::string& principal() const { return acceptor_.principal(); }

 private:
  KerberosAcceptor acceptor_;
  const Protections offered_;
  bool has_offered_ = false;
  Protections chosen_ = 0;
};

// Chooses the strongest protection that the server offers.
class GssapiSaslClient final : public SaslMechanism {
 public:
  explicit GssapiSaslClient(std::string server_principal) : initiator_(std::move(server_principal)) {}

  Result<std::string> Step(std::string_view challenge) override;
  Protections chosen() const override { return chosen_; }
  Result<std::string> Wrap(std::string_view message) override { return initiator_.Wrap(message, chosen_ >= kPrivacy); }
  Result<std::string> Unwrap(std::string_view wrapped) override { return initiator_.Unwrap(wrapped, chosen_ >= kPrivacy); }

 private:
  KerberosInitiator initiator_;
  Protections chosen_ = 0;
};

}  // namespace tusk::login
