// Hive's conversions and functions of numbers. nullopt is NULL.
//
// Errors: SQL errors.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/values/types/numeric.h"

namespace tusk::sql::hive {

// These read a text as CAST does. An integer may have a fraction, which is cut.
std::optional<int64_t> ParseInteger(std::string_view text);
std::optional<double> ParseDouble(std::string_view text);
std::optional<types::Numeric> ParseDecimal(std::string_view text);

// These narrow to a signed integer of 8, 16, 32 or 64 bits as Java does: an integer loses its high bits, and a double saturates.
int64_t WrapInteger(int64_t value, int64_t bits);
int64_t TruncateDouble(double value, int64_t bits);
int64_t ShiftInteger(int64_t value, int64_t places, int64_t bits, bool to_left);

// Applies one of + - * / %. Returns NULL after a division by zero, or if the result has more than 38 digits at this scale.
std::optional<types::Int128> ComputeDecimal(const types::Numeric& left, char operation, const types::Numeric& right, int scale);

// `function` is round, bround or trunc. A double is rounded as the shortest decimal text that identifies it.
types::Numeric RoundDecimal(const types::Numeric& value, int64_t digits, std::string_view function);
double RoundDouble(double value, int64_t digits, std::string_view function);

// Applies a function such as ln or asin. Returns NULL for an argument outside of its domain.
std::optional<double> ApplyMathFunction(std::string_view function, double value);

// These are conv, format_number and printf. The arguments of printf are texts, which %d and %f read again.
std::optional<std::string> ConvertBase(std::string_view digits, int64_t from, int64_t to);
std::optional<std::string> FormatNumber(std::string_view decimal, int64_t digits);
std::optional<std::string> FormatNumber(double value, int64_t digits);
Result<std::string> FormatArguments(std::string_view format, const std::vector<std::optional<std::string_view>>& arguments);

}  // namespace tusk::sql::hive
