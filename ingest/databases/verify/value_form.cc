#include "ingest/databases/verify/value_form.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "common/text/ascii.h"
#include "ingest/databases/drivers/rows.h"

namespace tusk::databases {
namespace {

std::string_view WithoutFractionZeros(std::string_view value) {
  const size_t point = value.rfind('.');
  if (point == value.npos || !std::ranges::all_of(value.substr(point + 1), text::IsDigit)) return value;
  const size_t last = value.find_last_not_of('0');
  return value.substr(0, last == point ? point : last + 1);
}

void AppendCanonicalDecimal(std::string_view value, std::string& out) {
  const bool is_negative = value.starts_with('-');
  std::string_view digits = WithoutFractionZeros(value.substr(is_negative ? 1 : 0));
  // MySQL's ZEROFILL writes leading zeros.
  while (digits.size() > 1 && digits[0] == '0' && text::IsDigit(digits[1])) digits.remove_prefix(1);
  if (is_negative && digits != "0") out += '-';
  out += digits;
}

// A float is widened, so that it equals a double only if no digit was lost.
template <class Float>
void AppendCanonicalFloat(std::string_view value, std::string& out) {
  Float number = 0;
  const auto [end, error] = std::from_chars(value.begin(), value.end(), number);
  if (error != std::errc() || end != value.end()) {
    out += value;
    return;
  }
  std::array<char, 32> text{};
  out.append(text.data(), std::to_chars(text.begin(), text.end(), static_cast<double>(number)).ptr);
}

}  // namespace

ValueForm ValueFormOf(const std::string& type) {
  const std::string base = BaseType(type);
  if (type.ends_with("[]")) return base == "numeric" ? ValueForm::kDecimalArray : ValueForm::kExact;
  if (base == "numeric" || IsIntegerType(base)) return ValueForm::kDecimal;
  if (base == "real") return ValueForm::kReal;
  if (base == "double precision") return ValueForm::kDouble;
  return base.starts_with("time") || base == "interval" ? ValueForm::kTime : ValueForm::kExact;
}

void AppendCanonicalValue(ValueForm form, std::string_view value, std::string& out) {
  switch (form) {
    case ValueForm::kExact: out += value; break;
    case ValueForm::kDecimal: AppendCanonicalDecimal(value, out); break;
    case ValueForm::kReal: AppendCanonicalFloat<float>(value, out); break;
    case ValueForm::kDouble: AppendCanonicalFloat<double>(value, out); break;
    case ValueForm::kTime: out += WithoutFractionZeros(value.substr(0, value.size() - (value.ends_with("+00") ? 3 : 0))); break;
    case ValueForm::kDecimalArray:
      for (size_t end = value.find_first_of("{,}"); end != value.npos; end = value.find_first_of("{,}")) {
        AppendCanonicalDecimal(value.substr(0, end), out);
        out += value[end];
        value.remove_prefix(end + 1);
      }
      out += value;
      break;
  }
}

}  // namespace tusk::databases
