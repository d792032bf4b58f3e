// Writes through ODBC with prepared statements, one row at a time, since temporary tables and bulk loads differ among databases.
// Values are checked against the types that the driver reports, and a warning is an error.
#include <set>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "ingest/databases/drivers/odbc_connection.h"
#include "ingest/databases/writing/sink.h"

namespace tusk::databases {
namespace {

ValueKind OdbcKind(SQLSMALLINT type) {
  switch (type) {
    case SQL_BIT:
    case SQL_TINYINT:
    case SQL_SMALLINT:
    case SQL_INTEGER:
    case SQL_BIGINT: return ValueKind::kInteger;
    case SQL_DECIMAL:
    case SQL_NUMERIC: return ValueKind::kDecimal;
    case SQL_REAL: return ValueKind::kFloat;
    case SQL_FLOAT:
    case SQL_DOUBLE: return ValueKind::kDouble;
    case SQL_BINARY:
    case SQL_VARBINARY:
    case SQL_LONGVARBINARY: return ValueKind::kBinary;
    case SQL_TYPE_DATE: return ValueKind::kDate;
    case SQL_TYPE_TIME: return ValueKind::kTime;
    case SQL_TYPE_TIMESTAMP: return ValueKind::kTimestamp;
    case SQL_CHAR:
    case SQL_VARCHAR:
    case SQL_LONGVARCHAR:
    case SQL_WCHAR:
    case SQL_WVARCHAR:
    case SQL_WLONGVARCHAR: return ValueKind::kText;
    default: return ValueKind::kOther;
  }
}

class OdbcSink final : public Sink {
 public:
  explicit OdbcSink(std::unique_ptr<OdbcConnection> connection) : connection_(std::move(connection)) {}
  Connection& connection() override { return *connection_; }

  Result<std::vector<TargetColumn>> Describe(const TableName& table) override {
    TUSK_TRY(CheckTransactions());
    TUSK_ASSIGN(const auto statement, Prepare(FormatSql("SELECT * FROM {} WHERE 1 = 0", connection_->TableArgument(table))));
    SQLHSTMT handle = statement.get();
    TUSK_TRY(connection_->Check(SQLExecute(handle), handle));
    SQLSMALLINT count = 0;
    TUSK_TRY(connection_->Check(SQLNumResultCols(handle, &count), handle));
    std::vector<TargetColumn> columns;
    for (SQLUSMALLINT number = 1; number <= static_cast<SQLUSMALLINT>(count); ++number) {
      char name[512] = {}, type_name[256] = {};
      SQLSMALLINT type = 0, digits = 0;
      SQLULEN size = 0;
      TUSK_TRY(connection_->Check(
          SQLDescribeCol(handle, number, reinterpret_cast<SQLCHAR*>(name), sizeof name, nullptr, &type, &size, &digits, nullptr),
          handle));
      TUSK_TRY(connection_->Check(
          SQLColAttribute(handle, number, SQL_DESC_TYPE_NAME, type_name, sizeof type_name, nullptr, nullptr), handle));
      TargetColumn column{.name = name, .type = text::ToLower(type_name), .kind = OdbcKind(type)};
      if (column.kind == ValueKind::kDecimal || column.kind == ValueKind::kTime || column.kind == ValueKind::kTimestamp)
        column.scale = digits;
      column.has_zone = column.type.ends_with("tz") || column.type.find(" with ") != std::string::npos;
      // Drivers invent a length for types that have none, and report types that they do not know as text.
      if (column.type.find("char") != std::string::npos) column.length = size;
      if (type == SQL_BINARY) column.length = size;
      if (column.type.starts_with('_') || column.type == "interval" || column.type.ends_with("money"))
        column.refusal = "ODBC does not tell its precision";
      columns.push_back(std::move(column));
    }
    return columns;
  }

  Status Start(const WritePlan& plan) override {
    TUSK_TRY(connection_->Begin());
    std::string marks;
    for (size_t i = 0; i < plan.columns.size(); ++i) {
      marks += i == 0 ? "?" : ", ?";
      insert_order_.push_back(i);
    }
    if (plan.mode != WriteMode::kUpdate) {
      TUSK_ASSIGN(insert_, Prepare("INSERT INTO " + plan.table + " (" + plan.list + ") VALUES (" + marks + ")"));
    }
    if (plan.mode == WriteMode::kInsert) return OkStatus();
    // If all columns belong to the key, setting them to themselves tells whether the row exists.
    update_order_ = plan.others.empty() ? plan.key : plan.others;
    const auto equals_mark = [](const std::string& name) { return name + " = ?"; };
    TUSK_ASSIGN(update_,
                Prepare("UPDATE " + plan.table + " SET " + JoinColumns(*connection_, plan, update_order_, ", ", equals_mark) +
                        " WHERE " + JoinColumns(*connection_, plan, plan.key, " AND ", equals_mark)));
    update_order_.insert(update_order_.end(), plan.key.begin(), plan.key.end());
    return OkStatus();
  }

  Status Add(const WritePlan& plan, Row row) override {
    if (plan.mode != WriteMode::kInsert) {
      std::vector<std::optional<std::string>> key;
      key.reserve(plan.key.size());
      for (const size_t position : plan.key) key.emplace_back(row[position]);
      if (!keys_.insert(key).second) return RepeatedKey(plan, key);
      TUSK_ASSIGN(const uint64_t matched, Execute(update_.get(), plan, update_order_, row));
      if (matched > 0 || plan.mode == WriteMode::kUpdate) {
        ++(matched > 0 ? counts_.updated : counts_.unmatched);
        return OkStatus();
      }
    }
    TUSK_ASSIGN(const uint64_t inserted, Execute(insert_.get(), plan, insert_order_, row));
    ++counts_.inserted;
    return CheckStoredRows(1, inserted);
  }

  Result<WriteCounts> Finish(const WritePlan& /*plan*/, uint64_t /*rows*/) override { return counts_; }

 private:
  Status CheckTransactions() {
    SQLUSMALLINT capability = SQL_TC_NONE;
    char product[128] = {};
    TUSK_TRY(connection_->Check(SQLGetInfo(connection_->handle(), SQL_TXN_CAPABLE, &capability, 0, nullptr), nullptr));
    TUSK_TRY(connection_->Check(SQLGetInfo(connection_->handle(), SQL_DBMS_NAME, product, sizeof product, nullptr), nullptr));
    if (capability == SQL_TC_NONE) return FailedPrecondition("the ODBC driver has no transactions, so it could not roll back");
    if (!text::StartsWithIgnoreCase(product, "mysql") && !text::StartsWithIgnoreCase(product, "mariadb")) return OkStatus();
    return FailedPrecondition("ODBC does not tell whether a table of MySQL can roll back; connect with jdbc:mysql://");
  }

  Result<OdbcConnection::Statement> Prepare(std::string sql) {
    TUSK_ASSIGN(auto statement, connection_->NewStatement());
    TUSK_TRY(connection_->Check(SQLPrepare(statement.get(), reinterpret_cast<SQLCHAR*>(sql.data()), SQL_NTS), statement.get()));
    return statement;
  }

  // Values are sent as text for the database to convert, because the drivers' own conversions round.
  Result<uint64_t> Execute(SQLHSTMT statement, const WritePlan& plan, const std::vector<size_t>& order, Row row) {
    std::vector<std::string> values(order.size());
    std::vector<SQLLEN> lengths(order.size(), SQL_NULL_DATA);
    for (size_t i = 0; i < order.size(); ++i) {
      const TargetColumn& column = plan.columns[order[i]];
      const bool is_binary = column.kind == ValueKind::kBinary;
      if (const Field& value = row[order[i]]) {
        if (value->find('\0') != value->npos) return DoesNotFit(column, *value, "ODBC drivers end a text at a zero byte");
        values[i] = is_binary ? ByteaBytes(*value) : std::string(*value);
        lengths[i] = std::ssize(values[i]);
      }
      TUSK_TRY(connection_->Check(
          SQLBindParameter(statement, static_cast<SQLUSMALLINT>(i + 1), SQL_PARAM_INPUT, is_binary ? SQL_C_BINARY : SQL_C_CHAR,
                           is_binary ? SQL_VARBINARY : SQL_VARCHAR, std::max<size_t>(values[i].size(), 1), 0, values[i].data(),
                           std::ssize(values[i]), &lengths[i]),
          statement));
    }
    const SQLRETURN outcome = SQLExecute(statement);
    if (outcome == SQL_NO_DATA) return uint64_t{0};
    TUSK_TRY(connection_->Check(outcome == SQL_SUCCESS_WITH_INFO ? SQLRETURN{SQL_ERROR} : outcome, statement));
    SQLLEN count = 0;
    TUSK_TRY(connection_->Check(SQLRowCount(statement, &count), statement));
    if (count < 0) return FailedPrecondition("the ODBC driver does not count the rows of a statement; turn off NOCOUNT");
    return static_cast<uint64_t>(count);
  }

  const std::unique_ptr<OdbcConnection> connection_;
  OdbcConnection::Statement insert_{nullptr, nullptr}, update_{nullptr, nullptr};
  // The columns of each statement's parameters.
  std::vector<size_t> insert_order_, update_order_;
  std::set<std::vector<std::optional<std::string>>> keys_;
  WriteCounts counts_;
};

}  // namespace

Result<std::unique_ptr<Sink>> OpenOdbcSink(const Address& address) {
  TUSK_ASSIGN(auto connection, OdbcConnection::Open(address));
  return std::unique_ptr<Sink>(std::make_unique<OdbcSink>(std::move(connection)));
}

}  // namespace tusk::databases
