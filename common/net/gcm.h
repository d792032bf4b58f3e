// AES-128-GCM from libraries that use the processor's vector AES instructions. Each library is loaded if it is installed.
//
// Errors: a method returns false if the library refuses it.
// Thread: an object from one at a time; the functions from any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>

namespace tusk::net {

inline constexpr size_t kGcmKeyBytes = 16, kGcmNonceBytes = 12, kGcmTagBytes = 16;

// After SetKey, each message takes Begin, then Encrypt or Decrypt, and then Finish. The destructor erases the key.
class Gcm {
 public:
  virtual ~Gcm() = default;
  virtual bool SetKey(const uint8_t* key) = 0;
  // `header` is authenticated, but not encrypted.
  virtual bool Begin(const uint8_t* nonce, std::span<const uint8_t> header) = 0;
  // `out` may be the same memory as `in`.
  virtual bool Encrypt(std::span<const uint8_t> in, uint8_t* out) = 0;
  virtual bool Decrypt(std::span<const uint8_t> in, uint8_t* out) = 0;
  // Writes the tag that the message must have. Whoever decrypts compares it with the one received.
  virtual bool Finish(uint8_t* tag) = 0;
};

// Both return null if the library is missing or cannot be used.
std::unique_ptr<Gcm> MakeMultiBufferGcm();  // Intel's Multi-Buffer Crypto (libipsec-mb1)
std::unique_ptr<Gcm> MakeGcryptGcm();       // libgcrypt 1.10 or newer

}  // namespace tusk::net
