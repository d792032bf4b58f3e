// One direction of DIGEST-MD5's security layer (RFC 2831, sections 2.3 and 2.4).
//
// Thread: one at a time. An object either wraps or unwraps.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::login {

enum class DigestCipher { kNone, kRc4, kTripleDes };

class DigestLayer {
 public:
  enum class Direction { kToServer, kToClient };
  // `session_key` is the RFC's H(A1).
  DigestLayer(const std::string& session_key, Direction direction, DigestCipher cipher);
  ~DigestLayer();

  std::string Wrap(std::string_view message);
  // kPermissionDenied: the message was changed, repeated or left out.
  Result<std::string> Unwrap(std::string_view wrapped);

 private:
  struct CipherState;
  void Crypt(std::string& bytes, bool encrypts);
  std::string MacOf(std::string_view message) const;
  std::string Trailer() const;

  const DigestCipher cipher_;
  const std::unique_ptr<CipherState> state_;
  std::string signing_key_;
  uint32_t sequence_ = 0;
};

}  // namespace tusk::login
