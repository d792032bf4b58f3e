#include "sqlgateway/values/times/zone_database.h"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <mutex>
#include <string>
#include <unordered_map>

#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::times {
namespace {

constexpr std::string_view kZoneDirectory = "/usr/share/zoneinfo/";
constexpr size_t kLongestZoneName = 255;

// A name from a statement only ever selects one of the listed files. It never becomes part of a path.
class ZoneFiles {
 public:
  ZoneFiles() {
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator entry(kZoneDirectory, error), end; !error && entry != end;
         entry.increment(error)) {
      const std::string name = entry->path().string().substr(kZoneDirectory.size());
      // The zone of the machine would differ between the nodes of a cluster.
      if (name == "posix" || name == "right" || name == "localtime") {
        entry.disable_recursion_pending();
      } else if (std::error_code ignored; entry->is_regular_file(ignored)) {
        files_[text::ToLower(name)].name = name;
      }
    }
  }

  ZonePtr Find(std::string_view name) {
    const auto found = files_.find(text::ToLower(name));
    if (found == files_.end()) return nullptr;
    const std::lock_guard lock(mutex_);
    File& file = found->second;
    if (!file.zone) {
      std::ifstream in(std::string(kZoneDirectory) + file.name, std::ios::binary);
      file.zone = Zone::FromTzif(file.name, std::string(std::istreambuf_iterator<char>(in), {}));
    }
    return file.zone;
  }

  std::vector<ZonePtr> List() {
    std::vector<ZonePtr> zones;
    for (const auto& [name, file] : files_) {
      if (ZonePtr zone = Find(name)) zones.push_back(std::move(zone));
    }
    return zones;
  }

 private:
  struct File {
    std::string name{};
    ZonePtr zone{};
  };
  std::unordered_map<std::string, File> files_;  // by the name in lower case
  std::mutex mutex_;
};

ZoneFiles& SystemZoneFiles() {
  static ZoneFiles files;
  return files;
}

}  // namespace

const ZonePtr& Utc() {
  static const ZonePtr kUtc = Zone::Utc();
  return kUtc;
}

ZonePtr FindZone(std::string_view name) {
  if (text::EqualsIgnoreCase(name, "UTC")) return Utc();
  if (name.size() > kLongestZoneName) return nullptr;
  const ZonePtr zone = SystemZoneFiles().Find(name);
  return zone ? zone : Zone::FromPosix(name);
}

std::vector<ZonePtr> ListZones() { return SystemZoneFiles().List(); }

Status UnknownZone(std::string_view name) {
  std::error_code ignored;
  return Refuse(sqlstate::kInvalidParameter, "time zone \"" + std::string(name) + "\" not recognized",
                std::filesystem::exists(kZoneDirectory, ignored) ? "" : "Install the package tzdata on every node.");
}

}  // namespace tusk::sql::times
