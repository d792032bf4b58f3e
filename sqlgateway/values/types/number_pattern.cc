#include "sqlgateway/values/types/number_pattern.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/types/number_text.h"
#include "sqlgateway/values/types/numeric_math.h"

namespace tusk::sql::types {
namespace {

using PatternSymbol = NumberPattern::Symbol;

// Of two keywords that begin alike, the longer comes first.
constexpr std::pair<std::string_view, PatternSymbol> kNumberKeywords[] = {
    {"9", PatternSymbol::kDigit},     {"0", PatternSymbol::kZero},     {".", PatternSymbol::kPoint},
    {"D", PatternSymbol::kPoint},     {",", PatternSymbol::kComma},    {"G", PatternSymbol::kComma},
    {"L", PatternSymbol::kCurrency},  {"MI", PatternSymbol::kMinus},   {"PL", PatternSymbol::kPlus},
    {"SG", PatternSymbol::kSignHere}, {"SP", PatternSymbol::kIgnored}, {"S", PatternSymbol::kSign},
    {"RN", PatternSymbol::kRoman},    {"TH", PatternSymbol::kOrdinal}, {"PR", PatternSymbol::kBrackets},
    {"V", PatternSymbol::kShift},     {"FM", PatternSymbol::kFill},    {"EEEE", PatternSymbol::kScientific},
    {"B", PatternSymbol::kBlank},     {"C", PatternSymbol::kIgnored}};

// Removes and returns the first character of UTF-8 text.
std::string_view TakePatternCharacter(std::string_view* text) {
  size_t size = std::min<size_t>(1, text->size());
  while (size < text->size() && ((*text)[size] & 0xC0) == 0x80) ++size;
  const std::string_view character = text->substr(0, size);
  text->remove_prefix(size);
  return character;
}

// Returns why the symbol may not follow those in the pattern, or null.
const char* ConflictOfSymbol(PatternSymbol next, const NumberPattern& pattern) {
  using enum NumberPattern::Symbol;
  const bool has_placed_sign = pattern.Has(kMinus) || pattern.Has(kPlus) || pattern.Has(kSignHere);
  if (pattern.Has(kScientific))
    return next == kScientific ? R"(cannot use "EEEE" twice)" : R"("EEEE" must be the last pattern used)";
  if (next == kDigit && pattern.Has(kBrackets)) return R"("9" must be ahead of "PR")";
  if (next == kZero && pattern.Has(kBrackets)) return R"("0" must be ahead of "PR")";
  if (next == kPoint && pattern.Has(kPoint)) return "multiple decimal points";
  if ((next == kPoint && pattern.Has(kShift)) || (next == kShift && pattern.Has(kPoint)))
    return R"(cannot use "V" and decimal point together)";
  if (next == kSign && pattern.Has(kSign)) return R"(cannot use "S" twice)";
  if (next == kSign && (has_placed_sign || pattern.Has(kBrackets))) return R"(cannot use "S" and "PL"/"MI"/"SG"/"PR" together)";
  if (next == kMinus && pattern.Has(kSign)) return R"(cannot use "S" and "MI" together)";
  if (next == kPlus && pattern.Has(kSign)) return R"(cannot use "S" and "PL" together)";
  if (next == kSignHere && pattern.Has(kSign)) return R"(cannot use "S" and "SG" together)";
  if (next == kBrackets && (has_placed_sign || pattern.Has(kSign))) return R"(cannot use "PR" and "S"/"PL"/"MI"/"SG" together)";
  if (next == kScientific && (has_placed_sign || pattern.Has(kSign) || pattern.Has(kBrackets) || pattern.Has(kFill) ||
                              pattern.Has(kBlank) || pattern.Has(kRoman) || pattern.Has(kShift))) {
    return R"("EEEE" is incompatible with other formats)";
  }
  return nullptr;
}

void CountPatternDigit(PatternSymbol symbol, NumberPattern* pattern) {
  const bool is_zero = symbol == PatternSymbol::kZero;
  if (pattern->Has(PatternSymbol::kPoint)) {
    ++pattern->decimals;
  } else if (pattern->Has(PatternSymbol::kShift) && !is_zero) {
    ++pattern->shifted_digits;
  } else {
    if (is_zero && pattern->first_zero < 0) pattern->first_zero = pattern->whole_digits;
    ++pattern->whole_digits;
    pattern->is_sign_trailing = false;
  }
  if (is_zero) pattern->digits_to_last_zero = pattern->whole_digits + pattern->decimals;
}

// Collects the sign and the digits of a number from a text, one element of the pattern at a time.
class FormattedNumberReader {
 public:
  FormattedNumberReader(std::string_view text, const NumberPattern& pattern) : rest_(text), pattern_(pattern) {}

  // Returns the number in the form that ParseNumeric reads.
  std::string Read() {
    using enum NumberPattern::Symbol;
    for (const NumberPattern::Element& element : pattern_.elements) {
      if (rest_.empty()) break;
      switch (element.symbol) {
        case kDigit:
        case kZero:
        case kPoint: ReadPosition(element.symbol); break;
        case kLiteral: TakePatternCharacter(&rest_); break;
        case kComma:
          if (!pattern_.Has(kFill) && rest_.starts_with(',')) rest_.remove_prefix(1);
          break;
        case kCurrency: SkipDecoration(); break;
        case kOrdinal:
          for (int i = 0; i < 2 && sign_ != '-' && !pattern_.Has(kPoint); ++i) SkipDecoration();
          break;
        case kMinus:
        case kPlus:
        case kSignHere:
          if (!TakeSign(element.symbol == kMinus ? "-" : element.symbol == kPlus ? "+" : "+-")) SkipDecoration();
          break;
        default: break;
      }
    }
    if (digits_.ends_with('.')) digits_.pop_back();
    return sign_ + digits_;
  }

 private:
  bool TakeSign(std::string_view signs) {
    if (rest_.empty() || signs.find(rest_[0]) == signs.npos) return false;
    sign_ = rest_[0] == '+' ? '+' : '-';
    rest_.remove_prefix(1);
    return true;
  }

  // Skips a character that cannot be part of a number.
  void SkipDecoration() {
    if (rest_.find_first_of("0123456789.,+-") != 0) TakePatternCharacter(&rest_);
  }

  // A position takes one character, whatever it is, and also a space and a sign before it.
  void ReadPosition(PatternSymbol symbol) {
    using enum NumberPattern::Symbol;
    if (rest_.starts_with(' ')) rest_.remove_prefix(1);
    if (sign_ == ' ' && symbol != kPoint && !has_digit_) TakeSign(pattern_.Has(kBrackets) ? "+-<" : "+-");
    if (rest_.empty()) return;
    const char character = rest_[0];
    const bool is_digit = text::IsDigit(character), is_point = character == '.' && pattern_.Has(kPoint) && !has_point_;
    if (!is_digit && !is_point) {
      const bool has_placed_sign = pattern_.Has(kMinus) || pattern_.Has(kPlus) || pattern_.Has(kSignHere);
      if (sign_ != ' ' || !has_digit_ || !has_placed_sign || !TakeSign("+-")) rest_.remove_prefix(1);
      return;
    }
    rest_.remove_prefix(1);
    if (is_digit && has_point_ && decimals_ == pattern_.decimals) return;
    digits_ += character;
    decimals_ += has_point_ ? 1 : 0;
    has_point_ |= is_point;
    has_digit_ |= is_digit;
    if (sign_ == ' ' && has_digit_ && pattern_.Has(kSign)) TakeSign("+-");
  }

  std::string_view rest_;
  const NumberPattern& pattern_;
  char sign_ = ' ';
  std::string digits_;
  bool has_digit_ = false, has_point_ = false;
  int decimals_ = 0;
};

}  // namespace

Result<NumberPattern> ParseNumberPattern(std::string_view text) {
  NumberPattern pattern;
  bool is_quoted = false;
  while (!text.empty()) {
    if (text.starts_with('"')) {
      is_quoted = !is_quoted;
      text.remove_prefix(1);
      continue;
    }
    const auto* keyword = std::ranges::find_if(kNumberKeywords, [&](const auto& entry) {
      return !is_quoted && (text.starts_with(entry.first) || text.starts_with(text::ToLower(entry.first)));
    });
    if (keyword == std::end(kNumberKeywords)) {
      if (text.size() > 1 && text[0] == '\\' && (is_quoted || text[1] == '"')) text.remove_prefix(1);
      pattern.elements.push_back({PatternSymbol::kLiteral, TakePatternCharacter(&text)});
      continue;
    }
    const PatternSymbol symbol = keyword->second;
    if (const char* conflict = ConflictOfSymbol(symbol, pattern)) return Refuse(sqlstate::kSyntaxError, conflict);
    if (symbol == PatternSymbol::kDigit || symbol == PatternSymbol::kZero) CountPatternDigit(symbol, &pattern);
    if (symbol == PatternSymbol::kSign) pattern.is_sign_trailing = true;
    pattern.symbols |= 1u << static_cast<int>(symbol);
    pattern.elements.push_back({symbol, text.substr(0, keyword->first.size())});
    text.remove_prefix(keyword->first.size());
  }
  return pattern;
}

Result<std::optional<Numeric>> ReadFormattedNumber(std::string_view text, const NumberPattern& pattern) {
  if (pattern.elements.empty()) return std::optional<Numeric>();
  if (pattern.Has(PatternSymbol::kScientific)) return Refuse(sqlstate::kNotSupported, R"("EEEE" not supported for input)");
  if (pattern.Has(PatternSymbol::kRoman)) return Refuse(sqlstate::kNotSupported, R"("RN" not supported for input)");
  TUSK_ASSIGN(const Numeric read, ParseNumeric(FormattedNumberReader(text, pattern).Read()));
  TUSK_ASSIGN(const Numeric number, FitNumeric(read, pattern.whole_digits + pattern.shifted_digits + read.scale(), read.scale()));
  if (!pattern.Has(PatternSymbol::kShift)) return std::optional(number);
  TUSK_ASSIGN(const Numeric factor, Power(Numeric(10), Numeric(-pattern.shifted_digits)));
  return std::optional(Multiply(number, factor));
}

}  // namespace tusk::sql::types
