#include "sqlgateway/tools/shell/describe.h"

#include <map>

#include "common/base/try.h"
#include "common/text/sql_template.h"

namespace tusk::sql::shell {
namespace {

constexpr char kKindOfRelation[] =
    "CASE c.relkind WHEN 'r' THEN 'table' WHEN 'v' THEN 'view' WHEN 'm' THEN 'materialized view' WHEN 'i' THEN 'index' WHEN 'S' "
    "THEN "
    "'sequence' WHEN 'f' THEN 'foreign table' WHEN 'p' THEN 'partitioned table' WHEN 'I' THEN 'partitioned index' END";
constexpr char kNoSystemSchemas[] = " AND n.nspname <> 'information_schema' AND n.nspname NOT LIKE 'pg!_%' ESCAPE '!'";

// Conditions for a name as \d takes it. `visible`: a condition for what can be named without its schema.
std::string Where(const std::string& text, const std::string& schema, const std::string& name, const std::string& visible) {
  const NamePattern pattern = ParseNamePattern(text);
  std::string where;
  const auto add = [&where](const std::string& column, const std::string& like) {
    if (like != "%") where += FormatSql(" AND {} LIKE {} ESCAPE '!'", RawSql(column), SqlString(like));
  };
  if (!pattern.name.empty()) add(name, pattern.name);
  if (!pattern.schema.empty()) {
    add(schema, pattern.schema);
  } else {
    where += visible;
  }
  return where;
}

Listing Relations(const std::string& kinds, const std::string& pattern, bool more) {
  const bool indexes = kinds == "'i','I'";
  std::string sql = std::string("SELECT n.nspname AS \"Schema\", c.relname AS \"Name\", ") + kKindOfRelation +
                    " AS \"Type\", pg_catalog.pg_get_userbyid(c.relowner) AS \"Owner\"";
  if (indexes) sql += ", t.relname AS \"Table\"";
  if (more) {
    sql +=
        ", pg_catalog.pg_size_pretty(pg_catalog.pg_table_size(c.oid)) AS \"Size\", pg_catalog.obj_description(c.oid, 'pg_class') "
        "AS "
        "\"Description\"";
  }
  sql += " FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace";
  if (indexes) sql += " JOIN pg_catalog.pg_index i ON i.indexrelid = c.oid JOIN pg_catalog.pg_class t ON t.oid = i.indrelid";
  sql += " WHERE c.relkind IN (" + kinds + ")";
  if (pattern.empty()) sql += kNoSystemSchemas;
  sql += Where(pattern, "n.nspname", "c.relname", " AND pg_catalog.pg_table_is_visible(c.oid)");
  return {"List of relations", sql + " ORDER BY 1, 2"};
}

Listing Schemas(const std::string& pattern, bool more) {
  std::string sql = "SELECT n.nspname AS \"Name\", pg_catalog.pg_get_userbyid(n.nspowner) AS \"Owner\"";
  if (more) sql += ", pg_catalog.obj_description(n.oid, 'pg_namespace') AS \"Description\"";
  sql += " FROM pg_catalog.pg_namespace n WHERE true";
  sql += pattern.empty() ? kNoSystemSchemas : Where(pattern, "n.nspname", "n.nspname", "");
  return {"List of schemas", sql + " ORDER BY 1"};
}

Listing Roles(const std::string& pattern) {
  return {"List of roles",
          "SELECT r.rolname AS \"Role name\", concat_ws(', ', CASE WHEN r.rolsuper THEN 'Superuser' END, CASE WHEN NOT "
          "r.rolinherit THEN 'No "
          "inheritance' END, CASE WHEN r.rolcreaterole THEN 'Create role' END, CASE WHEN r.rolcreatedb THEN 'Create DB' END, "
          "CASE WHEN NOT "
          "r.rolcanlogin THEN 'Cannot login' END) AS \"Attributes\" FROM pg_catalog.pg_roles r WHERE " +
              std::string(pattern.empty() ? "r.rolname NOT LIKE 'pg!_%' ESCAPE '!'" : "true") +
              Where(pattern, "r.rolname", "r.rolname", "") + " ORDER BY 1"};
}

Listing Databases(const std::string& pattern) {
  return {"List of databases",
          "SELECT d.datname AS \"Name\", pg_catalog.pg_get_userbyid(d.datdba) AS \"Owner\", "
          "pg_catalog.pg_encoding_to_char(d.encoding) AS "
          "\"Encoding\", d.datcollate AS \"Collate\", d.datctype AS \"Ctype\" FROM pg_catalog.pg_database d WHERE true" +
              Where(pattern, "d.datname", "d.datname", "") + " ORDER BY 1"};
}

Listing Functions(const std::string& pattern) {
  return {
      "List of functions",
      "SELECT n.nspname AS \"Schema\", p.proname AS \"Name\", pg_catalog.pg_get_function_result(p.oid) AS \"Result data type\", "
      "pg_catalog.pg_get_function_arguments(p.oid) AS \"Argument data types\", CASE p.prokind WHEN 'a' THEN 'agg' WHEN 'w' THEN "
      "'window' "
      "WHEN 'p' THEN 'proc' ELSE 'func' END AS \"Type\" FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_namespace n ON n.oid = "
      "p.pronamespace WHERE true" +
          std::string(pattern.empty() ? kNoSystemSchemas : "") +
          Where(pattern, "n.nspname", "p.proname", " AND pg_catalog.pg_function_is_visible(p.oid)") + " ORDER BY 1, 2, 4"};
}

std::string ColumnsSql(const std::string& oid, bool more) {
  std::string sql =
      "SELECT a.attname AS \"Column\", pg_catalog.format_type(a.atttypid, a.atttypmod) AS \"Type\", (SELECT o.collname FROM "
      "pg_catalog.pg_collation o, pg_catalog.pg_type t WHERE o.oid = a.attcollation AND t.oid = a.atttypid AND a.attcollation <> "
      "t.typcollation) AS \"Collation\", CASE WHEN a.attnotnull THEN 'not null' ELSE '' END AS \"Nullable\", CASE WHEN "
      "a.attidentity = 'a' "
      "THEN 'generated always as identity' WHEN a.attidentity = 'd' THEN 'generated by default as identity' WHEN a.attgenerated "
      "= 's' THEN "
      "'generated always as (' || pg_catalog.pg_get_expr(d.adbin, d.adrelid, true) || ') stored' ELSE "
      "pg_catalog.pg_get_expr(d.adbin, "
      "d.adrelid) "
      "END AS \"Default\"";
  if (more) sql += ", pg_catalog.col_description(a.attrelid, a.attnum) AS \"Description\"";
  return sql +
         " FROM pg_catalog.pg_attribute a LEFT JOIN pg_catalog.pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum "
         "WHERE "
         "a.attrelid = " +
         oid + " AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum";
}

// What stands below the columns. A server that does not have something of this has nothing to show for it.
std::vector<std::string> FootersOf(PGconn* connection, const std::string& oid, const std::string& kind, bool more) {
  std::vector<std::string> footers;
  const auto add = [&](const std::string& heading, const std::string& sql) {
    // A failed question would end the user's transaction.
    if (PQtransactionStatus(connection) == PQTRANS_INERROR) return;
    const auto rows = Ask(connection, sql);
    if (!rows.ok() || rows->empty()) return;
    footers.push_back(heading);
    for (const auto& row : *rows) footers.push_back("    " + row[0]);
  };
  if (kind == "v" || kind == "m") {
    if (!more) return footers;
    const auto rows = Ask(connection, "SELECT pg_catalog.pg_get_viewdef(" + oid + ", true)");
    if (rows.ok() && !rows->empty()) footers = {"View definition:", (*rows)[0][0]};
    return footers;
  }
  const std::string constraints = " FROM pg_catalog.pg_constraint r WHERE ";
  add("Indexes:",
      "SELECT '\"' || c.relname || '\" ' || CASE WHEN i.indisprimary THEN 'PRIMARY KEY, ' WHEN r.contype = 'u' THEN 'UNIQUE "
      "CONSTRAINT, ' "
      "WHEN i.indisunique THEN 'UNIQUE, ' ELSE '' END || split_part(pg_catalog.pg_get_indexdef(i.indexrelid), ' USING ', 2) FROM "
      "pg_catalog.pg_index i JOIN pg_catalog.pg_class c ON c.oid = i.indexrelid LEFT JOIN pg_catalog.pg_constraint r ON "
      "r.conindid = "
      "i.indexrelid AND r.contype IN ('p', 'u', 'x') WHERE i.indrelid = " +
          oid + " ORDER BY i.indisprimary DESC, c.relname");
  add("Check constraints:", "SELECT '\"' || r.conname || '\" ' || pg_catalog.pg_get_constraintdef(r.oid, true)" + constraints +
                                "r.conrelid = " + oid + " AND r.contype = 'c' ORDER BY r.conname");
  add("Foreign-key constraints:", "SELECT '\"' || r.conname || '\" ' || pg_catalog.pg_get_constraintdef(r.oid, true)" +
                                      constraints + "r.conrelid = " + oid + " AND r.contype = 'f' ORDER BY r.conname");
  add("Referenced by:",
      "SELECT 'TABLE \"' || c.relname || '\" CONSTRAINT \"' || r.conname || '\" ' || "
      "pg_catalog.pg_get_constraintdef(r.oid, true) FROM pg_catalog.pg_constraint r JOIN pg_catalog.pg_class c ON c.oid = "
      "r.conrelid WHERE r.confrelid = " +
          oid + " AND r.contype = 'f' ORDER BY r.conname");
  return footers;
}

}  // namespace

std::optional<Listing> ListingOf(const std::string& command, const std::string& pattern) {
  static const std::map<std::string, std::string> kinds = {{"d", "'r','p','v','m','S','f'"},
                                                           {"dt", "'r','p'"},
                                                           {"dv", "'v'"},
                                                           {"dm", "'m'"},
                                                           {"di", "'i','I'"},
                                                           {"ds", "'S'"},
                                                           {"dE", "'f'"}};
  const bool more = command.ends_with('+');
  const std::string name = more ? command.substr(0, command.size() - 1) : command;
  if (name == "d" && !pattern.empty()) return std::nullopt;
  if (const auto kind = kinds.find(name); kind != kinds.end()) return Relations(kind->second, pattern, more);
  if (name == "dn") return Schemas(pattern, more);
  if (name == "du" || name == "dg") return Roles(pattern);
  if (name == "df") return Functions(pattern);
  if (name == "l" || name == "list") return Databases(pattern);
  return std::nullopt;
}

Status DescribeRelations(PGconn* connection, const std::string& name, bool more, const ShowTable& show) {
  static const std::map<std::string, std::string> titles = {
      {"r", "Table"},         {"p", "Partitioned table"}, {"v", "View"},
      {"i", "Index"},         {"I", "Partitioned index"}, {"m", "Materialized view"},
      {"f", "Foreign table"}, {"S", "Sequence"}};
  TUSK_ASSIGN(
      const Rows relations,
      Ask(connection,
          "SELECT c.oid, n.nspname, c.relname, c.relkind FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = "
          "c.relnamespace WHERE true" +
              Where(name, "n.nspname", "c.relname", " AND pg_catalog.pg_table_is_visible(c.oid)") + " ORDER BY 2, 3"));
  if (relations.empty()) return NotFound("no table or view is named " + name + "; \\d lists them");
  for (const auto& relation : relations) {
    const auto title = titles.find(relation[3]);
    if (title == titles.end()) continue;  // a type, or where a server keeps long values
    TUSK_TRY(show({title->second + " \"" + relation[1] + "." + relation[2] + "\"", ColumnsSql(relation[0], more)},
                  FootersOf(connection, relation[0], relation[3], more)));
  }
  return OkStatus();
}

std::string RelationNamesSql(const std::string& schema) {
  const std::string where = schema.empty() ? "pg_catalog.pg_table_is_visible(c.oid) AND n.nspname <> 'pg_catalog'"
                                           : FormatSql("n.nspname LIKE {} ESCAPE '!'", SqlString(ParseNamePattern(schema).name));
  return "SELECT c.relname FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace WHERE c.relkind "
         "IN ('r', 'v', "
         "'m', 'f', 'p') AND " +
         where + " LIMIT 10000";
}

std::string SchemaNamesSql() { return "SELECT nspname FROM pg_catalog.pg_namespace WHERE nspname NOT LIKE 'pg!_t%' ESCAPE '!'"; }

std::string ColumnNamesSql(const std::vector<std::string>& tables) {
  std::string where;
  for (const std::string& table : tables) {
    where += (where.empty() ? "(true" : " OR (true") +
             Where(table, "n.nspname", "c.relname", " AND pg_catalog.pg_table_is_visible(c.oid)") + ")";
  }
  return "SELECT a.attname FROM pg_catalog.pg_attribute a JOIN pg_catalog.pg_class c ON c.oid = a.attrelid JOIN "
         "pg_catalog.pg_namespace n ON "
         "n.oid = c.relnamespace WHERE a.attnum > 0 AND NOT a.attisdropped AND (" +
         where + ") LIMIT 10000";
}

}  // namespace tusk::sql::shell
