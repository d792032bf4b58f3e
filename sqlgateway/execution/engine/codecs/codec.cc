#include "sqlgateway/execution/engine/codecs/codec.h"

#include <cstring>

#include <duckdb/common/types/timestamp.hpp>
#include <duckdb/main/client_context.hpp>
#include <duckdb/transaction/meta_transaction.hpp>

#include "common/text/hex.h"

namespace tusk::sql::engine {
namespace {

// Returns the length of the well-formed sequence with which `bytes` begins, or 0. Source: Unicode 15, table 3-7.
size_t Utf8SequenceLength(std::string_view bytes) {
  const auto first = static_cast<uint8_t>(bytes[0]);
  if (first < 0x80) return first != 0;
  if (first < 0xC2 || first > 0xF4) return 0;
  const size_t length = first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
  if (bytes.size() < length) return 0;
  const auto second = static_cast<uint8_t>(bytes[1]);
  if (second < (first == 0xE0 ? 0xA0 : first == 0xF0 ? 0x90 : 0x80)) return 0;
  if (second > (first == 0xED ? 0x9F : first == 0xF4 ? 0x8F : 0xBF)) return 0;
  for (size_t i = 2; i < length; ++i) {
    if ((bytes[i] & 0xC0) != 0x80) return 0;
  }
  return length;
}

Status InvalidUtf8Sequence(std::string_view bytes) {
  const auto first = static_cast<uint8_t>(bytes[0]);
  std::string message = "invalid byte sequence for encoding \"UTF8\":";
  for (const char c : bytes.substr(0, first < 0xC0 || first > 0xF7 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4)) {
    text::AppendHexEscape(" 0x", c, &message);
  }
  return Refuse(sqlstate::kBadEncoding, message);
}

}  // namespace

int64_t CodecContext::TransactionMicros() const {
  used_transaction_time_ = true;
  if (client_ == nullptr || !client_->transaction.HasActiveTransaction()) return duckdb::Timestamp::GetCurrentTimestamp().value;
  return duckdb::MetaTransaction::Get(*client_).GetCurrentTransactionStartTimestamp().value;
}

Status Codec::Fit(const ValueIn& value, bool /*is_explicit*/, const ValueOut& out) {
  out.vector.SetValue(out.row, value.vector.GetValue(value.row));
  return OkStatus();
}

Status InvalidBinary(std::string_view type_name) {
  return Refuse("22P03", "incorrect binary data format for type " + std::string(type_name));
}

Status CheckUtf8(std::string_view bytes) {
  constexpr uint64_t kOnes = 0x0101010101010101, kHighBits = kOnes << 7;
  while (!bytes.empty()) {
    // Eight ASCII characters are checked at once. The subtraction sets a high bit if one of them is zero.
    if (uint64_t word = 0; bytes.size() >= sizeof word) {
      std::memcpy(&word, bytes.data(), sizeof word);
      if (((word | (word - kOnes)) & kHighBits) == 0) {
        bytes.remove_prefix(sizeof word);
        continue;
      }
    }
    const size_t length = static_cast<signed char>(bytes.front()) > 0 ? 1 : Utf8SequenceLength(bytes);
    if (length == 0) return InvalidUtf8Sequence(bytes);
    bytes.remove_prefix(length);
  }
  return OkStatus();
}

}  // namespace tusk::sql::engine
