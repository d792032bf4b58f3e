// The parts of a backup, one for each kind of master, and what `tusk backup` and `tusk restore` do with each.
//
// Thread: any; the functions block.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "common/config/config.h"
#include "common/metadata/directory.h"

namespace tusk::cluster::backup {

// The names of all files of a part begin with the role's name and a dot.
struct Part {
  metadata::Role role;
  const char* file;
  // Writes `path`, and further files of the part next to it.
  Status (*back_up)(const config::Config& config, const std::string& path);
  Result<std::string> (*describe)(const std::string& path);
  Status (*restore)(const std::string& path, const metadata::SmallFiles& small_files, const std::string& directory,
                    int64_t now_ms);
  // Returns the configured directory, which may be empty.
  std::string (*directory)(const config::Config& config);
  // Returns where daemons of this kind listen, separated by commas.
  std::string (*addresses)(const config::Config& config);
};

// Returns the named parts in the order in which they are backed up, or all for no name. kInvalidArgument: a name is unknown.
Result<std::vector<const Part*>> SelectParts(const std::vector<std::string>& names);

}  // namespace tusk::cluster::backup
