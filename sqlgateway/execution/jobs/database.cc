#include "sqlgateway/execution/jobs/database.h"

#include <utility>

#include <duckdb/catalog/catalog.hpp>
#include <duckdb/catalog/catalog_entry/aggregate_function_catalog_entry.hpp>
#include <duckdb/catalog/catalog_entry/table_function_catalog_entry.hpp>
#include <duckdb/common/virtual_file_system.hpp>
#include <duckdb/function/replacement_scan.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/codecs/time_values.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/formats/parquet_scans.h"
#include "sqlgateway/execution/engine/formats/text_scan.h"
#include "sqlgateway/execution/engine/functions/arithmetic.h"
#include "sqlgateway/execution/engine/functions/casts.h"
#include "sqlgateway/execution/engine/functions/codec_functions.h"
#include "sqlgateway/execution/engine/functions/range_function.h"
#include "sqlgateway/execution/engine/functions/zorder.h"
#include "sqlgateway/execution/engine/plans/interval_correlation.h"
#include "sqlgateway/execution/engine/plans/volatile_filters.h"
#include "sqlgateway/execution/engine/query_profile.h"
#include "sqlgateway/execution/engine/scans/dfs_files.h"
#include "sqlgateway/execution/engine/scans/scan_settings.h"
#include "sqlgateway/execution/engine/scans/table_files.h"
#include "sqlgateway/execution/engine/table_names.h"
#include "sqlgateway/execution/jobs/plan_keys.h"

namespace tusk::sql::jobs {

using duckdb::Identifier;
using duckdb::Value;

struct Database::ReplaceData final : duckdb::ReplacementScanData {
  explicit ReplaceData(Database* its_owner) : owner(its_owner) {}
  Database* const owner;
};

Database::Database() : source_(std::make_shared<engine::FileSource>()) {
  duckdb::DBConfig config;
  // With one thread a fragment gives the same bytes each time, whichever attempt runs it. And a process with an open engine can be forked.
  config.SetOptionByName("threads", Value::BIGINT(1));
  config.SetOptionByName("async_threads", Value::BIGINT(0));
  config.SetOptionByName("temp_directory", Value(""));
  config.SetOptionByName("autoload_known_extensions", Value::BOOLEAN(false));
  config.SetOptionByName("autoinstall_known_extensions", Value::BOOLEAN(false));
  engine::LimitOpenScans(config);
  // Before DuckDB adds its own, which go by the ends of names.
  config.replacement_scans.emplace_back(Replace, duckdb::make_uniq<ReplaceData>(this));
  database_ = std::make_unique<duckdb::DuckDB>(nullptr, &config);
  duckdb::FileSystem::GetFileSystem(instance()).RegisterSubSystem(engine::MakeDfsFiles(source_));
  duckdb::ExtensionLoader loader(instance(), "tusk");
  const engine::TableByNumber by_number = [this](uint64_t number) -> const engine::TableData& { return tables.at(number); };
  loader.RegisterFunction(engine::MakeTableScan(loader.GetTableFunction(Identifier("parquet_scan")).functions, by_number));
  engine::AddParquetChecks(loader);
  engine::AddFileScans(instance(), source_, by_number);
  engine::AddArithmetic(instance());
  engine::AddCasts(instance());
  engine::AddTypeFunctions(instance());
  engine::AddVolatileFilterFences(instance());
  engine::AddIntervalCorrelation(instance());
  AddKeyFunction(instance());
  engine::AddRangeFunction(instance());
  engine::AddZOrderFunction(instance());
  if (add_functions != nullptr) add_functions(*this);
  connection_ = std::make_unique<duckdb::Connection>(*database_);
  engine::AddProfileHook(*connection_->context);
  Do("SET ieee_floating_point_ops = false; SET default_null_order = 'nulls_last_on_asc_first_on_desc'");
  Do("SET enable_progress_bar = true; SET enable_progress_bar_print = false");
  // The first makes sums and counts of averages, which have other types then. Joins have their order, and the side that is kept in memory, from the plan of the
  // whole query, which knew all tables. Type pushdown would let a CSV reader skip the check of a declared type.
  Do("SET disabled_optimizers = 'aggregate_function_rewriter,join_order,build_side_probe_side,type_pushdown'");
}

void Database::Begin(std::shared_ptr<dfs::FileSystem> files, const DatabaseOptions& options) {
  source_->files = std::move(files);
  Do("SET memory_limit = '" + std::to_string(options.memory_bytes >> 20) + "MiB'");
  if (const auto used = engine::UseTimeSettings(*connection_, options.time_zone); !used.ok()) engine::Raise(used.status());
  if (std::exchange(is_closed_, true)) return;
  Do(FormatSql("SET temp_directory = {}; {}", SqlString(options.spill_folder), RawSql(engine::AllowDfsOnly())));
}

Database::~Database() {
  connection_.reset();
  database_.reset();
}

duckdb::unique_ptr<duckdb::TableRef> Database::Replace(duckdb::ClientContext& context, duckdb::ReplacementScanInput& input,
                                                       duckdb::optional_ptr<duckdb::ReplacementScanData> data) {
  Database& database = *data->Cast<ReplaceData>().owner;
  if (!database.find) return nullptr;
  return engine::Reference(context, database.find(input.schema_name, input.table_name), input.table_name,
                           [&database](engine::TableData table) {
                             const uint64_t number = database.tables.size() + 1;
                             database.tables.emplace(number, std::move(table));
                             return number;
                           });
}

Status CatchErrors(const std::function<Status()>& work) {
  try {
    return work();
  } catch (const std::exception& error) {
    return ToStatus(engine::ToSqlError(duckdb::ErrorData(error)));
  }
}

}  // namespace tusk::sql::jobs
