// The names that HBase takes for tables, namespaces and column families. The table NAMESPACE:NAME has that name in all
// interfaces, but `default:` is left out.
//
// Thread: pure functions.
#pragma once

#include <clocale>
#include <cwctype>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/base/utf8.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets::hbase {

inline constexpr char kDefaultNamespace[] = "default", kSystemNamespace[] = "hbase";
// HBase makes a directory of each name.
inline constexpr size_t kMaxHbaseNameBytes = 255;

// HBase asks Java whether each UTF-16 code unit is alphabetic or a digit. The C library's class alnum has the same two properties.
inline bool IsLetterOrDigit(std::string_view character) {
  static const locale_t kUnicode = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
  if (character.size() > 3) return false;
  wint_t code = static_cast<uint8_t>(character[0]) & (character.size() == 1 ? 0x7Fu : 0x7Fu >> character.size());
  for (const char byte : character.substr(1)) code = code << 6 | (static_cast<uint8_t>(byte) & 0x3Fu);
  return (kUnicode != nullptr ? ::iswalnum_l(code, kUnicode) : std::iswalnum(code)) != 0;
}

inline bool IsHbaseName(std::string_view name, std::string_view punctuation) {
  if (name.empty() || name.size() > kMaxHbaseNameBytes || name == "zookeeper" || !IsUtf8(name)) return false;
  while (!name.empty()) {
    const size_t length = (name[0] & 0x80) == 0 ? 1 : Utf8SequenceLength(name);
    if (punctuation.find(name[0]) == punctuation.npos && !IsLetterOrDigit(name.substr(0, length))) return false;
    name.remove_prefix(length);
  }
  return true;
}

inline Status CheckNamespaceName(const std::string& name) {
  if (IsHbaseName(name, "_")) return OkStatus();
  return InvalidArgument(
      QuoteKey(name) +
      " cannot be the name of a namespace; use 1 to 255 bytes of letters, digits and underscores, but not zookeeper");
}

struct TableNameParts {
  static TableNameParts Of(const std::string& name) {
    const size_t colon = name.find(':');
    return {colon == name.npos ? kDefaultNamespace : name.substr(0, colon), name.substr(colon + 1)};
  }

  // A Java client that meets a table with any other name cannot even list the tables.
  Status Check() const {
    if (IsHbaseName(qualifier, "_-.") && qualifier[0] != '-' && qualifier[0] != '.') return CheckNamespaceName(space);
    return InvalidArgument(QuoteKey(qualifier) +
                           " cannot be the name of a table; use 1 to 255 bytes of letters, digits and underscores, with hyphens "
                           "and periods after the first, but not zookeeper");
  }

  std::string space, qualifier;
};

// This checks only what HBase forbids beyond the rule for all families, which is in tablets/model/table.h.
inline Status CheckNewFamilyName(const std::string& name) {
  if (!name.starts_with('.') && name != "recovered.edits") return OkStatus();
  return InvalidArgument(QuoteKey(name) +
                         " cannot be the name of a column family; HBase reserves recovered.edits and a leading period");
}

}  // namespace tusk::tablets::hbase
