#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"

#include <glog/logging.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/hex.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/storage/tables/added_columns.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::warehouse {
namespace {

constexpr std::string_view kStoredDecimal = "decimal(38,17)", kScalesStatistic = R"("tuskScales")";

int ArrayDimensionsOf(const tables::Field& field) { return field.type == kStoredDecimal ? 0 : ColumnType(field).dimensions; }

// The name needs no escapes in JSON, so statistics can be searched without parsing them.
std::string ScaleCodeName(const tables::Field& field) {
  std::string name = "_tusk_scale_";
  for (const char c : tables::PhysicalName(field)) {
    if (text::IsDigit(c) || (c >= 'a' && c <= 'z')) {
      name += c;
    } else {
      text::AppendUpperHexEscape("_", c, &name);
    }
  }
  return name;
}

// The codes of an array are an array of the same shape.
tables::Field ScaleCodeField(const tables::Field& field) {
  std::string type = field.type;
  type.replace(type.find(kStoredDecimal), kStoredDecimal.size(), "short");
  return {ScaleCodeName(field), std::move(type)};
}

Sql ForEachNumeric(int dimensions, const Sql& value, Sql (*convert)(const Sql&)) {
  if (dimensions == 0) return convert(value);
  const Sql element = SqlName("tusk_element" + std::to_string(dimensions));
  return Sql("list_transform({}, lambda {}: {})", value, element, ForEachNumeric(dimensions - 1, element, convert));
}

Sql ScaledNumerics(int dimensions, const Sql& decimal, const Sql& code) {
  if (dimensions == 0) return Sql("tusk_numeric_scaled({}, coalesce({}, 0))", decimal, code);
  const Sql element = SqlName("tusk_element" + std::to_string(dimensions));
  const Sql index = SqlName("tusk_index" + std::to_string(dimensions));
  return Sql("list_transform({}, lambda {}, {}: {})", decimal, element, index,
             ScaledNumerics(dimensions - 1, element, Sql("list_extract({}, {})", code, index)));
}

// A column without codes stays a DECIMAL, which is faster to compare, and whose joins skip files.
bool NeedsScaleCodes(const tables::Snapshot& table, const tables::Field& field) {
  if (!KeepsScale(field)) return false;
  const std::string name = ScaleCodeName(field);
  return field.type != kStoredDecimal ||
         std::ranges::any_of(table.files, [&name](const tables::DataFile& file) { return MayUseScales(file, name); });
}

std::shared_ptr<tables::Snapshot> CopyWithoutScales(const tables::Snapshot& table) {
  auto copy = std::make_shared<tables::Snapshot>(table);
  for (tables::Field& field : copy->metadata.fields) SetFieldProperty(field_property::kKeepsScale, "", &field);
  return copy;
}

}  // namespace

void DeclareTypeName(std::string_view type_name, tables::Field* field) {
  SetFieldProperty(field_property::kTypeName, type_name, field);
  const bool keeps_scale = type_name == "numeric" || type_name.starts_with("numeric[");
  SetFieldProperty(field_property::kKeepsScale, keeps_scale ? "true" : "", field);
}

bool KeepsScale(const tables::Field& field) {
  return field.type.find(kStoredDecimal) != std::string::npos &&
         field.metadata.contains(std::string(field_property::kKeepsScale));
}

bool KeepsScales(const tables::Metadata& metadata) { return std::ranges::any_of(metadata.fields, KeepsScale); }

tables::SnapshotPtr WithoutScales(const tables::SnapshotPtr& table) {
  if (!KeepsScales(table->metadata)) return table;
  return CopyWithoutScales(*table);
}

std::string LosslessType(const tables::Field& field) {
  if (!KeepsScale(field)) return engine::EngineType(field.type);
  return types::EngineTypeOf({.oid = types::oid::kNumeric, .dimensions = ArrayDimensionsOf(field)});
}

std::string WithKeptScale(const tables::Field& field, const std::string& value) {
  const int dimensions = ArrayDimensionsOf(field);
  // The engine maps only a value that is known to be a list, unlike NULL or a string.
  const Sql typed = dimensions == 0 ? RawSql(value) : Sql("CAST({} AS {})", RawSql(value), RawSql(LosslessType(field)));
  return ForEachNumeric(dimensions, typed, [](const Sql& one) { return Sql("CAST(tusk_numeric_kept({}) AS TUSK_NUMERIC)", one); })
      .sql();
}

std::string ScaleCodeOf(const tables::Field& field, const std::string& value) {
  return ForEachNumeric(ArrayDimensionsOf(field), RawSql(value), [](const Sql& one) { return Sql("tusk_scale_code({})", one); })
      .sql();
}

engine::Found ReadWithScales(engine::TableData data, const std::function<std::string(engine::TableData)>& mark) {
  if (!KeepsScales(data.snapshot->metadata)) return data;
  std::vector<tables::Field> codes;
  std::vector<std::string> columns;
  for (const tables::Field& field : data.snapshot->metadata.fields) {
    const Sql column = SqlName(field.name);
    columns.push_back(column.sql());
    if (!NeedsScaleCodes(*data.snapshot, field)) continue;
    codes.push_back(ScaleCodeField(field));
    columns.back() = FormatSql("{} AS {}", ScaledNumerics(ArrayDimensionsOf(field), column, SqlName(codes.back().name)), column);
  }
  if (codes.empty()) return data;
  const tables::PlaceColumns place = tables::PlaceColumnsOf(data.snapshot->metadata);
  if (data.row_places) columns.insert(columns.end(), {place.file, place.row});
  const std::shared_ptr<tables::Snapshot> files = CopyWithoutScales(*data.snapshot);
  files->metadata.fields.insert(files->metadata.fields.end(), codes.begin(), codes.end());
  data.snapshot = files;
  return engine::SubQuery{FormatSql("SELECT {} FROM {}", RawSql(text::Join(columns)), RawSql(mark(std::move(data))))};
}

NumericFileColumns FileColumnsOf(const tables::Field& field, const std::string& value) {
  const Sql code = RawSql(ScaleCodeOf(field, value));
  return {.decimal = FormatSql("tusk_store_numeric({})", RawSql(value)),
          .code = field.type == kStoredDecimal ? FormatSql("nullif({}, 0)", code) : code.sql(),
          .code_name = ScaleCodeName(field)};
}

std::string WithUsedScales(std::string stats, const tables::Metadata& metadata,
                           const std::function<bool(const std::string& code_name)>& is_used) {
  if (!KeepsScales(metadata)) return stats;
  std::string used;
  for (const tables::Field& field : metadata.fields) {
    if (KeepsScale(field) && is_used(ScaleCodeName(field))) used += (used.empty() ? "\"" : ",\"") + ScaleCodeName(field) + '"';
  }
  // Parsing the statistics would round their decimals.
  CHECK(stats.ends_with('}'));
  stats.back() = ',';
  return stats.append(kScalesStatistic).append(":[").append(used).append("]}");
}

bool MayUseScales(const tables::DataFile& file, const std::string& code_name) {
  if (file.stats.find(kScalesStatistic) != std::string::npos) return file.stats.find(code_name + '"') != std::string::npos;
  // Other engines and earlier releases drop the list when they give a file a deletion vector.
  return file.stats.empty() || file.stats.find("tightBounds") != std::string::npos;
}

}  // namespace tusk::sql::warehouse
