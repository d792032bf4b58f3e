#include "sqlgateway/execution/jobs/batch.h"

#include <algorithm>
#include <map>
#include <utility>

#include <duckdb/optimizer/optimizer.hpp>
#include <duckdb/planner/planner.hpp>
#include "common/base/random.h"
#include "common/base/try.h"
#include "mapreduce/io/split_group.h"
#include "sqlgateway/execution/engine/codecs/row_encoder.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/pruning/log_counts.h"
#include "sqlgateway/execution/engine/types.h"
#include "sqlgateway/execution/jobs/batch_program.h"
#include "sqlgateway/execution/jobs/database.h"
#include "sqlgateway/execution/jobs/exchange.h"
#include "sqlgateway/execution/jobs/plan_file.h"
#include "sqlgateway/execution/jobs/plan_fragmenter.h"
#include "sqlgateway/execution/jobs/plan_sizes.h"
#include "sqlgateway/execution/jobs/stage_profiles.h"
#include "sqlgateway/execution/jobs/table_pruning.h"
#include "sqlgateway/execution/jobs/table_split.h"
#include "sqlgateway/storage/tables/path_text.h"

namespace tusk::sql::jobs {
namespace {

// Beyond this the splits grow, because a job has at most a million maps.
constexpr uint64_t kMaxScanTasks = 500'000;

struct PlannedBatch {
  std::shared_ptr<Database> database;
  std::vector<std::string> names;  // of the result's columns
  BatchPlan plan;
};

// Of those that the text names.
duckdb::identifier_map_t<duckdb::BoundParameterData> ValuesOf(duckdb::ClientContext& context,
                                                              const std::vector<engine::Parameter>& parameters,
                                                              const duckdb::SQLStatement& statement) {
  duckdb::identifier_map_t<duckdb::BoundParameterData> values;
  for (size_t i = 0; i < parameters.size(); ++i) {
    const duckdb::Identifier name(std::to_string(i + 1));
    if (statement.named_param_map.count(name) == 0) continue;
    values.emplace(name, duckdb::BoundParameterData(engine::ReadParameter(context, parameters[i])));
  }
  return values;
}

// For who asks: whether an engine of its own would do better.
Status Unimplemented(Status planned) {
  SqlError error = FromStatus(planned);
  return error.code == sqlstate::kNotSupported ? Status(Code::kUnimplemented, std::move(error.message)) : planned;
}

// The one that was kept, unless the rows of an earlier query still need it. It is put back only when a plan has left it in order.
std::shared_ptr<Database> TakePlanner(std::shared_ptr<dfs::FileSystem> files, const BatchOptions& options) {
  const bool is_kept = options.planner != nullptr && options.planner->use_count() == 1;
  auto database = is_kept ? std::move(*options.planner) : std::make_shared<Database>();
  database->Begin(std::move(files), {.memory_bytes = options.memory_bytes, .time_zone = options.time_zone});
  if (is_kept) return database;
  if (!options.macros.empty()) database->Do(options.macros);
  database->Do(std::string("SET disabled_optimizers = '") + kDisabledOptimizers + "'");
  database->Do("SET integer_division = true");  // in the text; what the plan says is exact
  return database;
}

// Pruning knows only the engine's own scans, and not those that a program adds, such as Pig's.
void AddUnprunedTables(const duckdb::LogicalOperator& op, const std::map<uint64_t, engine::TableData>& all,
                       std::map<uint64_t, engine::TableData>& scanned) {
  for (const auto& child : op.children) AddUnprunedTables(*child, all, scanned);
  if (const std::optional<uint64_t> table = ScannedTableOf(op)) scanned.emplace(*table, all.at(*table));
}

Result<PlannedBatch> MakePlan(std::shared_ptr<dfs::FileSystem> files, const std::string& sql, engine::FindTable find,
                              const BatchOptions& options, const PlanFeedback& feedback) {
  PlannedBatch planned;
  TUSK_TRY(Unimplemented(CatchErrors([&] {
    planned.database = TakePlanner(std::move(files), options);
    Database& database = *planned.database;
    database.find = std::move(find);
    auto statements = database.connection().ExtractStatements(sql);
    if (statements.size() != 1 || statements[0]->type != duckdb::StatementType::SELECT_STATEMENT) {
      return Status(Code::kUnimplemented,
                    "only one query at a time runs as a job; other statements run in the gateway's workers");
    }
    database.connection().BeginTransaction();
    duckdb::Planner planner(database.context());
    planner.parameter_data = ValuesOf(database.context(), options.parameters, *statements[0]);
    planner.CreatePlan(std::move(statements[0]));
    for (const auto& name : planner.names) planned.names.push_back(name.GetIdentifierName());
    duckdb::Optimizer optimizer(*planner.binder, database.context());
    auto plan = optimizer.Optimize(std::move(planner.plan));
    engine::ReplaceLogCounts(*planner.binder, plan);
    auto scanned = PruneTables(database.context(), *plan, options.time_zone);
    AddUnprunedTables(*plan, database.tables, scanned);
    database.tables = std::move(scanned);
    uint64_t bytes = 0;
    for (const auto& [number, table] : database.tables) bytes += BytesOf(table);
    const uint32_t partitions =
        options.partitions > 0 ? options.partitions : PartitionsFor(bytes, options.partition_bytes, options.slots);
    planned.plan = FragmentPlan(database.context(), std::move(plan), database.tables,
                                {.partitions = partitions,
                                 .small_bytes = options.small_bytes,
                                 .broadcast_bytes = options.broadcast_bytes,
                                 .split_bytes = ScanBytesFor(bytes, partitions, options),
                                 .large_bytes = options.large_bytes,
                                 .max_read_amplification = options.max_read_amplification,
                                 .names = planned.names,
                                 .files = options.files,
                                 .feedback = feedback});
    planned.plan.time_zone = options.time_zone;
    database.connection().Commit();
    database.find = nullptr;
    database.tables.clear();
    if (options.planner != nullptr) *options.planner = planned.database;
    return OkStatus();
  })));
  if (planned.plan.levels() <= kMaxPlanLevels) return planned;
  return Status(Code::kUnimplemented, "the query needs " + std::to_string(planned.plan.levels()) +
                                          " steps, and a job has at most " + std::to_string(kMaxPlanLevels) +
                                          "; run it in a worker, or in parts");
}

std::vector<std::string> HostsWithMostBytes(std::span<const dfs::LocatedFile> files) {
  constexpr size_t kMaxHosts = 3;
  std::map<std::string, uint64_t> bytes;
  for (const dfs::LocatedFile& file : files) {
    for (const dfs::LocatedBlock& block : file.blocks) {
      for (const dfs::DataNodeInfo& node : block.locations) bytes[node.host] += block.block.length;
    }
  }
  std::vector<std::string> hosts;
  for (const auto& [host, of_it] : bytes) hosts.push_back(host);
  std::stable_sort(hosts.begin(), hosts.end(), [&](const auto& a, const auto& b) { return bytes[a] > bytes[b]; });
  hosts.resize(std::min(hosts.size(), kMaxHosts));
  return hosts;
}

// So that each of the first tasks can run where most of its bytes lie. The files of many tasks are located together.
Status FindHosts(dfs::FileSystem& files, const BatchPlan& plan, const PlanSplits& splits, mr::JobDescription& job) {
  constexpr size_t kPathsAtOnce = 4096;
  const std::vector<FirstTask> tasks = FirstTasks(plan);
  for (size_t first = 0, end = 0; first < tasks.size(); first = end) {
    std::vector<std::string> paths;
    std::vector<size_t> offsets{0};
    for (; end < tasks.size() && paths.size() < kPathsAtOnce; ++end) {
      for (const auto& [table, split] : splits[tasks[end].fragment][tasks[end].task]) {
        for (const tables::DataFile& file : split.files)
          paths.push_back(tables::AbsolutePath(plan.tables.at(table).folder, file.path));
      }
      offsets.push_back(paths.size());
    }
    TUSK_ASSIGN(const auto located, files.LocateAll(paths));
    for (size_t i = 0; first + i < end; ++i)
      job.splits[first + i].hosts = HostsWithMostBytes(std::span(located).subspan(offsets[i], offsets[i + 1] - offsets[i]));
  }
  return OkStatus();
}

// Writes the plan's file, and returns the job that reads it.
Result<mr::JobDescription> PrepareBatch(dfs::FileSystem& files, const BatchPlan& plan, const std::string& path,
                                        const BatchOptions& options) {
  const PlanSplits splits = SplitTables(plan);
  TUSK_TRY(dfs::WriteWholeFile(files, path, EncodePlanFile(plan, splits), {}));
  TUSK_ASSIGN(const uint64_t seed, options.draw_seed ? options.draw_seed() : Result<uint64_t>(SecureRandom64()));
  mr::JobDescription job = DescribeBatch(plan, splits, path, options.memory_bytes, seed);
  TUSK_TRY(FindHosts(files, plan, splits, job));
  return job;
}

// The folder of a query: gone with its last user.
class BatchFolder {
 public:
  BatchFolder(std::shared_ptr<dfs::FileSystem> files, std::string path) : files_(std::move(files)), path_(std::move(path)) {}
  BatchFolder(const BatchFolder&) = delete;
  ~BatchFolder() {
    // Nobody is left who could be told; the staging folder is emptied by age.
    static_cast<void>(files_->Delete(path_, true, dfs::Trash::kSkip));
  }
  dfs::FileSystem& files() const { return *files_; }
  std::string plan() const { return path_ + "/plan"; }
  std::string output() const { return path_ + "/result"; }

 private:
  const std::shared_ptr<dfs::FileSystem> files_;
  const std::string path_;
};

class BatchRows final : public engine::Rows {
 public:
  static Result<std::unique_ptr<engine::Rows>> Open(std::unique_ptr<BatchFolder> folder, PlannedBatch planned,
                                                    std::function<bool()> is_stopped) {
    TUSK_ASSIGN(const auto files, folder->files().List(folder->output()));
    std::vector<std::string> parts;  // the first task has at least one chunk, with the types
    for (const dfs::FileStatus& file : files) {
      if (file.path.find("/part-") != std::string::npos) parts.push_back(file.path);
    }
    auto rows = std::unique_ptr<BatchRows>(new BatchRows(std::move(folder), std::move(planned), std::move(parts)));
    rows->is_stopped_ = std::move(is_stopped);
    std::string_view chunk;
    TUSK_ASSIGN(const bool has_types, rows->Take(&chunk));
    if (!has_types) return Corruption("the result of the query has no columns; run it again");
    TUSK_TRY(CatchErrors([&] {
      const auto types = DecodeChunk(rows->planned_.database->context(), chunk)->GetTypes();
      const std::vector<std::string>& names = rows->planned_.names;
      for (size_t i = 0; i < types.size(); ++i) {
        rows->columns_.push_back({i < names.size() ? names[i] : "", engine::ClientTypeOf(types[i]), types[i].ToString()});
      }
      rows->encoder_.emplace(types);
      return OkStatus();
    }));
    return std::unique_ptr<engine::Rows>(std::move(rows));
  }

  const std::vector<engine::Column>& columns() const override { return columns_; }
  void SetFormats(std::vector<int16_t> formats) override { encoder_->SetFormats(std::move(formats)); }
  void SetTypes(const std::vector<types::Type>& types) override { encoder_->SetTypes(types, &columns_); }
  Status AppendRow(size_t row, std::string* out) override { return encoder_->AppendRow(row, out); }
  bool AppendText(size_t row, size_t column, std::string* out) override { return encoder_->AppendText(row, column, out); }

  Result<size_t> Next() override {
    TUSK_TRY(encoder_->error());
    auto rows = NextChunk();
    if (rows.ok()) return rows;
    // Like the errors of the engine's own rows, it carries an SQLSTATE.
    return ToStatus(FromStatus(rows.status()));
  }

 private:
  BatchRows(std::unique_ptr<BatchFolder> folder, PlannedBatch planned, std::vector<std::string> parts)
      : folder_(std::move(folder)),
        planned_(std::move(planned)),
        parts_(std::move(parts)),
        chunks_([this](std::span<std::byte> out) { return file_ ? file_->Read(out) : Result<size_t>(size_t{0}); }) {}

  Result<bool> Take(std::string_view* chunk) {
    while (true) {
      std::string_view key;
      TUSK_ASSIGN(const bool more, chunks_.Next(&key, chunk));
      if (more && ChunkKey::Decode(key).fragment == ChunkKey::kError)
        return Status(Code::kFailedPrecondition, std::string(*chunk));
      if (more || next_part_ == parts_.size()) return more;
      TUSK_ASSIGN(file_, folder_->files().Open(parts_[next_part_++]));
    }
  }
  Result<size_t> NextChunk() {
    if (is_stopped_ && is_stopped_()) return Status(Code::kCancelled, "the query was cancelled while its rows were read");
    std::string_view chunk;
    TUSK_ASSIGN(const bool more, Take(&chunk));
    if (!more) return size_t{0};
    size_t rows = 0;
    TUSK_TRY(CatchErrors([&] {
      auto decoded = DecodeChunk(planned_.database->context(), chunk);
      rows = decoded->size();
      encoder_->Take(planned_.database->context(), std::move(decoded));
      return OkStatus();
    }));
    return rows;
  }

  const std::unique_ptr<BatchFolder> folder_;
  const PlannedBatch planned_;
  const std::vector<std::string> parts_;  // of the result, in order
  std::function<bool()> is_stopped_;
  size_t next_part_ = 0;
  std::unique_ptr<dfs::InputStream> file_;
  ChunkReader chunks_;
  std::vector<engine::Column> columns_;
  std::optional<engine::RowEncoder> encoder_;
};

// Returns no rows if `keep_running` has ended the job.
Result<std::unique_ptr<engine::Rows>> RunPlanned(std::shared_ptr<dfs::FileSystem> files, PlannedBatch planned,
                                                 const BatchOptions& options, const RunJob& run,
                                                 const KeepRunning& keep_running) {
  auto folder = std::make_unique<BatchFolder>(files, options.folder);
  // The plan has the values of the statement, and the output has its rows.
  TUSK_TRY(files->Mkdirs(options.folder, true, dfs::NewMode{0700, 0700}));
  TUSK_ASSIGN(mr::JobDescription job, PrepareBatch(*files, planned.plan, folder->plan(), options));
  job.output = folder->output();
  job.queue = options.queue;
  bool is_abandoned = false;
  TUSK_TRY(RunWithProfile(*files, planned.plan, options.folder, std::move(job), [&](mr::JobDescription profiled) {
    const Status done = run(std::move(profiled), [&](const JobCounters& counters) {
      is_abandoned = is_abandoned || !keep_running(counters);
      return !is_abandoned;
    });
    return is_abandoned ? OkStatus() : done;
  }));
  if (is_abandoned) return std::unique_ptr<engine::Rows>();
  return BatchRows::Open(std::move(folder), std::move(planned), options.is_stopped);
}

BatchOptions OptionsAfter(const PlanFeedback& feedback, BatchOptions options) {
  // The tasks of the abandoned job may still be writing to its directory.
  if (feedback.restarts > 0) options.folder += "-" + std::to_string(feedback.restarts);
  if (feedback.partitions > 0) options.partitions = feedback.partitions;
  for (uint32_t i = 0; i < feedback.memory_failures; ++i) {
    options.split_bytes = std::max<uint64_t>(options.split_bytes / kMemoryRetryFactor, 1);
    options.small_bytes /= kMemoryRetryFactor;
    options.broadcast_bytes /= kMemoryRetryFactor;
  }
  return options;
}

}  // namespace

uint64_t ScanBytesFor(uint64_t bytes, uint32_t partitions, const BatchOptions& options) {
  const uint64_t usual = std::max(options.split_bytes, bytes / kMaxScanTasks);
  // Another size was asked for, or is that of a retry after a task has run out of memory.
  if (options.split_bytes != kUsualScanBytes || !mr::IsWideShuffle(bytes / usual, partitions)) return usual;
  return std::max(usual, mr::BytesPerMapTask({bytes, partitions, options.slots}, kShuffleSegmentBytes));
}

Result<BatchPlan> PlanBatch(std::shared_ptr<dfs::FileSystem> files, const std::string& sql, engine::FindTable find,
                            const BatchOptions& options) {
  TUSK_ASSIGN(PlannedBatch planned, MakePlan(std::move(files), sql, std::move(find), options, {}));
  return std::move(planned.plan);
}

Result<std::unique_ptr<engine::Rows>> RunBatch(std::shared_ptr<dfs::FileSystem> files, const std::string& sql,
                                               engine::FindTable find, const BatchOptions& options, const RunJob& run) {
  PlanFeedback feedback;
  while (true) {
    const BatchOptions now = OptionsAfter(feedback, options);
    TUSK_ASSIGN(PlannedBatch planned, MakePlan(files, sql, find, now, feedback));
    Replanner replanner(planned.plan, {now.slots, now.partition_bytes, now.broadcast_bytes, now.min_gain_bytes}, feedback);
    Result<std::optional<PlanFeedback>> verdict = std::optional<PlanFeedback>();
    const KeepRunning keep_running = [&](const JobCounters& counters) {
      verdict = replanner.Review(counters);
      return verdict.ok() && !verdict->has_value();
    };
    auto rows = RunPlanned(files, std::move(planned), now, run, keep_running);
    if (!rows.ok() && FromStatus(rows.status()).code == sqlstate::kOutOfMemory) {
      verdict = replanner.AfterMemoryFailure(FromStatus(rows.status()).message);
    } else if (!rows.ok() || *rows != nullptr) {
      return rows;
    }
    TUSK_TRY(verdict.status());
    feedback = std::move(**verdict);
    if (options.on_restart) options.on_restart(feedback.reason);
  }
}

Result<std::unique_ptr<engine::Rows>> RunBatchPlan(std::shared_ptr<dfs::FileSystem> files, BatchPlan plan,
                                                   const BatchOptions& options, const RunJob& run) {
  PlannedBatch planned{.database = {}, .names = {}, .plan = std::move(plan)};
  TUSK_TRY(CatchErrors([&] {
    planned.database = TakePlanner(files, options);
    if (options.planner != nullptr) *options.planner = planned.database;
    return OkStatus();
  }));
  return RunPlanned(std::move(files), std::move(planned), options, run, [](const JobCounters&) { return true; });
}

}  // namespace tusk::sql::jobs
