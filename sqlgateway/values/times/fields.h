// The functions extract, date_part and date_trunc.
//
// Errors: 0A000 for a unit that the type does not have, as in PostgreSQL.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "sqlgateway/values/times/abbreviations.h"
#include "sqlgateway/values/times/units.h"
#include "sqlgateway/values/times/values.h"

namespace tusk::sql::times {

// A unit, with the spelling that an error shows.
struct Field {
  // Returns 22023 for an unknown name. The result points into `name`.
  static Result<Field> Named(std::string_view name);
  Unit unit = Unit::kDay;
  std::string_view name{};
};

// extract returns `digits` divided by ten to the power of `scale`, and date_part returns `approximate`.
struct FieldValue {
  Wide digits = 0;
  int scale = 0;
  double approximate = 0;  // For an infinite value, this is infinite too, or NaN if the result is NULL.
  std::string ToText() const;
};

Result<FieldValue> Extract(const Field& field, Date value, const ZoneReference& zone);
Result<FieldValue> Extract(const Field& field, Time value, const ZoneReference& zone);
Result<FieldValue> Extract(const Field& field, TimeTz value, const ZoneReference& zone);
Result<FieldValue> Extract(const Field& field, Timestamp value, const ZoneReference& zone);
Result<FieldValue> Extract(const Field& field, TimestampTz value, const ZoneReference& zone);
Result<FieldValue> Extract(const Field& field, Interval value, const ZoneReference& zone);

Result<Timestamp> Truncate(const Field& field, Timestamp value, const ZoneReference& zone);
// Units below a day keep the value's offset, so the hour that is repeated when clocks go back remains two hours.
Result<TimestampTz> Truncate(const Field& field, TimestampTz value, const ZoneReference& zone);
Result<Interval> Truncate(const Field& field, Interval value, const ZoneReference& zone);

}  // namespace tusk::sql::times
