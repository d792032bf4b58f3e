#include "cluster/console/sql/lineage.h"

#include <map>
#include <string>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"

namespace tusk::console {
namespace {

constexpr size_t kMaxAskedRelations = 1000;
constexpr char kLineageSession[] = "-c default_transaction_read_only=on -c tusk.mode=interactive";

constexpr std::pair<const char*, const char*> kLineageQueries[] = {
    {"sources", R"(
      SELECT schemaname AS schema, relname AS name, is_table, source_schema, source_name, source_location
      FROM pg_catalog.pg_relation_sources)"},
    {"table_sources", R"(
      SELECT schemaname AS schema, relname AS name, source_schema, source_name, version FROM pg_catalog.pg_table_sources)"},
    {"continuous_views", "SELECT schemaname AS schema, matviewname AS name, state, error FROM pg_catalog.pg_continuous_views"},
    {"subscriptions", "SELECT subname AS name, state, error, lag_ms FROM pg_catalog.pg_stat_subscription"},
    {"subscribed_tables", R"(
      SELECT subname AS subscription, schemaname AS schema, tablename AS name, state, error
      FROM pg_catalog.pg_stat_subscription_tables)"}};

// Returns the names in each schema as a list of literals.
Result<std::map<std::string, std::string>> NamesBySchema(const json::object& request) {
  TUSK_TRY(CheckMembers(request, {"relations"}));
  const json::array* const relations = request.contains("relations") ? request.at("relations").if_array() : nullptr;
  if (relations == nullptr || relations->size() > kMaxAskedRelations)
    return InvalidArgument("relations must be a list of at most " + std::to_string(kMaxAskedRelations) + " objects");
  std::map<std::string, std::string> lists;
  for (const json::value& relation : *relations) {
    if (!relation.is_object()) return InvalidArgument("a relation must be an object with a schema and a name");
    TUSK_ASSIGN(const std::string schema, TextMember(relation.get_object(), "schema"));
    TUSK_ASSIGN(const std::string name, TextMember(relation.get_object(), "name"));
    std::string& list = lists[schema];
    list += FormatSql("{}{}", RawSql(list.empty() ? "" : ", "), SqlString(name));
  }
  return lists;
}

}  // namespace

Result<json::object> ReadLineage(const Gateway& gateway, const Caller& caller) {
  TUSK_ASSIGN(const auto connection, GatewayConnection::Open(gateway, caller, kLineageSession));
  json::object lineage;
  for (const auto& [name, query] : kLineageQueries) {
    TUSK_ASSIGN(const ResultPointer rows, connection->Query(query));
    lineage[name] = ObjectsJson(rows.get());
  }
  return lineage;
}

Result<json::object> ReadLastChanges(const Gateway& gateway, const Caller& caller, const json::object& request) {
  TUSK_ASSIGN(const auto lists, NamesBySchema(request));
  TUSK_ASSIGN(const auto connection, GatewayConnection::Open(gateway, caller, kLineageSession));
  json::array relations;
  for (const auto& [schema, names] : lists) {
    const std::string query = FormatSql(
        "SELECT schemaname AS schema, relname AS name, relkind AS kind, (extract(epoch FROM changed_at) * 1000)::bigint AS "
        "changed_ms, operation, usename AS user, version, table_id, ispopulated, read_versions "
        "FROM pg_catalog.pg_relation_changes WHERE schemaname = {} AND relname IN ({})",
        SqlString(schema), RawSql(names));
    TUSK_ASSIGN(const ResultPointer rows, connection->Query(query));
    for (json::value& row : ObjectsJson(rows.get())) relations.push_back(std::move(row));
  }
  return json::object{{"relations", std::move(relations)}};
}

}  // namespace tusk::console
