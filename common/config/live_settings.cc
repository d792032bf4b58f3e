// Live settings are stored in a file, because they are needed before the NameNode's log is open. A group of NameNodes also
// replicates the text of that file.
#include "common/config/live_settings.h"

#include <glog/logging.h>

#include <algorithm>
#include <charconv>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/config/toml_file.h"

namespace tusk::config {
namespace {

constexpr size_t kKeptVersions = 100;
constexpr std::string_view kTable = "version.";
constexpr std::string_view kUserKey = "user", kTimeKey = "time_ms";

// A TOML basic string: JSON's escapes, and DEL.
std::string Quoted(std::string_view text) {
  std::string quoted = QuoteJson(text);
  for (size_t at = quoted.find('\x7f'); at != std::string::npos; at = quoted.find('\x7f', at)) quoted.replace(at, 1, "\\u007F");
  return quoted;
}

// Names come from clients; what does not print is not kept.
std::string Printable(std::string text) {
  for (char& c : text) c = c >= ' ' && c <= '~' ? c : '?';
  return text;
}

const LiveVersion& Newest(const std::vector<LiveVersion>& versions) {
  static const LiveVersion kNone;
  return versions.empty() ? kNone : versions.back();
}

// Earlier releases accepted and stored every duration as a number of milliseconds without a unit. Such values keep their meaning.
std::string StoredValueWithUnit(const SettingInfo* info, const std::string& value) {
  const bool is_number = !value.empty() && value.find_first_not_of("0123456789") == std::string::npos;
  return info != nullptr && info->kind == Kind::kMillis && is_number ? value + "ms" : value;
}

}  // namespace

std::string ToToml(const std::vector<LiveVersion>& versions) {
  std::string toml = "# Set while the daemon ran: `tusk config set`, `tusk config history`. Read at its start only.\n";
  for (const LiveVersion& version : versions) {
    toml += "\n[" + std::string(kTable) + std::to_string(version.number) + "]\n" + std::string(kUserKey) + " = " +
            Quoted(version.user) + "\n" + std::string(kTimeKey) + " = " + std::to_string(version.time_ms) + "\n";
    for (const auto& [name, value] : version.values) toml += Quoted(name) + " = " + Quoted(value) + "\n";
  }
  return toml;
}

Result<std::vector<LiveVersion>> ParseLiveVersions(std::string_view toml, const std::string& path) {
  TUSK_ASSIGN(const std::vector<TomlEntry> entries, ParseToml(toml, path));
  std::map<uint64_t, LiveVersion> versions;
  for (const TomlEntry& entry : entries) {
    const auto wrong = [&] {
      return InvalidArgument(
          path + ":" + std::to_string(entry.line) + ": " + entry.name +
          " is not what `tusk config set` writes; correct the line, or remove the file to go by the configuration");
    };
    uint64_t number = 0;
    const std::string_view name = entry.name;
    if (!name.starts_with(kTable)) return wrong();
    const std::string_view rest = name.substr(kTable.size());
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), number);
    if (error != std::errc() || number == 0 || end == rest.data() + rest.size() || *end != '.') return wrong();
    const std::string key(end + 1, rest.data() + rest.size());
    LiveVersion& version = versions[number];
    version.number = number;
    if (key == kTimeKey && entry.type == TomlEntry::Type::kInteger) {
      version.time_ms = entry.integer;
    } else if (key == kUserKey && entry.type == TomlEntry::Type::kString) {
      version.user = entry.text;
    } else if (key.find('.') != std::string::npos && entry.type == TomlEntry::Type::kString) {
      version.values[key] = entry.text;
    } else {
      return wrong();
    }
  }
  std::vector<LiveVersion> list;
  for (auto& [number, version] : versions) list.push_back(std::move(version));
  return list;
}

std::vector<std::string> Differences(const LiveVersion& before, const LiveVersion& after) {
  std::vector<std::string> changes;
  for (const auto& [name, value] : after.values) {
    const auto old = before.values.find(name);
    if (old == before.values.end() || old->second != value) changes.push_back(name + " = " + value);
  }
  for (const auto& [name, value] : before.values) {
    if (!after.values.contains(name)) changes.push_back(name + " as configured");
  }
  return changes;
}

Result<std::unique_ptr<LiveSettings>> LiveSettings::Open(storage::Disk& disk, std::string path, const Config& configured) {
  std::unique_ptr<LiveSettings> settings(new LiveSettings(disk, std::move(path), configured));
  const Result<std::string> text = storage::ReadFile(disk, settings->path_, 1 << 20);
  if (!text.ok() && text.status().code() != Code::kNotFound) return text.status();
  if (text.ok()) {
    TUSK_ASSIGN(settings->versions_, ParseLiveVersions(*text, settings->path_));
  }
  settings->Take();
  return settings;
}

Config LiveSettings::Now() const {
  std::lock_guard lock(mutex_);
  return now_;
}

std::vector<LiveVersion> LiveSettings::Versions() const {
  std::lock_guard lock(mutex_);
  return versions_;
}

uint64_t LiveSettings::NewestNumber() const {
  std::lock_guard lock(mutex_);
  return Newest(versions_).number;
}

// The configuration as it is with the newest version.
void LiveSettings::Take() {
  now_ = configured_;
  for (const auto& [name, value] : Newest(versions_).values) {
    // Since when it has this value.
    const LiveVersion* since = &versions_.back();
    for (auto version = versions_.rbegin(); version != versions_.rend(); ++version) {
      const auto old = version->values.find(name);
      if (old == version->values.end() || old->second != value) break;
      since = &*version;
    }
    const Status taken = now_.SetLive(name, StoredValueWithUnit(now_.InfoOf(name), value),
                                      "live version " + std::to_string(since->number) + " by " + since->user);
    LOG_IF(WARNING, !taken.ok()) << "a setting of " << path_ << " is passed over: " << taken.message();
  }
}

Status LiveSettings::Store(std::map<std::string, std::string> values, const Author& author) {
  std::vector<LiveVersion> versions = Versions();
  if (values == Newest(versions).values) return OkStatus();
  const uint64_t number = Newest(versions).number + 1;
  versions.push_back({number, author.time_ms, Printable(author.user), std::move(values)});
  if (versions.size() > kKeptVersions) versions.erase(versions.begin());
  const std::string toml = ToToml(versions);
  const auto again = ParseLiveVersions(toml, path_);
  if (!again.ok() || *again != versions)
    return InvalidArgument("the value cannot be kept in " + path_ + "; write it without control characters");
  TUSK_TRY(storage::WriteFileAtomically(disk_, path_, toml));
  std::lock_guard lock(mutex_);
  versions_ = std::move(versions);
  Take();
  return OkStatus();
}

Status LiveSettings::Set(const std::string& name, const std::optional<std::string>& text, const Author& author) {
  std::lock_guard changing(changing_);
  Config tried = configured_;
  const SettingInfo* info = tried.InfoOf(name);
  if (info == nullptr) return tried.SetLive(name, "", "cannot set it");  // which names the nearest
  if (!info->live) {
    return FailedPrecondition(
        name + " is not live: write it into the configuration file, and restart the daemons and clients that use it");
  }
  std::map<std::string, std::string> values = Newest(Versions()).values;
  if (text) {
    TUSK_TRY(tried.SetLive(name, *text, "cannot set it"));
    values[name] = *text;
  } else {
    values.erase(name);
  }
  return Store(std::move(values), author);
}

std::string LiveSettings::Text() const {
  const std::vector<LiveVersion> versions = Versions();
  return versions.empty() ? std::string() : ToToml(versions);
}

Status LiveSettings::Replace(const std::string& text) {
  const std::lock_guard changing(changing_);
  TUSK_ASSIGN(std::vector<LiveVersion> versions, ParseLiveVersions(text, path_));
  {
    const std::lock_guard lock(mutex_);
    if (versions == versions_) return OkStatus();
    versions_ = std::move(versions);
    Take();
  }
  return storage::WriteFileAtomically(disk_, path_, text);
}

Status LiveSettings::RollBack(uint64_t version, const Author& author) {
  std::lock_guard changing(changing_);
  if (version == 0) return Store({}, author);
  const std::vector<LiveVersion> versions = Versions();
  const auto found =
      std::find_if(versions.begin(), versions.end(), [&](const LiveVersion& each) { return each.number == version; });
  if (found == versions.end()) {
    return NotFound("there is no version " + std::to_string(version) + " of the settings; `tusk config history` lists them");
  }
  return Store(found->values, author);
}

}  // namespace tusk::config
