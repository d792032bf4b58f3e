#include "ingest/collect/delivery.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"

namespace tusk::collect {

Result<bool> Delivery::Step() {
  const std::optional<Piece> piece = spool_.Oldest();
  if (!piece) return false;
  if (piece->is_for_table()) {
    if (table_ != nullptr) return table_->Step(*piece);
    return InvalidArgument("the spool has records for a table; give the flow its `table` back until they are sent");
  }
  auto sent = Send(*piece);
  if (sent.ok()) return sent;
  out_.reset();
  return sent.status().WithContext("cannot send to " + piece->target);
}

Result<bool> Delivery::Send(const Piece& piece) {
  if (out_ == nullptr) TUSK_TRY(TakeOver(piece));
  if (out_ != nullptr) {
    if (out_->position() == piece.bytes && !piece.sealed) return false;
    const uint64_t before = out_->position();
    TUSK_TRY(Copy(piece));
    DCHECK_GE(out_->position(), piece.bytes) << "a part of " << piece.target << " has not been sent";
    TUSK_TRY(piece.sealed ? out_->Close() : out_->Sync());
    sent_bytes_ += piece.bytes - before;
    if (!piece.sealed) return true;
    out_.reset();
  }
  TUSK_TRY(spool_.Drop(piece));
  return true;
}

// Opens the piece's file, unless it is complete.
Status Delivery::TakeOver(const Piece& piece) {
  DCHECK(out_ == nullptr) << "recovering the lease would take the file from this delivery's own stream";
  const auto closed = files_.RecoverLease(piece.target);
  if (closed.status().code() == Code::kNotFound) {
    TUSK_ASSIGN(out_, files_.Create(piece.target, {.bytes_follow = true, .durable = true}));
    return OkStatus();
  }
  TUSK_TRY(closed.status());
  if (!*closed)
    return Status(Code::kLeaseConflict, "its last block is not recovered yet; tusk doctor says whether its DataNodes are there");
  TUSK_ASSIGN(const dfs::FileStatus file, files_.Stat(piece.target));
  if (file.length > piece.bytes) {
    return FailedPrecondition("it has " + std::to_string(file.length) + " bytes where " + std::to_string(piece.bytes) +
                              " were collected, so somebody else has written to it; move it away, and it is sent anew");
  }
  if (file.length < piece.bytes || !piece.sealed) {
    TUSK_ASSIGN(out_, files_.Append(piece.target));
  }
  return OkStatus();
}

Status Delivery::Copy(const Piece& piece) {
  TUSK_ASSIGN(const auto file, spool_.OpenPiece(piece));
  while (out_->position() < piece.bytes) {
    const auto part = std::span(buffer_).first(std::min<uint64_t>(buffer_.size(), piece.bytes - out_->position()));
    TUSK_TRY(storage::ReadExactly(*file, out_->position(), part));
    TUSK_TRY(out_->Write(part));
  }
  return OkStatus();
}

}  // namespace tusk::collect
