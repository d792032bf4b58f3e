#include "sqlgateway/server/worker/stages.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/process/installation.h"
#include "mapreduce/protocol/query_arguments.h"
#include "sqlgateway/execution/jobs/cluster_limits.h"
#include "sqlgateway/language/dialect/system_names.h"
#include "sqlgateway/server/worker/session_time.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/statement_texts.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql::worker {
namespace {

// With the user's rights, which go when the session does.
std::shared_ptr<dfs::FileSystem> FilesFor(const Work& work) { return {std::shared_ptr<void>(), &work.catalog.files()}; }

engine::FindTable FinderFor(Work& work) {
  return [&work](const std::string& schema, const std::string& name) { return work.names.ForEngine(schema, name); };
}

Result<std::string> FindBatchProgram() {
  auto program = process::FindTuskProgram("tusk_sql_batch");
  if (!program.ok()) return Status(Code::kUnimplemented, program.status().message());
  return program;
}

// Everybody may read the name of a job, but not its arguments. The tables are known only when the query has been planned.
mr::JobDescription WithStatement(const Work& work, mr::JobDescription job) {
  std::vector<std::string> tables;
  for (const auto& [name, folder] : work.names.read_relations()) tables.push_back(name.name);
  job.name = QueryJobName(work.command, tables, work.statement_for_log ? work.statement_for_log() : "");
  job.arguments.emplace_back(mr::kStatementArgument, StatementForJob(work.text));
  return job;
}

// The tasks derive their seeds from this one, so setseed() also makes a job repeatable.
Result<uint64_t> SeedOfSession(Work& work) {
  TUSK_ASSIGN(const auto rows, work.engine.RunToEnd("SELECT random()", {}));
  TUSK_TRY(rows->Next().status());
  return uint64_t{std::hash<std::string>()(rows->Text(0, 0).value_or(""))};
}

}  // namespace

uint64_t Stages::max_interactive_bytes() const { return config_.Get(kInteractiveBytes); }

Status Stages::Connect(const Work& work) {
  if (client_ && user_ == work.state.user) return OkStatus();
  // The job belongs to the session's user: it runs with that user's rights, and that user may see and kill it.
  config::Config as_user = config_;
  TUSK_TRY(as_user.Set("dfs.user", work.state.user));
  TUSK_ASSIGN(client_, mr::JobClient::Connect(as_user, FilesFor(work)));
  planner_.reset();
  user_ = work.state.user;
  return OkStatus();
}

Result<jobs::BatchOptions> Stages::OptionsOf(const Work& work) {
  TUSK_TRY(Connect(work));
  TUSK_ASSIGN(jobs::BatchOptions options, jobs::OptionsForCluster(config_, *client_));
  options.parameters.assign(work.parameters.begin(), work.parameters.end());
  options.macros = dialect::FunctionsSql();
  options.folder = work.catalog.warehouse() + "/.query-" + work.id;
  options.time_zone = SessionTime(work.state);
  options.queue = SettingOf(work.state, "tusk.queue").value_or("");
  options.is_stopped = [this] { return control_.stop() != Stop::kNone; };
  options.planner = &planner_;
  return options;
}

Result<jobs::BatchPlan> Stages::Plan(Work& work, const std::string& sql) {
  TUSK_ASSIGN(const jobs::BatchOptions options, OptionsOf(work));
  return jobs::PlanBatch(FilesFor(work), sql, FinderFor(work), options);
}

Result<std::unique_ptr<engine::Rows>> Stages::Run(Work& work, const std::string& sql, const std::string& files) {
  TUSK_ASSIGN(const std::string binary, FindBatchProgram());
  auto options = OptionsOf(work);
  if (!options.ok()) return Status(Code::kUnavailable, options.status().message());
  options->files = files;
  options->on_restart = [&work](const std::string& reason) {
    work.Notice("the query starts again with another plan: " + reason);
  };
  if (sql.find("random(") != std::string::npos) options->draw_seed = [&work] { return SeedOfSession(work); };
  const auto news = [this](const mr::JobStatus& job) {
    const double tasks = job.maps + job.reduces;
    control_.SetProgress(tasks == 0 ? 0. : (job.map_progress * job.maps + job.reduce_progress * job.reduces) / tasks);
  };
  const jobs::RunJob on_cluster = jobs::OnCluster(*client_, binary, "", news, options->is_stopped);
  bool has_run = false;
  auto rows = jobs::RunBatch(FilesFor(work), sql, FinderFor(work), *options,
                             [&](mr::JobDescription job, const jobs::KeepRunning& keep_running) {
                               has_run = true;
                               control_.SetProgress(0.);
                               jobs::LimitShuffleBuffers(config_, job);
                               return on_cluster(WithStatement(work, std::move(job)), keep_running);
                             });
  control_.SetProgress(std::nullopt);
  if (rows.ok() || has_run) return rows;
  return Status(Code::kUnimplemented, FromStatus(rows.status()).message);
}

Result<std::unique_ptr<engine::Rows>> Stages::RunPlan(Work& work, jobs::BatchPlan plan) {
  TUSK_ASSIGN(const std::string binary, FindBatchProgram());
  TUSK_ASSIGN(const jobs::BatchOptions options, OptionsOf(work));
  const jobs::RunJob on_cluster = jobs::OnCluster(*client_, binary, "", nullptr, options.is_stopped);
  return jobs::RunBatchPlan(FilesFor(work), std::move(plan), options,
                            [&](mr::JobDescription job, const jobs::KeepRunning& keep_running) {
                              return on_cluster(WithStatement(work, std::move(job)), keep_running);
                            });
}

Result<uint32_t> Stages::CountScanTasks(Work& work, uint64_t bytes) {
  TUSK_TRY(FindBatchProgram().status());
  TUSK_ASSIGN(const jobs::BatchOptions options, OptionsOf(work));
  // One worker merges the results of all tasks.
  constexpr uint32_t kMaxMergedResults = 256;
  return std::min(jobs::PartitionsFor(bytes, options.partition_bytes, options.slots), kMaxMergedResults);
}

}  // namespace tusk::sql::worker
