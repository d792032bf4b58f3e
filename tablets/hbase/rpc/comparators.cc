#include "tablets/hbase/rpc/comparators.h"

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "tablets/hbase/rpc/exceptions.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets::hbase {
namespace {

using Order = Comparison::Order;

std::string Latin1ToUtf8(std::string_view bytes) {
  std::string text;
  for (const char c : bytes) {
    const auto byte = static_cast<uint8_t>(c);
    if (byte >= 0x80) text += static_cast<char>(0xC0 | byte >> 6);
    text += static_cast<char>(byte >= 0x80 ? byte & 0xBF : byte);
  }
  return text;
}

Result<Order> RegexOrder(const pb::Comparator& regex) {
  // The letters of java.util.regex.Pattern's flags, from bit 0 on.
  constexpr std::string_view kFlags = "dixm-su";
  constexpr uint32_t kLiteral = 16;
  if ((regex.option() & kLiteral) != 0) return NotSupported("the flag LITERAL of a RegexStringComparator");
  if ((regex.option() >> kFlags.size()) != 0)
    return NotSupported("the flag CANON_EQ or UNICODE_CHARACTER_CLASS of a RegexStringComparator");
  if (regex.has_engine() && regex.engine() != "JAVA")
    return NotSupported("the regular expression engine " + QuoteKey(regex.engine()));
  std::string flags = "(?-s)";
  for (size_t bit = 0; bit < kFlags.size(); ++bit) {
    if ((regex.option() >> bit & 1) != 0) flags.append({'(', '?', kFlags[bit], ')'});
  }
  TUSK_ASSIGN(Order order, Comparison::PatternOrder(flags + regex.operand(), false));
  if (regex.charset() == "UTF-8") return order;
  if (regex.charset() != "ISO-8859-1") return NotSupported("the character set " + QuoteKey(regex.charset()));
  return Order([order](std::string_view bytes) { return order(Latin1ToUtf8(bytes)); });
}

Order LongOrder(const std::string& operand) {
  return [operand](std::string_view bytes) -> Result<int> {
    if (bytes.size() != 8 || operand.size() != 8)
      return InvalidArgument("LongComparator needs values of 8 bytes, but has met " + QuoteKey(bytes));
    const auto a = static_cast<int64_t>(BigEndian(bytes)), b = static_cast<int64_t>(BigEndian(operand));
    return a < b ? -1 : a > b ? 1 : 0;
  };
}

// The operations 1 to 3 are AND, OR and XOR. Bytes count as equal if the result has any bit.
Order BitOrder(const std::string& operand, uint32_t operation) {
  return [operand, operation](std::string_view bytes) {
    for (size_t i = 0; i < bytes.size() && bytes.size() == operand.size(); ++i) {
      if ((operation == 1 ? bytes[i] & operand[i] : operation == 2 ? bytes[i] | operand[i] : bytes[i] ^ operand[i]) != 0)
        return 0;
    }
    return -1;
  };
}

Order ComponentOrder(const std::string& operand, size_t offset) {
  return [operand, offset](std::string_view bytes) -> Result<int> {
    if (bytes.size() < offset + operand.size())
      return InvalidArgument("BinaryComponentComparator reaches beyond the end of " + QuoteKey(bytes));
    return bytes.compare(offset, operand.size(), operand);
  };
}

Result<Order> OrderOf(const pb::Pair& object) {
  TUSK_ASSIGN(const std::string_view name, BuiltInClassOf(object));
  TUSK_ASSIGN(const auto comparator, Decode<pb::Comparator>(object.value()));
  // No stored value is null.
  if (name == "NullComparator") return Order([](std::string_view) { return -1; });
  if (name == "SubstringComparator") return Comparison::PatternOrder(comparator.operand(), true);
  if (name == "RegexStringComparator") return RegexOrder(comparator);
  if (name == "BinaryComponentComparator") return ComponentOrder(comparator.operand(), comparator.option());
  TUSK_ASSIGN(const auto operand, Decode<pb::Text>(comparator.operand()));
  if (name == "BinaryComparator" || name == "BinaryPrefixComparator")
    return Comparison::BinaryOrder(operand.text(), name != "BinaryComparator");
  if (name == "LongComparator") return LongOrder(operand.text());
  if (name == "BitComparator") return BitOrder(operand.text(), comparator.option());
  return NotSupported("the comparator " + QuoteKey(name));
}

}  // namespace

Result<std::string_view> BuiltInClassOf(const pb::Pair& object) {
  constexpr std::string_view kPackage = "org.apache.hadoop.hbase.filter.";
  if (!object.name().starts_with(kPackage)) return NotSupported("the custom class " + QuoteKey(object.name()));
  return std::string_view(object.name()).substr(kPackage.size());
}

Result<std::string_view> OperatorOf(uint32_t operation) {
  constexpr std::string_view kOperators[] = {"<", "<=", "=", "!=", ">=", ">", ""};
  if (operation >= std::size(kOperators)) return NotSupported("the operator " + std::to_string(operation));
  return kOperators[operation];
}

Result<Comparison> ToComparison(uint32_t operation, const pb::Pair& comparator) {
  TUSK_ASSIGN(const std::string_view text, OperatorOf(operation));
  TUSK_ASSIGN(Order order, OrderOf(comparator));
  return Comparison(text, std::move(order));
}

}  // namespace tusk::tablets::hbase
