#include "sqlgateway/api/new_rows.h"

#include <algorithm>
#include <tuple>

#include "sqlgateway/storage/tables/conflict.h"

namespace tusk::sql {

bool ChangesRows(const tables::CommitEntry& commit) { return std::ranges::any_of(commit.removed, &tables::Removal::data_change); }

std::vector<tables::DataFile> FilesWithNewRows(const tables::CommitEntry& commit) {
  std::vector<tables::DataFile> files;
  if (ChangesRows(commit)) return files;
  for (const tables::Addition& addition : commit.added) {
    if (addition.data_change) files.push_back(addition.file);
  }
  return files;
}

std::vector<tables::DataFile> OldestFirst(std::vector<tables::DataFile> files) {
  std::ranges::sort(files, {}, [](const tables::DataFile& file) { return std::tie(file.modified_ms, file.path); });
  return files;
}

tables::Metadata WithLaterColumns(tables::Metadata then, const tables::Metadata& now) {
  if (tables::ReadsRowsOf(then, now))
    then.fields.insert(then.fields.end(), now.fields.begin() + std::ssize(then.fields), now.fields.end());
  return then;
}

}  // namespace tusk::sql
