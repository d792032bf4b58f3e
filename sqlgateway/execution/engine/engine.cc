#include "sqlgateway/execution/engine/engine.h"

#include <map>
#include <mutex>
#include <utility>

#include <duckdb.hpp>
#include <duckdb/common/virtual_file_system.hpp>
#include <duckdb/main/valid_checker.hpp>
#include <duckdb/parallel/task_scheduler.hpp>
#include <duckdb/parser/expression/columnref_expression.hpp>
#include <duckdb/parser/parsed_expression_iterator.hpp>
#include <duckdb/parser/parser.hpp>
#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/execution/engine/codecs/packed_rows.h"
#include "sqlgateway/execution/engine/codecs/time_values.h"
#include "sqlgateway/execution/engine/definitions.h"
#include "sqlgateway/execution/engine/engine_rows.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/functions/arithmetic.h"
#include "sqlgateway/execution/engine/functions/casts.h"
#include "sqlgateway/execution/engine/functions/codec_functions.h"
#include "sqlgateway/execution/engine/functions/range_function.h"
#include "sqlgateway/execution/engine/functions/zorder.h"
#include "sqlgateway/execution/engine/plans/effectful_columns.h"
#include "sqlgateway/execution/engine/plans/interval_correlation.h"
#include "sqlgateway/execution/engine/plans/key_pushdown.h"
#include "sqlgateway/execution/engine/plans/parameter_places.h"
#include "sqlgateway/execution/engine/plans/plan_cache.h"
#include "sqlgateway/execution/engine/plans/volatile_filters.h"
#include "sqlgateway/execution/engine/query_profile.h"
#include "sqlgateway/execution/engine/scans/copy_scan.h"
#include "sqlgateway/execution/engine/scans/copy_stream.h"
#include "sqlgateway/execution/engine/scans/dfs_files.h"
#include "sqlgateway/execution/engine/scans/scan_settings.h"
#include "sqlgateway/execution/engine/scans/sorted_rows.h"
#include "sqlgateway/execution/engine/scans/virtual_tables.h"
#include "sqlgateway/execution/engine/table_names.h"
#include "sqlgateway/execution/engine/types.h"

namespace tusk::sql::engine {
namespace {

using duckdb::Connection;
using duckdb::Identifier;
using duckdb::LogicalType;
using duckdb::Value;

class DuckEngine final : public Engine {
 public:
  explicit DuckEngine(const Options& options) : threads_(static_cast<duckdb::idx_t>(options.threads)) {
    duckdb::DBConfig config;
    config.SetOptionByName("threads", Value::BIGINT(options.threads));
    config.SetOptionByName("memory_limit", Value(std::to_string(options.memory_bytes >> 20) + "MiB"));
    config.SetOptionByName("temp_directory", Value(options.spill_folder));
    config.SetOptionByName("autoload_known_extensions", Value::BOOLEAN(false));
    config.SetOptionByName("autoinstall_known_extensions", Value::BOOLEAN(false));
    LimitOpenScans(config);
    database_ = std::make_unique<duckdb::DuckDB>(nullptr, &config);
    auto& instance = *database_->instance;
    duckdb::FileSystem::GetFileSystem(instance).RegisterSubSystem(MakeDfsFiles(source_));
    duckdb::FileSystem::GetFileSystem(instance).RegisterSubSystem(MakeCopyStream(stream_));
    names_.Serve(instance);
    AddArithmetic(instance);
    AddCasts(instance);
    AddTypeFunctions(instance);
    AddCopyScan(instance, [this] { return copy_source_; });
    AddForeignScan(instance, [this](uint64_t number) { return names_.FindForeignRows(number); });
    AddRangeFunction(instance);
    AddZOrderFunction(instance);
    AddKeyPushdown(instance);
    AddVolatileFilterFences(instance);
    AddIntervalCorrelation(instance);
    KeepEffectfulColumns(instance);
    AddPackedRows(instance, rows_, [this](uint64_t number) { return names_.FindLentRows(number); });
    connection_ = std::make_unique<Connection>(*database_);
    AddProfileHook(*connection_->context);
    plans_ = std::make_unique<PlanCache>(*connection_);
    if (const Status prepared = Prepare(*connection_); !prepared.ok()) Raise(prepared);
    // The door is closed: no statement reaches local files, the network or further code.
    connection_->Query(AllowDfsOnly())->ThrowIfError();
  }
  ~DuckEngine() override {
    plans_.reset();
    describers_.clear();
    connection_.reset();
    database_.reset();
  }

  void UseFiles(std::shared_ptr<dfs::FileSystem> files) override {
    source_->notices.Take();
    // What DuckDB has kept of files it may give to whoever names them.
    if (source_->files != nullptr && source_->files != files) {
      plans_->Forget();
      connection_->Query("SET enable_external_file_cache = false; SET enable_external_file_cache = true")->ThrowIfError();
    }
    source_->files = std::move(files);
  }
  std::string Lend(std::shared_ptr<dfs::FileSystem> files, std::string folder) override {
    return names_.Lend(std::move(files), std::move(folder));
  }
  std::shared_ptr<const std::string> LendTable(std::shared_ptr<dfs::FileSystem> files, std::string folder) override {
    const std::string url = std::string(kInTable) + std::to_string(SecureRandom64()) + std::to_string(SecureRandom64());
    const std::lock_guard lock(source_->mutex);
    source_->loans[url.substr(kDfsScheme.size())] = {std::move(files), std::move(folder)};
    return {new std::string(url), [source = source_](const std::string* ended) {
              const std::unique_ptr<const std::string> owned(ended);
              const std::lock_guard ending(source->mutex);
              source->loans.erase(owned->substr(kDfsScheme.size()));
            }};
  }
  void UseTables(FindTable find) override { names_.Use(std::move(find)); }
  void AddNotice(SqlError notice) override { source_->notices.Add(std::move(notice)); }
  std::vector<SqlError> TakeNotices() override { return source_->notices.Take(); }
  void UseStream(std::function<std::string()> next) override { stream_->next = std::move(next); }
  void UseCopySource(std::shared_ptr<const CopySource> source) override {
    // The thread that reads the stream waits for the client, and the one that writes for the DFS: with one more, no processor is idle meanwhile.
    auto& scheduler = duckdb::TaskScheduler::GetScheduler(*database_->instance);
    scheduler.SetThreads(threads_ + (source ? 1 : 0), 1);
    scheduler.RelaunchThreads();
    copy_source_ = std::move(source);
  }
  void UseRows(PackedRows rows) override { *rows_ = std::move(rows); }
  std::string LendRows(std::function<PackedRows()> open) override { return names_.LendRows(std::move(open)); }
  std::string LendForeignRows(std::shared_ptr<const ForeignRows> rows) override {
    return names_.LendForeignRows(std::move(rows));
  }
  bool IsInvalidated() override { return duckdb::ValidChecker::IsInvalidated(*database_->instance); }

  void Add(VirtualTable table) override { AddVirtualTable(*connection_->context, std::move(table)); }
  void Add(VirtualFunction function) override { AddVirtualFunction(*connection_->context, std::move(function)); }

  Result<Description> Describe(const std::string& sql) override { return DescribeOn(*connection_, sql); }
  Result<std::vector<Column>> DescribeApart(const std::string& sql, bool may_keep) override {
    constexpr size_t kMaxKept = 2000, kLongestKept = 4096;
    if (const auto known = descriptions_.find(sql); known != descriptions_.end()) return known->second;
    if (describers_.empty()) {
      auto made = std::make_unique<Connection>(*database_);
      TUSK_TRY(Prepare(*made));
      describers_.push_back(std::move(made));
    }
    // Binding a view may describe another query, which then needs another connection.
    std::unique_ptr<Connection> connection = std::move(describers_.back());
    describers_.pop_back();
    const Status prepared = UseTimeSettings(*connection, time_zone_).status();
    Result<Description> description = prepared.ok() ? DescribeOn(*connection, sql) : prepared;
    describers_.push_back(std::move(connection));
    TUSK_TRY(description.status());
    if (descriptions_.size() == kMaxKept) descriptions_.clear();
    if (may_keep && sql.size() <= kLongestKept) descriptions_[sql] = description->columns;
    return std::move(description->columns);
  }
  Result<Description> DescribeOn(Connection& connection, const std::string& sql) {
    const TableNames::Scope scope(names_);
    return Try<Description>([&] {
      auto prepared = connection.Prepare(sql);
      if (prepared->HasError()) prepared->GetErrorObject().Throw();
      Description description;
      std::string known = sql;
      for (size_t i = prepared->GetParameterCount(); i > 0; --i) {
        LogicalType type;
        const bool told =
            prepared->TryGetParameterType(Identifier(std::to_string(i)), type) && type.id() != duckdb::LogicalTypeId::UNKNOWN;
        description.parameters.insert(description.parameters.begin(), told ? ClientTypeOf(type) : Type{0, -1, -1});
        ReplaceParameter(i, "CAST(NULL AS " + (told ? type.ToString() : "VARCHAR") + ")", &known);
      }
      // With a parameter of unknown type DuckDB does not tell the columns either.
      if (!prepared->GetStatementProperties().bound_all_parameters) {
        prepared = connection.Prepare(known);
        if (prepared->HasError()) prepared->GetErrorObject().Throw();
      }
      description.columns = ColumnsOf(prepared->GetNames(), prepared->GetTypes());
      return description;
    });
  }

  Result<std::unique_ptr<Rows>> Run(const std::string& sql, std::span<const Parameter> parameters) override {
    return Begin(*connection_, sql, parameters, {});
  }
  Result<std::unique_ptr<Rows>> RunToEnd(const std::string& sql, std::span<const Parameter> parameters) override {
    auto begun = Run(sql, parameters);
    if (!begun.ok()) return begun;
    return Try<std::unique_ptr<Rows>>([&] {
      static_cast<EngineRows&>(**begun).Gather();
      return std::move(*begun);
    });
  }
  Result<std::unique_ptr<Rows>> RunOnOwnConnection(const std::string& sql, std::span<const Parameter> parameters) override {
    const auto connection = std::make_shared<Connection>(*database_);
    {
      const std::lock_guard lock(apart_mutex_);
      apart_ = connection;
    }
    AddProfileHook(*connection->context);
    TUSK_TRY(Prepare(*connection));
    return Begin(*connection, sql, parameters, connection);
  }
  Result<std::unique_ptr<RowIndex>> IndexRows(const std::string& sql) override {
    TUSK_ASSIGN(const std::unique_ptr<Rows> rows, Run(sql, {}));
    return Try<std::unique_ptr<RowIndex>>([&] { return IndexSortedRows(*connection_, static_cast<EngineRows&>(*rows)); });
  }
  Status SetTimeZone(const std::string& zone) override {
    TUSK_ASSIGN(const bool has_changed, UseTimeSettings(*connection_, zone));
    time_zone_ = zone;
    if (has_changed) plans_->Forget();
    return OkStatus();
  }

  Status Execute(const std::string& sql) override {
    const TableNames::Scope scope(names_);
    const auto done = Try<bool>([&] {
      connection_->Query(sql)->ThrowIfError();
      return true;
    });
    return done.status();
  }

  Status Define(const std::string& sql) override {
    const auto done = Try<bool>([&] {
      engine::Define(*connection_, sql);
      return true;
    });
    return done.status();
  }

  bool IsQuery(const std::string& text) override {
    const auto is = Try<bool>([&] {
      duckdb::Parser parser(*connection_->context);
      parser.ParseQuery(text);
      return parser.statements.size() == 1 && parser.statements[0]->type == duckdb::StatementType::SELECT_STATEMENT;
    });
    return is.ok() && *is;
  }

  bool IsPlainExpression(const std::string& text) override {
    const auto is = Try<bool>([&] { return !duckdb::Parser(*connection_->context).ParseSingleExpression(text)->HasSubquery(); });
    return is.ok() && *is;
  }

  std::optional<std::string> RenameColumn(const std::string& expression, const std::string& column,
                                          const std::string& new_name) override {
    auto renamed = Try<std::optional<std::string>>([&] {
      bool found = false;
      const auto parsed = duckdb::Parser(*connection_->context).ParseSingleExpression(expression);
      duckdb::ParsedExpressionIterator::VisitExpressionMutable<duckdb::ColumnRefExpression>(*parsed, [&](auto& reference) {
        Identifier& name = reference.ColumnNamesMutable().front();  // behind it are parts of its value
        if (name != column) return;
        name = Identifier(new_name);
        found = true;
      });
      return found ? std::optional<std::string>(parsed->ToString()) : std::nullopt;
    });
    return renamed.ok() ? std::move(*renamed) : std::nullopt;
  }

  Result<TypeFacts> Facts(const std::string& engine_type) override {
    return Try<TypeFacts>([&] {
      const LogicalType type = ParseType(*connection_->context, engine_type);
      return TypeFacts{type.ToString(), ClientTypeOf(type), ToDelta(type).value_or("")};
    });
  }
  std::optional<double> Progress() override {
    const double percent = connection_->GetQueryProgress();
    return percent < 0 ? std::nullopt : std::optional(percent / 100);
  }
  void Interrupt() override {
    connection_->Interrupt();
    const std::lock_guard lock(apart_mutex_);
    if (const auto apart = apart_.lock()) apart->Interrupt();
  }

 private:
  // PostgreSQL's ways, which DuckDB keeps for each connection.
  Status Prepare(Connection& connection) const {
    for (const std::string& sql :
         {std::string("SET integer_division = true"), std::string("SET default_null_order = 'nulls_last_on_asc_first_on_desc'"),
          std::string("SET ieee_floating_point_ops = false"),
          // The first makes sums and counts of averages, which have other types then. The second lets a CSV reader skip the
          // declared type of a column that is cast back to text, so that COPY would store a malformed uuid or time. The third
          // passes rows through sort keys, which turn -0 into 0.
          std::string("SET disabled_optimizers = 'aggregate_function_rewriter,type_pushdown,top_n_window_elimination'"),
          std::string("SET enable_progress_bar = true"), std::string("SET enable_progress_bar_print = false")}) {
      const auto result = connection.Query(sql);
      if (result->HasError()) return ToStatus(ToSqlError(result->GetErrorObject()));
    }
    return UseTimeSettings(connection, time_zone_).status();
  }

  Result<std::unique_ptr<Rows>> Begin(Connection& connection, const std::string& sql, std::span<const Parameter> parameters,
                                      std::shared_ptr<void> kept) {
    auto scope = std::make_shared<TableNames::Scope>(names_);
    return Try<std::unique_ptr<Rows>>([&]() -> std::unique_ptr<Rows> {
      duckdb::identifier_map_t<duckdb::BoundParameterData> values;
      for (size_t i = 0; i < parameters.size(); ++i) {
        if (FindParameter(sql, i + 1) == sql.npos) continue;
        values.emplace(Identifier(std::to_string(i + 1)),
                       duckdb::BoundParameterData(ReadParameter(*connection.context, parameters[i])));
      }
      const bool plain = values.empty() && &connection == connection_.get();
      const PlanCache::Plan* const plan = plain ? plans_->Find(sql) : nullptr;
      if (plan != nullptr && !plan->constant_row.empty())
        return std::make_unique<EngineRows>(*connection.context, *plan->statement, plan->constant_row);
      const uint64_t lookups = names_.lookups();
      auto result = plan != nullptr  ? plan->statement->Submit()
                    : values.empty() ? connection.Submit(sql)
                                     : connection.Submit(sql, values);
      result->ThrowIfError();
      // DuckDB does not know that a view's text may change.
      if (plain && plan == nullptr && names_.lookups() == lookups) plans_->Note(sql, *result);
      return std::make_unique<EngineRows>(*connection.context, std::move(result),
                                          std::vector<std::shared_ptr<void>>{scope, std::move(kept)});
    });
  }

  const duckdb::idx_t threads_;
  const std::shared_ptr<FileSource> source_ = std::make_shared<FileSource>();
  const std::shared_ptr<StreamSource> stream_ = std::make_shared<StreamSource>();
  std::shared_ptr<const CopySource> copy_source_;
  const std::shared_ptr<PackedRows> rows_ = std::make_shared<PackedRows>();
  TableNames names_{source_};
  std::string time_zone_ = "UTC";
  std::unique_ptr<duckdb::DuckDB> database_;
  std::unique_ptr<Connection> connection_;
  std::unique_ptr<PlanCache> plans_;
  // The idle connections of DescribeApart, and the answers that it has kept.
  std::vector<std::unique_ptr<Connection>> describers_;
  std::map<std::string, std::vector<Column>> descriptions_;
  std::mutex apart_mutex_;
  std::weak_ptr<Connection> apart_;  // the last one of RunOnOwnConnection
};

}  // namespace

Result<std::unique_ptr<Engine>> Engine::Open(const Options& options) {
  return Try<std::unique_ptr<Engine>>([&]() -> std::unique_ptr<Engine> { return std::make_unique<DuckEngine>(options); });
}

std::string EngineType(const std::string& delta_type) { return FromDelta(delta_type).ToString(); }

}  // namespace tusk::sql::engine
