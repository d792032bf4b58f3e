#include "sqlgateway/views/micro_batch.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/storage/tables/row_count.h"
#include "sqlgateway/views/row_difference.h"

namespace tusk::sql::views {
namespace {

bool NeedsAllRows(const ViewQueries& queries, const StepPlan& plan, const std::vector<InputRows>& sources) {
  for (size_t i = 0; i < plan.occurrences.size(); ++i) {
    if (sources[plan.occurrences[i].source].has_changed() && plan.IsRecomputedBy(i)) return true;
  }
  return plan.reads_clock && plan.entering_rows.empty() && queries.has_clock_moved();
}

}  // namespace

uint64_t BytesToApply(const ViewQueries& queries, const StepPlan& plan, const std::vector<InputRows>& sources) {
  const bool needs_all = NeedsAllRows(queries, plan, sources);
  uint64_t bytes = 0;
  for (const Occurrence& occurrence : plan.occurrences)
    bytes += needs_all ? sources[occurrence.source].after.bytes : sources[occurrence.source].changed_bytes;
  return bytes;
}

Result<Relation> MicroBatch::ComputeAll() {
  progress_.was_recomputed = true;
  TUSK_ASSIGN(Relation rows, rows_.All());
  if (!plan_.keyed) return rows;
  TUSK_ASSIGN(progress_.watermark_us, AdvanceWatermark(queries_, plan_, progress_.watermark_us));
  return StateOfRows(queries_, *plan_.keyed, rows);
}

Result<Relation> MicroBatch::StateInFiles(const std::vector<tables::DataFile>& files) {
  TUSK_ASSIGN(const Relation placed,
              ReadState(queries_, *plan_.keyed, *state_, warehouse::StoredRows(queries_.context(), *state_, files)));
  return WithoutPlaces(queries_, *plan_.keyed, placed);
}

Status MicroBatch::Rebuild() {
  uint64_t bytes = 0;
  for (size_t i = 0; i < plan_.occurrences.size(); ++i) bytes += rows_.InputOf(i).after.bytes;
  TUSK_ASSIGN(Relation rows, ComputeAll());
  if (plan_.keyed) {
    TUSK_ASSIGN(const std::string stored, StoredState(queries_, *plan_.keyed, rows, *state_));
    TUSK_TRY(ReplaceRows(queries_.context(), *state_, stored, queries_.RunnerFor(bytes)));
    if (!plan_.stores_output) return OkStatus();
    TUSK_ASSIGN(const tables::SnapshotPtr written, WithOwnChanges(*state_));
    TUSK_ASSIGN(const Relation state, StateInFiles(written->files));
    TUSK_ASSIGN(rows, ResultOfState(queries_, plan_, state, progress_.watermark_us));
    bytes = BytesOfFiles(written->files);
  }
  TUSK_ASSIGN(const dialect::Query query, queries_.QueryForTable(rows));
  TUSK_ASSIGN(const warehouse::Target table,
              plan_.output_fields.empty() ? WithResultTypes(queries_.context().engine, output_, query) : output_);
  if (table.snapshot->metadata != output_.snapshot->metadata)
    warehouse::ChangeMetadata(queries_.context(), output_, table.snapshot->metadata, "REFRESH");
  return ReplaceRows(queries_.context(), table, warehouse::FittedRows(table, query.sql), queries_.RunnerFor(bytes));
}

Status MicroBatch::Recompute() {
  TUSK_ASSIGN(Relation rows, ComputeAll());
  if (plan_.keyed) {
    TUSK_ASSIGN(const Relation state, queries_.Materialize(rows));
    TUSK_ASSIGN(const std::string stored, StoredState(queries_, *plan_.keyed, state, *state_));
    TUSK_TRY(ChangeRowsTo(queries_, lookup_, *state_, stored).status());
    TUSK_ASSIGN(rows, ResultOfState(queries_, plan_, state, progress_.watermark_us));
  }
  TUSK_ASSIGN(const std::string stored, queries_.StoredForm(rows, output_));
  TUSK_ASSIGN(const std::string earlier, EarlierOutput());
  return ChangeOutput(stored, "SELECT * FROM " + earlier);
}

Result<std::string> MicroBatch::OutputOfState(const tables::Snapshot& state, Watermark watermark) {
  TUSK_ASSIGN(const Relation rows, StateInFiles(state.files));
  TUSK_ASSIGN(const Relation result, ResultOfState(queries_, plan_, rows, watermark));
  return queries_.StoredForm(result, output_);
}

Result<std::string> MicroBatch::EarlierOutput() {
  if (plan_.stores_output) return warehouse::StoredRows(queries_.context(), output_, output_.snapshot->files);
  TUSK_ASSIGN(const std::string rows, OutputOfState(*state_->snapshot, earlier_watermark_));
  return "(" + rows + ")";
}

Status MicroBatch::ChangeOutput(const std::string& added, const std::string& removed) {
  TUSK_ASSIGN(change_, plan_.stores_output
                           ? ApplyDifference(queries_, lookup_, output_, added, removed)
                           : NetChangeOf(queries_, output_.snapshot->metadata, "(" + added + ")", "(" + removed + ")"));
  return OkStatus();
}

Result<InputRows> MicroBatch::AsSource() {
  const auto shown = [this](const std::string& rows) {
    return rows.empty() ? rows : ShownRows(output_.snapshot->metadata, rows);
  };
  InputRows source{.added = shown(change_.added), .removed = shown(change_.removed), .changed_bytes = change_.bytes};
  TUSK_ASSIGN(const tables::SnapshotPtr written, WithOwnChanges(plan_.stores_output ? output_ : *state_));
  if (plan_.stores_output) {
    source.before = VersionOf(queries_.context(), output_);
    source.after = VersionOf(queries_.context(), {output_.relation, written});
    return source;
  }
  TUSK_ASSIGN(const std::string before, EarlierOutput());
  TUSK_ASSIGN(const std::string after, OutputOfState(*written, progress_.watermark_us));
  source.before = {shown(before)};
  source.after = {.rows = shown("(" + after + ")"), .bytes = BytesOfFiles(written->files)};
  return source;
}

Status MicroBatch::ApplyChanges() {
  if (NeedsAllRows(queries_, plan_, rows_.sources())) return Recompute();
  TUSK_ASSIGN(Difference rows, rows_.Change());
  if (!plan_.keyed) return ApplyToOutput(rows);
  Watermark watermark = progress_.watermark_us;
  if (const auto& plan = plan_.watermark; plan && !rows_.InputOf(plan->occurrence).added.empty()) {
    rows_.BindOccurrence(plan->occurrence, rows_.InputOf(plan->occurrence).added);
    TUSK_ASSIGN(watermark, AdvanceWatermark(queries_, plan_, watermark));
  }
  TUSK_ASSIGN(rows.removed, queries_.UnlessEmpty(rows.removed));
  if (!rows.added && !rows.removed) return OkStatus();
  if (rows.removed || queries_.runner() || plan_.watermark || !plan_.keyed->is_rewritable || !IsSmall(*state_) ||
      (plan_.stores_output && !IsSmall(output_)))
    return ApplyToState(rows, watermark);
  return RewriteSmallState(*rows.added);
}

bool MicroBatch::IsSmall(const warehouse::Target& table) const {
  constexpr uint64_t kMaxRewrittenRows = 2000, kMaxRewrittenBytes = 64 << 10;
  uint64_t rows = 0;
  for (const tables::DataFile& file : table.snapshot->files) rows += tables::RowsOf(file);
  return rows > 0 && rows <= kMaxRewrittenRows && BytesOfFiles(table.snapshot->files) <= kMaxRewrittenBytes &&
         !lookup_.HasLargeFile(*table.snapshot);
}

// This takes four queries. Finding and hiding single rows takes four times as many, and their planning is most of the cost.
Status MicroBatch::RewriteSmallState(const Relation& added) {
  const KeyedPlan& plan = *plan_.keyed;
  warehouse::Context& context = queries_.context();
  TUSK_ASSIGN(const Relation before, StateInFiles(state_->snapshot->files));
  TUSK_ASSIGN(const Relation delta, queries_.Apply(plan.partial, kRowsName, added));
  TUSK_ASSIGN(const Relation states, queries_.UnionAll(before, delta));
  TUSK_ASSIGN(const Relation merged, queries_.Apply(plan.merge, kStatesName, states));
  TUSK_ASSIGN(const std::string stored, StoredState(queries_, plan, merged, *state_));
  TUSK_TRY(ReplaceRows(context, *state_, stored));
  TUSK_ASSIGN(const tables::SnapshotPtr written, WithOwnChanges(*state_));
  TUSK_ASSIGN(const std::string rows, OutputOfState(*written, std::nullopt));
  TUSK_ASSIGN(const std::string earlier, EarlierOutput());
  TUSK_ASSIGN(change_, NetChangeOf(queries_, output_.snapshot->metadata, "(" + rows + ")", earlier));
  if (!plan_.stores_output) return OkStatus();
  if (!change_.removed.empty()) return ReplaceRows(context, output_, rows);
  // A stream can follow a view that only grows.
  return change_.added.empty() ? OkStatus() : AppendRows(context, output_, "SELECT * FROM " + change_.added);
}

Status MicroBatch::ApplyToOutput(const Difference& result) {
  if (!result.added && !result.removed) return OkStatus();
  TUSK_ASSIGN(const std::string first, queries_.StoredForm(result.added ? *result.added : *result.removed, output_));
  if (result.removed) {
    TUSK_ASSIGN(const std::string removed, result.added ? queries_.StoredForm(*result.removed, output_) : first);
    return ChangeOutput(result.added ? first : "SELECT * FROM (" + first + ") WHERE false", removed);
  }
  if (plan_.output_fields.empty()) return AppendRows(queries_.context(), output_, first, queries_.runner());
  TUSK_ASSIGN(const KeptRows kept, queries_.Store(first));
  TUSK_ASSIGN(const uint64_t count, queries_.CountRows(kept.from));
  if (count == 0) return OkStatus();
  change_ = {.added = kept.from, .bytes = kept.bytes};
  return plan_.stores_output ? AppendRows(queries_.context(), output_, "SELECT * FROM " + kept.from, queries_.runner())
                             : OkStatus();
}

}  // namespace tusk::sql::views
