#include "cluster/cli/hadoop_service_ids.h"

#include <map>

#include "cluster/cli/hadoop_files.h"
#include "common/storage/disk.h"

namespace tusk::cluster {

namespace {

std::map<std::string, std::string> PropertiesOfHadoopFiles(const std::vector<std::string>& files) {
  std::map<std::string, std::string> properties;
  for (const std::string& path : files) {
    const auto text = storage::ReadFile(storage::Disk::Posix(), path, 4 << 20);
    const auto read = ParseHadoopXml(text.ok() ? *text : std::string());
    if (!read.ok()) continue;
    for (const auto& [name, value] : *read) properties[name] = value;
  }
  return properties;
}

}  // namespace

std::optional<std::string> ServiceIdProperty(const std::string& key, const std::vector<std::string>& files) {
  if (!key.starts_with("dfs.ha.namenodes.") && !key.starts_with("dfs.namenode.rpc-address.") &&
      !key.starts_with("dfs.namenode.http-address.") && !key.starts_with("dfs.namenode.https-address.")) {
    return std::nullopt;
  }
  const auto properties = PropertiesOfHadoopFiles(files);
  const auto found = properties.find(key);
  return found == properties.end() ? std::nullopt : std::optional(found->second);
}

std::vector<std::string> WithAddressesOfServiceIds(std::vector<std::string> words, const std::string& nameservice,
                                                   const std::vector<std::string>& files) {
  const auto properties = PropertiesOfHadoopFiles(files);
  for (std::string& word : words) {
    const auto address = properties.find("dfs.namenode.rpc-address." + nameservice + "." + word);
    if (address != properties.end()) word = address->second;
  }
  return words;
}

}  // namespace tusk::cluster
