#include "sqlgateway/values/times/patterns.h"

#include "common/text/ascii.h"
#include "sqlgateway/values/times/tokens.h"

namespace tusk::sql::times {
namespace {

struct PatternKeyword {
  std::string_view name;
  PatternItem::Kind kind;
  size_t width;
};

// A keyword comes before any other that it begins with.
const PatternKeyword* FindPatternKeyword(std::string_view rest) {
  using enum PatternItem::Kind;
  // clang-format off
  static constexpr PatternKeyword kKeywords[] = {
      {"A.D.", kEra, 4}, {"B.C.", kEra, 4}, {"AD", kEra, 2}, {"BC", kEra, 2},
      {"A.M.", kHalfOfDay, 4}, {"P.M.", kHalfOfDay, 4}, {"AM", kHalfOfDay, 2}, {"PM", kHalfOfDay, 2},
      {"MONTH", kMonthName, 0}, {"Month", kMonthName, 0}, {"MON", kMonthName, 3}, {"Mon", kMonthName, 3}, {"RM", kRomanMonth, 0},
      {"DAY", kWeekdayName, 0}, {"Day", kWeekdayName, 0}, {"DY", kWeekdayName, 3}, {"Dy", kWeekdayName, 3},
      {"TZH", kOffsetHours, 2}, {"TZM", kOffsetMinutes, 2}, {"TZ", kZoneName, 0}, {"OF", kOffset, 2}, {"FX", kFixedMode, 0},
      {"HH24", kHour24, 2}, {"HH12", kHour12, 2}, {"HH", kHour12, 2}, {"MI", kMinute, 2},
      {"SSSSS", kSecondOfDay, 5}, {"SSSS", kSecondOfDay, 4}, {"SS", kSecond, 2}, {"MS", kFraction, 3}, {"US", kFraction, 6},
      {"FF1", kFraction, 1}, {"FF2", kFraction, 2}, {"FF3", kFraction, 3}, {"FF4", kFraction, 4}, {"FF5", kFraction, 5},
      {"FF6", kFraction, 6}, {"CC", kCentury, 2}, {"Q", kQuarter, 1}, {"J", kJulianDay, 1},
      {"Y,YYY", kYearWithComma, 5}, {"YYYY", kYear, 4}, {"YYY", kYear, 3}, {"YY", kYear, 2}, {"Y", kYear, 1}, {"MM", kMonth, 2},
      {"DDD", kDayOfYear, 3}, {"DD", kDayOfMonth, 2}, {"D", kWeekday, 1}, {"WW", kWeekOfYear, 2}, {"W", kWeekOfMonth, 1},
      {"IDDD", kIsoDayOfYear, 3}, {"ID", kIsoWeekday, 1}, {"IW", kIsoWeek, 2},
      {"IYYY", kIsoYear, 4}, {"IYY", kIsoYear, 3}, {"IY", kIsoYear, 2}, {"I", kIsoYear, 1}};
  // clang-format on
  for (const PatternKeyword& keyword : kKeywords) {
    if (rest.starts_with(keyword.name) || rest.starts_with(text::ToLower(keyword.name))) return &keyword;
  }
  return nullptr;
}

bool TakeModifier(std::string_view* rest, std::string_view upper, std::string_view lower) {
  if (!rest->starts_with(upper) && !rest->starts_with(lower)) return false;
  rest->remove_prefix(upper.size());
  return true;
}

}  // namespace

std::string_view TakeCharacter(std::string_view* input) {
  size_t size = input->empty() ? 0 : 1;
  while (size < input->size() && ((*input)[size] & 0xC0) == 0x80) ++size;
  const std::string_view character = input->substr(0, size);
  input->remove_prefix(size);
  return character;
}

Pattern ParsePattern(std::string_view rest) {
  Pattern pattern;
  while (!rest.empty()) {
    PatternItem item;
    item.fill_mode = TakeModifier(&rest, "FM", "fm");
    item.translation_mode = !item.fill_mode && TakeModifier(&rest, "TM", "tm");
    if (const PatternKeyword* keyword = FindPatternKeyword(rest)) {
      item.kind = keyword->kind;
      item.width = keyword->width;
      item.text = rest.substr(0, keyword->name.size());
      rest.remove_prefix(item.text.size());
      if (const std::string_view suffix = rest; TakeModifier(&rest, "TH", "th")) {
        item.ordinal = suffix[0];
      } else {
        TakeModifier(&rest, "SP", "SP");
      }
      pattern.push_back(std::move(item));
    } else if (Take(&rest, '"')) {
      while (!rest.empty() && !Take(&rest, '"')) {
        if (rest.size() > 1) Take(&rest, '\\');
        pattern.push_back({PatternItem::Kind::kCharacter, std::string(TakeCharacter(&rest))});
      }
    } else if (!rest.empty()) {
      if (rest.starts_with("\\\"")) rest.remove_prefix(1);
      const bool separates = IsSpace(rest[0]) || IsPunctuation(rest[0]);
      pattern.push_back(
          {separates ? PatternItem::Kind::kSeparator : PatternItem::Kind::kCharacter, std::string(TakeCharacter(&rest))});
    }
  }
  return pattern;
}

}  // namespace tusk::sql::times
