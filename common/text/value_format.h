// How the numbers and dates of a column are written, and their conversion to the forms that SQL reads.
// A value that has two meanings, or that contradicts the spelling of its column, is an error and never a guess.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::text {

// What the type of a column means for its spelling. Only numbers and dates, which include timestamps, are ever rewritten.
enum class ValueKind : uint8_t { kText, kNumber, kDate, kOther };

enum class DecimalMark : uint8_t {
  kUnknown,       // Each value must be unambiguous.
  kAssumedPoint,  // 1.500 is a fraction, as programs write it, but nothing shows that the comma in 1,500 groups digits.
  kPoint,         // 1,234.5
  kComma,         // 1.234,5
};

enum class DateOrder : uint8_t { kUnknown, kDayFirst, kMonthFirst };

struct Spelling {
  DecimalMark decimal_mark = DecimalMark::kUnknown;
  DateOrder date_order = DateOrder::kUnknown;
  // The column writes its numbers without signs, so the plus of +4912345 may be that of a telephone number.
  bool is_unsigned = false;
  bool operator==(const Spelling&) const = default;
};

// The ends of error messages, which tell the user how to state a spelling.
struct SpellingAdvice {
  std::string_view decimal_mark, date_order, two_digit_year;
};

// These return the spelling that a value proves, or kUnknown if it fits both spellings or neither.
DecimalMark ProvenDecimalMark(std::string_view value);
DateOrder ProvenDateOrder(std::string_view value);

// These take a trimmed value, and return it as SQL reads it. The result points into `value` or `buffer`. Text that is not a number
// or date of any known spelling is returned unchanged, for the input function of the column's type to judge.
// Errors: kInvalidArgument, with the value and the advice.
Result<std::string_view> RespellNumber(std::string_view value, DecimalMark mark, const SpellingAdvice& advice,
                                       std::string* buffer);
Result<std::string_view> RespellDate(std::string_view value, DateOrder order, const SpellingAdvice& advice, std::string* buffer);

// Returns the number without an exponent such as E-03 at its end.
std::string_view WithoutExponent(std::string_view number);

// Whether the text is a number or a date in any spelling, and therefore not the name of a column.
bool IsNumberOrDate(std::string_view text);

// Quotes the beginning of a value for a message.
std::string QuoteValue(std::string_view value);

}  // namespace tusk::text
