#include "common/grpc/header_text.h"

#include <algorithm>
#include <charconv>

namespace tusk::serve {

std::optional<Duration> ParseGrpcTimeout(std::string_view text) {
  using namespace std::chrono_literals;
  constexpr std::string_view kUnitNames = "HMSmun";
  constexpr Duration kUnits[] = {1h, 1min, 1s, 1ms, 1us, 1ns}, kYear = 24h * 365;
  const size_t unit = text.empty() ? text.npos : kUnitNames.find(text.back());
  if (unit == text.npos) return std::nullopt;
  int64_t count = 0;
  const auto [end, error] = std::from_chars(text.data(), &text.back(), count);
  if (error != std::errc() || end != &text.back() || count < 0) return std::nullopt;
  return kUnits[unit] * std::min<int64_t>(count, kYear / kUnits[unit]);
}

std::string EncodeGrpcMessage(std::string_view message) {
  constexpr size_t kMaxBytes = 3000, kBytesOfCharacter = 12;
  constexpr char kDigits[] = "0123456789ABCDEF";
  std::string encoded;
  for (size_t i = 0; i < message.size(); ++i) {
    const auto byte = static_cast<unsigned char>(message[i]);
    const bool continues_character = (byte & 0xC0) == 0x80;
    if (encoded.size() >= kMaxBytes + (continues_character ? kBytesOfCharacter : 0)) return encoded + "...";
    // HTTP/2 allows no space at either end of a value.
    const bool is_inner_space = byte == ' ' && i > 0 && i + 1 < message.size();
    if (is_inner_space || (byte > ' ' && byte <= '~' && byte != '%')) {
      encoded += message[i];
    } else {
      encoded.append({'%', kDigits[byte >> 4], kDigits[byte & 15]});
    }
  }
  return encoded;
}

}  // namespace tusk::serve
