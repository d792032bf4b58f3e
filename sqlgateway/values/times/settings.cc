#include "sqlgateway/values/times/settings.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/times/input.h"
#include "sqlgateway/values/times/tokens.h"

namespace tusk::sql::times {
namespace {

constexpr std::string_view kFormatNames[] = {"ISO", "SQL", "Postgres", "German"}, kOrderNames[] = {"MDY", "DMY", "YMD"};
constexpr std::string_view kIntervalStyleNames[] = {"postgres", "postgres_verbose", "sql_standard", "iso_8601"};

Status InvalidSetting(std::string_view name, std::string_view value, std::string hint) {
  return Refuse(sqlstate::kInvalidParameter,
                "invalid value for parameter \"" + std::string(name) + "\": \"" + std::string(value) + "\"", std::move(hint));
}

template <class Enum>
std::optional<Enum> EnumNamed(std::span<const std::string_view> names, std::string_view name) {
  for (size_t i = 0; i < names.size(); ++i) {
    if (text::EqualsIgnoreCase(names[i], name)) return static_cast<Enum>(i);
  }
  return std::nullopt;
}

Result<IntervalStyle> ParseIntervalStyle(std::string_view value) {
  if (const auto style = EnumNamed<IntervalStyle>(kIntervalStyleNames, value)) return *style;
  return InvalidSetting("IntervalStyle", value, "Available values: postgres, postgres_verbose, sql_standard, iso_8601.");
}

// Besides a zone's name, the setting takes a number of hours or INTERVAL 'text', both east of Greenwich.
Result<ZonePtr> ParseZoneSetting(std::string_view value) {
  const auto fixed = [](double seconds) {
    return std::abs(seconds) < 1e6 ? Zone::Fixed(static_cast<int32_t>(seconds)) : nullptr;
  };
  const std::string_view number = value.substr(value.starts_with('+'));
  double hours = 0;
  const auto [end, error] = std::from_chars(number.data(), number.data() + number.size(), hours);
  ZonePtr zone;
  if (error == std::errc() && end == number.data() + number.size()) {
    zone = fixed(hours * 3600);
  } else if (text::StartsWithIgnoreCase(value, "interval")) {
    TUSK_ASSIGN(const Interval offset, ParseInterval(text::Trim(value.substr(8), " '")));
    if (offset.months == 0 && offset.days == 0) zone = fixed(static_cast<double>(offset.micros / kMicrosPerSecond));
  } else {
    zone = FindZone(value);
  }
  if (zone) return zone;
  return InvalidSetting("TimeZone", value, FromStatus(UnknownZone(value)).hint);
}

}  // namespace

std::string EncodeSession(const SettingTexts& texts, StartTimes start) {
  return texts.time_zone + '\n' + texts.date_style + '\n' + texts.interval_style + '\n' + std::to_string(start.transaction_us) +
         '\n' + std::to_string(start.statement_us);
}

SettingTexts DecodeSession(std::string_view encoded, StartTimes* start) {
  const auto line = [&encoded] {
    const std::string_view taken = TakeWhile(&encoded, [](char c) { return c != '\n'; });
    Take(&encoded, '\n');
    return std::string(taken);
  };
  SettingTexts texts{line()};
  if (!encoded.empty()) texts = {texts.time_zone, line(), line()};
  *start = {NumberOf(line()), NumberOf(line())};
  return texts;
}

Result<Settings> Settings::Parse(const SettingTexts& texts) {
  Settings settings;
  TUSK_ASSIGN(settings.zone.zone, ParseZoneSetting(texts.time_zone));
  TUSK_ASSIGN(settings.date_style, ParseDateStyle(texts.date_style));
  TUSK_ASSIGN(settings.interval_style, ParseIntervalStyle(texts.interval_style));
  return settings;
}

Result<DateStyle> ParseDateStyle(std::string_view value, DateStyle current) {
  std::optional<DateStyle::Format> format;
  std::optional<DateStyle::Order> order;
  for (std::string_view rest = value; !rest.empty();) {
    const size_t comma = std::min(rest.find(','), rest.size());
    std::string word = text::ToLower(text::Trim(rest.substr(0, comma), " \t\""));
    rest.remove_prefix(std::min(comma + 1, rest.size()));
    if (word.starts_with("euro")) word = "dmy";
    if (word.starts_with("noneuro") || word == "us") word = "mdy";
    if (word.starts_with("postgres")) word = "postgres";
    const auto its_format = EnumNamed<DateStyle::Format>(kFormatNames, word);
    const auto its_order = EnumNamed<DateStyle::Order>(kOrderNames, word);
    if (word == "default") {
      current = {};
    } else if (its_format && format.value_or(*its_format) == *its_format) {
      format = its_format;
    } else if (its_order && order.value_or(*its_order) == *its_order) {
      order = its_order;
    } else {
      return InvalidSetting("DateStyle", value,
                            "Give at most one of ISO, SQL, Postgres and German, and one of MDY, DMY and YMD.");
    }
  }
  if (format == DateStyle::Format::kGerman) current.order = DateStyle::Order::kDmy;
  return DateStyle{format.value_or(current.format), order.value_or(current.order)};
}

std::string DateStyleText(DateStyle style) {
  return std::string(kFormatNames[static_cast<size_t>(style.format)]) + ", " +
         std::string(kOrderNames[static_cast<size_t>(style.order)]);
}

Result<std::string> CanonicalSetting(std::string_view name, std::string_view value, std::string_view current) {
  if (name == "timezone") {
    TUSK_ASSIGN(const ZonePtr zone, ParseZoneSetting(value));
    return zone->name();
  }
  if (name == "datestyle") {
    const Result<DateStyle> before = ParseDateStyle(current);
    TUSK_ASSIGN(const DateStyle style, ParseDateStyle(value, before.ok() ? *before : DateStyle()));
    return DateStyleText(style);
  }
  TUSK_TRY(ParseIntervalStyle(value));
  return text::ToLower(value);
}

}  // namespace tusk::sql::times
