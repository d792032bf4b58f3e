#include "common/config/config.h"

#include <glog/logging.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/config/toml_file.h"
#include "common/config/value_text.h"
#include "common/security/settings.h"
#include "common/text/ascii.h"

namespace tusk::config {
namespace {

std::string_view SectionOf(std::string_view name) { return name.substr(0, name.find('.')); }

// "dfs.block_size" -> "TUSK_DFS_BLOCK_SIZE".
std::string EnvironmentName(std::string_view name) {
  std::string variable = "TUSK_";
  for (const char c : name) variable.push_back(c == '.' ? '_' : text::ToUpper(c));
  return variable;
}

std::string DidYouMean(std::string_view word, const std::vector<std::string>& known) {
  const std::optional<std::string> nearest = Nearest(word, known);
  return nearest ? "; did you mean " + *nearest + "?" : "; `tusk config` lists the settings";
}

Status WrongType(const SettingInfo& info, const TomlEntry& entry) {
  return InvalidArgument("must be " + std::string(KindPhrase(info.kind)) + ", not " + entry.type_name);
}

Result<Scalar> ScalarOfEntry(const SettingInfo& info, const TomlEntry& entry) {
  using Type = TomlEntry::Type;
  Scalar value;
  switch (info.kind) {
    case Kind::kBool:
      if (entry.type != Type::kBool) return WrongType(info, entry);
      value.boolean = entry.boolean;
      break;
    case Kind::kDouble:
      if (entry.type != Type::kReal && entry.type != Type::kInteger) return WrongType(info, entry);
      value.real = entry.type == Type::kReal ? entry.real : static_cast<double>(entry.integer);
      break;
    case Kind::kText:
      if (entry.type != Type::kString) return WrongType(info, entry);
      value.text = entry.text;
      break;
    case Kind::kBytes:
    case Kind::kMillis:
      if (entry.type != Type::kString && entry.type != Type::kInteger) return WrongType(info, entry);
      return ParseScalar(info, entry.type == Type::kString ? entry.text : std::to_string(entry.integer));
    case Kind::kInt:
      if (entry.type != Type::kInteger) return WrongType(info, entry);
      value.integer = entry.integer;
      break;
  }
  TUSK_TRY(CheckRange(info, value));
  return value;
}

// `include = "FILE"` above all sections.
bool IsInclude(const TomlEntry& entry) {
  return entry.section_line == 0 && entry.name == "include" && entry.type == TomlEntry::Type::kString;
}

// Programs of the releases with one master refuse these settings, or a list in them, but they skip a section that they do not know.
constexpr std::string_view kHaSection = "ha";
constexpr std::string_view kHaSettings[] = {"dfs.namenode_address", "mapreduce.jobtracker_address", "dfs.nameservice",
                                            "dfs.standby_reads"};

// Returns the setting that an entry of [ha] stands for, or the entry's own name.
std::string SettingOfEntry(const TomlEntry& entry) {
  for (const std::string_view setting : kHaSettings) {
    if (entry.name == std::string(kHaSection).append(setting.substr(setting.find('.')))) return std::string(setting);
  }
  return entry.name;
}

// An entry of [ha] may only add to what the setting's own section says, so that both kinds of program use the same cluster.
Status CheckHaEntry(const TomlEntry& entry, const std::vector<TomlEntry>& entries) {
  const std::string setting = SettingOfEntry(entry);
  const auto plain = std::ranges::find(entries, setting, &TomlEntry::name);
  if (setting == entry.name || plain == entries.end()) return {};
  std::string list = "," + entry.text + ",";
  std::erase(list, ' ');
  if (list.find("," + plain->text + ",") != std::string::npos && entry.boolean == plain->boolean) return {};
  return InvalidArgument(entry.name + " contradicts " + setting + " in line " + std::to_string(plain->line) +
                         "; that must be the same value, or one address of this list");
}

// The file that this one includes; empty: none. A relative path begins in its folder.
Result<std::string> IncludedFile(const std::string& file) {
  TUSK_ASSIGN(const std::vector<TomlEntry> entries, ReadTomlFile(file));
  const auto include = std::find_if(entries.begin(), entries.end(), IsInclude);
  if (include == entries.end()) return std::string();
  return (std::filesystem::path(file).parent_path() / include->text).string();
}

}  // namespace

Config Config::Defaults(const Schema& schema) {
  Config config;
  for (const auto& settings : schema) {
    for (const SettingInfo* info : settings) {
      const Scalar scalar = DefaultScalar(*info);
      const auto [at, inserted] = config.values_.try_emplace(std::string(info->name));
      CHECK(inserted || at->second.info == info) << "the setting " << info->name << " is declared twice";
      at->second = Value{info, scalar.boolean, scalar.integer, scalar.real, scalar.text, "default"};
    }
  }
  return config;
}

Status Config::LoadFile(const std::string& file, bool allow_unknown_sections) {
  TUSK_ASSIGN(std::vector<TomlEntry> entries, ReadTomlFile(file));
  std::stable_partition(entries.begin(), entries.end(),
                        [](const TomlEntry& entry) { return SectionOf(entry.name) != kHaSection; });
  std::set<std::string, std::less<>> sections;
  for (const auto& [name, value] : values_) sections.insert(std::string(SectionOf(name)));
  for (const TomlEntry& entry : entries) {
    if (IsInclude(entry)) continue;  // Load has read it
    const auto found = values_.find(SettingOfEntry(entry));
    if (found == values_.end()) {
      const std::string section(SectionOf(entry.name));
      const bool in_section = entry.section_line != 0;
      if (in_section && sections.contains(section)) {
        return InvalidArgument(file + ":" + std::to_string(entry.line) + ": unknown setting " + entry.name +
                               DidYouMean(entry.name, Names()));
      }
      if (in_section && allow_unknown_sections) continue;
      if (in_section && section == kHaSection) {
        return InvalidArgument(file + ":" + std::to_string(entry.line) + ": unknown setting " + entry.name +
                               "; [ha] takes namenode_address, jobtracker_address, nameservice and standby_reads");
      }
      if (in_section) {
        return InvalidArgument(file + ":" + std::to_string(entry.section_line) + ": unknown section [" + section + "]" +
                               DidYouMean(section, {sections.begin(), sections.end()}));
      }
      return InvalidArgument(file + ":" + std::to_string(entry.line) + ": the setting " + entry.name +
                             " stands outside of all sections; write it below its [section]");
    }
    const std::string origin = file + ":" + std::to_string(entry.line);
    Result<Scalar> scalar = ScalarOfEntry(*found->second.info, entry);
    if (!scalar.ok()) return InvalidArgument(origin + ": " + entry.name + " " + scalar.status().message());
    TUSK_TRY(CheckHaEntry(entry, entries).WithContext(origin));
    found->second = Value{found->second.info, scalar->boolean, scalar->integer, scalar->real, std::move(scalar->text), origin};
  }
  return {};
}

Result<Config> Config::Load(const Schema& schema, const Sources& sources) {
  // A client must not skip the credentials that the cluster asks for, whichever settings it has named.
  Schema known = schema;
  if (sources.allow_unknown_sections) known.emplace_back(security::kSecuritySettings);
  Config config = Defaults(known);
  if (!sources.file.empty()) {
    TUSK_ASSIGN(const std::string profile, IncludedFile(sources.file));
    if (!profile.empty()) {
      TUSK_ASSIGN(const std::string another, IncludedFile(profile));
      if (!another.empty()) {
        return InvalidArgument(profile + " includes " + another + ", but is itself included by " + sources.file +
                               "; write its settings into one of them");
      }
      TUSK_TRY(config.LoadFile(profile, sources.allow_unknown_sections));
    }
    TUSK_TRY(config.LoadFile(sources.file, sources.allow_unknown_sections));
  }
  if (sources.use_environment) {
    for (const std::string& name : config.Names()) {
      const std::string variable = EnvironmentName(name);
      const char* text = std::getenv(variable.c_str());
      if (text != nullptr) TUSK_TRY(config.Assign(name, text, "environment " + variable, true));
    }
  }
  for (const auto& [name, text] : sources.flags) TUSK_TRY(config.Set(name, text));
  return config;
}

Status Config::Set(std::string_view name, std::string_view text) { return Assign(name, text, "flag", true); }

Status Config::SetLive(std::string_view name, std::string_view text, const std::string& origin) {
  const auto found = values_.find(name);
  if (found != values_.end() && found->second.fixed) {
    return FailedPrecondition(std::string(name) + " is given to the daemon by its " + found->second.origin +
                              ", which stands above; start it without that to change the setting while it runs");
  }
  return Assign(name, text, origin, false);
}

const SettingInfo* Config::InfoOf(std::string_view name) const {
  const auto found = values_.find(name);
  return found == values_.end() ? nullptr : found->second.info;
}

Status Config::Assign(std::string_view name, std::string_view text, const std::string& origin, bool fixed) {
  const auto found = values_.find(name);
  if (found == values_.end()) {
    return InvalidArgument(origin + ": unknown setting " + std::string(name) + DidYouMean(name, Names()));
  }
  Result<Scalar> scalar = ParseScalar(*found->second.info, text);
  if (!scalar.ok()) return InvalidArgument(origin + ": " + std::string(name) + " " + scalar.status().message());
  found->second =
      Value{found->second.info, scalar->boolean, scalar->integer, scalar->real, std::move(scalar->text), origin, fixed};
  return {};
}

std::vector<std::string> Config::Names() const {
  std::vector<std::string> names;
  names.reserve(values_.size());
  for (const auto& [name, value] : values_) names.push_back(name);
  return names;
}

const Config::Value& Config::Find(const SettingInfo& setting) const {
  const auto found = values_.find(setting.name);
  CHECK(found != values_.end()) << "the setting " << setting.name << " is not in this program's schema";
  CHECK(found->second.info->kind == setting.kind) << "the setting " << setting.name << " is declared with two types";
  return found->second;
}

bool Config::Get(const Setting<bool>& setting) const { return Find(setting).boolean; }
int64_t Config::Get(const Setting<int64_t>& setting) const { return Find(setting).integer; }
double Config::Get(const Setting<double>& setting) const { return Find(setting).real; }
std::string Config::Get(const Setting<std::string>& setting) const { return Find(setting).text; }
uint64_t Config::Get(const Setting<Bytes>& setting) const { return static_cast<uint64_t>(Find(setting).integer); }
Millis Config::Get(const Setting<Millis>& setting) const { return Millis(Find(setting).integer); }

std::vector<Config::Shown> Config::Show() const {
  std::vector<Shown> shown;
  shown.reserve(values_.size());
  for (const auto& [name, value] : values_) {
    const Scalar scalar{value.boolean, value.integer, value.real, value.text};
    shown.push_back(Shown{name, FormatScalar(*value.info, scalar), value.origin, value.info->help, value.info->live});
  }
  return shown;
}

}  // namespace tusk::config
