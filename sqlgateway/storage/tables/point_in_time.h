// Which version a table had at a moment, so that a transaction can read any number of tables as of that moment.
//
// A commit belongs to the moment if its log entry, and all entries before it, have times up to then, by the NameNode's clock. Such
// a commit has read only commits that belong to it, too. The entries of a commit get the time of its step (commit.cc), so it
// belongs to the moment in all of its tables or in none.
//
// The entries of other engines keep the time at which they were written, shortly before they are published. So the answer is final
// only when no entry of that age is unpublished.
// Errors: those of the file system. Thread: any.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/tables/read_plan.h"

namespace tusk::sql::tables {

struct VersionAtMoment {
  // It is -1 if the table was created later.
  int64_t version = -1;
  // The time of the latest unpublished entry that belongs to the moment, or 0 if there is none.
  int64_t unpublished_ms = 0;
  bool operator==(const VersionAtMoment&) const = default;
};

// `files` is a listing of the log, in the order of names. If it begins with a commit that is too late, the answer is the version
// before that one.
VersionAtMoment FindVersionAt(const std::vector<LogFile>& files, int64_t moment_ms);

// Returns a moment that has just passed, by the NameNode's clock. It creates and deletes the directory `scratch_path`.
Result<int64_t> TakeMoment(dfs::FileSystem& fs, const std::string& scratch_path);

// Waits up to a few seconds for unpublished entries. `newest` is a version that the table is known to have.
Result<VersionAtMoment> ReadVersionAt(dfs::FileSystem& fs, const std::string& folder, int64_t newest, int64_t moment_ms);

}  // namespace tusk::sql::tables
