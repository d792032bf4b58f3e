// Writes to PostgreSQL with COPY, into the table itself or into a temporary one for updates.
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/drivers/postgres_connection.h"
#include "ingest/databases/writing/sink.h"

namespace tusk::databases {
namespace {

// This follows domains and arrays down to the type of the single values.
constexpr char kPostgresColumns[] = R"(
WITH RECURSIVE chain(attnum, type, modifier, is_array) AS (
  SELECT attnum, atttypid, atttypmod, false FROM pg_attribute WHERE attrelid = @::regclass AND attnum > 0 AND NOT attisdropped
  UNION ALL
  SELECT attnum, CASE typtype WHEN 'd' THEN typbasetype ELSE typelem END, CASE typtype WHEN 'd' THEN typtypmod ELSE modifier END,
         is_array OR typtype <> 'd'
  FROM chain JOIN pg_type ON oid = type WHERE typtype = 'd' OR typcategory = 'A')
SELECT attname, format_type(atttypid, atttypmod), format_type(type, modifier), is_array, typtype,
       coalesce(to_jsonb(a) ->> 'attgenerated', '')
FROM chain JOIN pg_type t ON t.oid = type JOIN pg_attribute a ON attrelid = @::regclass AND a.attnum = chain.attnum
WHERE typtype <> 'd' AND typcategory <> 'A' ORDER BY a.attnum)";

// `type` is as format_type writes it.
void ClassifyPostgresType(const std::string& type, TargetColumn& column) {
  const std::string base = BaseType(type);
  const auto number_after = [&](char mark) {
    return type.find(mark) == type.npos ? std::nullopt : std::optional(std::atoi(type.c_str() + type.find(mark) + 1));
  };
  if (IsIntegerType(base)) {
    column.kind = ValueKind::kInteger;
  } else if (base == "numeric") {
    column.kind = ValueKind::kDecimal;
    column.scale = number_after(',');
  } else if (base == "real" || base == "double precision") {
    column.kind = base == "real" ? ValueKind::kFloat : ValueKind::kDouble;
  } else if (base == "text" || base == "bpchar" || base == "character" || base == "character varying") {
    column.kind = ValueKind::kText;
    column.length = static_cast<uint64_t>(number_after('(').value_or(0));
  } else if (base == "bytea") {
    column.kind = ValueKind::kBinary;
  } else if (base == "date") {
    column.kind = ValueKind::kDate;
  } else if (base.starts_with("time") && base.ends_with(" time zone")) {
    column.kind = base.starts_with("timestamp") ? ValueKind::kTimestamp : ValueKind::kTime;
    column.scale = number_after('(').value_or(6);
    column.has_zone = base.ends_with(" with time zone");
  } else if (base == "interval" || (base.starts_with("interval ") && base.ends_with("second"))) {
    column.kind = ValueKind::kFractional;
    column.scale = number_after('(').value_or(6);
  } else if (base == "money") {
    column.kind = ValueKind::kFractional;
    column.scale = 2;
  } else if (base.starts_with("interval ") || base == "name" || base == "\"char\"") {
    column.refusal = "the type cuts its values without an error";
  }
}

class PostgresSink final : public Sink {
 public:
  explicit PostgresSink(std::unique_ptr<PostgresConnection> connection) : connection_(std::move(connection)) {}
  Connection& connection() override { return *connection_; }

  Result<std::vector<TargetColumn>> Describe(const TableName& table) override {
    const std::string name = connection_->Table(table);
    const Sql literal = SqlString(name);
    TUSK_ASSIGN(const std::string kind,
                connection_->Value(FormatSql("SELECT relkind FROM pg_class WHERE oid = {}::regclass", literal)));
    if (kind != "r" && kind != "p") return FailedPrecondition(name + " is a view or a foreign table; write to a table");
    // The lock keeps the columns as they are described. Unlike LOCK TABLE, this needs no privilege on the table.
    TUSK_TRY(connection_->Execute("BEGIN ISOLATION LEVEL READ COMMITTED; PREPARE tusk_lock AS SELECT FROM " + name +
                                  "; DEALLOCATE tusk_lock"));
    std::string query;
    for (const char c : std::string_view(kPostgresColumns)) query += c == '@' ? literal.sql() : std::string(1, c);
    TUSK_ASSIGN(const QueryResult described, connection_->Query(query));
    std::vector<TargetColumn> columns;
    for (const auto& row : described.rows) {
      TargetColumn column{
          .name = row[0].value_or(""), .type = row[1].value_or(""), .is_array = row[3] == "t", .is_implicit = row[5] != ""};
      ClassifyPostgresType(row[2].value_or(""), column);
      if (row[4] == "c") column.refusal = "the members of a composite type could be rounded";
      if (row[2] == "money") {
        TUSK_ASSIGN(const std::string sample, connection_->Value("SELECT '1.25'::money::numeric"));
        if (sample != "1.25") column.refusal = "the server's lc_monetary does not have a point and two decimals";
      }
      columns.push_back(std::move(column));
    }
    return columns;
  }

  Status Start(const WritePlan& plan) override {
    TUSK_TRY(connection_->Execute(
        "SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') = 'off'"));
    if (plan.mode == WriteMode::kInsert) return connection_->BeginLoad(plan.table + " (" + plan.list + ")", CopyFormat::kText);
    TUSK_TRY(connection_->Execute(std::string("CREATE TEMPORARY TABLE ") + kStagedRows + " ON COMMIT DROP AS SELECT " +
                                  plan.list + " FROM " + plan.table + " WITH NO DATA"));
    return connection_->BeginLoad(kStagedRows, CopyFormat::kText);
  }

  Status Add(const WritePlan& /*plan*/, Row row) override {
    constexpr size_t kBatchBytes = 128 << 10;
    AppendCopyLine(row, batch_);
    return batch_.size() < kBatchBytes ? OkStatus() : Flush();
  }

  Result<WriteCounts> Finish(const WritePlan& plan, uint64_t rows) override {
    TUSK_TRY(Flush());
    TUSK_ASSIGN(const uint64_t stored, connection_->EndLoad());
    TUSK_TRY(CheckStoredRows(rows, stored));
    WriteCounts counts{.inserted = rows};
    if (plan.mode != WriteMode::kInsert) {
      TUSK_TRY(connection_->Execute(std::string("ANALYZE ") + kStagedRows));
      // A row that another session inserted between the UPDATE and the INSERT would keep its values.
      if (plan.mode == WriteMode::kUpsert)
        TUSK_TRY(connection_->Execute("LOCK TABLE " + plan.table + " IN SHARE ROW EXCLUSIVE MODE"));
      TUSK_ASSIGN(counts, MergeStagedRows(*connection_, plan, rows, [this](const std::string& sql) -> Result<uint64_t> {
                    TUSK_ASSIGN(const QueryResult result, connection_->Query(sql));
                    return result.affected_rows;
                  }));
    }
    TUSK_TRY(connection_->Execute("SET CONSTRAINTS ALL IMMEDIATE"));
    return counts;
  }

 private:
  Status Flush() {
    TUSK_TRY(connection_->WriteLoad(batch_));
    batch_.clear();
    return OkStatus();
  }

  const std::unique_ptr<PostgresConnection> connection_;
  std::string batch_;
};

}  // namespace

Result<std::unique_ptr<Sink>> OpenPostgresSink(const Address& address) {
  TUSK_ASSIGN(auto connection, PostgresConnection::Open(address));
  return std::unique_ptr<Sink>(std::make_unique<PostgresSink>(std::move(connection)));
}

}  // namespace tusk::databases
