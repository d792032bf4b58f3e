// A file as programs write it through the mount, on a DFS that writes only at the end.
//
// All handles through which a file is written share one. The DFS's file is open from the first write on and is closed, thus
// durable and complete, whenever a program closes a descriptor; a write through another descriptor opens it again to append.
// Errors: kUnimplemented: a write before the end; kAborted: the path leads to another file now. Each call names the file's
// present path, since it may have been renamed. Thread: any; calls wait for each other, besides length. Owner: the handles
// (open_file.h).
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>

#include "dfs/client/file_system.h"

namespace tusk::dfs::mount {

// kAborted: what an open descriptor gets whose path now leads to another file.
Status OtherFile(const std::string& path);

class FileWriter {
 public:
  // What a program may leave out between the end and its next byte; it is written as zeros.
  static constexpr uint64_t kMaxZeros = 1 << 30;

  // `out`: of a file just created; null: opened at the first write.
  FileWriter(std::shared_ptr<FileSystem> fs, InodeId file, std::unique_ptr<OutputStream> out);

  // At `offset`; nullopt: at the end, wherever that is.
  Status Write(const std::string& path, std::optional<uint64_t> offset, std::span<const std::byte> bytes);
  Status Truncate(const std::string& path, uint64_t length);
  Status Flush();   // what is written so far is seen by who opens the file now
  Status Sync();    // and is on disk at every replica
  Status Close();   // nothing to do when it is not open
  Status Settle();  // Close, if anything has been written: a new file's first writer may be yet to come

  InodeId file() const { return file_; }
  // While it is open here, which is more than the NameNode knows; without waiting for a write.
  std::optional<uint64_t> length() const;
  // The time of the last Write, since the epoch, or 0. The NameNode learns of a change only when the file is closed.
  int64_t written_at_ns() const { return written_at_ns_; }

 private:
  Status Open(const std::string& path, std::optional<uint64_t> offset);
  Status CloseNow();
  Status WriteZeros(uint64_t count);

  const std::shared_ptr<FileSystem> fs_;
  const InodeId file_;
  std::mutex mutex_;
  std::unique_ptr<OutputStream> out_;
  bool written_ = false;  // since out_ was opened
  static constexpr int64_t kClosed = -1;
  std::atomic<int64_t> length_{kClosed};
  std::atomic<int64_t> written_at_ns_{0};
};

}  // namespace tusk::dfs::mount
