// A sequence keeps its position, and a table its passwords, in a directory beside the schemas. VACUUM deletes those that no
// definition names, so definitions that come back from a backup may need them back, too.
//
// Thread: main.
#pragma once

#include <string>
#include <vector>

#include "cluster/backup/full/context.h"

namespace tusk::cluster::backup {

// `restored` is a schema's directory or one definition. A directory that still exists is newer than the backup, and stays.
// Returns the paths in the backup of the files whose bytes it lacks.
Result<std::vector<std::string>> RestoreSideFolders(const Context& context, BackupId id, const Index& index,
                                                    const std::string& warehouse, const std::string& restored);

}  // namespace tusk::cluster::backup
