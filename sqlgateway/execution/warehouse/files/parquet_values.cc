#include "sqlgateway/execution/warehouse/files/parquet_values.h"

#include <algorithm>

#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/formats/file_values.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"

namespace tusk::sql::warehouse {
namespace {

namespace oid = types::oid;
using types::Type;

// The engine's unsigned integer of 32 bits appears as oid.
bool IsParquetInteger(const Type& type) {
  return type.Is(oid::kInt2) || type.Is(oid::kInt4) || type.Is(oid::kInt8) || type.Is(oid::kOid);
}
bool IsParquetFloat(const Type& type) { return type.Is(oid::kFloat4) || type.Is(oid::kFloat8); }
bool IsParquetNumber(const Type& type) { return IsParquetInteger(type) || IsParquetFloat(type) || type.Is(oid::kNumeric); }
bool IsParquetNull(const Type& type) {
  return !type.is_array() && (type.engine_type == "\"NULL\"" || type.engine_type == "NULL");
}
bool IsParquetMap(const Type& type) { return !type.is_array() && type.engine_type.starts_with("MAP("); }
bool IsParquetNested(const Type& type) { return type.is_array() || !type.fields.empty(); }

Type ParquetEntryOf(Type array) {
  --array.dimensions;
  return array;
}

const types::Field* FindParquetField(const Type& type, const std::string& name) {
  const auto found =
      std::ranges::find_if(type.fields, [&](const auto& field) { return text::EqualsIgnoreCase(field.name, name); });
  return found == type.fields.end() ? nullptr : &*found;
}

std::string CastToParquetColumn(const std::string& value, const Type& to) {
  return "CAST(" + value + " AS " + types::EngineTypeOf(to) + ")";
}

std::string ReadParquetText(const std::string& value, const Type& to) {
  if (to.Is(oid::kText)) return value;
  if (to.Is(oid::kBytea)) return "encode(" + value + ")";
  return FormatSql("tusk_input({}, {})", RawSql(engine::HoldsDates(to) ? "tusk_file_date(" + value + ")" : value),
                   SqlString(types::TypeText(to)));
}

std::string ConvertParquetThroughText(const std::string& value, const Type& from, const Type& to) {
  return FormatSql("tusk_input(tusk_iso_output({}, {}), {})", RawSql(value), SqlString(types::TypeText(from)),
                   SqlString(types::TypeText(to)));
}

bool TakesAnyText(const Type& type) {
  return engine::ValueKindOf(type) == text::ValueKind::kText ? !type.Is(oid::kBytea)
                                                             : type.Is(oid::kJson) || type.Is(oid::kJsonb);
}

std::optional<std::string> ConvertParquetScalar(const std::string& value, const Type& from, const Type& to, bool is_int96) {
  const std::string cast = CastToParquetColumn(value, to);
  if (from.Is(oid::kText) || from.Is(oid::kJson)) return ReadParquetText(CastToParquetColumn(value, Type{oid::kText}), to);
  if (from.Is(oid::kBytea)) {
    if (to.Is(oid::kBytea) || to.Is(oid::kUuid)) return cast;
    return TakesAnyText(to) ? std::optional(ReadParquetText("decode(" + value + ")", to)) : std::nullopt;
  }
  if (from.oid == oid::kEngine) return cast;
  // A number could count days, seconds or milliseconds.
  const bool is_temporal =
      engine::ValueKindOf(to) == text::ValueKind::kDate || to.Is(oid::kTime) || to.Is(oid::kTimeTz) || to.Is(oid::kInterval);
  if (IsParquetNested(to) || to.Is(oid::kBytea) || (IsParquetNumber(from) && is_temporal)) return std::nullopt;
  if (is_int96 && from.Is(oid::kTimestamp) && to.Is(oid::kTimestampTz))
    return ConvertParquetScalar("tusk_timezone('UTC', " + value + ")", Type{oid::kTimestampTz}, to, false);
  const std::string by_text = ConvertParquetThroughText(value, from, to);
  if (IsParquetNumber(from) && IsParquetNumber(to)) {
    if (IsParquetInteger(to) && !IsParquetInteger(from))
      return "CASE WHEN " + value + " = " + cast + " THEN " + cast + " ELSE " + by_text + " END";
    // A cast would show the binary error of 0.1 in a long fraction.
    return IsParquetFloat(from) && to.Is(oid::kNumeric) ? by_text : cast;
  }
  // A cast would not apply a length or the precision of a time.
  return to.modifier < 0 && (from.oid == to.oid || (from.Is(oid::kBool) && to.Is(oid::kText))) ? cast : by_text;
}

// `depth` gives the parameters of nested lambdas different names.
std::optional<std::string> ConvertParquetPart(const std::string& value, const Type& from, const Type& to,
                                              const ParquetConversion& rules, int depth);

std::optional<std::string> ConvertParquetFields(const std::string& value, const Type& from, const Type& to,
                                                const ParquetConversion& rules, int depth) {
  std::string list;
  size_t matched = 0;
  for (size_t i = 0; i < to.fields.size(); ++i) {
    const auto& [name, type] = to.fields[i];
    std::optional<std::string> part = CastToParquetColumn("NULL", type);
    if (const types::Field* const given = FindParquetField(from, name)) {
      part = ConvertParquetPart(FormatSql("struct_extract({}, {})", RawSql(value), SqlString(given->name)), given->type, type,
                                rules, depth);
      ++matched;
    }
    if (!part) return std::nullopt;
    list += (i == 0 ? "" : ", ") + FormatSql("{} := {}", SqlName(types::EngineFieldName(to.fields, i)), RawSql(*part));
  }
  if (matched == 0 || (matched < from.fields.size() && !rules.may_drop_fields)) return std::nullopt;
  return "struct_pack(" + list + ")";
}

std::optional<std::string> ConvertParquetPart(const std::string& value, const Type& from, const Type& to,
                                              const ParquetConversion& rules, int depth) {
  const bool is_same = types::TypeText(from) == types::TypeText(to) && (to.modifier < 0 || to.oid == oid::kNumeric);
  if (is_same || IsParquetNull(from)) return CastToParquetColumn(value, to);
  if (!IsParquetNested(from)) return ConvertParquetScalar(value, from, to, rules.is_int96);
  if (TakesAnyText(to)) return ReadParquetText("CAST(to_json(" + value + ") AS VARCHAR)", to);
  if (from.is_array() != to.is_array() || IsParquetMap(from) != IsParquetMap(to)) return std::nullopt;
  const std::string entry = "k_entry" + std::to_string(depth);
  if (from.is_array()) {
    const auto element = ConvertParquetPart(entry, ParquetEntryOf(from), ParquetEntryOf(to), rules, depth + 1);
    if (!element) return std::nullopt;
    return "list_transform(" + value + ", lambda " + entry + ": " + *element + ")";
  }
  const auto fields = ConvertParquetFields(IsParquetMap(from) ? entry : value, from, to, rules, depth + 1);
  if (!fields) return std::nullopt;
  return CastToParquetColumn(
      IsParquetMap(from) ? "map_from_entries(list_transform(map_entries(" + value + "), lambda " + entry + ": " + *fields + "))"
                         : "CASE WHEN " + value + " IS NOT NULL THEN " + *fields + " END",
      to);
}

int ParquetScaleOf(const Type& type) {
  const std::string name = types::EngineTypeOf(type);
  if (type.modifier >= 0) return types::NumericScale(type.modifier);
  // The only decimal that is described without a modifier is the one in which tables store such a numeric.
  return name == types::EngineTypeOf(Type{oid::kNumeric}) ? 17 : 0;
}

struct ParquetWidening {
  // Whether the engine's cast to `common` keeps every value, or fails.
  bool IsExact(const Type& own, const Type& common) const {
    if (IsParquetNull(own)) return true;
    if (own.is_array() || common.is_array())
      return own.is_array() && common.is_array() && IsExact(ParquetEntryOf(own), ParquetEntryOf(common));
    if (!own.fields.empty()) {
      return IsParquetMap(own) == IsParquetMap(common) && std::ranges::all_of(own.fields, [&](const types::Field& field) {
               const types::Field* const wider = FindParquetField(common, field.name);
               return wider != nullptr && IsExact(field.type, wider->type);
             });
    }
    if (own.Is(oid::kNumeric)) return common.Is(oid::kNumeric) && ParquetScaleOf(common) >= ParquetScaleOf(own);
    if (own.oid == common.oid) return own.oid != oid::kEngine || own.engine_type == common.engine_type;
    if (own.Is(oid::kTimestamp)) return int96_in_utc && common.Is(oid::kTimestampTz);
    if (own.Is(oid::kFloat4)) return widens_floats && common.Is(oid::kFloat8);
    if (!IsParquetInteger(own)) return false;
    if (common.Is(oid::kFloat4)) return own.Is(oid::kInt2);
    return common.Is(oid::kFloat8) ? !own.Is(oid::kInt8) : IsParquetNumber(common);
  }

  bool int96_in_utc = false;
  // As a double, the float 0.1 has the same value but other digits.
  bool widens_floats = false;
};

}  // namespace

bool ContainsType(const Type& type, uint32_t wanted) {
  return type.oid == wanted ||
         std::ranges::any_of(type.fields, [wanted](const auto& field) { return ContainsType(field.type, wanted); });
}

std::optional<std::string> ConvertParquetValue(const std::string& value, const Type& from, const Type& declared,
                                               const ParquetConversion& rules) {
  return ConvertParquetPart(value, from, types::ParseTypeText(types::TypeText(declared)).value_or(declared), rules, 0);
}

std::optional<std::string> FindTypeConflict(const std::vector<ParquetSchema>& schemas, const std::string& name,
                                            const Type& common, const Type& declared, bool reads_int96_in_utc) {
  struct Stored {
    std::string path, shown;
    bool is_exact;
  };
  // An INT96 value is an instant, and any other timestamp without a zone is a time in the session's zone.
  const bool needs_int96 = HasInt96Column(schemas, name) && ContainsType(declared, oid::kTimestampTz);
  std::vector<Stored> all;
  for (const ParquetSchema& schema : schemas) {
    for (const engine::Column& column : schema.columns) {
      if (!text::EqualsIgnoreCase(column.name, name)) continue;
      const Type own = types::FromEngineType(column.engine_type);
      const bool is_int96 = schema.int96_columns.contains(column.name);
      const ParquetWidening widening{is_int96 && reads_int96_in_utc,
                                     ContainsType(declared, oid::kFloat8) || ContainsType(declared, oid::kFloat4)};
      if (IsParquetNull(own)) continue;
      all.push_back({PathOfDfsUrl(schema.url), types::DisplayName(own, true) + (is_int96 ? " (INT96)" : ""),
                     widening.IsExact(own, common) && (is_int96 || !needs_int96 || !ContainsType(own, oid::kTimestamp))});
    }
  }
  const auto changed = std::ranges::find(all, false, &Stored::is_exact);
  if (changed == all.end()) return std::nullopt;
  const auto other = std::ranges::find_if(all, [&](const Stored& one) { return one.shown != changed->shown; });
  if (other == all.end()) return std::nullopt;
  return "the column \"" + name + "\" has the type " + changed->shown + " in " + changed->path + ", but " + other->shown +
         " in " + other->path;
}

}  // namespace tusk::sql::warehouse
