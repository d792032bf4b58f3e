#include "dfs/protocol/nameservice.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "common/text/ascii.h"
#include "dfs/protocol/settings.h"

namespace tusk::dfs {
namespace {

constexpr size_t kMaxNameServiceBytes = 253;  // as for a host name
constexpr char kNameServicesProperty[] = "dfs.nameservices";
constexpr char kNameNodeIdsPrefix[] = "dfs.ha.namenodes.";
constexpr char kRpcAddressPrefix[] = "dfs.namenode.rpc-address.";
constexpr char kHttpAddressPrefix[] = "dfs.namenode.http-address.";

using PropertyMap = std::map<std::string, std::string>;

std::vector<std::string> WordsOfProperty(const PropertyMap& properties, const std::string& name) {
  std::vector<std::string> words;
  const auto found = properties.find(name);
  if (found == properties.end()) return words;
  const std::string_view list = found->second;
  for (size_t at = 0; at < list.size();) {
    const size_t end = std::min(list.find(',', at), list.size());
    if (const std::string_view word = text::Trim(list.substr(at, end - at)); !word.empty()) words.emplace_back(word);
    at = end + 1;
  }
  return words;
}

// Hadoop accepts the usual port after a name.
bool IsAddressOfName(std::string_view address, const std::string& name) {
  return !name.empty() && (address == name || address == name + ":" + std::to_string(kNameNodePort));
}

Result<std::string> AddressesOfHadoopName(const PropertyMap& properties, const std::string& name) {
  std::vector<std::string> keys;
  for (const std::string& id : WordsOfProperty(properties, kNameNodeIdsPrefix + name)) {
    keys.push_back(kRpcAddressPrefix + name + "." + id);
  }
  if (keys.empty()) keys.push_back(kRpcAddressPrefix + name);
  std::string addresses;
  for (const std::string& key : keys) {
    const auto found = properties.find(key);
    const std::string what = "cannot find the NameNodes of hdfs://" + name + ": " + key;
    if (found == properties.end() || found->second.empty()) {
      return InvalidArgument(what + " is not set; list their ids in " + kNameNodeIdsPrefix + name + ", and set " +
                             kRpcAddressPrefix + name + ".ID to HOST:PORT for each");
    }
    if (found->second.find("${") != std::string::npos) {
      return InvalidArgument(what + " is " + found->second + ", and variables are not replaced here; write the value");
    }
    addresses += (addresses.empty() ? "" : ",") + found->second;
  }
  return addresses;
}

bool HaveCommonAddress(std::string_view one, std::string_view other) {
  const auto first = rpc::ParseAddressList(one, kNameNodePort);
  const auto second = rpc::ParseAddressList(other, kNameNodePort);
  return first.ok() && second.ok() && std::ranges::find_first_of(*first, *second) != first->end();
}

}  // namespace

Status CheckNameServiceName(std::string_view name) {
  const auto is_allowed = [](char c) {
    const char lower = text::ToLower(c);
    return (lower >= 'a' && lower <= 'z') || text::IsDigit(c) || c == '-' || c == '_' || c == '.';
  };
  if (name.size() <= kMaxNameServiceBytes && std::ranges::all_of(name, is_allowed)) return OkStatus();
  return InvalidArgument("dfs.nameservice is \"" + std::string(name) +
                         "\"; write one name of letters, digits, '-', '_' and '.', without hdfs:// or a port");
}

Result<NamedTexts> ResolveHadoopNames(const NamedTexts& settings, const NamedTexts& properties) {
  PropertyMap known;
  for (const auto& [name, value] : properties) known[name] = text::Trim(value);
  const std::vector<std::string> names = WordsOfProperty(known, kNameServicesProperty);
  NamedTexts resolved;
  for (const auto& setting : settings) {
    const auto name = std::ranges::find_if(names, [&](const std::string& each) { return IsAddressOfName(setting.second, each); });
    if (setting.first != kNameNodeAddress.name || name == names.end()) {
      resolved.push_back(setting);
      continue;
    }
    TUSK_ASSIGN(std::string addresses, AddressesOfHadoopName(known, *name));
    resolved.emplace_back(kNameNodeAddress.name, std::move(addresses));
    resolved.emplace_back(kNameService.name, *name);
  }
  return resolved;
}

NamedTexts ResolveOwnName(const NamedTexts& flags, std::string name, std::string addresses) {
  NamedTexts resolved;
  bool has_address_flag = false;
  for (const auto& [setting, value] : flags) {
    if (setting == kNameService.name) {
      if (std::exchange(name, value) != value && !has_address_flag)
        addresses.clear();  // It names the addresses that follow, if there are any.
    } else if (setting == kNameNodeAddress.name) {
      // A name may also be the host name of the only NameNode. An address that follows the name's flag is therefore kept.
      if (IsAddressOfName(value, name) && !addresses.empty()) continue;
      if (!name.empty() && !addresses.empty() && !HaveCommonAddress(addresses, value)) {
        name.clear();
        resolved.emplace_back(kNameService.name, "");
      }
      addresses = value;
      has_address_flag = true;
    }
    resolved.emplace_back(setting, value);
  }
  return resolved;
}

Status ResolveOwnName(config::Config::Sources* sources) {
  const auto is_address = [](const auto& flag) { return flag.first == kNameNodeAddress.name; };
  if (std::ranges::none_of(sources->flags, is_address)) return OkStatus();
  config::Config::Sources without_flags = *sources;
  without_flags.flags.clear();
  without_flags.allow_unknown_sections = true;
  TUSK_ASSIGN(const config::Config base, config::Config::Load({kDfsSettings}, without_flags));
  sources->flags = ResolveOwnName(sources->flags, base.Get(kNameService), base.Get(kNameNodeAddress));
  const auto address = std::find_if(sources->flags.rbegin(), sources->flags.rend(), is_address);
  const bool is_other_cluster =
      address != sources->flags.rend() && !HaveCommonAddress(base.Get(kNameNodeAddress), address->second);
  // The old names belong to the configured cluster. A flag that gives others comes later, and so it still counts.
  if (is_other_cluster && !base.Get(kOldClusterNames).empty())
    sources->flags.emplace(sources->flags.begin(), kOldClusterNames.name, "");
  return OkStatus();
}

std::optional<std::string> NameServiceProperty(const config::Config& config, std::string_view property) {
  if (!config.Has(kNameService)) return std::nullopt;
  const std::string name = config.Get(kNameService);
  const auto namenodes = rpc::ParseAddressList(config.Get(kNameNodeAddress), kNameNodePort);
  if (name.empty() || !namenodes.ok()) return std::nullopt;
  if (property == kNameServicesProperty) return name;
  const auto pages = net::ParseEndpoint(config.Get(kNameNodeHttpAddress));
  std::string ids;
  for (size_t i = 0; i < namenodes->size(); ++i) {
    const net::Endpoint& namenode = (*namenodes)[i];
    const std::string id = "nn" + std::to_string(i + 1);
    if (property == kRpcAddressPrefix + name + "." + id) return namenode.ToString();
    if (property == kHttpAddressPrefix + name + "." + id && pages.ok())
      return net::Endpoint{namenode.host, pages->port}.ToString();
    ids += (ids.empty() ? "" : ",") + id;
  }
  if (property == kNameNodeIdsPrefix + name) return ids;
  return std::nullopt;
}

}  // namespace tusk::dfs
