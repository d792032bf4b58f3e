// The log says up to which batch the sinks outside the DFS have taken their records. It does not always say so of files, but the
// driver writes a batch's files before it commits the next batch. So only the last commit is in doubt, and its files tell.
#include "mapreduce/datastream/checkpoint/pending_output.h"

#include <algorithm>

#include "common/base/try.h"
#include "mapreduce/datastream/checkpoint/bad_record.h"
#include "mapreduce/datastream/checkpoint/output_files.h"

namespace tusk::stream {
namespace {

constexpr std::string_view kFileSinkPrefix = "files ";

Result<bool> FileHasPart(StreamFiles* files, const std::string& folder, uint64_t owner, const OutputPart& part) {
  const Result<std::string> bytes = files->ReadAt(PartPath(folder, OwnerSuffix(owner), part), part.offset, part.bytes.size());
  // Earlier releases never record the last batch's delivery. A file of theirs that had records has been taken by its consumer.
  if (bytes.status().code() == Code::kNotFound) return owner == 0 && part.offset > 0;
  TUSK_TRY(bytes.status());
  return *bytes == part.bytes;
}

}  // namespace

std::string DescribeSink(const std::vector<OperatorName>& program, const std::string& stream_folder, uint32_t node) {
  if (node == kBadRecordsOutput) return TextOf(BadRecords(stream_folder));
  const auto sink = std::ranges::find(program, node, &OperatorName::number);
  if (sink == program.end()) return "";
  return sink->type.empty() ? std::string(kUndescribedSink) : sink->type;
}

std::optional<std::string> FolderOfSink(std::string_view description) {
  if (!description.starts_with(kFileSinkPrefix)) return std::nullopt;
  // The option `join` has an empty value.
  if (description.ends_with(' ')) description.remove_suffix(1);
  return std::string(description.substr(kFileSinkPrefix.size()));
}

Result<std::optional<std::string>> FindPendingSink(StreamFiles* files, const std::string& stream_folder, const LogFiles& log,
                                                   uint64_t batch) {
  uint64_t delivered = log.head.snapshot_batch, last_external_batch = 0, files_synced = 0;
  std::string external_sink;
  LogCommit last;
  const auto take = [&](LogRecord& record) {
    if (const auto* synced = std::get_if<LogFilesSynced>(&record)) files_synced = synced->batch;
    if (!std::holds_alternative<LogCommit>(record)) return OkStatus();
    auto& commit = std::get<LogCommit>(record);
    delivered = std::max(delivered, commit.published);
    for (const OutputPart& part : commit.outputs) {
      std::string sink = DescribeSink(log.head.operators, stream_folder, part.node);
      if (commit.batch.number > batch || sink.empty() || sink.starts_with(kFileSinkPrefix)) continue;
      last_external_batch = commit.batch.number;
      external_sink = std::move(sink);
    }
    last = std::move(commit);
    return OkStatus();
  };
  for (const std::string& path : log.paths) TUSK_TRY(ReadLog(files, path, take).status().WithContext("the log " + path));
  if (last_external_batch > delivered) return std::optional(external_sink);
  if (last.batch.number > batch || last.batch.number <= std::max(delivered, files_synced)) return std::optional<std::string>();
  for (const OutputPart& part : last.outputs) {
    const std::string sink = DescribeSink(log.head.operators, stream_folder, part.node);
    const std::optional<std::string> folder = FolderOfSink(sink);
    if (!folder) continue;
    TUSK_ASSIGN(const bool written, FileHasPart(files, *folder, last.file_owner, part));
    if (!written) return std::optional(sink);
  }
  return std::optional<std::string>();
}

}  // namespace tusk::stream
