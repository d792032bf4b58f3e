#include "ingest/collect/intake.h"

#include <cstdlib>

#include "common/base/try.h"
#include "common/base/units.h"

namespace tusk::collect {
namespace {

// A clock that was set back ends a piece, too.
bool IsComplete(const Piece& piece, const FlowSettings& flow, const Spool::Naming& next) {
  return piece.bytes >= flow.roll_bytes || std::abs(next.now_ms - piece.begun_ms) >= flow.roll_interval.count() ||
         !piece.target.starts_with(next.stem) || !piece.target.ends_with(next.extension);
}

}  // namespace

Result<Intake::Next> Intake::Step() {
  if (!waits_) {
    if (spool_.bytes() >= flow_.spool_bytes) {
      TUSK_TRY(spool_.Seal());
      return Status(Code::kNoSpace, "the spool has reached spool_bytes, " + FormatBytes(flow_.spool_bytes));
    }
    batch_.Clear();
    TUSK_TRY(source_.Read(&batch_));
    waits_ = true;
  }
  const Status stored = StoreBatch();
  // Only a sealed piece is dropped when it has been sent, and makes room.
  if (stored.code() == Code::kNoSpace) TUSK_TRY(spool_.Seal());
  TUSK_TRY(stored);
  return source_.ended() ? Next::kNever : batch_.full() ? Next::kAtOnce : Next::kLater;
}

Result<Intake::Next> Intake::Finish() {
  if (waits_) TUSK_TRY(Step().status());
  TUSK_TRY(spool_.Seal());
  return Next::kNever;
}

Status Intake::StoreBatch() {
  const int64_t now_ms = clock_.WallMillis();
  const Spool::Naming naming{flow_.table.empty() ? FolderAt(flow_.to, now_ms) + "/" + host_ + "-" + flow_.name : "table",
                             std::string(flow_.format == Format::kLines ? kLinesExtension : kJsonExtension), now_ms};
  if (const auto piece = spool_.Growing(); piece && IsComplete(*piece, flow_, naming)) TUSK_TRY(spool_.Seal());
  TUSK_TRY(spool_.Add(batch_.lines, source_.Position(), naming));
  waits_ = false;
  records_ += batch_.records;
  unparsed_ += batch_.unparsed;
  return OkStatus();
}

}  // namespace tusk::collect
