// The file system that one tablet's RocksDB sees. Its table files are in the DFS, in the directory of the table and under names
// that never change. All its other files, among them the manifest, are in memory.
//
// Durability: nothing that RocksDB does here changes the tablet. Its state is a checkpoint that the owner commits to the
//             catalog, so an old owner cannot harm it, and a split only has to copy the checkpoint.
// Invariants: no file is deleted from the DFS here; the collector does that once no checkpoint names it.
// Thread:     any.
#pragma once

#include <rocksdb/file_system.h>

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "dfs/client/file_system.h"
#include "tablets/protocol/messages.h"
#include "tablets/store/file_names.h"

namespace tusk::tablets {

// The collector deletes none of these files while the list exists.
using HeldFiles = std::vector<std::shared_ptr<const std::string>>;

class TabletFiles final : public rocksdb::FileSystemWrapper {
 public:
  // The path of the database for RocksDB.
  static constexpr const char* kDatabase = "/tablet";
  // A table file whose name begins with this is in no checkpoint. RocksDB links it to a name of its own when it ingests it.
  static constexpr const char* kStagedPrefix = "staged-";

  TabletFiles(std::shared_ptr<dfs::FileSystem> dfs, std::string table_directory, FileNames& names);

  Status Restore(const wire::Checkpoint& checkpoint);
  // RocksDB must not delete files meanwhile. The result also names files that only running reads still need.
  Result<wire::Checkpoint> Capture(const std::string& manifest_name, uint64_t manifest_bytes, HeldFiles* held);
  // This number grows whenever a table file is finished or given up.
  uint64_t changes() const;
  // Why a table file could not be written, unless another one has been finished since.
  Status write_problem() const;

  const char* Name() const override { return "TabletFiles"; }
  rocksdb::IOStatus NewWritableFile(const std::string& path, const rocksdb::FileOptions& options,
                                    std::unique_ptr<rocksdb::FSWritableFile>* file, rocksdb::IODebugContext* debug) override;
  rocksdb::IOStatus NewRandomAccessFile(const std::string& path, const rocksdb::FileOptions& options,
                                        std::unique_ptr<rocksdb::FSRandomAccessFile>* file,
                                        rocksdb::IODebugContext* debug) override;
  rocksdb::IOStatus GetFileSize(const std::string& path, const rocksdb::IOOptions& options, uint64_t* bytes,
                                rocksdb::IODebugContext* debug) override;
  rocksdb::IOStatus LinkFile(const std::string& path, const std::string& link, const rocksdb::IOOptions& options,
                             rocksdb::IODebugContext* debug) override;
  rocksdb::IOStatus DeleteFile(const std::string& path, const rocksdb::IOOptions& options,
                               rocksdb::IODebugContext* debug) override;

 private:
  struct TableFile {
    std::shared_ptr<const std::string> dfs_name;
    uint64_t bytes = 0;
  };

  class Writer;

  rocksdb::IOStatus NoteWrite(const Status& status);
  rocksdb::IOStatus AddTableFile(const std::string& name, TableFile file);
  std::optional<TableFile> FindTableFile(const std::string& path) const;

  const std::shared_ptr<dfs::FileSystem> dfs_;
  const std::string directory_;
  FileNames& names_;
  mutable std::mutex mutex_;
  // The finished table files, by RocksDB's name for them.
  std::map<std::string, TableFile> table_files_;
  uint64_t changes_ = 0;
  Status write_problem_;
};

}  // namespace tusk::tablets
