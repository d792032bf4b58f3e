#include "sqlgateway/tools/pig/runtime/executor.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <future>
#include <thread>
#include <utility>

#include <duckdb/main/query_result_stream.hpp>
#include "common/base/json_text.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/execution/jobs/batch.h"
#include "sqlgateway/execution/jobs/cluster_limits.h"
#include "sqlgateway/execution/jobs/plan_fragmenter.h"
#include "sqlgateway/execution/jobs/table_split.h"
#include "sqlgateway/tools/pig/runtime/engine_functions.h"
#include "sqlgateway/tools/pig/runtime/file_scan.h"
#include "sqlgateway/tools/pig/runtime/row_text.h"
#include "sqlgateway/tools/pig/runtime/warnings.h"

namespace tusk::sql::pig {
namespace {

using ProgressClock = std::chrono::steady_clock;
constexpr std::chrono::seconds kProgressInterval{5};

// Each thread of a sort or an aggregate needs about this much before it can spill.
constexpr uint64_t kThreadMemoryBytes = 128 << 20;

std::string ProgressLine(std::string_view what, double fraction) {
  return std::string(what) + std::to_string(static_cast<int>(100 * std::clamp(fraction, 0.0, 1.0))) + "% complete";
}

// Passes an interrupt on to the engine, and reports progress, for as long as it lives.
class QueryWatcher {
 public:
  QueryWatcher(duckdb::Connection& connection, const std::atomic<bool>& is_interrupted, const RunnerOptions& options)
      : thread_([&connection, &is_interrupted, &options, ended = end_.get_future()] {
          auto due = ProgressClock::now() + kProgressInterval;
          while (ended.wait_for(std::chrono::milliseconds(50)) == std::future_status::timeout) {
            if (is_interrupted) connection.Interrupt();
            if (ProgressClock::now() < due) continue;
            options.report(ProgressLine("", connection.GetQueryProgress() / 100));
            due = ProgressClock::now() + kProgressInterval;
          }
        }) {}
  ~QueryWatcher() {
    end_.set_value();
    thread_.join();
  }

 private:
  std::promise<void> end_;
  std::thread thread_;
};

}  // namespace

Executor::Executor(const RunnerOptions& options, std::shared_ptr<dfs::FileSystem> files, const ScriptSettings& settings,
                   const std::atomic<bool>& is_interrupted)
    : options_(options), files_(std::move(files)), settings_(settings), is_interrupted_(is_interrupted) {
  jobs::Database::add_functions = AddEngineFunctions;
}

Executor::~Executor() { DropTemporaries(); }

std::string Executor::AddInput(OpenInputRows open) {
  std::string name = "pig_input_" + std::to_string(inputs_.size() + 1);
  inputs_[name] = std::move(open);
  return name;
}

Status Executor::Guarded(const std::function<Status()>& work) {
  Status done = jobs::CatchErrors(work);
  if (done.ok()) return done;
  // After an internal error, the engine would refuse every further query.
  database_.reset();
  if (FromStatus(done).code != sqlstate::kOutOfMemory) return done;
  return ResourceExhausted(
      "the query needs more than " + std::to_string(settings_.memory_bytes >> 20) +
      " MiB of memory, perhaps for large bags, which cannot spill; raise the limit with SET tusk.memory '4g'");
}

jobs::Database& Executor::LocalDatabase() {
  if (database_ == nullptr) {
    database_ = std::make_unique<jobs::Database>();
    database_->find = FinderFor(*database_);
    database_->Do("SET integer_division = true; SET disabled_optimizers = 'aggregate_function_rewriter,type_pushdown'");
  }
  const uint64_t threads = std::min<uint64_t>(std::thread::hardware_concurrency(), settings_.memory_bytes / kThreadMemoryBytes);
  database_->Begin(files_, {.memory_bytes = settings_.memory_bytes, .spill_folder = spill_.path()});
  database_->Do("SET threads = " + std::to_string(std::max<uint64_t>(threads, 1)));
  database_->tables.clear();
  return *database_;
}

engine::FindTable Executor::FinderFor(jobs::Database& database) {
  return [this, &database](const std::string&, const std::string& name) -> Result<engine::Found> {
    const auto input = inputs_.find(name);
    if (input == inputs_.end()) return engine::Found();
    if (!opened_.contains(name)) {
      TUSK_ASSIGN(InputRows listed, input->second());
      opened_[name] = std::move(listed);
    }
    // Each reference has its own number, since a task may read one whole and another in part.
    const InputRows& rows = opened_[name];
    const uint64_t number = database.tables.size() + 1;
    database.tables[number] = rows.table;
    return engine::Found(engine::SubQuery{rows.select + (IsFileScan(rows.table) ? kFileScan : "tusk_scan") + "('" +
                                          std::to_string(number) + "')"});
  };
}

Result<std::vector<std::pair<std::string, std::string>>> Executor::Describe(const std::string& sql) {
  std::vector<std::pair<std::string, std::string>> columns;
  TUSK_TRY(Guarded([&] {
    const auto prepared = LocalDatabase().connection().Prepare(sql);
    if (prepared->HasError()) prepared->GetErrorObject().Throw();
    for (size_t i = 0; i < prepared->GetTypes().size(); ++i)
      columns.emplace_back(prepared->GetNames()[i].GetIdentifierName(), prepared->GetTypes()[i].ToString());
    return OkStatus();
  }));
  return columns;
}

Result<bool> Executor::WantsJob(const std::string& sql) {
  if (options_.cluster == nullptr) return false;
  if (settings_.mode != ScriptSettings::Mode::kAuto) return settings_.mode == ScriptSettings::Mode::kBatch;
  if (opened_.empty()) TUSK_TRY(Describe(sql));
  uint64_t bytes = 0;
  for (const auto& input : opened_) bytes += jobs::BytesOf(input.second.table);
  return bytes > settings_.interactive_bytes;
}

Status Executor::RunHere(const std::string& sql, const std::function<Status(duckdb::DataChunk&)>& consume) {
  return Guarded([&] {
    duckdb::Connection& connection = LocalDatabase().connection();
    const QueryWatcher watcher(connection, is_interrupted_, options_);
    auto begun = connection.Submit(sql);
    begun->ThrowIfError();
    duckdb::QueryResultStream<> rows(std::move(begun));
    while (const auto chunk = rows.Fetch()) {
      if (chunk->size() == 0) break;
      TUSK_TRY(consume(*chunk));
    }
    if (rows.HasError()) rows.GetErrorObject().Throw();
    return OkStatus();
  });
}

Result<std::optional<std::vector<std::string>>> Executor::RunAsJob(const std::string& sql, const WriteSpec& spec,
                                                                   const std::string& directory) {
  std::error_code error;
  const auto binary = std::filesystem::read_symlink("/proc/self/exe", error).replace_filename("tusk_pig_batch");
  if (client_ == nullptr) {
    TUSK_ASSIGN(client_, mr::JobClient::Connect(*options_.cluster, files_));
  }
  Result<jobs::BatchOptions> for_cluster = jobs::OptionsForCluster(*options_.cluster, *client_);
  if (!for_cluster.ok())
    return for_cluster.status().WithContext("cannot run the query as a job; SET tusk.mode 'interactive' runs it here");
  TUSK_ASSIGN(const std::string job_directory, NewTemporaryDirectory());

  std::shared_ptr<jobs::Database> planner;
  TUSK_TRY(Guarded([&] {
    planner = std::make_shared<jobs::Database>();
    planner->Do(std::string("SET integer_division = true; SET disabled_optimizers = '") + jobs::kDisabledOptimizers + "'");
    return OkStatus();
  }));
  jobs::BatchOptions& batch = *for_cluster;
  // Bags cannot spill, so a low limit must not take from them what the task may still use.
  batch.memory_bytes = std::max(batch.memory_bytes, jobs::BatchOptions().memory_bytes);
  batch.split_bytes = settings_.split_bytes;
  batch.folder = job_directory;
  batch.files = CopyTarget(spec, directory);
  batch.queue = settings_.queue;
  batch.planner = &planner;
  batch.small_bytes = std::min(batch.small_bytes, settings_.split_bytes);

  std::optional<ProgressClock::time_point> due;
  const auto report = [&](const mr::JobStatus& job) {
    if (due && ProgressClock::now() < *due) return;
    due = ProgressClock::now() + kProgressInterval;
    const double tasks = std::max(job.maps + job.reduces, 1u);
    options_.report(ProgressLine(job.id + ": ", (job.map_progress * job.maps + job.reduce_progress * job.reduces) / tasks));
  };
  const jobs::RunJob run =
      jobs::OnCluster(*client_, binary, settings_.job_name, report, [this] { return is_interrupted_.load(); });
  batch.on_restart = [this](const std::string& reason) { options_.report("the job starts again with another plan: " + reason); };
  bool has_run = false;
  std::string warnings;
  const auto rows = jobs::RunBatch(files_, sql, FinderFor(*planner), batch,
                                   [&](mr::JobDescription job, const jobs::KeepRunning& keep_running) -> Status {
                                     has_run = true;
                                     TUSK_ASSIGN(warnings, NewTemporaryDirectory());
                                     job.arguments.emplace_back(kWarningsArgument, warnings);
                                     jobs::LimitShuffleBuffers(*options_.cluster, job);
                                     return run(std::move(job), keep_running);
                                   });
  if (!has_run && rows.status().code() == Code::kUnimplemented) {
    options_.report("the query runs in this process instead of a job: " + rows.status().message());
    return std::optional<std::vector<std::string>>();
  }
  TUSK_TRY(rows.status());

  // Only the attempts that have counted name their file here. Those of the others are left out.
  std::vector<std::string> paths;
  for (size_t count = 1; count > 0;) {
    TUSK_ASSIGN(count, (*rows)->Next());
    for (size_t row = 0; row < count; ++row) {
      const std::string urls = (*rows)->Text(row, 1).value_or("");
      const size_t begin = urls.rfind('/');
      if (begin == urls.npos) return Internal("a task has not named the file that it has written");
      paths.push_back(directory + urls.substr(begin, urls.find_first_of("\"}", begin) - begin));
    }
  }
  std::ranges::sort(paths);
  TUSK_ASSIGN(const auto reports, files_->List(warnings));
  for (const dfs::FileStatus& file : reports) {
    if (file.under_construction) continue;
    TUSK_ASSIGN(const std::string bytes, dfs::ReadWholeFile(*files_, file.path, file.length));
    AddEncodedWarnings(bytes);
  }
  return std::optional(std::move(paths));
}

Result<std::vector<std::string>> Executor::WriteFiles(const std::string& sql, const WriteSpec& spec,
                                                      const std::string& directory) {
  TUSK_ASSIGN(const bool wants_job, WantsJob(sql));
  if (wants_job) {
    TUSK_ASSIGN(auto written, RunAsJob(sql, spec, directory));
    if (written) return std::move(*written);
  }
  const std::string path = directory + "/rows";
  TUSK_ASSIGN(const auto writer, PartWriter::Open(*files_, spec, path, [this] { return is_interrupted_.load(); }));
  TUSK_TRY(RunHere(sql, [&writer](duckdb::DataChunk& rows) { return writer->Write(rows); }));
  TUSK_TRY(writer->Close());
  return std::vector{path};
}

Status Executor::Dump(const Query& query, const WriteLines& write) {
  const WriteSpec spec{.storage = {.format = StorageFormat::kTuples}, .schema = query.schema};
  const auto write_unless_interrupted = [&](std::string_view lines) {
    return is_interrupted_ ? Cancelled("interrupted") : write(lines);
  };
  TUSK_ASSIGN(const bool wants_job, WantsJob(query.sql));
  if (wants_job) {
    TUSK_ASSIGN(const std::string directory, NewTemporaryDirectory());
    TUSK_ASSIGN(const auto written, RunAsJob(query.sql, spec, directory));
    if (written) return ReadFiles(*files_, *written, write_unless_interrupted);
  }
  return RunHere(query.sql, [&](duckdb::DataChunk& rows) {
    std::string lines;
    AppendRows(spec.storage, spec.schema, rows, &lines);
    return write_unless_interrupted(lines);
  });
}

Result<std::string> Executor::NewTemporaryDirectory() {
  constexpr dfs::NewMode kPrivate{0700, 0700};
  if (temporary_root_.empty()) {
    if (options_.cluster == nullptr && spill_.path().empty()) return IoError("cannot make a temporary directory in /tmp");
    const std::string name = "/.pig-" + std::to_string(SecureRandom64());
    std::string root = (options_.cluster == nullptr ? spill_.path() : files_->HomeDirectory()) + name;
    Status made = files_->Mkdirs(root.substr(0, root.size() - name.size()), true);
    if (made.ok()) made = files_->Mkdirs(root, false, kPrivate);
    if (!made.ok() && !files_->Mkdirs(root = "/tmp" + name, false, kPrivate).ok())
      return made.WithContext("cannot make a temporary directory in the home directory or in /tmp");
    temporary_root_ = root;
  }
  std::string directory = temporary_root_ + "/" + std::to_string(++temporaries_);
  TUSK_TRY(files_->Mkdirs(directory, false, kPrivate));
  return directory;
}

void Executor::DropTemporaries() {
  if (temporary_root_.empty()) return;
  const auto deleted = files_->Delete(temporary_root_, true, dfs::Trash::kSkip);
  if (!deleted.ok()) options_.report("warning: cannot delete " + temporary_root_ + ": " + deleted.status().message());
  temporary_root_.clear();
}

void Executor::EndQuery() {
  constexpr size_t kShownBytes = 80;
  for (Warning& warning : SumWarnings(TakeWarnings())) {
    std::string line = "warning: " + std::to_string(warning.count) + (warning.count == 1 ? " value " : " values ") + warning.what;
    const bool is_from_cast = warning.first_line.path.empty() && !warning.first_value.empty();
    for (const auto& input : opened_) {
      if (is_from_cast && warning.first_line.path.empty())
        warning.first_line = FindField(*files_, input.second.table, warning.first_value);
    }
    const std::string& value = warning.first_value;
    if (!value.empty())
      line += "; the first is " + QuoteJson(value.substr(0, kShownBytes)) + (value.size() > kShownBytes ? "..." : "");
    if (!warning.first_line.path.empty())
      line += (is_from_cast ? ", which occurs in " : " in ") + InputLineText(*files_, warning.first_line);
    options_.report(line);
  }
  opened_.clear();
}

Status ReadFiles(dfs::FileSystem& files, const std::vector<std::string>& paths, const WriteLines& consume) {
  std::string buffer(1 << 20, '\0');
  for (const std::string& path : paths) {
    TUSK_ASSIGN(const auto file, files.Open(path));
    for (size_t read = 1; read > 0;) {
      TUSK_ASSIGN(read, file->Read(std::as_writable_bytes(std::span(buffer))));
      TUSK_TRY(consume(std::string_view(buffer).substr(0, read)));
    }
  }
  return OkStatus();
}

}  // namespace tusk::sql::pig
