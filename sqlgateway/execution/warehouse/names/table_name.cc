#include "sqlgateway/execution/warehouse/names/table_name.h"

#include <charconv>

#include "common/text/qualified_name.h"

namespace tusk::sql::warehouse {

Result<TableName> ParseTableName(const std::string& text) {
  TableName table;
  const size_t at = text.ends_with('"') ? text.npos : text.rfind('@');
  std::string name = text.substr(0, at);
  if (at != text.npos) {
    const std::string version = text.substr(at + 1);
    const auto [end, error] = std::from_chars(version.data(), version.data() + version.size(), table.version);
    if (error != std::errc() || end != version.data() + version.size() || table.version < 0)
      return InvalidArgument("\"" + text + "\" names no table: behind @ stands a version, such as " + name + "@12");
  }
  const auto parts = text::SplitQualifiedName(name, text::UnquotedName::kAsWritten);
  if (parts.schema) table.name.schema = *parts.schema;
  table.name.name = parts.table;
  if (parts.table.empty() || parts.schema == "" || text.find('/') != text.npos)
    return InvalidArgument("\"" + text + "\" names no table; write SCHEMA.TABLE, or TABLE alone");
  return table;
}

}  // namespace tusk::sql::warehouse
