#include "sqlgateway/execution/warehouse/rows/change_feed.h"

#include "sqlgateway/execution/warehouse/files/data_files.h"

namespace tusk::sql::warehouse {

std::vector<ChangedFile> ChangeFeedOf(const tables::CommitEntry& commit) {
  std::vector<ChangedFile> files;
  for (const bool removes : {true, false}) {
    for (const tables::ChangeFile& change : commit.change_files) files.push_back({change.file, removes, true});
  }
  if (!files.empty()) return files;
  for (const tables::Removal& removal : commit.removed) {
    if (removal.data_change) files.push_back({removal.file, true});
  }
  for (const tables::Addition& addition : commit.added) {
    if (addition.data_change) files.push_back({addition.file});
  }
  return files;
}

tables::Metadata WithChangeFeedColumns(tables::Metadata metadata) {
  metadata.fields.push_back({kChangeTypeColumn, "string"});
  metadata.fields.push_back({"_commit_version", "long"});
  metadata.fields.push_back({"_commit_timestamp", "timestamp"});
  return metadata;
}

std::string ChangeFileCondition(bool removes) {
  return std::string(kChangeTypeColumn) + (removes ? " IN" : " NOT IN") + " ('delete', 'update_preimage')";
}

std::string RowsOfChangeFeed(const ChangedFile& file, int64_t version, int64_t time_ms, const std::string& scan,
                             tables::Metadata* metadata) {
  const std::string select = "(SELECT *, CAST(" + std::to_string(version) + " AS BIGINT) AS _commit_version, epoch_ms(CAST(" +
                             std::to_string(time_ms) + " AS BIGINT)) AS _commit_timestamp";
  if (!file.is_change_file)
    return select + (file.removes ? ", 'delete' AS " : ", 'insert' AS ") + kChangeTypeColumn + " FROM " + scan + ")";
  metadata->fields.push_back({kChangeTypeColumn, "string"});
  return select + " FROM " + scan + " WHERE " + ChangeFileCondition(file.removes) + ")";
}

}  // namespace tusk::sql::warehouse
