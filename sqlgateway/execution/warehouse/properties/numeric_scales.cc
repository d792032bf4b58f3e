#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/hex.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::warehouse {
namespace {

bool MayHaveScales(const tables::Snapshot& table, const tables::Field& field) {
  if (!KeepsScale(field)) return false;
  const std::string listed = ScaleColumnOf(field) + '"';
  return std::ranges::any_of(table.files, [&](const tables::DataFile& file) {
    return file.stats.empty() || file.stats.find(listed) != std::string::npos;
  });
}

}  // namespace

bool KeepsScale(const tables::Field& field) {
  return field.type == "decimal(38,17)" && field.metadata.contains(std::string(field_property::kKeepsScale));
}

bool KeepsScales(const tables::Metadata& metadata) { return std::ranges::any_of(metadata.fields, KeepsScale); }

std::string ScaleColumnOf(const tables::Field& field) {
  // The name needs no escapes in JSON, so statistics can be searched without parsing them.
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

std::string WithKeptScale(const std::string& value) {
  return FormatSql("CAST(tusk_numeric_kept({}) AS TUSK_NUMERIC)", RawSql(value));
}

std::string MarkWithScales(NameResolver& names, engine::TableData data) {
  std::vector<tables::Field> scales;
  std::vector<std::string> columns;
  for (const tables::Field& field : data.snapshot->metadata.fields) {
    const Sql column = SqlName(field.name);
    columns.push_back(column.sql());
    if (!MayHaveScales(*data.snapshot, field)) continue;
    scales.push_back({ScaleColumnOf(field), "short"});
    columns.back() = FormatSql("tusk_numeric_scaled({}, coalesce({}, 0)) AS {}", column, SqlName(scales.back().name), column);
  }
  if (scales.empty()) return names.Mark(std::move(data));
  if (data.row_places) columns.emplace_back("tusk_file, file_row_number");
  auto extended = std::make_shared<tables::Snapshot>(*data.snapshot);
  extended->metadata.fields.insert(extended->metadata.fields.end(), scales.begin(), scales.end());
  data.snapshot = std::move(extended);
  return FormatSql("(SELECT {} FROM {})", RawSql(text::Join(columns)), RawSql(names.Mark(std::move(data))));
}

}  // namespace tusk::sql::warehouse
