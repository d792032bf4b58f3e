// Removes expired multipart uploads from all buckets, from time to time. Several gateways may do so at once.
//
// An upload has expired only if it has by the clocks of both this machine and the NameNode.
//
// Thread: its own, which the destructor ends after the current bucket.
#pragma once

#include <chrono>
#include <memory>
#include <stop_token>
#include <thread>

#include "dfs/client/file_system.h"
#include "dfs/s3/store/names.h"

namespace tusk::dfs::s3gateway {

class UploadSweeper {
 public:
  UploadSweeper(std::shared_ptr<FileSystem> own_files, BucketPaths paths, std::chrono::milliseconds expiry);

 private:
  void Run(const std::stop_token& stop) const;
  Status SweepRoot(const std::stop_token& stop) const;
  void SweepBucket(const std::string& name, const std::string& path) const;
  Result<bool> IsExpired(int64_t changed_ms) const;

  const std::shared_ptr<FileSystem> files_;
  const BucketPaths paths_;
  const std::chrono::milliseconds expiry_;
  std::jthread thread_;
};

}  // namespace tusk::dfs::s3gateway
