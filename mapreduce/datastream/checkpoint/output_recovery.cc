#include "mapreduce/datastream/checkpoint/output_recovery.h"

#include <cstdio>
#include <iterator>
#include <optional>

#include "common/base/try.h"
#include "mapreduce/datastream/checkpoint/output_files.h"
#include "mapreduce/datastream/checkpoint/pending_output.h"

namespace tusk::stream {
namespace {

// The end of a file, which one or more batches have committed.
struct UnconfirmedTail {
  std::string folder;
  uint64_t owner = 0;
  OutputPart part;
  // False if the driver may have died before it created the file.
  bool was_created = true;
};

class TailRecovery {
 public:
  TailRecovery(StreamFiles* files, ProgressLog* log, const UnconfirmedTail& tail, const OutputSpec& spec)
      : files_(*files),
        log_(*log),
        tail_(tail),
        spec_(spec),
        present_folder_(spec.kind == "files" ? spec.options.at("folder") : tail.folder),
        own_suffix_(OwnerSuffix(log->recovered().stream)) {}

  Status Run() {
    const Result<uint64_t> length = files_.TakeOver(PathIn(tail_.folder));
    if (length.ok()) return Complete(tail_.folder, *length);
    const Code code = length.status().code();
    // The program may have been changed because it could not write to its directory.
    const bool was_unusable = !tail_.was_created && (code == Code::kPermissionDenied || code == Code::kNotADirectory);
    if (code != Code::kNotFound && !was_unusable) return length.status();
    if (!tail_.was_created) return Write(present_folder_, own_suffix_, tail_.part);
    if (tail_.owner == 0) {
      // Earlier releases did not record the delivery of their last batch, even when they were stopped.
      std::fprintf(stderr, "warning: %s is gone; the records that an earlier release wrote to it are not written again\n",
                   PathIn(tail_.folder).c_str());
      return OkStatus();
    }
    // The directory may have been renamed, and the program with it.
    const Result<uint64_t> moved = files_.TakeOver(PathIn(present_folder_));
    if (moved.ok()) return Complete(present_folder_, *moved);
    if (moved.status().code() != Code::kNotFound) return moved.status();
    TUSK_TRY(log_.Check());
    return UnprovenDelivery(PathIn(tail_.folder), "is gone");
  }

 private:
  std::string PathIn(const std::string& folder) const { return PartPath(folder, OwnerSuffix(tail_.owner), tail_.part); }

  Status Complete(const std::string& folder, uint64_t length) {
    const OutputPart& part = tail_.part;
    if (length == 0 && part.offset > 0) return WriteToSeparateFile();
    // When their directory had changed, earlier releases began a file with bytes that the log places at a later offset.
    if (tail_.owner == 0 && length >= part.bytes.size() && length < part.offset + part.bytes.size()) {
      TUSK_ASSIGN(const bool is_in_place, CanCompletePart(&files_, PathIn(folder), length, part));
      TUSK_ASSIGN(const std::string end, files_.ReadAt(PathIn(folder), length - part.bytes.size(), part.bytes.size()));
      if (!is_in_place && end == part.bytes) return OkStatus();
    }
    return Write(folder, OwnerSuffix(tail_.owner), part);
  }

  // The user has asked for this with an empty file, see UnprovenDelivery.
  Status WriteToSeparateFile() {
    OutputPart part = tail_.part;
    part.offset = 0;
    if (const auto head = spec_.options.find("head"); head != spec_.options.end()) part.bytes.insert(0, head->second);
    return Write(present_folder_, own_suffix_ + "-" + std::to_string(tail_.part.offset), part);
  }

  Status Write(const std::string& folder, const std::string& suffix, const OutputPart& part) {
    const auto check = [this] { return log_.Check(); };
    OutputFiles output(&files_, folder, check, suffix);
    TUSK_TRY(output.Take(log_.recovered().from.batch, part));
    return output.Close();
  }

  StreamFiles& files_;
  ProgressLog& log_;
  const UnconfirmedTail& tail_;
  const OutputSpec& spec_;
  const std::string present_folder_, own_suffix_;
};

void AddUnconfirmedTail(UnconfirmedTail tail, std::vector<UnconfirmedTail>* tails) {
  for (UnconfirmedTail& known : *tails) {
    const bool is_same_file = known.folder == tail.folder && known.owner == tail.owner && known.part.node == tail.part.node &&
                              known.part.file == tail.part.file;
    if (!is_same_file || known.part.offset + known.part.bytes.size() != tail.part.offset) continue;
    known.part.bytes += tail.part.bytes;
    return;
  }
  tails->push_back(std::move(tail));
}

}  // namespace

Result<std::vector<LogCommit>> RecoverOutputs(StreamFiles* files, const std::string& stream_folder, ProgressLog* log,
                                              const std::map<uint32_t, OutputSpec>& specs, LostState lost) {
  const RecoveredLog& recovered = log->recovered();
  std::vector<UnconfirmedTail> tails;
  std::vector<LogCommit> external;
  for (const LogCommit& commit : recovered.unpublished) {
    const uint64_t batch = commit.batch.number;
    const std::vector<OperatorName>& program = std::prev(recovered.programs.upper_bound(batch))->second;
    external.push_back({commit.batch});
    int64_t new_files = 0;
    for (const OutputPart& part : commit.outputs) {
      std::string sink = DescribeSink(program, stream_folder, part.node);
      const auto spec = specs.find(part.node);
      if (sink == kUndescribedSink && spec != specs.end()) sink = TextOf(spec->second);
      const std::optional<std::string> folder = FolderOfSink(sink);
      if (folder && part.offset == 0) ++new_files;
      // This is a counter, or an output whose state the user has dropped.
      if (spec == specs.end()) continue;
      if (folder) {
        const bool was_created = part.offset > 0 || batch < recovered.from.batch || new_files <= recovered.checks_after_commit;
        if (batch > log->files_synced()) AddUnconfirmedTail({*folder, commit.file_owner, part, was_created}, &tails);
      } else if ((sink + " ").starts_with(spec->second.kind + " ")) {
        external.back().outputs.push_back(part);
      } else if (lost == LostState::kRefused) {
        return InvalidArgument("the sink \"" + sink + "\" may lack records of batch " + std::to_string(batch) +
                               ", and the program now has another kind of sink; run the earlier program until they have "
                               "arrived, or drop them with --allow-non-restored-state");
      }
    }
  }
  for (const UnconfirmedTail& tail : tails) TUSK_TRY(TailRecovery(files, log, tail, specs.at(tail.part.node)).Run());
  if (!tails.empty()) TUSK_TRY(log->NoteFilesSynced(recovered.from.batch));
  return external;
}

}  // namespace tusk::stream
