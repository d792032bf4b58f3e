// create, open, read, write, truncate, flush, fsync and release.
#include <fcntl.h>

#include "common/base/try.h"
#include "dfs/mount/mount.h"

namespace tusk::dfs::mount {
namespace {

OpenFile& FileOf(const fuse_file_info* info) { return *reinterpret_cast<OpenFile*>(info->fh); }

constexpr uint8_t kRead = 4, kWrite = 2;  // of FileSystem::CheckAccess

void Give(fuse_file_info* info, std::unique_ptr<OpenFile> file) {
  // The pages of a shared mapping would be written back in the middle of the file, when no call is left that could report the
  // refusal. Only a descriptor for both reading and writing can have such a mapping, and with direct_io, mmap itself fails.
  if ((info->flags & O_ACCMODE) == O_RDWR) info->direct_io = 1;
  info->fh = reinterpret_cast<uint64_t>(file.release());
}

std::shared_ptr<FileWriter> WriterOf(Mount& mount, const std::shared_ptr<FileSystem>& fs, InodeId file) {
  return mount.writers.Join(file, std::make_shared<FileWriter>(fs, file, nullptr));
}

Status Cut(Mount& mount, FileWriter& writer, const std::string& path, uint64_t length) {
  Status done = writer.Truncate(path, length);
  mount.writers.NoteCut();
  return done;
}

Status Open(Mount& mount, const std::shared_ptr<FileSystem>& fs, const std::string& path, fuse_file_info* info) {
  const int access = info->flags & O_ACCMODE;
  if (access == O_RDONLY) {
    auto file = std::make_unique<OpenFile>(fs, nullptr, false);
    TUSK_TRY(file->OpenToRead(mount.writers, path));
    Give(info, std::move(file));
    return OkStatus();
  }
  TUSK_TRY(fs->CheckAccess(path, access == O_RDWR ? kRead | kWrite : kWrite));
  TUSK_ASSIGN(const FileStatus status, fs->Stat(path));
  if (status.is_directory) return Status(Code::kIsADirectory, path + " is a directory");
  auto writer = WriterOf(mount, fs, status.inode);
  if ((info->flags & O_TRUNC) != 0) TUSK_TRY(Cut(mount, *writer, path, 0));
  Give(info, std::make_unique<OpenFile>(fs, std::move(writer), (info->flags & O_APPEND) != 0));
  return OkStatus();
}

int OpenExisting(const char* path, fuse_file_info* info) {
  return Do("open", path, [&](Mount& mount, const auto& fs) { return Open(mount, fs, path, info); });
}

int CreateFile(const char* path, mode_t mode, fuse_file_info* info) {
  return Do("create", path, [&](Mount& mount, const auto& fs) -> Status {
    auto out = fs->Create(path, {.create_parents = false, .mode = ModeOf(mode)});
    if (out.status().code() == Code::kAlreadyExists && (info->flags & O_EXCL) == 0) return Open(mount, fs, path, info);
    TUSK_TRY(out.status());
    TUSK_ASSIGN(FileStatus created, fs->Stat(path));
    auto writer = mount.writers.Join(created.inode, std::make_shared<FileWriter>(fs, created.inode, std::move(*out)));
    auto file = std::make_unique<OpenFile>(fs, std::move(writer), (info->flags & O_APPEND) != 0);
    file->SetCreated(std::move(created));
    Give(info, std::move(file));
    return OkStatus();
  });
}

int ReadFile(const char* path, char* buffer, size_t size, off_t offset, fuse_file_info* info) {
  size_t count = 0;
  const int answer = Do("read", path, [&](Mount& mount, const auto&) -> Status {
    const auto out = std::as_writable_bytes(std::span(buffer, size));
    TUSK_ASSIGN(count, FileOf(info).Read(mount.writers, path, static_cast<uint64_t>(offset), out));
    return OkStatus();
  });
  return answer == 0 ? static_cast<int>(count) : answer;
}

int WriteFile(const char* path, const char* buffer, size_t size, off_t offset, fuse_file_info* info) {
  const int answer = Do("write", path, [&](Mount&, const auto&) {
    return FileOf(info).Write(path, static_cast<uint64_t>(offset), std::as_bytes(std::span(buffer, size)));
  });
  return answer == 0 ? static_cast<int>(size) : answer;
}

int Truncate(const char* path, off_t length, fuse_file_info* info) {
  return Do("truncate", path, [&](Mount& mount, const auto& fs) -> Status {
    // The file's writer may be another user's; a descriptor's right was looked at when it was opened.
    if (info == nullptr) TUSK_TRY(fs->CheckAccess(path, kWrite));
    TUSK_ASSIGN(const FileStatus file, fs->Stat(path));
    return Cut(mount, *WriterOf(mount, fs, file.inode), path, static_cast<uint64_t>(length));
  });
}

// For each descriptor that is closed, also copies of one: close(2) answers what this does.
int Flush(const char* path, fuse_file_info* info) {
  FileWriter* writer = FileOf(info).writer();
  return writer == nullptr ? 0 : Do("close", path, [&](Mount&, const auto&) { return writer->Settle(); });
}

int Sync(const char* path, int, fuse_file_info* info) {
  FileWriter* writer = FileOf(info).writer();
  return writer == nullptr ? 0 : Do("fsync", path, [&](Mount&, const auto&) { return writer->Sync(); });
}

int Release(const char* path, fuse_file_info* info) {
  const std::unique_ptr<OpenFile> file(&FileOf(info));
  FileWriter* writer = file->writer();
  return writer == nullptr ? 0 : Do("release", path, [&](Mount&, const auto&) { return writer->Close(); });
}

}  // namespace

void SetFileOperations(fuse_operations& operations) {
  operations.open = OpenExisting;
  operations.create = CreateFile;
  operations.read = ReadFile;
  operations.write = WriteFile;
  operations.truncate = Truncate;
  operations.flush = Flush;
  operations.fsync = Sync;
  operations.release = Release;
}

}  // namespace tusk::dfs::mount
