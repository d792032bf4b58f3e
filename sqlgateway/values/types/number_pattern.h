// The template patterns of to_char and to_number for numbers (PostgreSQL's manual, section 9.8), in the locale C.
//
// Errors: PostgreSQL's, with their SQLSTATE. Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/values/types/numeric.h"

namespace tusk::sql::types {

struct NumberPattern {
  enum class Symbol {
    kLiteral,     // one character of other text
    kDigit,       // 9
    kZero,        // 0
    kPoint,       // . or D
    kComma,       // , or G
    kCurrency,    // L
    kMinus,       // MI
    kPlus,        // PL
    kSignHere,    // SG
    kRoman,       // RN
    kOrdinal,     // TH
    kSign,        // S
    kBrackets,    // PR
    kShift,       // V
    kScientific,  // EEEE
    kFill,        // FM
    kBlank,       // B
    kIgnored,     // C and SP
  };
  struct Element {
    Symbol symbol{};
    std::string_view text{};  // as written
  };

  bool Has(Symbol symbol) const { return (symbols >> static_cast<int>(symbol) & 1) != 0; }

  std::vector<Element> elements{};
  unsigned symbols = 0;                                    // a bit for each symbol that occurs
  int whole_digits = 0, decimals = 0, shifted_digits = 0;  // before the point, after it, and after V
  int first_zero = -1;                                     // the index of the first 0 among the whole digits
  int digits_to_last_zero = 0;
  bool is_sign_trailing = false;  // whether S follows the digits
};

// The result refers to the text.
Result<NumberPattern> ParseNumberPattern(std::string_view text);

Result<std::string> FormatNumeric(const Numeric& value, const NumberPattern& pattern);
// `guaranteed_digits` is 6 for real and 15 for double precision. Decimals beyond them are left out.
Result<std::string> FormatFloat(double value, int guaranteed_digits, const NumberPattern& pattern);
// An empty pattern gives NULL.
Result<std::optional<Numeric>> ReadFormattedNumber(std::string_view text, const NumberPattern& pattern);

}  // namespace tusk::sql::types
