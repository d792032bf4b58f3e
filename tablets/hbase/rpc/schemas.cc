#include "tablets/hbase/rpc/schemas.h"

#include <algorithm>
#include <set>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "tablets/hbase/families.h"
#include "tablets/hbase/rpc/exceptions.h"
#include "tablets/hbase/rpc/schema_attributes.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets::hbase {
namespace {

using FamilyModification = admin::ModifyColumnFamiliesRequest::Modification;

constexpr size_t kMaxSchemaBytes = 128 << 10;

// HBase compares descriptors by the attributes that they list, so a default is not added.
void SetAttribute(pb::FamilySchema& family, const std::string& name, const std::string& value, const std::string& fallback) {
  if (AttributeOr(family.attributes(), name, fallback) == value) return;
  auto& all = *family.mutable_attributes();
  const auto found = std::find_if(all.begin(), all.end(), [&](const pb::Pair& attribute) { return attribute.name() == name; });
  pb::Pair& attribute = found == all.end() ? *all.Add() : *found;
  attribute.set_name(name);
  attribute.set_value(value);
}

Result<admin::ColumnFamily> DefinitionOf(const pb::FamilySchema& schema) {
  TUSK_TRY(CheckSchemaAttributes(schema.attributes()));
  TUSK_TRY(CheckSchemaAttributes(schema.configuration()));
  Retention retention;
  TUSK_ASSIGN(retention.versions, NumberAttribute(schema.attributes(), "VERSIONS", 1, 1));
  TUSK_ASSIGN(retention.seconds, NumberAttribute(schema.attributes(), "TTL", Retention::kForever, 1));
  TUSK_ASSIGN(retention.min_versions, NumberAttribute(schema.attributes(), "MIN_VERSIONS", 0, 0));
  if (retention.min_versions > retention.versions) return InvalidArgument("MIN_VERSIONS is greater than VERSIONS");
  const std::string codec = text::ToUpper(AttributeOr(schema.attributes(), "COMPRESSION", "NONE"));
  auto compression = admin::ColumnFamily::LZ4;
  if (codec != "NONE" && !admin::ColumnFamily::Compression_Parse(codec, &compression))
    return NotSupported("the compression " + QuoteKey(codec));
  admin::ColumnFamily family;
  family.set_compression(compression);
  *family.mutable_gc_rule() = retention.ToRule();
  return family;
}

// Another interface may have created or changed the family.
pb::FamilySchema SchemaOfFamily(const std::string& name, const wire::FamilyRecord& family) {
  pb::FamilySchema schema;
  schema.ParseFromString(family.hbase_descriptor());
  schema.set_name(name);
  const Retention retention = Retention::Of(family.definition().gc_rule());
  SetAttribute(schema, "VERSIONS", std::to_string(retention.versions), "1");
  SetAttribute(schema, "TTL", std::to_string(retention.seconds), std::to_string(Retention::kForever));
  if (retention.seconds != Retention::kForever) SetAttribute(schema, "MIN_VERSIONS", std::to_string(retention.min_versions), "0");
  if (family.hbase_descriptor().empty())
    SetAttribute(schema, "COMPRESSION", admin::ColumnFamily::Compression_Name(family.definition().compression()), "");
  return schema;
}

Result<wire::TableRecord> WithFamily(wire::TableRecord table, const pb::FamilySchema& schema) {
  const Result<admin::ColumnFamily> definition = DefinitionOf(schema);
  TUSK_TRY(definition.status().WithContext("column family " + QuoteKey(schema.name())));
  const auto old = table.families().find(schema.name());
  if (old == table.families().end()) TUSK_TRY(CheckNewFamilyName(schema.name()));
  // A rule that HBase cannot express stays, unless the client changes what it has seen of it.
  if (old == table.families().end() ||
      Retention::Of(old->second.definition().gc_rule()) != Retention::Of(definition->gc_rule())) {
    Repeated<FamilyModification> changes;
    changes.Add()->set_id(schema.name());
    *(old == table.families().end() ? changes[0].mutable_create() : changes[0].mutable_update()) = *definition;
    TUSK_ASSIGN(table, ModifyFamilies(std::move(table), changes));
  }
  wire::FamilyRecord& family = table.mutable_families()->at(schema.name());
  family.mutable_definition()->set_compression(definition->compression());
  family.set_hbase_descriptor(schema.SerializeAsString());
  return table;
}

}  // namespace

std::string NameOfTable(const pb::TableName& name) {
  return name.space().empty() || name.space() == kDefaultNamespace ? name.qualifier() : name.space() + ":" + name.qualifier();
}

pb::TableName ToTableName(const std::string& name) {
  TableNameParts parts = TableNameParts::Of(name);
  pb::TableName message;
  message.set_space(std::move(parts.space));
  message.set_qualifier(std::move(parts.qualifier));
  return message;
}

Status CheckTableName(const pb::TableName& name) { return TableNameParts{name.space(), name.qualifier()}.Check(); }

pb::TableSchema SchemaOf(const wire::TableRecord& table) {
  pb::TableSchema schema;
  schema.ParseFromString(table.hbase_descriptor());
  *schema.mutable_table() = ToTableName(table.name());
  for (const auto& [name, family] : table.families()) *schema.add_families() = SchemaOfFamily(name, family);
  return schema;
}

Result<wire::TableRecord> WithSchema(wire::TableRecord table, const pb::TableSchema& schema) {
  if (schema.families().empty()) return InvalidArgument("the table has no column family; give at least one");
  if (schema.ByteSizeLong() > kMaxSchemaBytes) return InvalidArgument("the table's descriptor has more than 128 KiB");
  TUSK_TRY(CheckSchemaAttributes(schema.attributes()));
  TUSK_TRY(CheckSchemaAttributes(schema.configuration()));
  Repeated<FamilyModification> drops;
  for (const auto& family : table.families()) {
    if (std::ranges::any_of(schema.families(), [&](const pb::FamilySchema& kept) { return kept.name() == family.first; }))
      continue;
    FamilyModification& drop = *drops.Add();
    drop.set_id(family.first);
    drop.set_drop(true);
  }
  if (!drops.empty()) {
    TUSK_ASSIGN(table, ModifyFamilies(std::move(table), drops));
  }
  std::set<std::string_view> names;
  for (const pb::FamilySchema& family : schema.families()) {
    if (!names.insert(family.name()).second)
      return InvalidArgument("the column family " + QuoteKey(family.name()) + " is given twice; give it once");
    TUSK_ASSIGN(table, WithFamily(std::move(table), family));
  }
  TUSK_ASSIGN(*table.mutable_tuning(), TuningOf(schema));
  pb::TableSchema rest = schema;
  rest.clear_families();
  table.set_hbase_descriptor(rest.SerializeAsString());
  return table;
}

Result<wire::TableRecord> Truncated(wire::TableRecord table) {
  TUSK_TRY(CheckDeletable(table));
  if (table.has_change_stream())
    return FailedPrecondition("the change stream of table " + table.name() + " would miss a truncation; use DropRowRange");
  for (auto& [name, family] : *table.mutable_families()) {
    family.set_generation(table.next_generation());
    table.set_next_generation(table.next_generation() + 1);
  }
  table.set_is_disabled(false);
  return table;
}

}  // namespace tusk::tablets::hbase
