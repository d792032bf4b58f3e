#include "ingest/collect/delivery.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"
#include "dfs/protocol/restore_mark.h"

namespace tusk::collect {

Result<bool> Delivery::Step() {
  const std::optional<Segment> segment = spool_.Oldest();
  if (!segment) return false;
  if (segment->is_for_table()) {
    if (table_ != nullptr) return table_->Step(*segment);
    return InvalidArgument("the spool has records for a table; give the flow its `table` back until they are sent");
  }
  auto sent = Send(*segment);
  if (sent.ok()) return sent;
  out_.reset();
  return sent.status().WithContext("cannot send to " + segment->target);
}

Result<bool> Delivery::Send(const Segment& segment) {
  if (out_ == nullptr && warn_) TUSK_TRY(WarnOfRestore(segment));
  if (out_ == nullptr) TUSK_TRY(TakeOver(segment));
  if (out_ != nullptr) {
    if (out_->position() == segment.bytes && !segment.sealed) return false;
    const uint64_t before = out_->position();
    TUSK_TRY(Copy(segment));
    CHECK_GE(out_->position(), segment.bytes) << "a part of " << segment.target << " has not been sent";
    TUSK_TRY(segment.sealed ? out_->Close() : out_->Sync());
    sent_bytes_ += segment.bytes - before;
    if (!segment.sealed) return true;
    out_.reset();
  }
  TUSK_TRY(spool_.Drop(segment));
  return true;
}

// The spool no longer has the segments that were delivered after the backup.
Status Delivery::WarnOfRestore(const Segment& segment) {
  const auto attributes = files_.GetXattrs("/", {});
  if (attributes.status().code() == Code::kPermissionDenied) return OkStatus();
  TUSK_TRY(attributes.status());
  const auto mark = std::ranges::find(*attributes, dfs::kRestoreMark, &dfs::Xattr::name);
  if (mark == attributes->end()) return OkStatus();
  const std::string path = storage::JoinPath(spool_.folder(), "restored");
  const auto known = storage::ReadFile(spool_.disk(), path);
  if (known.ok() && *known == mark->value) return OkStatus();
  if (segment.number > 1) {
    warn_(NotFound("the cluster has been restored from a backup of " + mark->value.substr(0, mark->value.find('\n')) +
                   " UTC, and lacks what was delivered between then and " + segment.target + "; load those records again"));
  }
  // On a full disk, it is sending that makes room.
  const Status stored = storage::WriteFileAtomically(spool_.disk(), path, mark->value);
  return stored.code() == Code::kNoSpace ? OkStatus() : stored;
}

// Opens the segment's file, unless it is complete.
Status Delivery::TakeOver(const Segment& segment) {
  CHECK(out_ == nullptr) << "recovering the lease would take the file from this delivery's own stream";
  const auto closed = files_.RecoverLease(segment.target);
  if (closed.status().code() == Code::kNotFound) {
    TUSK_ASSIGN(out_, files_.Create(segment.target, {.bytes_follow = true, .durable = true}));
    return OkStatus();
  }
  TUSK_TRY(closed.status());
  if (!*closed)
    return Status(Code::kLeaseConflict, "its last block is not recovered yet; tusk doctor says whether its DataNodes are there");
  TUSK_ASSIGN(const dfs::FileStatus file, files_.Stat(segment.target));
  if (file.length > segment.bytes) {
    return FailedPrecondition("it has " + std::to_string(file.length) + " bytes where " + std::to_string(segment.bytes) +
                              " were collected, so somebody else has written to it; move it away, and it is sent anew");
  }
  TUSK_TRY(CheckSentBytes(segment, file.length));
  if (file.length < segment.bytes || !segment.sealed) {
    TUSK_ASSIGN(out_, files_.Append(segment.target));
    if (out_->position() != file.length) return Aborted("somebody else has written to it a moment ago");
  }
  return OkStatus();
}

// An agent with a copy of this spool, as on a cloned machine, chooses the same names for other records.
Status Delivery::CheckSentBytes(const Segment& segment, uint64_t length) {
  if (length == 0) return OkStatus();
  TUSK_ASSIGN(const auto file, spool_.OpenSegment(segment));
  TUSK_ASSIGN(const auto in, files_.Open(segment.target));
  std::vector<std::byte> sent(buffer_.size());
  for (uint64_t offset = 0; offset < length; offset += buffer_.size()) {
    const auto collected = std::span(buffer_).first(std::min<uint64_t>(buffer_.size(), length - offset));
    TUSK_TRY(storage::ReadExactly(*file, offset, collected));
    TUSK_ASSIGN(const size_t count, in->ReadAt(offset, std::span(sent).first(collected.size())));
    if (!std::ranges::equal(collected, std::span(sent).first(count))) {
      return FailedPrecondition(
          "it has other bytes than were collected, so somebody else has written to it; move it away, and it is sent anew");
    }
  }
  return OkStatus();
}

Status Delivery::Copy(const Segment& segment) {
  TUSK_ASSIGN(const auto file, spool_.OpenSegment(segment));
  while (out_->position() < segment.bytes) {
    const auto part = std::span(buffer_).first(std::min<uint64_t>(buffer_.size(), segment.bytes - out_->position()));
    TUSK_TRY(storage::ReadExactly(*file, out_->position(), part));
    TUSK_TRY(out_->Write(part));
  }
  return OkStatus();
}

}  // namespace tusk::collect
