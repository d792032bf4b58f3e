#include "dfs/mount/file_writer.h"

#include <algorithm>
#include <chrono>
#include <vector>

#include "common/base/try.h"

namespace tusk::dfs::mount {
namespace {

Status BeforeTheEnd(const std::string& path, uint64_t offset, uint64_t end) {
  return Status(Code::kUnimplemented, "cannot write at byte " + std::to_string(offset) + " of " + path + ", which has " +
                                          std::to_string(end) + ": files are written at their end only");
}

}  // namespace

Status OtherFile(const std::string& path) {
  return Status(Code::kAborted, path + " is another file now than when it was opened; open it again");
}

FileWriter::FileWriter(std::shared_ptr<FileSystem> fs, InodeId file, std::unique_ptr<OutputStream> out)
    : fs_(std::move(fs)), file_(file), out_(std::move(out)) {
  if (out_) length_ = static_cast<int64_t>(out_->position());
}

std::optional<uint64_t> FileWriter::length() const {
  const int64_t length = length_.load();
  return length == kClosed ? std::nullopt : std::optional<uint64_t>(length);
}

Status FileWriter::Write(const std::string& path, std::optional<uint64_t> offset, std::span<const std::byte> bytes) {
  std::lock_guard lock(mutex_);
  if (!out_) TUSK_TRY(Open(path, offset));
  const uint64_t end = out_->position();
  if (offset.value_or(end) < end) {
    return BeforeTheEnd(path, *offset, end);
  }
  written_ = true;
  if (offset) TUSK_TRY(WriteZeros(*offset - end));
  const Status written = out_->Write(bytes);
  length_ = static_cast<int64_t>(out_->position());
  written_at_ns_ = std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
  return written;
}

Status FileWriter::Open(const std::string& path, std::optional<uint64_t> offset) {
  if (offset) {  // refused before the file is opened for nothing
    TUSK_ASSIGN(const FileStatus file, fs_->Stat(path));
    if (*offset < file.length) {
      return BeforeTheEnd(path, *offset, file.length);
    }
  }
  TUSK_ASSIGN(auto out, fs_->Append(path));
  if (out->file().inode != file_) {
    TUSK_TRY(out->Close());
    return OtherFile(path);
  }
  out_ = std::move(out);
  written_ = false;
  length_ = static_cast<int64_t>(out_->position());
  return OkStatus();
}

Status FileWriter::WriteZeros(uint64_t count) {
  if (count > kMaxZeros) {
    return Status(Code::kResourceExhausted, "cannot leave out " + std::to_string(count) +
                                                " bytes: a hole is stored as zeros, at most " + std::to_string(kMaxZeros) +
                                                " at a time");
  }
  static const std::vector<std::byte> kZeros(1 << 20);
  for (; count > 0; count -= std::min<uint64_t>(count, kZeros.size())) {
    TUSK_TRY(out_->Write(std::span(kZeros).first(std::min<uint64_t>(count, kZeros.size()))));
  }
  length_ = static_cast<int64_t>(out_->position());
  return OkStatus();
}

Status FileWriter::Truncate(const std::string& path, uint64_t length) {
  std::lock_guard lock(mutex_);
  uint64_t end = 0;
  if (out_) {
    end = out_->position();
  } else {
    TUSK_ASSIGN(const FileStatus file, fs_->Stat(path));
    end = file.length;
  }
  if (length == end) return OkStatus();
  if (length < end) {
    TUSK_TRY(CloseNow());
    return fs_->Truncate(path, length);
  }
  if (!out_) TUSK_TRY(Open(path, end));
  written_ = true;
  TUSK_TRY(WriteZeros(length - out_->position()));
  return CloseNow();
}

Status FileWriter::Flush() {
  std::lock_guard lock(mutex_);
  return out_ ? out_->Flush() : OkStatus();
}

Status FileWriter::Sync() {
  std::lock_guard lock(mutex_);
  return out_ ? out_->Sync() : OkStatus();
}

Status FileWriter::Close() {
  std::lock_guard lock(mutex_);
  return CloseNow();
}

Status FileWriter::Settle() {
  std::lock_guard lock(mutex_);
  return written_ ? CloseNow() : OkStatus();
}

Status FileWriter::CloseNow() {
  if (!out_) return OkStatus();
  Status closed = out_->Close();
  out_.reset();
  written_ = false;
  written_at_ns_ = 0;
  length_ = kClosed;
  return closed;
}

}  // namespace tusk::dfs::mount
