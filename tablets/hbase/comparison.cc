#include "tablets/hbase/comparison.h"

#include <re2/re2.h>

#include <algorithm>
#include <array>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/encoding.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets::hbase {
namespace {

// Rewrites or refuses what RE2 would accept with another meaning than Java gives it.
Result<std::string> FromJavaPattern(std::string_view java) {
  std::string pattern;
  // Where the members of the open character class begin. A ] in that place is a member.
  size_t members = std::string_view::npos;
  for (size_t at = 0; at < java.size();) {
    const std::string_view rest = java.substr(at);
    const bool in_class = members != std::string_view::npos;
    const bool is_backreference = rest.size() > 1 && rest[0] == '\\' && rest[1] >= '1' && rest[1] <= '9';
    if (is_backreference || rest.starts_with("\\v") || rest.starts_with("\\C") || rest.starts_with("(?U") ||
        (in_class && (rest[0] == '[' || rest.starts_with("&&")))) {
      return InvalidArgument("the regular expression " + QuoteKey(java) + " is not supported from " + QuoteKey(rest) +
                             " on; write it without \\v, \\C, (?U), backreferences and nested character classes");
    }
    size_t length = rest[0] == '\\' ? 2 : 1;
    if (rest.starts_with("\\Q")) length = std::min(rest.find("\\E"), rest.size()) + 2;
    if (rest[0] == '[') members = at + (rest.starts_with("[^") ? 2 : 1);
    if (rest[0] == ']' && at != members) members = std::string_view::npos;
    const std::string_view token = rest.substr(0, length);
    if (token == "$" && !in_class) {
      pattern += R"((?:(?:\r\n|[\n\r\x{85}\x{2028}\x{2029}])?$))";
    } else if (token == "\\s") {
      pattern += in_class ? "[:space:]" : "[[:space:]]";
    } else {
      pattern += token;
    }
    at += length;
  }
  return pattern;
}

Result<std::shared_ptr<const RE2>> CompilePattern(std::string_view operand, bool is_substring) {
  RE2::Options options;
  options.set_log_errors(false);
  options.set_max_mem(1 << 20);
  options.set_dot_nl(true);
  options.set_literal(is_substring);
  options.set_case_sensitive(!is_substring);
  std::string text = text::ReplaceInvalidUtf8(operand);
  if (!is_substring) {
    TUSK_ASSIGN(text, FromJavaPattern(text));
  }
  auto pattern = std::make_shared<const RE2>(text, options);
  if (pattern->ok()) return pattern;
  return InvalidArgument("the regular expression " + QuoteKey(operand) + " is no RE2 expression: " + QuoteKey(pattern->error()));
}

}  // namespace

Result<Comparison> Comparison::Parse(std::string_view operation, std::string_view comparator) {
  constexpr std::array<std::string_view, 6> kOperations = {"<", "<=", "=", "!=", ">=", ">"};
  if (std::ranges::find(kOperations, operation) == kOperations.end()) {
    return InvalidArgument(QuoteKey(operation) + " is no operator; use <, <=, =, !=, >= or >");
  }
  const size_t colon = comparator.find(':');
  const std::string_view kind = comparator.substr(0, colon);
  const bool is_pattern = kind == "regexstring" || kind == "substring";
  if (colon == std::string_view::npos || (!is_pattern && kind != "binary" && kind != "binaryprefix")) {
    return InvalidArgument("the comparator " + QuoteKey(comparator) +
                           " is not supported; begin it with binary:, binaryprefix:, regexstring: or substring:");
  }
  Comparison comparison;
  comparison.if_less_ = operation[0] == '<' || operation[0] == '!';
  comparison.if_greater_ = operation[0] == '>' || operation[0] == '!';
  comparison.if_equal_ = operation.back() == '=' && operation[0] != '!';
  comparison.is_prefix_ = kind == "binaryprefix";
  comparison.operand_ = comparator.substr(colon + 1);
  if (!is_pattern) return comparison;
  if (comparison.if_less_ != comparison.if_greater_)
    return InvalidArgument(std::string(kind) + " can be used only with = and !=");
  TUSK_ASSIGN(comparison.pattern_, CompilePattern(comparison.operand_, kind == "substring"));
  return comparison;
}

bool Comparison::Holds(std::string_view bytes) const {
  if (pattern_ != nullptr) {
    const bool is_found = IsUtf8(bytes) ? RE2::PartialMatch(re2::StringPiece(bytes.data(), bytes.size()), *pattern_)
                                        : RE2::PartialMatch(text::ReplaceInvalidUtf8(bytes), *pattern_);
    return is_found == if_equal_;
  }
  const int order = (is_prefix_ ? bytes.substr(0, operand_.size()) : bytes).compare(operand_);
  return order < 0 ? if_less_ : order == 0 ? if_equal_ : if_greater_;
}

}  // namespace tusk::tablets::hbase
