#include "dfs/mount/open_file.h"

#include <glog/logging.h>

#include "common/base/try.h"

namespace tusk::dfs::mount {

std::shared_ptr<FileWriter> Writers::Find(InodeId file) {
  std::lock_guard lock(mutex_);
  const auto found = writers_.find(file);
  return found == writers_.end() ? nullptr : found->second.lock();
}

void Writers::Forget() {
  std::erase_if(writers_, [](const auto& entry) { return entry.second.expired(); });
}

std::shared_ptr<FileWriter> Writers::Join(InodeId file, std::shared_ptr<FileWriter> fresh) {
  std::lock_guard lock(mutex_);
  Forget();
  auto& known = writers_[file];
  if (auto shared = known.lock()) return shared;
  known = fresh;
  return fresh;
}

bool Writers::empty() {
  std::lock_guard lock(mutex_);
  Forget();
  return writers_.empty();
}

void Writers::CloseAll() {
  std::lock_guard lock(mutex_);
  for (const auto& [inode, known] : writers_) {
    const auto writer = known.lock();
    const Status closed = writer ? writer->Close() : OkStatus();
    if (!closed.ok()) LOG(ERROR) << "a file that was being written when the mount ended is not whole: " << closed;
  }
}

std::shared_ptr<OpenFile::Input> OpenFile::input() {
  std::lock_guard lock(mutex_);
  return input_;
}

Status OpenFile::OpenToRead(const Writers& writers, const std::string& path) {
  auto input = std::make_shared<Input>();
  input->cuts = writers.cuts();
  const auto now = std::chrono::steady_clock::now();
  TUSK_ASSIGN(input->stream, fs_->Open(path));
  const InodeId opened = input->stream->file().inode;
  if (writer_ && writer_->file() != opened) return OtherFile(path);
  std::lock_guard lock(mutex_);
  looked_ = now;
  orphaned_ = input_ && input_->stream->file().inode != opened;
  if (!orphaned_) input_ = std::move(input);
  return OkStatus();
}

bool OpenFile::MustLook(Writers& writers, const Input& input, uint64_t end) {
  {
    std::lock_guard lock(mutex_);
    if (orphaned_) return false;
    if (std::chrono::steady_clock::now() - looked_ > kFreshFor) return true;
  }
  return input.cuts != writers.cuts() || (end > input.stream->length() && !writers.empty());
}

Status OpenFile::Look(Writers& writers, const std::string& path, const Input& input) {
  const FileStatus& known = input.stream->file();
  const auto now = std::chrono::steady_clock::now();
  const auto file = fs_->Stat(path);
  const bool gone = file.ok() ? file->inode != known.inode : file.status().code() == Code::kNotFound;
  if (!gone) TUSK_TRY(file.status());
  const auto writer = gone ? nullptr : writers.Find(known.inode);
  const bool same = gone || (!file->under_construction && input.cuts == writers.cuts() &&
                             file->length == input.stream->length() && file->modified_ms == known.modified_ms);
  if (!same) {
    if (writer) TUSK_TRY(writer->Flush());
    return OpenToRead(writers, path);
  }
  std::lock_guard lock(mutex_);
  looked_ = now;
  orphaned_ = gone;
  return OkStatus();
}

Result<size_t> OpenFile::Read(Writers& writers, const std::string& path, uint64_t offset, std::span<std::byte> out) {
  if (const auto known = input(); !known) {
    if (writer_) TUSK_TRY(writer_->Flush());
    TUSK_TRY(OpenToRead(writers, path));
  } else if (MustLook(writers, *known, offset + out.size())) {
    TUSK_TRY(Look(writers, path, *known));
  }
  // Even if this request did not have to look, that may be because a concurrent one has just opened the file again.
  const auto current = input();
  return ReadFrom(*current, offset, out);
}

uint64_t OpenFile::NoteRequest(Input& input, uint64_t offset, size_t size) {
  std::lock_guard lock(mutex_);
  if (offset != input.run_end) input.run_begin = offset;
  input.run_end = offset + size;
  return offset - input.run_begin;
}

// The kernel sends the next request of its read-ahead before the last one is answered, so a request that continues another waits
// for the stream. Any other request must not wait, and has a connection of its own.
Result<size_t> OpenFile::ReadFrom(Input& input, uint64_t offset, std::span<std::byte> out) {
  InputStream& stream = *input.stream;
  const uint64_t run = NoteRequest(input, offset, out.size());
  auto streaming = run > 0 ? std::unique_lock(input.streaming) : std::unique_lock(input.streaming, std::try_to_lock);
  if (streaming && run >= kStreamAgainAfterBytes && stream.position() != offset && offset < stream.length())
    TUSK_TRY(stream.Seek(offset));
  if (!streaming || stream.position() != offset) {
    if (streaming) streaming.unlock();
    return stream.ReadAt(offset, out);
  }
  size_t done = 0;
  while (done < out.size()) {
    TUSK_ASSIGN(const size_t count, stream.Read(out.subspan(done)));
    if (count == 0) break;
    done += count;
  }
  return done;
}

Status OpenFile::Write(const std::string& path, uint64_t offset, std::span<const std::byte> bytes) {
  if (!writer_) return Status(Code::kPermissionDenied, path + " is open for reading only");
  return writer_->Write(path, append_ ? std::nullopt : std::optional(offset), bytes);
}

std::optional<FileStatus> OpenFile::TakeCreated() {
  std::lock_guard lock(mutex_);
  return std::exchange(created_, std::nullopt);
}

}  // namespace tusk::dfs::mount
