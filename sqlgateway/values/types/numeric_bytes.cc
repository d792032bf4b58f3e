#include "sqlgateway/values/types/numeric_bytes.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>

namespace tusk::sql::types {
namespace {

constexpr int kGroupDigits = 21;
constexpr size_t kGroupBytes = 9;

// First bytes of values that are not negative. Those of negative values are their complements.
constexpr uint8_t kZeroTag = 0x80, kTinyTag = 0x81, kExponentZeroTag = 0xB0, kHugeTag = 0xFD, kInfinityTag = 0xFE, kNanTag = 0xFF;
constexpr int kLongExponentBias = 1 << 23;
constexpr unsigned kApproximateBit = 0x8000;

// The inverses of the powers of five modulo 2^128, with which an exact division by a power of ten is a shift and a product.
// Source: Granlund and Montgomery, "Division by Invariant Integers using Multiplication", 1994, section 9.
constexpr std::array<Uint128, kGroupDigits + 1> kInversePowersOfFive = [] {
  const Uint128 inverse = ~Uint128{0} / 5 * 4 + 1;
  std::array<Uint128, kGroupDigits + 1> powers{1};
  for (size_t i = 1; i < powers.size(); ++i) powers[i] = powers[i - 1] * inverse;
  return powers;
}();
static_assert(kInversePowersOfFive[1] * 5 == 1);

bool HasShortExponent(int exponent) { return kExponentZeroTag + exponent > kTinyTag && kExponentZeroTag + exponent < kHugeTag; }

void PutDigitGroup(Uint128 digits, bool has_more, bool is_negative, char* out) {
  Uint128 bits = digits << 1 | (has_more ? 1 : 0);
  if (is_negative) bits = ~bits;
  out[0] = static_cast<char>(bits >> 64);
  const uint64_t low = __builtin_bswap64(static_cast<uint64_t>(bits));
  std::memcpy(out + 1, &low, sizeof low);
}

// Returns the digits, shifted left by the bit that says whether more follow.
Uint128 GetDigitGroup(const char* in, bool is_negative) {
  uint64_t low = 0;
  std::memcpy(&low, in + 1, sizeof low);
  const Uint128 bits = Uint128{static_cast<uint8_t>(in[0])} << 64 | __builtin_bswap64(low);
  return is_negative ? bits ^ ((Uint128{1} << 8 * kGroupBytes) - 1) : bits;
}

void PutScaleBytes(const Numeric& value, char* out) {
  const unsigned bits = static_cast<unsigned>(value.scale()) | (value.is_approximate() ? kApproximateBit : 0);
  out[0] = static_cast<char>(bits >> 8);
  out[1] = static_cast<char>(bits);
}

unsigned GetScaleBytes(const char* in) { return unsigned{static_cast<uint8_t>(in[0])} << 8 | static_cast<uint8_t>(in[1]); }

std::optional<Numeric> UnpackLongNumeric(uint8_t tag, bool is_negative, std::string_view bytes) {
  int exponent = tag - kExponentZeroTag;
  if (tag == kTinyTag || tag == kHugeTag) {
    if (bytes.size() < 3) return std::nullopt;
    exponent = 0;
    for (const char byte : bytes.substr(0, 3)) exponent = exponent << 8 | static_cast<uint8_t>(is_negative ? ~byte : byte);
    exponent -= kLongExponentBias;
    bytes.remove_prefix(3);
  }
  std::string digits;
  for (bool has_more = true; has_more; bytes.remove_prefix(kGroupBytes)) {
    if (bytes.size() < kGroupBytes + kNumericScaleBytes) return std::nullopt;
    const Uint128 group = GetDigitGroup(bytes.data(), is_negative);
    const std::string part = Numeric(static_cast<Int128>(group >> 1)).Digits();
    if (part.size() > kGroupDigits) return std::nullopt;
    digits.append(kGroupDigits - part.size(), '0').append(part);
    has_more = (group & 1) != 0;
  }
  const unsigned bits = GetScaleBytes(bytes.data());
  const int scale = static_cast<int>(bits & kMaxNumericScale);
  if (exponent > kMaxWholeDigits || exponent + scale <= 0) return std::nullopt;
  digits.resize(static_cast<size_t>(exponent + scale), '0');
  return Numeric::FromDigits(is_negative, digits, scale).MarkApproximate((bits & kApproximateBit) != 0);
}

}  // namespace

bool PackShortNumeric(const Numeric& value, char* out) {
  if (!value.is_small() || value.scale() > kMaxNumericScale) return false;
  const bool is_negative = value.sign() < 0;
  const auto magnitude = static_cast<Uint128>(is_negative ? -value.unscaled() : value.unscaled());
  const int count = CountDigits(magnitude), exponent = count - value.scale();
  if (count > kGroupDigits || (count > 0 && !HasShortExponent(exponent))) return false;
  const int tag = count == 0 ? kZeroTag : kExponentZeroTag + exponent;
  out[0] = static_cast<char>(is_negative ? ~tag : tag);
  PutDigitGroup(magnitude * static_cast<Uint128>(TenToThe(kGroupDigits - count)), false, is_negative, out + 1);
  PutScaleBytes(value, out + 1 + kGroupBytes);
  return true;
}

std::string PackNumeric(const Numeric& value) {
  std::string bytes(kShortNumericBytes, '\0');
  if (PackShortNumeric(value, bytes.data())) return bytes;
  const bool is_negative = value.sign() < 0;
  const auto put = [&](int byte) { bytes += static_cast<char>(is_negative ? ~byte : byte); };
  bytes.clear();
  if (!value.is_finite()) {
    put(value.is_nan() ? kNanTag : kInfinityTag);
    return bytes.append(kNumericScaleBytes, '\0');
  }
  std::string digits = value.Digits();
  const int exponent = static_cast<int>(digits.size()) - value.scale();
  if (HasShortExponent(exponent)) {
    put(kExponentZeroTag + exponent);
  } else {
    put(exponent < 0 ? kTinyTag : kHugeTag);
    for (const int shift : {16, 8, 0}) put((exponent + kLongExponentBias) >> shift);
  }
  digits.resize(digits.find_last_not_of('0') + 1);
  for (size_t at = 0; at < digits.size(); at += kGroupDigits) {
    Uint128 group = 0;
    for (size_t i = at; i < at + kGroupDigits; ++i)
      group = group * 10 + static_cast<unsigned>(i < digits.size() ? digits[i] - '0' : 0);
    bytes.append(kGroupBytes, '\0');
    PutDigitGroup(group, at + kGroupDigits < digits.size(), is_negative, &bytes[bytes.size() - kGroupBytes]);
  }
  bytes.append(kNumericScaleBytes, '\0');
  PutScaleBytes(value, &bytes[bytes.size() - kNumericScaleBytes]);
  return bytes;
}

std::optional<Numeric> UnpackNumeric(std::string_view bytes) {
  if (bytes.size() <= kNumericScaleBytes) return std::nullopt;
  const bool is_negative = static_cast<uint8_t>(bytes[0]) < kZeroTag;
  const auto tag = static_cast<uint8_t>(is_negative ? ~bytes[0] : bytes[0]);
  if (tag == kNanTag) return Numeric(Numeric::Kind::kNan);
  if (tag == kInfinityTag) return Numeric(is_negative ? Numeric::Kind::kMinusInfinity : Numeric::Kind::kInfinity);
  if (bytes.size() < kShortNumericBytes) return std::nullopt;
  if (tag != kTinyTag && tag != kHugeTag) {
    const Uint128 group = GetDigitGroup(bytes.data() + 1, is_negative);
    const unsigned bits = GetScaleBytes(bytes.data() + 1 + kGroupBytes);
    const int scale = static_cast<int>(bits & kMaxNumericScale);
    const int padding = tag == kZeroTag ? 0 : kGroupDigits - (tag - kExponentZeroTag + scale);
    if ((group & 1) == 0 && padding >= 0 && padding <= kGroupDigits) {
      const Uint128 magnitude = (group >> (padding + 1)) * kInversePowersOfFive[static_cast<size_t>(padding)];
      if (magnitude >= static_cast<Uint128>(TenToThe(kGroupDigits))) return std::nullopt;
      return Numeric(static_cast<Int128>(is_negative ? -magnitude : magnitude), scale)
          .MarkApproximate((bits & kApproximateBit) != 0);
    }
  }
  return UnpackLongNumeric(tag, is_negative, bytes.substr(1));
}

}  // namespace tusk::sql::types
