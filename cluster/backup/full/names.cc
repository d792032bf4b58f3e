// The names of a repository's objects, which repository.h declares.
#include <cstdlib>
#include <ctime>

#include "cluster/backup/full/repository.h"
#include "common/base/time_text.h"

namespace tusk::cluster::backup {
namespace {

constexpr char kIdFormat[] = "%Y%m%d-%H%M%S-";

}  // namespace

std::string IdText(BackupId id) { return TimeText(id, kIdFormat, true) + std::to_string(1000 + id % 1000).substr(1); }

std::optional<BackupId> ParseId(const std::string& text) {
  std::tm fields{};
  const char* const millis = ::strptime(text.c_str(), kIdFormat, &fields);
  if (millis == nullptr) return std::nullopt;
  const BackupId id = ::timegm(&fields) * 1000 + std::strtol(millis, nullptr, 10) % 1000;
  return IdText(id) == text ? std::optional(id) : std::nullopt;
}

std::string ObjectName(BackupId id, std::string_view object) { return IdText(id) + "/" + std::string(object); }

std::string ObjectName(PackId pack, std::string_view suffix) {
  return ObjectName(pack.backup, std::to_string(pack.number).append(suffix));
}

bool IsPackUsable(const ObjectSizes& objects, PackId pack, uint64_t end) {
  const auto found = objects.find(ObjectName(pack));
  return found != objects.end() && found->second >= end && !objects.contains(ObjectName(pack, kDamagedSuffix));
}

}  // namespace tusk::cluster::backup
