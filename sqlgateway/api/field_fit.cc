#include "sqlgateway/api/field_fit.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql {
namespace {

struct KindNames {
  std::string_view field, column, engine;  // in C++, in PostgreSQL, in DuckDB
  std::string_view reads, writes;          // Delta's types, with a blank behind each
};

// In the order of FieldKind.
constexpr KindNames kKinds[] = {
    {"bool", "boolean", "BOOLEAN", "boolean ", "boolean "},
    {"int16_t", "smallint", "SMALLINT", "byte short ", "short integer long decimal float double "},
    {"int32_t", "integer", "INTEGER", "byte short integer ", "integer long decimal double "},
    {"int64_t", "bigint", "BIGINT", "byte short integer long ", "long decimal "},
    {"float", "real", "FLOAT", "float ", "float double "},
    {"double", "double precision", "DOUBLE", "float double decimal ", "double decimal "},
    {"std::string", "text", "VARCHAR", "string decimal ", "string decimal "},
    {"std::chrono::sys_days", "date", "DATE", "date ", "date "},
    {"tusk::sql::Timestamp", "timestamp", "", "timestamp timestamp_ntz ", "timestamp timestamp_ntz "},
};
const KindNames& NamesOf(FieldKind kind) { return kKinds[static_cast<size_t>(kind)]; }

// "decimal" of "decimal(10,2)".
std::string_view PlainType(const tables::Field& column) { return std::string_view(column.type).substr(0, column.type.find('(')); }

bool Has(std::string_view types, std::string_view type) {
  const size_t at = types.find(std::string(type) + " ");
  return at != types.npos && (at == 0 || types[at - 1] == ' ');
}

// As its users know it.
std::string TypeOf(const tables::Field& column) {
  if (std::string name = warehouse::TypeName(column); !name.empty()) return name;
  if (PlainType(column) == "decimal") return "numeric" + column.type.substr(std::string_view("decimal").size());
  for (const KindNames& kind : kKinds) {
    if (kind.reads.ends_with(std::string(PlainType(column)) + " ")) return std::string(kind.column);
  }
  return column.type;
}

Status Misfit(const std::string& table, const tables::Field& column, const RowField& field) {
  const auto fitting = std::ranges::find_if(kKinds, [&](const KindNames& kind) { return Has(kind.reads, PlainType(column)); });
  return InvalidArgument(
      "column \"" + column.name + "\" of " + table + " is " + TypeOf(column) + ", but the job's field is " +
      std::string(NamesOf(field.kind).field) +
      (fitting == std::end(kKinds) ? "; jobs cannot use such a column" : "; make it " + std::string(fitting->field)));
}

Result<const tables::Field*> Find(const std::string& table, const tables::Metadata& metadata, const RowField& field) {
  std::vector<std::string> names;
  for (const tables::Field& column : metadata.fields) {
    if (column.name == field.name) return &column;
    names.push_back(column.name);
  }
  const auto nearest = Nearest(field.name, names);
  return InvalidArgument(table + " has no column \"" + field.name + "\", which the job's row names" +
                         (nearest ? "; did you mean \"" + *nearest + "\"?" : ""));
}

}  // namespace

Result<std::string> ReadList(const std::string& table, const tables::Metadata& metadata, const std::vector<RowField>& fields) {
  std::string list;
  for (const RowField& field : fields) {
    TUSK_ASSIGN(const tables::Field* column, Find(table, metadata, field));
    const KindNames& kind = NamesOf(field.kind);
    if (!Has(kind.reads, PlainType(*column))) return Misfit(table, *column, field);
    const Sql name = SqlName(field.name);
    list += list.empty() ? "" : ", ";
    list += kind.engine.empty() ? name.sql() : FormatSql("CAST({} AS {}) AS {}", name, RawSql(kind.engine), name);
  }
  return list;
}

Status CheckWritable(const std::string& table, const tables::Metadata& metadata, const std::vector<RowField>& fields) {
  std::set<std::string> written;
  for (const RowField& field : fields) {
    TUSK_ASSIGN(const tables::Field* column, Find(table, metadata, field));
    if (!Has(NamesOf(field.kind).writes, PlainType(*column))) return Misfit(table, *column, field);
    if (!written.insert(field.name).second) return InvalidArgument("the job's row names column \"" + field.name + "\" twice");
  }
  for (const tables::Field& column : metadata.fields) {
    if (written.contains(column.name)) continue;
    if (warehouse::IsSerial(column))
      return InvalidArgument(
          "column \"" + column.name + "\" of " + table +
          " counts on by itself, which tasks that run beside each other cannot; give the job's row a field for it");
    if (!column.nullable && warehouse::DefaultOf(column) == "NULL")
      return InvalidArgument("column \"" + column.name + "\" of " + table +
                             " takes no NULL and has no default; give the job's row a field for it");
  }
  return OkStatus();
}

Result<std::vector<RowField>> FieldsOfColumns(const std::string& table, const tables::Metadata& metadata) {
  std::vector<RowField> fields;
  for (const tables::Field& column : metadata.fields) {
    // Only text keeps all digits of a decimal.
    const std::string_view type = PlainType(column) == "decimal" ? "string" : PlainType(column);
    const auto* const kind = std::ranges::find_if(kKinds, [&](const KindNames& one) { return Has(one.reads, type); });
    if (kind == std::end(kKinds)) return Misfit(table, column, {column.name});
    fields.push_back({column.name, static_cast<FieldKind>(kind - std::begin(kKinds))});
  }
  return fields;
}

}  // namespace tusk::sql
