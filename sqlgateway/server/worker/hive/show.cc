// SHOW and DESCRIBE.
#include <algorithm>
#include <set>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/server/worker/hive/statements.h"
#include "sqlgateway/server/worker/listed_rows.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker {
namespace {

using ShownRows = std::vector<std::vector<std::string>>;
using ShowKind = hive::Show::Kind;

Outcome ShowRows(std::vector<std::string> names, ShownRows rows) {
  return {"SHOW", std::make_unique<ListedRows>(std::move(names), std::move(rows))};
}

template <class Names>
Outcome ShowNames(const char* heading, const Names& names, const std::optional<std::string>& pattern) {
  ShownRows rows;
  for (const std::string& name : names) {
    if (!pattern || hive::MatchesShowPattern(name, *pattern)) rows.push_back({name});
  }
  return ShowRows({heading}, std::move(rows));
}

Result<catalog::Schema> FindHiveDatabase(Work& work, const std::string& written) {
  TUSK_ASSIGN(const std::string name, written.empty() ? CurrentSchema(work) : written);
  for (catalog::Schema& schema : work.names.Schemas()) {
    if (schema.name == name) return std::move(schema);
  }
  return Refuse(sqlstate::kUndefinedSchema, "database \"" + HiveDatabaseOf(name) + "\" does not exist");
}

Result<Outcome> ShowRelations(Work& work, const hive::Show& show) {
  using Kind = catalog::Definition::Kind;
  TUSK_ASSIGN(const catalog::Schema schema, FindHiveDatabase(work, show.name.schema));
  std::vector<std::string> schemas{schema.name};
  if (!work.state.temporary.empty() && show.name.schema.empty()) schemas.emplace_back(catalog::kTemporary);
  std::set<std::string> names;
  for (const std::string& each : schemas) {
    TUSK_ASSIGN(const std::vector<catalog::Relation> relations, work.names.Stored(each));
    for (const catalog::Relation& relation : relations) {
      if (relation.Is(Kind::kView) || (show.kind == ShowKind::kTables && (relation.is_table() || relation.Is(Kind::kFiles))))
        names.insert(relation.name);
    }
  }
  return ShowNames("tab_name", names, show.pattern);
}

std::string HiveColumnList(std::span<const hive::Column> columns) {
  std::vector<std::string> lines;
  for (const hive::Column& column : columns) {
    lines.push_back(FormatSql(
        "  {} {}{}{}", SqlName(column.name, text::SqlDialect::kHive), RawSql(hive::HiveName(column.type)),
        RawSql(column.not_null ? " NOT NULL" : ""),
        RawSql(column.comment.empty() ? "" : FormatSql(" COMMENT {}", SqlString(column.comment, text::SqlDialect::kHive)))));
  }
  return "(\n" + text::Join(lines, ",\n") + ")";
}

Result<std::string> HiveCreateText(const HiveTable& table) {
  if (!table.snapshot && !files::IsHiveTable(table.relation.definition->options)) {
    for (const auto& [name, value] : table.relation.definition->options) {
      if (name == kHiveViewOption) return value;
    }
    return Refuse(sqlstate::kNotSupported, "\"" + table.relation.name + "\" was not created in Hive's language",
                  "Describe it with tusk sql.");
  }
  std::string text = std::string(table.is_external() ? "CREATE EXTERNAL TABLE " : "CREATE TABLE ") +
                     text::QuoteSqlName(table.relation.name, text::SqlDialect::kHive) + HiveColumnList(table.data_columns());
  hive::Properties properties = table.properties;
  if (const auto comment = properties.extract("comment"))
    text += FormatSql("\nCOMMENT {}", SqlString(comment.mapped(), text::SqlDialect::kHive));
  if (table.partition_count > 0) text += "\nPARTITIONED BY " + HiveColumnList(table.partition_columns());
  if (const auto serde = properties.extract(hive::kSerdeProperty))
    text += FormatSql("\nROW FORMAT SERDE {}", SqlString(serde.mapped(), text::SqlDialect::kHive));
  if (const auto format = properties.find(hive::kFormatProperty);
      format != properties.end() && format->second.find('.') == std::string::npos)
    text += "\nSTORED AS " + text::ToUpper(properties.extract(format).mapped());
  if (table.is_external()) text += FormatSql("\nLOCATION {}", SqlString(table.location(), text::SqlDialect::kHive));
  std::vector<std::string> lines;
  for (const auto& [name, value] : properties)
    lines.push_back(FormatSql("  {}={}", SqlString(name, text::SqlDialect::kHive), SqlString(value, text::SqlDialect::kHive)));
  return lines.empty() ? text : text + "\nTBLPROPERTIES (\n" + text::Join(lines, ",\n") + ")";
}

Result<Outcome> DescribeHiveTable(const HiveTable& table, const hive::Show& show) {
  ShownRows rows;
  const auto add_columns = [&](std::span<const hive::Column> columns) {
    for (const hive::Column& column : columns) {
      if (!show.pattern || column.name == *show.pattern)
        rows.push_back({column.name, hive::HiveName(column.type), column.comment});
    }
  };
  const auto add_heading = [&rows](const char* heading) { rows.insert(rows.end(), {{"", "", ""}, {heading, "", ""}}); };
  add_columns(table.columns);
  if (rows.empty()) return Refuse(sqlstate::kUndefinedColumn, "column \"" + show.pattern.value_or("") + "\" does not exist");
  if (!show.pattern && table.partition_count > 0) {
    add_heading("# Partition Information");
    rows.push_back({"# col_name", "data_type", "comment"});
    add_columns(table.partition_columns());
  }
  if (!show.pattern && show.formatted) {
    add_heading("# Detailed Table Information");
    rows.push_back({"Database:", HiveDatabaseOf(table.relation.schema), ""});
    rows.push_back({"Owner:", table.relation.owner, ""});
    if (!table.is_view()) rows.push_back({"Location:", "hdfs://" + table.location(), ""});
    rows.push_back({"Table Type:",
                    table.is_view()       ? "VIRTUAL_VIEW"
                    : table.is_external() ? "EXTERNAL_TABLE"
                                          : "MANAGED_TABLE",
                    ""});
    rows.push_back({"Table Parameters:", "", ""});
    for (const auto& [name, value] : table.properties) rows.push_back({"", name, value});
  }
  return ShowRows({"col_name", "data_type", "comment"}, std::move(rows));
}

Result<Outcome> ShowOfTable(Work& work, const hive::Show& show) {
  TUSK_ASSIGN(const HiveTable table, OpenHiveTable(work, show.name));
  if (show.kind == ShowKind::kDescribe) return DescribeHiveTable(table, show);
  std::vector<std::string> names;
  if (show.kind == ShowKind::kColumns) {
    for (const hive::Column& column : table.columns) names.push_back(column.name);
    return ShowNames("field", names, show.pattern);
  }
  if (show.kind == ShowKind::kPartitions) {
    if (table.partition_count == 0)
      return Refuse(sqlstate::kWrongObjectType, "\"" + show.name.name + "\" is not a partitioned table");
    TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(table, show.partition));
    TUSK_ASSIGN(names, PartitionNames(work, table, filter));
    return ShowNames("partition", names, std::nullopt);
  }
  ShownRows rows;
  if (show.kind == ShowKind::kCreateTable) {
    TUSK_ASSIGN(const std::string text, HiveCreateText(table));
    for (size_t begin = 0; begin < text.size(); begin += rows.back()[0].size() + 1)
      rows.push_back({text.substr(begin, text.find('\n', begin) - begin)});
    return ShowRows({"createtab_stmt"}, std::move(rows));
  }
  for (const auto& [name, value] : table.properties) {
    if (!show.pattern || name == *show.pattern) rows.push_back({name, value});
  }
  return ShowRows({"prpt_name", "prpt_value"}, std::move(rows));
}

}  // namespace

Result<Outcome> RunHive(Work& work, FileChanges& /*files*/, const hive::Show& show) {
  if (show.kind == ShowKind::kFunctions) return ShowNames("tab_name", hive::FunctionNames(), show.pattern);
  if (show.kind == ShowKind::kTables || show.kind == ShowKind::kViews) return ShowRelations(work, show);
  if (show.kind == ShowKind::kDatabases) {
    std::set<std::string> names;
    for (const catalog::Schema& schema : work.names.Schemas()) {
      if (schema.name != catalog::kTemporary) names.insert(HiveDatabaseOf(schema.name));
    }
    return ShowNames("database_name", names, show.pattern);
  }
  if (show.kind != ShowKind::kDatabase) return ShowOfTable(work, show);
  TUSK_ASSIGN(const catalog::Schema schema, FindHiveDatabase(work, show.name.schema));
  return ShowRows({"db_name", "comment", "location", "owner_name"},
                  {{HiveDatabaseOf(schema.name), work.names.CommentOf(schema), "hdfs://" + work.catalog.FolderOf(schema.name),
                    schema.owner}});
}

}  // namespace tusk::sql::worker
