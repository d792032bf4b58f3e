#include "sqlgateway/execution/warehouse/properties/delta_properties.h"

#include <algorithm>
#include <map>
#include <string_view>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/warehouse/properties/portable_checks.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"
#include "sqlgateway/storage/tables/checkpoint.h"
#include "sqlgateway/storage/tables/checks.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

Status InvalidProperty(const std::string& name, const std::string& value, const std::string& hint) {
  return Refuse(sqlstate::kInvalidParameter, "invalid value for " + name + ": " + value, hint);
}

Status SetSwitchProperty(const std::string& name, const std::string& value, tables::Metadata* metadata) {
  if (value.empty()) return OkStatus();
  const std::optional<bool> is_on = rowlog::ParseSwitch(value);
  if (!is_on) return InvalidProperty(name, value, "Write true or false.");
  metadata->configuration[name] = *is_on ? "true" : "false";
  return OkStatus();
}

Status SetRetentionProperty(const std::string& name, const std::string& value, tables::Metadata* metadata) {
  if (value.empty()) return OkStatus();
  metadata->configuration[name] = value;
  if (tables::IntervalSetting(*metadata, name, 0) != tables::kForeverMillis) return OkStatus();
  return InvalidProperty(name, value, "Write a number of hours, days or weeks, such as 'interval 30 days'.");
}

Status SetColumnMapping(const std::string& value, tables::Metadata* metadata) {
  const std::string name = tables::kColumnMappingProperty, mode = value.empty() ? "none" : text::ToLower(value);
  if (tables::HasColumnMapping(*metadata)) {
    if (metadata->configuration[name] == mode) return OkStatus();
    return Refuse(sqlstate::kNotSupported, name + " cannot be changed once it is set",
                  "Copy the rows to a new table with CREATE TABLE ... AS.");
  }
  if (mode == "none") return OkStatus();
  if (mode != "name") return InvalidProperty(name, value, "Write 'name'.");
  metadata->configuration[name] = mode;
  tables::ForgetColumnMapping(metadata);
  tables::MapNewColumns(tables::NewPhysicalNames::kAsShown, metadata);
  return OkStatus();
}

// Other engines know a property only in the spelling of Delta's specification.
struct DeltaProperty {
  std::string_view name;
  Status (*set)(const std::string& name, const std::string& value, tables::Metadata* metadata);
};
constexpr DeltaProperty kDeltaProperties[] = {{"delta.appendOnly", SetSwitchProperty},
                                              {"delta.deletedFileRetentionDuration", SetRetentionProperty},
                                              {"delta.enableChangeDataFeed", SetSwitchProperty},
                                              {"delta.enableDeletionVectors", SetSwitchProperty},
                                              {"delta.logRetentionDuration", SetRetentionProperty}};

Status CheckColumnsOfFeed(const tables::Metadata& metadata) {
  if (!tables::HasChangeDataFeed(tables::NeededProtocol(metadata, {}), metadata)) return OkStatus();
  for (const tables::Field& field : metadata.fields) {
    for (const std::string_view reserved : {"_change_type", "_commit_version", "_commit_timestamp"}) {
      if (!text::EqualsIgnoreCase(field.name, reserved)) continue;
      return Refuse(sqlstate::kDuplicateColumn, "column \"" + field.name + "\" conflicts with a column of the change data feed",
                    "Give the column another name.");
    }
  }
  return OkStatus();
}

std::vector<std::string> ColumnNamesOf(const tables::Metadata& metadata) {
  std::vector<std::string> names;
  for (const tables::Field& field : metadata.fields) names.push_back(field.name);
  return names;
}

}  // namespace

Status CheckColumnNames(const std::vector<std::string>& names) {
  std::map<std::string, std::string> spellings;
  for (const std::string& name : names) {
    const std::string& first = spellings.emplace(text::ToLower(name), name).first->second;
    if (first == name) continue;
    return Refuse(
        sqlstate::kNotSupported,
        "the names of columns \"" + first + "\" and \"" + name + "\" differ only in letter case, which is not supported",
        "Give one of the columns another name.");
  }
  return OkStatus();
}

Status SetDeltaProperty(const std::string& name, const std::string& value, tables::Metadata* metadata) {
  // An earlier release stored names in lower case.
  const bool was_folded = metadata->configuration.erase(text::ToLower(name)) != 0;
  if (text::EqualsIgnoreCase(name, tables::kColumnMappingProperty)) return SetColumnMapping(value, metadata);
  std::string known = tables::kColumnMappingProperty;
  for (const DeltaProperty& property : kDeltaProperties) {
    const std::string spelled(property.name);
    known += ", " + spelled;
    if (!text::EqualsIgnoreCase(name, spelled)) continue;
    metadata->configuration.erase(spelled);
    return property.set(spelled, value, metadata);
  }
  if (value.empty() && was_folded) return OkStatus();
  return Refuse(sqlstate::kNotSupported, "the table property \"" + name + "\" cannot be changed in Tusk",
                "Tusk sets " + known + ". Set others with another Delta engine.");
}

Status CompleteMetadata(const tables::Metadata* before, tables::Metadata* metadata) {
  // A table that an earlier release has given such names can still be changed in other ways.
  if (before == nullptr || CheckColumnNames(ColumnNamesOf(*before)).ok()) TUSK_TRY(CheckColumnNames(ColumnNamesOf(*metadata)));
  if (before == nullptr) {
    metadata->configuration[tables::kChecksHaveNotesProperty] = "true";
    // LIKE may have copied the columns from a table with column mapping.
    if (!tables::HasColumnMapping(*metadata)) tables::ForgetColumnMapping(metadata);
  }
  if (tables::HasColumnMapping(*metadata)) tables::MapNewColumns(tables::NewPhysicalNames::kRandom, metadata);
  // The types of the columns decide whether a check has the same meaning for other engines.
  for (tables::StoredCheck& check : tables::StoredChecksOf(*metadata)) {
    if (check.origin != tables::StoredCheck::Origin::kSql) continue;
    check.condition = PortableCondition(check.text.empty() ? check.sql : check.text, metadata->fields);
    tables::PutStoredCheck(check, metadata);
  }
  return CheckColumnsOfFeed(*metadata);
}

}  // namespace tusk::sql::warehouse
