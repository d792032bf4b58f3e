#include "cluster/launcher/earlier_settings.h"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "common/config/toml_file.h"
#include "common/security/settings.h"

namespace tusk::cluster {
namespace {

std::string FlagTextOf(const config::TomlEntry& entry) {
  using Type = config::TomlEntry::Type;
  std::ostringstream text;
  switch (entry.type) {
    case Type::kBool: text << std::boolalpha << entry.boolean; break;
    case Type::kInteger: text << entry.integer; break;
    case Type::kReal: text << entry.real; break;
    case Type::kString: text << entry.text; break;
    case Type::kOther:
      if (!entry.texts) return entry.type_name;
      for (const std::string& item : *entry.texts) text << (text.tellp() > 0 ? "," : "") << item;
      break;
  }
  return text.str();
}

}  // namespace

Result<StoredSettings> ReadStoredSettings(const std::string& directory) {
  const std::string file = directory + "/tusk.toml";
  StoredSettings settings;
  std::error_code error;
  if (!std::filesystem::exists(file, error)) return settings;
  const auto entries = config::ReadTomlFile(file);
  if (!entries.ok()) return entries.status().WithContext("correct or delete the cluster's configuration file");
  for (const config::TomlEntry& entry : *entries) settings[entry.name] = FlagTextOf(entry);
  return settings;
}

Result<StoredSettings> KeepAccess(const StoredSettings& earlier, ClusterOptions* options) {
  const auto is_given = [&](std::string_view name) {
    return std::ranges::any_of(options->settings, [name](const auto& setting) { return setting.first == name; });
  };
  const auto was_set = [&](std::string_view name) {
    const auto found = earlier.find(std::string(name));
    return found != earlier.end() && !found->second.empty();
  };
  const std::string_view proofs[] = {security::kSecretFile.name, security::kAuthorities.name};
  if (std::ranges::any_of(proofs, was_set) && std::ranges::none_of(proofs, is_given)) {
    return FailedPrecondition("the cluster in " + options->directory +
                              " is secured; start it with --secure, or with --set for security files of your own. To run it "
                              "without security, delete the section [security] from its tusk.toml");
  }
  StoredSettings kept;
  for (const std::string_view name :
       {security::kTrustedAccounts.name, security::kTrustedNetworks.name, security::kHostNames.name}) {
    if (was_set(name) && !is_given(name)) kept.insert(*earlier.find(std::string(name)));
  }
  options->settings.insert(options->settings.end(), kept.begin(), kept.end());
  return kept;
}

StoredSettings LostSettings(StoredSettings earlier, const StoredSettings& now, const std::vector<std::string>& asked_for) {
  for (const std::string& name : asked_for) earlier.erase(name);
  std::erase_if(earlier, [&](const auto& setting) {
    const auto found = now.find(setting.first);
    return found == now.end() ? setting.second.empty() : found->second == setting.second;
  });
  return earlier;
}

}  // namespace tusk::cluster
