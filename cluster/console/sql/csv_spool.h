// The results of one run as CSV, in a temporary file without a name, so that a download need not run a statement again.
//
// Errors: a sentence for the user that says why a result cannot be downloaded.
// Thread: one thread writes. Any thread may read a range that EndResult has returned.
#pragma once

#include <libpq-fe.h>

#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>

#include "common/base/result.h"
#include "common/runtime/fair_share.h"
#include "sqlgateway/values/protocol/copy_writer.h"

namespace tusk::console {

struct SpoolSpace {
  uint64_t max_result_bytes = 0;
  std::mutex mutex;
  // Each byte is a place. The mutex guards it.
  FairShare bytes{0};
};

struct SpoolRange {
  uint64_t offset = 0, length = 0;
};

class CsvSpool {
 public:
  CsvSpool(std::shared_ptr<SpoolSpace> space, std::string user) : space_(std::move(space)), user_(std::move(user)) {}
  CsvSpool(const CsvSpool&) = delete;
  ~CsvSpool();

  // `result` has the columns.
  void BeginResult(const PGresult* result);
  void AddRow(const PGresult* result, int row);
  Result<SpoolRange> EndResult();
  // Gives back the space of the result that was begun last.
  void DropResult();

  Status Read(uint64_t offset, std::span<std::byte> out) const;

 private:
  Status Flush();
  // Returns false, and counts nothing, if the user has no room to grow.
  bool Resize(uint64_t size);

  const std::shared_ptr<SpoolSpace> space_;
  const std::string user_;
  int file_ = -1;
  uint64_t result_offset_ = 0, size_ = 0;
  std::optional<sql::CopyWriter> writer_;
  std::string values_, pending_;
  Status failure_;
};

}  // namespace tusk::console
