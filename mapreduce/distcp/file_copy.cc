#include "mapreduce/distcp/file_copy.h"

#include <algorithm>

#include "common/base/try.h"
#include "mapreduce/distcp/attributes.h"
#include "mapreduce/distcp/plan.h"
#include "mapreduce/distcp/temporary_names.h"

namespace tusk::mr::distcp {
namespace {

// WebHDFS has the paths in the request line, whose length is limited.
constexpr size_t kMaxConcatPathBytes = 4 << 10;

Status SourceChanged() { return Aborted("the source changed while it was copied; copy it again, or copy a snapshot"); }

}  // namespace

Result<WorkResult> FileCopy::Run(const WorkItem& item, bool may_be_done) {
  source_failed_ = false;
  switch (item.action) {
    case Action::kCopy: return may_be_done && item.source.symlink.empty() ? CopyIfDifferent(item) : Copy(item);
    case Action::kCopyIfDifferent: return CopyIfDifferent(item);
    case Action::kAppend: return Append(item);
    case Action::kKeep: return Keep(item);
    case Action::kCopyChunk: break;
  }
  return CopyChunk(item);
}

Status FileCopy::OfSource(Status status) {
  source_failed_ = !status.ok();
  return status.WithContext("cannot read the source");
}

Status FileCopy::WithTemporary(const std::string& target, const std::function<Status(const std::string&)>& write) {
  const std::string temporary = TemporaryPath(target);
  Status written = write(temporary);
  // If this fails too, the next run removes the file.
  if (!written.ok()) static_cast<void>(to_.Delete(temporary, dfs::Trash::kSkip));
  return written;
}

Status FileCopy::Transfer(const WorkItem& item, const Sink& sink) {
  Status taken;
  uint64_t bytes = 0;
  const Status read = from_.Read(item.source.path, item.offset, item.length, [&](std::span<const std::byte> part) {
    bytes += part.size();
    taken = meter_(part.size());
    if (taken.ok()) taken = sink(part);
    return taken;
  });
  TUSK_TRY(taken);
  TUSK_TRY(OfSource(read));
  if (bytes >= item.bytes()) return OkStatus();
  // Fewer bytes than were listed are right only for a whole file that has become shorter since.
  const auto now = from_.Stat(item.source.path);
  TUSK_TRY(OfSource(now.status()));
  return item.action != Action::kCopyChunk && item.offset == 0 && now->length == bytes ? OkStatus() : OfSource(SourceChanged());
}

Result<Digest> FileCopy::WriteNewFile(const WorkItem& item, const std::string& path) {
  const dfs::CreateOptions create = CreateOptionsFor(item.source, options_);
  FileStatus written;
  written.path = path;
  written.block_size = create.block_size;
  const StoredFile source{from_, item.source}, target{to_, written};
  const bool needs_second_digest = !options_.skip_crc && target.DigestBlockSize() != 0;
  Digester for_source(options_.skip_crc ? 0 : source.DigestBlockSize()), for_target(target.DigestBlockSize());
  const Status created = to_.Create(path, create, [&](const Sink& sink) {
    return Transfer(item, [&](std::span<const std::byte> bytes) {
      TUSK_TRY(for_source.Add(bytes));
      if (needs_second_digest) TUSK_TRY(for_target.Add(bytes));
      return sink(bytes);
    });
  });
  TUSK_TRY(created);
  TUSK_ASSIGN(Digest digest, for_source.Finish());
  bool is_intact = false;
  if (options_.skip_crc) {
    TUSK_ASSIGN(const FileStatus stored, to_.Stat(path));
    is_intact = stored.length == digest.length;
  } else {
    TUSK_ASSIGN(const Digest second, for_target.Finish());
    TUSK_ASSIGN(is_intact, HasDigest(target, needs_second_digest ? second : digest, Extent::kWholeFile, meter_));
  }
  if (!is_intact) return Corruption("the target does not have the bytes that were sent to it");
  return digest;
}

// A source that has grown meanwhile passes, because the copy has what the source had when it was opened.
Status FileCopy::VerifySource(const FileStatus& source, const Digest& digest) {
  if (options_.skip_crc) return OkStatus();
  // One read of an object never mixes versions, so a second one would prove nothing.
  if (from_.IsObjectStore() && from_.Checksum(source.path, dfs::ChecksumKind::kComposite).status().code() == Code::kUnimplemented)
    return OkStatus();
  const auto matches = HasDigest({from_, source}, digest, Extent::kPrefix, meter_);
  TUSK_TRY(OfSource(matches.status()));
  return OfSource(*matches ? OkStatus()
                           : Corruption("its checksum is not that of the bytes that were read; it may have changed"));
}

Status FileCopy::Publish(const WorkItem& item, const std::string& temporary) {
  TUSK_TRY(SyncAttributes(from_, item.source, to_, temporary, options_, {.are_just_written = true, .meter = meter_}));
  return to_.Rename(temporary, item.target, true);
}

Result<WorkResult> FileCopy::Copy(const WorkItem& item) {
  if (options_.compare_only || SplitIntoChunks({Action::kCopy, item.source, item.target}, options_).size() > 1) {
    return WorkResult{Outcome::kDifferent};
  }
  if (to_.IsObjectStore()) return Upload(item);
  WorkResult result{Outcome::kCopied};
  const Status done = WithTemporary(item.target, [&](const std::string& temporary) -> Status {
    if (!item.source.symlink.empty()) {
      TUSK_TRY(to_.CreateSymlink(item.source.symlink, temporary));
    } else {
      TUSK_ASSIGN(const Digest digest, WriteNewFile(item, temporary));
      TUSK_TRY(VerifySource(item.source, digest));
      result.bytes_copied = digest.length;
    }
    return Publish(item, temporary);
  });
  TUSK_TRY(done);
  return result;
}

// An object needs no temporary name. Its checksum has to be known before its first part is sent.
Result<WorkResult> FileCopy::Upload(const WorkItem& item) {
  if (!item.source.symlink.empty()) return InvalidArgument("S3 has no symlinks; leave it out with -filters");
  const StoredFile source{from_, item.source};
  const std::optional<Digest> known = options_.skip_crc ? std::nullopt : CompositeChecksum(source);
  WorkResult result{Outcome::kCopied};
  const auto produce = [&](const Sink& sink) -> Status {
    Digester digester(options_.skip_crc ? 0 : source.DigestBlockSize());
    const Status sent = Transfer(item, [&](std::span<const std::byte> bytes) {
      TUSK_TRY(digester.Add(bytes));
      return sink(bytes);
    });
    TUSK_TRY(sent);
    TUSK_ASSIGN(const Digest digest, digester.Finish());
    result.bytes_copied = digest.length;
    return known ? OkStatus() : VerifySource(item.source, digest);
  };
  TUSK_TRY(to_.Upload(item.target, item.source.length, known ? std::optional(known->crc32c) : std::nullopt, produce));
  return result;
}

Result<WorkResult> FileCopy::Keep(const WorkItem& item) {
  TUSK_ASSIGN(std::string different, SyncAttributes(from_, item.source, to_, item.target, options_, {.meter = meter_}));
  return WorkResult{.outcome = Outcome::kSkipped, .message = std::move(different)};
}

Result<WorkResult> FileCopy::CopyIfDifferent(const WorkItem& item) {
  const auto target = to_.StatLink(item.target);
  if (target.status().code() == Code::kNotFound) return Copy(item);
  TUSK_TRY(target.status());
  const bool lengths_fit = options_.compare_only ? target->length >= item.source.length : target->length == item.source.length;
  const bool is_comparable = lengths_fit && target->symlink.empty() && !target->under_construction;
  const bool needs_other_blocks =
      options_.Preserves(Attribute::kBlockSize) && !options_.compare_only && target->block_size != item.source.block_size;
  if (!is_comparable || needs_other_blocks) return Copy(item);
  const auto same = HaveSameBytes({from_, item.source}, {to_, *target}, meter_);
  if (options_.compare_only) TUSK_TRY(same.status());
  // A target that cannot be read is replaced. If the source cannot be read, the copy says so.
  if (!same.ok() || !*same) return Copy(item);
  TUSK_ASSIGN(WorkResult result, Keep(item));
  if (item.action == Action::kCopy) result = {Outcome::kCopied, item.source.length};
  return result;
}

Result<WorkResult> FileCopy::Append(const WorkItem& item) {
  TUSK_ASSIGN(FileStatus target, to_.StatLink(item.target));
  if (target.under_construction || target.length >= item.source.length) return CopyIfDifferent(item);
  const auto has_only_grown = BeginsWith({from_, item.source}, {to_, target}, meter_);
  if (!has_only_grown.ok() || !*has_only_grown) return Copy(item);
  const WorkItem end{Action::kAppend, item.source, item.target, target.length, item.source.length - target.length};
  if (!to_.Append(item.target, [&](const Sink& sink) { return Transfer(end, sink); }).ok()) return Copy(item);
  target.length = item.source.length;
  const auto same = HaveSameBytes({from_, item.source}, {to_, target}, meter_);
  if (!same.ok() || !*same) return Copy(item);
  TUSK_TRY(SyncAttributes(from_, item.source, to_, item.target, options_, {.meter = meter_}));
  return WorkResult{Outcome::kAppended, end.length};
}

Result<WorkResult> FileCopy::CopyChunk(const WorkItem& item) {
  const std::string path = ChunkPath(item, options_);
  WorkResult result{Outcome::kSkipped};
  if (const auto finished = to_.Stat(path); finished.ok() && finished->length == item.bytes()) {
    const uint64_t block_size = options_.skip_crc ? 0 : StoredFile{from_, item.source}.DigestBlockSize();
    if (auto digest = DigestOfFile({to_, *finished}, block_size, meter_); digest.ok()) {
      result.digest = *std::move(digest);
      return result;
    }
  }
  TUSK_TRY(WithTemporary(item.target, [&](const std::string& temporary) -> Status {
    TUSK_ASSIGN(result.digest, WriteNewFile(item, temporary));
    return to_.Rename(temporary, path, true);
  }));
  result.outcome = Outcome::kCopied;
  result.bytes_copied = result.digest.length;
  return result;
}

Status FileCopy::JoinChunks(std::span<const WorkItem> chunks, const Digest& digest) {
  const WorkItem& first = chunks.front();
  const auto now = from_.Stat(first.source.path);
  TUSK_TRY(OfSource(now.status()));
  const bool is_same_file =
      now->inode == first.source.inode && (!options_.skip_crc || now->modified_ms == first.source.modified_ms);
  if (Status verified = is_same_file ? VerifySource(*now, digest) : OfSource(SourceChanged()); !verified.ok()) {
    // The next run must not take these chunks for good ones.
    for (const WorkItem& chunk : chunks) TUSK_TRY(to_.Delete(ChunkPath(chunk, options_), dfs::Trash::kSkip));
    return verified;
  }
  return WithTemporary(first.target, [&](const std::string& temporary) -> Status {
    TUSK_TRY(to_.Rename(ChunkPath(first, options_), temporary, false));
    for (size_t next = 1; next < chunks.size();) {
      std::vector<std::string> paths;
      for (size_t bytes = 0; next < chunks.size() && bytes < kMaxConcatPathBytes; bytes += paths.back().size()) {
        paths.push_back(ChunkPath(chunks[next++], options_));
      }
      TUSK_TRY(to_.Concat(temporary, paths).WithContext("cannot join the chunks (-blocksperchunk 0 makes none)"));
    }
    TUSK_ASSIGN(const FileStatus joined, to_.Stat(temporary));
    if (joined.length != digest.length) return Corruption("the joined chunks do not have the length of the source");
    return Publish(first, temporary);
  });
}

}  // namespace tusk::mr::distcp
