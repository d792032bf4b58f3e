// The settings TimeZone, DateStyle and IntervalStyle, and the times at which a transaction and a statement began.
//
// Errors: 22023 for an invalid value.
// Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/times/abbreviations.h"
#include "sqlgateway/values/times/zone_database.h"

namespace tusk::sql::times {

struct DateStyle {
  enum class Format { kIso, kSql, kPostgres, kGerman };
  enum class Order { kMdy, kDmy, kYmd };
  Format format = Format::kIso;
  Order order = Order::kMdy;
  bool operator==(const DateStyle&) const = default;
};

enum class IntervalStyle { kPostgres, kPostgresVerbose, kSqlStandard, kIso8601 };

// The form in which a session hands its settings to the engine and to the tasks of a job.
struct SettingTexts {
  std::string time_zone = "UTC", date_style = "ISO, MDY", interval_style = "postgres";
  bool operator==(const SettingTexts&) const = default;
};

// Microseconds since 1970. With 0, the engine takes the time at which each of its queries begins.
struct StartTimes {
  int64_t transaction_us = 0, statement_us = 0;
};

// Joins both into lines of text. The name of a zone alone is also valid, and leaves the rest at its defaults.
std::string EncodeSession(const SettingTexts& texts, StartTimes start);
SettingTexts DecodeSession(std::string_view encoded, StartTimes* start);

struct Settings {
  static Result<Settings> Parse(const SettingTexts& texts);

  ZoneReference zone{Utc()};
  DateStyle date_style{};
  IntervalStyle interval_style = IntervalStyle::kPostgres;
};

// A value that names only the format or only the order keeps the other part of `current`.
Result<DateStyle> ParseDateStyle(std::string_view value, DateStyle current = {});
std::string DateStyleText(DateStyle style);

// Checks a new value of "timezone", "datestyle" or "intervalstyle", and returns it as SHOW writes it.
Result<std::string> CanonicalSetting(std::string_view name, std::string_view value, std::string_view current);

}  // namespace tusk::sql::times
