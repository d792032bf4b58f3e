// What stands behind a descriptor of the mount, and the writers of all files that are being written through it.
//
// A reader sees what other descriptors of the mount have written or cut, as POSIX wants it, and within kFreshFor what other
// clients have. A file that is deleted or replaced while it is open stays what it was. Thread: any. Owner: a handle is libfuse's
// from open to release.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>

#include "dfs/client/file_system.h"
#include "dfs/mount/file_writer.h"

namespace tusk::dfs::mount {

class Writers {
 public:
  std::shared_ptr<FileWriter> Find(InodeId file);  // null: no handle writes it
  // The file's, or else `fresh`, which becomes its.
  std::shared_ptr<FileWriter> Join(InodeId file, std::shared_ptr<FileWriter> fresh);
  bool empty();
  // How often files have been cut: a reader may hold bytes that are no longer there.
  uint64_t cuts() const { return cuts_; }
  void NoteCut() { ++cuts_; }
  void CloseAll();  // at the end of the mount: whoever wrote can do it no longer

 private:
  void Forget();  // those whose last handle is gone

  std::mutex mutex_;
  std::map<InodeId, std::weak_ptr<FileWriter>> writers_;
  std::atomic<uint64_t> cuts_{0};
};

class OpenFile {
 public:
  static constexpr std::chrono::seconds kFreshFor{1};
  // After a jump, the stream follows a reader who has read this much in a row. Moving it can cost a connection to a DataNode.
  static constexpr uint64_t kStreamAgainAfterBytes = 1 << 20;

  // `writer` null: for reading only.
  OpenFile(std::shared_ptr<FileSystem> fs, std::shared_ptr<FileWriter> writer, bool append)
      : writer_(std::move(writer)), append_(append), fs_(std::move(fs)) {}

  Status OpenToRead(const Writers& writers, const std::string& path);
  // Fewer bytes than asked for only at the end of the file.
  Result<size_t> Read(Writers& writers, const std::string& path, uint64_t offset, std::span<std::byte> out);
  Status Write(const std::string& path, uint64_t offset, std::span<const std::byte> bytes);
  FileWriter* writer() const { return writer_.get(); }

  // The status of a file just created, for the question that always follows.
  std::optional<FileStatus> TakeCreated();
  void SetCreated(FileStatus created) { created_ = std::move(created); }

 private:
  struct Input {
    std::unique_ptr<InputStream> stream;
    uint64_t cuts = 0;     // Writers::cuts before it was opened
    std::mutex streaming;  // held by the one who reads in order
    // The latest requests, as far as each began where the one before it ended. OpenFile::mutex_ guards both.
    uint64_t run_begin = 0, run_end = 0;
  };
  // Returns how many bytes were requested in a row directly before these.
  uint64_t NoteRequest(Input& input, uint64_t offset, size_t size);
  Result<size_t> ReadFrom(Input& input, uint64_t offset, std::span<std::byte> out);
  std::shared_ptr<Input> input();
  bool MustLook(Writers& writers, const Input& input, uint64_t end);  // before bytes up to `end` are read
  // Opens the file again if it has changed.
  Status Look(Writers& writers, const std::string& path, const Input& input);

  const std::shared_ptr<FileWriter> writer_;
  const bool append_;
  const std::shared_ptr<FileSystem> fs_;
  std::mutex mutex_;
  std::shared_ptr<Input> input_;  // opened at the first read of a file that is written
  std::chrono::steady_clock::time_point looked_;
  bool orphaned_ = false;  // the path leads elsewhere: input_ is the last
  std::optional<FileStatus> created_;
};

}  // namespace tusk::dfs::mount
