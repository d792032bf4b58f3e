#include "sqlgateway/execution/jobs/fragment_runner.h"

#include <atomic>
#include <duckdb/common/random_engine.hpp>
#include <duckdb/common/types/hash.hpp>
#include <duckdb/function/table_function.hpp>
#include <duckdb/main/client_config.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/main/query_result_stream.hpp>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/engine/plans/plan_names.h"
#include "sqlgateway/execution/jobs/plan_file.h"
#include "sqlgateway/execution/jobs/sorted_output.h"
#include "sqlgateway/execution/jobs/table_split.h"

namespace tusk::sql::jobs {
namespace {

constexpr const char* kWarmUpQuery =
    "SELECT a.i % 2, CAST(b.i AS VARCHAR), sum(CAST(a.i AS DECIMAL(15, 2)) * 2), avg(a.i), count(*) FROM range(4) AS a(i) "
    "JOIN range(4) AS b(i) ON a.i = b.i WHERE a.i > 0 GROUP BY ALL ORDER BY ALL";

}  // namespace

// The table function arrivals(): the rows of the fragment whose chunks come now.
class FragmentRunner::ReceivedChunks {
 public:
  explicit ReceivedChunks(const Next& next) : next_(next) { Advance(); }

  bool more() const { return more_; }
  uint32_t fragment() const { return key_.fragment; }
  void Begin() { now_ = key_.fragment; }
  std::string_view chunk() const { return chunk_; }
  void Advance() { more_ = next_(&key_, &chunk_); }
  bool has_chunk() const { return more_ && key_.fragment == now_; }

  static void Register(duckdb::DatabaseInstance& instance, std::unique_ptr<ReceivedChunks>* from) {
    duckdb::TableFunction function(duckdb::Identifier("arrivals"), duckdb::vector<duckdb::LogicalType>(), Scan, Bind);
    function.function_info = duckdb::make_shared_ptr<Info>(from);
    duckdb::ExtensionLoader(instance, "tusk").RegisterFunction(std::move(function));
  }

 private:
  struct Info final : duckdb::TableFunctionInfo {
    explicit Info(std::unique_ptr<ReceivedChunks>* where) : from(where) {}
    std::unique_ptr<ReceivedChunks>* const from;
  };
  struct BindData final : duckdb::TableFunctionData {
    explicit BindData(ReceivedChunks& its) : arrivals(its) {}
    ReceivedChunks& arrivals;
  };

  static duckdb::unique_ptr<duckdb::FunctionData> Bind(duckdb::ClientContext& context, duckdb::TableFunctionBindInput& input,
                                                       duckdb::vector<duckdb::LogicalType>& types,
                                                       duckdb::vector<duckdb::Identifier>& names) {
    ReceivedChunks& arrivals = **input.info->Cast<Info>().from;
    types = DecodeChunk(context, arrivals.chunk())->GetTypes();
    for (size_t i = 0; i < types.size(); ++i) names.emplace_back("c" + std::to_string(i));
    return duckdb::make_uniq<BindData>(arrivals);
  }
  static void Scan(duckdb::ClientContext& context, duckdb::TableFunctionInput& input, duckdb::DataChunk& output) {
    ReceivedChunks& arrivals = input.bind_data->Cast<BindData>().arrivals;
    while (arrivals.has_chunk()) {
      const auto chunk = DecodeChunk(context, arrivals.chunk());
      arrivals.Advance();
      if (chunk->size() == 0) continue;
      output.Move(*chunk);
      return;
    }
  }

  const Next& next_;
  ChunkKey key_;
  std::string_view chunk_;
  bool more_ = false;
  uint32_t now_ = 0;
};

struct FragmentRunner::Engine {
  Engine() {
    ReceivedChunks::Register(database.instance(), &arrivals);
    engine::AddPlanNames(database.instance());
  }

  // Leaves this one for the next task, and answers the one that was left before; null: none.
  static std::unique_ptr<Engine> Exchange(std::unique_ptr<Engine> engine) {
    static std::atomic<Engine*> unused = nullptr;  // not destroyed at exit, when parts of the library are gone
    return std::unique_ptr<Engine>(unused.exchange(engine.release()));
  }

  Database database;
  std::unique_ptr<ReceivedChunks> arrivals;
};

void FragmentRunner::Prepare() {
  static_cast<void>(CatchErrors([] {
    auto engine = std::make_unique<Engine>();
    // The first query makes the parser's tables, and each kind of operator has the dynamic linker look up its functions.
    engine->database.Do(kWarmUpQuery);
    Engine::Exchange(std::move(engine));
    return OkStatus();
  }));
}

FragmentRunner::FragmentRunner(const BatchPlan& plan, dfs::FileSystem& files, const DatabaseOptions& options,
                               mr::TaskProgress& progress)
    : plan_(plan), files_(files), options_(options), progress_(progress) {}

FragmentRunner::~FragmentRunner() {
  reporter_.reset();
  if (!engine_ || has_failed_) return;
  static_cast<void>(CatchErrors([this] {
    if (!drops_.empty()) engine_->database.Do(drops_);
    Engine::Exchange(std::move(engine_));
    return OkStatus();
  }));
}

Status FragmentRunner::Guarded(const std::function<Status()>& work) {
  Status done = CatchErrors(work);
  has_failed_ = has_failed_ || !done.ok();
  return done;
}

Status FragmentRunner::Receive(const Next& next) {
  return Guarded([&] {
    engine_ = Engine::Exchange(nullptr);
    if (!engine_) engine_ = std::make_unique<Engine>();
    auto& [database, arrivals] = *engine_;
    // The file system belongs to the task, which outlives its queries.
    database.Begin(std::shared_ptr<dfs::FileSystem>(std::shared_ptr<void>(), &files_), options_);
    reporter_ = std::make_unique<ProgressReporter>(database.connection(), progress_);
    for (arrivals = std::make_unique<ReceivedChunks>(next); arrivals->more();) {
      if (arrivals->fragment() == ChunkKey::kError) return Status(Code::kFailedPrecondition, std::string(arrivals->chunk()));
      arrivals->Begin();
      const std::string table = "x" + std::to_string(arrivals->fragment());
      database.Do("CREATE TEMP TABLE " + table + " AS SELECT * FROM arrivals()");
      drops_ += "DROP TABLE " + table + ";";
    }
    arrivals.reset();
    return OkStatus();
  });
}

Status FragmentRunner::Run(uint32_t fragment, uint32_t task, const TaskSplits& splits, const std::string& attempt, uint64_t seed,
                           const EmitChunk& emit, StageOutput* output) {
  const Fragment& what = plan_.fragments[fragment];
  return Guarded([&] {
    Database& database = engine_->database;
    database.tables = TablesOfTask(plan_, what, splits);
    std::string sql = what.sql;
    for (const auto& [number, split] : splits) {
      TUSK_ASSIGN(sql, ReadingRows(std::move(sql), number, split.condition));
    }
    duckdb::ClientConfig& config = duckdb::ClientConfig::GetConfig(database.context());
    config.SetUserVariable("task", duckdb::Value::BIGINT(task));
    config.SetUserVariable("tasks", duckdb::Value::BIGINT(what.tasks));
    duckdb::RandomEngine::Get(database.context()).SetSeed(duckdb::MurmurHash64(seed + (uint64_t{fragment} << 32) + task));
    if (!what.files.empty()) database.Do(what.files.find(kOrderByOption) == std::string::npos ? kBufferSomeRows : kBufferAllRows);
    auto begun = database.connection().Submit(what.files.empty() ? sql : CopyText(sql, what.files, attempt));
    begun->ThrowIfError();
    duckdb::QueryResultStream<> rows(std::move(begun));
    ChunkSender sender(plan_, fragment, task, rows.GetTypes(), options_.memory_bytes / 16, emit);
    while (auto chunk = rows.Fetch()) {
      if (chunk->size() == 0) break;
      sender.Send(*chunk);
    }
    if (rows.HasError()) rows.GetErrorObject().Throw();
    sender.Finish();
    *output = OutputOfTask(sender.sent_bytes(), what.join_input && what.join_input->can_split);
    return OkStatus();
  });
}

}  // namespace tusk::sql::jobs
