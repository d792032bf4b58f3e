#include "common/text/json_record.h"

#include "common/text/ascii.h"
#include "common/text/utf16.h"
#include "common/text/value_format.h"

namespace tusk::text {
namespace {

constexpr int kMaxJsonDepth = 200;

// Each function returns false after it has moved to the first byte that is wrong.
class JsonSplitter {
 public:
  explicit JsonSplitter(std::string_view text) : text_(text) {}

  bool TakeValue(int depth, JsonText* value, std::vector<JsonMember>* members) {
    const size_t begin = at_;
    bool taken = false;
    switch (Peek()) {
      case '"': value->kind = JsonKind::kString, taken = TakeString(); break;
      case '{': value->kind = JsonKind::kObject, taken = TakeMembers(depth, '}', members); break;
      case '[': value->kind = JsonKind::kArray, taken = TakeMembers(depth, ']', members); break;
      case 't': value->kind = JsonKind::kBoolean, taken = TakeWord("true"); break;
      case 'f': value->kind = JsonKind::kBoolean, taken = TakeWord("false"); break;
      case 'n': value->kind = JsonKind::kNull, taken = TakeWord("null"); break;
      default: value->kind = JsonKind::kNumber, taken = TakeNumber();
    }
    value->text = text_.substr(begin, at_ - begin);
    return taken;
  }

  Status error() const {
    if (is_too_deep_) return InvalidArgument("JSON is nested more than " + std::to_string(kMaxJsonDepth) + " levels deep");
    if (at_ >= text_.size()) return Status(kIncompleteJson, "JSON ends in the middle of a value");
    const std::string_view rest = text_.substr(at_);
    return InvalidArgument("JSON is malformed at " + QuoteValue(rest.substr(0, rest.find('\n', 1))));
  }

 private:
  char Peek() const { return at_ < text_.size() ? text_[at_] : '\0'; }
  bool Take(char c) { return Peek() == c && (++at_, true); }
  void SkipWhitespace() {
    for (char c = Peek(); c == ' ' || c == '\n' || c == '\r' || c == '\t'; c = Peek()) ++at_;
  }
  bool TakeWord(std::string_view word) {
    return std::ranges::all_of(word, [this](char c) { return Take(c); });
  }
  bool TakeDigits() {
    const size_t begin = at_;
    while (IsDigit(Peek())) ++at_;
    return at_ > begin;
  }

  bool TakeNumber() {
    if (Peek() == 'N') return TakeWord("NaN");
    Take('-');
    if (Peek() == 'I') return TakeWord("Infinity");
    if (!(Take('0') || TakeDigits()) || (Take('.') && !TakeDigits())) return false;
    if (!Take('e') && !Take('E')) return true;
    if (!Take('+')) Take('-');
    return TakeDigits();
  }

  bool TakeString() {
    if (!Take('"')) return false;
    while (true) {
      const char c = Peek();
      if (static_cast<unsigned char>(c) < ' ') return false;
      ++at_;
      if (c == '"') return true;
      if (c == '\\' && !TakeEscape()) return false;
    }
  }

  bool TakeEscape() {
    if (!Take('u')) return std::string_view("\"\\/bfnrt").find(Peek()) != std::string_view::npos && Take(Peek());
    for (int digit = 0; digit < 4; ++digit, ++at_) {
      if (HexDigitValue(Peek()) < 0) return false;
    }
    return true;
  }

  bool TakeMembers(int depth, char close, std::vector<JsonMember>* members) {
    is_too_deep_ = depth >= kMaxJsonDepth;
    if (is_too_deep_) return false;
    ++at_;
    SkipWhitespace();
    if (Take(close)) return true;
    do {
      JsonMember member;
      SkipWhitespace();
      if (close == '}') {
        if (Peek() != '"' || !TakeValue(depth, &member.key, nullptr)) return false;
        SkipWhitespace();
        if (!Take(':')) return false;
        SkipWhitespace();
      }
      if (!TakeValue(depth + 1, &member.value, nullptr)) return false;
      if (members != nullptr) members->push_back(member);
      SkipWhitespace();
    } while (Take(','));
    return Take(close);
  }

  const std::string_view text_;
  size_t at_ = 0;
  bool is_too_deep_ = false;
};

// `text` begins with the four digits.
char32_t ReadCodeUnit(std::string_view text) {
  char32_t unit = 0;
  for (const char c : text.substr(0, 4)) unit = unit << 4 | static_cast<char32_t>(HexDigitValue(c));
  return unit;
}

}  // namespace

Result<JsonText> ParseJsonValue(std::string_view text, std::vector<JsonMember>* members) {
  JsonSplitter splitter(text);
  JsonText value;
  if (!splitter.TakeValue(0, &value, members)) return splitter.error();
  return value;
}

Result<std::string_view> JsonContent(const JsonText& value, std::string* buffer) {
  if (value.kind != JsonKind::kString) return value.text;
  const std::string_view text = value.text.substr(1, value.text.size() - 2);
  if (text.find('\\') == text.npos) return text;
  buffer->clear();
  for (size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '\\') {
      *buffer += text[at];
    } else if (const char escaped = text[++at]; escaped != 'u') {
      const size_t control = std::string_view("bfnrt").find(escaped);
      *buffer += control == text.npos ? escaped : "\b\f\n\r\t"[control];
    } else {
      char32_t code_point = ReadCodeUnit(text.substr(at + 1));
      at += 4;
      if (code_point >= 0xD800 && code_point < 0xE000) {
        const char32_t low = text.substr(at + 1).starts_with("\\u") ? ReadCodeUnit(text.substr(at + 3)) : 0;
        if (code_point >= 0xDC00 || low < 0xDC00 || low >= 0xE000)
          return InvalidArgument("the JSON string " + QuoteValue(text) + " has an unpaired surrogate");
        code_point = 0x10000 + ((code_point - 0xD800) << 10) + (low - 0xDC00);
        at += 6;
      }
      AppendUtf8(code_point, buffer);
    }
  }
  return std::string_view(*buffer);
}

}  // namespace tusk::text
