#include "sqlgateway/execution/models/training_rows.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/hex.h"
#include "sqlgateway/execution/engine/functions/model_batches.h"
#include "sqlgateway/execution/jobs/table_split.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/language/analyzer/model_queries.h"

namespace tusk::sql::models {
namespace {

std::vector<std::string> TypesOfTrainingQuery(const analyzer::TrainingQuery& query) {
  std::vector<std::string> types;
  for (const analyzer::ModelColumn& column : query.columns) types.push_back(analyzer::EngineTypeOf(column.kind));
  return types;
}

class RowsInMemory final : public TrainingRows {
 public:
  RowsInMemory(warehouse::Context& context, const analyzer::TrainingQuery& query, const TrainingHost& host)
      : context_(context), host_(host), lent_(batches_, TypesOfTrainingQuery(query)) {}

  // Returns whether the rows fit. The engine and the methods that gather rows need the rest of the memory.
  Result<bool> Fill(const std::string& sql) {
    uint64_t bytes = 0;
    return engine::ReadBatches(context_.engine, sql, context_.parameters, [&](learning::Batch batch) -> Result<bool> {
      for (const learning::Column& column : batch.columns) bytes += column.memory_bytes();
      batches_.push_back(std::move(batch));
      return bytes <= host_.memory_bytes / 4;
    });
  }

  Status RunPass(const std::string&, learning::Accumulator& total, double progress) override {
    for (const learning::Batch& batch : batches_) {
      TUSK_TRY(host_.report(progress));
      TUSK_TRY(total.Add(batch));
    }
    return OkStatus();
  }
  std::string Sql() const override { return lent_.Sql(); }
  Result<std::unique_ptr<engine::Rows>> Run(const std::string& sql) override { return context_.engine.Run(sql); }

 private:
  warehouse::Context& context_;
  const TrainingHost& host_;
  std::vector<learning::Batch> batches_;
  const engine::LentBatches lent_;
};

class RowsInFiles final : public TrainingRows {
 public:
  // If the worker is killed, VACUUM deletes a directory of this name as it does those of temporary tables.
  RowsInFiles(warehouse::Context& context, const TrainingHost& host)
      : context_(context), host_(host), folder_(context.catalog.warehouse() + "/.temporary-training-" + context.id) {}
  ~RowsInFiles() override { (void)context_.catalog.files().Delete(folder_, true, dfs::Trash::kSkip).ok(); }
  RowsInFiles(const RowsInFiles&) = delete;

  Status Fill(const analyzer::TrainingQuery& query) {
    for (const std::string& type : TypesOfTrainingQuery(query)) {
      TUSK_ASSIGN(const engine::TypeFacts facts, context_.engine.Facts(type));
      snapshot_->metadata.fields.push_back({"c" + std::to_string(snapshot_->metadata.fields.size()), facts.delta});
    }
    TUSK_TRY(context_.catalog.files().Mkdirs(folder_, true, dfs::NewMode{0700, 0700}));
    const warehouse::Target target{{"", "training rows", 1, context_.user, 0700, folder_}, snapshot_};
    TUSK_ASSIGN(warehouse::Written written,
                warehouse::WriteDataFiles(context_, target, query.sql, warehouse::kLoadOptions, host_.run_query));
    std::ranges::sort(written.files, {}, &tables::DataFile::path);
    snapshot_->files = std::move(written.files);
    table_ = {snapshot_, folder_};
    name_ = context_.names.Mark(table_);
    tasks_ = static_cast<uint32_t>(std::min<uint64_t>(host_.count_tasks(jobs::BytesOf(table_)), jobs::MaxSplits(table_)));
    return OkStatus();
  }

  Status RunPass(const std::string& pass, learning::Accumulator& total, double progress) override {
    if (tasks_ > 0) return RunJob(pass, total);
    const auto add = [&](const learning::Batch& batch) -> Result<bool> {
      TUSK_TRY(host_.report(progress));
      TUSK_TRY(total.Add(batch));
      return true;
    };
    return engine::ReadBatches(context_.engine, "SELECT * FROM " + name_, {}, add).status();
  }
  std::string Sql() const override { return name_; }
  Result<std::unique_ptr<engine::Rows>> Run(const std::string& sql) override { return host_.run_query(sql, ""); }

 private:
  jobs::BatchPlan PlanOf(const std::string& pass) const {
    const std::string hex = text::ToHex(pass);
    const std::string accumulate = "SELECT tusk_ml_accumulate(unhex('" + hex + "'), " +
                                   PackedColumns(snapshot_->metadata.fields.size()) + ") FROM " + jobs::ScanText(1);
    jobs::BatchPlan plan{{{.sql = accumulate, .tasks = tasks_, .divided = {{1, ""}}, .name = "train"},
                          {.sql = "SELECT * FROM x0", .level = 1, .inputs = {0}, .name = "gather"}},
                         {{1, table_}}};
    return plan;
  }

  Status RunJob(const std::string& pass, learning::Accumulator& total) {
    TUSK_ASSIGN(const std::unique_ptr<engine::Rows> partials, host_.run_plan(PlanOf(pass)));
    partials->SetFormats({1});
    while (true) {
      TUSK_ASSIGN(const size_t count, partials->Next());
      if (count == 0) return OkStatus();
      for (size_t row = 0; row < count; ++row) {
        // The value follows its length. A task without rows returns NULL.
        constexpr size_t kLengthBytes = 4;
        std::string partial;
        TUSK_TRY(partials->AppendRow(row, &partial));
        if (partial.size() > kLengthBytes) TUSK_TRY(total.Merge(std::string_view(partial).substr(kLengthBytes)));
      }
    }
  }

  warehouse::Context& context_;
  const TrainingHost& host_;
  const std::string folder_;
  const std::shared_ptr<tables::Snapshot> snapshot_ = std::make_shared<tables::Snapshot>();
  engine::TableData table_;
  std::string name_;
  uint32_t tasks_ = 0;
};

}  // namespace

Result<std::unique_ptr<TrainingRows>> TrainingRows::Read(warehouse::Context& context, const analyzer::TrainingQuery& query,
                                                         const TrainingHost& host) {
  if (!host.prefers_jobs) {
    auto memory = std::make_unique<RowsInMemory>(context, query, host);
    const Result<bool> fit = memory->Fill(query.sql);
    if (fit.ok() && *fit) return std::unique_ptr<TrainingRows>(std::move(memory));
    if (!fit.ok() && FromStatus(fit.status()).code != sqlstate::kOutOfMemory) return fit.status();
  }
  auto files = std::make_unique<RowsInFiles>(context, host);
  TUSK_TRY(files->Fill(query));
  return std::unique_ptr<TrainingRows>(std::move(files));
}

std::string PackedColumns(size_t count) {
  std::vector<std::string> names;
  for (size_t i = 0; i < count; ++i) names.push_back("c" + std::to_string(i));
  return analyzer::PackedInputs(names);
}

}  // namespace tusk::sql::models
