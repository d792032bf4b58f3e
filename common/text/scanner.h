// Consumes the fields of numbers, dates and times from the front of a text. Each grammar is a few calls of these functions.
//
// Thread: one. Owner: the text outlives the scanner.
#pragma once

#include <cstdint>
#include <string_view>

#include "common/text/ascii.h"

namespace tusk::text {

class Scanner {
 public:
  // The value of a numeric field that is absent. No function of calendar.h accepts it, so a grammar needs one check at its end.
  static constexpr int64_t kMissing = -1;

  explicit Scanner(std::string_view text) : rest_(text) {}

  std::string_view rest() const { return rest_; }
  bool AtEnd() const { return rest_.empty(); }
  bool AtDigit() const { return !rest_.empty() && IsDigit(rest_.front()); }

  bool Take(char c) {
    if (!rest_.starts_with(c)) return false;
    rest_.remove_prefix(1);
    return true;
  }
  bool Take(std::string_view word) {
    if (!rest_.starts_with(word)) return false;
    rest_.remove_prefix(word.size());
    return true;
  }

  // Takes all leading digits.
  std::string_view TakeDigits() {
    size_t count = 0;
    while (count < rest_.size() && IsDigit(rest_[count])) ++count;
    const std::string_view digits = rest_.substr(0, count);
    rest_.remove_prefix(count);
    return digits;
  }

  // Takes up to `max_digits` digits, which must be at most 18. If there are fewer than `min_digits`, it takes nothing and returns kMissing.
  int64_t TakeNumber(size_t min_digits, size_t max_digits) {
    int64_t number = 0;
    size_t count = 0;
    for (; count < max_digits && count < rest_.size() && IsDigit(rest_[count]); ++count)
      number = number * 10 + (rest_[count] - '0');
    if (count < min_digits) return kMissing;
    rest_.remove_prefix(count);
    return number;
  }

  // Takes the digits of a fraction of a second, and truncates it to microseconds. Returns kMissing if there is no digit.
  int64_t TakeFractionMicros() {
    if (!AtDigit()) return kMissing;
    int64_t micros = 0;
    for (int64_t unit = 100'000; AtDigit(); unit /= 10) micros += unit * TakeNumber(1, 1);
    return micros;
  }

 private:
  std::string_view rest_;
};

}  // namespace tusk::text
