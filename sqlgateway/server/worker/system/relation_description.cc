#include "sqlgateway/server/worker/system/relation_description.h"

#include <algorithm>
#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/warehouse/names/object_oids.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/system/view_columns.h"
#include "sqlgateway/storage/tables/row_count.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::worker {
namespace {

ColumnDescription ColumnOfType(const std::string& name, const types::Type& type) {
  const uint32_t oid = types::ClientOid(type);
  return {.name = name, .type = {oid, type.modifier}, .stored_type = oid, .dimensions = type.dimensions};
}

ColumnDescription DescribeField(const std::string& schema, const tables::Field& field) {
  namespace property = warehouse::field_property;
  ColumnDescription column = ColumnOfType(field.name, warehouse::ColumnType(field));
  if (const auto user = warehouse::UserTypeOf(field))
    column.type = {warehouse::TypeOid(user->name.schema, user->name.name) + (user->is_array ? 1 : 0), -1};
  column.not_null = !field.nullable;
  column.comment = warehouse::FieldProperty(field, property::kComment);
  column.identity = warehouse::IdentityOf(field);
  column.owned_sequences = warehouse::OwnedSequencesOf(field);
  if (column.identity != '\0') return column;
  if (const std::string sequence = warehouse::FieldProperty(field, property::kSequence); !sequence.empty()) {
    column.default_text = FormatSql("nextval({})", SqlString(QuoteQualified({schema, sequence})));
  } else {
    column.default_text = warehouse::DefaultTextOf(field);
    // Earlier releases stored only the engine's dialect.
    if (column.default_text.empty() && !warehouse::UserTypeOf(field))
      column.default_text = warehouse::FieldProperty(field, property::kDefault);
  }
  return column;
}

void DescribeTable(const tables::Metadata& metadata, bool for_dump, RelationDescription* table) {
  table->comment = metadata.description;
  for (const tables::Field& field : metadata.fields) table->columns.push_back(DescribeField(table->source.schema, field));
  table->indexes = tables::IndexesOf(metadata);
  table->foreign_keys = tables::ForeignKeysOf(metadata);
  table->checks = warehouse::ChecksOf(metadata);
  table->is_referenced = metadata.configuration.contains(warehouse::kReferencedProperty);
  table->partitions = warehouse::AttachedPartitionsOf(metadata);
  table->parent_hint = warehouse::PartitionParentOf(metadata);
  if (const auto view = warehouse::MaterializedViewOf(metadata)) {
    table->kind = 'm';
    table->query = view->text;
    table->search_path = view->search_path;
    table->is_populated = view->populated;
  } else if (const auto key = metadata.configuration.find(warehouse::kPartitionKeyProperty);
             key != metadata.configuration.end()) {
    table->kind = 'p';
    table->partition_key = key->second;
  } else if (!metadata.partition_columns.empty() && !for_dump) {
    table->kind = 'p';
    std::string list;
    for (const std::string& column : metadata.partition_columns) {
      list += (list.empty() ? "" : ", ") + dialect::Identifier(column);
      table->partition_columns.push_back(table->ColumnNumber(column));
    }
    table->partition_key = "LIST (" + list + ")";
  }
}

void DescribeDefinition(const catalog::Definition& definition, RelationDescription* relation) {
  using Kind = catalog::Definition::Kind;
  relation->kind = definition.kind == Kind::kView ? 'v' : definition.kind == Kind::kSequence ? 'S' : 'f';
  relation->comment = definition.comment;
  relation->query = definition.text;
  relation->search_path = definition.search_path;
  for (size_t i = 0; i < definition.columns.size(); ++i) {
    ColumnDescription& column =
        relation->columns.emplace_back(ColumnOfType(definition.columns[i].name, DefinedColumnType(definition, i)));
    if (const auto oid = DefinedUserTypeOid(definition, i)) column.type = {*oid, -1};
    column.comment = definition.columns[i].comment;
  }
}

}  // namespace

std::string QuoteQualified(const dialect::Name& name) {
  return FormatSql("{}.{}", dialect::ShortSqlName(name.schema), dialect::ShortSqlName(name.name));
}

int RelationDescription::ColumnNumber(const std::string& column) const {
  const auto found = std::ranges::find(columns, column, &ColumnDescription::name);
  return found == columns.end() ? 0 : static_cast<int>(found - columns.begin()) + 1;
}

const warehouse::AttachedPartition* RelationDescription::FindPartition(const RelationDescription& table) const {
  const auto found =
      std::ranges::find(partitions, dialect::Name{table.source.schema, table.source.name}, &warehouse::AttachedPartition::table);
  return found == partitions.end() ? nullptr : &*found;
}

uint32_t RelationDescription::PartOid(uint32_t catalog_table, const std::string& part) const {
  return warehouse::OidOfName(std::to_string(catalog_table), std::to_string(source.oid), part);
}

RelationDescription DescribeRelation(catalog::Relation relation, tables::SnapshotPtr snapshot, bool for_dump) {
  RelationDescription description{.source = std::move(relation), .snapshot = std::move(snapshot)};
  if (description.snapshot) {
    DescribeTable(description.snapshot->metadata, for_dump, &description);
  } else if (!description.source.is_table() && description.source.definition) {
    DescribeDefinition(*description.source.definition, &description);
  }
  return description;
}

RelationSize SizeOf(const RelationDescription& relation) {
  if (!relation.snapshot) return {};
  RelationSize size{.rows = 0};
  for (const tables::DataFile& file : relation.snapshot->files) {
    size.rows += static_cast<int64_t>(tables::RowsOf(file));
    size.bytes += file.size;
  }
  return size;
}

}  // namespace tusk::sql::worker
