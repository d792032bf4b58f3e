#include "ingest/load/date_text.h"

#include <algorithm>

#include <boost/algorithm/string/predicate.hpp>

namespace tusk::sql::load {
namespace {

constexpr std::string_view kMonthNames[] = {"january", "february", "march",     "april",   "may",      "june",
                                            "july",    "august",   "september", "october", "november", "december"};
constexpr std::string_view kDateMarks = " ,./-";

bool IsDigits(std::string_view word, size_t least, size_t most) {
  return word.size() >= least && word.size() <= most && word.find_first_not_of("0123456789") == word.npos;
}

// Empty: it is no name of a month, nor its beginning.
std::string NumberOfMonth(std::string_view word) {
  const auto* const month =
      std::ranges::find_if(kMonthNames, [word](std::string_view name) { return boost::istarts_with(name, word); });
  return word.size() < 3 || month == std::end(kMonthNames) ? "" : std::to_string(month - kMonthNames + 1);
}

}  // namespace

std::optional<std::string> IsoDateOf(std::string_view text) {
  std::string_view words[3];
  for (std::string_view& word : words) {
    if (&word != words) text.remove_prefix(std::min(text.find_first_not_of(kDateMarks), text.size()));
    word = text.substr(0, text.find_first_of(kDateMarks));
    text.remove_prefix(word.size());
  }
  if (!text.empty() && text[0] != ' ') return std::nullopt;
  const auto iso = [text](std::string_view year, const std::string& month, std::string_view day) -> std::optional<std::string> {
    if (!IsDigits(year, 4, 4) || !IsDigits(month, 1, 2) || !IsDigits(day, 1, 2)) return std::nullopt;
    return std::string(year).append("-").append(month).append("-").append(day).append(text);
  };
  if (IsDigits(words[0], 4, 4)) return iso(words[0], std::string(words[1]), words[2]);
  return IsDigits(words[0], 1, 2) ? iso(words[2], NumberOfMonth(words[1]), words[0])
                                  : iso(words[2], NumberOfMonth(words[0]), words[1]);
}

}  // namespace tusk::sql::load
