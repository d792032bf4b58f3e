#include "ingest/databases/sqoop/hive_table_name.h"

#include "common/text/ascii.h"
#include "common/text/qualified_name.h"
#include "common/text/sql_template.h"

namespace tusk::databases {

std::string HiveTableName::ToSql() const {
  if (schema == "default") return FormatSql("public.{}", SqlName(table));
  return schema.empty() ? SqlName(table).sql() : SqlName(schema, table).sql();
}

Result<HiveTableName> ParseHiveTableName(const std::string& flag_prefix, std::string_view database, std::string_view table,
                                         std::string_view source_table) {
  constexpr auto kUnquoted = text::UnquotedName::kLowerCase;
  table = text::Trim(table);
  text::QualifiedTableName name = text::SplitQualifiedName(table, kUnquoted);
  const bool has_third_part = !table.ends_with('"') && name.table.find('.') != std::string::npos;
  if (table.empty()) name.table = text::ToLower(source_table);
  if (name.table.empty() || name.schema == "" || has_third_part || (name.schema && !database.empty()))
    return InvalidArgument(flag_prefix + "-table wants TABLE, or SCHEMA.TABLE without " + flag_prefix + "-database");
  return HiveTableName{name.schema.value_or(text::UnquoteName(database, kUnquoted)), name.table};
}

}  // namespace tusk::databases
