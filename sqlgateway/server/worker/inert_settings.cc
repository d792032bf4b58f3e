#include "sqlgateway/server/worker/inert_settings.h"

#include <algorithm>
#include <charconv>
#include <string>

#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::worker {
namespace {

constexpr std::string_view kInertHelp = "Accepted for PostgreSQL's clients; it has no effect.";
constexpr std::string_view kDefaultOnlyHelp = "Accepted for PostgreSQL's clients, but only with its default value.";

struct InertGroup {
  std::string_view type;
  std::string_view help;
  // Each entry is NAME=DEFAULT, followed by a space.
  std::string_view entries;
};

constexpr InertGroup kInertGroups[] = {
    {"bool", kInertHelp,
     "check_function_bodies=on enable_async_append=on enable_bitmapscan=on enable_gathermerge=on enable_hashagg=on "
     "enable_hashjoin=on enable_incremental_sort=on enable_indexonlyscan=on enable_indexscan=on enable_material=on "
     "enable_memoize=on enable_mergejoin=on enable_nestloop=on enable_parallel_append=on enable_parallel_hash=on "
     "enable_partition_pruning=on enable_partitionwise_aggregate=off enable_partitionwise_join=off enable_seqscan=on "
     "enable_sort=on enable_tidscan=on escape_string_warning=on geqo=on parallel_leader_participation=on "
     "quote_all_identifiers=off "},
    {"integer", kInertHelp,
     "client_connection_check_interval=0 commit_delay=0 commit_siblings=5 deadlock_timeout=1s default_statistics_target=100 "
     "effective_cache_size=4GB effective_io_concurrency=1 from_collapse_limit=8 geqo_threshold=12 gin_pending_list_limit=4MB "
     "idle_session_timeout=0 join_collapse_limit=8 maintenance_io_concurrency=10 maintenance_work_mem=64MB "
     "max_parallel_maintenance_workers=2 max_parallel_workers=8 max_parallel_workers_per_gather=2 max_stack_depth=2MB "
     "min_parallel_index_scan_size=512kB min_parallel_table_scan_size=8MB temp_buffers=8MB work_mem=4MB "},
    {"real", kInertHelp,
     "cpu_index_tuple_cost=0.005 cpu_operator_cost=0.0025 cpu_tuple_cost=0.01 cursor_tuple_fraction=0.1 "
     "hash_mem_multiplier=2 jit_above_cost=100000 jit_inline_above_cost=500000 jit_optimize_above_cost=500000 "
     "parallel_setup_cost=1000 parallel_tuple_cost=0.1 random_page_cost=4 recursive_worktable_factor=10 seq_page_cost=1 "},
    {"enum", kInertHelp,
     "backslash_quote=safe_encoding compute_query_id=auto constraint_exclusion=partition default_toast_compression=pglz "
     "force_parallel_mode=off plan_cache_mode=auto "},
    {"bool", kDefaultOnlyHelp, "array_nulls=on default_with_oids=off transform_null_equals=off "},
    {"integer", kDefaultOnlyHelp, "transaction_timeout=0 "},
};

constexpr std::string_view kInertFamilies[] = {"debug_",        "effective_", "enable_", "geqo_",  "jit_",   "log_",
                                               "max_parallel_", "tcp_",       "temp_",   "track_", "vacuum_"};

bool IsNumberWithUnit(std::string_view value) {
  constexpr std::string_view kUnits[] = {"", "B", "kB", "MB", "GB", "TB", "us", "ms", "s", "min", "h", "d"};
  value = text::TrimSpaces(value);
  if (value.starts_with('+')) value.remove_prefix(1);
  double number = 0;
  const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), number);
  return error == std::errc() &&
         std::ranges::count(kUnits, text::TrimSpaces(value.substr(static_cast<size_t>(end - value.data())))) > 0;
}

}  // namespace

std::vector<SessionSetting> InertSettings() {
  std::vector<SessionSetting> settings;
  for (const InertGroup& group : kInertGroups) {
    for (std::string_view rest = group.entries; !rest.empty(); rest.remove_prefix(rest.find(' ') + 1)) {
      const std::string_view entry = rest.substr(0, rest.find(' '));
      settings.push_back({entry.substr(0, entry.find('=')), entry.substr(entry.find('=') + 1), group.type, group.help});
    }
  }
  return settings;
}

bool IsOfInertFamily(std::string_view name) {
  return std::ranges::any_of(kInertFamilies, [name](std::string_view family) { return name.starts_with(family); });
}

Status CheckInertValue(const SessionSetting& setting, std::string_view value) {
  const std::string name(setting.name);
  if (setting.help == kDefaultOnlyHelp && value != setting.value)
    return Refuse(sqlstate::kNotSupported, "parameter \"" + name + "\" supports only the value " + std::string(setting.value));
  if (setting.help == kInertHelp && (setting.type == "integer" || setting.type == "real") && !IsNumberWithUnit(value)) {
    return Refuse(sqlstate::kInvalidParameter, "invalid value for parameter \"" + name + "\": \"" + std::string(value) + "\"",
                  "Give a number, with a unit such as MB or s if the parameter has one.");
  }
  return OkStatus();
}

}  // namespace tusk::sql::worker
