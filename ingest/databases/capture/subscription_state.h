// What a subscription has committed: its position at the source, and the tables that are as of that position.
//
// The state is the file state-N in the subscription's directory. A commit renames it away and gives the next one its name, in the
// same step that adds the tables' log entries. So a job whose state is no longer the newest cannot commit.
// Errors: those of the file system; kCorruption. Thread: any.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <optional>
#include "dfs/client/file_system.h"
#include "ingest/databases/capture/change_source.h"

namespace tusk::databases::capture {

// No source has these revisions, so a table with one of them is copied as soon as it is listed.
inline constexpr const char *kRevisionOfMissingTable = "missing", *kRevisionOfPostponedCopy = "postponed";

struct TableState {
  // It has no columns until the table has been copied.
  SourceTable table{};
  // These are as of the last attempt to copy the table. It is copied again when one of them changes.
  std::string revision{};
  std::set<std::string> text_columns{};
  // If it is not empty, the table has stopped.
  std::string error{};
  int64_t copied_rows = 0;
  // If the copy is an archive, this is the identity of the source's table. No new copy replaces an archive's rows.
  std::string archive_of{};
  // That of the source's table to which the ids of the columns belong. Earlier releases have not stored it.
  std::string identity{};
  // After a rename that the copy has not followed, these are the names that its columns have at the source.
  std::vector<std::string> source_names{};
  // A table that has stopped has all changes up to this time. Earlier releases have not stored it.
  int64_t complete_until_us = 0;
  // These two last until the next copy: a part of the source's log was never read, and the error that a refresh has answered.
  bool has_lost_log = false;
  std::string acknowledged_error{};
  bool has_history_gaps = false;

  bool is_postponed() const { return revision == kRevisionOfPostponedCopy; }
  bool operator==(const TableState&) const = default;
};

struct SubscriptionState {
  // Nothing has been committed while this is 0.
  int64_t batches = 0;
  std::string position{};
  // The number of REFRESH statements that have been obeyed.
  int64_t refreshes = 0;
  // The latest time that the history may have.
  int64_t time_us = 0;
  int64_t changes = 0;
  std::map<TableName, TableState> tables{};
  bool operator==(const SubscriptionState&) const = default;
};

std::string EncodeState(const SubscriptionState& state);
Result<SubscriptionState> DecodeState(const std::string& text);

Result<SubscriptionState> LoadState(dfs::FileSystem& files, const std::string& directory);
// Writes the state that follows the stored one, and returns the renames which commit it. `id` is unique.
Result<std::vector<dfs::RenameStep>> StageState(dfs::FileSystem& files, const std::string& directory,
                                                const SubscriptionState& next, const std::string& id);
// Deletes what commits leave behind. Another job that loses its staged state fails to commit, and does no harm.
// The states that have been current since `kept_since_ms` stay, because a backup of the NameNode may name one.
Status DeleteUnusedStates(dfs::FileSystem& files, const std::string& directory, std::optional<int64_t> kept_since_ms = {});

}  // namespace tusk::databases::capture
