#include "cluster/backup/full/transfer_job.h"

#include <atomic>
#include <utility>

#include "common/base/field_codec.h"
#include "common/base/try.h"
#include "common/cli/progress.h"

namespace tusk::cluster::backup {
namespace {

constexpr size_t kLeastBatchesPerMap = 8;

// Only the program that wrote it reads it, so it has no version.
struct TransferList {
  Place place{};
  BackupId id = 0;
  Direction direction = Direction::kVerify;
  std::vector<Batch> batches{};
  static void Fields(auto& self, auto visit) { visit(self.place, self.id, self.direction, self.batches); }
};

uint64_t TotalBytes(const std::vector<Batch>& batches) {
  uint64_t bytes = 0;
  for (const Batch& batch : batches) bytes += BytesOf(batch);
  return bytes;
}

Result<std::vector<BatchResult>> TransferAsJob(const Context& context, BackupId id, Direction direction,
                                               std::vector<Batch> batches) {
  const size_t maps = std::clamp<size_t>(batches.size() / kLeastBatchesPerMap, 1, context.flags.maps);
  mr::distcp::WorkJob job{"backups " + context.flags.verb + " " + IdText(id), context.flags.queue};
  for (size_t map = 0; map < maps; ++map) {
    TransferList list{context.place, id, direction};
    for (size_t index = map; index < batches.size(); index += maps) list.batches.push_back(std::move(batches[index]));
    job.maps.push_back({EncodeFields(list), TotalBytes(list.batches)});
  }
  const auto done = mr::distcp::RunWorkJob(context.config, context.files, job);
  TUSK_TRY(done.status().WithContext("the copy has failed (--local needs no job)"));
  std::vector<BatchResult> results(batches.size());
  for (size_t map = 0; map < maps; ++map) {
    auto of_map = DecodeFields<std::vector<BatchResult>>(done->maps[map]);
    if (!of_map || of_map->size() != (batches.size() - map + maps - 1) / maps)
      return Internal("a map has not reported on all of its work");
    for (size_t at = 0; at < of_map->size(); ++at) results[map + at * maps] = std::move((*of_map)[at]);
  }
  return results;
}

}  // namespace

Result<std::string> TransferProgram::Work(mr::MapRun& run, const std::shared_ptr<dfs::FileSystem>& own,
                                          std::string_view list) const {
  const std::optional<TransferList> work = DecodeFields<TransferList>(list);
  if (!work) return Corruption("the work list of a map is malformed");
  TUSK_ASSIGN(const auto objects, OpenObjects(work->place, own));
  const Status reached = objects->Get(ObjectName(work->id, kBegunObject), 1).status();
  TUSK_TRY(
      work->place.server.empty()
          ? reached.WithContext("every node must mount the repository, and list it in isolation.write_paths if it is secured")
          : reached);
  const auto total = static_cast<double>(TotalBytes(work->batches));
  std::atomic<uint64_t> done = 0;
  const auto progress = [&](uint64_t bytes) {
    run.progress.Set(static_cast<double>(done += bytes) / total);
    return run.progress.killed() ? Cancelled("the attempt was killed") : OkStatus();
  };
  TUSK_ASSIGN(const auto results, TransferBatches(work->direction, work->batches, *own, *objects, progress));
  return EncodeFields(results);
}

Result<std::vector<BatchResult>> RunTransfer(const Context& context, BackupId id, Direction direction,
                                             std::vector<Batch> batches) {
  if (batches.empty()) return std::vector<BatchResult>();
  const bool is_job_by_default = !context.place.server.empty() && direction != Direction::kVerify;
  if (context.flags.is_job || (is_job_by_default && !context.flags.is_local))
    return TransferAsJob(context, id, direction, std::move(batches));
  cli::Progress progress({.label = context.flags.verb, .total = TotalBytes(batches), .plain_every = kProgressEvery});
  return TransferBatches(direction, batches, *context.files, context.repository.objects(), [&progress](uint64_t bytes) {
    progress.Add(bytes);
    return OkStatus();
  });
}

}  // namespace tusk::cluster::backup
