// Writes the rows of a source as files in a directory that nobody else uses.
//
// Thread: one.
#pragma once

#include "common/config/config.h"
#include "dfs/client/file_system.h"
#include "ingest/databases/import/source.h"

namespace tusk::databases {

struct WrittenFiles {
  // The rows of the source.
  uint64_t rows = 0;
  std::vector<std::string> paths{};
  // The earlier files whose remaining rows are in the new ones.
  std::vector<std::string> replaced{};
};

struct FileRequest {
  dfs::FileSystem& files;
  std::string directory;
  // With --merge-key, the files of earlier imports.
  std::vector<std::string> earlier;
};

// Returns a name such as part-m-00003.gz.
std::string PartName(const ImportOptions& options, uint64_t number);

// Each split becomes a file.
Result<WrittenFiles> WriteTextFiles(const ImportOptions& options, const Source& source, const FileRequest& request);
// The SQL gateway writes one file of Avro or Parquet.
Result<WrittenFiles> WriteTypedFile(const ImportOptions& options, const Source& source, const FileRequest& request,
                                    const config::Config& config);

}  // namespace tusk::databases
