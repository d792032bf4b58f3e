#include "sqlgateway/values/strings/quoting.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <cstdlib>
#include <limits>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_quoting.h"
#include "common/text/utf16.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

// Reads the specifiers of format(), which have the form %[position$][-][width]type, and takes their arguments.
class FormatWriter {
 public:
  FormatWriter(std::string_view format, std::span<const std::optional<std::string_view>> arguments)
      : rest_(format), arguments_(arguments) {}

  Result<std::string> Write() {
    for (size_t plain = 0; (plain = rest_.find('%')) != rest_.npos;) {
      out_.append(rest_.substr(0, plain));
      rest_.remove_prefix(plain + 1);
      if (Take('%')) {
        out_.push_back('%');
      } else {
        TUSK_TRY(WriteSpecifier());
      }
    }
    return out_ + std::string(rest_);
  }

 private:
  static Status Invalid(std::string message) { return Refuse(sqlstate::kInvalidParameter, std::move(message)); }

  bool Take(char c) {
    if (!rest_.starts_with(c)) return false;
    rest_.remove_prefix(1);
    return true;
  }

  // Returns -1 if no digit follows.
  Result<int32_t> TakeNumber() {
    int32_t number = -1;
    if (rest_.empty() || !text::IsDigit(rest_[0])) return number;
    const auto [end, error] = std::from_chars(rest_.data(), rest_.data() + rest_.size(), number);
    if (error != std::errc()) return Refuse(sqlstate::kNumberOutOfRange, "number is out of range");
    rest_.remove_prefix(static_cast<size_t>(end - rest_.data()));
    return number;
  }

  // Returns the argument at a position, or the one after the last that was used if the position is -1.
  Result<std::optional<std::string_view>> TakeArgument(int32_t position) {
    if (position == 0) return Invalid("format specifies argument 0, but arguments are numbered from 1");
    if (position > 0) next_ = static_cast<size_t>(position) - 1;
    if (next_ >= arguments_.size()) return Invalid("too few arguments for format()");
    return arguments_[next_++];
  }

  Result<int32_t> TakeIndirectWidth() {
    TUSK_ASSIGN(const int32_t position, TakeNumber());
    if (position >= 0 && !Take('$')) return Invalid("width argument position must be ended by \"$\"");
    TUSK_ASSIGN(const auto argument, TakeArgument(position));
    int32_t width = 0;
    if (!argument) return width;
    std::string_view digits = text::Trim(*argument);
    if (digits.starts_with('+')) digits.remove_prefix(1);
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), width);
    if (error == std::errc::result_out_of_range || width == std::numeric_limits<int32_t>::min())
      return Refuse(sqlstate::kNumberOutOfRange, "number is out of range");
    if (error != std::errc() || end != digits.data() + digits.size())
      return Refuse(sqlstate::kInvalidText, "invalid input syntax for type integer: " + QuoteForMessage(*argument));
    return width;
  }

  Status WriteSpecifier() {
    int32_t position = -1;
    bool is_left_aligned = false;
    TUSK_ASSIGN(int32_t width, TakeNumber());
    if (width < 0 || Take('$')) {
      position = width;
      while (Take('-')) is_left_aligned = true;
      const bool is_indirect = Take('*');
      TUSK_ASSIGN(width, is_indirect ? TakeIndirectWidth() : TakeNumber());
      if (!is_indirect) width = std::max(width, 0);
    }
    if (rest_.empty()) return Invalid("unterminated format() type specifier");
    const char type = rest_[0];
    if (type != 's' && type != 'I' && type != 'L')
      return Invalid("unrecognized format() type specifier " + QuoteForMessage(rest_.substr(0, PrefixBytes(rest_, 1))));
    rest_.remove_prefix(1);
    TUSK_ASSIGN(const auto argument, TakeArgument(position));
    if (type == 'I' && !argument) return Refuse("22004", "null values cannot be formatted as an SQL identifier");
    const std::string value = type == 's'   ? std::string(argument.value_or(""))
                              : type == 'I' ? text::QuoteSqlNameIfNeeded(*argument)
                              : argument    ? text::QuoteSqlString(*argument, text::SqlDialect::kPostgres)
                                            : "NULL";
    const auto wanted = static_cast<size_t>(std::abs(width));
    const size_t padding = wanted - std::min(wanted, CountCharacters(value));
    TUSK_TRY(CheckValueSize(out_.size() + value.size() + padding));
    if (is_left_aligned || width < 0) {
      out_.append(value).append(padding, ' ');
    } else {
      out_.append(padding, ' ').append(value);
    }
    return OkStatus();
  }

  std::string_view rest_;
  const std::span<const std::optional<std::string_view>> arguments_;
  size_t next_ = 0;
  std::string out_;
};

bool StartsUnquotedName(char c) {
  return c == '_' || static_cast<unsigned char>(c) >= 0x80 || (text::ToLower(c) >= 'a' && text::ToLower(c) <= 'z');
}

// Removes a quoted or an unquoted name from the start of the text. Returns the empty string if there is no valid name.
std::string TakeNamePart(std::string_view* rest) {
  std::string name;
  if (!rest->starts_with('"')) {
    size_t size = 0;
    while (size < rest->size() &&
           (StartsUnquotedName((*rest)[size]) || (size > 0 && (text::IsDigit((*rest)[size]) || (*rest)[size] == '$'))))
      ++size;
    name = text::ToLower(rest->substr(0, size));
    rest->remove_prefix(size);
    return name;
  }
  while (true) {
    const size_t end = rest->find('"', 1);
    if (end == rest->npos) return {};
    name.append(rest->substr(1, end - 1));
    rest->remove_prefix(end + 1);
    if (!rest->starts_with('"')) return name;
    name.push_back('"');
  }
}

}  // namespace

Result<std::string> Format(std::string_view format, std::span<const std::optional<std::string_view>> arguments) {
  return FormatWriter(format, arguments).Write();
}

Result<std::vector<std::string>> ParseIdentifier(std::string_view text, bool is_strict) {
  constexpr std::string_view kSpaces = " \t\n\r\f";
  std::vector<std::string> parts;
  for (std::string_view rest = text;; rest.remove_prefix(1)) {
    rest = text::Trim(rest, kSpaces);
    parts.push_back(TakeNamePart(&rest));
    if (parts.back().empty()) break;
    rest = text::Trim(rest, kSpaces);
    if (rest.starts_with('.')) continue;
    if (rest.empty() || !is_strict) return parts;
    break;
  }
  return Refuse(sqlstate::kInvalidParameter, "string is not a valid identifier: " + QuoteForMessage(text));
}

Result<std::string> Unistr(std::string_view text) {
  const auto broken_pair = [] { return Refuse(sqlstate::kSyntaxError, "invalid Unicode surrogate pair"); };
  std::string out;
  uint32_t high_surrogate = 0;
  while (!text.empty()) {
    if (text[0] != '\\' || text.starts_with("\\\\")) {
      if (high_surrogate != 0) return broken_pair();
      out.push_back(text[0]);
      text.remove_prefix(text[0] == '\\' ? 2 : 1);
      continue;
    }
    const char form = text.size() > 1 ? text[1] : '\0';
    const size_t size = form == 'U' ? 8 : form == '+' ? 6 : 4;
    text.remove_prefix(form == 'U' || form == '+' || form == 'u' ? 2 : 1);
    uint32_t code = 0;
    if (text.size() < size || std::from_chars(text.data(), text.data() + size, code, 16).ptr != text.data() + size)
      return Refuse(sqlstate::kSyntaxError, "invalid Unicode escape",
                    "Unicode escapes must be \\XXXX, \\+XXXXXX, \\uXXXX, or \\UXXXXXXXX.");
    text.remove_prefix(size);
    if (code == 0 || code > kMaxCodePoint)
      return Refuse(sqlstate::kInvalidParameter, "invalid Unicode code point: " + std::to_string(code));
    if ((code >= 0xDC00 && code <= 0xDFFF) != (high_surrogate != 0)) return broken_pair();
    if (high_surrogate != 0) code = 0x10000 + ((high_surrogate & 0x3FF) << 10 | (code & 0x3FF));
    high_surrogate = code >= 0xD800 && code <= 0xDBFF ? code : 0;
    if (high_surrogate == 0) text::AppendUtf8(code, &out);
  }
  if (high_surrogate != 0) return broken_pair();
  return out;
}

}  // namespace tusk::sql::strings
