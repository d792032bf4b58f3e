#include "sqlgateway/server/worker/run_query.h"

#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/engine/pruning/planned_reads.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/stages.h"

namespace tusk::sql::worker {
namespace {

// Rows of which some have been made: no error can come any more that another way would not have.
class PrefetchedRows final : public engine::Rows {
 public:
  PrefetchedRows(std::unique_ptr<engine::Rows> rows, size_t first) : rows_(std::move(rows)), first_(first) {}
  const std::vector<engine::Column>& columns() const override { return rows_->columns(); }
  Result<size_t> Next() override {
    if (first_) return *std::exchange(first_, std::nullopt);
    return rows_->Next();
  }
  void SetFormats(std::vector<int16_t> formats) override { rows_->SetFormats(std::move(formats)); }
  void SetTypes(const std::vector<types::Type>& types) override { rows_->SetTypes(types); }
  Status AppendRow(size_t row, std::string* out) override { return rows_->AppendRow(row, out); }
  bool AppendText(size_t row, size_t column, std::string* out) override { return rows_->AppendText(row, column, out); }

 private:
  const std::unique_ptr<engine::Rows> rows_;
  std::optional<size_t> first_;
};

// The tasks of a job have only the user's rights, so a statement that changes a borrowed table stays in the worker.
std::string ModeOf(const Work& work) {
  return work.names.borrowed().has_loans() ? "interactive" : SettingOf(work.state, "tusk.mode").value_or("auto");
}

bool ReadsTooMuchForWorker(const Work& work, const std::string& sql) {
  if (work.names.bytes() <= work.stages->max_interactive_bytes()) return false;
  const auto reads = engine::PlanReads(work.engine, sql, work.parameters);
  return !reads || reads->bytes > work.stages->max_interactive_bytes();
}

// No rows: the engine has to do it; it will find what is wrong with the query itself, too.
Result<Running> AsStages(Work& work, const std::string& sql, const std::string& files) {
  if (work.stages == nullptr) return Running{};
  auto rows = work.stages->Run(work, sql, files);
  if (rows.ok()) return Running{std::move(*rows), ExecutionMode::kStages};
  const Code code = rows.status().code();
  SqlError error = FromStatus(rows.status());
  // A job that the JobTracker refuses, for its queue say, shall not get past it in a worker.
  const bool is_refused = code == Code::kCancelled || code == Code::kFailedPrecondition || code == Code::kInvalidArgument;
  if (is_refused && error.code != sqlstate::kOutOfMemory) return rows.status();
  if (code != Code::kUnimplemented && ReadsTooMuchForWorker(work, sql)) {
    if (error.hint.empty())
      error.hint = "The query is too large for one worker. To run it there anyway, SET tusk.mode = interactive.";
    return ToStatus(error);
  }
  work.Notice("the query runs in one worker: " + error.message);
  return Running{};
}

}  // namespace

ExecutionMode ChooseExecutionMode(const Work& work) {
  const std::string mode = ModeOf(work);
  const bool large = mode == "auto" && work.stages != nullptr && work.names.bytes() > work.stages->max_interactive_bytes();
  return mode == "batch" || large ? ExecutionMode::kStages : ExecutionMode::kEngine;
}

ExecutionMode ChooseExecutionMode(const Work& work, const std::string& sql) {
  const ExecutionMode by_tables = ChooseExecutionMode(work);
  if (by_tables == ExecutionMode::kEngine || ModeOf(work) != "auto") return by_tables;
  return ReadsTooMuchForWorker(work, sql) ? ExecutionMode::kStages : ExecutionMode::kEngine;
}

bool MayRetryAsStages(const Work& work, const Status& failed) {
  const std::string code = FromStatus(failed).code;
  return ModeOf(work) == "auto" && (code == sqlstate::kOutOfMemory || code == sqlstate::kDiskFull);
}

Result<Running> RunQuery(Work& work, const std::string& sql, const std::string& files) {
  const bool apart = work.apart && files.empty();
  const auto begin = [&](const std::string& text) {
    return apart ? work.engine.RunOnOwnConnection(text, work.parameters) : work.engine.Run(text, work.parameters);
  };
  bool tried = !files.empty() && work.names.bytes() == 0;  // INSERT ... VALUES needs no cluster
  const auto as_stages = [&]() -> Result<Running> {
    if (std::exchange(tried, true)) return Running{};
    return AsStages(work, sql, files);
  };
  const bool has_large_tables = ChooseExecutionMode(work) == ExecutionMode::kStages;
  if (ChooseExecutionMode(work, sql) == ExecutionMode::kStages) {
    TUSK_ASSIGN(Running running, as_stages());
    if (running.rows) return running;
  }
  const std::string here = files.empty() ? sql : jobs::CopyText(sql, files, "0");
  TUSK_ASSIGN(auto rows, begin(here));
  // The engine knows the tables now.
  if (!tried && !has_large_tables && ChooseExecutionMode(work) == ExecutionMode::kStages) {
    rows.reset();
    if (ChooseExecutionMode(work, sql) == ExecutionMode::kStages) {
      TUSK_ASSIGN(Running running, as_stages());
      if (running.rows) return running;
    }
    TUSK_ASSIGN(rows, begin(here));
  }
  const auto first = rows->Next();
  if (!first.ok()) {
    rows.reset();
    if (MayRetryAsStages(work, first.status())) {
      TUSK_ASSIGN(Running running, as_stages());
      if (running.rows) return running;
    }
    return first.status();
  }
  return Running{std::make_unique<PrefetchedRows>(std::move(rows), *first), ExecutionMode::kEngine};
}

warehouse::WriteRunner ClusterRunner(Work& work) {
  return [&work](const std::string& select, const std::string& files) -> Result<std::unique_ptr<engine::Rows>> {
    TUSK_ASSIGN(Running running, RunQuery(work, select, files));
    return std::move(running.rows);
  };
}

warehouse::WriteRunner RewriteRunner(Work& work) {
  return [&work](const std::string& select, const std::string& files) -> Result<std::unique_ptr<engine::Rows>> {
    TUSK_TRY(work.engine.Describe(select).status());
    return ClusterRunner(work)(select, files);
  };
}

}  // namespace tusk::sql::worker
