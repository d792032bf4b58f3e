#include "tablets/hbase/comparison.h"

#include <algorithm>
#include <array>
#include <cctype>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/java/linear_regex.h"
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

// The only order that never falls as the bytes rise.
struct BinaryComparator {
  int operator()(std::string_view bytes) const { return (is_prefix ? bytes.substr(0, operand.size()) : bytes).compare(operand); }

  std::string operand;
  bool is_prefix;
};

}  // namespace

Comparison::Order Comparison::BinaryOrder(std::string operand, bool is_prefix) {
  return BinaryComparator{std::move(operand), is_prefix};
}

Result<Comparison::Order> Comparison::PatternOrder(std::string_view operand, bool is_substring) {
  TUSK_ASSIGN(const java::LinearRegex pattern, CompilePattern(operand, is_substring));
  return Order([pattern, shown = QuoteKey(operand)](std::string_view bytes) -> Result<int> {
    const Result<bool> is_found = IsUtf8(bytes) ? pattern.Matches(bytes) : pattern.Matches(text::ReplaceInvalidUtf8(bytes));
    if (is_found.ok()) return *is_found ? 0 : -1;
    return is_found.status().WithContext("cannot use the regular expression " + shown + " for " + QuoteKey(bytes));
  });
}

Comparison::Comparison(std::string_view operation, Order order)
    : if_less_(operation.starts_with('<') || operation == "!="),
      if_equal_(operation.ends_with('=') && operation != "!="),
      if_greater_(operation.starts_with('>') || operation == "!="),
      order_(std::move(order)) {}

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
  const std::string operand(comparator.substr(colon + 1));
  if (!is_pattern) return Comparison(operation, BinaryOrder(operand, kind == "binaryprefix"));
  if (operation != "=" && operation != "!=") return InvalidArgument(std::string(kind) + " can be used only with = and !=");
  TUSK_ASSIGN(Order order, PatternOrder(operand, kind == "substring"));
  return Comparison(operation, std::move(order));
}

Result<bool> Comparison::Holds(std::string_view bytes) const {
  TUSK_ASSIGN(const int order, order_(bytes));
  return order < 0 ? if_less_ : order == 0 ? if_equal_ : if_greater_;
}

std::optional<std::string_view> Comparison::NextCandidate(std::string_view bytes) const {
  const auto* const binary = order_.target<BinaryComparator>();
  if (binary == nullptr) return bytes;
  if ((*binary)(bytes) < 0) return binary->operand;
  return if_greater_ ? std::optional(bytes) : std::nullopt;
}

}  // namespace tusk::tablets::hbase
