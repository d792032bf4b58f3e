#include "sqlgateway/execution/warehouse/privileges/column_grants.h"

#include <algorithm>
#include <boost/json.hpp>
#include <string_view>

namespace tusk::sql::warehouse {
namespace {

constexpr std::string_view kPrefix =
    "tusk.select.";  // of the metadata's configuration, before the user; the value is a list of columns

std::string KeyOf(const std::string& user) { return std::string(kPrefix) + user; }

std::vector<std::string> ListIn(const std::string& text) {
  boost::system::error_code error;
  const auto json = boost::json::parse(text, error);
  std::vector<std::string> columns;
  if (error || !json.is_array()) return columns;
  for (const auto& column : json.get_array()) {
    if (column.is_string()) columns.emplace_back(column.get_string());
  }
  return columns;
}

void Keep(const std::string& key, const std::vector<std::string>& columns, tables::Metadata* metadata) {
  if (columns.empty()) {
    metadata->configuration.erase(key);
    return;
  }
  boost::json::array list;
  for (const std::string& column : columns) list.emplace_back(column);
  metadata->configuration[key] = boost::json::serialize(list);
}

std::vector<std::string> Kept(const std::string& key, const tables::Metadata& metadata) {
  const auto found = metadata.configuration.find(key);
  return found == metadata.configuration.end() ? std::vector<std::string>() : ListIn(found->second);
}

}  // namespace

std::vector<ColumnGrant> ColumnGrantsOf(const tables::Metadata& metadata) {
  std::vector<ColumnGrant> grants;
  for (const auto& [key, value] : metadata.configuration) {
    if (!key.starts_with(kPrefix)) continue;
    for (std::string& column : ListIn(value)) grants.push_back({key.substr(kPrefix.size()), std::move(column)});
  }
  return grants;
}

std::set<std::string> ColumnsFor(const std::string& user, const tables::Metadata& metadata) {
  std::set<std::string> columns;
  for (const std::string& name : {user, std::string(catalog::kPublicGrantee)}) {
    for (std::string& column : Kept(KeyOf(name), metadata)) columns.insert(std::move(column));
  }
  return columns;
}

void GrantColumns(const std::string& user, const std::vector<std::string>& columns, tables::Metadata* metadata) {
  std::vector<std::string> all = Kept(KeyOf(user), *metadata);
  for (const std::string& column : columns) {
    if (std::find(all.begin(), all.end(), column) == all.end()) all.push_back(column);
  }
  Keep(KeyOf(user), all, metadata);
}

void RevokeColumns(const std::string& user, const std::vector<std::string>& columns, tables::Metadata* metadata) {
  std::vector<std::string> left = Kept(KeyOf(user), *metadata);
  std::erase_if(left,
                [&](const std::string& column) { return std::find(columns.begin(), columns.end(), column) != columns.end(); });
  Keep(KeyOf(user), left, metadata);
}

void RevokeColumns(const std::string& user, tables::Metadata* metadata) { metadata->configuration.erase(KeyOf(user)); }

void RenameGrantedColumn(const std::string& column, const std::string& new_name, tables::Metadata* metadata) {
  std::vector<std::string> keys;
  for (const auto& [key, value] : metadata->configuration) {
    if (key.starts_with(kPrefix)) keys.push_back(key);
  }
  for (const std::string& key : keys) {
    std::vector<std::string> columns = Kept(key, *metadata);
    for (std::string& one : columns) {
      if (one == column) one = new_name;
    }
    std::erase(columns, "");
    Keep(key, columns, metadata);
  }
}

}  // namespace tusk::sql::warehouse
