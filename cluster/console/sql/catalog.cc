#include "cluster/console/sql/catalog.h"

#include <charconv>
#include <cstdlib>

#include "common/base/try.h"
#include "common/text/sql_template.h"

namespace tusk::console {
namespace {

constexpr uint64_t kDefaultTablePage = 200, kMaxTablePage = 20'000;

constexpr char kSchemasSql[] = R"(
  SELECT nspname AS name FROM pg_catalog.pg_namespace WHERE nspname NOT IN ('pg_catalog', 'information_schema') ORDER BY 1)";

// The last row has only the total, so that a page after the end has it too.
constexpr char kTablesSql[] = R"(
  WITH found AS MATERIALIZED (
    SELECT schemaname::text AS schema, relname::text AS name FROM pg_catalog.pg_relation_names
    WHERE $1::text IN ('', schemaname::text) AND strpos(lower(relname::text), lower($2::text)) > 0)
  SELECT * FROM (SELECT * FROM found ORDER BY 1, 2 LIMIT $3::bigint OFFSET $4::bigint) AS page
  UNION ALL SELECT NULL, count(*)::text FROM found
  ORDER BY 1 NULLS LAST, 2)";

// pg_class has the size of tables only.
constexpr char kRelationSql[] = R"(
  SELECT CASE relkind::text WHEN 'v' THEN 'view' WHEN 'm' THEN 'materialized view' WHEN 'f' THEN 'external table'
           WHEN 'S' THEN 'sequence' ELSE 'table' END AS kind,
    pg_get_userbyid(relowner) AS owner, obj_description(oid, 'pg_class') AS comment,
    CASE WHEN relkind::text IN ('r', 'p', 'm') THEN pg_table_size(oid) END AS bytes,
    CASE WHEN relkind::text IN ('r', 'p', 'm')
      THEN (SELECT n_live_tup FROM pg_catalog.pg_stat_user_tables WHERE relid = $1::oid) END AS rows,
    CASE WHEN relkind::text IN ('v', 'm') THEN pg_get_viewdef(oid) END AS definition,
    substring(reloptions[1] FROM '^location=(.*)') AS location
  FROM pg_catalog.pg_class WHERE oid = $1::oid)";

constexpr char kColumnsSql[] = R"(
  SELECT attname AS name, format_type(atttypid, atttypmod) AS type, NOT attnotnull AS nullable,
    pg_get_expr(adbin, adrelid) AS "default", col_description(attrelid, attnum) AS comment
  FROM pg_catalog.pg_attribute LEFT JOIN (SELECT * FROM pg_catalog.pg_attrdef WHERE adrelid = $1::oid) AS d ON adnum = attnum
  WHERE attrelid = $1::oid AND attnum > 0 ORDER BY attnum)";

constexpr char kPrivilegesSql[] = R"(
  SELECT CASE g.grantee WHEN 0 THEN 'PUBLIC' ELSE pg_get_userbyid(g.grantee)::text END AS grantee, g.privilege_type AS privilege,
    g.is_grantable OR g.grantee = g.grantor AS grantable, acls.name AS "column"
  FROM (SELECT NULL::text AS name, coalesce(relacl, acldefault('r', relowner)) AS acl FROM pg_catalog.pg_class WHERE oid = $1::oid
        UNION ALL SELECT attname::text, attacl FROM pg_catalog.pg_attribute WHERE attrelid = $1::oid) AS acls,
    aclexplode(acls.acl) AS g
  ORDER BY 1, 4 NULLS FIRST, 2)";

constexpr char kVersionsSql[] = R"(
  SELECT version, committed_at AS time, (extract(epoch FROM committed_at) * 1000)::bigint AS time_ms, operation, usename AS "user",
    statement
  FROM pg_catalog.pg_table_versions WHERE relid = $1::oid ORDER BY 1 DESC)";

Result<json::array> QueryObjects(GatewayConnection& connection, const std::string& statement,
                                 const std::vector<std::string>& parameters = {}) {
  TUSK_ASSIGN(const ResultPointer result, connection.Query(statement, parameters));
  return ObjectsJson(result.get());
}

Result<json::object> ListTables(GatewayConnection& connection, const QueryParameters& parameters) {
  TUSK_ASSIGN(const std::string schema, TextParameter(parameters, "schema"));
  TUSK_ASSIGN(const std::string search, TextParameter(parameters, "search"));
  TUSK_ASSIGN(const uint64_t limit, NumberParameter(parameters, "limit", kDefaultTablePage, kMaxTablePage));
  TUSK_ASSIGN(const uint64_t offset, NumberParameter(parameters, "offset", 0, INT32_MAX));
  TUSK_ASSIGN(json::array tables,
              QueryObjects(connection, kTablesSql, {schema, search, std::to_string(limit), std::to_string(offset)}));
  json::object page{{"total", std::strtoull(tables.at(tables.size() - 1).at("name").as_string().c_str(), nullptr, 10)}};
  tables.pop_back();
  page["tables"] = std::move(tables);
  return page;
}

Result<json::object> DescribeTable(GatewayConnection& connection, const std::string& table, const std::string& oid) {
  TUSK_ASSIGN(json::array found, QueryObjects(connection, kRelationSql, {oid}));
  if (found.empty()) return sql::Refuse(sql::sqlstate::kNoPermission, "permission denied for " + table + ", or it is no table");
  json::object described = std::move(found[0].as_object());
  TUSK_ASSIGN(described["columns"], QueryObjects(connection, kColumnsSql, {oid}));
  TUSK_ASSIGN(described["privileges"], QueryObjects(connection, kPrivilegesSql, {oid}));
  return described;
}

Result<json::object> ReadAboutTable(GatewayConnection& connection, std::string_view topic, const QueryParameters& parameters) {
  TUSK_ASSIGN(const std::string schema, TextParameter(parameters, "schema"));
  TUSK_ASSIGN(const std::string name, TextParameter(parameters, "name"));
  if (schema.empty() || name.empty()) return InvalidArgument("the request needs the parameters schema and name");
  const std::string table = FormatSql("{}.{}", SqlName(schema), SqlName(name));
  if (topic == "sample") {
    TUSK_ASSIGN(const ResultPointer rows, connection.Query("SELECT * FROM " + table + " LIMIT 100"));
    return TableJson(rows.get());
  }
  TUSK_ASSIGN(const ResultPointer found, connection.Query("SELECT $1::text::regclass::oid", {table}));
  const std::string oid = PQgetvalue(found.get(), 0, 0);
  if (topic == "table") return DescribeTable(connection, table, oid);
  json::object versions;
  TUSK_ASSIGN(versions["versions"], QueryObjects(connection, kVersionsSql, {oid}));
  return versions;
}

// A path stands for the file of that very name, unless it has a star.
std::string PatternOfFile(const std::string& path) {
  if (path.find('*') == path.npos) return path;
  std::string pattern;
  for (const char c : path) {
    if (std::string_view("*?[]{}\\").find(c) != path.npos) pattern += '\\';
    pattern += c;
  }
  return pattern;
}

Result<json::object> SampleFile(GatewayConnection& connection, const QueryParameters& parameters) {
  TUSK_ASSIGN(const std::string path, TextParameter(parameters, "path"));
  if (!path.starts_with('/')) return InvalidArgument("the request needs the parameter path, with an absolute path of the DFS");
  const std::string statement = FormatSql("SELECT * FROM {} LIMIT 100;", SqlString("dfs://" + PatternOfFile(path)));
  TUSK_ASSIGN(const ResultPointer rows, connection.Query(statement));
  json::object sample = TableJson(rows.get());
  sample["sql"] = statement;
  return sample;
}

}  // namespace

Result<json::object> ReadCatalog(const Gateway& gateway, const Caller& caller, std::string_view topic,
                                 const QueryParameters& parameters) {
  const bool is_about_table = topic == "table" || topic == "sample" || topic == "versions";
  if (!is_about_table && topic != "schemas" && topic != "tables" && topic != "file")
    return NotFound("the catalog has no such route");
  // A sample of a very large table must not become a job that reads all of it.
  TUSK_ASSIGN(const auto connection,
              GatewayConnection::Open(gateway, caller, "-c default_transaction_read_only=on -c tusk.mode=interactive"));
  if (is_about_table) return ReadAboutTable(*connection, topic, parameters);
  if (topic == "file") return SampleFile(*connection, parameters);
  if (topic == "tables") return ListTables(*connection, parameters);
  json::object schemas;
  TUSK_ASSIGN(schemas["schemas"], QueryObjects(*connection, kSchemasSql));
  return schemas;
}

Result<uint64_t> NumberParameter(const QueryParameters& parameters, const std::string& name, uint64_t otherwise, uint64_t max) {
  const auto found = parameters.find(name);
  if (found == parameters.end()) return otherwise;
  const std::string& digits = found->second;
  uint64_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (error == std::errc() && end == digits.data() + digits.size() && number <= max) return number;
  return InvalidArgument("the parameter " + name + " must be a whole number from 0 to " + std::to_string(max));
}

Result<std::string> TextParameter(const QueryParameters& parameters, const std::string& name) {
  const auto found = parameters.find(name);
  if (found == parameters.end()) return std::string();
  TUSK_TRY(CheckSqlText(found->second, name));
  return found->second;
}

}  // namespace tusk::console
