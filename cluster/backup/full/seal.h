// Compresses, and with a key encrypts, what a repository stores (docs/developing/formats/backup.md). Sealed bytes are bound to
// their place, so that they cannot be exchanged unnoticed.
//
// Thread: any.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::cluster::backup {

struct Key {
  // It is empty for a repository that is not encrypted.
  std::string secret{};
  // Tells keys apart, and reveals nothing of them. It is empty without a secret.
  std::string Fingerprint() const;
  static void Fields(auto& self, auto visit) { visit(self.secret); }
};

// Takes the contents of a key file. Errors: kInvalidArgument.
Result<Key> ParseKey(std::string_view text);

// The most bytes that sealing adds.
inline constexpr size_t kSealBytes = 29;
void AppendSealed(const Key& key, const std::string& place, std::string_view bytes, std::string* out);

class Unsealer {
 public:
  // Returns nothing if the bytes have changed, or have another key or place. The result lasts as long as `sealed`, and until the
  // next call.
  std::optional<std::string_view> Open(const Key& key, const std::string& place, std::string_view sealed, uint64_t max_bytes);

 private:
  std::string decrypted_, decompressed_;
};

}  // namespace tusk::cluster::backup
