#include "sqlgateway/execution/engine/scans/copy_stream.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::engine {
namespace {

using duckdb::FileHandle;
using duckdb::FileOpener;
using duckdb::optional_ptr;
using duckdb::string;

// Nobody knows how much will come. DuckDB gives a file as many threads as its size is worth, so it is told of much.
constexpr int64_t kToldBytes = int64_t{1} << 30;

class StreamHandle final : public FileHandle {
 public:
  StreamHandle(duckdb::FileSystem& fs, duckdb::FileOpenFlags how, std::function<string()> source)
      : FileHandle(fs, string(kStream), how), next_(std::move(source)) {}
  void Close() override {}

  int64_t Read(char* out, size_t count) {
    if (used_ == bytes_.size() && !ended_) {
      bytes_ = next_();
      used_ = 0;
      ended_ = bytes_.empty();
    }
    const size_t got = std::min(count, bytes_.size() - used_);
    std::memcpy(out, bytes_.data() + used_, got);
    used_ += got;
    return static_cast<int64_t>(got);
  }

 private:
  const std::function<string()> next_;
  string bytes_;
  size_t used_ = 0;
  bool ended_ = false;
};

class CopyStream final : public duckdb::FileSystem {
 public:
  explicit CopyStream(std::shared_ptr<const StreamSource> source) : source_(std::move(source)) {}

  string GetName() const override { return "TuskCopyStream"; }
  bool CanHandleFile(const string& path) override { return path == kStream; }
  bool CanSeek() override { return false; }
  bool IsPipe(const string&, optional_ptr<FileOpener>) override { return true; }
  bool OnDiskFile(FileHandle&) override { return false; }
  duckdb::vector<duckdb::OpenFileInfo> Glob(const string& path, FileOpener*) override { return {duckdb::OpenFileInfo(path)}; }

  duckdb::unique_ptr<FileHandle> OpenFile(const string&, duckdb::FileOpenFlags flags, optional_ptr<FileOpener>) override {
    return duckdb::make_uniq<StreamHandle>(*this, flags, source_->next);
  }
  int64_t Read(FileHandle& handle, void* buffer, int64_t count) override {
    return handle.Cast<StreamHandle>().Read(static_cast<char*>(buffer), static_cast<size_t>(count));
  }
  int64_t GetFileSize(FileHandle&) override { return kToldBytes; }
  duckdb::timestamp_t GetLastModifiedTime(FileHandle&) override { return {}; }
  duckdb::FileType GetFileType(FileHandle&) override { return duckdb::FileType::FILE_TYPE_REGULAR; }

 private:
  const std::shared_ptr<const StreamSource> source_;
};

}  // namespace

duckdb::unique_ptr<duckdb::FileSystem> MakeCopyStream(std::shared_ptr<const StreamSource> source) {
  return duckdb::make_uniq<CopyStream>(std::move(source));
}

}  // namespace tusk::sql::engine
