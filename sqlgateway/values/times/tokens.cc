#include "sqlgateway/values/times/tokens.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "common/text/calendar.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/times/values.h"

namespace tusk::sql::times {
namespace {

constexpr size_t kMaxTokens = 25, kMaxTokenBytes = 256;

bool IsDateSeparator(std::string_view rest) { return !rest.empty() && (rest[0] == '-' || rest[0] == '/' || rest[0] == '.'); }
bool StartsWithDigit(std::string_view rest) { return !rest.empty() && text::IsDigit(rest[0]); }

void SkipDigitsAnd(std::string_view* rest, std::string_view others, bool letters = false) {
  TakeWhile(rest, [&](char c) { return text::IsDigit(c) || (letters && IsLetter(c)) || others.find(c) != others.npos; });
}

// A number may follow these words directly, as in j2451187, t040506 or 1h30m. After any other word, it is part of a zone.
bool MayPrecedeNumber(const std::string& word) {
  static constexpr std::string_view kWords[] = {"ad", "am", "at", "bc", "d", "dst", "h", "j",     "jd",       "julian",
                                                "m",  "mm", "on", "pm", "s", "t",   "y", "today", "tomorrow", "yesterday"};
  return std::find(std::begin(kWords), std::end(kWords), word) != std::end(kWords) || MonthNamed(word) || WeekdayNamed(word);
}

Token::Kind SkipTokenOfDigits(std::string_view* rest) {
  TakeDigits(rest);
  if (rest->starts_with(':')) {
    SkipDigitsAnd(rest, ":.");
    return Token::Kind::kTime;
  }
  if (!IsDateSeparator(*rest)) return Token::Kind::kNumber;
  const std::string_view separator = rest->substr(0, 1);
  rest->remove_prefix(1);
  if (TakeDigits(rest).empty()) {
    SkipDigitsAnd(rest, separator, true);
  } else if (rest->starts_with(separator)) {
    SkipDigitsAnd(rest, separator);
  } else if (separator == ".") {
    return Token::Kind::kNumber;
  }
  return Token::Kind::kDate;
}

Token::Kind SkipTokenOfLetters(std::string_view* rest) {
  const std::string_view word = TakeWhile(rest, IsLetter);
  const bool continues =
      IsDateSeparator(*rest) || ((rest->starts_with('+') || StartsWithDigit(*rest)) && !MayPrecedeNumber(text::ToLower(word)));
  if (!continues) return Token::Kind::kWord;
  SkipDigitsAnd(rest, "+-/_.:", true);
  return Token::Kind::kDate;
}

}  // namespace

std::optional<std::vector<Token>> Tokenize(std::string_view input) {
  std::vector<Token> tokens;
  size_t bytes = 0;
  while (!input.empty()) {
    Token token;
    const char first = input[0];
    if (first == '+' || first == '-') {
      token.text = first;
      input.remove_prefix(1);
      TakeWhile(&input, IsSpace);
    }
    const std::string_view begin = input;
    if (!token.text.empty()) {
      if (StartsWithDigit(input)) {
        token.kind = Token::Kind::kSigned;
        SkipDigitsAnd(&input, ":.-");
      } else if (TakeWhile(&input, IsLetter).empty()) {
        return std::nullopt;
      }
    } else if (text::IsDigit(first)) {
      token.kind = SkipTokenOfDigits(&input);
    } else if (Take(&input, '.')) {
      token.kind = Token::Kind::kNumber;
      TakeDigits(&input);
    } else if (IsLetter(first)) {
      token.kind = SkipTokenOfLetters(&input);
    } else if (IsSpace(first) || IsPunctuation(first)) {
      input.remove_prefix(1);
      continue;
    } else {
      return std::nullopt;
    }
    const size_t size = begin.size() - input.size();
    bytes += size + 1;
    if (tokens.size() == kMaxTokens || bytes > kMaxTokenBytes) return std::nullopt;
    token.text += text::ToLower(begin.substr(0, size));
    tokens.push_back(std::move(token));
  }
  return tokens;
}

Status InputError(InputFault fault, std::string_view input, std::string_view type_name) {
  size_t shown = 200;
  while (shown < input.size() && (input[shown] & 0xC0) == 0x80) ++shown;
  const std::string quoted = ": \"" + std::string(input.substr(0, shown)) + "\"";
  switch (fault) {
    case InputFault::kField:
    case InputFault::kMonthOrDay:
      return Refuse(sqlstate::kDatetimeOutOfRange, "date/time field value out of range" + quoted,
                    fault == InputFault::kField ? "" : "Check the order of day and month against the setting DateStyle.");
    case InputFault::kOffset: return Refuse("22009", "time zone displacement out of range" + quoted);
    case InputFault::kIntervalField: return Refuse("22015", "interval field value out of range" + quoted);
    default: return Refuse(sqlstate::kInvalidDatetime, "invalid input syntax for type " + std::string(type_name) + quoted);
  }
}

std::optional<int> MonthNamed(std::string_view lower) {
  for (int month = 1; month <= 12; ++month) {
    const std::string_view name = text::kMonthNames[month - 1];
    if (text::EqualsIgnoreCase(lower, lower.size() == 3 ? name.substr(0, 3) : name)) return month;
  }
  return lower == "sept" ? std::optional(9) : std::nullopt;
}

std::optional<int> WeekdayNamed(std::string_view lower) {
  if (lower == "tues" || lower == "weds" || lower == "thur" || lower == "thurs") lower = lower.substr(0, 3);
  for (int day = 0; day < 7; ++day) {
    if (text::EqualsIgnoreCase(lower, lower.size() == 3 ? kWeekdayNames[day].substr(0, 3) : kWeekdayNames[day])) return day;
  }
  return std::nullopt;
}

int64_t NumberOf(std::string_view digits) {
  Wide number = 0;
  for (const char digit : digits) number = std::min<Wide>(number * 10 + (digit - '0'), INT64_MAX);
  return static_cast<int64_t>(number);
}

std::optional<double> FractionOf(std::string_view input) {
  if (!input.starts_with('.') || input.find_first_not_of("0123456789", 1) != input.npos) return std::nullopt;
  double fraction = 0;
  std::from_chars(input.data(), input.data() + input.size(), fraction);
  return fraction;
}

InputFault ReadClock(std::string_view input, bool prefer_seconds, Wide* micros) {
  int64_t hour = NumberOf(TakeDigits(&input));
  if (!Take(&input, ':')) return InputFault::kSyntax;
  int64_t minute = NumberOf(TakeDigits(&input)), second = 0;
  if (Take(&input, ':')) {
    second = NumberOf(TakeDigits(&input));
  } else if (prefer_seconds || !input.empty()) {
    second = std::exchange(minute, std::exchange(hour, 0));
  }
  const std::optional<double> fraction = input.empty() ? 0 : FractionOf(input);
  if (!fraction) return InputFault::kSyntax;
  if (minute > 59 || second > 60) return InputFault::kField;
  *micros = Wide{hour} * kMicrosPerHour + minute * kMicrosPerMinute + second * kMicrosPerSecond +
            std::llrint(*fraction * kMicrosPerSecond);
  return InputFault::kNone;
}

}  // namespace tusk::sql::times
