#include "sqlgateway/storage/tables/keys.h"

#include <algorithm>
#include <boost/json.hpp>
#include <utility>

#include "common/text/json_fields.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql::tables {
namespace {

constexpr std::string_view kKeyProperty = "tusk.key.", kIndexProperty = "tusk.index.", kForeignKeyProperty = "tusk.foreign_key.";

std::vector<std::string> MemberNames(const boost::json::object& object, std::string_view key) {
  std::vector<std::string> names;
  for (const boost::json::value& name : text::ListOf(object, key)) {
    if (name.is_string()) names.emplace_back(name.get_string());
  }
  return names;
}

void AddMemberText(std::string_view key, const std::string& text, boost::json::object* object) {
  if (!text.empty()) (*object)[key] = text;
}

void AddMemberFlag(std::string_view key, bool flag, boost::json::object* object) {
  if (flag) (*object)[key] = true;
}

// Returns the JSON objects in the properties with this prefix, each with the rest of its property's name.
std::vector<std::pair<std::string, boost::json::object>> ObjectsWithPrefix(const Metadata& metadata, std::string_view prefix) {
  std::vector<std::pair<std::string, boost::json::object>> objects;
  const auto& properties = metadata.configuration;
  for (auto at = properties.lower_bound(std::string(prefix)); at != properties.end() && at->first.starts_with(prefix); ++at) {
    boost::system::error_code error;
    boost::json::value json = boost::json::parse(at->second, error);
    if (!error && json.is_object()) objects.emplace_back(at->first.substr(prefix.size()), std::move(json.get_object()));
  }
  return objects;
}

Index ReadIndex(const std::string& name, Index::Kind kind, const boost::json::object& json) {
  Index index{.name = name, .kind = kind};
  for (const boost::json::value& element : text::ListOf(json, "columns")) {
    if (element.is_string()) index.elements.push_back({.column = std::string(element.get_string())});
    if (const auto* parts = element.if_object()) {
      index.elements.push_back({text::TextOf(*parts, "column"), text::TextOf(*parts, "text"), text::TextOf(*parts, "ordering")});
    }
  }
  index.included = MemberNames(json, "included");
  if (const std::string method = text::TextOf(json, "method"); !method.empty()) index.method = method;
  index.predicate_text = text::TextOf(json, "predicate_text");
  index.nulls_not_distinct = text::FlagOf(json, "nulls_not_distinct");
  index.enforced = index.IsUnique() && index.IsOnColumns() && text::FlagOf(json, "enforced");
  index.comment = text::TextOf(json, "comment");
  return index;
}

char ReadReferentialAction(const boost::json::object& json, std::string_view key) {
  const std::string action = text::TextOf(json, key);
  return action.size() == 1 && std::string_view("arcnd").find(action[0]) != std::string_view::npos ? action[0] : 'a';
}

}  // namespace

std::vector<Index> IndexesOf(const Metadata& metadata) {
  using Kind = Index::Kind;
  std::vector<Index> indexes;
  for (const auto& [name, json] : ObjectsWithPrefix(metadata, kKeyProperty))
    indexes.push_back(ReadIndex(name, text::FlagOf(json, "primary") ? Kind::kPrimaryKey : Kind::kUniqueConstraint, json));
  for (const auto& [name, json] : ObjectsWithPrefix(metadata, kIndexProperty))
    indexes.push_back(ReadIndex(name, text::FlagOf(json, "unique") ? Kind::kUniqueIndex : Kind::kPlainIndex, json));
  std::erase_if(indexes, [](const Index& index) { return index.elements.empty(); });
  return indexes;
}

std::vector<Index> EnforcedKeysOf(const Metadata& metadata) {
  std::vector<Index> keys = IndexesOf(metadata);
  std::erase_if(keys, [](const Index& index) { return !index.enforced; });
  std::ranges::stable_sort(keys, {}, &Index::kind);
  return keys;
}

void PutIndex(const Index& index, Metadata* metadata) {
  boost::json::array columns;
  for (const IndexElement& element : index.elements) {
    if (element.text.empty() && element.ordering.empty()) {
      columns.emplace_back(element.column);
      continue;
    }
    boost::json::object parts;
    AddMemberText("column", element.column, &parts);
    AddMemberText("text", element.text, &parts);
    AddMemberText("ordering", element.ordering, &parts);
    columns.emplace_back(std::move(parts));
  }
  boost::json::object json;
  if (index.IsConstraint()) json["primary"] = index.kind == Index::Kind::kPrimaryKey;
  AddMemberFlag("unique", index.kind == Index::Kind::kUniqueIndex, &json);
  json["columns"] = std::move(columns);
  if (!index.included.empty()) json["included"] = boost::json::value_from(index.included);
  if (index.method != "btree") json["method"] = index.method;
  AddMemberText("predicate_text", index.predicate_text, &json);
  AddMemberFlag("nulls_not_distinct", index.nulls_not_distinct, &json);
  AddMemberFlag("enforced", index.enforced, &json);
  AddMemberText("comment", index.comment, &json);
  EraseIndex(index.name, metadata);
  metadata->configuration[std::string(index.IsConstraint() ? kKeyProperty : kIndexProperty) + index.name] =
      boost::json::serialize(json);
}

bool EraseIndex(const std::string& name, Metadata* metadata) {
  auto& properties = metadata->configuration;
  return properties.erase(std::string(kKeyProperty) + name) + properties.erase(std::string(kIndexProperty) + name) > 0;
}

std::vector<ForeignKey> ForeignKeysOf(const Metadata& metadata) {
  std::vector<ForeignKey> keys;
  for (const auto& [name, json] : ObjectsWithPrefix(metadata, kForeignKeyProperty)) {
    ForeignKey key{name,
                   MemberNames(json, "columns"),
                   text::TextOf(json, "referenced_schema"),
                   text::TextOf(json, "referenced_table"),
                   MemberNames(json, "referenced_columns"),
                   ReadReferentialAction(json, "on_update"),
                   ReadReferentialAction(json, "on_delete"),
                   text::FlagOf(json, "match_full"),
                   text::FlagOf(json, "deferrable"),
                   text::FlagOf(json, "initially_deferred"),
                   text::TextOf(json, "comment")};
    if (!key.columns.empty() && key.columns.size() == key.referenced_columns.size()) keys.push_back(std::move(key));
  }
  return keys;
}

void PutForeignKey(const ForeignKey& key, Metadata* metadata) {
  boost::json::object json;
  json["columns"] = boost::json::value_from(key.columns);
  json["referenced_schema"] = key.referenced_schema;
  json["referenced_table"] = key.referenced_table;
  json["referenced_columns"] = boost::json::value_from(key.referenced_columns);
  json["on_update"] = std::string(1, key.on_update);
  json["on_delete"] = std::string(1, key.on_delete);
  AddMemberFlag("match_full", key.match_full, &json);
  AddMemberFlag("deferrable", key.deferrable, &json);
  AddMemberFlag("initially_deferred", key.initially_deferred, &json);
  AddMemberText("comment", key.comment, &json);
  metadata->configuration[std::string(kForeignKeyProperty) + key.name] = boost::json::serialize(json);
}

bool EraseForeignKey(const std::string& name, Metadata* metadata) {
  return metadata->configuration.erase(std::string(kForeignKeyProperty) + name) > 0;
}

std::vector<std::string> UpsertKeyOf(const Metadata& metadata) {
  std::vector<std::string> columns;
  if (!CheckWritable(NeededProtocol(metadata, {}), metadata, {.adds = true, .removes = true}).ok()) return columns;
  for (const Index& index : IndexesOf(metadata)) {
    if (index.kind != Index::Kind::kPrimaryKey) continue;
    for (const IndexElement& element : index.elements) columns.push_back(element.column);
  }
  return columns;
}

}  // namespace tusk::sql::tables
