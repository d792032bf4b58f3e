#include "ingest/databases/sqoop/delimiters.h"

#include <charconv>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::databases {
namespace {

constexpr std::string_view kEscapeLetters = "bfnrt\"'\\", kEscapedCharacters = "\b\f\n\r\t\"'\\";

// Returns -1 unless the digits are the code of an ASCII character.
int AsciiCode(std::string_view digits, int base) {
  int code = -1;
  const bool is_whole =
      std::from_chars(digits.data(), digits.data() + digits.size(), code, base).ptr == digits.data() + digits.size();
  return is_whole && code < 128 ? code : -1;
}

Result<char> ParseDelimiter(const std::string& flag, std::string_view text) {
  int code = text.size() == 1 ? static_cast<unsigned char>(text[0]) : -1;
  if (text::StartsWithIgnoreCase(text, "\\0x")) {
    code = AsciiCode(text.substr(3), 16);
  } else if (text.starts_with("\\0")) {
    code = AsciiCode(text.substr(1), 8);
  } else if (text.size() == 2 && text[0] == '\\' && kEscapeLetters.find(text[1]) != text.npos) {
    code = static_cast<unsigned char>(kEscapedCharacters[kEscapeLetters.find(text[1])]);
  }
  if (code < 0 || code > 127)
    return InvalidArgument("--" + flag + " wants one ASCII character, or its code as in \\t, \\001 or \\0x01");
  return static_cast<char>(code);
}

}  // namespace

Result<std::string> ParseJavaLiteral(const std::string& flag, std::string_view text) {
  std::string value;
  for (size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '\\') {
      value += text[at];
      continue;
    }
    const std::string_view rest = text.substr(at + 1, 3), octal = rest.substr(0, rest.find_first_not_of("01234567"));
    if (!rest.empty() && kEscapeLetters.find(rest[0]) != text.npos) {
      value += kEscapedCharacters[kEscapeLetters.find(rest[0])];
      ++at;
    } else if (AsciiCode(octal, 8) >= 0) {
      value += static_cast<char>(AsciiCode(octal, 8));
      at += octal.size();
    } else {
      return InvalidArgument("--" + flag + " is a literal of Java, so a backslash is written twice, as in '\\\\N'");
    }
  }
  return value;
}

Result<Delimiters> ParseDelimiters(const Flags& flags, const std::string& prefix, Delimiters start) {
  if (flags.Has(prefix + "mysql-delimiters")) {
    start.field = ',';
    start.line = '\n';
    start.escape = '\\';
    start.enclose = '\'';
    start.always_encloses = false;
  }
  for (const auto& [name, member] : {std::pair{"fields-terminated-by", &Delimiters::field},
                                     {"lines-terminated-by", &Delimiters::line},
                                     {"optionally-enclosed-by", &Delimiters::enclose},
                                     {"enclosed-by", &Delimiters::enclose},
                                     {"escaped-by", &Delimiters::escape}}) {
    if (!flags.Has(prefix + name)) continue;
    TUSK_ASSIGN(start.*member, ParseDelimiter(prefix + name, flags.Get(prefix + name)));
    if (member == &Delimiters::enclose) start.always_encloses = std::string_view(name) == "enclosed-by";
  }
  for (const auto& [name, member] :
       {std::pair{"null-string", &Delimiters::null_string}, {"null-non-string", &Delimiters::null_non_string}}) {
    if (!flags.Has(prefix + name)) continue;
    TUSK_ASSIGN(start.*member, ParseJavaLiteral(prefix + name, flags.Get(prefix + name)));
  }
  if (start.field == start.line) return InvalidArgument("fields and lines are terminated by the same character");
  return start;
}

}  // namespace tusk::databases
