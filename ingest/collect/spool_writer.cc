#include "ingest/collect/spool_writer.h"

#include <cstdlib>

#include "common/base/try.h"
#include "common/base/units.h"

namespace tusk::collect {
namespace {

// A clock that was set back ends a segment, too.
bool IsComplete(const Segment& segment, const FlowSettings& flow, const Spool::Naming& next) {
  return segment.bytes >= flow.roll_bytes || std::abs(next.now_ms - segment.begun_ms) >= flow.roll_interval.count() ||
         !segment.target.starts_with(next.stem) || !segment.target.ends_with(next.extension);
}

}  // namespace

Result<SpoolWriter::Next> SpoolWriter::Step() {
  if (!waits_) {
    if (spool_.bytes() >= flow_.spool_bytes) {
      TUSK_TRY(spool_.Seal());
      return Status(Code::kNoSpace, "the spool has reached spool_bytes, " + FormatBytes(flow_.spool_bytes));
    }
    batch_.Clear();
    batch_.marks_csv_rows = !flow_.table.empty();
    batch_.encoding = flow_.encoding;
    TUSK_TRY(source_.Read(&batch_));
    waits_ = true;
  }
  const Status stored = StoreBatch();
  // Only a sealed segment is dropped when it has been sent, and makes room.
  if (stored.code() == Code::kNoSpace) TUSK_TRY(spool_.Seal());
  TUSK_TRY(stored);
  return source_.ended() ? Next::kNever : batch_.full() ? Next::kAtOnce : Next::kLater;
}

Result<SpoolWriter::Next> SpoolWriter::Finish() {
  if (waits_) TUSK_TRY(Step().status());
  TUSK_TRY(spool_.Seal());
  return Next::kNever;
}

Status SpoolWriter::StoreBatch() {
  const int64_t now_ms = clock_.WallMillis();
  const Spool::Naming naming{flow_.table.empty() ? FolderAt(flow_.to, now_ms) + "/" + host_ + "-" + flow_.name : "table",
                             std::string(flow_.format == Format::kLines ? kLinesExtension : kJsonExtension), now_ms};
  if (const auto segment = spool_.Growing(); segment && IsComplete(*segment, flow_, naming)) TUSK_TRY(spool_.Seal());
  TUSK_TRY(spool_.Add(batch_.lines, source_.Position(), naming));
  waits_ = false;
  records_ += batch_.records;
  unparsed_ += batch_.unparsed;
  return OkStatus();
}

}  // namespace tusk::collect
