#include "workflow/toml/quoting.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/hex.h"
#include "common/text/sql_quoting.h"

namespace tusk::flow {
namespace {

constexpr size_t kLongestPlaceholder = 300;

bool IsPlainCharacter(char c) { return IsNameCharacter(c) || std::string_view("./:+-").find(c) != std::string_view::npos; }

// Hive and Pig look for variables, comments and semicolons before they read strings, so all punctuation is hidden.
std::string JavaEscaped(std::string_view value) {
  std::string text;
  for (const char c : value) {
    if ((IsPlainCharacter(c) || c == ' ') && !(c == '-' && text.ends_with('-'))) {
      text += c;
    } else {
      text::AppendHexEscape("\\u00", c, &text);
    }
  }
  return text;
}

std::string ShellReference(const std::string& value, Properties* environment) {
  const std::string name = "TUSK_VALUE_" + std::to_string(environment->size() + 1);
  (*environment)[name] = value;
  return "${" + name + "}";
}

}  // namespace

bool IsNameCharacter(char c) {
  return text::IsDigit(c) || c == '_' || (text::ToLower(c) >= 'a' && text::ToLower(c) <= 'z') ||
         static_cast<unsigned char>(c) >= 0x80;
}

bool IsNumberText(std::string_view text) {
  double number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() && std::isfinite(number);
}

bool SlotScanner::TakeSlot(Quoting quoting, bool is_code) {
  if (Sees("$${")) {
    slots.push_back({at, at + 1, Quoting::kDollar});
    at += 3;
    return true;
  }
  if (!Sees("${")) return false;
  const size_t length = text.substr(at, kLongestPlaceholder).find_first_of("}\n");
  const bool is_closed = length != text.npos && text[at + length] == '}';
  slots.push_back({at, at + (is_closed ? length + 1 : 2), quoting, is_code});
  at = slots.back().end;
  if (!is_closed) Refuse("has no closing }; write $${ for these two characters");
  return true;
}

void SlotScanner::Refuse(const std::string& reason) {
  const Slot& slot = slots.back();
  if (!error.ok() || slot.quoting == Quoting::kDollar) return;
  const auto line = std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(slot.begin), '\n') + 1;
  error = InvalidArgument(std::string(text.substr(slot.begin, slot.end - slot.begin)) +
                          (text.find('\n') == text.npos ? " " : " in line " + std::to_string(line) + " of the script ") + reason);
}

Result<std::vector<Slot>> FindSlots(std::string_view text, Language language) {
  if (text.find('\0') != text.npos) return InvalidArgument("the text has a zero byte; remove it");
  SlotScanner scanner{text};
  if (language == Language::kShell) ScanShell(scanner);
  if (language == Language::kSql) ScanSql(scanner);
  if (language == Language::kHive || language == Language::kPig) ScanHiveOrPig(scanner, language);
  while (!scanner.AtEnd()) {
    if (!scanner.TakeSlot(language == Language::kPath ? Quoting::kPath : Quoting::kNone, language == Language::kForeignSql))
      ++scanner.at;
  }
  TUSK_TRY(scanner.error);
  return std::move(scanner.slots);
}

Result<std::string> QuoteValue(const Slot& slot, const std::string& value, bool is_number, Properties* environment) {
  if (value.find('\0') != value.npos) return InvalidArgument("its value has a zero byte");
  if (slot.is_code &&
      (value.empty() || value.find("--") != value.npos || !std::all_of(value.begin(), value.end(), IsPlainCharacter))) {
    return InvalidArgument(
        "it stands in text that is executed as code, so its value may have only letters, digits and _ . / : + -, but is \"" +
        value + "\"; pass the value as an argument or in a string of its own");
  }
  // Without the parentheses, 5-${n} could begin a comment.
  const auto number = [&value] { return value.starts_with('-') ? "(" + value + ")" : value; };
  switch (slot.quoting) {
    case Quoting::kDollar: return std::string();
    case Quoting::kNone: return value;
    case Quoting::kPath:
      // /out/${name} must never become /out, which a step would then replace.
      if (value.find_first_not_of('/') == value.npos)
        return InvalidArgument("its value is empty, and so would name another path");
      return value;
    case Quoting::kShellWord: return "\"" + ShellReference(value, environment) + "\"";
    case Quoting::kShellDoubleQuotes: return ShellReference(value, environment);
    case Quoting::kShellSingleQuotes: return "'\"" + ShellReference(value, environment) + "\"'";
    case Quoting::kShellArithmetic: {
      int64_t integer = 0;
      const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), integer);
      if (error != std::errc() || end != value.data() + value.size())
        return InvalidArgument("it stands in arithmetic, but its value \"" + value + "\" is not a whole number");
      return "(" + std::to_string(integer) + ")";
    }
    case Quoting::kSqlValue: return is_number ? number() : text::QuoteSqlString(value);
    case Quoting::kSqlString: return text::DoubleCharacters(value, "'");
    case Quoting::kSqlEscapeString: return text::DoubleCharacters(value, "'\\");
    case Quoting::kSqlName: return text::DoubleCharacters(value, "\"");
    case Quoting::kJavaValue: return is_number ? number() : "'" + JavaEscaped(value) + "'";
    case Quoting::kJavaString: return JavaEscaped(value);
  }
  return value;
}

}  // namespace tusk::flow
