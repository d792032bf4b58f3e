// Reads every byte of a backup, and records in the repository what it has found.
//
// Thread: main.
#pragma once

#include <functional>
#include <string>

#include "cluster/backup/full/context.h"

namespace tusk::cluster::backup {

struct Verification {
  // Files whose bytes are damaged, and the repository's other objects that are.
  uint64_t damaged_files = 0, damaged_objects = 0;
  // Those that a partial backup has never had.
  uint64_t lost_files = 0;
  // It fails in a repository that can only be read.
  Status recorded{};
  bool is_damaged() const { return damaged_files + damaged_objects > 0; }
};

// `report` is told of each finding, with a word for its kind.
Result<Verification> VerifyBackup(const Context& context, const Backup& backup,
                                  const std::function<void(const char* kind, const std::string& name)>& report);

}  // namespace tusk::cluster::backup
