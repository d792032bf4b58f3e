// Writes dates, times and intervals as PostgreSQL 15 does, in each DateStyle and IntervalStyle.
//
// Thread: pure functions.
#pragma once

#include <string>

#include "sqlgateway/values/times/settings.h"
#include "sqlgateway/values/times/values.h"

namespace tusk::sql::times {

void AppendText(Date value, const Settings& settings, std::string* out);
void AppendText(Time value, const Settings& settings, std::string* out);
void AppendText(TimeTz value, const Settings& settings, std::string* out);
void AppendText(Timestamp value, const Settings& settings, std::string* out);
void AppendText(TimestampTz value, const Settings& settings, std::string* out);
void AppendText(Interval value, const Settings& settings, std::string* out);

// These write the form of XML Schema, which JSON has regardless of DateStyle: 2026-05-01T12:30:00+02:00.
void AppendXsd(Date value, std::string* out);
void AppendXsd(Timestamp value, std::string* out);
void AppendXsd(TimestampTz value, const ZoneReference& zone, std::string* out);

// Pads the magnitude with zeros to this number of digits, after a minus sign if the number is negative.
void AppendPadded(int64_t number, size_t digits, std::string* out);
// Writes the magnitude as seconds, with as many decimals as it needs.
void AppendSeconds(int64_t micros, size_t digits, std::string* out);
// Writes the magnitude as hours, minutes and seconds.
void AppendClock(int64_t micros, size_t hour_digits, std::string* out);

}  // namespace tusk::sql::times
