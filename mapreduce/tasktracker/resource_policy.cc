#include "mapreduce/tasktracker/resource_policy.h"

#include <algorithm>
#include <cerrno>
#include <cmath>
#include <filesystem>

#include "common/base/units.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "mapreduce/tasktracker/sandbox_policy.h"

namespace tusk::mr::tasktracker {
namespace {

constexpr double kGrowthWindowSeconds = 60;
constexpr size_t kMaxTaskDirectories = 256;

}  // namespace

Result<std::vector<std::string>> ParseTaskDirectories(std::string_view list) {
  std::vector<std::string> directories;
  for (const std::string_view part : text::Split(list, ',')) {
    std::string path = std::filesystem::path(text::Trim(part)).lexically_normal();
    if (path.size() > 1 && path.ends_with('/')) path.pop_back();
    if (path.empty()) continue;
    if (!path.starts_with('/')) {
      return InvalidArgument("mapreduce.tasktracker_dir must be an absolute path, not \"" + path +
                             "\"; name a directory on each disk, separated by commas");
    }
    for (const std::string& other : directories) {
      if (!IsPathWithin(path, other) && !IsPathWithin(other, path)) continue;
      return InvalidArgument("mapreduce.tasktracker_dir names " + other + " and " + path + ", which overlap; remove one");
    }
    directories.push_back(std::move(path));
    if (directories.size() > kMaxTaskDirectories)
      return InvalidArgument("mapreduce.tasktracker_dir has more than 256 directories");
  }
  if (!directories.empty()) return directories;
  return InvalidArgument("mapreduce.tasktracker_dir is not set; name a directory for this TaskTracker's job files");
}

bool IsDiskFailure(int error) {
  constexpr int kFailures[] = {EIO, EROFS, ENOENT, ENOTDIR, EACCES, EPERM, ENODEV, ENXIO, EUCLEAN, ESTALE, ENOTCONN};
  return std::ranges::count(kFailures, error) > 0;
}

uint64_t DiskReserve(uint64_t configured, uint64_t capacity) {
  return configured != 0 ? configured : std::min(capacity / 100, kGiB);
}

uint64_t MemoryReserve(uint64_t total) { return std::clamp(total / 20, 32 * kMiB, 256 * kMiB); }

std::optional<size_t> DiskRotation::Next(std::span<const uint64_t> room) {
  credit_.resize(room.size());
  double total = 0;
  for (const uint64_t bytes : room) total += static_cast<double>(bytes);
  std::optional<size_t> next;
  for (size_t disk = 0; disk < room.size(); ++disk) {
    if (room[disk] == 0) continue;
    credit_[disk] += static_cast<double>(room[disk]) / total;
    if (!next || credit_[disk] > credit_[*next]) next = disk;
  }
  if (next) credit_[*next] -= 1;
  return next;
}

void GrowthMeter::Sample(TimePoint now, const std::map<AttemptId, uint64_t>& bytes) {
  const double kept = std::exp(-std::chrono::duration<double>(now - sampled_).count() / kGrowthWindowSeconds);
  sampled_ = now;
  std::erase_if(levels_, [&bytes](const auto& level) { return !bytes.contains(level.first); });
  for (const auto& [attempt, used] : bytes) {
    Level& level = levels_[attempt];
    level.usual = std::min(static_cast<double>(used), kept * level.usual + (1 - kept) * static_cast<double>(level.bytes));
    level.bytes = used;
  }
}

std::optional<GrowthMeter::Grower> GrowthMeter::FindGrower(uint64_t least_growth) const {
  std::optional<Grower> most;
  for (const auto& [attempt, level] : levels_) {
    const uint64_t growth = level.bytes - std::min(level.bytes, static_cast<uint64_t>(level.usual));
    if (growth >= least_growth && (!most || growth > most->growth)) most = Grower{attempt, level.bytes, growth};
  }
  return most;
}

}  // namespace tusk::mr::tasktracker
