#include "sqlgateway/execution/engine/scans/held_file.h"

#include <map>
#include <mutex>
#include <utility>

namespace tusk::sql::engine {
namespace {

struct HeldFiles {
  std::mutex mutex;
  std::map<std::string, std::optional<std::string>> by_url;
};

HeldFiles& AllHeldFiles() {
  static HeldFiles files;
  return files;
}

}  // namespace

HeldFile::HeldFile(std::string url) : url_(std::move(url)) {
  const std::lock_guard lock(AllHeldFiles().mutex);
  AllHeldFiles().by_url.try_emplace(url_);
}

HeldFile::~HeldFile() {
  const std::lock_guard lock(AllHeldFiles().mutex);
  AllHeldFiles().by_url.erase(url_);
}

std::optional<std::string> HeldFile::Take() const {
  const std::lock_guard lock(AllHeldFiles().mutex);
  return std::exchange(AllHeldFiles().by_url.at(url_), std::nullopt);
}

bool HeldFile::IsHeld(const std::string& url) {
  const std::lock_guard lock(AllHeldFiles().mutex);
  return AllHeldFiles().by_url.contains(url);
}

void HeldFile::Put(const std::string& url, std::string bytes) {
  const std::lock_guard lock(AllHeldFiles().mutex);
  const auto found = AllHeldFiles().by_url.find(url);
  if (found != AllHeldFiles().by_url.end()) found->second = std::move(bytes);
}

}  // namespace tusk::sql::engine
