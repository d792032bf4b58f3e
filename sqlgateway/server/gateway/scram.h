// The server's side of SCRAM-SHA-256: proves that the client knows a password of which only a verifier is stored here.
//
// Source: RFC 5802, RFC 7677; PostgreSQL 15, "SASL Authentication", and the form in which it stores verifiers. No channel binding.
// Thread: values.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::gateway {

inline constexpr std::string_view kScramMechanism = "SCRAM-SHA-256";
inline constexpr int kScramRounds = 4096;

struct ScramVerifier {
  int rounds = kScramRounds;
  std::string salt, stored_key, server_key;  // bytes
  bool operator==(const ScramVerifier&) const = default;
};

// "SCRAM-SHA-256$4096:SALT$STOREDKEY:SERVERKEY", the three in base64. kInvalidArgument.
Result<ScramVerifier> ParseVerifier(std::string_view text);
std::string ToText(const ScramVerifier& verifier);
// What is stored of a password (of letters, digits and marks; others are taken as they are, without SASLprep).
ScramVerifier MakeVerifier(std::string_view password, std::string salt, int rounds = kScramRounds);

std::string RandomBytes(size_t size);
std::string RandomNonce();

class ScramServer {
 public:
  // `nonce`: printable, without commas. `known`: whether there is such a user at all: if not, all goes on as usual and ends as with a wrong password.
  ScramServer(ScramVerifier verifier, bool known, std::string nonce);
  // The client's two messages, and what to answer. An error: the exchange has failed; kPermissionDenied: by the password.
  Result<std::string> First(std::string_view message);
  Result<std::string> Final(std::string_view message);
  bool begun() const { return !server_first_.empty(); }

 private:
  const ScramVerifier verifier_;
  const bool known_;
  std::string nonce_;  // ours; then both
  std::string header_, client_first_, server_first_;
};

}  // namespace tusk::sql::gateway
