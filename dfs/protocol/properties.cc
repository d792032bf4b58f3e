#include "dfs/protocol/properties.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/text/ascii.h"
#include "dfs/protocol/hadoop_settings.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"

namespace tusk::dfs {
namespace {

// "dfs.replicaton": a section of ours and a key as ours are written, while Hadoop's names go on with dots and dashes.
bool LooksLikeOurs(const std::string& name, const config::Config::Schema& schema) {
  const size_t dot = name.find('.');
  if (dot == std::string::npos || name.find_first_of(".-", dot + 1) != std::string::npos) return false;
  const std::string_view section = std::string_view(name).substr(0, dot + 1);
  return std::any_of(schema.begin(), schema.end(), [&](const auto& part) { return part.front()->name.starts_with(section); });
}

std::string DefaultFileSystem(const config::Config& config) {
  const std::string name = config.Get(kNameService);
  const std::string addresses = config.Get(kNameNodeAddress);
  return "hdfs://" + (name.empty() ? std::string(text::Trim(std::string_view(addresses).substr(0, addresses.find(',')))) : name);
}

}  // namespace

Result<NamedTexts> SettingsOfProperties(const NamedTexts& properties, const config::Config::Schema& schema) {
  NamedTexts settings;
  if (properties.empty()) return settings;
  const config::Config known = config::Config::Defaults(schema);
  for (const auto& [name, value] : properties) {
    const bool address = name == kNameNodeAddress.name && value.find("://") != std::string::npos;
    if (known.InfoOf(name) != nullptr && !address) {
      settings.emplace_back(name, value);
      continue;
    }
    TUSK_ASSIGN(const HadoopMeaning meaning, FromHadoopProperty(address ? "fs.defaultFS" : name, value));
    if (meaning) {
      if (known.InfoOf(meaning->name) != nullptr) settings.emplace_back(meaning->name, meaning->value);
    } else if (name != "dfs.nameservices" && LooksLikeOurs(name, schema)) {
      settings.emplace_back(name, value);
    }
  }
  return settings;
}

std::optional<std::string> PropertyValue(const config::Config& config, std::string_view name) {
  if (auto value = NameServiceProperty(config, name)) return value;
  const std::optional<HadoopSetting> hadoop = SettingOfHadoop(name);
  const SettingInfo* info = config.InfoOf(hadoop ? hadoop->setting : name);
  if (info == nullptr) return std::nullopt;
  switch (info->kind) {
    case config::Kind::kBool: return config.Get(static_cast<const Setting<bool>&>(*info)) ? "true" : "false";
    case config::Kind::kInt: return std::to_string(config.Get(static_cast<const Setting<int64_t>&>(*info)));
    case config::Kind::kDouble: return std::to_string(config.Get(static_cast<const Setting<double>&>(*info)));
    case config::Kind::kBytes: return std::to_string(config.Get(static_cast<const Setting<Bytes>&>(*info)));
    case config::Kind::kMillis: {
      const Millis value = config.Get(static_cast<const Setting<Millis>&>(*info));
      const auto unit = ParseDuration("1" + std::string(hadoop && !hadoop->unit.empty() ? hadoop->unit : "ms"));
      return std::to_string(value / unit.value());
    }
    case config::Kind::kText: {
      const std::string text = config.Get(static_cast<const Setting<std::string>&>(*info));
      return hadoop && hadoop->property == "fs.defaultFS" ? DefaultFileSystem(config) : text;
    }
  }
  return std::nullopt;
}

}  // namespace tusk::dfs
