#include "common/text/json_scanner.h"

#include "common/text/utf16.h"

namespace tusk::text {

std::optional<char32_t> JsonScanner::TakeCodeUnit() {
  char32_t unit = 0;
  for (int i = 0; i < 4; ++i) {
    const int digit = HexDigitValue(Peek());
    if (digit < 0) return std::nullopt;
    unit = unit << 4 | static_cast<char32_t>(digit);
    ++at_;
  }
  return unit;
}

std::optional<char32_t> JsonScanner::TakeEscape() {
  if (!Take('\\')) return std::nullopt;
  if (!Take('u')) {
    const size_t index = kJsonEscapeLetters.find(Peek());
    if (index == std::string_view::npos) return std::nullopt;
    ++at_;
    return kJsonEscapedCharacters[index];
  }
  const std::optional<char32_t> unit = TakeCodeUnit();
  if (!unit || (*unit & 0xFC00) != 0xD800) return unit;
  const size_t after_high = at_;
  const char32_t low = TakeWord("\\u") ? TakeCodeUnit().value_or(0) : 0;
  if ((low & 0xFC00) == 0xDC00) return 0x10000 + ((*unit & 0x3FF) << 10 | (low & 0x3FF));
  at_ = after_high;
  return unit;
}

bool AppendUnescapedJson(std::string_view escaped, std::string* out) {
  bool is_paired = true;
  for (size_t plain = escaped.find('\\'); plain != escaped.npos; plain = escaped.find('\\')) {
    out->append(escaped.substr(0, plain));
    JsonScanner scanner(escaped.substr(plain));
    const char32_t code_point = scanner.TakeEscape().value_or('\\');
    if (IsSurrogate(code_point)) is_paired = false;
    AppendUtf8(code_point, out);
    escaped.remove_prefix(plain + scanner.position());
  }
  out->append(escaped);
  return is_paired;
}

}  // namespace tusk::text
