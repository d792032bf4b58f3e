// The results of changes that a client may send again. They are written in the same batch as the change, so they follow its row
// through splits and takeovers (docs/developing/formats/tablets.md).
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/byte_codec.h"
#include "tablets/protocol/messages.h"

namespace tusk::tablets {

inline constexpr std::string_view kNoncePrefix("\0\0n", 3);
// HBase's clients give an operation up after 20 minutes by default.
inline constexpr int64_t kNonceLifetimeMicros = int64_t{3600} * 1'000'000;

inline std::string NonceKey(const wire::RowChange& change) {
  return std::string(kNoncePrefix) + change.nonce() + change.row_key();
}

inline std::string EncodeNonceResult(const wire::ChangeResult& result, int64_t now_us) {
  std::string value;
  AppendBigEndian(static_cast<uint64_t>(now_us), &value);
  result.AppendToString(&value);
  return value;
}

inline bool DecodeNonceResult(const std::string& value, wire::ChangeResult* result) {
  return value.size() >= sizeof(int64_t) && result->ParseFromString(value.substr(sizeof(int64_t)));
}

inline bool IsExpiredNonce(std::string_view key, std::string_view value, int64_t now_us) {
  return key.starts_with(kNoncePrefix) && value.size() >= sizeof(int64_t) &&
         static_cast<int64_t>(BigEndian(value)) < now_us - kNonceLifetimeMicros;
}

}  // namespace tusk::tablets
