#include "sqlgateway/execution/warehouse/properties/table_properties.h"

#include <boost/json.hpp>
#include <utility>

#include "common/text/json_fields.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/model_property.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

constexpr const char *kMaterializedViewProperty = "tusk.materialized_view", *kPartitionsProperty = "tusk.partitions",
                     *kUserTypeProperty = "tusk.user_type", *kDefaultTextProperty = "tusk.default_text",
                     *kIdentityProperty = "tusk.identity", *kOwnedSequencesProperty = "tusk.owned_sequences",
                     *kParentProperty = "tusk.partition_of";

// Returns null if the property is missing or is not JSON.
boost::json::value JsonProperty(const std::map<std::string, std::string>& properties, const std::string& key) {
  const auto found = properties.find(key);
  boost::system::error_code error;
  return found == properties.end() ? boost::json::value() : boost::json::parse(found->second, error);
}

std::vector<std::string> PropertyTexts(const boost::json::value& json) {
  std::vector<std::string> names;
  if (!json.is_array()) return names;
  for (const boost::json::value& name : json.get_array()) {
    if (name.is_string()) names.emplace_back(name.get_string());
  }
  return names;
}

std::vector<std::string> SequencesOwnedBy(const tables::Field& field) {
  return PropertyTexts(JsonProperty(field.metadata, kOwnedSequencesProperty));
}

std::string BoundText(const dialect::PartitionBound& bound) {
  if (bound.IsDefault()) return "DEFAULT";
  if (bound.listed.empty()) return "FOR VALUES FROM (" + bound.from + ") TO (" + bound.to + ")";
  std::string list;
  for (const std::string& value : bound.listed) list += (list.empty() ? "" : ", ") + value;
  return "FOR VALUES IN (" + list + ")";
}

}  // namespace

std::optional<MaterializedView> MaterializedViewOf(const tables::Metadata& metadata) {
  const boost::json::value json = JsonProperty(metadata.configuration, kMaterializedViewProperty);
  if (!json.is_object()) return std::nullopt;
  return MaterializedView{text::TextOf(json, "text"), text::TextOf(json, "search_path"), text::FlagOf(json, "populated")};
}

void PutMaterializedView(const MaterializedView& view, tables::Metadata* metadata) {
  metadata->configuration[kMaterializedViewProperty] = boost::json::serialize(
      boost::json::object{{"text", view.text}, {"search_path", view.search_path}, {"populated", view.populated}});
}

std::optional<UserTypeUse> UserTypeOf(const tables::Field& field) {
  const boost::json::value json = JsonProperty(field.metadata, kUserTypeProperty);
  if (!json.is_object()) return std::nullopt;
  return UserTypeUse{{text::TextOf(json, "schema"), text::TextOf(json, "name")}, text::FlagOf(json, "array")};
}

void SetUserType(const std::optional<UserTypeUse>& type, tables::Field* field) {
  field->metadata.erase(kUserTypeProperty);
  if (!type) return;
  field->metadata[kUserTypeProperty] = boost::json::serialize(
      boost::json::object{{"schema", type->name.schema}, {"name", type->name.name}, {"array", type->is_array}});
}

std::string DefaultTextOf(const tables::Field& field) { return FieldProperty(field, kDefaultTextProperty); }

void SetDefault(const std::string& sql, const std::string& text, tables::Field* field) {
  SetFieldProperty(field_property::kDefault, sql, field);
  SetFieldProperty(kDefaultTextProperty, text, field);
}

char IdentityOf(const tables::Field& field) {
  const std::string identity = FieldProperty(field, kIdentityProperty);
  return identity == "always" ? 'a' : identity == "by default" ? 'd' : '\0';
}

void SetIdentity(char identity, tables::Field* field) {
  SetFieldProperty(kIdentityProperty, identity == 'a' ? "always" : identity == 'd' ? "by default" : "", field);
}

std::vector<std::string> OwnedSequencesOf(const tables::Field& field) {
  std::vector<std::string> names = SequencesOwnedBy(field);
  if (std::string own = FieldProperty(field, field_property::kSequence); !own.empty())
    names.insert(names.begin(), std::move(own));
  return names;
}

void SetOwnedBy(const std::string& sequence, bool is_owned, tables::Field* field) {
  std::vector<std::string> names = SequencesOwnedBy(*field);
  std::erase(names, sequence);
  if (is_owned) names.push_back(sequence);
  field->metadata.erase(kOwnedSequencesProperty);
  if (!names.empty()) field->metadata[kOwnedSequencesProperty] = boost::json::serialize(boost::json::value_from(names));
}

std::vector<AttachedPartition> AttachedPartitionsOf(const tables::Metadata& metadata) {
  std::vector<AttachedPartition> partitions;
  const boost::json::value json = JsonProperty(metadata.configuration, kPartitionsProperty);
  if (!json.is_array()) return partitions;
  for (const boost::json::value& each : json.get_array()) {
    dialect::PartitionBound bound{{}, text::TextOf(each, "from"), text::TextOf(each, "to")};
    const auto* const listed = each.is_object() ? each.get_object().if_contains("in") : nullptr;
    if (listed != nullptr) bound.listed = PropertyTexts(*listed);
    partitions.push_back({{text::TextOf(each, "schema"), text::TextOf(each, "name")}, bound, BoundText(bound)});
  }
  return partitions;
}

void SetAttachedPartitions(const std::vector<AttachedPartition>& partitions, tables::Metadata* metadata) {
  boost::json::array json;
  for (const AttachedPartition& each : partitions) {
    json.emplace_back(boost::json::object{{"schema", each.table.schema},
                                          {"name", each.table.name},
                                          {"in", boost::json::value_from(each.bound.listed)},
                                          {"from", each.bound.from},
                                          {"to", each.bound.to}});
  }
  metadata->configuration.erase(kPartitionsProperty);
  if (!json.empty()) metadata->configuration[kPartitionsProperty] = boost::json::serialize(json);
}

std::optional<dialect::Name> PartitionParentOf(const tables::Metadata& metadata) {
  const boost::json::value json = JsonProperty(metadata.configuration, kParentProperty);
  if (!json.is_object()) return std::nullopt;
  return dialect::Name{text::TextOf(json, "schema"), text::TextOf(json, "name")};
}

void SetPartitionParent(const std::optional<dialect::Name>& parent, tables::Metadata* metadata) {
  metadata->configuration.erase(kParentProperty);
  if (!parent) return;
  metadata->configuration[kParentProperty] =
      boost::json::serialize(boost::json::object{{"schema", parent->schema}, {"name", parent->name}});
}

Status CheckHasOwnRows(const tables::Metadata& metadata, const std::string& name) {
  if (const auto view = MaterializedViewOf(metadata); view && !view->populated)
    return Refuse("55000", "materialized view \"" + name + "\" has not been populated",
                  "Use the REFRESH MATERIALIZED VIEW command.");
  if (!HasAttachedPartitions(metadata)) return OkStatus();
  return Refuse(sqlstate::kNotSupported,
                "\"" + name +
                    "\" has attached partitions, so it can be read only in SQL, by its name, as it is now, and with SELECT on "
                    "the whole table",
                "Read the partitions themselves.");
}

std::string WhyOnlySqlWrites(const tables::Metadata& metadata) {
  if (MaterializedViewOf(metadata)) return "is a materialized view";
  if (IsModel(metadata)) return "is a model";
  if (HasAttachedPartitions(metadata)) return "has attached partitions";
  return PartitionParentOf(metadata) ? "is an attached partition" : "";
}

}  // namespace tusk::sql::warehouse
