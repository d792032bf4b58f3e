#include "common/java/date_pattern.h"

#include <algorithm>

namespace tusk::java {
namespace {

struct DialectLetters {
  std::string_view formatted;
  std::string_view parsed;
  // These characters have a meaning that is not supported.
  std::string_view reserved;
  // Each letter is followed by the number of times that it may be repeated. Other letters have no limit.
  std::string_view max_counts;
};

// The order is that of DateDialect.
constexpr DialectLetters kDialectLetters[] = {
    {"yYuwMDdEaHhmsSZX", "yMdEaHhmsSZX", "", "X3"},
    {"yYuQwMDdEaHhmsSZX", "yMdEaHhmsSZX", "[]{}#", "Q3w2M4D3d2E4a1H2h2m2s2S9Z5X3"},
    {"GyYxwMDdeEaHkKhmsSZz", "yYMDdeEaHkKhmsSZz", "", "z3"},
};

bool IsSupportedPart(const DatePattern::Part& part, const DialectLetters& letters, bool for_parsing) {
  if ((for_parsing ? letters.parsed : letters.formatted).find(part.letter) == std::string_view::npos) return false;
  const size_t limit = letters.max_counts.find(part.letter);
  return limit == std::string_view::npos || part.count <= static_cast<size_t>(letters.max_counts[limit + 1] - '0');
}

}  // namespace

bool DatePattern::Part::is_number() const {
  if (count == 0) return false;
  return letter == 'M' || letter == 'Q' ? count < 3 : std::string_view("yYuxwDdeHkKhmsS").find(letter) != std::string_view::npos;
}

Result<DatePattern> DatePattern::Compile(std::string_view pattern, DateDialect dialect, bool for_parsing) {
  const DialectLetters& letters = kDialectLetters[static_cast<size_t>(dialect)];
  DatePattern compiled;
  compiled.dialect_ = dialect;
  bool is_quoted = false;
  for (text::Scanner scanner(pattern); !scanner.AtEnd();) {
    const char c = scanner.rest().front();
    Part part{c, 0};
    scanner.Take(c);
    if (c == '\'' && !scanner.Take(c)) {
      is_quoted = !is_quoted;
      continue;
    }
    if (!is_quoted && (text::ToLower(c) != text::ToUpper(c) || letters.reserved.find(c) != std::string_view::npos)) {
      part.count = 1;
      while (scanner.Take(c)) ++part.count;
      const bool reads_gmt = for_parsing && dialect == DateDialect::kDateTimeFormatter && c == 'Z' && part.count == 4;
      if (reads_gmt || !IsSupportedPart(part, letters, for_parsing))
        return Status(Code::kUnimplemented,
                      std::string("the letter ") + c + " of the pattern " + std::string(pattern) + " is not supported");
    }
    compiled.parts_.push_back(part);
  }
  if (is_quoted && dialect != DateDialect::kJodaTime)
    return InvalidArgument("the pattern " + std::string(pattern) + " lacks a closing quote");
  return compiled;
}

bool DatePattern::has_offset() const {
  return std::ranges::any_of(parts_,
                             [](const Part& part) { return part.count > 0 && (part.letter == 'Z' || part.letter == 'X'); });
}

}  // namespace tusk::java
