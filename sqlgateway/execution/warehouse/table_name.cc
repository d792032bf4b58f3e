#include "sqlgateway/execution/warehouse/table_name.h"

#include <charconv>
#include <utility>

namespace tusk::sql::warehouse {

Result<TableName> ParseTableName(const std::string& text) {
  TableName table;
  const size_t at = text.rfind('@');
  std::string name = text.substr(0, at);
  if (at != text.npos) {
    const std::string version = text.substr(at + 1);
    const auto [end, error] = std::from_chars(version.data(), version.data() + version.size(), table.version);
    if (error != std::errc() || end != version.data() + version.size() || table.version < 0)
      return InvalidArgument("\"" + text + "\" names no table: behind @ stands a version, such as " + name + "@12");
  }
  const size_t dot = name.find('.');
  if (dot != name.npos) table.name.schema = name.substr(0, dot);
  table.name.name = dot == name.npos ? std::move(name) : name.substr(dot + 1);
  if (table.name.name.empty() || (dot != text.npos && table.name.schema.empty()) || text.find('/') != text.npos)
    return InvalidArgument("\"" + text + "\" names no table; write SCHEMA.TABLE, or TABLE alone");
  return table;
}

}  // namespace tusk::sql::warehouse
