#include "mapreduce/io/local_stream.h"

#include "common/base/try.h"
#include "common/storage/check_close.h"

namespace tusk::mr {
namespace {

dfs::FileStatus LocalStatus(const std::string& path, uint64_t length) {
  dfs::FileStatus status;
  status.path = path;
  status.length = length;
  return status;
}

class LocalOutput final : public dfs::OutputStream {
 public:
  explicit LocalOutput(std::unique_ptr<storage::File> file) : file_(std::move(file)), status_(LocalStatus(file_->path(), 0)) {}
  Status Write(std::span<const std::byte> data) override {
    TUSK_TRY(file_->WriteAt(position_, data));
    position_ += data.size();
    return OkStatus();
  }
  Status Flush() override { return OkStatus(); }
  Status Sync() override { return file_->Sync(); }
  Status Close() override { return storage::CheckClose(*file_); }
  uint64_t position() const override { return position_; }
  const dfs::FileStatus& file() const override { return status_; }

 private:
  const std::unique_ptr<storage::File> file_;
  const dfs::FileStatus status_;
  uint64_t position_ = 0;
};

class LocalInput final : public dfs::InputStream {
 public:
  LocalInput(std::unique_ptr<storage::File> file, uint64_t length)
      : file_(std::move(file)), status_(LocalStatus(file_->path(), length)) {}
  Result<size_t> Read(std::span<std::byte> out) override {
    TUSK_ASSIGN(const size_t read, file_->ReadAt(position_, out));
    position_ += read;
    return read;
  }
  Result<size_t> ReadAt(uint64_t offset, std::span<std::byte> out) override { return file_->ReadAt(offset, out); }
  Status Seek(uint64_t offset) override {
    position_ = offset;
    return OkStatus();
  }
  uint64_t position() const override { return position_; }
  uint64_t length() const override { return status_.length; }
  const dfs::FileStatus& file() const override { return status_; }

 private:
  const std::unique_ptr<storage::File> file_;
  const dfs::FileStatus status_;
  uint64_t position_ = 0;
};

}  // namespace

Result<std::unique_ptr<dfs::OutputStream>> CreateLocal(storage::Disk& disk, const std::string& path) {
  TUSK_ASSIGN(auto file, disk.Open(path, storage::OpenMode::kTruncate));
  return std::unique_ptr<dfs::OutputStream>(std::make_unique<LocalOutput>(std::move(file)));
}

Result<std::unique_ptr<dfs::InputStream>> OpenLocal(storage::Disk& disk, const std::string& path) {
  TUSK_ASSIGN(auto file, disk.Open(path, storage::OpenMode::kRead));
  TUSK_ASSIGN(const uint64_t length, file->Size());
  return std::unique_ptr<dfs::InputStream>(std::make_unique<LocalInput>(std::move(file), length));
}

}  // namespace tusk::mr
