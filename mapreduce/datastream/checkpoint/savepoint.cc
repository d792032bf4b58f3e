#include "mapreduce/datastream/checkpoint/savepoint.h"

#include <algorithm>

#include "common/base/random.h"
#include "common/base/try.h"
#include "mapreduce/datastream/checkpoint/log_files.h"
#include "mapreduce/datastream/checkpoint/pending_output.h"
#include "mapreduce/datastream/checkpoint/snapshot_names.h"

namespace tusk::stream {
namespace {

constexpr int kAttempts = 5;  // a stream that goes on deletes its log, and snapshots that are not held yet

std::string MetadataOf(const std::string& path) { return path + "/_metadata"; }

// A state and where it stands.
struct Copy {
  LogHead head{};
  std::vector<LogCommit> commits{};
  uint64_t batch() const { return commits.empty() ? head.snapshot_batch : commits.back().batch.number; }
};

// What was given out stays with the stream that gave it: only where the next bytes go is kept.
Status Gather(LogCommit commit, Copy* copy) {
  if (commit.batch.number <= copy->batch()) return OkStatus();
  if (commit.batch.number != copy->batch() + 1)
    return Corruption("it goes on with batch " + std::to_string(commit.batch.number) + " behind batch " +
                      std::to_string(copy->batch()));
  FollowOutputs(commit, &copy->head.positions);
  copy->head.clock = commit.batch.clock;
  commit.outputs.clear();
  commit.file_owner = 0;
  commit.published = commit.batch.number;
  copy->commits.push_back(std::move(commit));
  return OkStatus();
}

Status WriteFile(StreamFiles* files, const std::string& path, std::string_view bytes) {
  TUSK_ASSIGN(const auto file, files->Create(path));
  TUSK_TRY(file->Append(bytes));
  return file->Close();
}

std::string RecordsOf(const Copy& copy) {
  std::string bytes;
  AppendRecord(copy.head, &bytes);
  for (const LogCommit& commit : copy.commits) AppendRecord(commit, &bytes);
  return bytes;
}

std::string StateOf(const std::string& path, size_t number) { return path + "/state-" + std::to_string(number); }

Status CopyFile(StreamFiles* files, const std::string& from, const std::string& to) {
  TUSK_TRY(files->Delete(to));  // of an attempt before this one
  TUSK_ASSIGN(const auto file, files->Create(to));
  const auto append = [&file](std::string_view piece) -> Result<size_t> {
    TUSK_TRY(file->Append(piece));
    return piece.size();
  };
  TUSK_TRY(files->ReadPieces(from, append).status());
  return file->Close();
}

Result<Copy> CopyState(StreamFiles* files, const LogFiles& log, const std::string& path) {
  Copy copy{log.head, {}};
  TUSK_TRY(ReadCommits(files, log.paths, [&copy](LogCommit& commit) { return Gather(std::move(commit), &copy); }));
  for (size_t i = 0; i < copy.head.snapshots.size(); ++i) {
    TUSK_TRY(CopyFile(files, copy.head.snapshots[i], StateOf(path, i)));
  }
  return copy;
}

Status AwaitSinks(StreamFiles* files, const std::string& folder, const Copy& copy, const std::function<bool()>& wait) {
  while (true) {
    TUSK_ASSIGN(const LogFiles log, FindLogFiles(files, folder));
    if (log.head.stream != copy.head.stream) return Aborted("the stream in " + folder + " was replaced during the savepoint");
    TUSK_ASSIGN(const auto sink, FindPendingSink(files, folder, log, copy.batch()));
    if (!sink) return OkStatus();
    if (wait == nullptr || !wait()) {
      return FailedPrecondition("no savepoint was taken, because the sink \"" + *sink +
                                "\" has not taken all records up to batch " + std::to_string(copy.batch()) +
                                "; fix the sink (see `tusk stream why-stuck`), let the stream run, and try again");
    }
  }
}

Result<uint64_t> WriteOnce(StreamFiles* files, const std::string& folder, const std::string& path,
                           const std::function<bool()>& wait) {
  TUSK_ASSIGN(const LogFiles log, FindLogFiles(files, folder));
  if (log.paths.empty()) return NotFound("the stream in " + folder + " has no state yet");
  // Many tasks write snapshots faster than one process copies them. Who may only read the folder tries without a hold.
  const std::string hold = folder + "/state/" + HoldName(log.head.snapshot_batch, log.head.clock, SecureRandom64());
  const bool is_held = !log.head.snapshots.empty() && WriteFile(files, hold, "").ok();
  Result<Copy> copied = CopyState(files, log, path);
  if (is_held) static_cast<void>(files->Delete(hold));  // or it expires
  TUSK_ASSIGN(const Copy copy, std::move(copied));
  if (const Status delivered = AwaitSinks(files, folder, copy, wait); !delivered.ok()) {
    for (size_t i = 0; i < copy.head.snapshots.size(); ++i) static_cast<void>(files->Delete(StateOf(path, i)));
    static_cast<void>(files->Delete(path));  // only if it is empty
    return delivered;
  }
  std::string bytes = RecordsOf(copy);
  AppendRecord(copy.head, &bytes);
  TUSK_TRY(WriteFile(files, MetadataOf(path), bytes));
  return copy.batch();
}

Result<Copy> ReadSavepoint(StreamFiles* files, const std::string& path) {
  const auto bytes = files->Read(MetadataOf(path));
  if (bytes.status().code() == Code::kNotFound)
    return NotFound("there is no savepoint in " + path + "; `tusk stream savepoint STREAM` makes one, and says where");
  TUSK_TRY(bytes.status());
  Copy copy;
  LogReader reader(*bytes);
  LogRecord record;
  size_t heads = 0;
  while (reader.Next(&record)) {
    if (auto* head = std::get_if<LogHead>(&record); head != nullptr && ++heads == 1) copy.head = std::move(*head);
    if (auto* commit = std::get_if<LogCommit>(&record)) copy.commits.push_back(std::move(*commit));
  }
  TUSK_TRY(reader.status());
  if (heads != 2) return Corruption("the savepoint " + path + " is not complete; take another one");
  return copy;
}

}  // namespace

Result<uint64_t> WriteSavepoint(StreamFiles* files, const std::string& stream_folder, const std::string& path,
                                const std::function<bool()>& wait) {
  TUSK_ASSIGN(const auto there, files->Names(path));
  if (std::find(there.begin(), there.end(), "_metadata") != there.end())
    return AlreadyExists("the folder " + path + " has a savepoint already; choose another one");
  Result<uint64_t> batch = NotFound("");
  for (int attempt = 0; attempt < kAttempts && batch.status().code() == Code::kNotFound; ++attempt)
    batch = WriteOnce(files, stream_folder, path, wait);
  return batch;
}

Result<bool> IsAllOutputDelivered(StreamFiles* files, const std::string& stream_folder) {
  TUSK_ASSIGN(const LogFiles log, FindLogFiles(files, stream_folder));
  TUSK_ASSIGN(const auto sink, FindPendingSink(files, stream_folder, log, UINT64_MAX));
  return !sink;
}

Status BeginFromSavepoint(StreamFiles* files, const std::string& path, const std::string& stream_folder,
                          const std::vector<OperatorName>& operators, LostState lost) {
  TUSK_ASSIGN(Copy copy, ReadSavepoint(files, path));
  TUSK_TRY(MatchOperators(copy.head.operators, operators, copy.head.next_operator, lost)
               .status()
               .WithContext("the savepoint " + path + " is not of this program"));
  TUSK_ASSIGN(const auto logs, files->Names(stream_folder + "/log"));
  TUSK_ASSIGN(const auto snapshots, files->Names(stream_folder + "/state"));
  const std::vector<uint64_t> numbers = LogNumbers(logs);
  copy.head.number = copy.head.first_log = numbers.empty() ? 1 : numbers.back() + 1;
  copy.head.starts = 0;
  // Batches get numbers that others have had: sinks must not take them for those.
  copy.head.stream = SecureRandom64() | 1;
  // The savepoint may be deleted while the stream runs.
  const std::string state =
      stream_folder + "/state/" + std::to_string(copy.head.snapshot_batch) + "." + std::to_string(copy.head.stream) + "-";
  for (size_t i = 0; i < copy.head.snapshots.size(); ++i) {
    copy.head.snapshots[i] = state + std::to_string(i);
    TUSK_TRY(CopyFile(files, StateOf(path, i), copy.head.snapshots[i]));
  }
  TUSK_TRY(WriteFile(files, LogPath(stream_folder, copy.head.number), RecordsOf(copy)));
  for (const uint64_t number : numbers) TUSK_TRY(files->Delete(LogPath(stream_folder, number)));
  for (const std::string& name : snapshots) {
    if (IsSnapshotName(name)) TUSK_TRY(files->Delete(stream_folder + "/state/" + name));
  }
  return OkStatus();
}

Status CheckProgram(StreamFiles* files, const std::string& stream_folder, const std::vector<OperatorName>& operators,
                    LostState lost) {
  TUSK_ASSIGN(const LogFiles log, FindLogFiles(files, stream_folder));
  return MatchOperators(log.head.operators, operators, log.head.next_operator, lost).status();
}

}  // namespace tusk::stream
