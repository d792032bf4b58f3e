#include "sqlgateway/execution/engine/formats/parquet_columns.h"

#include <algorithm>
#include <string>
#include <utility>

#include <duckdb/parser/expression/constant_expression.hpp>
#include "common/text/ascii.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/formats/file_values.h"
#include "sqlgateway/storage/tables/column_mapping.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalTypeId;
using duckdb::MultiFileColumnDefinition;

void UsePhysicalNames(const tables::MappedColumn& mapped, MultiFileColumnDefinition* column) {
  // CreateNested gives a map one child, as Parquet has it. The mapping of columns wants key and value themselves.
  if (column->type.id() == LogicalTypeId::MAP && column->children.size() == 1)
    column->children = std::exchange(column->children.front().children, {});
  for (size_t i = 0; i < std::min(mapped.children.size(), column->children.size()); ++i) {
    if (column->type.id() == LogicalTypeId::STRUCT)
      column->children[i].identifier = duckdb::Value(mapped.children[i].physical_name);
    UsePhysicalNames(mapped.children[i], &column->children[i]);
  }
}

bool HasFieldId(const MultiFileColumnDefinition& stored) {
  return stored.identifier.type().id() == LogicalTypeId::INTEGER && !stored.identifier.IsNull();
}

// Whether the engine's cast between different types gives what the value's text would give, or an error.
bool CastsLikeText(const duckdb::LogicalType& stored, const duckdb::LogicalType& declared) {
  const auto is_day_or_timestamp = [](const duckdb::LogicalType& type) {
    return type.id() == LogicalTypeId::DATE || type.ToString().starts_with("TIMESTAMP");
  };
  if (stored.id() == LogicalTypeId::SQLNULL) return true;
  // The engine also presents a decimal of more than 38 digits as a double.
  if (stored.IsFloating()) return declared.IsFloating();
  if (declared.id() == LogicalTypeId::VARCHAR) return !stored.IsNested() && stored.id() != LogicalTypeId::BLOB;
  if (stored.id() == LogicalTypeId::DECIMAL && duckdb::DecimalType::GetScale(stored) > 0) return declared.IsFloating();
  if (stored.IsNumeric()) return declared.IsNumeric();
  return is_day_or_timestamp(stored) && is_day_or_timestamp(declared);
}

class ColumnMatcher {
 public:
  ColumnMatcher(const std::string& path, bool by_id, bool checks_casts)
      : path_(path), by_id_(by_id), checks_casts_(checks_casts) {}
  bool converts_timestamps() const { return converts_timestamps_; }

  // `stored` are the columns of the file, or the fields of one of its structs. `mapped` is needed only to match by id.
  void MatchField(const tables::MappedColumn& mapped, MultiFileColumnDefinition& column, ColumnDefinitions& stored) {
    const std::string name = column.GetIdentifierName();
    const auto found = std::ranges::find_if(stored, [&](const MultiFileColumnDefinition& one) {
      if (by_id_) return HasFieldId(one) && one.GetIdentifierFieldId() == mapped.id;
      return text::EqualsIgnoreCase(one.name.GetIdentifierName(), name);
    });
    // No column has the empty name.
    if (by_id_) column.identifier = duckdb::Value(found == stored.end() ? "" : found->name.GetIdentifierName());
    if (found != stored.end()) MatchValue(mapped, column, *found);
  }

 private:
  void MatchValue(const tables::MappedColumn& mapped, MultiFileColumnDefinition& column, MultiFileColumnDefinition& stored) {
    const LogicalTypeId declared = column.type.id(), found = stored.type.id();
    if (declared != found) {
      if (checks_casts_ && !CastsLikeText(stored.type, column.type)) {
        Raise(Refuse(sqlstate::kDatatypeMismatch,
                     "cannot read " + path_ + ": \"" + stored.name.GetIdentifierName() + "\" has the type " +
                         types::DisplayName(types::FromEngineType(stored.type.ToString()), true) +
                         ", which is not the declared one",
                     "Declare the column with the file's type, and convert it in the query."));
      }
      converts_timestamps_ |= declared == LogicalTypeId::TIMESTAMP_TZ || found == LogicalTypeId::TIMESTAMP_TZ;
      return;
    }
    const auto part = [&mapped](size_t i) -> const tables::MappedColumn& {
      return i < mapped.children.size() ? mapped.children[i] : mapped;
    };
    if (declared == LogicalTypeId::STRUCT) {
      for (size_t i = 0; i < column.children.size(); ++i) MatchField(part(i), column.children[i], stored.children);
    } else if (declared == LogicalTypeId::LIST) {
      RefuseUnwrappedElement(column.children.at(0), stored.children.at(0));
      stored.children.at(0).name = column.children.at(0).name;
      MatchValue(part(0), column.children.at(0), stored.children.at(0));
    } else if (declared == LogicalTypeId::MAP) {
      for (size_t i = 0; i < column.children.size(); ++i) {
        MultiFileColumnDefinition& key_or_value = stored.children.at(0).children.at(i);
        key_or_value.name = column.children[i].name;
        MatchValue(part(i), column.children[i], key_or_value);
      }
    }
  }

  // In a legacy list of two levels, DuckDB takes the only field of a struct for the element itself.
  void RefuseUnwrappedElement(const MultiFileColumnDefinition& element, const MultiFileColumnDefinition& stored) const {
    const std::string group = stored.name.GetIdentifierName();
    if (element.type.id() != LogicalTypeId::STRUCT || element.children.size() != 1) return;
    if (group != "array" && !group.ends_with("_tuple")) return;
    const auto is_field = [&](const MultiFileColumnDefinition& one) {
      return one.name == element.children[0].GetIdentifierName();
    };
    if (stored.type.id() == LogicalTypeId::STRUCT && std::ranges::any_of(stored.children, is_field)) return;
    Raise(Refuse(sqlstate::kNotSupported,
                 "cannot read " + path_ + ": it has a list of structs with one field in Parquet's legacy form",
                 "Write the table again with spark.sql.parquet.writeLegacyFormat = false."));
  }

  const std::string& path_;
  const bool by_id_, checks_casts_;
  bool converts_timestamps_ = false;
};

}  // namespace

MultiFileColumnDefinition DefinitionOfColumn(const tables::Field& field, const duckdb::LogicalType& type) {
  const tables::MappedColumn mapped = tables::MappedColumnOf(field);
  auto column = MultiFileColumnDefinition::CreateNested(duckdb::Identifier(field.name), type);
  UsePhysicalNames(mapped, &column);
  column.identifier = duckdb::Value(mapped.physical_name);
  // A file may be older than the column.
  column.default_expression = duckdb::ConstantExpression::FromValue(duckdb::Value(type));
  return column;
}

FileMatch MatchFileColumns(const tables::Metadata& table, const ColumnDefinitions& columns, duckdb::BaseFileReader& file) {
  const bool by_id = tables::MapsColumnsById(table);
  if (by_id && std::ranges::none_of(file.columns, HasFieldId))
    Raise(Corruption("cannot read " + file.GetFileName() + ": its table maps columns by id, and the file has no field ids"));
  FileMatch match{columns};
  // Unlike a Delta table's files, plain ones can have any types.
  const bool is_plain = table.id.empty() && table.configuration.contains(kPlainParquetKey);
  ColumnMatcher matcher(file.GetFileName(), by_id, is_plain);
  for (size_t i = 0; i < table.fields.size(); ++i) {
    if (is_plain && std::ranges::count(table.partition_columns, table.fields[i].name) > 0) continue;
    // The scales of a numeric column have no id.
    if (by_id && table.fields[i].metadata.empty()) continue;
    // Most columns need no look at the file.
    if (!by_id && !is_plain && match.columns[i].children.empty() && !table.fields[i].type.starts_with("timestamp")) continue;
    matcher.MatchField(by_id ? tables::MappedColumnOf(table.fields[i]) : tables::MappedColumn(), match.columns[i], file.columns);
  }
  match.converts_timestamps = matcher.converts_timestamps();
  return match;
}

}  // namespace tusk::sql::engine
