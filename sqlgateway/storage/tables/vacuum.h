// Deletes data files that no version of a table needs any more. Thread: any; no state of its own.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::tables {

struct VacuumOptions {
  // How long a file stays that is not in the table, for statements that still read it and for writers that have not committed it yet. Nothing: the table's
  // delta.deletedFileRetentionDuration, or 7 days.
  std::optional<int64_t> kept_ms{};
  bool dry_run = false;
  // Also data files that the log does not know and that Tusk has not written. Only a user's own VACUUM may ask for that.
  bool deletes_foreign_files = false;
  std::optional<int64_t> now_ms{};  // by this machine's clock; nothing: that clock is read
};
struct Vacuumed {
  std::vector<std::string> paths;  // deleted, or those that would be
  uint64_t bytes = 0;
};

// Versions from before that time can then no longer be read. A file that the log never named stays for at least 7 days.
// Errors: kInvalidArgument: the time is longer than the table remembers what it removed, or the table's setting is not understood;
//         kFailedPrecondition: a live file is missing; kAborted: the table was altered meanwhile. Nothing is deleted then.
Result<Vacuumed> Vacuum(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format,
                        const VacuumOptions& options);

}  // namespace tusk::sql::tables
