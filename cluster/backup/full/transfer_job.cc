#include "cluster/backup/full/transfer_job.h"

#include <atomic>
#include <utility>

#include "common/base/field_codec.h"
#include "common/base/try.h"

namespace tusk::cluster::backup {
namespace {

constexpr size_t kLeastBatchesPerMap = 3;

// Only the program that wrote it reads it, so it has no version.
struct TransferList {
  Place place{};
  Key key{};
  BackupId id = 0;
  Direction direction = Direction::kVerify;
  std::vector<Batch> batches{};
  static void Fields(auto& self, auto visit) { visit(self.place, self.key, self.id, self.direction, self.batches); }
};

uint64_t TotalBytes(std::span<const Batch> batches) {
  uint64_t bytes = 0;
  for (const Batch& batch : batches) bytes += BytesOf(batch);
  return bytes;
}

bool RunsAsJob(const Context& context, Direction direction) {
  const bool is_job_by_default = !context.place.server.empty() && direction != Direction::kVerify;
  return context.flags.is_job || (is_job_by_default && !context.flags.is_local);
}

}  // namespace

Result<std::string> TransferProgram::Work(mr::MapRun& run, const std::shared_ptr<dfs::FileSystem>& own,
                                          std::string_view list) const {
  const std::optional<TransferList> work = DecodeFields<TransferList>(list);
  if (!work) return Corruption("the work list of a map is malformed");
  TUSK_ASSIGN(const auto objects, OpenObjects(work->place, own));
  TUSK_ASSIGN(const ObjectSizes backups, objects->List(""));
  const Status reached =
      backups.contains(IdText(work->id)) ? OkStatus() : NotFound(work->place.path + " has no backup " + IdText(work->id));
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
  TUSK_ASSIGN(const auto results, TransferBatches(work->direction, work->batches, *own, *objects, work->key, progress));
  return EncodeFields(results);
}

Transfer::Transfer(const Context& context, BackupId id, Direction direction, uint64_t total_bytes)
    : context_(context),
      id_(id),
      direction_(direction),
      is_job_(RunsAsJob(context, direction)),
      progress_({.label = context.flags.verb, .total = total_bytes, .plain_every = kProgressEvery}) {}

Result<std::vector<BatchResult>> Transfer::RunAsJob(std::span<const Batch> batches) {
  const size_t maps = std::clamp<size_t>(batches.size() / kLeastBatchesPerMap, 1, context_.flags.maps);
  mr::distcp::WorkJob job{"backups " + context_.flags.verb + " " + IdText(id_), context_.flags.queue};
  for (size_t map = 0; map < maps; ++map) {
    TransferList list{context_.place, context_.repository.key(), id_, direction_};
    for (size_t index = map; index < batches.size(); index += maps) list.batches.push_back(batches[index]);
    job.maps.push_back({EncodeFields(list), TotalBytes(list.batches)});
  }
  const auto done = mr::distcp::RunWorkJob(context_.config, context_.files, job);
  TUSK_TRY(done.status().WithContext("the copy has failed (--local needs no job)"));
  std::vector<BatchResult> results(batches.size());
  for (size_t map = 0; map < maps; ++map) {
    auto of_map = DecodeFields<std::vector<BatchResult>>(done->maps[map]);
    if (!of_map || of_map->size() != (batches.size() - map + maps - 1) / maps)
      return Internal("a map has not reported on all of its work");
    for (size_t at = 0; at < of_map->size(); ++at) results[map + at * maps] = std::move((*of_map)[at]);
  }
  progress_.Add(TotalBytes(batches));
  return results;
}

Result<std::vector<BatchResult>> Transfer::Run(std::span<const Batch> batches) {
  if (batches.empty()) return std::vector<BatchResult>();
  if (is_job_) return RunAsJob(batches);
  const auto progress = [this](uint64_t bytes) {
    progress_.Add(bytes);
    return OkStatus();
  };
  return TransferBatches(direction_, batches, *context_.files, context_.repository.objects(), context_.repository.key(),
                         progress);
}

}  // namespace tusk::cluster::backup
