#include "sqlgateway/views/maintainer.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/base/invariants.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/engine/codecs/output_settings.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/storage/catalog/passwords.h"
#include "sqlgateway/storage/tables/checkpoint.h"
#include "sqlgateway/storage/tables/vacuum.h"
#include "sqlgateway/values/times/settings.h"
#include "sqlgateway/views/micro_batch.h"

namespace tusk::sql::views {
namespace {

constexpr const char* kBatchMark = "tusk.continuous_view";
constexpr std::string_view kPositionPrefix = "position-";
constexpr uint64_t kMaxPositionBytes = 1ull << 30;
constexpr int kMaxRechecks = 100;

int64_t LastBatchOf(const tables::Snapshot& view) {
  const auto mark = view.transactions.find(kBatchMark);
  return mark == view.transactions.end() ? 0 : mark->second;
}

// Whether the name is the prefix and a number below the limit.
bool HasNumberBelow(std::string_view name, std::string_view prefix, int64_t limit) {
  if (!name.starts_with(prefix)) return false;
  int64_t number = 0;
  const auto [end, error] = std::from_chars(name.data() + prefix.size(), name.data() + name.size(), number);
  return error == std::errc() && end == name.data() + name.size() && number < limit;
}

std::string SessionSettingsOf(const ViewOptions& options) {
  return times::EncodeSession({options.time_zone, options.date_style, options.interval_style}, {}) +
         engine::EncodeOutputSettings(options.extra_float_digits, options.bytea_output);
}

// A context whose uncommitted changes and marks end with it.
struct BatchContext {
  explicit BatchContext(warehouse::Warehouse& warehouse) : context(warehouse.NewContext(std::to_string(SecureRandom64()))) {}
  ~BatchContext() {
    context.transaction.Clear();
    context.names.ForgetMarks();
  }
  BatchContext(const BatchContext&) = delete;

  warehouse::Context context;
};

// Removes the files of a micro-batch that will certainly not be committed, so that a failing view does not fill the disks.
void DeleteWrittenFiles(warehouse::Context& context) {
  for (const warehouse::TableChange& change : context.transaction.tables()) {
    for (const tables::DataFile& file : change.added)
      (void)context.catalog.files().Delete(change.folder + "/" + file.path, false, dfs::Trash::kSkip).ok();
  }
}

// A small change may be in a temporary table, which the tasks of a large step cannot read.
Status StageSmallChanges(ViewQueries& queries, const StepPlan& step, std::vector<InputRows>* sources) {
  for (const Occurrence& occurrence : step.occurrences) {
    InputRows& source = (*sources)[occurrence.source];
    for (std::string* rows : {&source.added, &source.removed}) {
      if (rows->empty() || queries.RunnerFor(source.changed_bytes)) continue;
      TUSK_ASSIGN(const KeptRows staged, queries.StoreSmall("SELECT * FROM " + *rows));
      *rows = staged.from;
    }
  }
  return OkStatus();
}

// A wrong position would make every later micro-batch wrong, so it is checked before its commit.
Status CheckPositionInvariants(const std::string& view, const ViewPosition& before, const ViewPosition& next) {
  Invariants check("the view " + view);
  check.Require(next.inputs.size() == before.inputs.size(), "each input has a position");
  check.Require(next.watermark_us >= before.watermark_us, "the watermark never goes back");
  check.Require(before.batches > 0 || next.recomputations > 0, "the first micro-batch reads all rows");
  return check.status();
}

Result<PlannedInput> WithPasswordsOfTopic(warehouse::Context& context, PlannedInput input,
                                          const warehouse::FilesOfUser& files_of) {
  catalog::Relation& topic = input.stored;
  if (catalog::PasswordFolderOf(context.catalog.warehouse(), *topic.definition).empty()) return input;
  std::shared_ptr<dfs::FileSystem> files = context.catalog.shared_files();
  if (topic.owner != context.user && files_of) {
    TUSK_ASSIGN(files, files_of(topic.owner));
  }
  TUSK_ASSIGN(catalog::Definition whole,
              catalog::WithPasswords(*files, context.catalog.warehouse(), topic.owner, *topic.definition));
  topic.definition = std::make_shared<const catalog::Definition>(std::move(whole));
  return input;
}

}  // namespace

Maintainer::Maintainer(warehouse::Warehouse& warehouse, warehouse::Target view, ViewOptions options, IndexPolicy policy,
                       const Clock& clock)
    : warehouse_(warehouse),
      clock_(clock),
      view_(std::move(view)),
      options_(std::move(options)),
      directory_(GenerationDirectory(view_.relation.folder, options_.generation)),
      lookup_(policy),
      batch_(LastBatchOf(*view_.snapshot)) {}

Result<std::unique_ptr<Maintainer>> Maintainer::Open(warehouse::Warehouse& warehouse, const dialect::Name& name,
                                                     IndexPolicy policy, const Clock& clock,
                                                     const warehouse::FilesOfUser& files_of) {
  TUSK_ASSIGN(const catalog::Relation relation, warehouse.Resolve(name));
  TUSK_ASSIGN(const tables::SnapshotPtr snapshot, warehouse.catalog().Snapshot(relation.folder));
  TUSK_ASSIGN(const std::optional<ViewOptions> options, ViewOptionsOf(snapshot->metadata));
  const std::optional<warehouse::MaterializedView> view = warehouse::MaterializedViewOf(snapshot->metadata);
  if (!options || !view) return Refuse(sqlstate::kWrongObjectType, "\"" + name.name + "\" is not a continuous view");
  std::unique_ptr<Maintainer> maintainer(new Maintainer(warehouse, {relation, snapshot}, *options, policy, clock));
  maintainer->is_paused_ = !view->populated;
  if (view->populated) TUSK_TRY(maintainer->Load(view->text, files_of));
  return maintainer;
}

Status Maintainer::Load(const std::string& text, const warehouse::FilesOfUser& files_of) {
  TUSK_TRY(warehouse_.engine().SetTimeZone(SessionSettingsOf(options_)));
  BatchContext batch(warehouse_);
  ViewQueries queries(batch.context);
  TUSK_ASSIGN(plan_, PlanView(queries, text, options_));
  for (const PlannedInput& input : plan_.inputs) {
    if (input.kind == PlannedInput::Kind::kTable) {
      TUSK_ASSIGN(auto table, OpenTableInput(batch.context, input, lookup_));
      inputs_.push_back(std::move(table));
    } else if (input.kind == PlannedInput::Kind::kDirectory) {
      inputs_.push_back(OpenDirectoryInput(input, plan_.RereadsInputs()));
    } else {
      TUSK_ASSIGN(const PlannedInput whole, WithPasswordsOfTopic(batch.context, input, files_of));
      TUSK_ASSIGN(auto topic, OpenKafkaInput(whole, inputs_.size(), directory_,
                                             plan_.RereadsInputs() ? TopicRecordsFolder(directory_, inputs_.size()) : ""));
      inputs_.push_back(std::move(topic));
    }
  }
  TUSK_TRY(LoadPosition());
  return AdoptPlan(batch.context);
}

Status Maintainer::LoadPosition() {
  const Result<std::string> stored = dfs::ReadWholeFile(warehouse_.catalog().files(), PositionPath(batch_), kMaxPositionBytes);
  if (stored.status().code() == Code::kNotFound) {
    // Each commit of a generation deletes the position before it, so only one without a commit has no such file.
    TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, warehouse_.catalog().files().List(directory_));
    const auto is_position = [](const dfs::FileStatus& file) { return dfs::PathName(file.path).starts_with(kPositionPrefix); };
    return std::ranges::any_of(entries, is_position) ? Aborted("another job has committed to the view") : OkStatus();
  }
  if (!stored.ok()) return stored.status();
  TUSK_ASSIGN(position_, DecodeViewPosition(*stored));
  return OkStatus();
}

// The steps change with the ordinary views and the columns that the query reads. They then begin again in a new directory.
Status Maintainer::AdoptPlan(warehouse::Context& context) {
  const std::string fingerprint = plan_.Fingerprint();
  const bool is_same = position_.plan_directory.substr(position_.plan_directory.rfind('-') + 1) == fingerprint;
  const bool reads_topic = std::ranges::count(plan_.inputs, PlannedInput::Kind::kKafka, &PlannedInput::kind) > 0;
  has_new_plan_ = position_.batches == 0 || (!is_same && !reads_topic);
  if (has_new_plan_) {
    position_.inputs.assign(inputs_.size(), {});
    position_.watermark_us.reset();
    position_.step_watermarks_us.clear();
    position_.plan_directory = PlanDirectoryName(plan_, position_.batches == 0 ? 0 : batch_);
    const Status made = context.catalog.files().Mkdirs(StepDirectory(), false);
    if (made.code() != Code::kAlreadyExists) TUSK_TRY(made);
    return CreateStepTables(context, plan_, StepDirectory());
  }
  if (is_same && position_.inputs.size() == inputs_.size()) return OkStatus();
  return Refuse(sqlstate::kDataCorrupted, "the stored position of the view does not fit its query",
                "Run REFRESH MATERIALIZED VIEW.");
}

Result<bool> Maintainer::Step(bool prefers_recomputation) {
  BatchContext batch(warehouse_);
  warehouse::Context& context = batch.context;
  TUSK_ASSIGN(tables::SnapshotPtr newest, context.catalog.Snapshot(view_.relation.folder));
  if (newest->metadata != view_.snapshot->metadata) return Aborted("the view has been altered or refreshed");
  if (LastBatchOf(*newest) != batch_) return Aborted("another job has committed to the view");
  view_.snapshot = std::move(newest);
  if (is_paused_) return false;
  TUSK_ASSIGN(const bool has_new_waiters, waiters_.Collect(context.catalog.files()));
  if (has_new_waiters) {
    ticked_ms_ = 0;
    for (const auto& input : inputs_) input->LookForEnd();
  }
  TUSK_TRY(CheckDefinitions(context));
  TUSK_ASSIGN(const bool has_committed, CommitChanges(context, prefers_recomputation));
  if (std::ranges::all_of(inputs_, &ViewInput::HasReachedEnd)) TUSK_TRY(waiters_.Release(context.catalog.files()));
  return has_committed;
}

Status Maintainer::CheckDefinitions(warehouse::Context& context) const {
  for (const catalog::Relation& view : plan_.views) {
    TUSK_ASSIGN(const std::optional<catalog::Relation> now, context.names.Find({view.schema, view.name}));
    if (!now || !now->definition || *now->definition != *view.definition)
      return Aborted("the view " + view.name + " has changed");
  }
  return OkStatus();
}

Result<bool> Maintainer::CommitChanges(warehouse::Context& context, bool prefers_recomputation) {
  TUSK_ASSIGN(ViewPosition next, PollInputs(context));
  if (reads_clock()) next.clock_ms = clock_.WallMillis();
  const bool has_news = has_new_plan_ || next.inputs != position_.inputs;
  if (!has_news && !(reads_clock() && std::abs(next.clock_ms - ticked_ms_) >= kTickMillis)) return false;
  ticked_ms_ = next.clock_ms;

  const bool forgets_rows = !plan_.RereadsInputs() && plan_.inputs.front().kind == PlannedInput::Kind::kKafka;
  is_computing_ = true;
  if (const Status computed = Compute(context, has_new_plan_ || (prefers_recomputation && !forgets_rows), &next);
      !computed.ok()) {
    DeleteWrittenFiles(context);
    // The tables of the steps may have been read after the commit of another job, and then do not fit each other.
    TUSK_ASSIGN(const tables::SnapshotPtr newest, context.catalog.Snapshot(view_.relation.folder));
    return LastBatchOf(*newest) == batch_ ? computed : Aborted("another job has committed to the view");
  }
  is_computing_ = false;
  const bool commits = has_news || !context.transaction.tables().empty();
  if (commits) {
    ++next.batches;
    TUSK_TRY(Commit(context, next));
    (void)context.catalog.files().Delete(PositionPath(batch_++), false, dfs::Trash::kSkip).ok();  // or DeleteUnused does
    position_ = std::move(next);
    has_new_plan_ = false;
  }
  for (const auto& input : inputs_) input->OnCommitted();
  return commits;
}

Result<ViewPosition> Maintainer::PollInputs(warehouse::Context& context) {
  ViewPosition next = position_;
  for (size_t i = 0; i < inputs_.size(); ++i) {
    TUSK_ASSIGN(next.inputs[i], inputs_[i]->Poll(context, position_.inputs[i]));
  }
  if (std::ranges::count(plan_.inputs, PlannedInput::Kind::kTable, &PlannedInput::kind) < 2) return next;
  // If no table has changed since it was read, the view sees all of a transaction or nothing of it.
  for (int round = 0; round < kMaxRechecks; ++round) {
    bool has_moved = false;
    for (size_t i = 0; i < inputs_.size(); ++i) {
      TUSK_ASSIGN(std::optional<InputPosition> moved, inputs_[i]->Recheck(context));
      has_moved |= moved.has_value();
      if (moved) next.inputs[i] = std::move(*moved);
    }
    if (!has_moved) return next;
  }
  return Unavailable("the tables of the view change too often to be read as of one moment");
}

Result<std::vector<InputRows>> Maintainer::ReadInputs(ViewQueries& queries, bool only_after) {
  std::vector<InputRows> rows;
  for (size_t i = 0; i < inputs_.size(); ++i) {
    TUSK_ASSIGN(rows.emplace_back(), inputs_[i]->Read(queries, position_.inputs[i], only_after));
  }
  return rows;
}

Status Maintainer::Compute(warehouse::Context& context, bool recomputes, ViewPosition* next) {
  ViewQueries queries(context);
  if (runner_for_) {
    queries.UseJobs(std::bind_front(runner_for_, std::ref(context), SessionSettingsOf(options_)),
                    directory_ + "/" + std::string(kScratchPrefix) + "rows-" + context.id);
  }
  // An enum may have got new labels.
  for (const PlannedInput& input : plan_.inputs) {
    for (const analyzer::RelationColumn& column : input.relation.columns) {
      if (!column.type.user) continue;
      TUSK_ASSIGN(const auto type, queries.stored().FindType({column.type.user->schema, column.type.user->name}));
      if (!type || type->labels != column.type.user->labels)
        return Aborted("the type " + column.type.user->name + " has changed");
    }
  }
  TUSK_ASSIGN(std::vector<InputRows> rows, ReadInputs(queries, recomputes));
  if (!recomputes && std::ranges::any_of(rows, &InputRows::needs_recomputation)) {
    recomputes = true;
    TUSK_ASSIGN(rows, ReadInputs(queries, true));
  }
  queries.SetClock(position_.clock_ms, next->clock_ms);
  TUSK_TRY(RunSteps(queries, std::move(rows), recomputes, next));
  return CheckPositionInvariants(view_.relation.name, position_, *next);
}

Status Maintainer::RunSteps(ViewQueries& queries, std::vector<InputRows> sources, bool rebuilds, ViewPosition* next) {
  // Tasks cannot read this process's indexes.
  RowLookup scans({.min_rows = UINT64_MAX});
  StepProgress progress;
  std::vector<Watermark> watermarks;
  for (size_t i = 0; i < plan_.steps.size(); ++i) {
    const StepPlan& step = plan_.steps[i];
    const bool is_last = i + 1 == plan_.steps.size();
    TUSK_ASSIGN(warehouse::Target output,
                is_last ? view_ : OpenStateTable(queries.context(), StepOutputFolder(StepDirectory(), i)));
    std::optional<warehouse::Target> state;
    if (step.keyed) {
      TUSK_ASSIGN(state, OpenStateTable(queries.context(), KeyedStateFolder(StepDirectory(), plan_, i)));
    }
    progress.watermark_us = next->step_watermarks_us.contains(i) ? next->step_watermarks_us[i]
                            : step.watermark                     ? next->watermark_us
                                                                 : Watermark();
    queries.ExpectBytes(rebuilds ? 0 : BytesToApply(queries, step, sources));
    if (queries.runner()) TUSK_TRY(StageSmallChanges(queries, step, &sources));
    MicroBatch batch(queries, queries.runner() ? scans : lookup_, step, sources, std::move(output), std::move(state), &progress);
    TUSK_TRY(rebuilds ? batch.Rebuild() : batch.ApplyChanges());
    if (step.watermark) watermarks.push_back(progress.watermark_us);
    if (progress.watermark_us && plan_.steps.size() > 1) next->step_watermarks_us[i] = *progress.watermark_us;
    if (is_last) break;
    TUSK_ASSIGN(sources.emplace_back(), batch.AsSource());
  }
  if (!watermarks.empty()) next->watermark_us = std::ranges::min(watermarks);
  next->late_rows += progress.late_rows;
  next->recomputations += progress.was_recomputed ? 1 : 0;
  return OkStatus();
}

Status Maintainer::Commit(warehouse::Context& context, const ViewPosition& next) {
  dfs::FileSystem& files = context.catalog.files();
  const std::string scratch = directory_ + "/" + std::string(kScratchPrefix) + context.id;
  TUSK_TRY(dfs::WriteWholeFile(files, scratch, EncodeViewPosition(next), {.create_parents = false, .durable = true}));
  TUSK_ASSIGN(const std::vector<tables::Change> changes, warehouse::ChangesWithMark(context, view_, {kBatchMark, batch_ + 1}));
  const Status committed =
      tables::Commit(files, changes, context.id, context.user, context.catalog.format(), {{scratch, PositionPath(batch_ + 1)}})
          .status();
  if (committed.code() == Code::kAborted) DeleteWrittenFiles(context);
  return committed;
}

std::string Maintainer::PositionPath(int64_t batch) const {
  return directory_ + "/" + std::string(kPositionPrefix) + std::to_string(batch);
}

std::string Maintainer::StepDirectory() const {
  return position_.plan_directory.empty() ? directory_ : directory_ + "/" + position_.plan_directory;
}

std::vector<std::string> Maintainer::Tables() const {
  std::vector<std::string> folders{view_.relation.folder};
  for (size_t i = 0; i < plan_.steps.size(); ++i) {
    if (plan_.steps[i].keyed) folders.push_back(KeyedStateFolder(StepDirectory(), plan_, i));
    if (i + 1 < plan_.steps.size()) folders.push_back(StepOutputFolder(StepDirectory(), i));
  }
  for (size_t i = 0; i < plan_.inputs.size() && plan_.RereadsInputs(); ++i) {
    if (plan_.inputs[i].kind == PlannedInput::Kind::kKafka) folders.push_back(TopicRecordsFolder(directory_, i));
  }
  return folders;
}

Status Maintainer::Compact() {
  for (const std::string& folder : Tables()) TUSK_TRY(warehouse_.Compact(folder));
  return OkStatus();
}

Status Maintainer::DeleteUnused() {
  dfs::FileSystem& files = warehouse_.catalog().files();
  // A REFRESH that has not committed yet has a higher number than the committed generation, or can no longer commit.
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> generations, files.List(StateDirectory(view_.relation.folder)));
  for (const dfs::FileStatus& generation : generations) {
    if (HasNumberBelow(dfs::PathName(generation.path), "", options_.generation))
      TUSK_TRY(files.Delete(generation.path, true, dfs::Trash::kSkip).status());
  }
  // Another job that loses its scratch file fails to commit, and does no harm.
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, files.List(directory_));
  for (const dfs::FileStatus& entry : entries) {
    const std::string_view name = dfs::PathName(entry.path);
    if (name.starts_with(kScratchPrefix) || HasNumberBelow(name, kPositionPrefix, batch_))
      TUSK_TRY(files.Delete(entry.path, true, dfs::Trash::kSkip).status());
    // A plan that was begun before the last micro-batch, and is not that one's, can never be committed again.
    if (!is_paused_ && !has_new_plan_ && name != position_.plan_directory &&
        HasNumberBelow(name.substr(0, name.rfind('-')), kPlanPrefix, batch_))
      TUSK_TRY(files.Delete(entry.path, true, dfs::Trash::kSkip).status());
  }
  for (const std::string& folder : Tables()) {
    TUSK_TRY(tables::Vacuum(files, folder, warehouse_.catalog().format(), {}).status());
    // The log expires only up to a checkpoint, and a view that changes slowly takes long to reach the next regular one.
    TUSK_ASSIGN(const tables::SnapshotPtr newest, warehouse_.catalog().Snapshot(folder));
    if (newest->version > 0) TUSK_TRY(tables::WriteCheckpoint(files, folder, warehouse_.catalog().format(), newest->version));
  }
  return OkStatus();
}

Status Maintainer::CheckInvariants() const {
  Invariants check("the view " + view_.relation.name);
  TUSK_ASSIGN(const tables::SnapshotPtr newest, warehouse_.catalog().Snapshot(view_.relation.folder));
  check.Require(LastBatchOf(*newest) == batch_, "the view's log has the number of the last micro-batch");
  check.Require(position_.inputs.size() == inputs_.size(), "each input has a position");
  check.Require(position_.recomputations <= position_.batches && position_.batches <= batch_, "each micro-batch is counted once");
  check.Require(options_.watermark_delay_us || !position_.watermark_us, "only a view with a watermark stores one");
  if (position_.batches == 0 || has_new_plan_) return check.status();
  const Result<std::string> stored = dfs::ReadWholeFile(warehouse_.catalog().files(), PositionPath(batch_), kMaxPositionBytes);
  if (stored.status().code() != Code::kNotFound) TUSK_TRY(stored.status());
  check.Require(stored.ok() && *stored == EncodeViewPosition(position_), "a new maintainer would continue at the same position");
  return check.status();
}

}  // namespace tusk::sql::views
