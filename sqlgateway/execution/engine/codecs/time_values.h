// Connects the library sqlgateway/values/times to the engine: its values in vectors, and its settings in a connection.
//
// Thread: the settings change only between queries, and any thread of a query may read them.
#pragma once

#include <string>
#include <type_traits>

#include <duckdb/main/connection.hpp>
#include "sqlgateway/values/times/settings.h"
#include "sqlgateway/values/times/values.h"

namespace tusk::sql::engine {

// Takes the result of times::EncodeSession. Returns whether a setting has changed, which outdates cached plans.
Result<bool> UseTimeSettings(duckdb::Connection& connection, const std::string& encoded);
// Without a client, these are the defaults.
const times::Settings& TimeSettingsOf(duckdb::ClientContext* client);
times::TimestampTz StatementTimeOf(duckdb::ClientContext& client);

inline times::Date FromEngine(duckdb::date_t value) { return {value.days}; }
inline times::Time FromEngine(duckdb::dtime_t value) { return {value.value}; }
inline times::TimeTz FromEngine(duckdb::dtime_tz_t value) { return {value.time().value, value.offset()}; }
inline times::Timestamp FromEngine(duckdb::timestamp_t value) { return {value.value}; }
inline times::TimestampTz FromEngine(duckdb::timestamp_tz_t value) { return {value.value}; }
inline times::Interval FromEngine(duckdb::interval_t value) { return {value.months, value.days, value.micros}; }

inline duckdb::date_t ToEngine(times::Date value) { return duckdb::date_t(value.days); }
inline duckdb::dtime_t ToEngine(times::Time value) { return duckdb::dtime_t(value.micros); }
inline duckdb::dtime_tz_t ToEngine(times::TimeTz value) { return {duckdb::dtime_t(value.micros), value.offset_s}; }
inline duckdb::timestamp_t ToEngine(times::Timestamp value) { return duckdb::timestamp_t(value.micros); }
inline duckdb::timestamp_tz_t ToEngine(times::TimestampTz value) { return duckdb::timestamp_tz_t(value.micros); }
inline duckdb::interval_t ToEngine(times::Interval value) { return {value.months, value.days, value.micros}; }

// Returns the engine's type for a value of sqlgateway/values/times, a number or a string.
template <class T>
duckdb::LogicalType TimeEngineType() {
  using Id = duckdb::LogicalTypeId;
  return std::is_same_v<T, times::Date>          ? Id::DATE
         : std::is_same_v<T, times::Time>        ? Id::TIME
         : std::is_same_v<T, times::TimeTz>      ? Id::TIME_TZ
         : std::is_same_v<T, times::Timestamp>   ? Id::TIMESTAMP
         : std::is_same_v<T, times::TimestampTz> ? Id::TIMESTAMP_TZ
         : std::is_same_v<T, times::Interval>    ? Id::INTERVAL
         : std::is_same_v<T, int32_t>            ? Id::INTEGER
         : std::is_same_v<T, int64_t>            ? Id::BIGINT
         : std::is_same_v<T, double>             ? Id::DOUBLE
         : std::is_same_v<T, bool>               ? Id::BOOLEAN
                                                 : Id::VARCHAR;
}

}  // namespace tusk::sql::engine
