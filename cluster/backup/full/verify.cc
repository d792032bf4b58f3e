#include "cluster/backup/full/verify.h"

#include <set>
#include <utility>
#include <vector>

#include "cluster/backup/full/transfer_job.h"
#include "common/base/try.h"

namespace tusk::cluster::backup {
namespace {

using ReportFinding = std::function<void(const char* kind, const std::string& name)>;

// Damage that a running expiry has caused is none.
Status CheckStillThere(Repository& repository, BackupId id) {
  const Status found = repository.UnlessExpired(id, Corruption(""));
  return found.code() == Code::kCorruption ? OkStatus() : found;
}

Status VerifyFiles(const Context& context, BackupId id, const Index& index, const ReportFinding& report, Verification* found,
                   std::set<PackId>* damaged_packs) {
  Transfer transfer(context, id, Direction::kVerify, index.bytes);
  for (uint64_t number = 0; number < index.segments; ++number) {
    TUSK_ASSIGN(const Segment segment, context.repository.ReadSegment(id, index, number));
    std::vector<Piece> pieces;
    ForEachExtent(segment, [&pieces](const Entry& entry, const Extent& extent) { pieces.push_back({entry.path, {extent}}); });
    TUSK_ASSIGN(const auto results, transfer.Run(PlanReads(std::move(pieces))));
    std::set<std::string> damaged;
    for (const BatchResult& result : results) {
      damaged.insert(result.damaged.begin(), result.damaged.end());
      damaged_packs->insert(result.damaged_packs.begin(), result.damaged_packs.end());
    }
    if (!damaged.empty()) TUSK_TRY(CheckStillThere(context.repository, id));
    for (const std::string& path : damaged) report("damaged", path);
    found->damaged_files += damaged.size();
    for (const Entry& entry : segment) {
      if (!entry.is_lost) continue;
      report("lost", entry.path);
      ++found->lost_files;
    }
  }
  return OkStatus();
}

}  // namespace

Result<Verification> VerifyBackup(const Context& context, const Backup& backup, const ReportFinding& report) {
  Repository& repository = context.repository;
  Verification found;
  std::set<PackId> damaged_packs;
  const Result<Index> index = repository.ReadIndex(backup);
  const Status read = index.ok() ? VerifyFiles(context, backup.id, *index, report, &found, &damaged_packs) : index.status();
  if (read.code() != Code::kCorruption) TUSK_TRY(read);
  TUSK_ASSIGN(std::vector<std::string> objects, repository.FindDamagedObjects(backup, index.ok() ? *index : Index()));
  TUSK_TRY(CheckStillThere(repository, backup.id));
  if (!read.ok() && objects.empty()) objects.push_back(ObjectName(backup.id, kIndexObject));
  for (const std::string& name : objects) report("damaged object", name);
  found.damaged_objects = objects.size();
  found.recorded = found.is_damaged() ? repository.MarkDamaged(backup.id, damaged_packs) : repository.MarkIntact(backup, *index);
  return found;
}

}  // namespace tusk::cluster::backup
