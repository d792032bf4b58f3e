#include "ingest/databases/drivers/mysql_connection.h"

#include <errmsg.h>
#include <mysqld_error.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "common/base/try.h"
#include "common/text/sql_quoting.h"
#include "ingest/databases/drivers/mysql_values.h"
#include "ingest/databases/drivers/type_mapping.h"

// libmariadb exports this function, but does not install its header.
extern "C" int ma_pvio_register_callback(my_bool is_added, void (*callback)(int is_write, MYSQL*, const unsigned char*, size_t));

namespace tusk::databases {
namespace {

constexpr unsigned kBinaryCharacterSet = 63;

std::string_view ExtendedTypeName(const MYSQL_FIELD& field, mariadb_field_attr_t attribute) {
  MARIADB_CONST_STRING name{};
  return mariadb_field_attr(&name, &field, attribute) == 0 ? std::string_view(name.str, name.length) : "";
}

std::string MysqlSourceType(const MYSQL_FIELD& field) {
  const bool is_unsigned = (field.flags & UNSIGNED_FLAG) != 0;
  const std::string sign = is_unsigned ? " unsigned" : "";
  switch (field.type) {
    case MYSQL_TYPE_TINY: return "tinyint" + sign;
    case MYSQL_TYPE_SHORT: return "smallint" + sign;
    case MYSQL_TYPE_INT24: return "mediumint" + sign;
    case MYSQL_TYPE_LONG: return "int" + sign;
    case MYSQL_TYPE_LONGLONG: return "bigint" + sign;
    case MYSQL_TYPE_DECIMAL:
    case MYSQL_TYPE_NEWDECIMAL: {
      // The length includes the point and the sign.
      const auto digits = field.length - (field.decimals > 0 ? 1 : 0) - (is_unsigned ? 0 : 1);
      return "decimal(" + std::to_string(std::max<uint64_t>({digits, field.decimals, 1})) + "," + std::to_string(field.decimals) +
             ")";
    }
    case MYSQL_TYPE_FLOAT: return "float";
    case MYSQL_TYPE_DOUBLE: return "double";
    case MYSQL_TYPE_BIT: return "bit";
    case MYSQL_TYPE_YEAR: return "year";
    case MYSQL_TYPE_DATE: return "date";
    case MYSQL_TYPE_TIME: return "time";
    case MYSQL_TYPE_DATETIME: return "datetime";
    case MYSQL_TYPE_TIMESTAMP: return "timestamp";
    case MYSQL_TYPE_JSON: return "json";
    case MYSQL_TYPE_GEOMETRY: return "geometry";
    case MYSQL_TYPE_NULL: return "text";
    default: break;
  }
  if (ExtendedTypeName(field, MARIADB_FIELD_ATTR_FORMAT_NAME) == "json") return "json";
  if (const auto name = ExtendedTypeName(field, MARIADB_FIELD_ATTR_DATA_TYPE_NAME); !name.empty()) return std::string(name);
  if ((field.flags & ENUM_FLAG) != 0) return "enum";
  if ((field.flags & SET_FLAG) != 0) return "set";
  return field.charsetnr == kBinaryCharacterSet ? "blob" : "text";
}

std::string OptionOr(const Address& address, const std::string& name, const std::string& otherwise) {
  const auto found = address.options.find(name);
  return found == address.options.end() ? otherwise : found->second;
}

void SetMysqlOptions(MYSQL* handle, const Address& address, unsigned read_timeout_s) {
  const my_bool yes = 1;
  const unsigned on = 1, connect_timeout_s = static_cast<unsigned>(std::stoul(OptionOr(address, "connect_timeout", "30")));
  // The library would take the name localhost for a Unix socket.
  const unsigned protocol = address.host.starts_with('/') ? MYSQL_PROTOCOL_SOCKET : MYSQL_PROTOCOL_TCP;
  mysql_options(handle, MYSQL_OPT_PROTOCOL, &protocol);
  mysql_options(handle, MYSQL_OPT_CONNECT_TIMEOUT, &connect_timeout_s);
  if (read_timeout_s > 0) mysql_options(handle, MYSQL_OPT_READ_TIMEOUT, &read_timeout_s);
  mysql_options(handle, MYSQL_OPT_LOCAL_INFILE, &on);
  mysql_options(handle, MYSQL_SET_CHARSET_NAME, "utf8mb4");
  // The other plugins use the account's tickets, ask on the terminal, or send the password as it is.
  if (address.is_restricted)
    mysql_options(handle, MARIADB_OPT_RESTRICTED_AUTH,
                  "mysql_native_password,caching_sha2_password,sha256_password,client_ed25519");
  const std::string mode = OptionOr(address, "sslmode", "prefer");
  if (mode == "disable") return;
  mysql_options(handle, MYSQL_OPT_SSL_ENFORCE, &yes);
  if (mode.starts_with("verify")) mysql_options(handle, MYSQL_OPT_SSL_VERIFY_SERVER_CERT, &yes);
  for (const auto& [name, option] :
       {std::pair{"sslrootcert", MYSQL_OPT_SSL_CA}, {"sslcert", MYSQL_OPT_SSL_CERT}, {"sslkey", MYSQL_OPT_SSL_KEY}}) {
    if (address.options.contains(name)) mysql_options(handle, option, address.options.at(name).c_str());
  }
}

// While this thread logs in: whether the address requires TLS.
thread_local std::optional<bool> login_requires_tls;

// If a server lacks TLS, libmariadb 3.3 goes on without it, but its plugins still take the connection for encrypted, and send the
// password in clear text. They do so only after the first packet, and this runs after each packet.
void ProtectPasswordWithoutTls(int is_write, MYSQL* handle, const unsigned char* /*bytes*/, size_t /*size*/) {
  if (!login_requires_tls || is_write == 0 || (handle->server_capabilities & CLIENT_SSL) != 0) return;
  const my_bool no = 0;
  mysql_options(handle, MYSQL_OPT_SSL_ENFORCE, &no);
  if (*login_requires_tls) ::shutdown(mysql_get_socket(handle), SHUT_RDWR);
}

// A peer that has vanished is then noticed within a minute.
void KeepAlive(int socket) {
  const int on = 1;
  ::setsockopt(socket, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
  for (const auto& [option, value] : {std::pair{TCP_KEEPIDLE, 20}, {TCP_KEEPINTVL, 10}, {TCP_KEEPCNT, 3}})
    ::setsockopt(socket, IPPROTO_TCP, option, &value, sizeof value);
}

}  // namespace

Result<std::unique_ptr<MysqlConnection>> MysqlConnection::Open(const Address& address, unsigned read_timeout_s) {
  MYSQL* const handle = mysql_init(nullptr);
  if (handle == nullptr) return ResourceExhausted("MySQL's client library could not start");
  auto opened = std::make_unique<MysqlConnection>(handle);
  SetMysqlOptions(handle, address, read_timeout_s);
  opened->RefuseLocalFiles();
  const bool is_socket = address.host.starts_with('/');
  const std::string mode = OptionOr(address, "sslmode", "prefer");
  const bool requires_tls = mode == "require" || mode.starts_with("verify");
  static const bool is_protected = ma_pvio_register_callback(1, ProtectPasswordWithoutTls) == 0;
  if (!is_protected) return ResourceExhausted("MySQL's client library could not start");
  login_requires_tls = requires_tls;
  const bool is_connected =
      mysql_real_connect(handle, is_socket || address.host.empty() ? "localhost" : address.host.c_str(), address.user.c_str(),
                         address.password.c_str(), address.database.empty() ? nullptr : address.database.c_str(), address.port,
                         is_socket ? address.host.c_str() : nullptr, CLIENT_FOUND_ROWS) != nullptr;
  login_requires_tls.reset();
  const bool lacks_tls = is_connected ? mysql_get_ssl_cipher(handle) == nullptr
                                      : handle->server_capabilities != 0 && (handle->server_capabilities & CLIENT_SSL) == 0;
  if (requires_tls && lacks_tls) return Unavailable("MySQL: the server does not offer TLS, which the address requires");
  if (!is_connected) return Unavailable(opened->Failure().message());
  KeepAlive(mysql_get_socket(handle));
  // The server's own values could cut a reader that waits for its target, or silently shorten a result.
  TUSK_TRY(
      opened->Execute("SET NAMES utf8mb4, time_zone = '+00:00', net_write_timeout = 3600, sql_select_limit = "
                      "18446744073709551615, autocommit = 1"));
  return opened;
}

void MysqlConnection::RefuseLocalFiles() {
  mysql_set_local_infile_handler(
      handle(), [](void**, const char*, void*) { return 1; }, [](void*, char*, unsigned) { return -1; }, [](void*) {},
      [](void*, char* message, unsigned size) {
        std::snprintf(message, size, "LOAD DATA LOCAL is refused, because it would read a file of this machine");
        return int{ER_NOT_ALLOWED_COMMAND};
      },
      nullptr);
}

// The session gets the present offset. In the server's zone itself, the hour in which the clocks go back would be ambiguous.
Status MysqlConnection::UseServerClock() {
  is_in_server_zone_ = false;
  TUSK_TRY(Execute("SET time_zone = DEFAULT"));
  TUSK_ASSIGN(const std::string minutes, Value("SELECT TIMESTAMPDIFF(MINUTE, UTC_TIMESTAMP(), NOW())"));
  zone_minutes_ = static_cast<int>(std::strtol(minutes.c_str(), nullptr, 10));
  const auto [hours, rest] = std::div(std::abs(zone_minutes_), 60);
  const std::string zone =
      (zone_minutes_ < 0 ? "-" : "+") + std::to_string(hours) + (rest < 10 ? ":0" : ":") + std::to_string(rest);
  return Execute(FormatSql("SET time_zone = {}", TextArgument(zone)));
}

Status MysqlConnection::UseServerZone() {
  is_in_server_zone_ = true;
  return Execute("SET time_zone = DEFAULT");
}

Result<bool> MysqlConnection::HasVirtualColumns(const TableName& table) {
  TUSK_ASSIGN(
      const std::string found,
      Value(FormatSql("SELECT 1 FROM information_schema.columns WHERE table_name = {} AND table_schema = {} "
                      "AND extra LIKE '%VIRTUAL%' LIMIT 1",
                      TextArgument(table.name), table.schema.empty() ? RawSql("DATABASE()") : TextArgument(table.schema))));
  return !found.empty();
}

std::string MysqlConnection::TimestampLiteral(std::string_view utc) const {
  if (zone_minutes_ == 0 || utc.starts_with("0000-00-00")) return Text(utc);
  return FormatSql("(CAST({} AS DATETIME(6)) + INTERVAL {} MINUTE)", TextArgument(utc), zone_minutes_);
}

Status MysqlConnection::Failure() const {
  const unsigned error = mysql_errno(handle_.get());
  const bool is_lost =
      (error >= CR_MIN_ERROR && error <= CR_MAX_ERROR) || error == ER_SERVER_SHUTDOWN || error == ER_CONNECTION_KILLED;
  return {is_lost ? Code::kUnavailable : Code::kFailedPrecondition, std::string("MySQL: ") + mysql_error(handle_.get())};
}

std::string MysqlConnection::Name(std::string_view name) const { return text::QuoteSqlName(name, text::SqlDialect::kMysql); }

std::string MysqlConnection::Text(std::string_view text) const {
  std::string escaped(2 * text.size() + 1, '\0');
  escaped.resize(mysql_real_escape_string(handle_.get(), escaped.data(), text.data(), text.size()));
  return "'" + escaped + "'";
}

std::string MysqlConnection::Literal(const Column& column, std::string_view value) const {
  if (column.type == "bytea" && value.starts_with("\\x")) return "X" + Text(value.substr(2));
  if (column.type == "timestamp with time zone" && value.ends_with("+00")) value.remove_suffix(3);
  if (column.source_type == "timestamp") return TimestampLiteral(value);
  // A number and a text would be compared as doubles.
  const bool is_number = (IsIntegerType(column.type) || column.type.starts_with("numeric")) && !value.empty() &&
                         value.find_first_not_of(".0123456789", value.starts_with('-') ? 1 : 0) == value.npos;
  return is_number ? std::string(value) : Text(value);
}

Result<MysqlConnection::Reply> MysqlConnection::Send(const std::string& sql) {
  if (mysql_real_query(handle(), sql.data(), sql.size()) != 0) return Failure();
  if (mysql_field_count(handle()) == 0) return Reply(nullptr, mysql_free_result);
  Reply reply(mysql_use_result(handle()), mysql_free_result);
  if (reply == nullptr) return Failure();
  return reply;
}

Result<QueryResult> MysqlConnection::Query(const std::string& sql) {
  TUSK_ASSIGN(Reply reply, Send(sql));
  QueryResult result;
  if (reply == nullptr) {
    result.affected_rows = mysql_affected_rows(handle());
    return result;
  }
  for (const MYSQL_FIELD& field : std::span(mysql_fetch_fields(reply.get()), mysql_num_fields(reply.get())))
    result.names.emplace_back(field.name);
  while (char** const row = mysql_fetch_row(reply.get())) {
    const auto* const lengths = mysql_fetch_lengths(reply.get());
    auto& values = result.rows.emplace_back(result.names.size());
    for (size_t i = 0; i < values.size(); ++i) {
      if (row[i] != nullptr) values[i].emplace(row[i], lengths[i]);
    }
  }
  if (mysql_errno(handle()) != 0) return Failure();
  reply.reset();
  // CALL sends further results.
  while (mysql_more_results(handle()) != 0) {
    if (mysql_next_result(handle()) > 0) return Failure();
    mysql_free_result(mysql_store_result(handle()));
  }
  return result;
}

Result<std::vector<std::string>> MysqlConnection::ListDatabases() { return Values("SHOW DATABASES"); }

Result<std::vector<TableName>> MysqlConnection::ListTables(const std::string& schema, bool with_views) {
  TUSK_ASSIGN(const QueryResult listed, Query("SHOW FULL TABLES" + (schema.empty() ? "" : " FROM " + Name(schema))));
  std::vector<TableName> tables;
  for (const auto& row : listed.rows) {
    const std::string kind = row.at(1).value_or("");
    if (kind != "SEQUENCE" && (with_views || !kind.ends_with("VIEW"))) tables.push_back({schema, row[0].value_or("")});
  }
  std::ranges::sort(tables);
  return tables;
}

Result<std::vector<Column>> MysqlConnection::DescribeList(const std::string& list, const std::string& from) {
  TUSK_ASSIGN(const Reply reply, Send("SELECT " + list + " FROM " + from + " LIMIT 0"));
  if (reply == nullptr) return InvalidArgument("the query returns no rows");
  std::vector<Column> columns;
  for (const MYSQL_FIELD& field : std::span(mysql_fetch_fields(reply.get()), mysql_num_fields(reply.get()))) {
    const std::string source_type = MysqlSourceType(field), type = MapMysqlType(source_type);
    columns.push_back(
        {field.name, type, source_type, (field.flags & NOT_NULL_FLAG) == 0 || type == "date" || type.starts_with("timestamp")});
  }
  return columns;
}

Result<std::vector<Column>> MysqlConnection::DescribeColumns(const std::string& from) { return DescribeList("*", from); }

Result<TableDescription> MysqlConnection::Describe(const TableName& table) {
  // A star would leave out invisible columns.
  TUSK_ASSIGN(const auto names, Values("SHOW COLUMNS FROM " + Table(table)));
  std::string list;
  for (const std::string& name : names) list += (list.empty() ? "" : ", ") + Name(name);
  TableDescription description;
  TUSK_ASSIGN(description.columns, DescribeList(list, Table(table)));
  TUSK_ASSIGN(const QueryResult key, Query("SHOW KEYS FROM " + Table(table) + " WHERE Key_name = 'PRIMARY'"));
  constexpr size_t kColumnName = 4;
  for (const auto& row : key.rows) description.key.push_back(row.at(kColumnName).value_or(""));
  return description;
}

Status MysqlConnection::ReadRows(const Selection& selection, const RowHandler& take) {
  std::string list;
  std::vector<MysqlConversion> conversions;
  for (const Column& column : selection.columns) {
    const Sql name = NameArgument(column.name);
    list += list.empty() ? "" : ", ";
    if (column.source_type != "timestamp" || (zone_minutes_ == 0 && !is_in_server_zone_)) {
      list += MysqlExpression(column, name.sql());
    } else {
      // UNIX_TIMESTAMP returns the stored instant, even in the hour in which the clocks go back. A zero date stays as it is.
      list += FormatSql(
          "CASE WHEN UNIX_TIMESTAMP({}) > 0 THEN TIMESTAMP '1970-01-01 00:00:00' + INTERVAL UNIX_TIMESTAMP({}) SECOND "
          "ELSE {} END",
          name, name, name);
    }
    conversions.push_back(ChooseMysqlConversion(column));
  }
  TUSK_ASSIGN(const Reply reply, Send(SelectStatement(list.empty() ? "1" : list, selection)));
  if (reply == nullptr || mysql_num_fields(reply.get()) < conversions.size())
    return Corruption("MySQL has sent a result with another number of columns");
  std::vector<Field> fields(conversions.size());
  std::vector<std::string> buffers(conversions.size());
  while (char** const row = mysql_fetch_row(reply.get())) {
    const auto* const lengths = mysql_fetch_lengths(reply.get());
    for (size_t i = 0; i < fields.size(); ++i) {
      fields[i] = row[i] == nullptr ? std::nullopt : ConvertMysqlValue(conversions[i], {row[i], lengths[i]}, buffers[i]);
      if (row[i] != nullptr && !fields[i]) ++zero_dates_;
    }
    if (Status taken = take(fields); !taken.ok()) {
      // Freeing the reply would otherwise read all remaining rows.
      ::shutdown(mysql_get_socket(handle()), SHUT_RDWR);
      return taken;
    }
  }
  return mysql_errno(handle()) == 0 ? OkStatus() : Failure();
}

}  // namespace tusk::databases
