// What every verb of `tusk backups` works with. Nothing in it has sent a request yet, so some verbs need no cluster.
#pragma once

#include <algorithm>
#include <memory>
#include <string_view>

#include "cluster/backup/backups_flags.h"
#include "cluster/backup/full/repository.h"
#include "dfs/client/backup_calls.h"

namespace tusk::cluster::backup {

// A restore prepares its files in a directory whose path begins so.
inline constexpr std::string_view kRestoringPrefix = "/.restoring-";
inline constexpr std::chrono::seconds kProgressEvery{10};

struct Context {
  const BackupsFlags& flags;
  const config::Config& config;
  std::shared_ptr<dfs::FileSystem> files;
  dfs::BackupCalls& calls;
  Place place;
  Repository& repository;
  // A segment of the index ends once it has so many files and blocks.
  size_t segment_items = 20'000;

  bool Wants(const std::string& part) const { return flags.parts.empty() || std::ranges::count(flags.parts, part) > 0; }
};

}  // namespace tusk::cluster::backup
