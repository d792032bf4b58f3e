// The files of a backup. A manifest that is accepted is exactly what the writer writes, and names no path. A copy of the job
// journal is accepted by the verification exactly when it can be restored. A snapshot of jobs that is accepted can be installed.
#include <glog/logging.h>

#include "cluster/backup/manifest.h"
#include "common/base/byte_codec.h"
#include "common/storage/memory_disk.h"
#include "coordination/log/memory_log.h"
#include "mapreduce/jobtracker/journal_backup.h"
#include "mapreduce/jobtracker/state/entry.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  using namespace mr::jobtracker;  // NOLINT(google-build-using-namespace)
  ByteWriter journal;
  for (const Fact& fact : std::vector<Fact>{Started{5, {"node1"}}, TrackerLost{"node1"}, JobKilled{"job_5_0001", "why"}}) {
    journal.Number(3);
    journal.Text(Text(Encode(Entry{1000, fact})));
  }
  CHECK(SummarizeJournal(journal.view()).ok());
  const cluster::backup::Manifest manifest{1'700'000'000'000, {{"namenode.fsimage", 512, 77}, {"jobtracker.journal", 0, 0}}};
  CHECK(*cluster::backup::ParseManifest(ManifestText(manifest), "seed") == manifest);
  storage::MemoryDisk disk;
  const auto log = coordination::OpenMemoryLog();
  CHECK(disk.CreateDirectories("/jobs").ok() && log->Append(1, coordination::EntryType::kNoop, {}, {}).ok());
  const StoredSnapshot snapshot = SnapshotStore(disk, "/jobs", *log).Write({1, 1, {}, Started{5, {"node1"}}}).value();
  return {journal.Take(), ManifestText(manifest), storage::ReadFile(disk, snapshot.path).value()};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view bytes = tusk::fuzz::View(data, size);
  if (const auto manifest = tusk::cluster::backup::ParseManifest(bytes, "input"); manifest.ok()) {
    CHECK_EQ(ManifestText(*manifest), bytes);
    for (const auto& file : manifest->files) CHECK_EQ(file.name.find('/'), std::string::npos);
  }
  tusk::storage::MemoryDisk disk;
  const bool verified = tusk::mr::jobtracker::SummarizeJournal(bytes).ok();
  const tusk::Status restored = tusk::mr::jobtracker::RestoreJournal(disk, bytes, "/jobs", 1'700'000'000'000);
  CHECK_EQ(verified, restored.ok()) << restored;
  CHECK_EQ(verified, disk.Stat("/jobs").ok()) << "a refused copy must leave nothing behind";
  CHECK(disk.CreateDirectories("/standby").ok() && tusk::storage::WriteFileAtomically(disk, "/standby/sent", bytes).ok());
  if (const auto read = tusk::mr::jobtracker::ReadSnapshot(disk, "/standby/sent"); read.ok()) {
    const auto log = tusk::coordination::OpenMemoryLog();
    CHECK(tusk::mr::jobtracker::SnapshotStore(disk, "/standby", *log).Install("/standby/sent", read->index).ok());
  }
  return 0;
}
