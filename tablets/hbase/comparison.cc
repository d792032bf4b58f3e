#include "tablets/hbase/comparison.h"

#include <algorithm>
#include <array>
#include <cctype>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/encoding.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets::hbase {
namespace {

Result<java::LinearRegex> CompilePattern(std::string_view operand, bool is_substring) {
  std::string pattern = is_substring ? "(?iu)" : "";
  for (const char c : text::ReplaceInvalidUtf8(operand)) {
    if (is_substring && std::ispunct(static_cast<unsigned char>(c)) != 0) pattern += '\\';
    pattern += c;
  }
  auto regex = java::LinearRegex::Compile(pattern, {.dot_matches_all = true, .max_memory_bytes = 1 << 20});
  TUSK_TRY(regex.status().WithContext("cannot use the regular expression " + QuoteKey(operand)));
  return regex;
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

Result<bool> Comparison::Holds(std::string_view bytes) const {
  if (pattern_) {
    const Result<bool> is_found = IsUtf8(bytes) ? pattern_->Matches(bytes) : pattern_->Matches(text::ReplaceInvalidUtf8(bytes));
    if (is_found.ok()) return *is_found == if_equal_;
    return is_found.status().WithContext("cannot use the regular expression " + QuoteKey(operand_) + " for " + QuoteKey(bytes));
  }
  const int order = (is_prefix_ ? bytes.substr(0, operand_.size()) : bytes).compare(operand_);
  return order < 0 ? if_less_ : order == 0 ? if_equal_ : if_greater_;
}

}  // namespace tusk::tablets::hbase
