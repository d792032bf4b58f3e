#include "sqlgateway/values/strings/json_document.h"

#include <algorithm>
#include <optional>

#include "common/text/ascii.h"
#include "common/text/hex.h"
#include "common/text/json_scanner.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

// Its methods return false after they have recorded an error.
class JsonTextParser : text::JsonScanner {
 public:
  JsonTextParser(std::string_view text, JsonDocument::Escapes escapes) : JsonScanner(text), escapes_(escapes) {}

  Result<std::vector<JsonNode>> Parse() {
    nodes_.reserve(std::min<size_t>(input().size() / 4 + 1, 256));
    if (!Value(0)) return error_;
    SkipWhitespace();
    if (AtEnd()) return std::move(nodes_);
    Expected("end of input");
    return error_;
  }

 private:
  bool Fail(std::string detail) {
    error_ = ToStatus({std::string(sqlstate::kInvalidText), "invalid input syntax for type json", std::move(detail)});
    return false;
  }
  bool Expected(std::string_view what) { return Expected(what, position()); }
  bool Expected(std::string_view what, size_t at) {
    if (at >= input().size()) return Fail("The input string ended unexpectedly.");
    const std::string_view rest = input().substr(at);
    return Fail("Expected " + std::string(what) + " at character " + std::to_string(CountCharacters(input().substr(0, at)) + 1) +
                ", but found " + QuoteForMessage(rest.substr(0, PrefixBytes(rest, 20))) + ".");
  }

  bool Value(int depth) {
    SkipWhitespace();
    const size_t index = nodes_.size(), begin = position();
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
    node.text = TextSince(begin);
    node.node_count = static_cast<uint32_t>(nodes_.size() - index);
    nodes_[index] = node;
    return true;
  }

  bool Word(std::string_view word) {
    const size_t begin = position();
    return TakeWord(word) || Expected("a JSON value", begin);
  }

  bool Number() {
    if (!Take('-') && !text::IsDigit(Peek())) return Expected("a JSON value");
    return TakeUnsignedNumber() || Expected("a digit");
  }

  bool String(JsonNode* node) {
    node->kind = JsonNode::Kind::kString;
    Take('"');
    do {
      SkipUnescaped();
      if (Take('"')) return true;
      if (Peek() != '\\') return Expected("an escape instead of a control character");
      node->has_escapes = true;
    } while (Escape());
    return false;
  }

  bool Escape() {
    const size_t begin = position();
    const std::optional<char32_t> code_point = TakeEscape();
    if (!code_point) return Expected("a valid escape sequence", begin);
    if (escapes_ == JsonDocument::Escapes::kAny) return true;
    if (*code_point == 0) {
      error_ = ToStatus({"22P05", "unsupported Unicode escape sequence", "\\u0000 cannot be converted to text."});
      return false;
    }
    return !text::IsSurrogate(*code_point) || Fail("Unicode low surrogate must follow a high surrogate.");
  }

  bool Container(int depth, JsonNode* node) {
    if (depth == kMaxJsonDepth) {
      error_ = Refuse(sqlstate::kTooComplex, "the JSON value has more than " + std::to_string(kMaxJsonDepth) + " levels");
      return false;
    }
    const bool is_object = Peek() == '{';
    Take(Peek());
    const char closing = is_object ? '}' : ']';
    node->kind = is_object ? JsonNode::Kind::kObject : JsonNode::Kind::kArray;
    SkipWhitespace();
    if (Take(closing)) return true;
    do {
      if (is_object) {
        SkipWhitespace();
        if (Peek() != '"') return Expected("a string");
        if (!Value(depth + 1)) return false;
        SkipWhitespace();
        if (!Take(':')) return Expected("\":\"");
      }
      if (!Value(depth + 1)) return false;
      ++node->size;
      SkipWhitespace();
    } while (Take(','));
    return Take(closing) || Expected(is_object ? "\",\" or \"}\"" : "\",\" or \"]\"");
  }

  const JsonDocument::Escapes escapes_;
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
  const std::string_view escaped = text.substr(1, text.size() - 2);
  if (!has_escapes) return std::string(escaped);
  std::string content;
  text::AppendUnescapedJson(escaped, &content);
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
    } else if (const size_t index = text::kJsonEscapedCharacters.find(c); index != content.npos) {
      out->append({'\\', text::kJsonEscapeLetters[index]});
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
