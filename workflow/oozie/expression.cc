#include "workflow/oozie/expression.h"

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "workflow/oozie/counters.h"

namespace tusk::flow::oozie {
namespace {

constexpr int kMaxExpressionDepth = 64;

struct BinaryOperator {
  int level;
  std::string_view symbol, word;
};
// A symbol comes before the one with which it begins.
constexpr BinaryOperator kBinaryOperators[] = {
    {0, "||", "or"}, {1, "&&", "and"}, {2, "==", "eq"}, {2, "!=", "ne"}, {3, "<=", "le"}, {3, ">=", "ge"}, {3, "<", "lt"},
    {3, ">", "gt"},  {4, "+", "+"},    {4, "-", "-"},   {5, "*", "*"},   {5, "/", "div"}, {5, "%", "mod"}};
constexpr int kUnaryLevel = 6;

bool IsNameCharacter(char c) {
  return text::ToLower(c) != text::ToUpper(c) || text::IsDigit(c) || c == '_' || c == '$' || (c & 0x80) != 0;
}

// Evaluates while it parses. What is not `active`, such as the other branch of ?:, is only checked, and its value is unknown.
class Interpreter {
 public:
  Interpreter(std::string_view* rest, const Scope& scope) : rest_(*rest), scope_(scope) {}

  Result<Value> Enclosed(std::string_view closing, bool active) {
    TUSK_ASSIGN(Value value, Conditional(active));
    TUSK_TRY(Expect(closing));
    return value;
  }

 private:
  static Value Unknown() { return std::string(kUnknown); }

  std::string_view PeekName() {
    rest_.remove_prefix(std::min(rest_.find_first_not_of(text::kWhitespace), rest_.size()));
    return {rest_.begin(), std::ranges::find_if_not(rest_, IsNameCharacter)};
  }
  std::string TakeName() {
    std::string name(PeekName());
    rest_.remove_prefix(name.size());
    return name;
  }
  bool Take(std::string_view token) {
    const std::string_view name = PeekName();
    if (IsNameCharacter(token[0]) ? name != token : !rest_.starts_with(token)) return false;
    rest_.remove_prefix(token.size());
    return true;
  }
  Status Unexpected(std::string_view expected) const {
    return InvalidArgument("expected " + std::string(expected) + ", found " +
                           (rest_.empty() ? "the end" : "\"" + std::string(rest_.substr(0, 20)) + "\""));
  }
  Status Expect(std::string_view token) { return Take(token) ? OkStatus() : Unexpected(token); }

  // Each recursion passes through here.
  template <class Parse>
  Result<Value> Nested(Parse parse) {
    if (++depth_ > kMaxExpressionDepth) return InvalidArgument("the expression is nested more than 64 deep");
    Result<Value> value = parse();
    --depth_;
    return value;
  }

  Result<Value> Conditional(bool active) {
    return Nested([&]() -> Result<Value> {
      TUSK_ASSIGN(Value condition, Binary(0, active));
      if (!Take("?")) return condition;
      const bool is_known = active && !HasUnknown(condition);
      TUSK_ASSIGN(const bool holds, ToBoolean(is_known ? condition : Value()));
      TUSK_ASSIGN(const Value first, Enclosed(":", is_known && holds));
      TUSK_ASSIGN(const Value second, Conditional(is_known && !holds));
      return holds ? first : second;
    });
  }

  const BinaryOperator* TakeOperator(int level) {
    for (const BinaryOperator& candidate : kBinaryOperators) {
      if (candidate.level == level && (Take(candidate.symbol) || Take(candidate.word))) return &candidate;
    }
    return nullptr;
  }

  Result<Value> Binary(int level, bool active) {
    if (level == kUnaryLevel) return Unary(active);
    TUSK_ASSIGN(Value left, Binary(level + 1, active));
    while (const BinaryOperator* const found = TakeOperator(level)) {
      const bool is_logical = level < 2, is_known = !HasUnknown(left);
      TUSK_ASSIGN(const bool holds, ToBoolean(is_logical ? left : Value()));
      const bool is_decided = is_logical && is_known && holds == (level == 0);
      TUSK_ASSIGN(const Value right, Binary(level + 1, active && !is_decided && (is_known || !is_logical)));
      if (is_decided) {
        left = holds;
      } else if (is_logical && !HasUnknown(right)) {
        TUSK_ASSIGN(left, ToBoolean(right));
      } else {
        TUSK_ASSIGN(left, Operate(found->symbol, left, right));
      }
    }
    return left;
  }

  Result<Value> Unary(bool active) {
    const char operation = Take("-") ? '-' : Take("!") || Take("not") ? '!' : Take("empty") ? 'e' : ' ';
    if (operation == ' ') return Selection(active);
    TUSK_ASSIGN(Value operand, Nested([&] { return Unary(active); }));
    if (HasUnknown(operand)) return operand;
    if (operation == '-') return Operate("*", int64_t{-1}, operand);
    if (operation == 'e') return Value(ToText(operand).empty() || operand == Value(Properties()));
    TUSK_ASSIGN(const bool holds, ToBoolean(operand));
    return Value(!holds);
  }

  Result<Value> Selection(bool active) {
    TUSK_ASSIGN(Value value, Primary(active));
    for (;;) {
      Value key;
      if (Take("[")) {
        TUSK_ASSIGN(key, Enclosed("]", active));
      } else if (Take(".")) {
        if (PeekName().empty()) return Unexpected("a name");
        key = TakeName();
      } else if (std::holds_alternative<Counters>(value)) {
        return InvalidArgument("hadoop:counters is supported only with a group and a name, as in [RECORDS][MAP_IN]");
      } else {
        return value;
      }
      if (HasUnknown(value) || HasUnknown(key)) {
        value = Unknown();
      } else if (auto* const counters = std::get_if<Counters>(&value)) {
        TUSK_ASSIGN(value, SelectCounters(std::move(*counters), ToText(key)));
      } else if (const auto* const map = std::get_if<Properties>(&value)) {
        const auto found = map->find(ToText(key));
        value = found == map->end() ? Value() : Value(found->second);
      } else if (!IsNull(value)) {
        return InvalidArgument("\"" + ToText(value) + "\" has no property " + ToText(key));
      }
    }
  }

  Result<Value> Primary(bool active) {
    if (Take("(")) return Enclosed(")", active);
    if (rest_.empty()) return Unexpected("a value");
    const bool is_number = text::IsDigit(rest_[0]) || rest_[0] == '.';
    TUSK_ASSIGN(const Value value, is_number ? Number() : rest_[0] == '\'' || rest_[0] == '"' ? String() : Named(active));
    return active ? value : Unknown();
  }

  Result<Value> Number() {
    const auto digits_end = [this](size_t from) { return std::min(rest_.find_first_not_of("0123456789", from), rest_.size()); };
    size_t end = digits_end(0);
    if (rest_.substr(end).starts_with('.')) end = digits_end(end + 1);
    if (end + 1 < rest_.size() && text::ToLower(rest_[end]) == 'e') {
      const size_t exponent = end + (rest_[end + 1] == '-' || rest_[end + 1] == '+' ? 2 : 1);
      if (digits_end(exponent) > exponent) end = digits_end(exponent);
    }
    const std::string literal(rest_.substr(0, end));
    rest_.remove_prefix(end);
    return Operate("*", int64_t{1}, literal);
  }

  Result<Value> String() {
    const std::string_view quote = rest_.substr(0, 1);
    std::string content;
    for (rest_.remove_prefix(1); !rest_.empty() && !rest_.starts_with(quote); rest_.remove_prefix(1)) {
      if (rest_[0] == '\\') {
        rest_.remove_prefix(1);
        if (rest_.find_first_of("\\'\"") != 0) return Unexpected("a backslash or a quote after the backslash");
      }
      content += rest_[0];
    }
    TUSK_TRY(Expect(quote));
    return Value(std::move(content));
  }

  Result<Value> Named(bool active) {
    std::string name = TakeName();
    if (name.empty()) return Unexpected("a value");
    if (name == "true" || name == "false" || name == "null") return name == "null" ? Value() : Value(name == "true");
    // The colon of `a ? b : concat(c, d)` does not make b a prefix.
    const std::string_view after_name = rest_;
    if (Take(":")) {
      const std::string function = TakeName();
      if (Take("(") && !scope_.functions.contains(function)) return Call(name + ":" + function, active);
      rest_ = after_name;
    }
    if (Take("(")) return Call(name, active);
    if (const auto found = scope_.variables.find(name); found != scope_.variables.end())
      return Value(std::string(text::Trim(found->second)));
    if (const auto found = scope_.constants.find(name); found != scope_.constants.end()) return Value(found->second);
    if (const size_t power = std::string_view("KMGTP").find(name[0]); power != name.npos && name.substr(1) == "B")
      return Value(int64_t{1024} << (10 * power));
    if (active && scope_.undefined == nullptr) {
      const char* const hint = rest_.starts_with('.') ? "; a name with dots needs wf:conf('NAME') or coord:conf('NAME')" : "";
      return InvalidArgument("variable [" + name + "] cannot be resolved" + hint);
    }
    if (active) scope_.undefined->insert(name);
    return Unknown();
  }

  Result<Value> Call(const std::string& name, bool active) {
    const auto found = scope_.functions.find(name);
    if (found == scope_.functions.end()) return InvalidArgument("the function " + name + " is not supported here");
    Arguments arguments;
    while (!Take(")")) {
      if (!arguments.empty() && !Take(",")) return Unexpected(", or )");
      TUSK_ASSIGN(Value argument, Conditional(active));
      arguments.push_back(std::move(argument));
      if (arguments.size() > found->second.arity) break;
    }
    if (arguments.size() != found->second.arity)
      return InvalidArgument(name + " takes " + std::to_string(found->second.arity) + " arguments");
    if (!active || !found->second.call || std::ranges::any_of(arguments, HasUnknown)) return Unknown();
    TUSK_ASSIGN(Value result, found->second.call(arguments));
    if (ToText(result).size() > kMaxValueBytes) return InvalidArgument("the result of " + name + " is larger than 1 MiB");
    return result;
  }

  std::string_view& rest_;
  const Scope& scope_;
  int depth_ = 0;
};

Status EvaluateInPlace(Element* element, const Scope& scope, size_t* bytes) {
  std::vector<std::string*> texts{&element->text};
  for (auto& [name, value] : element->attributes) texts.push_back(&value);
  for (std::string* const text : texts) {
    auto evaluated = Evaluate(*text, scope);
    if (!evaluated.ok()) return evaluated.status().WithContext("line " + std::to_string(element->line));
    *text = std::move(*evaluated);
    *bytes += text->size();
    if (*bytes > 4 * kMaxValueBytes) return element->Refuse("the values are larger than 4 MiB");
  }
  for (Element& child : element->children) TUSK_TRY(EvaluateInPlace(&child, scope, bytes));
  return OkStatus();
}

}  // namespace

Result<std::string> Evaluate(std::string_view text, const Scope& scope) {
  std::string out;
  for (size_t begin = text.find("${"); begin != text.npos; begin = text.find("${")) {
    const bool is_escaped = begin > 0 && text[begin - 1] == '\\';
    const std::string_view expression = text.substr(begin);
    out += text.substr(0, is_escaped ? begin - 1 : begin);
    text.remove_prefix(begin + 2);
    const Result<Value> value = is_escaped ? Value(std::string("${")) : Interpreter(&text, scope).Enclosed("}", true);
    if (!value.ok()) return value.status().WithContext(expression.substr(0, std::min<size_t>(expression.find('}'), 200) + 1));
    out += ToText(*value);
    if (out.size() > kMaxValueBytes) return InvalidArgument("a value is larger than 1 MiB");
  }
  return out.append(text);
}

Result<Element> Evaluate(const Element& element, const Scope& scope) {
  Element evaluated = element;
  size_t bytes = 0;
  TUSK_TRY(EvaluateInPlace(&evaluated, scope, &bytes));
  return evaluated;
}

}  // namespace tusk::flow::oozie
