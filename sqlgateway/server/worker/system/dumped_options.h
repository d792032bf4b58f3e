// The options of an external table in a dump. SQL would fold, cut or split some of Hive's names, such as hive.partition.day=A.
// Such an option is shown as hive.option.NUMBER, whose value is LENGTH:NAME=VALUE.
//
// Thread: pure functions.
#pragma once

#include <charconv>
#include <string>
#include <utility>

#include "common/base/result.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::worker {

inline constexpr char kWrappedOptionPrefix[] = "hive.option.";

// Returns NAME=VALUE. `number` tells the options of one table apart.
inline std::string DumpedOption(const std::string& name, const std::string& value, size_t number) {
  constexpr size_t kMaxIdentifierBytes = 63;
  const bool survives = name.size() <= kMaxIdentifierBytes && name == text::ToLower(name) && name.find('=') == name.npos;
  if (survives || !name.starts_with("hive.")) return name + "=" + value;
  return kWrappedOptionPrefix + std::to_string(number) + "=" + std::to_string(name.size()) + ":" + name + "=" + value;
}

inline Result<std::pair<std::string, std::string>> RestoredOption(const std::string& name, const std::string& value) {
  if (!name.starts_with(kWrappedOptionPrefix)) return std::pair(name, value);
  size_t length = 0;
  const char* const end = value.data() + value.size();
  const std::string rest(std::from_chars(value.data(), end, length).ptr, end);
  if (!rest.starts_with(":hive.") || length >= rest.size() - 1 || rest[1 + length] != '=')
    return Refuse(sqlstate::kInvalidParameter, "the option " + name + " is not as a dump writes it");
  return std::pair(rest.substr(1, length), rest.substr(length + 2));
}

}  // namespace tusk::sql::worker
