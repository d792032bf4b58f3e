#include "sqlgateway/values/strings/json_document.h"

#include <algorithm>
#include <charconv>
#include <optional>

#include "common/text/ascii.h"
#include "common/text/hex.h"
#include "common/text/utf16.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

constexpr std::string_view kJsonEscapeLetters = "\"\\bfnrt/", kJsonEscapedCharacters = "\"\\\b\f\n\r\t/";

// Reads an escape of the form \uXXXX at the start of the text.
std::optional<uint32_t> ReadUtf16Escape(std::string_view text) {
  uint32_t unit = 0;
  if (text.size() < 6 || !text.starts_with("\\u") ||
      std::from_chars(text.data() + 2, text.data() + 6, unit, 16).ptr != text.data() + 6)
    return std::nullopt;
  return unit;
}

bool IsHighSurrogateUnit(uint32_t unit) { return (unit & 0xFC00) == 0xD800; }
bool IsLowSurrogateUnit(uint32_t unit) { return (unit & 0xFC00) == 0xDC00; }

// Its methods return false after they have recorded an error.
class JsonTextParser {
 public:
  JsonTextParser(std::string_view text, JsonDocument::Escapes escapes) : text_(text), escapes_(escapes) {}

  Result<std::vector<JsonNode>> Parse() {
    nodes_.reserve(std::min<size_t>(text_.size() / 4 + 1, 256));
    if (!Value(0)) return error_;
    SkipSpace();
    if (at_ == text_.size()) return std::move(nodes_);
    Expected("end of input");
    return error_;
  }

 private:
  char Peek() const { return at_ < text_.size() ? text_[at_] : '\0'; }
  bool Take(char c) {
    if (Peek() != c) return false;
    ++at_;
    return true;
  }
  void SkipSpace() {
    while (Peek() == ' ' || Peek() == '\n' || Peek() == '\t' || Peek() == '\r') ++at_;
  }

  bool Fail(std::string detail) {
    error_ = ToStatus({std::string(sqlstate::kInvalidText), "invalid input syntax for type json", std::move(detail)});
    return false;
  }
  bool Expected(std::string_view what) {
    if (at_ >= text_.size()) return Fail("The input string ended unexpectedly.");
    const std::string_view rest = text_.substr(at_);
    return Fail("Expected " + std::string(what) + " at character " + std::to_string(CountCharacters(text_.substr(0, at_)) + 1) +
                ", but found " + QuoteForMessage(rest.substr(0, PrefixBytes(rest, 20))) + ".");
  }

  bool Value(int depth) {
    SkipSpace();
    const size_t index = nodes_.size(), begin = at_;
    JsonNode node;
    nodes_.emplace_back();
    bool is_valid = false;
    switch (Peek()) {
      case '{':
      case '[': is_valid = Container(depth, &node); break;
      case '"': is_valid = String(&node); break;
      case 't':
      case 'f':
        node.kind = JsonNode::Kind::kBoolean;
        is_valid = Word(Peek() == 't' ? "true" : "false");
        break;
      case 'n': is_valid = Word("null"); break;
      default: node.kind = JsonNode::Kind::kNumber; is_valid = Number();
    }
    if (!is_valid) return false;
    node.text = text_.substr(begin, at_ - begin);
    node.node_count = static_cast<uint32_t>(nodes_.size() - index);
    nodes_[index] = node;
    return true;
  }

  bool Word(std::string_view word) {
    if (!text_.substr(at_).starts_with(word)) return Expected("a JSON value");
    at_ += word.size();
    return true;
  }

  bool Digits() {
    const size_t begin = at_;
    while (text::IsDigit(Peek())) ++at_;
    return at_ > begin || Expected("a digit");
  }

  bool Number() {
    if (!Take('-') && !text::IsDigit(Peek())) return Expected("a JSON value");
    if (!Take('0') && !Digits()) return false;
    if (Take('.') && !Digits()) return false;
    if (!Take('e') && !Take('E')) return true;
    if (!Take('+')) Take('-');
    return Digits();
  }

  bool String(JsonNode* node) {
    node->kind = JsonNode::Kind::kString;
    for (++at_; !Take('"');) {
      if (static_cast<unsigned char>(Peek()) < ' ') return Expected("an escape instead of a control character");
      if (Peek() != '\\') {
        ++at_;
        continue;
      }
      node->has_escapes = true;
      if (!Escape()) return false;
    }
    return true;
  }

  bool Escape() {
    if (at_ + 1 < text_.size() && kJsonEscapeLetters.find(text_[at_ + 1]) != text_.npos) {
      at_ += 2;
      return true;
    }
    const std::optional<uint32_t> unit = ReadUtf16Escape(text_.substr(at_));
    if (!unit) return Expected("a valid escape sequence");
    at_ += 6;
    if (escapes_ == JsonDocument::Escapes::kAny) return true;
    if (*unit == 0) {
      error_ = ToStatus({"22P05", "unsupported Unicode escape sequence", "\\u0000 cannot be converted to text."});
      return false;
    }
    if (!IsHighSurrogateUnit(*unit))
      return !IsLowSurrogateUnit(*unit) || Fail("Unicode low surrogate must follow a high surrogate.");
    if (!IsLowSurrogateUnit(ReadUtf16Escape(text_.substr(at_)).value_or(0)))
      return Fail("Unicode low surrogate must follow a high surrogate.");
    at_ += 6;
    return true;
  }

  bool Container(int depth, JsonNode* node) {
    if (depth == kMaxJsonDepth) {
      error_ = Refuse(sqlstate::kTooComplex, "the JSON value has more than " + std::to_string(kMaxJsonDepth) + " levels");
      return false;
    }
    const bool is_object = text_[at_++] == '{';
    const char closing = is_object ? '}' : ']';
    node->kind = is_object ? JsonNode::Kind::kObject : JsonNode::Kind::kArray;
    SkipSpace();
    if (Take(closing)) return true;
    do {
      if (is_object) {
        SkipSpace();
        if (Peek() != '"') return Expected("a string");
        if (!Value(depth + 1)) return false;
        SkipSpace();
        if (!Take(':')) return Expected("\":\"");
      }
      if (!Value(depth + 1)) return false;
      ++node->size;
      SkipSpace();
    } while (Take(','));
    return Take(closing) || Expected(is_object ? "\",\" or \"}\"" : "\",\" or \"]\"");
  }

  const std::string_view text_;
  const JsonDocument::Escapes escapes_;
  size_t at_ = 0;
  std::vector<JsonNode> nodes_;
  Status error_;
};

}  // namespace

Result<JsonDocument> JsonDocument::Parse(std::string_view text, Escapes escapes) {
  Result<std::vector<JsonNode>> nodes = JsonTextParser(text, escapes).Parse();
  if (!nodes.ok()) return nodes.status();
  return JsonDocument(std::move(*nodes));
}

std::string JsonNode::Content() const {
  if (kind != Kind::kString) return std::string(text);
  std::string_view rest = text.substr(1, text.size() - 2);
  std::string content;
  for (size_t plain = 0; has_escapes && (plain = rest.find('\\')) != rest.npos;) {
    content.append(rest.substr(0, plain));
    rest.remove_prefix(plain);
    std::optional<uint32_t> code = ReadUtf16Escape(rest);
    if (!code) {
      content.push_back(kJsonEscapedCharacters[kJsonEscapeLetters.find(rest[1])]);
      rest.remove_prefix(2);
      continue;
    }
    rest.remove_prefix(6);
    if (const std::optional<uint32_t> low = ReadUtf16Escape(rest); low && IsHighSurrogateUnit(*code)) {
      code = 0x10000 + ((*code & 0x3FF) << 10 | (*low & 0x3FF));
      rest.remove_prefix(6);
    }
    text::AppendUtf8(*code, &content);
  }
  content.append(rest);
  return content;
}

bool JsonNode::IsString(std::string_view content) const {
  return kind == Kind::kString && (has_escapes ? Content() == content : text.substr(1, text.size() - 2) == content);
}

void AppendJsonString(std::string_view content, std::string* out) {
  out->push_back('"');
  for (const char c : content) {
    if (static_cast<unsigned char>(c) >= ' ' && c != '"' && c != '\\') {
      out->push_back(c);
    } else if (const size_t index = kJsonEscapedCharacters.find(c); index != content.npos) {
      out->append({'\\', kJsonEscapeLetters[index]});
    } else {
      text::AppendHexEscape("\\u00", c, out);
    }
  }
  out->push_back('"');
}

std::string ToJsonString(std::string_view content) {
  std::string quoted;
  AppendJsonString(content, &quoted);
  return quoted;
}

}  // namespace tusk::sql::strings
