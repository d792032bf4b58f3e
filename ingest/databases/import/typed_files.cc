#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/import/files.h"
#include "ingest/databases/import/parallel_copy.h"
#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {
namespace {

// Returns the query for the rows of the earlier files that no new row replaces.
Result<std::string> UnchangedRows(const ImportOptions& options, const Source& source, const FileRequest& request,
                                  const std::string& definition, PostgresConnection& gateway) {
  std::string same_key, earlier;
  for (const std::string& name : options.merge_key) {
    TUSK_ASSIGN(const size_t index, source.IndexOf("--merge-key", name));
    const Sql column = SqlName(source.columns()[index].name);
    same_key += (same_key.empty() ? "" : " AND ") + FormatSql("o.{} = n.{}", column, column);
  }
  // Each file is named, so that exactly those are read which will be replaced.
  for (size_t i = 0; i < request.earlier.size(); ++i) {
    const std::string table = "tusk_earlier_" + std::to_string(i);
    const Sql location = SqlString("dfs://" + request.earlier[i]);
    // A field without a column would be dropped silently.
    TUSK_ASSIGN(const QueryResult fields, gateway.Query(FormatSql("SELECT * FROM {} LIMIT 0", location)));
    for (const std::string& field : fields.names) {
      if (!source.IndexOf("", field).ok())
        return FailedPrecondition(request.earlier[i] + " has the field " + field + ", which is not imported; import all again");
    }
    TUSK_TRY(gateway.Execute(FormatSql("CREATE TEMPORARY TABLE {}{} WITH (location = {}, format = {})", RawSql(table),
                                       RawSql(definition), location,
                                       RawSql(options.format == FileFormat::kAvro ? "avro" : "parquet"))));
    earlier += (i == 0 ? "SELECT * FROM " : " UNION ALL SELECT * FROM ") + table;
  }
  return "SELECT * FROM (" + earlier + ") o WHERE NOT EXISTS (SELECT 1 FROM tusk_new_rows n WHERE " + same_key + ")";
}

// Parquet's decimals have at most 38 digits here. Avro's writer makes strings of wider ones by itself.
std::string WrittenValue(const Column& column) {
  constexpr int kMaxDecimalDigits = 38;
  const auto digits = NumericDigits(column.type);
  if (!digits || digits->precision <= kMaxDecimalDigits) return text::QuoteSqlName(column.name);
  return text::QuoteSqlName(column.name) + (column.type.ends_with("[]") ? "::text[]" : "::text");
}

// The gateway does not say which column it cannot write, so each is tried by itself. `target` is the rest of the statement.
Status NameUnwritableColumn(const Source& source, const std::string& target, PostgresConnection& gateway, const Status& failure) {
  if (failure.code() == Code::kUnavailable || !gateway.Execute("ROLLBACK TO loaded").ok()) return failure;
  for (const Column& column : source.columns()) {
    const Status tried = gateway.Execute("COPY (SELECT " + WrittenValue(column) + " AS c FROM tusk_new_rows) TO " + target);
    if (tried.ok()) continue;
    // The class 22 is that of values.
    if (!gateway.sqlstate().starts_with("22")) break;
    return tried.WithContext("column " + text::QuoteSqlName(column.name) +
                             " does not fit the format; import it with --map-column-java " + column.name + "=String");
  }
  return failure;
}

}  // namespace

Result<WrittenFiles> WriteTypedFile(const ImportOptions& options, const Source& source, const FileRequest& request,
                                    const config::Config& config) {
  if (request.directory.find_first_of("*?[{") != std::string::npos)
    return FailedPrecondition("SQL would read the directory's name as a pattern; choose another");
  std::string definition;
  for (const Column& column : source.columns())
    definition += (definition.empty() ? " (" : ", ") + FormatSql("{} {}", SqlName(column.name), RawSql(column.type));
  definition += ")";
  TUSK_ASSIGN(const auto gateway, ConnectToGateway(config));
  // The transaction is never committed, which drops its tables.
  TUSK_TRY(gateway->Execute("BEGIN; CREATE TEMPORARY TABLE tusk_new_rows" + definition));
  WrittenFiles written{.paths = {request.directory + "/" + PartName(options, 0)}};
  TUSK_ASSIGN(written.rows, LoadRows(options, source, *gateway, "tusk_new_rows", ""));
  std::string query = "SELECT * FROM tusk_new_rows";
  if (!request.earlier.empty() && written.rows > 0) {
    TUSK_ASSIGN(const std::string unchanged, UnchangedRows(options, source, request, definition, *gateway));
    query += " UNION ALL " + unchanged;
    written.replaced = request.earlier;
  }
  const std::string codec(options.compression == nullptr ? "snappy" : options.compression->name);
  std::string list;
  for (const Column& column : source.columns())
    list += (list.empty() ? "" : ", ") + FormatSql("{} AS {}", RawSql(WrittenValue(column)), SqlName(column.name));
  const std::string target = FormatSql("{} (COMPRESSION {})", SqlString("dfs://" + written.paths[0]), RawSql(codec));
  TUSK_TRY(gateway->Execute("SAVEPOINT loaded"));
  const Status copied = gateway->Execute("COPY (SELECT " + list + " FROM (" + query + ") tusk_rows) TO " + target);
  if (!copied.ok()) return NameUnwritableColumn(source, target, *gateway, copied);
  return written;
}

}  // namespace tusk::databases
