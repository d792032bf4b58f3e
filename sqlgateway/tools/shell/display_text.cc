#include "sqlgateway/tools/shell/display_text.h"

#include <locale.h>
#include <wchar.h>

#include <algorithm>
#include <cstdio>

#include "common/base/json_text.h"

namespace tusk::sql::shell {
namespace {

// libc knows the widths of all characters, but only in a locale of UTF-8, which the caller's need not be.
class Utf8Locale {
 public:
  Utf8Locale() : before_(::uselocale(Known())) {}
  ~Utf8Locale() { ::uselocale(before_); }
  Utf8Locale(const Utf8Locale&) = delete;

 private:
  static locale_t Known() {
    static const locale_t known = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
    return known;
  }
  const locale_t before_;
};

bool IsPrintableAscii(char c) { return c >= ' ' && c < 0x7F; }

char32_t CodePoint(std::string_view sequence) {
  const auto first = static_cast<uint8_t>(sequence[0]);
  char32_t point = sequence.size() == 1 ? first : first & (0x7Fu >> sequence.size());
  for (const char c : sequence.substr(1)) point = (point << 6) | (static_cast<uint8_t>(c) & 0x3F);
  return point;
}

void AppendEscaped(const char* format, unsigned value, DisplayLine* line) {
  char text[16];
  line->width += static_cast<size_t>(std::snprintf(text, sizeof(text), format, value));
  line->text += text;
}

}  // namespace

std::vector<DisplayLine> DisplayLines(std::string_view value) {
  const Utf8Locale locale;
  std::vector<DisplayLine> lines(1);
  while (!value.empty()) {
    DisplayLine& line = lines.back();
    const size_t size = std::max<size_t>(Utf8SequenceLength(value), 1);
    const std::string_view sequence = value.substr(0, size);
    value.remove_prefix(size);
    const char c = sequence[0];
    if (IsPrintableAscii(c)) {
      line.text += c;
      ++line.width;
    } else if (c == '\n') {
      lines.emplace_back();
    } else if (c == '\t') {
      const size_t blanks = 8 - line.width % 8;
      line.text.append(blanks, ' ');
      line.width += blanks;
    } else if (c == '\r') {
      line.text += "\\r";
      line.width += 2;
    } else if (size == 1) {  // a control character, or a byte that is no UTF-8
      AppendEscaped("\\x%02X", static_cast<uint8_t>(c), &line);
    } else if (const char32_t point = CodePoint(sequence); ::wcwidth(static_cast<wchar_t>(point)) < 0) {
      AppendEscaped("\\u%04X", point, &line);
    } else {
      line.text += sequence;
      line.width += static_cast<size_t>(::wcwidth(static_cast<wchar_t>(point)));
    }
  }
  return lines;
}

DisplaySize MeasureText(std::string_view value) {
  if (std::all_of(value.begin(), value.end(), IsPrintableAscii)) return {value.size(), true};
  const auto lines = DisplayLines(value);
  size_t width = 0;
  for (const DisplayLine& line : lines) width = std::max(width, line.width);
  return {width, lines.size() == 1 && lines[0].text == value};
}

std::string Centered(const DisplayLine& line, size_t width) {
  const size_t blanks = width > line.width ? width - line.width : 0;
  return std::string(blanks / 2, ' ') + line.text + std::string(blanks - blanks / 2, ' ');
}

}  // namespace tusk::sql::shell
