// Reads which rows a version of a table has removed and added.
//
// Source: the Delta transaction log protocol, "Change Data Files".
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sqlgateway/storage/tables/replay.h"

namespace tusk::sql::warehouse {

struct ChangedFile {
  tables::DataFile file{};
  // Whether the version has removed the rows. Otherwise it has added them.
  bool removes = false;
  // A file of the change data feed has rows of both kinds, so it is listed once for each.
  bool is_change_file = false;
};

// Returns the files with removed rows, and then those with added rows. If the version has no change files, a rewritten file has
// all of its old rows removed and all of its new rows added.
std::vector<ChangedFile> ChangeFeedOf(const tables::CommitEntry& commit);

// Returns the metadata with the columns _change_type, _commit_version and _commit_timestamp at its end.
tables::Metadata WithChangeFeedColumns(tables::Metadata metadata);

// Returns a FROM item with those columns for files of the same kind as `file`. `scan` is the name of their rows, which must be
// read with `metadata` as this function leaves it.
std::string RowsOfChangeFeed(const ChangedFile& file, int64_t version, int64_t time_ms, const std::string& scan,
                             tables::Metadata* metadata);

// Returns the condition for the rows of a change file that are removed, or for those that are added.
std::string ChangeFileCondition(bool removes);

}  // namespace tusk::sql::warehouse
