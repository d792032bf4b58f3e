#include "ingest/databases/export/export_files.h"

#include <algorithm>

#include "common/base/try.h"

namespace tusk::databases {
namespace {

Result<bool> IsTypedFile(dfs::FileSystem& files, const std::string& path) {
  TUSK_ASSIGN(const auto in, files.Open(path));
  std::string head(4, ' '), tail(4, ' ');
  if (in->length() < head.size()) return false;
  TUSK_TRY(in->ReadAt(0, std::as_writable_bytes(std::span(head))).status());
  TUSK_TRY(in->ReadAt(in->length() - tail.size(), std::as_writable_bytes(std::span(tail))).status());
  if (head == "SEQ\x06") return FailedPrecondition(path + " is a SequenceFile, whose records only Sqoop's Java classes can read");
  return head == "Obj\x01" || (head == "PAR1" && tail == head) || (head.starts_with("ORC") && tail.starts_with("ORC"));
}

Status CollectFiles(dfs::FileSystem& files, const std::string& path, bool is_nested, ExportFiles& found) {
  TUSK_ASSIGN(const auto entries, files.List(path));
  if (std::ranges::any_of(entries, [](const dfs::FileStatus& entry) { return entry.path.ends_with("/_delta_log"); })) {
    found.is_typed = true;
    return OkStatus();
  }
  for (const dfs::FileStatus& entry : entries) {
    const char first = entry.path[entry.path.rfind('/') + 1];
    if (entry.path != path && (first == '_' || first == '.')) continue;
    if (entry.under_construction) return FailedPrecondition(entry.path + " is still being written; export it when it is closed");
    if (entry.is_directory) {
      if (entry.path.find('=', entry.path.rfind('/')) == entry.path.npos)
        return FailedPrecondition(entry.path + " is a subdirectory; export each directory by itself");
      TUSK_TRY(CollectFiles(files, entry.path, true, found));
    } else if (entry.length > 0 || !entry.symlink.empty()) {
      TUSK_ASSIGN(const bool is_typed, IsTypedFile(files, entry.path));
      if (!is_typed && is_nested)
        return FailedPrecondition(entry.path +
                                  " is text in a partition; declare an external table, and export that with --hcatalog-table");
      if (!is_typed) found.text_files.push_back(entry.path);
      found.is_typed |= is_typed;
    }
  }
  return OkStatus();
}

}  // namespace

Result<ExportFiles> FindExportFiles(dfs::FileSystem& files, const std::string& path) {
  ExportFiles found;
  TUSK_TRY(CollectFiles(files, path, false, found));
  if (!found.is_typed) return found;
  if (!found.text_files.empty())
    return FailedPrecondition(found.text_files[0] +
                              " is text, but other files are Parquet, Avro or ORC; export each kind by itself");
  if (path.find_first_of("*?[") != path.npos) return FailedPrecondition(path + " would be read as a pattern; rename it");
  return found;
}

}  // namespace tusk::databases
