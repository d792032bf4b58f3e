// The command line of `tusk backups`. The program tusk_backups does the work (full/command.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tusk::cluster::backup {

struct BackupsFlags {
  std::string verb, repository, backup;
  // "files", "coordinator" and "scheduler"; none stands for all.
  std::vector<std::string> parts;
  bool is_full = false, is_local = false, is_job = false, json = false;
  bool is_new_cluster = false, is_trial = false, is_forced = false, verifies = false;
  uint32_t maps = 20, keep = 1;
  std::string queue, older_than, path, table, to, key_file, token_file, ca_file;
};

// Returns the exit code if there is nothing more to do.
std::optional<int> ParseBackupsFlags(const std::vector<std::string>& arguments, BackupsFlags* flags);

}  // namespace tusk::cluster::backup
