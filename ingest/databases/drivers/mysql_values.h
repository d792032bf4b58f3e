// Converts between the texts of MySQL's protocol and PostgreSQL's text forms.
//
// Thread: pure functions.
#pragma once

#include "ingest/databases/drivers/rows.h"

namespace tusk::databases {

enum class MysqlConversion { kNone, kNumber, kFloat, kBytes, kDate, kTimestamp, kTimestampInUtc, kTime };

MysqlConversion ChooseMysqlConversion(const Column& column);
// Returns what to select for a column, whose name is given quoted, so that no digit is lost.
std::string MysqlExpression(const Column& column, const std::string& name);
// The result points into `value` or `buffer`. It is NULL for a date with a zero month or day.
Field ConvertMysqlValue(MysqlConversion conversion, std::string_view value, std::string& buffer);

}  // namespace tusk::databases
