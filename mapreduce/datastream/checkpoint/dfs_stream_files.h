// The files of a stream in the DFS.
//
// Thread: as stream_files.h.
#pragma once

#include <memory>
#include <utility>

#include "dfs/client/file_system.h"
#include "mapreduce/datastream/checkpoint/stream_files.h"

namespace tusk::stream {

class DfsStreamFiles final : public StreamFiles {
 public:
  explicit DfsStreamFiles(std::shared_ptr<dfs::FileSystem> files) : files_(std::move(files)) {}
  Result<std::vector<std::string>> Names(const std::string& folder) override;
  Result<std::string> Read(const std::string& path) override;
  Result<size_t> ReadPieces(const std::string& path, const TakePiece& take) override;
  Result<std::string> ReadAt(const std::string& path, uint64_t offset, size_t length) override;
  Result<std::unique_ptr<GrowingFile>> Create(const std::string& path) override;
  Result<uint64_t> TakeOver(const std::string& path) override;
  Result<std::unique_ptr<GrowingFile>> Append(const std::string& path, uint64_t length) override;
  Status Delete(const std::string& path) override;
  Status Join(const std::string& first, const std::vector<std::string>& others) override { return files_->Concat(first, others); }

 private:
  const std::shared_ptr<dfs::FileSystem> files_;
};

}  // namespace tusk::stream
