#include "sqlgateway/language/hive/time_text.h"

#include <algorithm>

#include "common/text/ascii.h"
#include "common/text/calendar.h"

namespace tusk::sql::hive {
namespace {

// Returns -1 if the text does not begin with a digit.
int64_t TakeTimeField(std::string_view* text, size_t max_digits) {
  int64_t number = -1;
  for (size_t i = 0; i < max_digits && !text->empty() && text::IsDigit(text->front()); ++i, text->remove_prefix(1))
    number = std::max<int64_t>(number, 0) * 10 + (text->front() - '0');
  return number;
}

int64_t TakeFieldAfter(std::string_view separators, std::string_view* text) {
  if (text->empty() || separators.find(text->front()) == separators.npos) return -1;
  text->remove_prefix(1);
  return TakeTimeField(text, 2);
}

}  // namespace

std::optional<int64_t> ParseTimestamp(std::string_view text) {
  text = text::Trim(text);
  const int64_t year = TakeTimeField(&text, 4), month = TakeFieldAfter("-", &text), day = TakeFieldAfter("-", &text);
  const auto days = text::DaysFromCivil(year, month, day);
  if (!days) return std::nullopt;
  const int64_t hour = TakeFieldAfter(" T", &text), minute = TakeFieldAfter(":", &text), second = TakeFieldAfter(":", &text);
  int64_t micros = 0;
  if (text.starts_with('.')) {
    text.remove_prefix(1);
    for (int digit = 0; digit < 6; ++digit) micros = micros * 10 + std::max<int64_t>(TakeTimeField(&text, 1), 0);
  }
  return *days * text::kDayMicros + text::MicrosOfDay(hour, minute, second, micros).value_or(0);
}

std::optional<int64_t> ParseTimeOrTimestamp(std::string_view text) {
  if (const auto timestamp = ParseTimestamp(text)) return timestamp;
  const int64_t hour = TakeTimeField(&text, 2), minute = TakeFieldAfter(":", &text), second = TakeFieldAfter(":", &text);
  return text::MicrosOfDay(hour, minute, second, 0);
}

std::optional<int64_t> ParseCompleteTimestamp(std::string_view text) {
  std::string_view rest = text::Trim(text);
  const int64_t year = TakeTimeField(&rest, 4), month = TakeFieldAfter("-", &rest), day = TakeFieldAfter("-", &rest);
  const int64_t hour = TakeFieldAfter(" T", &rest), minute = TakeFieldAfter(":", &rest), second = TakeFieldAfter(":", &rest);
  const bool has_only_fraction = rest.empty() || (rest[0] == '.' && std::ranges::all_of(rest.substr(1), text::IsDigit));
  const bool is_valid = text::DaysFromCivil(year, month, day) && hour < 24 && text::MicrosOfDay(hour, minute, second, 0);
  return is_valid && has_only_fraction ? ParseTimestamp(text) : std::nullopt;
}

}  // namespace tusk::sql::hive
