#include "ingest/write_api/rows/column.h"

#include <algorithm>
#include <boost/json.hpp>
#include <cstdio>
#include <utility>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"
#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::ingest {
namespace {

using ColumnKind = Column::Kind;

constexpr const char* kChangeTypeField = "_CHANGE_TYPE";
constexpr int kNumericScale = 9, kNumericWholeDigits = 29, kMaxDigits = 38;

struct NamedKind {
  std::string_view name;
  ColumnKind kind;
  int bits = 64;
};
constexpr NamedKind kDeltaKinds[] = {
    {"boolean", ColumnKind::kBool},        {"byte", ColumnKind::kInteger, 8},     {"short", ColumnKind::kInteger, 16},
    {"integer", ColumnKind::kInteger, 32}, {"long", ColumnKind::kInteger},        {"float", ColumnKind::kReal, 32},
    {"double", ColumnKind::kReal},         {"string", ColumnKind::kText},         {"binary", ColumnKind::kBytes},
    {"date", ColumnKind::kDate},           {"timestamp", ColumnKind::kTimestamp}, {"timestamp_ntz", ColumnKind::kDatetime}};
// Texts in the files that are something else to users.
constexpr NamedKind kShownKinds[] = {
    {"TIME", ColumnKind::kTime}, {"INTERVAL", ColumnKind::kInterval}, {"JSON", ColumnKind::kJson}, {"UUID", ColumnKind::kUuid}};

Result<Column> ColumnOf(const tables::Field& field, const std::string& path);

// A part of a list or map, from the members of its type.
Result<Column> PartOf(const boost::json::object& type, const char* name, const char* type_key, const char* null_key,
                      const std::string& path) {
  const auto *part = type.if_contains(type_key), *nullable = type.if_contains(null_key);
  const std::string text = part == nullptr     ? ""
                           : part->is_string() ? std::string(part->get_string())
                                               : boost::json::serialize(*part);
  return ColumnOf({name, text, nullable != nullptr && *nullable == true}, path);
}

Status ReadNested(const std::string& type, Column* column) {
  boost::system::error_code error;
  const auto parsed = boost::json::parse(type, error, {}, {.max_depth = tables::kMaxJsonDepth});
  const auto* const kind = parsed.is_object() ? parsed.get_object().if_contains("type") : nullptr;
  if (kind == nullptr) return Status(Code::kUnimplemented, "cannot ingest into " + column->path + ", which has the type " + type);
  column->kind = *kind == "array" || *kind == "map" ? ColumnKind::kList : ColumnKind::kStruct;
  if (*kind == "array") {
    TUSK_ASSIGN(column->children.emplace_back(), PartOf(parsed.get_object(), "", "elementType", "containsNull", column->path));
  } else if (*kind == "map") {
    column->is_map = true;
    Column& entry = column->children.emplace_back(
        Column{.kind = ColumnKind::kStruct, .name = "", .path = column->path, .required = true, .is_entry = true});
    TUSK_ASSIGN(entry.children.emplace_back(), PartOf(parsed.get_object(), "key", "keyType", "", column->path + ".key"));
    TUSK_ASSIGN(entry.children.emplace_back(),
                PartOf(parsed.get_object(), "value", "valueType", "valueContainsNull", column->path + ".value"));
    entry.children.front().is_key = true;
    if (entry.children.front().is_nested())
      return Status(Code::kUnimplemented, "cannot ingest into " + column->path + ", a map whose keys are not plain values");
  } else {
    TUSK_ASSIGN(const auto fields, tables::ParseSchema(type));
    for (const tables::Field& field : fields) {
      TUSK_ASSIGN(column->children.emplace_back(), ColumnOf(field, column->path + "." + field.name));
    }
  }
  return OkStatus();
}

Result<Column> ColumnOf(const tables::Field& field, const std::string& path) {
  Column column{.name = field.name, .path = path, .required = !field.nullable};
  if (const auto* plain = std::ranges::find(kDeltaKinds, field.type, &NamedKind::name); plain != std::end(kDeltaKinds)) {
    column.kind = plain->kind;
    column.bits = plain->bits;
  } else if (std::sscanf(field.type.c_str(), "decimal(%2d,%2d)", &column.precision, &column.scale) == 2 && column.scale >= 0 &&
             column.scale <= column.precision && column.precision <= kMaxDigits) {
    column.kind = ColumnKind::kDecimal;
    column.is_bare_numeric = warehouse::TypeName(field) == "numeric" || warehouse::TypeName(field) == "numeric[]";
    // Who writes `numeric` means NUMERIC, whatever room it has here.
    column.big_numeric =
        (column.scale > kNumericScale || column.precision - column.scale > kNumericWholeDigits) && !column.is_bare_numeric;
  } else {
    TUSK_TRY(ReadNested(field.type, &column));
    Column* element = &column;
    while (element->kind == ColumnKind::kList) element = &element->children.front();
    if (warehouse::TypeName(field).starts_with("numeric[")) element->is_bare_numeric = true;
    if (warehouse::TypeName(field) == "numeric[]") element->big_numeric = false;
  }
  return column;
}

// Returns the argument if the text is a call that starts and ends in this way.
std::string_view WithoutCall(std::string_view sql, std::string_view start, std::string_view end) {
  const bool is_call = sql.size() > start.size() + end.size() && sql.starts_with(start) && sql.ends_with(end);
  return is_call ? sql.substr(start.size(), sql.size() - start.size() - end.size()) : sql;
}

// Removes the conversions that the analyzer puts around a clock to give it the column's type. The server's time zone is UTC, and
// the column's precision is applied to every value anyway.
std::string_view WithoutConversions(std::string_view sql, const types::Type& type) {
  const std::string fit_end = FormatSql(", {}, false)", SqlString(types::TypeText(type)));
  for (std::string_view before; std::exchange(before, sql) != sql;) {
    sql = WithoutCall(sql, "tusk_fit(", fit_end);
    sql = WithoutCall(sql, "tusk_timestamp(", ")");
    sql = WithoutCall(sql, "tusk_timestamptz(", ")");
    if (type.Is(types::oid::kDate)) sql = WithoutCall(WithoutCall(sql, "tusk_date(", ")"), "CAST(", " AS DATE)");
  }
  return sql;
}

// Recognizes the texts that the analyzer stores, and those of earlier releases.
bool IsNow(const Column& column, const tables::Field& field) {
  static constexpr std::string_view kClocks[] = {"now()",
                                                 "CURRENT_TIMESTAMP",
                                                 "LOCALTIMESTAMP",
                                                 "tusk_clock_timestamp()",
                                                 "tusk_statement_timestamp()",
                                                 R"(pgc."clock_timestamp"())",
                                                 R"(pgc."statement_timestamp"())",
                                                 R"(pgc."transaction_timestamp"())"};
  const bool is_date = column.kind == ColumnKind::kDate;
  if (!is_date && column.kind != ColumnKind::kTimestamp && column.kind != ColumnKind::kDatetime) return false;
  if (is_date && column.default_sql == "CURRENT_DATE") return true;
  return !column.default_sql.empty() &&
         std::ranges::count(kClocks, WithoutConversions(column.default_sql, warehouse::ColumnType(field))) > 0;
}

// False: only the engine knows what fits.
bool UseShownType(std::string_view shown, Column* column) {
  if (column->kind == ColumnKind::kList && shown.ends_with("[]"))
    return UseShownType(shown.substr(0, shown.size() - 2), &column->children.front());
  const auto* const known = std::ranges::find(kShownKinds, shown, &NamedKind::name);
  if (known == std::end(kShownKinds) || column->kind != ColumnKind::kText) return false;
  column->kind = known->kind;
  return true;
}

}  // namespace

std::string Column::TypeName() const {
  switch (kind) {
    case Kind::kBool: return "BOOL";
    case Kind::kInteger: return "INT" + std::to_string(bits);
    case Kind::kReal: return "FLOAT" + std::to_string(bits);
    case Kind::kDecimal:
      return (big_numeric ? "BIGNUMERIC(" : "NUMERIC(") + std::to_string(precision) + "," + std::to_string(scale) + ")";
    case Kind::kText: return max_characters == 0 ? "STRING" : "STRING(" + std::to_string(max_characters) + ")";
    case Kind::kBytes: return "BYTES";
    case Kind::kDate: return "DATE";
    case Kind::kTime: return "TIME";
    case Kind::kDatetime: return "DATETIME";
    case Kind::kTimestamp: return "TIMESTAMP";
    case Kind::kInterval: return "INTERVAL";
    case Kind::kJson: return "JSON";
    case Kind::kUuid: return "UUID";
    case Kind::kList: return "ARRAY<" + children.front().TypeName() + ">";
    case Kind::kStruct: return "STRUCT";
  }
  return "";
}

int Column::PlaceOf(std::string_view field) const {
  auto found = std::ranges::find(children, field, &Column::name);
  if (found == children.end()) {
    found = std::ranges::find_if(children, [&](const Column& child) { return text::EqualsIgnoreCase(child.name, field); });
  }
  return found == children.end() ? -1 : static_cast<int>(found - children.begin());
}

Result<SchemaPtr> SchemaOf(const tables::Metadata& metadata) {
  Schema schema{.metadata = metadata,
                .row = {.kind = ColumnKind::kStruct, .name = "", .path = ""},
                .needs_engine = !tables::Constraints(metadata).empty(),
                .keeps_dead_letters = rowlog::KeepsDeadLetters(metadata)};
  const std::vector<std::string> upsert_key = tables::UpsertKeyOf(metadata);
  for (const tables::Field& field : metadata.fields) {
    TUSK_ASSIGN(Column column, ColumnOf(field, field.name));
    if (const std::string shown = warehouse::ShownType(field); !shown.empty() && !UseShownType(shown, &column))
      schema.needs_engine = true;
    column.default_sql = warehouse::FieldProperty(field, warehouse::field_property::kDefault);
    column.default_text = warehouse::DefaultTextOf(field);
    column.defaults_to_now = IsNow(column, field);
    column.comment = warehouse::FieldProperty(field, warehouse::field_property::kComment);
    column.max_characters = warehouse::MaxCharacters(field);
    column.divides = std::ranges::count(metadata.partition_columns, field.name) > 0;
    if (column.divides && column.is_nested())
      return Status(Code::kUnimplemented,
                    "cannot ingest into a table that is partitioned by " + column.path + ", an array or a struct");
    column.is_upsert_key = std::ranges::count(upsert_key, field.name) > 0;
    schema.row.children.push_back(std::move(column));
  }
  if (!upsert_key.empty() && schema.row.PlaceOf(kChangeTypeField) < 0)
    schema.row.children.push_back({.name = kChangeTypeField, .path = kChangeTypeField, .is_change_type = true});
  if (const auto rate = metadata.configuration.find(rowlog::kRateOption); rate != metadata.configuration.end()) {
    TUSK_ASSIGN(schema.bytes_per_second, ParseBytes(rate->second));
  }
  return std::make_shared<const Schema>(std::move(schema));
}

}  // namespace tusk::sql::ingest
