// A SASL exchange (RFC 4422), and the security layer that follows it.
//
// Errors: kPermissionDenied. After an error the object is of no more use.
// Thread: one at a time.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::login {

// The values are the bits of RFC 4752, so a set is their sum.
enum Protection : uint8_t { kAuthentication = 1, kIntegrity = 2, kPrivacy = 4 };
using Protections = uint8_t;

// These two use the words of hadoop.rpc.protection. The strongest comes first.
Result<Protections> ParseProtections(std::string_view list);
std::string ProtectionsText(Protections protections);

// Either side of the exchange.
class SaslMechanism {
 public:
  virtual ~SaslMechanism() = default;

  // A server takes the client's response, and returns the next challenge or the data that goes with the success. A client does
  // the reverse, and begins with an empty challenge.
  virtual Result<std::string> Step(std::string_view response) = 0;
  // What the client has chosen, or 0 until it has logged in. If it names several, the strongest is used.
  virtual Protections chosen() const = 0;
  // These two need a login with more than kAuthentication.
  virtual Result<std::string> Wrap(std::string_view message) = 0;
  virtual Result<std::string> Unwrap(std::string_view wrapped) = 0;
};
using SaslServer = SaslMechanism;

}  // namespace tusk::login
