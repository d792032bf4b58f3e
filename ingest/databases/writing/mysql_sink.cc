// Writes to MySQL and MariaDB with INSERT statements of many rows, in strict mode. Even then the server only warns of some
// changed values, so a warning is an error. LOAD DATA LOCAL is not used, because it turns errors into skipped rows.
#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/drivers/mysql_connection.h"
#include "ingest/databases/writing/sink.h"

namespace tusk::databases {
namespace {

// `type` is DATA_TYPE of information_schema.COLUMNS. The result is kOther for types that the server checks, such as json.
ValueKind MysqlKind(const std::string& type) {
  if (type.ends_with("point")) return ValueKind::kOther;
  if (type.ends_with("int") || type == "bit" || type == "year") return ValueKind::kInteger;
  if (type.ends_with("char") || type.ends_with("text") || type == "enum" || type == "set") return ValueKind::kText;
  if (type.ends_with("binary") || type.ends_with("blob")) return ValueKind::kBinary;
  if (type == "decimal") return ValueKind::kDecimal;
  if (type == "float") return ValueKind::kFloat;
  if (type == "double") return ValueKind::kDouble;
  if (type == "date") return ValueKind::kDate;
  if (type == "time") return ValueKind::kTime;
  return type == "datetime" || type == "timestamp" ? ValueKind::kTimestamp : ValueKind::kOther;
}

// The server would also take a label's number, or another letter case.
bool HasLabel(const std::string& type, std::string_view label) {
  const std::string quoted = text::QuoteSqlString(label, text::SqlDialect::kMysql);
  return std::ranges::any_of(std::array{"(" + quoted + ",", "," + quoted + ",", "," + quoted + ")", "(" + quoted + ")"},
                             [&](const std::string& part) { return type.find(part) != type.npos; });
}

Status CheckMysqlValue(const TargetColumn& column, std::string_view value) {
  const bool is_set = column.type.starts_with("set(");
  if (column.type.starts_with("enum(") || (is_set && !value.empty())) {
    for (size_t at = 0; at <= value.size();) {
      const std::string_view label = value.substr(at, is_set ? value.find(',', at) - at : value.npos);
      if (!HasLabel(column.type, label)) return DoesNotFit(column, value, "it has no such label");
      at += label.size() + 1;
    }
  }
  if (column.type.starts_with("year") && value.size() != 4 && value != "0")
    return DoesNotFit(column, value, "a year has four digits");
  if (column.type.starts_with("bit") && value.starts_with('-')) return DoesNotFit(column, value, "it is negative");
  return OkStatus();
}

// The server reads a float's digits as a double, and the shortest ones of the largest float are then out of range.
std::string WidenedFloat(std::string_view value) {
  float narrow = 0;
  if (std::from_chars(value.begin(), value.end(), narrow).ec != std::errc() || !std::isfinite(narrow)) return std::string(value);
  std::array<char, 32> digits{};
  return {digits.data(), std::to_chars(digits.begin(), digits.end(), static_cast<double>(narrow)).ptr};
}

class MysqlSink final : public Sink {
 public:
  explicit MysqlSink(std::unique_ptr<MysqlConnection> connection) : connection_(std::move(connection)) {}
  Connection& connection() override { return *connection_; }

  Result<std::vector<TargetColumn>> Describe(const TableName& table) override {
    const std::string name = connection_->Table(table);
    const std::string where = FormatSql(" WHERE table_schema = {} AND table_name = {}",
                                        table.schema.empty() ? RawSql("database()") : connection_->TextArgument(table.schema),
                                        connection_->TextArgument(table.name));
    TUSK_ASSIGN(const QueryResult engine,
                connection_->Query("SELECT engine, transactions FROM information_schema.tables LEFT JOIN "
                                   "information_schema.engines USING (engine)" +
                                   where));
    if (engine.rows.empty()) return NotFound("there is no table " + name + ", or the user has no privilege on it");
    if (!engine.rows[0][0]) return FailedPrecondition(name + " is a view; write to a table");
    if (engine.rows[0][1] != "YES")
      return FailedPrecondition(name + " has the engine " + engine.rows[0][0].value_or("") +
                                ", which cannot roll back; change it with ALTER TABLE " + name + " ENGINE = InnoDB");
    TUSK_ASSIGN(const QueryResult described,
                connection_->Query("SELECT column_name, column_type, data_type, coalesce(numeric_scale, datetime_precision), "
                                   "character_maximum_length, is_nullable, extra REGEXP 'VIRTUAL|STORED|INVISIBLE', data_type "
                                   "REGEXP 'geom|point|linestring|polygon' FROM information_schema.columns" +
                                   where + " ORDER BY ordinal_position"));
    std::vector<TargetColumn> columns;
    for (const auto& row : described.rows) {
      const std::string type = row[2].value_or("");
      TargetColumn column{.name = row[0].value_or(""),
                          .type = row[1].value_or(""),
                          .kind = MysqlKind(type),
                          .is_nullable = row[5] == "YES",
                          .is_implicit = row[6] == "1"};
      if (const auto& scale = row[3]) column.scale = std::stoi(*scale);
      if (type.ends_with("char") || type == "binary") column.length = std::stoull(row[4].value_or("0"));
      if (row[7] == "1") column.refusal = "it has no text form";
      columns.push_back(std::move(column));
    }
    return columns;
  }

  Status Start(const WritePlan& plan) override {
    TUSK_TRY(connection_->Execute(
        "SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,NO_ENGINE_SUBSTITUTION', sql_notes = 1, "
        "foreign_key_checks = 1, unique_checks = 1, sql_safe_updates = 0"));
    TUSK_TRY(connection_->UseServerClock());
    // At this level, the UPDATE of an upsert also locks the keys that it does not find.
    TUSK_TRY(connection_->Execute("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ"));
    const bool is_staged = plan.mode != WriteMode::kInsert;
    if (is_staged)
      TUSK_TRY(connection_->Execute(std::string("CREATE TEMPORARY TABLE ") + kStagedRows + " ENGINE = InnoDB AS SELECT " +
                                    plan.list + " FROM " + plan.table + " LIMIT 0"));
    insert_ = "INSERT INTO " + (is_staged ? kStagedRows : plan.table) + " (" + plan.list + ") VALUES ";
    return connection_->Begin();
  }

  Status Add(const WritePlan& plan, Row row) override {
    constexpr size_t kStatementBytes = 256 << 10;
    statement_ += statement_.empty() ? std::string_view(insert_) : ",";
    for (size_t i = 0; i < row.size(); ++i) {
      statement_ += i == 0 ? '(' : ',';
      const TargetColumn& column = plan.columns[i];
      const Field& value = row[i];
      if (!value) {
        statement_ += "NULL";
        continue;
      }
      TUSK_TRY(CheckMysqlValue(column, *value));
      if (column.kind == ValueKind::kInteger) {
        // ExactValue has left only a sign and digits. In quotes, they would mean something else for bit and year.
        statement_ += *value;
      } else if (column.kind == ValueKind::kFloat && !column.scale) {
        statement_ += connection_->Text(WidenedFloat(*value));
      } else if (column.type.starts_with("timestamp")) {
        statement_ += connection_->TimestampLiteral(*value);
      } else if (column.kind == ValueKind::kBinary) {
        statement_.append("X'").append(value->substr(2)) += '\'';
      } else {
        statement_ += connection_->Text(*value);
      }
    }
    statement_ += ')';
    ++added_;
    return statement_.size() < kStatementBytes ? OkStatus() : Flush();
  }

  Result<WriteCounts> Finish(const WritePlan& plan, uint64_t rows) override {
    TUSK_TRY(Flush());
    if (plan.mode == WriteMode::kInsert) return WriteCounts{.inserted = rows};
    return MergeStagedRows(*connection_, plan, rows, [this](const std::string& sql) { return Change(sql); });
  }

 private:
  Result<uint64_t> Change(const std::string& sql) {
    // This warning is about the binary log's format, not about the rows.
    constexpr std::string_view kUnsafeForStatementLog = "1592";
    TUSK_ASSIGN(const QueryResult result, connection_->Query(sql));
    const unsigned count = mysql_warning_count(connection_->handle());
    if (count == 0) return result.affected_rows;
    TUSK_ASSIGN(const QueryResult warnings, connection_->Query("SHOW WARNINGS"));
    for (const auto& warning : warnings.rows)
      if (warning[1] != kUnsafeForStatementLog) return FailedPrecondition("the database warns: " + warning[2].value_or(""));
    if (warnings.rows.size() < count) return FailedPrecondition("the database has warnings that max_error_count hides");
    return result.affected_rows;
  }

  Status Flush() {
    if (statement_.empty()) return OkStatus();
    const auto stored = Change(statement_);
    TUSK_TRY(
        stored.status().WithContext("the statement with rows " + std::to_string(sent_ + 1) + " to " + std::to_string(added_)));
    statement_.clear();
    return CheckStoredRows(added_ - std::exchange(sent_, added_), *stored);
  }

  const std::unique_ptr<MysqlConnection> connection_;
  std::string insert_, statement_;
  uint64_t added_ = 0, sent_ = 0;
};

}  // namespace

Result<std::unique_ptr<Sink>> OpenMysqlSink(const Address& address) {
  TUSK_ASSIGN(auto connection, MysqlConnection::Open(address));
  return std::unique_ptr<Sink>(std::make_unique<MysqlSink>(std::move(connection)));
}

}  // namespace tusk::databases
