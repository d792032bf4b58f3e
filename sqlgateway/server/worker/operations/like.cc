#include "sqlgateway/server/worker/operations/like.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/dependencies.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/server/worker/operations/constraints.h"
#include "sqlgateway/server/worker/operations/indexes.h"
#include "sqlgateway/server/worker/operations/sequences.h"
#include "sqlgateway/server/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

Result<tables::Field> FieldLike(Work& work, const dialect::LikeClause& like, const catalog::Relation& source,
                                const tables::Field& original, const dialect::Name& table) {
  namespace property = warehouse::field_property;
  tables::Field field{original.name, original.type, original.nullable};
  const auto copy = [&](std::string_view key) {
    warehouse::SetFieldProperty(key, warehouse::FieldProperty(original, key), &field);
  };
  copy(property::kType);
  if (const std::string name = warehouse::FieldProperty(original, property::kTypeName); !name.ends_with("serial"))
    warehouse::DeclareTypeName(name, &field);
  if (like.comments) copy(property::kComment);
  warehouse::SetUserType(warehouse::UserTypeOf(original), &field);
  const dialect::Name sequence{source.schema, warehouse::FieldProperty(original, property::kSequence)};
  if (const char identity = warehouse::IdentityOf(original); identity != '\0') {
    if (!like.identity) return field;
    TUSK_ASSIGN(const catalog::Relation numbers, work.names.Get(sequence));
    dialect::Options options = numbers.definition ? numbers.definition->options : dialect::Options();
    std::erase_if(options, [](const auto& option) { return option.first == "as"; });
    warehouse::SetIdentity(identity, &field);
    TUSK_TRY(NumberBySequence(work, table, std::move(options), &field));
    return field;
  }
  const std::string text = sequence.name.empty() ? warehouse::DefaultTextOf(original)
                                                 : FormatSql("nextval({})", SqlString(warehouse::QualifiedName(sequence)));
  TUSK_TRY(SetColumnDefault(work, like.defaults ? text : "", &field));
  // Earlier releases stored only the engine's dialect.
  if (like.defaults && text.empty()) copy(property::kDefault);
  return field;
}

}  // namespace

Status CopyColumnsLike(Work& work, const dialect::LikeClause& like, const dialect::Name& table, tables::Metadata* metadata) {
  TUSK_ASSIGN(const catalog::Relation source, work.names.Get(like.table));
  TUSK_TRY(work.names.access().Require(work.names.access().Of(source), work.state.user, catalog::privilege::kSelect));
  if (source.is_table()) {
    TUSK_ASSIGN(const auto snapshot, work.names.Snapshot(source));
    for (const tables::Field& original : snapshot->metadata.fields) {
      TUSK_ASSIGN(tables::Field field, FieldLike(work, like, source, original, table));
      metadata->fields.push_back(std::move(field));
    }
    return OkStatus();
  }
  if (source.Is(catalog::Definition::Kind::kSequence))
    return Refuse(sqlstate::kWrongObjectType, "relation \"" + source.name + "\" is invalid in LIKE clause");
  TUSK_ASSIGN(const auto columns,
              warehouse::ColumnsOfView(work, "SELECT * FROM " + warehouse::QualifiedName({source.schema, source.name})));
  for (const types::Field& column : columns) {
    TUSK_ASSIGN(const dialect::ColumnDefinition definition, analyzer::ColumnDefinitionOf(column.name, column.type));
    TUSK_ASSIGN(tables::Field field, FieldOf(work, definition));
    const auto stored = std::ranges::find(source.definition->columns, column.name, &catalog::DefinedColumn::name);
    if (like.comments && stored != source.definition->columns.end())
      warehouse::SetFieldProperty(warehouse::field_property::kComment, stored->comment, &field);
    metadata->fields.push_back(std::move(field));
  }
  return OkStatus();
}

Status CopyConstraintsLike(Work& work, const dialect::LikeClause& like, const std::string& table, tables::Metadata* metadata,
                           tables::Protocol* protocol) {
  TUSK_ASSIGN(const catalog::Relation source, work.names.Get(like.table));
  if (!source.is_table()) return OkStatus();
  TUSK_ASSIGN(const auto snapshot, work.names.Snapshot(source));
  for (warehouse::Check& check : like.checks ? warehouse::ChecksOf(snapshot->metadata) : std::vector<warehouse::Check>()) {
    TUSK_TRY(NameForConstraint(*metadata, table, check.name, "").status());
    if (!like.comments) check.comment.clear();
    warehouse::PutCheck(check, metadata);
    protocol->writer = std::max(protocol->writer, 3);
  }
  for (tables::Index& index : like.indexes ? tables::IndexesOf(snapshot->metadata) : std::vector<tables::Index>()) {
    index.name.clear();
    if (!like.comments) index.comment.clear();
    TUSK_TRY(AddIndex(work, std::move(index), table, metadata));
  }
  return OkStatus();
}

}  // namespace tusk::sql::worker
