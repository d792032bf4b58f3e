#include "dfs/s3/upload_sweeper.h"

#include <glog/logging.h>

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/client/expiry_time.h"
#include "dfs/protocol/path.h"
#include "dfs/s3/store/uploads.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {

UploadSweeper::UploadSweeper(std::shared_ptr<FileSystem> own_files, BucketPaths paths, std::chrono::milliseconds expiry)
    : files_(std::move(own_files)),
      paths_(std::move(paths)),
      expiry_(expiry),
      thread_([this](const std::stop_token& stop) { Run(stop); }) {}

void UploadSweeper::Run(const std::stop_token& stop) const {
  const auto interval = std::min<std::chrono::milliseconds>(expiry_ / 2, std::chrono::minutes(10));
  std::mutex mutex;
  std::condition_variable_any wake;
  std::unique_lock lock(mutex);
  while (!wake.wait_for(lock, stop, interval, [&] { return stop.stop_requested(); })) {
    for (const auto& [name, path] : paths_.configured()) SweepBucket(name, path);
    const Status swept = SweepRoot(stop);
    if (!swept.ok() && swept.code() != Code::kNotFound)
      LOG(WARNING) << "cannot look for expired uploads in " << paths_.root() << ": " << swept;
  }
}

Status UploadSweeper::SweepRoot(const std::stop_token& stop) const {
  for (std::string after;;) {
    TUSK_ASSIGN(const ListPage page, files_->ListFrom(paths_.root(), after, 0));
    for (const FileStatus& bucket : page.entries) {
      after = PathName(bucket.path);
      if (bucket.children > 0 && IsBucketName(after) && !stop.stop_requested()) SweepBucket(after, bucket.path);
    }
    if (!page.more || stop.stop_requested()) return OkStatus();
  }
}

// Reading the NameNode's clock takes a write, which a young upload does not need.
Result<bool> UploadSweeper::IsExpired(int64_t changed_ms) const {
  const int64_t local_ms = Clock::System().WallMillis();
  if (changed_ms >= local_ms - expiry_.count()) return false;
  TUSK_ASSIGN(const bool has_root, files_->Exists(paths_.root()));
  TUSK_ASSIGN(const int64_t now_ms, ExpiryTime(*files_, has_root ? paths_.root() : "/", local_ms));
  return changed_ms < now_ms - expiry_.count();
}

void UploadSweeper::SweepBucket(const std::string& name, const std::string& path) const {
  const Result<size_t> removed =
      RemoveExpiredUploads(Bucket(*files_, *files_, name, path), [this](int64_t changed_ms) { return IsExpired(changed_ms); });
  if (removed.ok() && *removed > 0) LOG(INFO) << "removed " << *removed << " expired or ended uploads of the bucket " << name;
  if (!removed.ok() && ErrorCodeOf(removed.status()).http_status != 404)
    LOG(WARNING) << "cannot remove the expired uploads of the bucket " << name << ": " << removed.status();
}

}  // namespace tusk::dfs::s3gateway
