#include "mapreduce/datastream/checkpoint/dfs_stream_files.h"

#include <algorithm>
#include <chrono>
#include <cstring>
#include <thread>

#include "common/base/try.h"

namespace tusk::stream {
namespace {

constexpr size_t kPieceBytes = 512 << 10;  // still in the processor's cache when it is taken
constexpr std::chrono::milliseconds kAskAgain{5};
constexpr std::chrono::seconds kRecoveryPatience{30};

class DfsGrowingFile final : public GrowingFile {
 public:
  explicit DfsGrowingFile(std::unique_ptr<dfs::OutputStream> out) : out_(std::move(out)) {}
  Status Append(std::string_view bytes) override { return out_->Write(bytes); }
  Status Flush() override { return out_->Flush(); }
  Status Sync() override { return out_->Sync(); }
  Status Close() override { return out_->Close(); }

 private:
  const std::unique_ptr<dfs::OutputStream> out_;
};

}  // namespace

Result<std::vector<std::string>> DfsStreamFiles::Names(const std::string& folder) {
  const auto files = files_->List(folder);
  std::vector<std::string> names;
  if (files.status().code() == Code::kNotFound) return names;
  TUSK_TRY(files.status());
  for (const dfs::FileStatus& file : *files) names.push_back(file.path.substr(file.path.rfind('/') + 1));
  return names;
}

Result<std::string> DfsStreamFiles::Read(const std::string& path) { return dfs::ReadWholeFile(*files_, path, UINT64_MAX); }

Result<size_t> DfsStreamFiles::ReadPieces(const std::string& path, const TakePiece& take) {
  TUSK_ASSIGN(const auto in, files_->Open(path));
  std::string piece(std::clamp<uint64_t>(in->length(), 1, kPieceBytes), '\0');
  size_t held = 0;
  while (true) {
    if (held == piece.size()) piece.resize(2 * held);
    TUSK_ASSIGN(const size_t count, in->Read(std::as_writable_bytes(std::span(piece).subspan(held))));
    if (count == 0) return held;
    held += count;
    TUSK_ASSIGN(const size_t used, take({piece.data(), held}));
    if (used == kEnough) return size_t{0};
    held -= used;
    std::memmove(piece.data(), piece.data() + used, held);
  }
}

Result<std::string> DfsStreamFiles::ReadAt(const std::string& path, uint64_t offset, size_t length) {
  TUSK_ASSIGN(const auto in, files_->Open(path));
  if (offset >= in->length()) return std::string();
  std::string bytes(length, '\0');
  TUSK_ASSIGN(const size_t count, in->ReadAt(offset, std::as_writable_bytes(std::span(bytes))));
  bytes.resize(count);
  return bytes;
}

Result<std::unique_ptr<GrowingFile>> DfsStreamFiles::Create(const std::string& path) {
  auto out = files_->Create(path, {.bytes_follow = true});
  // One that is being written is there, too.
  if (out.status().code() == Code::kLeaseConflict) return AlreadyExists(out.status().message());
  TUSK_TRY(out.status());
  return std::unique_ptr<GrowingFile>(std::make_unique<DfsGrowingFile>(std::move(*out)));
}

Result<uint64_t> DfsStreamFiles::TakeOver(const std::string& path) {
  const auto until = std::chrono::steady_clock::now() + kRecoveryPatience;
  while (true) {
    TUSK_ASSIGN(const bool closed, files_->RecoverLease(path));
    if (closed) break;
    if (std::chrono::steady_clock::now() > until)
      return Unavailable("the last block of " + path + " is not recovered after " + std::to_string(kRecoveryPatience.count()) +
                         " s; is a DataNode missing?");
    std::this_thread::sleep_for(kAskAgain);
  }
  TUSK_ASSIGN(const dfs::FileStatus file, files_->Stat(path));
  return file.length;
}

Result<std::unique_ptr<GrowingFile>> DfsStreamFiles::Append(const std::string& path, uint64_t length) {
  TUSK_ASSIGN(auto out, files_->Append(path));
  // From here on nobody else writes.
  TUSK_ASSIGN(const dfs::FileStatus file, files_->Stat(path));
  if (file.length != length) {
    return Status(Code::kStaleEpoch, path + " had " + std::to_string(length) + " bytes and has " + std::to_string(file.length) +
                                         " now: another driver of the stream has written it");
  }
  return std::unique_ptr<GrowingFile>(std::make_unique<DfsGrowingFile>(std::move(out)));
}

Status DfsStreamFiles::Delete(const std::string& path) {
  const Status deleted = files_->Delete(path, false, dfs::Trash::kSkip).status();
  return deleted.code() == Code::kNotFound ? OkStatus() : deleted;
}

}  // namespace tusk::stream
