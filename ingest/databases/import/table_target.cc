// Imports into tables, in one transaction of the SQL gateway. The position is the last line of the check column's comment. For
// --incremental append only its source counts, and its value is the greatest one of that column.
#include <algorithm>
#include <set>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "ingest/databases/import/parallel_copy.h"
#include "ingest/databases/import/target.h"
#include "ingest/databases/sqoop/hive_table_name.h"
#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {
namespace {

// As in Hive, the names of the target are in lower case.
std::string TargetName(const std::string& name) { return text::QuoteSqlName(text::ToLower(name)); }

class TableTarget final : public Target {
 public:
  TableTarget(const ImportOptions& options, std::unique_ptr<PostgresConnection> gateway)
      : options_(options), gateway_(std::move(gateway)) {}

  Result<std::string> Begin(const Source& source) override {
    TUSK_ASSIGN(const HiveTableName name,
                ParseHiveTableName("--hive", options_.hive_database, options_.hive_table, source.table().name));
    table_ = name.ToSql();
    if (!tables_.insert(table_).second)
      return FailedPrecondition("two tables would be named " + table_ + "; use --exclude-tables");
    columns_ = source.columns();
    if (!options_.partition_key.empty()) {
      if (source.IndexOf("", options_.partition_key).ok())
        return FailedPrecondition("--hive-partition-key names an imported column; leave that out with --columns");
      columns_.push_back({options_.partition_key, "text", ""});
    }
    TUSK_ASSIGN(const std::string existing, gateway_->Value(FormatSql("SELECT to_regclass({})", SqlString(table_))));
    TUSK_TRY((existing.empty() || options_.must_create ? Create() : PrepareExisting()).WithContext(table_));
    return table_;
  }

  Result<TargetProgress> Progress(const Source& source) override {
    TUSK_ASSIGN(const size_t index, source.IndexOf("--check-column", options_.check_column));
    const std::string check = TargetName(columns_[index].name);
    TUSK_ASSIGN(const auto stored, StoredPosition(check));
    if (options_.increment == Increment::kAppend) {
      const std::string where =
          options_.last_value.empty() ? "" : FormatSql(" WHERE {} > {}", RawSql(check), SqlString(options_.last_value));
      TUSK_ASSIGN(const QueryResult held, gateway_->Query("SELECT max(" + check + "), count(*) FROM " + table_ + where));
      const Position position{.source = stored ? stored->source : 0,
                              .rows = std::stoull(held.rows[0][1].value_or("0")),
                              .value = held.rows[0][0].value_or("")};
      return TargetProgress{position.rows > 0, position, true};
    }
    TUSK_ASSIGN(const std::string any, gateway_->Value("SELECT 1 FROM " + table_ + " LIMIT 1"));
    return TargetProgress{!any.empty(), stored};
  }

  Result<uint64_t> Write(const Source& source, const std::optional<Position>& position) override {
    TUSK_ASSIGN(const uint64_t rows, options_.merge_key.empty() ? Load(source, table_) : Merge(source));
    if (position) {
      TUSK_ASSIGN(const size_t index, source.IndexOf("--check-column", options_.check_column));
      TUSK_TRY(StorePosition(TargetName(columns_[index].name), FormatPosition(*position)));
    }
    return rows;
  }

  Status Commit(const std::optional<dfs::CommitMarkers>& markers) override {
    if (markers) TUSK_TRY(gateway_->Execute(FormatSql("SET tusk.commit_marker = {}", SqlString(markers->PathOf(kImportEffect)))));
    return gateway_->Commit();
  }

 private:
  std::string ColumnList(bool with_types) const {
    std::string list;
    for (const Column& column : columns_)
      list += (list.empty() ? "" : ", ") + TargetName(column.name) + (with_types ? " " + column.type : "");
    return " (" + list + ")";
  }

  std::string Oid() const { return FormatSql("{}::regclass", SqlString(table_)); }

  Status Create() {
    const std::string& key = options_.partition_key;
    return gateway_->Execute("CREATE TABLE " + table_ + ColumnList(true) +
                             (key.empty() ? "" : " PARTITION BY LIST (" + TargetName(key) + ")"));
  }

  // A column of another type would round or misread the values.
  Status CheckColumns() {
    TUSK_ASSIGN(const QueryResult existing,
                gateway_->Query("SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = " + Oid()));
    for (const Column& column : columns_) {
      // The partition's value is a text that the column's type reads.
      const auto matches = [&](const auto& row) {
        return row[0] == text::ToLower(column.name) && (row[1] == column.type || column.source_type.empty());
      };
      if (std::ranges::any_of(existing.rows, matches)) continue;
      // The catalog does not show the columns of a table that the user may not read.
      TUSK_TRY(gateway_->Execute("SELECT 1 FROM " + table_ + " LIMIT 0"));
      return FailedPrecondition("the table has no column " + TargetName(column.name) + " of type " + column.type +
                                "; alter or drop the table, or choose columns with --columns");
    }
    TUSK_ASSIGN(const std::string key, gateway_->Value("SELECT pg_get_partkeydef(" + Oid() + ")"));
    const std::string& wanted = options_.partition_key;
    if (key.empty() || key == "LIST (" + text::ToLower(wanted) + ")" || key == "LIST (" + TargetName(wanted) + ")")
      return OkStatus();
    return FailedPrecondition("the table is partitioned by " + key +
                              ", which can turn empty texts into NULL; name its one partition " +
                              "column with --hive-partition-key, or import into another table and use INSERT ... SELECT");
  }

  Status PrepareExisting() {
    // Changing a property makes this transaction conflict with any other import that commits from here on.
    if (options_.replaces || options_.increment != Increment::kNone)
      TUSK_TRY(gateway_->Execute("ALTER TABLE " + table_ + " SET (sqoop_run = '" + std::to_string(SecureRandom64()) + "')"));
    TUSK_TRY(CheckColumns());
    if (!options_.replaces) return OkStatus();
    TUSK_TRY(StorePosition("", ""));
    if (options_.partition_key.empty()) return gateway_->Execute("TRUNCATE " + table_);
    return gateway_->Execute(FormatSql("DELETE FROM {} WHERE {} = {}", RawSql(table_), RawSql(TargetName(options_.partition_key)),
                                       SqlString(options_.partition_value)));
  }

  // The keys are quoted names.
  Result<std::map<std::string, std::string>> Comments() {
    TUSK_ASSIGN(
        const QueryResult listed,
        gateway_->Query("SELECT attname, col_description(attrelid, attnum) FROM pg_attribute WHERE attnum > 0 AND attrelid = " +
                        Oid()));
    std::map<std::string, std::string> comments;
    for (const auto& row : listed.rows) comments[text::QuoteSqlName(row[0].value_or(""))] = row[1].value_or("");
    return comments;
  }

  Result<std::optional<Position>> StoredPosition(const std::string& check) {
    TUSK_ASSIGN(auto comments, Comments());
    const std::string_view comment = comments[check];
    return ParsePosition(comment.substr(std::min(comment.find(kPositionPrefix), comment.size())));
  }

  // Removes the positions of all other columns.
  Status StorePosition(const std::string& check, const std::string& position) {
    TUSK_ASSIGN(const auto comments, Comments());
    for (const auto& [column, comment] : comments) {
      const size_t at = comment.find(kPositionPrefix);
      if (at == comment.npos && column != check) continue;
      const std::string text(
          text::Trim(std::string(text::Trim(comment.substr(0, at))) + "\n" + (column == check ? position : "")));
      TUSK_TRY(gateway_->Execute(FormatSql("COMMENT ON COLUMN {}.{} IS {}", RawSql(table_), RawSql(column),
                                           text.empty() ? RawSql("NULL") : SqlString(text))));
    }
    return OkStatus();
  }

  Result<uint64_t> Load(const Source& source, const std::string& table) {
    return LoadRows(options_, source, *gateway_, table + ColumnList(false), options_.partition_value);
  }

  Result<uint64_t> Merge(const Source& source) {
    TUSK_ASSIGN(const std::string any, gateway_->Value("SELECT 1 FROM " + table_ + " LIMIT 1"));
    if (any.empty()) return Load(source, table_);
    TUSK_TRY(gateway_->Execute("CREATE TEMPORARY TABLE tusk_new_rows" + ColumnList(true)));
    TUSK_ASSIGN(const uint64_t rows, Load(source, "tusk_new_rows"));
    std::string same_key, changes, values;
    for (const std::string& name : options_.merge_key) {
      TUSK_ASSIGN(const size_t index, source.IndexOf("--merge-key", name));
      same_key +=
          (same_key.empty() ? "o." : " AND o.") + TargetName(columns_[index].name) + " = n." + TargetName(columns_[index].name);
    }
    for (const Column& column : columns_) {
      const std::string name = TargetName(column.name);
      const std::string value = column.source_type.empty() ? text::QuoteSqlString(options_.partition_value) : "n." + name;
      changes += (changes.empty() ? "" : ", ") + name + " = " + value;
      values += (values.empty() ? "" : ", ") + value;
    }
    TUSK_TRY(gateway_->Execute("MERGE INTO " + table_ + " o USING tusk_new_rows n ON " + same_key +
                               " WHEN MATCHED THEN UPDATE SET " + changes + " WHEN NOT MATCHED THEN INSERT" + ColumnList(false) +
                               " VALUES (" + values + ")"));
    TUSK_TRY(gateway_->Execute("DROP TABLE tusk_new_rows"));
    return rows;
  }

  const ImportOptions& options_;
  const std::unique_ptr<PostgresConnection> gateway_;
  std::set<std::string> tables_;
  // These are about the current source. The partition column comes last, and has no source_type.
  std::string table_;
  std::vector<Column> columns_;
};

}  // namespace

Result<std::unique_ptr<Target>> OpenTableTarget(const ImportOptions& options, const config::Config& config) {
  TUSK_ASSIGN(auto gateway, ConnectToGateway(config));
  TUSK_TRY(gateway->Execute("BEGIN ISOLATION LEVEL READ COMMITTED"));
  return std::unique_ptr<Target>(std::make_unique<TableTarget>(options, std::move(gateway)));
}

}  // namespace tusk::databases
