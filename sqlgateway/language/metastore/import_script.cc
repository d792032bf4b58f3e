#include "sqlgateway/language/metastore/import_script.h"

#include <algorithm>
#include <functional>
#include <map>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/hive/lexer.h"
#include "sqlgateway/language/hive/parse.h"
#include "sqlgateway/language/hive/storage.h"

namespace tusk::sql::metastore {
namespace {

// The shell would replace ${NAME}, also within quotes.
Sql ScriptString(const std::string& value) {
  const std::string quoted = SqlString(value, text::SqlDialect::kHive).sql();
  std::string escaped;
  for (const char c : quoted) escaped += c == '{' && escaped.ends_with('$') ? std::string("\\173") : std::string(1, c);
  return RawSql(escaped);
}

Sql ScriptName(const std::string& name) { return SqlName(name, text::SqlDialect::kHive); }

std::string ScriptType(const hive::Type& type) {
  if (!type.IsComplex()) return hive::HiveName(type);
  std::vector<std::string> parts;
  for (size_t i = 0; i < type.children.size(); ++i) {
    const std::string child = ScriptType(type.children[i]);
    parts.push_back(type.Is(hive::kStruct) ? FormatSql("{}:{}", ScriptName(type.names[i]), RawSql(child)) : child);
  }
  return (type.Is(hive::kArray) ? "array<" : type.Is(hive::kMap) ? "map<" : "struct<") + text::Join(parts, ",") + ">";
}

std::string ScriptColumns(std::span<const hive::Column> columns) {
  std::vector<std::string> items;
  for (const hive::Column& column : columns) {
    items.push_back(FormatSql("{} {}", ScriptName(column.name), RawSql(ScriptType(column.type))));
    if (!column.comment.empty()) items.back() += FormatSql(" COMMENT {}", ScriptString(column.comment));
  }
  return " (" + text::Join(items) + ")";
}

Result<std::string> RegisterText(hive::Register registration, const LocationMap& map) {
  hive::CreateTable& object = registration.object;
  const std::span<const hive::Column> columns(object.columns);
  const bool is_view = registration.kind == hive::Drop::Kind::kView;
  std::string text = FormatSql("REGISTER DATABASE {}", ScriptName(object.name.schema));
  if (registration.kind != hive::Drop::Kind::kDatabase) {
    text = FormatSql("REGISTER {} {}.{}", RawSql(is_view ? "VIEW" : "TABLE"), ScriptName(object.name.schema),
                     ScriptName(object.name.name));
    text += ScriptColumns(columns.first(columns.size() - object.partition_count));
  }
  if (object.partition_count > 0) text += "\nPARTITIONED BY" + ScriptColumns(columns.last(object.partition_count));
  if (!registration.owner.empty()) text += FormatSql("\nOWNER {}", ScriptString(registration.owner));
  if (!object.location.empty()) {
    TUSK_ASSIGN(const std::string location, map.Apply(object.location));
    text += FormatSql("\nLOCATION {}", ScriptString(location));
  }
  const auto query = object.properties.extract(hive::kViewTextProperty);
  std::vector<std::string> lines;
  for (const auto& [name, value] : object.properties)
    lines.push_back(FormatSql("  {}={}", ScriptString(name), ScriptString(value)));
  if (!lines.empty()) text += "\nPROPERTIES (\n" + text::Join(lines, ",\n") + ")";
  if (is_view) {
    if (hive::EngineOfView(object.properties).empty()) TUSK_TRY(hive::Parse(query.mapped()).status());
    text += FormatSql("\nAS {}", ScriptString(query.mapped()));
  }
  if (text.find("${") != std::string::npos) return InvalidArgument("a name contains ${, which a script takes for a variable");
  TUSK_TRY(hive::Parse(text).status());
  return text;
}

std::string WithoutLastSlashes(const std::string& location) { return location.substr(0, location.find_last_not_of('/') + 1); }

}  // namespace

Result<LocationMap> LocationMap::Parse(const std::vector<std::string>& rules) {
  LocationMap map;
  for (const std::string& rule : rules) {
    const size_t mark = rule.find('=');
    if (mark == std::string::npos || mark == 0 || mark + 1 == rule.size())
      return InvalidArgument("--map " + rule + " is not OLD=NEW, such as hdfs://old:8020=/");
    map.rules_.emplace_back(WithoutLastSlashes(rule.substr(0, mark)), WithoutLastSlashes(rule.substr(mark + 1)));
  }
  std::ranges::stable_sort(map.rules_, std::greater(), [](const auto& rule) { return rule.first.size(); });
  return map;
}

Result<std::string> LocationMap::Apply(const std::string& location) const {
  for (const auto& [old_prefix, new_prefix] : rules_) {
    if ((location + "/").starts_with(old_prefix + "/")) return new_prefix + location.substr(old_prefix.size());
  }
  const size_t scheme = location.find("://");
  const std::string host = location.substr(0, location.find('/', scheme == std::string::npos ? 0 : scheme + 3));
  return InvalidArgument("no --map covers " + location + "; copy its files, and add --map " + (host.empty() ? "/" : host) + "=/");
}

Result<std::string> ImportStatement(const Database& database, const LocationMap& map) {
  return RegisterText(RegistrationOf(database), map);
}

Result<std::string> ImportStatement(const Table& table, const LocationMap& map, bool keeps_managed) {
  TUSK_ASSIGN(hive::Register registration, RegistrationOf(table));
  hive::Properties& properties = registration.object.properties;
  const std::string provider = hive::ProviderOf(properties);
  if (!provider.empty() && ListsPartitions(table) && hive::PropertyOr(properties, "spark.sql.partitionProvider", "") != "catalog")
    return InvalidArgument("the metastore does not list the table's partitions; run MSCK REPAIR TABLE in Spark");
  if (!keeps_managed) properties.erase(hive::kPurgeProperty);
  // Trino repeats the location of a Delta table here.
  if (provider == "delta") properties.erase("location");
  return RegisterText(std::move(registration), map);
}

bool ListsPartitions(const Table& table) {
  return !table.partition_keys.empty() && hive::ProviderOf(table.parameters) != "delta";
}

Result<std::string> ImportClause(const Table& table, const Partition& partition, const LocationMap& map) {
  TUSK_TRY(CheckPartitionFits(table, partition));
  std::vector<std::string> values;
  values.reserve(partition.values.size());
  for (size_t i = 0; i < partition.values.size(); ++i)
    values.push_back(FormatSql("{}={}", ScriptName(table.partition_keys[i].name), ScriptString(partition.values[i])));
  std::string clause = "\nPARTITION (" + text::Join(values) + ")";
  TUSK_ASSIGN(const std::string location, map.Apply(partition.storage.location));
  const Result<std::string> root = map.Apply(LocationOf(table));
  if (!root.ok() || location != WithoutLastSlashes(*root) + "/" + PartitionNameOf(table, partition.values))
    clause += FormatSql(" LOCATION {}", ScriptString(location));
  return clause;
}

std::vector<Table> InOrderOfDependency(std::vector<Table> views) {
  std::map<std::string, Table> waiting;
  for (Table& view : views) {
    const std::string name = text::ToLower(view.database + "." + view.name);
    waiting.emplace(name, std::move(view));
  }
  std::vector<Table> ordered;
  // Hive's expanded text has each name with its database.
  const std::function<void(const std::string&, int)> add = [&](const std::string& name, int depth) {
    constexpr int kMaxDepth = 200;
    if (depth > kMaxDepth || !waiting.contains(name)) return;
    Table view = std::move(waiting.extract(name).mapped());
    hive::Lexer lexer(view.expanded_text);
    std::string qualifier, previous;
    for (hive::Token token = lexer.Next(); token.kind != hive::Token::Kind::kEnd; token = lexer.Next()) {
      if (previous == ".") add(qualifier + "." + token.text, depth + 1);
      qualifier = std::exchange(previous, token.text);
    }
    ordered.push_back(std::move(view));
  };
  while (!waiting.empty()) add(std::string(waiting.begin()->first), 0);
  return ordered;
}

}  // namespace tusk::sql::metastore
