#include "sqlgateway/execution/warehouse/files/kafka_tables.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/storage/catalog/passwords.h"
#include "sqlgateway/storage/files/file_options.h"

namespace tusk::sql::warehouse {
namespace {

constexpr std::string_view kKafkaScheme = "kafka://", kKafkaOptionPrefix = "kafka.";

Status InvalidKafkaTable(const std::string& what, const std::string& hint) {
  return Refuse(sqlstate::kInvalidTableDefinition, "a Kafka table " + what, hint);
}

// Other properties of librdkafka name local files, libraries and commands, which a SQL user must not choose for the gateway.
constexpr auto kAllowedKafkaProperties = std::to_array<std::string_view>(
    {"client.id", "max.partition.fetch.bytes", "security.protocol", "sasl.mechanism", "sasl.username", "sasl.password",
     "ssl.ca.pem", "ssl.certificate.pem", "ssl.key.pem", "ssl.key.password", "ssl.endpoint.identification.algorithm"});

Status CheckKafkaProperties(std::map<std::string, std::string> properties) {
  std::string allowed;
  for (const std::string_view name : kAllowedKafkaProperties) allowed.append(allowed.empty() ? "" : ", ").append(name);
  for (const auto& [name, value] : properties) {
    if (std::ranges::count(kAllowedKafkaProperties, name) == 0)
      return InvalidKafkaTable("cannot have the property " + name, "It can have " + allowed + ".");
  }
  // The default mechanism is Kerberos, which would log in with the gateway's own credentials.
  const std::string mechanism = properties["sasl.mechanism"];
  const bool uses_sasl = text::ToLower(properties["security.protocol"]).find("sasl") != std::string::npos;
  if (uses_sasl && mechanism != "PLAIN" && mechanism != "SCRAM-SHA-256" && mechanism != "SCRAM-SHA-512")
    return InvalidKafkaTable("with SASL needs a mechanism",
                             "Set \"kafka.sasl.mechanism\" to PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.");
  return OkStatus();
}

constexpr auto kFileOnlyOptions =
    std::to_array<std::string_view>({"header", "skip", "skip_footer", "skip_empty_rows", "comment", "filename", "compression",
                                     "partition_columns", "store_rejects"});

// Whether line endings, quotes and delimiters have their ASCII bytes, and no other character contains such a byte.
bool IsLineEncoding(const std::string& name) {
  constexpr std::string_view kPrefixes[] = {"utf8", "utf-8", "latin", "iso-8859", "iso8859", "windows-125", "win125", "cp125"};
  return std::ranges::any_of(kPrefixes, [&](std::string_view prefix) { return text::StartsWithIgnoreCase(name, prefix); });
}

Status SetKafkaOption(const std::string& name, const std::string& value, KafkaTable* table) {
  if (catalog::IsPasswordReference(name)) return OkStatus();
  if (name.starts_with(kKafkaOptionPrefix)) {
    table->properties[name.substr(kKafkaOptionPrefix.size())] = value;
  } else if (name == "starting_offsets") {
    if (value != "earliest" && value != "latest")
      return InvalidKafkaTable("cannot start at " + value, "Write earliest or latest.");
    table->starts_at_latest = value == "latest";
  } else if (name == "avro_schema_id") {
    const char* const end = value.data() + value.size();
    const auto [behind, error] = std::from_chars(value.data(), end, table->avro_schema_id.emplace());
    if (error != std::errc() || behind != end) return InvalidKafkaTable("needs a number as its avro_schema_id", "");
  } else if (std::ranges::count(kFileOnlyOptions, name) > 0) {
    return InvalidKafkaTable("cannot have the option " + name, "It describes files, and each record is one row.");
  } else if (name == "encoding" && !IsLineEncoding(value)) {
    return InvalidKafkaTable("cannot have the encoding " + value, "It can have UTF-8, Latin, ISO 8859 or Windows-125x.");
  } else if (name == "ignore_errors") {
    TUSK_ASSIGN(table->ignores_errors, files::ParseBooleanOption(name, value));
    if (table->values.format != "avro") table->values.options.emplace_back(name, value);
  } else {
    table->values.options.emplace_back(name, value);
  }
  return OkStatus();
}

// How a record is read must not depend on the other records of its batch, so these properties are stated and not detected.
void StateTextDefaults(const files::FileOptions& stated, catalog::Definition* values) {
  auto& options = values->options;
  options.emplace_back("compression", "none");
  if (stated.encoding.empty()) options.emplace_back("encoding", "utf-8");
  if (stated.format != files::FileFormat::kCsv) return;
  options.emplace_back("header", "false");
  options.emplace_back("skip", "0");
  if (!stated.csv.delimiter) options.emplace_back("delim", ",");
  if (!stated.csv.quote) options.emplace_back("quote", "\"");
  if (!stated.csv.escape) options.emplace_back("escape", "");
  if (stated.spelling.decimal_mark == text::DecimalMark::kUnknown) options.emplace_back("decimal_separator", ".");
}

}  // namespace

bool IsKafkaTable(const catalog::Definition& definition) {
  return definition.kind == catalog::Definition::Kind::kFiles && definition.location.starts_with(kKafkaScheme);
}

Result<KafkaTable> KafkaTableOf(const catalog::Definition& definition) {
  const std::string address = definition.location.substr(kKafkaScheme.size()), &format = definition.format;
  const size_t slash = address.find('/');
  if (slash == 0 || slash == std::string::npos || slash + 1 == address.size())
    return InvalidKafkaTable("needs servers and a topic", "Write location = 'kafka://host:9092/topic'.");
  if (format != "json" && format != "csv" && format != "avro")
    return InvalidKafkaTable("needs a format", "Write format = json, csv or avro.");
  if (definition.columns.empty()) return InvalidKafkaTable("needs a list of columns", "");
  KafkaTable table{.servers = address.substr(0, slash),
                   .topic = address.substr(slash + 1),
                   .values = {.kind = catalog::Definition::Kind::kFiles, .format = format, .columns = definition.columns}};
  for (const auto& [name, value] : definition.options) TUSK_TRY(SetKafkaOption(name, value, &table));
  TUSK_TRY(CheckKafkaProperties(table.properties));
  TUSK_ASSIGN(const files::FileOptions stated, files::ParseFileOptions(files::FormatNamed(format), table.values.options));
  if (format == "avro" && stated.avro_schema.empty())
    return InvalidKafkaTable("of Avro needs the schema of its values", "Add avro_schema = '{...}'.");
  if (format != "avro" && table.avro_schema_id) return InvalidKafkaTable("needs the format avro for avro_schema_id", "");
  if (format != "avro") StateTextDefaults(stated, &table.values);
  return table;
}

Result<std::string> QueryOfKafkaTable(const catalog::Definition& definition) {
  TUSK_ASSIGN(const KafkaTable table, KafkaTableOf(definition));
  std::string list;
  for (const catalog::DefinedColumn& column : definition.columns)
    list += (list.empty() ? "" : ", ") + FormatSql("CAST(NULL AS {}) AS {}", RawSql(column.type), SqlName(column.name));
  const SqlError error{std::string(sqlstate::kNotSupported), "only a continuous view can read the Kafka topic " + table.topic, "",
                       "Use CREATE MATERIALIZED VIEW ... WITH (refresh = 'continuous'), and query that view."};
  // Without the aggregate, a condition on the NULLs would remove the error from the plan.
  return FormatSql("SELECT r.* FROM (SELECT unnest(list(r)) AS r FROM (SELECT {} WHERE error({})) AS r)", RawSql(list),
                   SqlString(EncodeSqlError(error)));
}

}  // namespace tusk::sql::warehouse
