// The log says up to which batch the sinks outside the DFS have taken their records. It does not always say so of files, but the
// driver writes a batch's files before it commits the next batch. So only the last commit is in doubt, and its files tell.
#include "mapreduce/datastream/checkpoint/pending_output.h"

#include <algorithm>

#include "common/base/try.h"
#include "mapreduce/datastream/checkpoint/bad_record.h"

namespace tusk::stream {
namespace {

constexpr std::string_view kFileSinkPrefix = "files ";

// Returns the sink's kind and options, as TextOf writes them. The result is empty if the program no longer has the sink.
std::string DescribeSink(const LogHead& head, const std::string& stream_folder, uint32_t node) {
  if (node == kBadRecordsOutput) return std::string(kFileSinkPrefix) + BadRecords(stream_folder).options.at("folder");
  const auto sink = std::ranges::find(head.operators, node, &OperatorName::number);
  if (sink == head.operators.end()) return "";
  return sink->type.empty() ? sink->name : sink->type;  // a head of the first version has no types
}

Result<bool> FileHasPart(StreamFiles* files, std::string folder, const OutputPart& part) {
  if (folder.ends_with(' ')) folder.pop_back();  // the option `join` has an empty value
  uint64_t length = 0;
  const auto count = [&length](std::string_view piece) -> Result<size_t> {
    length += piece.size();
    return piece.size();
  };
  const Status read =
      files->ReadPieces(folder + "/part-" + std::to_string(part.node) + "-" + std::to_string(part.file), count).status();
  // A file that had earlier records and is gone has been taken away by its consumer.
  if (read.code() == Code::kNotFound) return part.offset > 0;
  TUSK_TRY(read);
  return length >= part.offset + part.bytes.size();
}

}  // namespace

Result<std::optional<std::string>> FindPendingSink(StreamFiles* files, const std::string& stream_folder, const LogFiles& log,
                                                   uint64_t batch) {
  uint64_t delivered = log.head.snapshot_batch, last_external_batch = 0;
  std::string external_sink;
  LogCommit last;
  TUSK_TRY(ReadCommits(files, log.paths, [&](LogCommit& commit) {
    delivered = std::max(delivered, commit.published);
    for (const OutputPart& part : commit.outputs) {
      std::string sink = DescribeSink(log.head, stream_folder, part.node);
      if (commit.batch.number > batch || sink.empty() || sink.starts_with(kFileSinkPrefix)) continue;
      last_external_batch = commit.batch.number;
      external_sink = std::move(sink);
    }
    last = std::move(commit);
    return OkStatus();
  }));
  if (last_external_batch > delivered) return std::optional(external_sink);
  if (last.batch.number > batch || last.batch.number <= delivered) return std::optional<std::string>();
  for (const OutputPart& part : last.outputs) {
    const std::string sink = DescribeSink(log.head, stream_folder, part.node);
    if (!sink.starts_with(kFileSinkPrefix)) continue;
    TUSK_ASSIGN(const bool written, FileHasPart(files, sink.substr(kFileSinkPrefix.size()), part));
    if (!written) return std::optional(sink);
  }
  return std::optional<std::string>();
}

}  // namespace tusk::stream
