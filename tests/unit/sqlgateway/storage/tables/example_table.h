// Small tables for tests, and checkpoints that are plain text in the place of Parquet. Thread: values.
#pragma once

#include <string>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::tables {

inline CheckpointFormat TextCheckpoints(dfs::FileSystem& fs) {
  return {.read = [&fs](const std::vector<std::string>& paths) -> Result<std::string> {
            std::string lines;
            for (const std::string& path : paths) {
              TUSK_ASSIGN(const std::string part, dfs::ReadWholeFile(fs, path, UINT64_MAX));
              lines += part;
            }
            return lines;
          },
          .write = [&fs](const std::string& path, const std::string& lines) { return dfs::WriteWholeFile(fs, path, lines, {}); }};
}

inline Metadata TwoColumns() {
  Metadata metadata;
  metadata.id = "6f1e6f0c-0000-4000-8000-000000000001";
  metadata.created_ms = 1;
  metadata.fields = {{.name = "a", .type = "long"}, {.name = "b", .type = "string"}};
  return metadata;
}

inline DataFile File(const std::string& path) {
  return {.path = path, .partition = {}, .size = 10, .modified_ms = 5, .stats = R"({"numRecords":1})"};
}

inline Change Creation(const std::string& folder) {
  return {.folder = folder, .base = nullptr, .added = {}, .removed = {}, .metadata = TwoColumns(), .operation = "CREATE TABLE"};
}

inline Change Appending(const std::string& folder, SnapshotPtr base, const std::string& path) {
  return {.folder = folder, .base = std::move(base), .added = {File(path)}, .removed = {}, .operation = "INSERT"};
}

inline Change Removing(const std::string& folder, SnapshotPtr base, const std::string& path) {
  return {.folder = folder, .base = std::move(base), .added = {}, .removed = {path}, .operation = "DELETE"};
}

inline std::vector<std::string> Paths(const Snapshot& snapshot) {
  std::vector<std::string> paths;
  for (const DataFile& file : snapshot.files) paths.push_back(file.path);
  return paths;
}

}  // namespace tusk::sql::tables
