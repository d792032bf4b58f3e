#include "ingest/databases/drivers/odbc_connection.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_quoting.h"
#include "ingest/databases/drivers/type_mapping.h"

namespace tusk::databases {
namespace {

// ODBC's functions take texts that they do not change as mutable.
SQLCHAR* OdbcText(const std::string& text) { return reinterpret_cast<SQLCHAR*>(const_cast<char*>(text.c_str())); }
SQLCHAR* OdbcTextOrNull(const std::string& text) { return text.empty() ? nullptr : OdbcText(text); }
SQLPOINTER OdbcNumber(uintptr_t number) { return reinterpret_cast<SQLPOINTER>(number); }  // NOLINT(performance-no-int-to-ptr)

std::string OdbcAttributes(const Address& address) {
  std::string attributes;
  const auto add = [&](const std::string& name, const std::string& value) {
    const bool needs_braces = value.find_first_of(";{}") != value.npos;
    if (!value.empty())
      attributes += name + "=" + (needs_braces ? "{" + text::EncloseInQuotes(value, '}').substr(1) : value) + ";";
  };
  add("DSN", address.host);
  for (const auto& [name, value] : address.options) add(name, value);
  add("UID", address.user);
  add("PWD", address.password);
  return attributes;
}

std::string MapOdbcType(SQLSMALLINT type, SQLULEN size, SQLSMALLINT scale, bool is_unsigned) {
  switch (type) {
    case SQL_BIT: return "boolean";
    case SQL_TINYINT: return "smallint";
    case SQL_SMALLINT: return is_unsigned ? "integer" : "smallint";
    case SQL_INTEGER: return is_unsigned ? "bigint" : "integer";
    case SQL_BIGINT: return is_unsigned ? "numeric(20,0)" : "bigint";
    case SQL_REAL: return "real";
    case SQL_FLOAT:
    case SQL_DOUBLE: return "double precision";
    case SQL_NUMERIC:
    case SQL_DECIMAL:
      if (size == 0 || size > 1000 || scale < 0) return "numeric";
      return "numeric(" + std::to_string(size) + "," + std::to_string(scale) + ")";
    case SQL_BINARY:
    case SQL_VARBINARY:
    case SQL_LONGVARBINARY: return "bytea";
    case SQL_GUID: return "uuid";
    case SQL_TYPE_DATE: return "date";
    case SQL_TYPE_TIME: return "time without time zone";
    case SQL_TYPE_TIMESTAMP: return "timestamp without time zone";
    default: return "text";
  }
}

std::string OdbcFloatText(double number, bool is_real) {
  if (std::isnan(number)) return "NaN";
  if (std::isinf(number)) return number < 0 ? "-Infinity" : "Infinity";
  std::array<char, 32> digits{};
  return {digits.data(), is_real ? std::to_chars(digits.begin(), digits.end(), static_cast<float>(number)).ptr
                                 : std::to_chars(digits.begin(), digits.end(), number).ptr};
}

}  // namespace

Result<std::unique_ptr<OdbcConnection>> OdbcConnection::Open(const Address& address) {
  auto opened = std::make_unique<OdbcConnection>();
  if (!SQL_SUCCEEDED(SQLAllocHandle(SQL_HANDLE_ENV, SQL_NULL_HANDLE, &opened->environment_)) ||
      !SQL_SUCCEEDED(SQLSetEnvAttr(opened->environment_, SQL_ATTR_ODBC_VERSION, OdbcNumber(SQL_OV_ODBC3), 0)) ||
      !SQL_SUCCEEDED(SQLAllocHandle(SQL_HANDLE_DBC, opened->environment_, &opened->handle_)))
    return Unavailable("ODBC's driver manager could not start");
  SQLSetConnectAttr(opened->handle_, SQL_ATTR_LOGIN_TIMEOUT, OdbcNumber(30), 0);
  // Drivers differ in how they parse attributes, so a login is passed apart from them wherever that is possible.
  const SQLRETURN connected = address.options.empty()
                                  ? SQLConnect(opened->handle_, OdbcText(address.host), SQL_NTS, OdbcTextOrNull(address.user),
                                               SQL_NTS, OdbcTextOrNull(address.password), SQL_NTS)
                                  : SQLDriverConnect(opened->handle_, nullptr, OdbcText(OdbcAttributes(address)), SQL_NTS,
                                                     nullptr, 0, nullptr, SQL_DRIVER_NOPROMPT);
  if (!SQL_SUCCEEDED(connected)) return Unavailable(opened->Check(connected, nullptr).message());
  std::array<char, 8> quote{};
  TUSK_TRY(opened->Check(SQLGetInfo(opened->handle_, SQL_IDENTIFIER_QUOTE_CHAR, quote.data(), quote.size(), nullptr), nullptr));
  if (quote[0] != ' ' && quote[0] != 0) opened->quote_ = quote[0];
  return opened;
}

OdbcConnection::~OdbcConnection() {
  if (handle_ != nullptr) {
    SQLEndTran(SQL_HANDLE_DBC, handle_, SQL_ROLLBACK);
    SQLDisconnect(handle_);
    SQLFreeHandle(SQL_HANDLE_DBC, handle_);
  }
  if (environment_ != nullptr) SQLFreeHandle(SQL_HANDLE_ENV, environment_);
}

Status OdbcConnection::Check(SQLRETURN outcome, SQLHSTMT statement) const {
  if (SQL_SUCCEEDED(outcome) || outcome == SQL_NO_DATA) return OkStatus();
  std::array<SQLCHAR, 6> state{};
  std::array<SQLCHAR, 1024> message{};
  SQLGetDiagRec(statement == nullptr ? SQL_HANDLE_DBC : SQL_HANDLE_STMT, statement == nullptr ? handle_ : statement, 1,
                state.data(), nullptr, message.data(), message.size() - 1, nullptr);
  const std::string code(reinterpret_cast<char*>(state.data()));
  return {code.starts_with("08") ? Code::kUnavailable : Code::kFailedPrecondition,
          "ODBC: " + std::string(text::Trim(reinterpret_cast<char*>(message.data()))) + " (SQLSTATE " + code + ")"};
}

std::string OdbcConnection::Name(std::string_view name) const { return text::EncloseInQuotes(name, quote_); }

std::string OdbcConnection::Literal(const Column& column, std::string_view value) const {
  if (column.type == "date") return "{d " + Text(value) + "}";
  if (column.type.starts_with("timestamp"))
    return "{ts " + Text(std::string(value) + (value.find(':') == value.npos ? " 00:00:00" : "")) + "}";
  const bool is_number = (IsIntegerType(column.type) || column.type.starts_with("numeric")) && !value.empty() &&
                         value.find_first_not_of(".0123456789", value.starts_with('-') ? 1 : 0) == value.npos;
  return is_number ? std::string(value) : Text(value);
}

Status OdbcConnection::Begin() {
  return Check(SQLSetConnectAttr(handle_, SQL_ATTR_AUTOCOMMIT, OdbcNumber(SQL_AUTOCOMMIT_OFF), 0), nullptr);
}

Status OdbcConnection::Commit() {
  TUSK_TRY(Check(SQLEndTran(SQL_HANDLE_DBC, handle_, SQL_COMMIT), nullptr));
  return Check(SQLSetConnectAttr(handle_, SQL_ATTR_AUTOCOMMIT, OdbcNumber(SQL_AUTOCOMMIT_ON), 0), nullptr);
}

Result<OdbcConnection::Statement> OdbcConnection::NewStatement() {
  SQLHSTMT statement = nullptr;
  TUSK_TRY(Check(SQLAllocHandle(SQL_HANDLE_STMT, handle_, &statement), nullptr));
  return Statement(statement, [](SQLHSTMT ended) { SQLFreeHandle(SQL_HANDLE_STMT, ended); });
}

Result<OdbcConnection::Statement> OdbcConnection::Run(const std::string& sql) {
  TUSK_ASSIGN(Statement statement, NewStatement());
  TUSK_TRY(Check(SQLExecDirect(statement.get(), OdbcText(sql), SQL_NTS), statement.get()));
  return statement;
}

Result<std::vector<Column>> OdbcConnection::ResultColumns(SQLHSTMT statement) const {
  SQLSMALLINT count = 0;
  TUSK_TRY(Check(SQLNumResultCols(statement, &count), statement));
  std::vector<Column> columns;
  for (SQLUSMALLINT number = 1; number <= count; ++number) {
    std::array<SQLCHAR, 1024> name{};
    SQLSMALLINT type = 0, scale = 0, nullable = 0;
    SQLULEN size = 0;
    SQLLEN is_unsigned = 0;
    TUSK_TRY(Check(SQLDescribeCol(statement, number, name.data(), name.size() - 1, nullptr, &type, &size, &scale, &nullable),
                   statement));
    TUSK_TRY(Check(SQLColAttribute(statement, number, SQL_DESC_UNSIGNED, nullptr, 0, nullptr, &is_unsigned), statement));
    const std::string mapped = MapOdbcType(type, size, scale, is_unsigned != 0);
    columns.push_back({reinterpret_cast<char*>(name.data()), mapped, mapped, nullable != SQL_NO_NULLS});
  }
  return columns;
}

Result<bool> OdbcConnection::ReadValue(SQLHSTMT statement, size_t index, const Column& column, std::string& value) const {
  const auto number = static_cast<SQLUSMALLINT>(index + 1);
  SQLLEN length = 0;
  // Some drivers write floats with too few digits.
  if (column.type == "real" || column.type == "double precision") {
    double wide = 0;
    TUSK_TRY(Check(SQLGetData(statement, number, SQL_C_DOUBLE, &wide, sizeof wide, &length), statement));
    value = OdbcFloatText(wide, column.type == "real");
    return length != SQL_NULL_DATA;
  }
  const bool is_binary = column.source_type == "bytea";
  std::array<char, 8192> piece;
  // A piece of text ends with a zero byte.
  const auto room = static_cast<SQLLEN>(piece.size() - (is_binary ? 0 : 1));
  value = is_binary ? "\\x" : "";
  for (bool has_more = true; has_more;) {
    const SQLRETURN outcome =
        SQLGetData(statement, number, is_binary ? SQL_C_BINARY : SQL_C_CHAR, piece.data(), piece.size(), &length);
    if (outcome == SQL_NO_DATA) break;
    TUSK_TRY(Check(outcome, statement));
    if (length == SQL_NULL_DATA) return false;
    has_more = length < 0 || length > room;
    const std::string_view bytes(piece.data(), static_cast<size_t>(has_more ? room : length));
    if (is_binary) {
      std::string digits;
      AppendByteaText(bytes, digits);
      value.append(digits, 2);
    } else {
      value += bytes;
    }
  }
  // PostgreSQL's driver may write -1, and MariaDB's writes a byte. Any other value is left to Tusk's parser.
  if (column.type == "boolean" && (value == "0" || value == std::string(1, '\0'))) value = "f";
  if (column.type == "boolean" && (value == "1" || value == "-1" || value == "\1")) value = "t";
  if (column.type == "uuid") value = text::ToLower(value);
  return true;
}

Status OdbcConnection::Fetch(SQLHSTMT statement, const std::vector<Column>& columns, const RowHandler& take) const {
  std::vector<std::string> values(columns.size());
  std::vector<Field> fields(columns.size());
  while (true) {
    const SQLRETURN outcome = SQLFetch(statement);
    if (outcome == SQL_NO_DATA) return OkStatus();
    TUSK_TRY(Check(outcome, statement));
    for (size_t i = 0; i < columns.size(); ++i) {
      TUSK_ASSIGN(const bool has_value, ReadValue(statement, i, columns[i], values[i]));
      fields[i] = has_value ? Field(values[i]) : std::nullopt;
    }
    TUSK_TRY(take(fields));
  }
}

Result<QueryResult> OdbcConnection::FetchAll(SQLHSTMT statement) const {
  TUSK_ASSIGN(const auto columns, ResultColumns(statement));
  QueryResult result;
  if (columns.empty()) {
    SQLLEN count = 0;
    TUSK_TRY(Check(SQLRowCount(statement, &count), statement));
    result.affected_rows = static_cast<uint64_t>(std::max<SQLLEN>(count, 0));
    return result;
  }
  for (const Column& column : columns) result.names.push_back(column.name);
  TUSK_TRY(Fetch(statement, columns, [&](Row row) {
    result.rows.emplace_back(row.begin(), row.end());
    return OkStatus();
  }));
  return result;
}

Result<QueryResult> OdbcConnection::Query(const std::string& sql) {
  TUSK_ASSIGN(const Statement statement, Run(sql));
  return FetchAll(statement.get());
}

Result<std::vector<std::string>> OdbcConnection::ListDatabases() {
  TUSK_ASSIGN(const Statement statement, NewStatement());
  const std::string all = SQL_ALL_CATALOGS, none;
  TUSK_TRY(Check(SQLTables(statement.get(), OdbcText(all), SQL_NTS, OdbcText(none), 0, OdbcText(none), 0, nullptr, 0),
                 statement.get()));
  TUSK_ASSIGN(const QueryResult listed, FetchAll(statement.get()));
  std::vector<std::string> names;
  for (const auto& row : listed.rows) {
    if (const auto& name = row.at(0)) names.push_back(*name);
  }
  return names;
}

Result<std::vector<TableName>> OdbcConnection::ListTables(const std::string& schema, bool with_views) {
  TUSK_ASSIGN(const Statement statement, NewStatement());
  const std::string kinds = with_views ? "TABLE,VIEW" : "TABLE";
  TUSK_TRY(Check(SQLTables(statement.get(), nullptr, 0, OdbcTextOrNull(schema), SQL_NTS, nullptr, 0, OdbcText(kinds), SQL_NTS),
                 statement.get()));
  TUSK_ASSIGN(const QueryResult listed, FetchAll(statement.get()));
  std::vector<TableName> tables;
  for (const auto& row : listed.rows) {
    // The driver takes the schema for a pattern. SQLite's reports none, although its SQL has the schema main.
    const std::string reported = row.at(1).value_or(""), owner = reported.empty() ? schema : reported;
    if (schema.empty() || owner == schema) tables.push_back({owner, row.at(2).value_or("")});
  }
  std::ranges::sort(tables);
  return tables;
}

Result<std::vector<Column>> OdbcConnection::DescribeColumns(const std::string& from) {
  TUSK_ASSIGN(const Statement statement, Run("SELECT * FROM " + from + " WHERE 1 = 0"));
  return ResultColumns(statement.get());
}

Result<TableDescription> OdbcConnection::Describe(const TableName& table) {
  TableDescription description;
  TUSK_ASSIGN(description.columns, DescribeColumns(Table(table)));
  TUSK_ASSIGN(const Statement statement, NewStatement());
  TUSK_TRY(
      Check(SQLPrimaryKeys(statement.get(), nullptr, 0, OdbcTextOrNull(table.schema), SQL_NTS, OdbcText(table.name), SQL_NTS),
            statement.get()));
  // The rows come in the key's order.
  TUSK_ASSIGN(const QueryResult key, FetchAll(statement.get()));
  constexpr size_t kColumnName = 3;
  for (const auto& row : key.rows) description.key.push_back(row.at(kColumnName).value_or(""));
  return description;
}

Status OdbcConnection::ReadRows(const Selection& selection, const RowHandler& take) {
  const std::vector<Column>& columns = selection.columns;
  std::string list;
  // Drivers guess the digits of some columns, and Tusk would round what has more.
  std::vector<size_t> checked;
  for (size_t i = 0; i < columns.size(); ++i) {
    list += (i == 0 ? "" : ", ") + Name(columns[i].name);
    if (columns[i].type.starts_with("numeric") || columns[i].type.starts_with("time")) checked.push_back(i);
  }
  TUSK_ASSIGN(const Statement statement, Run(SelectStatement(list.empty() ? "1" : list, selection)));
  return Fetch(statement.get(), columns, [&](Row row) {
    for (const size_t i : checked) {
      const Field& field = row[i];
      if (!field || FitsColumn(columns[i].type, *field)) continue;
      return FailedPrecondition("column " + text::QuoteSqlName(columns[i].name) + " of the row (" + columns[0].name + ")=(" +
                                std::string(row[0].value_or("NULL")) + ") does not fit Tusk's " + columns[i].type +
                                "; correct the value, or read the column as text");
    }
    return take(row);
  });
}

}  // namespace tusk::databases
