#include "ingest/databases/drivers/postgres_connection.h"

#include <algorithm>
#include <cstdlib>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/drivers/address_options.h"
#include "ingest/databases/drivers/type_mapping.h"

namespace tusk::databases {
namespace {

// The signature, no flags and no extension (PostgreSQL 15, COPY, "Binary Format").
constexpr std::string_view kBinaryCopyHeader("PGCOPY\n\xFF\r\n\0\0\0\0\0\0\0\0\0", 19), kBinaryCopyTrailer = "\xFF\xFF";

pq::Parameters LibpqParameters(const Address& address) {
  std::map<std::string, std::string> parameters = address.options;
  parameters.erase(kSearchPathOption);
  // With these keepalives, a peer that has vanished is noticed within a minute.
  parameters.insert({{"application_name", "tusk"},
                     {"connect_timeout", "30"},
                     {"keepalives_idle", "20"},
                     {"keepalives_interval", "10"},
                     {"keepalives_count", "3"},
                     {"client_encoding", "UTF8"},
                     {"host", address.host},
                     {"port", std::to_string(address.port)},
                     {"dbname", address.database},
                     {"user", address.user},
                     {"password", address.password}});
  pq::Parameters list(parameters.begin(), parameters.end());
  if (address.is_restricted) pq::IgnoreAccountCredentials(&list);
  return list;
}

// A type that Tusk lacks gets the text that psql shows. A cast can give another one, such as 10.0.0.1/32 for 10.0.0.1.
std::string PostgresExpression(const Column& column) {
  const Sql name = SqlName(column.name);
  const bool is_unmapped = column.type == "text" && MapPostgresType(column.source_type) != column.source_type;
  return is_unmapped ? FormatSql("CASE WHEN num_nulls({}) = 0 THEN concat({}) END", name, name)
                     : FormatSql("{}::{}", name, RawSql(column.type));
}

// From PostgreSQL 17 on, the greatest and the least value of an interval's binary form mean infinity.
Status CheckIntervalsAreFinite(const std::vector<Column>& columns, std::string_view tuple) {
  constexpr std::string_view kGreatest("\0\0\0\x10\x7F\xFF\xFF\xFF\xFF\xFF\xFF\xFF\x7F\xFF\xFF\xFF\x7F\xFF\xFF\xFF", 20),
      kLeast("\0\0\0\x10\x80\0\0\0\0\0\0\0\x80\0\0\0\x80\0\0\0", 20);
  size_t at = sizeof(int16_t);
  for (const Column& column : columns) {
    if (at + sizeof(int32_t) > tuple.size()) return Corruption("PostgreSQL has sent a row with fewer columns");
    const int32_t bytes = std::max(0, static_cast<int32_t>(BigEndian32(tuple.substr(at, sizeof(int32_t)))));
    const std::string_view field = tuple.substr(at, sizeof(int32_t) + static_cast<size_t>(bytes));
    at += field.size();
    if (column.type.starts_with("interval") && std::min(field.find(kGreatest), field.find(kLeast)) != field.npos)
      return FailedPrecondition("column \"" + column.name +
                                "\" has an infinite interval, which Tusk cannot store; read the column as text");
  }
  return OkStatus();
}

std::string CopyOptions(CopyFormat format) { return format == CopyFormat::kBinary ? " (FORMAT binary)" : ""; }

}  // namespace

Result<std::unique_ptr<PostgresConnection>> PostgresConnection::Open(const Address& address, std::string peer) {
  TUSK_ASSIGN(pq::ConnectionPointer connection, pq::Connect(LibpqParameters(address), pq::Dbname::kNameOnly));
  auto opened = std::make_unique<PostgresConnection>(std::move(peer), std::move(connection));
  if (!pq::IsConnected(opened->handle())) return opened->Failure();
  TUSK_TRY(
      opened->Execute("SET TIME ZONE 'UTC'; SET DateStyle = 'ISO'; SET IntervalStyle = postgres; SET extra_float_digits = 3; "
                      "SET bytea_output = hex; SET standard_conforming_strings = on; SET array_nulls = on"));
  if (address.options.contains(kSearchPathOption))
    TUSK_TRY(opened->Execute(
        FormatSql("SELECT set_config('search_path', {}, false)", SqlString(address.options.at(kSearchPathOption)))));
  return opened;
}

Status PostgresConnection::LiftTimeLimits() {
  return Execute(
      "SELECT set_config(name, '0', false) FROM unnest('{transaction_timeout, idle_session_timeout, "
      "idle_in_transaction_session_timeout}'::text[]) AS name WHERE current_setting(name, true) <> '0'");
}

Status PostgresConnection::Failure() const {
  return {pq::IsConnected(handle_.get()) ? Code::kFailedPrecondition : Code::kUnavailable,
          peer_ + ": " + pq::ErrorMessage(handle_.get())};
}

Result<PostgresConnection::Reply> PostgresConnection::Check(PGresult* result) {
  Reply reply(result);
  sqlstate_ = pq::DiagnosticsOf(result).sqlstate;
  if (pq::HasFailed(result)) return Failure();
  return reply;
}

Result<QueryResult> PostgresConnection::Query(const std::string& sql) {
  TUSK_ASSIGN(const Reply reply, Check(PQexec(handle(), sql.c_str())));
  QueryResult result;
  // The start of a COPY has columns without names.
  if (PQresultStatus(reply.get()) == PGRES_COPY_IN || PQresultStatus(reply.get()) == PGRES_COPY_OUT) return result;
  result.affected_rows = std::strtoull(PQcmdTuples(reply.get()), nullptr, 10);
  for (int column = 0; column < PQnfields(reply.get()); ++column) result.names.emplace_back(PQfname(reply.get(), column));
  result.rows = pq::RowsOf(reply.get());
  return result;
}

Result<std::vector<std::string>> PostgresConnection::ListDatabases() {
  return Values("SELECT datname FROM pg_database WHERE NOT datistemplate ORDER BY 1");
}

Result<std::vector<TableName>> PostgresConnection::ListTables(const std::string& schema, bool with_views) {
  TUSK_ASSIGN(const auto names,
              Values(FormatSql("SELECT relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE NOT "
                               "relispartition AND {} AND nspname = {} ORDER BY 1",
                               RawSql(std::string(with_views ? "relkind IN ('r', 'p', 'v', 'm', 'f')" : "relkind IN ('r', 'p')")),
                               schema.empty() ? RawSql("current_schema()") : SqlString(schema))));
  std::vector<TableName> tables;
  tables.reserve(names.size());
  for (const std::string& name : names) tables.push_back({schema, name});
  return tables;
}

Result<std::vector<Column>> PostgresConnection::DescribeColumns(const std::string& from) {
  // With the condition, the plan opens no table, so a materialized view need not be populated.
  TUSK_ASSIGN(const Reply reply, Check(PQexec(handle(), ("SELECT * FROM " + from + " WHERE false LIMIT 0").c_str())));
  std::string list;
  for (int i = 0; i < PQnfields(reply.get()); ++i) {
    list += std::string(i == 0 ? "" : ", ") + "format_type(" + std::to_string(PQftype(reply.get(), i)) + ", " +
            std::to_string(PQfmod(reply.get(), i)) + ")";
  }
  TUSK_ASSIGN(const QueryResult types, Query("SELECT " + list));
  std::vector<Column> columns;
  for (const auto& entry : types.rows.at(0)) {
    const std::string type = entry.value_or("");
    columns.push_back({PQfname(reply.get(), static_cast<int>(columns.size())), MapPostgresType(type), type});
  }
  return columns;
}

Result<TableDescription> PostgresConnection::Describe(const TableName& table) {
  TableDescription description;
  TUSK_ASSIGN(description.columns, DescribeColumns(Table(table)));
  const std::string oid = FormatSql("{}::regclass", SqlString(Table(table)));
  TUSK_ASSIGN(const auto required, Values("SELECT attname FROM pg_attribute WHERE attnotnull AND attrelid = " + oid));
  for (Column& column : description.columns) column.is_nullable = std::ranges::count(required, column.name) == 0;
  TUSK_ASSIGN(description.key,
              Values("SELECT attname FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey) "
                     "WHERE contype = 'p' AND conrelid = " +
                     oid + " ORDER BY array_position(conkey, attnum)"));
  return description;
}

// The server sends one message for each row.
Status PostgresConnection::ReadMessages(const Selection& selection, CopyFormat format,
                                        const std::function<Status(std::span<char>)>& take) {
  std::string list;
  for (const Column& column : selection.columns) list += (list.empty() ? "" : ", ") + PostgresExpression(column);
  TUSK_TRY(Execute("COPY (" + SelectStatement(list, selection) + ") TO STDOUT" + CopyOptions(format)));
  while (true) {
    char* bytes = nullptr;
    const int size = PQgetCopyData(handle(), &bytes, 0);
    if (size == -1) return EndCopy().status();
    if (size < 0) return Failure();
    const std::unique_ptr<char, decltype(&PQfreemem)> owner(bytes, PQfreemem);
    TUSK_TRY(take({bytes, static_cast<size_t>(size)}));
  }
}

Status PostgresConnection::ReadRows(const Selection& selection, const RowHandler& take) {
  std::vector<Field> fields;
  return ReadMessages(selection, CopyFormat::kText, [&](std::span<char> line) {
    SplitCopyLine(line.first(line.size() - 1), fields);
    if (selection.columns.empty()) fields.clear();
    if (fields.size() != selection.columns.size()) return Corruption(peer_ + " has sent a row with another number of columns");
    return take(fields);
  });
}

Status PostgresConnection::ReadCopy(const Selection& selection, const std::function<Status(std::string_view)>& take) {
  const bool may_be_infinite =
      PQserverVersion(handle()) >= kPostgres17 &&
      std::ranges::any_of(selection.columns, [](const Column& column) { return column.type.starts_with("interval"); });
  bool is_first = true;
  return ReadMessages(selection, CopyFormat::kBinary, [&](std::span<char> message) {
    std::string_view tuple(message.data(), message.size());
    if (std::exchange(is_first, false)) {
      if (!tuple.starts_with(kBinaryCopyHeader)) return Corruption(peer_ + " has sent an unknown header of binary COPY");
      tuple.remove_prefix(kBinaryCopyHeader.size());
    }
    if (tuple.empty() || tuple == kBinaryCopyTrailer) return OkStatus();
    if (may_be_infinite) TUSK_TRY(CheckIntervalsAreFinite(selection.columns, tuple));
    return take(tuple);
  });
}

Status PostgresConnection::BeginLoad(const std::string& target, CopyFormat format) {
  load_format_ = format;
  TUSK_TRY(Execute("COPY " + target + " FROM STDIN" + CopyOptions(format)));
  return format == CopyFormat::kBinary ? WriteLoad(kBinaryCopyHeader) : OkStatus();
}

Status PostgresConnection::WriteLoad(std::string_view rows) {
  constexpr size_t kMessageBytes = 1 << 19;
  for (size_t at = 0; at < rows.size(); at += kMessageBytes) {
    const std::string_view piece = rows.substr(at, kMessageBytes);
    if (PQputCopyData(handle(), piece.data(), static_cast<int>(piece.size())) != 1) return Failure();
  }
  return OkStatus();
}

Result<uint64_t> PostgresConnection::EndLoad() {
  if (load_format_ == CopyFormat::kBinary) TUSK_TRY(WriteLoad(kBinaryCopyTrailer));
  if (PQputCopyEnd(handle(), nullptr) != 1) return Failure();
  return EndCopy();
}

Result<uint64_t> PostgresConnection::EndCopy() {
  const auto reply = Check(PQgetResult(handle()));
  PQclear(PQgetResult(handle()));
  TUSK_TRY(reply.status());
  return uint64_t{std::strtoull(PQcmdTuples(reply->get()), nullptr, 10)};
}

}  // namespace tusk::databases
