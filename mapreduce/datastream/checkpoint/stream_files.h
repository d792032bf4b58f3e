// What a stream needs of the file system for its log, its snapshots and its output.
//
// Durability: Sync: on disk; Flush: seen by readers; Close: both.
// Errors: kAlreadyExists, kNotFound; kStaleEpoch: another writer has taken the file over, so this driver has been replaced.
// Thread: one at a time for each file.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/base/try.h"

namespace tusk::stream {

class GrowingFile {
 public:
  virtual ~GrowingFile() = default;
  virtual Status Append(std::string_view bytes) = 0;
  virtual Status Flush() = 0;
  virtual Status Sync() = 0;
  virtual Status Close() = 0;
};

class StreamFiles {
 public:
  virtual ~StreamFiles() = default;
  virtual Result<std::vector<std::string>> Names(const std::string& folder) = 0;  // without the folder; none: it need not exist
  virtual Result<std::string> Read(const std::string& path) = 0;
  // The same piece by piece, for files that need not fit into memory. `take` answers how many bytes it has used, or kEnough; the others come again with
  // more behind them. Answers how many were left at the end of the file.
  using TakePiece = std::function<Result<size_t>(std::string_view piece)>;
  static constexpr size_t kEnough = std::string_view::npos;
  virtual Result<size_t> ReadPieces(const std::string& path, const TakePiece& take) {
    TUSK_ASSIGN(const std::string bytes, Read(path));
    TUSK_ASSIGN(const size_t used, take(bytes));
    return used == kEnough ? 0 : bytes.size() - used;
  }
  // Returns fewer bytes than `length` only if the file ends earlier.
  virtual Result<std::string> ReadAt(const std::string& path, uint64_t offset, size_t length) {
    TUSK_ASSIGN(const std::string bytes, Read(path));
    return offset < bytes.size() ? bytes.substr(offset, length) : std::string();
  }
  virtual Result<std::unique_ptr<GrowingFile>> Create(const std::string& path) = 0;  // and the folders above
  // Whoever writes the file no longer can; returns when it is closed. Answers its length.
  virtual Result<uint64_t> TakeOver(const std::string& path) = 0;
  // Behind a take-over that answered this length. kStaleEpoch: it has another one now, so somebody else has taken the file over since.
  virtual Result<std::unique_ptr<GrowingFile>> Append(const std::string& path, uint64_t length) = 0;
  virtual Status Delete(const std::string& path) = 0;  // ok if it is not there
  // The others become the end of the first one, in one step. All must be closed.
  virtual Status Join(const std::string& first, const std::vector<std::string>& others) = 0;
};

}  // namespace tusk::stream
