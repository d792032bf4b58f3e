// The hashes and random bytes of the login protocols, on strings.
//
// Thread: any.
#pragma once

#include <glog/logging.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>

#include <string>
#include <string_view>

#include "common/net/token.h"

namespace tusk::login {

inline const unsigned char* Octets(std::string_view bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); }
inline unsigned char* WritableOctets(std::string& bytes) { return reinterpret_cast<unsigned char*>(bytes.data()); }

inline std::string Hash(const EVP_MD* algorithm, std::string_view bytes) {
  std::string digest(static_cast<size_t>(EVP_MD_get_size(algorithm)), '\0');
  CHECK_EQ(EVP_Digest(bytes.data(), bytes.size(), WritableOctets(digest), nullptr, algorithm, nullptr), 1);
  return digest;
}

inline std::string Hmac(const EVP_MD* algorithm, std::string_view key, std::string_view bytes) {
  std::string mac(static_cast<size_t>(EVP_MD_get_size(algorithm)), '\0');
  CHECK(HMAC(algorithm, key.data(), static_cast<int>(key.size()), Octets(bytes), bytes.size(), WritableOctets(mac), nullptr));
  return mac;
}

// Each use of a key has its own `purpose`, so that no signature is valid for another use.
inline std::string Sign(const net::WireKey& key, std::string purpose, std::string_view bytes) {
  return Hmac(EVP_sha256(), {reinterpret_cast<const char*>(key.data()), key.size()}, purpose.append(bytes));
}

inline bool IsSameSecret(std::string_view a, std::string_view b) {
  return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

inline std::string RandomBytes(size_t count) {
  std::string bytes(count, '\0');
  CHECK_EQ(RAND_bytes(WritableOctets(bytes), static_cast<int>(count)), 1);
  return bytes;
}

}  // namespace tusk::login
