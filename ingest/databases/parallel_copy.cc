#include "ingest/databases/parallel_copy.h"

#include <mutex>
#include <thread>
#include <utility>

#include "common/cli/progress.h"

namespace tusk::databases {

Result<uint64_t> CopyInParallel(const Source& source, const std::vector<std::string>& splits, Connection& target) {
  constexpr size_t kBatchBytes = 256 << 10;
  cli::Progress progress({.label = "import", .unit = cli::ProgressUnit::kItems, .plain_every = std::chrono::seconds(10)});
  // This guards `target`, `outcome` and `total`.
  std::mutex mutex;
  Status outcome;
  uint64_t total = 0;
  const auto copy_split = [&](const std::string& split) {
    std::string batch;
    uint64_t rows = 0;
    const auto flush = [&](const Status& read) {
      const std::lock_guard lock(mutex);
      if (outcome.ok()) outcome = read.ok() ? target.WriteTuples(batch) : read;
      batch.clear();
      total += rows;
      progress.Add(std::exchange(rows, 0));
      return outcome;
    };
    (void)flush(source.Read(split, [&](std::string_view tuple) {
      batch += tuple;
      ++rows;
      return batch.size() < kBatchBytes ? OkStatus() : flush(OkStatus());
    }));
  };
  std::vector<std::thread> readers;
  readers.reserve(splits.size());
  for (const std::string& split : splits) readers.emplace_back(copy_split, split);
  for (std::thread& reader : readers) reader.join();
  if (!outcome.ok()) return outcome;
  return total;
}

}  // namespace tusk::databases
