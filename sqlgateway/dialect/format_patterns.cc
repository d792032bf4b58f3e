#include "sqlgateway/dialect/format_patterns.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <vector>

#include "common/text/ascii.h"
#include "sqlgateway/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

struct DateField {
  std::string_view name;
  std::string_view code;        // strftime's
  std::string_view short_code;  // without leading zeros, behind FM
  bool is_word = false;         // written as the field's name is: MONTH, Month, month
  int width = 0;                // padded to this many characters, but not behind FM
  std::string_view call{};      // where strftime has no code
};
// Longer names first: MONTH is no MON.
constexpr auto kDateFields = std::to_array<DateField>({
    {"month", "%B", "%B", true, 9},
    {"yyyy", "%Y", "%Y"},
    {"iyyy", "%G", "%G"},
    {"hh24", "%H", "%-H"},
    {"hh12", "%I", "%-I"},
    {"mon", "%b", "%b", true},
    {"day", "%A", "%A", true, 9},
    {"ddd", "%j", "%-j"},
    {"dy", "%a", "%a", true},
    {"dd", "%d", "%-d"},
    {"mm", "%m", "%-m"},
    {"mi", "%M", "%-M"},
    {"ms", "%g", "%g"},
    {"hh", "%I", "%-I"},
    {"ss", "%S", "%-S"},
    {"us", "%f", "%f"},
    {"yy", "%y", "%y"},
    {"iw", "%V", "%V"},
    {"id", "%u", "%u"},
    {"ww", "", "", false, 0, "printf('%02d', (dayofyear($1) - 1) // 7 + 1)"},
    {"am", "%p", "%p", true},
    {"pm", "%p", "%p", true},
    {"of", "%z", "%z"},
    {"d", "", "", false, 0, "CAST(dayofweek($1) + 1 AS VARCHAR)"},
    {"w", "", "", false, 0, "CAST((day($1) - 1) // 7 + 1 AS VARCHAR)"},
    {"q", "", "", false, 0, "CAST(quarter($1) AS VARCHAR)"},
});
// Known to PostgreSQL, and to nobody here.
constexpr auto kOtherFields =
    std::to_array<std::string_view>({"ssss", "y,yyy", "yyy",  "iyy", "iddd", "cc", "rm", "tz", "tzh", "tzm", "a.m.",
                                     "p.m.", "b.c.",  "a.d.", "bc",  "ad",   "ff", "j",  "y",  "i",   "th"});

struct DatePiece {
  const DateField* field = nullptr;  // else literal
  std::string_view written{};
  bool fill = true;
};

std::optional<std::vector<DatePiece>> DatePieces(std::string_view format) {
  std::vector<DatePiece> pieces;
  while (!format.empty()) {
    const bool fill = !text::StartsWithIgnoreCase(format, "fm");
    if (!fill) format.remove_prefix(2);
    if (format.starts_with('"')) {
      const size_t end = std::min(format.find('"', 1), format.size());
      pieces.push_back({nullptr, format.substr(1, end - 1)});
      format.remove_prefix(std::min(end + 1, format.size()));
      continue;
    }
    const auto field = std::find_if(kDateFields.begin(), kDateFields.end(),
                                    [&](const DateField& known) { return text::StartsWithIgnoreCase(format, known.name); });
    const auto other = std::find_if(kOtherFields.begin(), kOtherFields.end(),
                                    [&](std::string_view known) { return text::StartsWithIgnoreCase(format, known); });
    if (other != kOtherFields.end() && (field == kDateFields.end() || field->name.size() < other->size())) return std::nullopt;
    if (field != kDateFields.end()) {
      pieces.push_back({&*field, format.substr(0, field->name.size()), fill});
      format.remove_prefix(field->name.size());
      if (text::StartsWithIgnoreCase(format, "th")) return std::nullopt;
    } else if (!format.empty()) {
      pieces.push_back({nullptr, format.substr(0, 1)});
      format.remove_prefix(1);
    }
  }
  return pieces;
}

void AppendLiteral(std::string_view text, std::string* code) {
  for (const char c : text) code->append(c == '%' ? 2 : 1, c);
}

}  // namespace

std::optional<std::string> DateToChar(std::string_view format) {
  const auto pieces = DatePieces(format);
  if (!pieces) return std::nullopt;
  std::string expression, code;
  const auto add = [&expression](const std::string& part) { expression += (expression.empty() ? "" : " || ") + part; };
  const auto flush = [&] {
    if (!code.empty()) add("strftime($1, " + QuotedInPattern(code) + ")");
    code.clear();
  };
  for (const DatePiece& piece : *pieces) {
    if (piece.field == nullptr) {
      AppendLiteral(piece.written, &code);
      continue;
    }
    const DateField& field = *piece.field;
    const bool lower = std::islower(static_cast<unsigned char>(piece.written[0])) != 0;
    // Month is as strftime writes it; MONTH and month are not. AM is, whatever its case says in the middle.
    const bool upper =
        !lower && std::isupper(static_cast<unsigned char>(piece.written[1 % piece.written.size()])) != 0 && field.code != "%p";
    if (field.code.empty()) {
      flush();
      add(std::string(field.call));
    } else if (field.is_word && (lower || upper || (field.width > 0 && piece.fill))) {
      flush();
      std::string word = "strftime($1, '" + std::string(field.code) + "')";
      if (lower || upper) word = (lower ? "lower(" : "upper(") + word + ")";
      if (field.width > 0 && piece.fill) word = "rpad(" + word + ", " + std::to_string(field.width) + ", ' ')";
      add(word);
    } else {
      code += piece.fill ? field.code : field.short_code;
    }
  }
  flush();
  return expression.empty() ? "''" : expression;
}

std::optional<std::string> DateReadFormat(std::string_view format) {
  const auto pieces = DatePieces(format);
  if (!pieces) return std::nullopt;
  std::string code;
  for (const DatePiece& piece : *pieces) {
    if (piece.field == nullptr) {
      AppendLiteral(piece.written, &code);
    } else if (piece.field->code.empty()) {
      return std::nullopt;
    } else {
      code += piece.field->code;
    }
  }
  return code;
}

bool IsNumberFormat(std::string_view format) { return format.find_first_of("90") != std::string_view::npos; }

std::optional<std::string> NumberToChar(std::string_view format) {
  const bool fill = !text::StartsWithIgnoreCase(format, "fm");
  if (!fill) format.remove_prefix(2);
  int digits = 0, min_digits = 0, decimals = 0, min_decimals = 0, separators = 0;
  bool point = false;
  for (const char c : format) {
    if (c == '.' || c == 'D' || c == 'd') {
      if (point) return std::nullopt;
      point = true;
    } else if ((c == ',' || c == 'G' || c == 'g') && !point) {
      ++separators;
    } else if (c != '9' && c != '0') {
      return std::nullopt;
    } else if (point) {
      ++decimals;
      if (c == '0') min_decimals = decimals;
    } else {
      ++digits;
      // From the first zero on, all digits are written.
      if (c == '0' || min_digits > 0) ++min_digits;
    }
  }
  const auto argument = [](int number) { return ", " + std::to_string(number); };
  return "pgc.number_to_char($1" + argument(digits) + argument(min_digits) + argument(decimals) + argument(min_decimals) +
         argument(separators) + (point ? ", true" : ", false") + (fill ? ", true)" : ", false)");
}

}  // namespace tusk::sql::dialect
