// The part of TreeBuilder for constants, types and expressions.
#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/utf16.h"
#include "sqlgateway/tools/pig/parser/tree_builder.h"

namespace tusk::sql::pig {
namespace {

using grammar::Tag;
using syntax::Expression;
using syntax::ExpressionKind;
using syntax::TypeKind;

// A chain such as a + b + c is a tree as deep as it is long.
constexpr size_t kMaxExpressionDepth = 300;

template <class Integer>
std::optional<Integer> WholeNumber(std::string_view digits, int base = 10) {
  Integer value = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value, base);
  return error == std::errc() && end == digits.data() + digits.size() ? std::optional(value) : std::nullopt;
}

// Reads \uXXXX, or two of them that are a surrogate pair. Returns the length, or 0 if they are no character.
size_t TakeUnicodeEscape(std::string_view rest, std::string* out) {
  const auto unit = [rest](size_t at) -> char32_t {
    if (rest.size() < at + 6 || rest.substr(at, 2) != "\\u") return 0xDFFFF;
    return WholeNumber<uint32_t>(rest.substr(at + 2, 4), 16).value_or(0xDFFFF);
  };
  const char32_t high = unit(0), low = unit(6);
  if (high < 0xD800 || (high > 0xDFFF && high <= 0xFFFF)) return text::AppendUtf8(high, out), 6;
  if (high > 0xDBFF || low < 0xDC00 || low > 0xDFFF) return 0;
  return text::AppendUtf8(0x10000 + ((high - 0xD800) << 10U) + (low - 0xDC00), out), 12;
}

// Pig reads parentheses around such an expression as a tuple of one field.
bool IsWrittenConstant(const Expression& expression) {
  if (expression.kind == ExpressionKind::kTuple || expression.kind == ExpressionKind::kBag ||
      expression.kind == ExpressionKind::kMap)
    return std::ranges::all_of(expression.operands, IsWrittenConstant);
  return expression.kind <= ExpressionKind::kText && expression.kind != ExpressionKind::kBiginteger &&
         expression.kind != ExpressionKind::kBigdecimal;
}

}  // namespace

std::string TreeBuilder::Keyword(const Node& node) const {
  return node.tag == Tag::kKeyword ? text::ToLower(Spelling(node)) : "";
}

Result<std::string> TreeBuilder::Unquote(const Node& node) const {
  constexpr std::string_view kLetters = "ntbrf\\'NTBRF", kMeanings = "\n\t\b\r\f\\'NTBRF";
  const std::string_view quoted = Spelling(node).substr(1, node.end - node.begin - 2);
  std::string value;
  for (size_t at = 0; at < quoted.size();) {
    const std::string_view rest = quoted.substr(at);
    if (rest[0] != '\\' || rest.size() == 1) {
      value += quoted[at++];
    } else if (rest[1] == 'u') {
      const size_t length = TakeUnicodeEscape(rest, &value);
      if (length == 0)
        return ErrorAt(source_.PositionOf(node.begin + 1 + at), "\\u needs the four hexadecimal digits of a character");
      at += length;
    } else if (const size_t known = kLetters.find(rest[1]); known != kLetters.npos || node.tag != Tag::kText) {
      value += known != kLetters.npos ? kMeanings[known] : rest[1];
      at += 2;
    } else {
      return ErrorAt(source_.PositionOf(node.begin + 1 + at), "unknown escape in a text; write two backslashes for one");
    }
  }
  return value;
}

Result<syntax::Field> TreeBuilder::BuildType(const Node& node) const {
  // These are in the order of TypeKind.
  constexpr std::string_view kNames[] = {"",           "bytearray",  "boolean",  "int",       "long", "float", "double",
                                         "biginteger", "bigdecimal", "datetime", "chararray", "(",    "{",     "["};
  syntax::Field field{.at = At(node),
                      .type = static_cast<TypeKind>(std::ranges::find(kNames, Keyword(node.children[0])) - kNames)};
  for (size_t i = 1; i < node.children.size(); ++i) {
    TUSK_ASSIGN(syntax::Field child, BuildField(node.children[i]));
    if (field.type == TypeKind::kBag && child.type != TypeKind::kTuple)
      return ErrorAt(child.at, "a bag holds tuples; write its type as {(name:type, ...)}");
    if (field.type == TypeKind::kMap && child.type == TypeKind::kNone)
      return ErrorAt(child.at, "expected the type of the map's values, as in map[int]");
    field.children.push_back(std::move(child));
  }
  return field;
}

Result<syntax::Field> TreeBuilder::BuildField(const Node& node) const {
  syntax::Field field;
  if (node.children.back().tag == Tag::kType) {
    TUSK_ASSIGN(field, BuildType(node.children.back()));
  }
  field.at = At(node);
  if (node.children[0].tag == Tag::kName) field.name = Spelling(node.children[0]);
  return field;
}

Result<std::vector<syntax::Field>> TreeBuilder::BuildSchema(const Node& node) const {
  std::vector<syntax::Field> fields;
  for (const Node& child : node.children) {
    TUSK_ASSIGN(fields.emplace_back(), BuildField(child));
  }
  return fields;
}

Result<Expression> TreeBuilder::BuildNumber(const Node& node) const {
  const std::string spelled = text::ToLower(Spelling(node));
  const std::string digits = spelled.substr(0, spelled.find_first_of("lfb")), suffix = spelled.substr(digits.size());
  const bool is_whole = std::ranges::all_of(digits, text::IsDigit);
  Expression number{At(node), ExpressionKind::kDouble, digits};
  if (suffix == "f") {
    number.kind = ExpressionKind::kFloat;
  } else if (suffix.starts_with('b')) {
    number.kind = suffix == "bi" ? ExpressionKind::kBiginteger : ExpressionKind::kBigdecimal;
  } else if (suffix == "l") {
    if (!WholeNumber<int64_t>(digits)) return ErrorAt(number.at, spelled.substr(0, 100) + " is not a long");
    number.kind = ExpressionKind::kLong;
  } else if (is_whole) {
    if (!WholeNumber<int32_t>(digits))
      return ErrorAt(number.at, digits.substr(0, 100) + " is too large for an int; write L after a long");
    number.kind = ExpressionKind::kInt;
  }
  return number;
}

Status TreeBuilder::AddOperands(const Node& node, size_t depth, Expression* expression) const {
  constexpr std::string_view kValues[] = {"", "null", "true", "false", "*"};
  for (const Node& child : node.children) {
    if (child.tag == Tag::kFunctionName || child.tag == Tag::kType || std::ranges::count(kValues, Keyword(child)) == 0) continue;
    TUSK_ASSIGN(expression->operands.emplace_back(), BuildExpression(child, depth + 1));
  }
  return OkStatus();
}

Result<Expression> TreeBuilder::BuildChain(const Node& node, size_t depth) const {
  depth += node.children.size() / 2;
  TUSK_ASSIGN(Expression left, BuildExpression(node.children[0], depth));
  for (size_t i = 1; i < node.children.size(); i += 2) {
    Expression step{At(node.children[i]), ExpressionKind::kArithmetic, Keyword(node.children[i])};
    step.operands.push_back(std::move(left));
    TUSK_ASSIGN(step.operands.emplace_back(), BuildExpression(node.children[i + 1], depth));
    left = std::move(step);
  }
  return left;
}

Result<Expression> TreeBuilder::BuildPostfix(const Node& node, size_t depth) const {
  depth += node.children.size();
  TUSK_ASSIGN(Expression value, BuildExpression(node.children[0], depth));
  for (size_t i = 1; i < node.children.size(); ++i) {
    Expression step{At(node), node.children[i].tag == Tag::kLookup ? ExpressionKind::kLookup : ExpressionKind::kProject};
    step.operands.push_back(std::move(value));
    TUSK_TRY(AddOperands(node.children[i], depth, &step));
    value = std::move(step);
  }
  return value;
}

void TreeBuilder::ClassifyPredicate(const Node& node, Expression* expression) const {
  constexpr std::string_view kWords[] = {"eq", "neq", "lt", "lte", "gt", "gte"}, kSigns[] = {"==", "!=", "<", "<=", ">", ">="};
  const std::string keyword = Keyword(node.children[1]);
  expression->at = At(node.children[1]);
  if (keyword == "is") {
    expression->kind = node.children.size() == 2 ? ExpressionKind::kIsNull : ExpressionKind::kIsNotNull;
  } else if (keyword == "in" || keyword == "matches") {
    expression->kind = keyword == "in" ? ExpressionKind::kIn : ExpressionKind::kMatches;
  } else {
    const auto* const word = std::ranges::find(kWords, keyword);
    expression->kind = ExpressionKind::kCompare;
    expression->text = word == std::end(kWords) ? keyword : kSigns[word - kWords];
  }
}

Result<Expression> TreeBuilder::BuildExpression(const Node& node, size_t depth) const {
  if (depth > kMaxExpressionDepth)
    return ErrorAt(At(node), "this expression is more than 300 operators deep; divide it", Code::kResourceExhausted);
  if (node.tag == Tag::kNumber) return BuildNumber(node);
  if (node.tag == Tag::kChain) return BuildChain(node, depth);
  if (node.tag == Tag::kPostfix) return BuildPostfix(node, depth);
  Expression built{At(node)};
  TUSK_TRY(AddOperands(node, depth, &built));
  const std::string first = node.children.empty() ? "" : Keyword(node.children[0]);
  switch (node.tag) {
    case Tag::kKeyword:
      built.text = Keyword(node);
      built.kind = built.text == "*"      ? ExpressionKind::kStar
                   : built.text == "null" ? ExpressionKind::kNull
                                          : ExpressionKind::kBoolean;
      break;
    case Tag::kName:
      built.kind = ExpressionKind::kName;
      built.text = text::EqualsIgnoreCase(Spelling(node), "group") ? "group" : Spelling(node);
      break;
    case Tag::kPosition: {
      const auto index = WholeNumber<uint16_t>(Spelling(node).substr(1));
      if (!index) return ErrorAt(built.at, "the position of a field is at most 65535");
      built.kind = ExpressionKind::kPosition;
      built.index = *index;
      break;
    }
    case Tag::kText: {
      if (Spelling(node).find('\n') != std::string_view::npos) return ErrorAt(built.at, "this quote is not closed in its line");
      built.kind = ExpressionKind::kText;
      TUSK_ASSIGN(built.text, Unquote(node));
      break;
    }
    case Tag::kCast: {
      built.kind = ExpressionKind::kCast;
      TUSK_ASSIGN(built.type, BuildType(node.children[0]));
      break;
    }
    case Tag::kRange:
      built.kind = ExpressionKind::kRange;
      if (built.operands.size() == 1)
        built.operands.insert(first == ".." ? built.operands.begin() : built.operands.end(), Expression{built.at});
      break;
    case Tag::kParentheses:
      built.kind =
          node.children.size() > 1 && Keyword(node.children[1]) == "?" ? ExpressionKind::kConditional : ExpressionKind::kTuple;
      if (built.operands.size() == 1 && !IsWrittenConstant(built.operands[0]) && first != "*" &&
          node.children[0].tag != Tag::kRange)
        return std::move(built.operands[0]);
      break;
    case Tag::kCall:
      built.kind = ExpressionKind::kCall;
      built.text = Spelling(node.children[0]);
      break;
    case Tag::kPredicate: ClassifyPredicate(node, &built); break;
    case Tag::kNegation: built.kind = first == "not" ? ExpressionKind::kNot : ExpressionKind::kNegate; break;
    case Tag::kCase: built.kind = first == "when" ? ExpressionKind::kCase : ExpressionKind::kCaseOf; break;
    case Tag::kOr: built.kind = ExpressionKind::kOr; break;
    case Tag::kAnd: built.kind = ExpressionKind::kAnd; break;
    case Tag::kBraces: built.kind = ExpressionKind::kBag; break;
    default: built.kind = ExpressionKind::kMap; break;
  }
  return built;
}

}  // namespace tusk::sql::pig
