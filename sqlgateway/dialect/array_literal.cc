#include "sqlgateway/dialect/array_literal.h"

#include <algorithm>
#include <utility>

#include "common/text/ascii.h"
#include "sqlgateway/dialect/literals.h"
#include "sqlgateway/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

struct ArrayReader {
  std::string_view text;
  size_t at = 0;

  static bool IsSpace(char c) { return c == ' ' || (c >= '\t' && c <= '\r'); }
  void SkipSpace() {
    while (at < text.size() && IsSpace(text[at])) ++at;
  }
  bool Take(char c) {
    SkipSpace();
    if (at == text.size() || text[at] != c) return false;
    ++at;
    return true;
  }

  bool Quoted(std::string* element) {
    for (; at < text.size() && text[at] != '"'; ++at) {
      if (text[at] == '\\' && ++at == text.size()) return false;
      *element += text[at];
    }
    return at++ < text.size();
  }

  bool Plain(std::optional<std::string>* element) {
    std::string word;
    size_t kept = 0;  // spaces inside belong to it, spaces behind do not
    for (; at < text.size() && text[at] != ',' && text[at] != '}'; ++at) {
      const bool escaped = text[at] == '\\';
      if (escaped && ++at == text.size()) return false;
      if (!escaped && (text[at] == '"' || text[at] == '{')) return false;
      word += text[at];
      if (escaped || !IsSpace(text[at])) kept = word.size();
    }
    word.resize(kept);
    if (word.empty()) return false;
    if (!text::EqualsIgnoreCase(word, "null")) *element = std::move(word);
    return true;
  }

  bool Elements(std::vector<ArrayText::Element>* elements, int depth) {
    constexpr int kMaxDimensions = 6;  // MAXDIM of PostgreSQL
    if (!Take('{') || depth > kMaxDimensions) return false;
    if (Take('}')) return true;
    do {
      SkipSpace();
      if (at == text.size()) return false;
      ArrayText::Element& element = elements->emplace_back();
      if (text[at] == '{') {
        element.is_array = true;
        if (!Elements(&element.elements, depth + 1)) return false;
      } else if (text[at] == '"') {
        ++at;
        if (!Quoted(&element.text.emplace())) return false;
      } else if (!Plain(&element.text)) {
        return false;
      }
    } while (Take(','));
    return Take('}');
  }
};

bool AllNumbers(const std::vector<ArrayText::Element>& elements) {
  return std::all_of(elements.begin(), elements.end(), [](const ArrayText::Element& element) {
    return element.is_array ? AllNumbers(element.elements) : !element.text || IsDecimal(*element.text);
  });
}

void WriteElements(const std::vector<ArrayText::Element>& elements, bool numbers, std::string* out) {
  *out += '[';
  for (size_t i = 0; i < elements.size(); ++i) {
    if (i > 0) *out += ", ";
    if (elements[i].is_array) {
      WriteElements(elements[i].elements, numbers, out);
    } else {
      *out += !elements[i].text ? "NULL" : numbers ? *elements[i].text : Quoted(*elements[i].text);
    }
  }
  *out += ']';
}

}  // namespace

std::optional<ArrayText> ParseArrayText(std::string_view text) {
  ArrayReader reader{text};
  ArrayText array;
  if (!reader.Elements(&array.elements, 1)) return std::nullopt;
  reader.SkipSpace();
  if (reader.at != text.size()) return std::nullopt;
  return array;
}

std::string ArrayForDuck(const ArrayText& array, bool numbers) {
  std::string text;
  WriteElements(array.elements, numbers && AllNumbers(array.elements), &text);
  return text;
}

}  // namespace tusk::sql::dialect
