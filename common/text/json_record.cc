#include "common/text/json_record.h"

#include "common/text/json_scanner.h"
#include "common/text/value_format.h"

namespace tusk::text {
namespace {

constexpr int kMaxJsonDepth = 200;

// Each function returns false after it has moved to the first byte that is wrong.
class JsonSplitter : JsonScanner {
 public:
  explicit JsonSplitter(std::string_view text) : JsonScanner(text) {}

  bool TakeValue(int depth, JsonText* value, std::vector<JsonMember>* members) {
    const size_t begin = position();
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
    value->text = TextSince(begin);
    return taken;
  }

  Status error() const {
    if (is_too_deep_) return InvalidArgument("JSON is nested more than " + std::to_string(kMaxJsonDepth) + " levels deep");
    if (AtEnd()) return Status(kIncompleteJson, "JSON ends in the middle of a value");
    const std::string_view rest = input().substr(position());
    return InvalidArgument("JSON is malformed at " + QuoteValue(rest.substr(0, rest.find('\n', 1))));
  }

 private:
  bool TakeNumber() {
    if (Peek() == 'N') return TakeWord("NaN");
    Take('-');
    return Peek() == 'I' ? TakeWord("Infinity") : TakeUnsignedNumber();
  }

  bool TakeString() {
    if (!Take('"')) return false;
    do {
      SkipUnescaped();
      if (Take('"')) return true;
    } while (TakeEscape());
    return false;
  }

  bool TakeMembers(int depth, char close, std::vector<JsonMember>* members) {
    is_too_deep_ = depth >= kMaxJsonDepth;
    if (is_too_deep_) return false;
    Take(Peek());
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

  bool is_too_deep_ = false;
};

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
  if (!AppendUnescapedJson(text, buffer))
    return InvalidArgument("the JSON string " + QuoteValue(text) + " has an unpaired surrogate");
  return std::string_view(*buffer);
}

}  // namespace tusk::text
