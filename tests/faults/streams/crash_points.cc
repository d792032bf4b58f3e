#include "tests/faults/streams/crash_points.h"

#include "common/base/try.h"

namespace tusk::stream {
namespace {

class LogWithCrashPoints final : public GrowingFile {
 public:
  LogWithCrashPoints(std::unique_ptr<GrowingFile> file, CrashPoints* points) : file_(std::move(file)), points_(*points) {}
  Status Append(std::string_view bytes) override {
    // What is written before a batch has records is no commit.
    commits_ = points_.has_records();
    if (!commits_) return file_->Append(bytes);
    points_.Reach("made");
    const size_t half = points_.Is("half") ? bytes.size() / 2 : 0;
    if (half > 0) {
      TUSK_TRY(file_->Append(bytes.substr(0, half)));
      TUSK_TRY(file_->Flush());
      points_.Reach("half");
    }
    TUSK_TRY(file_->Append(bytes.substr(half)));
    points_.Reach("written");
    return OkStatus();
  }
  Status Flush() override { return file_->Flush(); }
  Status Sync() override {
    TUSK_TRY(file_->Sync());
    if (commits_) points_.Reach("committed");
    return OkStatus();
  }
  Status Close() override { return file_->Close(); }

 private:
  const std::unique_ptr<GrowingFile> file_;
  CrashPoints& points_;
  bool commits_ = false;
};

}  // namespace

void CrashPoints::BeginBatch() {
  records_ = 0;
  Reach("before");
}

void CrashPoints::TakeRecord() {
  if (++records_ == 1) Reach("begun");
  if (records_ == middle_) Reach("middle");
}

Result<std::unique_ptr<GrowingFile>> FilesWithCrashPoints::Create(const std::string& path) {
  const bool is_log = path.find("/log/") != path.npos;
  // A driver begins its first log before there are records.
  if (is_log && points_.has_records()) points_.Reach("snapshot");
  TUSK_ASSIGN(auto file, files_.Create(path));
  if (!is_log) return file;
  return std::unique_ptr<GrowingFile>(std::make_unique<LogWithCrashPoints>(std::move(file), &points_));
}

Status FilesWithCrashPoints::Delete(const std::string& path) {
  if (path.find("/log/") != path.npos && points_.has_records()) points_.Reach("turned");
  return files_.Delete(path);
}

}  // namespace tusk::stream
