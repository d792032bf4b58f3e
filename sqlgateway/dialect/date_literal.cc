#include <algorithm>
#include <array>
#include <cctype>
#include <cstdio>
#include <vector>

#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "sqlgateway/dialect/literals.h"

namespace tusk::sql::dialect {
namespace {

bool AllDigits(std::string_view word) {
  return !word.empty() && std::all_of(word.begin(), word.end(), [](unsigned char c) { return std::isdigit(c) != 0; });
}

int SmallNumber(std::string_view digits) {
  int value = 0;
  for (const char c : digits.substr(0, 8)) value = value * 10 + (c - '0');
  return value;
}

// PostgreSQL accepts the full name, its first three letters, and "sept".
int MonthNamed(std::string_view word) {
  const int month = text::MonthFromName(word);
  const bool is_full_name = month != 0 && word.size() == text::kMonthNames[month - 1].size();
  return is_full_name || word.size() == 3 || text::EqualsIgnoreCase(word, "sept") ? month : 0;
}

}  // namespace

std::optional<std::string> IsoDate(std::string_view text) {
  constexpr std::string_view kBetween = " /,-.";
  // The first three words are the date; what follows is a time.
  std::vector<std::string_view> words;
  size_t at = text.find_first_not_of(' ');
  while (at < text.size() && words.size() < 3) {
    const size_t end = std::min(text.find_first_of(kBetween, at), text.size());
    words.push_back(text.substr(at, end - at));
    at = std::min(text.find_first_not_of(kBetween, end), text.size());
    if (words.size() == 1 && words[0].size() == 8 && AllDigits(words[0])) break;
  }
  const std::string_view rest = at < text.size() ? text.substr(at) : "";
  int year = 0, month = 0, day = 0;
  if (words.size() == 1 && words[0].size() == 8 && AllDigits(words[0])) {
    year = SmallNumber(words[0].substr(0, 4)), month = SmallNumber(words[0].substr(4, 2)), day = SmallNumber(words[0].substr(6));
  } else if (words.size() == 3 && AllDigits(words[2]) && words[2].size() == 4 && words[0].size() + words[1].size() > 1) {
    year = SmallNumber(words[2]);
    if (AllDigits(words[0]) && AllDigits(words[1])) {
      month = SmallNumber(words[0]), day = SmallNumber(words[1]);
    } else if (AllDigits(words[1])) {
      month = MonthNamed(words[0]), day = SmallNumber(words[1]);
    } else if (AllDigits(words[0])) {
      month = MonthNamed(words[1]), day = SmallNumber(words[0]);
    }
  }
  if (year < 1 || month < 1 || month > 12 || day < 1 || day > 31) return std::nullopt;
  char date[32];
  std::snprintf(date, sizeof date, "%04d-%02d-%02d", year, month, day);
  return date + (rest.empty() ? "" : " " + std::string(rest));
}

}  // namespace tusk::sql::dialect
