#include "sqlgateway/language/hive/storage.h"

#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/hex.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/hive/translate.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::hive {
namespace {

// Properties that begin like this change what Hive reads or writes, and only those that FileFormatOf uses are obeyed.
constexpr std::string_view kRefusedProperties[] = {"timestamp.formats",
                                                   "serialization.last.column.takes.rest",
                                                   "serialization.escape.crlf",
                                                   "textinputformat.",
                                                   "immutable",
                                                   "parquet.column.index",
                                                   "avro.schema.",
                                                   "orc.force.positional",
                                                   "mapping.",
                                                   "ignore.malformed.json",
                                                   "table_type",
                                                   "projection.",
                                                   "partition.retention",
                                                   "hive.serialization.",
                                                   "case.insensitive"};

struct BinaryFormat {
  const char* name;
  std::string_view input_format, serde;
};
constexpr BinaryFormat kBinaryFormats[] = {{"parquet", "ParquetInputFormat", "ParquetHiveSerDe"},
                                           {"orc", "OrcInputFormat", "OrcSerde"},
                                           {"avro", "AvroContainerInputFormat", "AvroSerDe"}};

Status UnsupportedStorage(const std::string& what, std::string hint = {}) {
  return Refuse(sqlstate::kNotSupported, what + " is not supported", std::move(hint));
}

// Hive takes a number for the code of a byte, and otherwise only the first character.
Result<std::string> DelimiterOf(const std::string& written) {
  int code = 0;
  const auto [end, error] = std::from_chars(written.data(), written.data() + written.size(), code);
  const bool is_code = error == std::errc() && end == written.data() + written.size() && code >= -128 && code <= 127;
  const char byte = is_code ? static_cast<char>(code) : written.empty() ? '\0' : written[0];
  if (byte != '\0' && (byte & 0x80) == 0 && (is_code || written.size() == 1)) return std::string(1, byte);
  return UnsupportedStorage("the delimiter '" + written + "'", "A delimiter is one ASCII character, such as '\\t' or '\\001'.");
}

Status AddDelimitedOptions(const Properties& properties, FileFormat* format) {
  const std::pair<const char*, std::string> delimiters[] = {
      {"delimiter", PropertyOr(properties, "field.delim", PropertyOr(properties, "serialization.format", "1"))},
      {"collection_delimiter", PropertyOr(properties, "collection.delim", PropertyOr(properties, "colelction.delim", "2"))},
      {"map_key_delimiter", PropertyOr(properties, "mapkey.delim", "3")},
      {"escape", PropertyOr(properties, "escape.delim", "")}};
  for (const auto& [option, written] : delimiters) {
    if (written.empty() && option == std::string_view("escape")) continue;
    TUSK_ASSIGN(std::string delimiter, DelimiterOf(written));
    format->options.emplace_back(option, std::move(delimiter));
  }
  if (const std::string line = PropertyOr(properties, "line.delim", "\n"); line != "\n" && line != "10")
    return UnsupportedStorage("LINES TERMINATED BY anything but '\\n'");
  format->options.emplace_back("quote", "");
  format->options.emplace_back("null", PropertyOr(properties, "serialization.null.format", "\\N"));
  return OkStatus();
}

Status AddRegexOptions(const Properties& properties, FileFormat* format) {
  const std::string pattern = PropertyOr(properties, "input.regex", "");
  if (pattern.empty()) return Refuse(sqlstate::kInvalidTableDefinition, "RegexSerDe needs the property input.regex");
  const bool ignores_case = text::EqualsIgnoreCase(PropertyOr(properties, "input.regex.case.insensitive", ""), "true");
  format->options.emplace_back("line_pattern", (ignores_case ? "(?i)" : "") + pattern);
  format->options.emplace_back("delimiter", ",");
  // With this, values are spelled as in Hive's other text files.
  format->options.emplace_back("collection_delimiter", "\2");
  return OkStatus();
}

Result<std::string> FieldExpression(const FileFormat& format, const Value& value, bool is_only_field) {
  const std::string delimiter = *format.Option("delimiter"), quote = *format.Option("quote"),
                    escape = format.Option("escape").value_or("");
  const Sql null = SqlString(quote.empty() ? *format.Option("null") : "", text::SqlDialect::kDuckDb);
  if (value.type.IsComplex() && quote.empty()) {
    const std::string separators =
        delimiter + *format.Option("collection_delimiter") + *format.Option("map_key_delimiter") + "\4\5\6\7\10";
    return FormatSql("coalesce(hive_delimited({}), {})",
                     RawSql(text::Join({value.sql, text::QuoteSqlString(separators, text::SqlDialect::kDuckDb),
                                        text::QuoteSqlString(escape, text::SqlDialect::kDuckDb), null.sql()})),
                     null);
  }
  TUSK_ASSIGN(const Value text, Convert(value, {kString}));
  std::string sql = value.type.Is(kBoolean)  ? "lower(" + text.sql + ")"
                    : value.type.Is(kBinary) ? "to_base64(" + value.sql + ")"
                                             : text.sql;
  // Scripts export lines that they have put together themselves as a single field.
  const std::string special = !quote.empty() ? quote : is_only_field && escape.empty() ? "" : delimiter;
  sql = "hive_field(" +
        text::Join({sql, text::QuoteSqlString(special, text::SqlDialect::kDuckDb),
                    text::QuoteSqlString(escape, text::SqlDialect::kDuckDb)}) +
        ")";
  if (!quote.empty())
    sql = text::Join(
        {text::QuoteSqlString(quote, text::SqlDialect::kDuckDb), sql, text::QuoteSqlString(quote, text::SqlDialect::kDuckDb)},
        " || ");
  return FormatSql("coalesce({}, {})", RawSql(sql), null);
}

bool MatchesWildcards(std::string_view name, std::string_view pattern) {
  size_t at = 0, next = 0, star = pattern.npos, retry = 0;
  while (at < name.size()) {
    if (next < pattern.size() && (pattern[next] == '*' || pattern[next] == '%')) {
      star = ++next;
      retry = at;
    } else if (next < pattern.size() && (pattern[next] == '_' || text::ToLower(pattern[next]) == text::ToLower(name[at]))) {
      ++at, ++next;
    } else if (star != pattern.npos) {
      next = star;
      at = ++retry;
    } else {
      return false;
    }
  }
  return pattern.find_first_not_of("*%", next) == pattern.npos;
}

// Spark gives a column's default to the rows of older files, too. It splits a long schema into parts.
bool HasDefaultsOfSpark(const Properties& properties) {
  const std::string part = "spark.sql.sources.schema.part.";
  std::string schema = PropertyOr(properties, "spark.sql.sources.schema", "");
  for (size_t i = 0; properties.contains(part + std::to_string(i)); ++i) schema += properties.at(part + std::to_string(i));
  return schema.find(R"("EXISTS_DEFAULT":)") != std::string::npos || schema.find(R"("CURRENT_DEFAULT":)") != std::string::npos;
}

}  // namespace

std::string PropertyOr(const Properties& properties, const std::string& name, std::string fallback) {
  const auto found = properties.find(name);
  if (found == properties.end()) return fallback;
  return found->second;
}

std::string ProviderOf(const Properties& properties) {
  std::string provider = text::ToLower(PropertyOr(properties, kProviderProperty, ""));
  return provider == "hive" ? "" : provider;
}

bool IsOnlyForSpark(const Properties& properties) {
  return !ProviderOf(properties).empty() && ProviderOf(properties) != "delta" &&
         (PropertyOr(properties, kFormatProperty, "").ends_with("SequenceFileInputFormat") || HasDefaultsOfSpark(properties));
}

std::string EngineOfView(const Properties& properties) {
  return properties.contains("presto_view") ? "Trino" : properties.contains("spark.sql.create.version") ? "Spark" : "";
}

std::optional<std::string> FileFormat::Option(std::string_view option) const {
  const auto found = std::ranges::find_if(options, [option](const auto& each) { return each.first == option; });
  return found == options.end() ? std::nullopt : std::optional(found->second);
}

Status CheckProperties(const Properties& properties) {
  for (const auto& [name, value] : properties) {
    const bool is_refused =
        std::ranges::any_of(kRefusedProperties, [&key = name](std::string_view each) { return key.starts_with(each); });
    if (is_refused && value != "0" && (!text::EqualsIgnoreCase(value, "false") || name == "case.insensitive"))
      return UnsupportedStorage("the table property " + name);
  }
  return OkStatus();
}

Result<FileFormat> FileFormatOf(const Properties& properties) {
  TUSK_TRY(CheckProperties(properties));
  if (ProviderOf(properties) == "delta")
    return UnsupportedStorage("reading a Delta table as plain files", "Give it a name with REGISTER TABLE.");
  if (IsOnlyForSpark(properties) && HasDefaultsOfSpark(properties))
    return UnsupportedStorage("a table of Spark with a column's DEFAULT",
                              "Use Spark, or let it copy the rows into a table without defaults.");
  if (IsOnlyForSpark(properties))
    return UnsupportedStorage("Spark's own description of a " + ProviderOf(properties) + " table",
                              "Spark stores it if Hive lacks the format or a column's type, such as timestamp_ntz or interval. "
                              "Use Spark, or read the files by their path.");
  const std::string stored = PropertyOr(properties, kFormatProperty, "textfile"),
                    serde = PropertyOr(properties, kSerdeProperty, "");
  for (const auto& [name, input_format, own_serde] : kBinaryFormats) {
    if (stored != name && stored != std::string(name) + "file" && !stored.ends_with(input_format)) continue;
    if (!serde.empty() && !serde.ends_with(own_serde))
      return UnsupportedStorage("the SerDe " + serde + " for " + name + " files");
    return FileFormat{name, {{"lenient", "true"}}};
  }
  const bool is_sequence = stored == "sequencefile" || stored == "org.apache.hadoop.mapred.SequenceFileInputFormat";
  if (!is_sequence && stored != "textfile" && stored != "jsonfile" && stored != "org.apache.hadoop.mapred.TextInputFormat") {
    return UnsupportedStorage("STORED AS " + (stored.find('.') == stored.npos ? text::ToUpper(stored) : "INPUTFORMAT " + stored),
                              "Tusk reads TEXTFILE, SEQUENCEFILE, JSONFILE, PARQUET, ORC and AVRO.");
  }
  FileFormat format{"csv", {{"header", "false"}, {"lenient", "true"}}};
  if (stored == "jsonfile" || serde.ends_with(".JsonSerDe")) {
    format = {"json", {{"lenient", "true"}}};
  } else if (serde == "org.apache.hadoop.hive.serde2.OpenCSVSerde") {
    format.options.emplace_back("delimiter", PropertyOr(properties, "separatorChar", ",").substr(0, 1));
    format.options.emplace_back("quote", PropertyOr(properties, "quoteChar", "\"").substr(0, 1));
    // The SerDe's default is a double quote, which makes its reader use a backslash. Quotes may be doubled in any case.
    const std::string escape = PropertyOr(properties, "escapeChar", "\"").substr(0, 1);
    format.options.emplace_back("escape", escape == "\"" ? "\\" : escape);
    // This SerDe has no NULL, and no field can be a line break.
    format.options.emplace_back("null", "\n");
  } else if (serde == "org.apache.hadoop.hive.serde2.RegexSerDe" || serde == "org.apache.hadoop.hive.contrib.serde2.RegexSerDe") {
    TUSK_TRY(AddRegexOptions(properties, &format));
  } else if (serde.empty() || serde == "org.apache.hadoop.hive.serde2.lazy.LazySimpleSerDe") {
    TUSK_TRY(AddDelimitedOptions(properties, &format));
  } else {
    return UnsupportedStorage("the SerDe " + serde,
                              "For text files, Tusk has LazySimpleSerDe, OpenCSVSerde, RegexSerDe and JsonSerDe.");
  }
  if (const std::string lines = PropertyOr(properties, "skip.header.line.count", "0"); lines != "0")
    format.options.emplace_back("skip", lines);
  if (const std::string lines = PropertyOr(properties, "skip.footer.line.count", "0"); lines != "0")
    format.options.emplace_back("skip_footer", lines);
  if (is_sequence) format.options.emplace_back("sequence_values", "true");
  if (properties.contains("serialization.encoding"))
    format.options.emplace_back("encoding", properties.at("serialization.encoding"));
  return format;
}

Status CheckColumnType(const FileFormat& format, const Type& type) {
  for (const Type& child : type.children) TUSK_TRY(CheckColumnType(format, child));
  if (format.Option("line_pattern") && (type.IsComplex() || type.Is(kBinary)))
    return UnsupportedStorage(HiveName(type) + " with RegexSerDe", "Declare a STRING.");
  const bool is_quoted = !format.Option("quote").value_or("").empty();
  if (type.Is(kBinary) && (format.name == "json" || is_quoted))
    return UnsupportedStorage("BINARY in JSON files or with OpenCSVSerde", "Declare a STRING, and use base64 and unbase64.");
  return type.IsComplex() && is_quoted ? UnsupportedStorage(HiveName(type) + " with OpenCSVSerde", "Declare a STRING.")
                                       : OkStatus();
}

Result<std::string> LineExpression(const FileFormat& format, const std::vector<Value>& values,
                                   const std::vector<std::string>& names) {
  const std::string encoding = text::ToLower(format.Option("encoding").value_or("utf8"));
  const std::string hint = "Write to a table that is STORED AS PARQUET, or to one that is not EXTERNAL.";
  if (format.name != "csv" && format.name != "json")
    return UnsupportedStorage("writing " + text::ToUpper(format.name) + " files", hint);
  if (format.Option("sequence_values")) return UnsupportedStorage("writing SEQUENCEFILE files", hint);
  if (format.Option("line_pattern")) return UnsupportedStorage("writing with RegexSerDe", hint);
  if (format.Option("skip") || format.Option("skip_footer") || (encoding != "utf8" && encoding != "utf-8"))
    return UnsupportedStorage("writing text files that have header or footer lines, or an encoding other than UTF-8", hint);
  std::vector<std::string> fields;
  for (size_t i = 0; i < values.size(); ++i) {
    TUSK_TRY(CheckColumnType(format, values[i].type));
    if (format.name == "json") {
      fields.push_back(FormatSql("{} := {}", SqlName(names.at(i)), RawSql(values[i].sql)));
    } else {
      TUSK_ASSIGN(fields.emplace_back(), FieldExpression(format, values[i], values.size() == 1));
    }
  }
  if (format.name == "json") return "CAST(to_json(struct_pack(" + text::Join(fields) + ")) AS VARCHAR)";
  return FormatSql("concat_ws({}, {})", SqlString(*format.Option("delimiter"), text::SqlDialect::kDuckDb),
                   RawSql(text::Join(fields)));
}

std::string PartitionDirectory(std::string_view column, const std::optional<std::string>& value) {
  std::string name = std::string(column) + "=";
  if (!value || value->empty()) return name.append(kDefaultPartition);
  for (const char c : *value) {
    if ((c & 0xE0) != 0 && std::string_view("\x7F\"#%'*/:=?\\{[]^").find(c) == std::string_view::npos) {
      name += c;
    } else {
      text::AppendUpperHexEscape("%", c, &name);
    }
  }
  return name;
}

std::optional<std::string> PartitionValueOf(std::string_view directory) {
  const std::string_view text = directory.substr(directory.find('=') + 1);
  if (text == kDefaultPartition) return std::nullopt;
  std::string value;
  for (size_t at = 0; at < text.size(); ++at) {
    const bool is_escape = text[at] == '%' && at + 2 < text.size() && text::HexDigitValue(text[at + 1]) >= 0 &&
                           text::HexDigitValue(text[at + 2]) >= 0;
    value += is_escape ? static_cast<char>(text::HexDigitValue(text[at + 1]) * 16 + text::HexDigitValue(text[at + 2])) : text[at];
    if (is_escape) at += 2;
  }
  return value;
}

bool MatchesShowPattern(std::string_view name, std::string_view pattern) {
  for (size_t begin = 0; begin <= pattern.size();) {
    const size_t end = std::min(pattern.find('|', begin), pattern.size());
    if (MatchesWildcards(name, text::Trim(pattern.substr(begin, end - begin)))) return true;
    begin = end + 1;
  }
  return false;
}

}  // namespace tusk::sql::hive
