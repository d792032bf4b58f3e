#include "common/login/gssapi_sasl.h"

#include "common/login/login.h"

namespace tusk::login {

Result<std::string> GssapiSaslServer::Step(std::string_view response) {
  if (principal().empty()) {
    TUSK_ASSIGN(std::string reply, acceptor_.Accept(response));
    if (principal().empty() || !reply.empty()) return reply;
  }
  // The layers, and in three bytes the longest message: 64 KiB, as Hadoop's server says.
  const std::string offer{static_cast<char>(offered_), 1, 0, 0};
  if (!has_offered_) {
    has_offered_ = true;
    return acceptor_.Wrap(offer, false);
  }
  TUSK_ASSIGN(const std::string choice, acceptor_.Unwrap(response, false));
  if (choice.size() < offer.size() || choice[0] == 0 || (choice[0] & ~offered_) != 0)
    return Denied("the client has chosen a protection that was not offered");
  if (const std::string name = choice.substr(offer.size()); !name.empty() && name != principal())
    return Denied("the ticket of " + principal() + " cannot be used in another name");
  chosen_ = static_cast<Protections>(choice[0]);
  return std::string();
}

Result<std::string> GssapiSaslClient::Step(std::string_view challenge) {
  if (!initiator_.is_established()) return initiator_.Initiate(challenge);
  TUSK_ASSIGN(const std::string offer, initiator_.Unwrap(challenge, false));
  for (const Protection protection : {kPrivacy, kIntegrity, kAuthentication}) {
    if (offer.size() != 4 || (offer[0] & protection) == 0) continue;
    chosen_ = protection;
    const std::string longest_message(3, protection == kAuthentication ? '\0' : '\xff');
    return initiator_.Wrap(static_cast<char>(protection) + longest_message, false);
  }
  return Denied("the server offers no protection that is known");
}

}  // namespace tusk::login
