#include "sqlgateway/language/metastore/objects.h"

#include <algorithm>

#include "common/base/utf8.h"
#include "common/text/ascii.h"

namespace tusk::sql::metastore {
namespace {

constexpr int kUserPrincipal = 1;
constexpr char kCatalogName[] = "hive";

ThriftValue Integer(int number) { return ThriftValue::Number(ThriftType::kI32, number); }
ThriftValue UnlessEmpty(const std::string& text) { return text.empty() ? ThriftValue() : ToThrift(text); }

ThriftValue MapOf(const Parameters& parameters) {
  ThriftValue map = ThriftValue::Map(ThriftType::kBinary, ThriftType::kBinary);
  for (const auto& [name, value] : parameters) map.parts.insert(map.parts.end(), {ToThrift(name), ToThrift(value)});
  return map;
}

// Hive's classes take empty lists and maps for granted.
ThriftValue StorageValue(const Storage& storage) {
  const ThriftValue no_names = ThriftValue::List(ThriftType::kBinary), no = ThriftValue::Number(ThriftType::kBool, 0);
  return StructOf(
      {ToThrift(storage.columns), UnlessEmpty(storage.location), UnlessEmpty(storage.input_format),
       UnlessEmpty(storage.output_format), no, Integer(-1),
       StructOf({{}, UnlessEmpty(storage.serde), MapOf(storage.serde_parameters)}), no_names,
       ThriftValue::List(ThriftType::kStruct), MapOf({}),
       StructOf({no_names, ThriftValue::List(ThriftType::kList), ThriftValue::Map(ThriftType::kList, ThriftType::kBinary)}), no});
}

}  // namespace

ThriftValue StructOf(std::vector<ThriftValue> fields) {
  for (size_t i = 0; i < fields.size(); ++i) fields[i].id = static_cast<int16_t>(i + 1);
  std::erase_if(fields, [](const ThriftValue& field) { return !field.exists(); });
  return {.type = ThriftType::kStruct, .parts = std::move(fields)};
}

const ThriftValue& FieldOf(const ThriftValue& fields, int id) {
  static const ThriftValue kMissing;
  const auto found = std::ranges::find(fields.parts, id, &ThriftValue::id);
  return found == fields.parts.end() ? kMissing : *found;
}

ThriftValue ToThrift(const std::string& text) { return ThriftValue::Binary(text); }

ThriftValue ToThrift(const std::vector<std::string>& texts) {
  ThriftValue list = ThriftValue::List(ThriftType::kBinary);
  for (const std::string& text : texts) list.parts.push_back(ToThrift(text));
  return list;
}

ThriftValue ToThrift(const std::vector<Column>& columns) {
  ThriftValue list = ThriftValue::List(ThriftType::kStruct);
  for (const Column& column : columns)
    list.parts.push_back(StructOf({ToThrift(column.name), ToThrift(column.type), UnlessEmpty(column.comment)}));
  return list;
}

ThriftValue ToThrift(const Database& database) {
  return StructOf({ToThrift(database.name),
                   UnlessEmpty(database.description),
                   ToThrift(database.location),
                   MapOf(database.parameters),
                   {},
                   ToThrift(database.owner),
                   Integer(kUserPrincipal),
                   ThriftValue::Binary(kCatalogName)});
}

ThriftValue ToThrift(const Table& table) {
  ThriftValue value = StructOf({ToThrift(table.name), ToThrift(table.database), ToThrift(table.owner), Integer(0), Integer(0),
                                Integer(0), StorageValue(table.storage), ToThrift(table.partition_keys), MapOf(table.parameters),
                                UnlessEmpty(table.original_text), UnlessEmpty(table.expanded_text), ToThrift(table.type)});
  value.Set(17, ThriftValue::Binary(kCatalogName));
  return value;
}

ThriftValue ToThrift(const Partition& partition) {
  return StructOf({ToThrift(partition.values),
                   ToThrift(partition.database),
                   ToThrift(partition.table),
                   Integer(0),
                   Integer(0),
                   StorageValue(partition.storage),
                   MapOf(partition.parameters),
                   {},
                   ThriftValue::Binary(kCatalogName)});
}

void ObjectReader::Fail(std::string message) {
  if (status_.ok()) status_ = InvalidArgument(std::move(message));
}

bool ObjectReader::Has(const ThriftValue& value, ThriftType type) {
  if (value.exists() && value.type != type)
    Fail("field " + std::to_string(value.id) + " has another type than in hive_metastore.thrift");
  return value.type == type;
}

void ObjectReader::Refuse(const ThriftValue& value, std::string_view what) {
  if (!value.bytes.empty() || !value.parts.empty() || value.number != 0)
    Fail("the field " + std::string(what) + " is not supported");
}

void ObjectReader::CheckCatalog(std::string_view name) {
  if (!name.empty() && !text::EqualsIgnoreCase(name, kCatalogName))
    Fail("the only catalog is hive; remove metastore.catalog.default");
}

void ObjectReader::Read(const ThriftValue& value, std::string* text) {
  if (!Has(value, ThriftType::kBinary)) return;
  if (!IsUtf8(value.bytes)) Fail("a text is not valid UTF-8");
  *text = value.bytes;
}

void ObjectReader::Read(const ThriftValue& value, bool* flag) {
  if (Has(value, ThriftType::kBool)) *flag = value.number != 0;
}

void ObjectReader::Read(const ThriftValue& value, Parameters* parameters) {
  if (!Has(value, ThriftType::kMap)) return;
  for (size_t i = 0; i + 1 < value.parts.size(); i += 2) {
    std::string name;
    Read(value.parts[i], &name);
    Read(value.parts[i + 1], &(*parameters)[name]);
  }
}

void ObjectReader::Read(const ThriftValue& value, Column* column) {
  if (!Has(value, ThriftType::kStruct)) return;
  Read(FieldOf(value, 1), &column->name);
  Read(FieldOf(value, 2), &column->type);
  Read(FieldOf(value, 3), &column->comment);
}

void ObjectReader::Read(const ThriftValue& value, Storage* storage) {
  if (!Has(value, ThriftType::kStruct)) return;
  Read(FieldOf(value, 1), &storage->columns);
  Read(FieldOf(value, 2), &storage->location);
  Read(FieldOf(value, 3), &storage->input_format);
  Read(FieldOf(value, 4), &storage->output_format);
  if (const ThriftValue& serde = FieldOf(value, 7); Has(serde, ThriftType::kStruct)) {
    Read(FieldOf(serde, 2), &storage->serde);
    Read(FieldOf(serde, 3), &storage->serde_parameters);
  }
  Read(FieldOf(value, 12), &storage->has_skewed_directories);
}

void ObjectReader::Read(const ThriftValue& value, Database* database) {
  if (!Has(value, ThriftType::kStruct)) return;
  Read(FieldOf(value, 1), &database->name);
  Read(FieldOf(value, 2), &database->description);
  Read(FieldOf(value, 3), &database->location);
  Read(FieldOf(value, 4), &database->parameters);
  if (FieldOf(value, 7).NumberOr(kUserPrincipal) == kUserPrincipal) Read(FieldOf(value, 6), &database->owner);
  CheckCatalog(FieldOf(value, 8).bytes);
  Refuse(FieldOf(value, 12), "connector_name");
}

void ObjectReader::Read(const ThriftValue& value, Table* table) {
  if (!Has(value, ThriftType::kStruct)) return;
  Read(FieldOf(value, 1), &table->name);
  Read(FieldOf(value, 2), &table->database);
  if (FieldOf(value, 18).NumberOr(kUserPrincipal) == kUserPrincipal) Read(FieldOf(value, 3), &table->owner);
  Read(FieldOf(value, 7), &table->storage);
  Read(FieldOf(value, 8), &table->partition_keys);
  Read(FieldOf(value, 9), &table->parameters);
  Read(FieldOf(value, 10), &table->original_text);
  Read(FieldOf(value, 11), &table->expanded_text);
  Read(FieldOf(value, 12), &table->type);
  Refuse(FieldOf(value, 14), "temporary");
  CheckCatalog(FieldOf(value, 17).bytes);
}

void ObjectReader::Read(const ThriftValue& value, Partition* partition) {
  if (!Has(value, ThriftType::kStruct)) return;
  Read(FieldOf(value, 1), &partition->values);
  Read(FieldOf(value, 2), &partition->database);
  Read(FieldOf(value, 3), &partition->table);
  Read(FieldOf(value, 6), &partition->storage);
  Read(FieldOf(value, 7), &partition->parameters);
  CheckCatalog(FieldOf(value, 9).bytes);
}

}  // namespace tusk::sql::metastore
