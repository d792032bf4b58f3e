// Small map outputs of one process, one behind the other in one file.
//
// A file of its own for each costs more than a small map does: to make one, ext4 looks for an inode that was not deleted in the
// last seconds (0.15 ms). An output that was begun and not kept is overwritten by the next.
// Thread: one. Owner: the process, whose attempts use it one after the other.
#pragma once

#include <memory>
#include <string>

#include "common/storage/disk.h"

namespace tusk::mr {

class OutputPack {
 public:
  static constexpr uint64_t kMaxBytes = 1 << 20;  // of an output that belongs here

  // `number`: by which the TaskTracker finds the file; not 0.
  OutputPack(storage::Disk& disk, std::string path, uint32_t number) : disk_(disk), path_(std::move(path)), number_(number) {}

  // kAlreadyExists: another process has the number.
  Result<storage::File*> Open() {
    if (file_ == nullptr) {
      auto opened = disk_.Open(path_, storage::OpenMode::kCreateNew);
      if (!opened.ok()) return opened.status();
      file_ = std::move(opened).value();
    }
    return file_.get();
  }
  void KeepUntil(uint64_t end) { end_ = end; }
  uint64_t end() const { return end_; }
  const std::string& path() const { return path_; }
  uint32_t number() const { return number_; }

 private:
  storage::Disk& disk_;
  const std::string path_;
  const uint32_t number_;
  std::unique_ptr<storage::File> file_;
  uint64_t end_ = 0;
};

}  // namespace tusk::mr
