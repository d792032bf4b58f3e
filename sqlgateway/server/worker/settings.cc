#include "sqlgateway/server/worker/settings.h"

#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/warehouse/names/search_path.h"
#include "sqlgateway/server/worker/inert_settings.h"
#include "sqlgateway/server/worker/session_umask.h"
#include "sqlgateway/values/protocol/initial_settings.h"
#include "sqlgateway/values/protocol/server_version.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/times/settings.h"

namespace tusk::sql::worker {
namespace {

constexpr SessionSetting kSettings[] = {
    {"application_name", "", "string", "Name of the program that asks.", true},
    {"bytea_output", "hex", "enum", "How bytea is written."},
    {"client_encoding", "UTF8", "string", "Encoding of the client's texts.", true},
    {"client_min_messages", "notice", "enum", "Which messages the client gets."},
    {"datestyle", "ISO, MDY", "string", "How dates are written and read.", true},
    {"default_table_access_method", "delta", "string", "Not used: all tables are Delta tables."},
    {"default_tablespace", "", "string", "Not used."},
    {"default_transaction_isolation", "read committed", "enum", "Isolation of new transactions."},
    {"default_transaction_read_only", "off", "bool", "Whether new transactions change nothing.", true},
    {"extra_float_digits", "1", "integer", "Digits of floating-point numbers; above 0, as many as they need."},
    {"idle_in_transaction_session_timeout", "0", "integer", "Not used."},
    {"in_hot_standby", "off", "bool", "Whether this server only reads.", true, true},
    {"integer_datetimes", "on", "bool", "Times are whole microseconds.", true, true},
    {"intervalstyle", "postgres", "enum", "How intervals are written.", true},
    {"is_superuser", "off", "bool", "Whether the user may do everything.", true, true},
    {"jit", "off", "bool", "Not used."},
    {"lc_collate", "C", "string", "Order of texts.", false, true},
    {"lc_ctype", "C", "string", "Classes of characters.", false, true},
    {"lc_messages", "C", "string", "Language of messages."},
    {"lc_monetary", "C", "string", "Not used."},
    {"lc_numeric", "C", "string", "Not used."},
    {"lc_time", "C", "string", "Not used."},
    {"lock_timeout", "0", "integer", "How long a statement waits for an advisory lock; 0 is no limit."},
    {"max_identifier_length", "255", "integer", "Bytes of a name.", false, true},
    {"max_index_keys", "32", "integer", "Columns of a key.", false, true},
    {"row_security", "on", "bool", "Not used."},
    {"search_path", warehouse::kDefaultSearchPath, "string", "Schemas in which names without one are looked up."},
    {"server_encoding", "UTF8", "string", "Encoding of stored texts.", true, true},
    {"server_version", kServerVersion, "string", "The version of PostgreSQL whose ways are followed.", true, true},
    {"server_version_num", "150012", "integer", "The same as a number.", false, true},
    {"session_authorization", "", "string", "The user.", true, true},
    {"standard_conforming_strings", "on", "bool", "Backslashes in '...' are ordinary.", true, true},
    {"statement_timeout", "0", "integer", "Milliseconds that a statement may take; 0: any time."},
    {"synchronize_seqscans", "on", "bool", "pg_dump turns it off. The catalog then shows tables as PostgreSQL can restore them."},
    {"synchronous_commit", "on", "enum", "What is committed is always on disk."},
    {"timezone", "UTC", "string", "Time zone of times that are shown or read without one.", true},
    {"transaction_isolation", "read committed", "enum", "Isolation of this transaction."},
    {"transaction_read_only", "off", "bool", "Whether this transaction changes nothing."},
    {"tusk.commit_marker", "", "string", "A DFS path that commits create atomically, so that a workflow step takes effect once."},
    {"tusk.commit_ticket", "", "string", "A DFS path to whose name a commit adds .used, so that only one commit can happen."},
    {"tusk.dialect", "postgres", "enum", "postgres or hive: the language of the session's statements."},
    {"tusk.enforce_keys", "off", "bool", "Whether new keys are enforced, for tables without the option enforce_keys."},
    {"tusk.loose_types", "warn", "enum",
     "warn, on or off: whether values are cast where PostgreSQL refuses to compare, combine or assign their types."},
    {"tusk.mode", "auto", "enum", "auto, interactive, or batch: whether queries run as MapReduce stages."},
    {"tusk.profile", "off", "bool", "Whether each statement sends a notice with the rows and time of its operators."},
    {"tusk.queue", "", "string", "The JobTracker's queue in which stages wait for slots; empty: its default."},
    {"tusk.strict_reads", "off", "bool",
     "Whether a transaction that only reads fails if another alters or truncates its tables."},
    {"tusk.training_tasks", "0", "integer", "The tasks of each pass of CREATE MODEL; 0: by the rows and the cluster's slots."},
    {"tusk.umask", "", "string", "Permission bits, in octal, that exported files lack; empty: the gateway's dfs.umask."},
    {"xmloption", "content", "enum", "Not used."},
};

const SessionSetting* Known(const std::string& name) {
  const auto found = std::ranges::lower_bound(KnownSettings(), std::string_view(name), {}, &SessionSetting::name);
  return found != KnownSettings().end() && found->name == name ? &*found : nullptr;
}

std::optional<std::string> SettingTruth(const std::string& text) {
  for (const std::string_view yes : {"on", "true", "yes", "1", "t"}) {
    if (text == yes) return "on";
  }
  for (const std::string_view no : {"off", "false", "no", "0", "f"}) {
    if (text == no) return "off";
  }
  return std::nullopt;
}

Status Bad(std::string_view name, std::string_view value, std::string hint = {}) {
  return ToStatus({std::string(sqlstate::kInvalidParameter),
                   "invalid value for parameter \"" + std::string(name) + "\": \"" + std::string(value) + "\"", "",
                   std::move(hint)});
}

}  // namespace

std::span<const SessionSetting> KnownSettings() {
  static const std::vector<SessionSetting> kAll = [] {
    std::vector<SessionSetting> all = InertSettings();
    all.insert(all.end(), std::begin(kSettings), std::end(kSettings));
    std::ranges::sort(all, {}, &SessionSetting::name);
    return all;
  }();
  return kAll;
}

std::optional<std::string> SettingOf(const SessionState& state, std::string_view name) {
  std::string lower = text::ToLower(name);
  if (lower == "session_authorization") return state.user;
  if (lower == "time zone") lower = "timezone";
  if (const auto set = state.settings.find(lower); set != state.settings.end()) return set->second;
  // A transaction is as the session says, unless it says otherwise itself.
  if (lower == "transaction_isolation" || lower == "transaction_read_only") return SettingOf(state, "default_" + lower);
  if (const SessionSetting* known = Known(lower)) return std::string(known->value);
  return std::nullopt;
}

Status ChangeSetting(std::string_view name, const std::optional<std::string>& value, SessionState* state) {
  const std::string lower = text::ToLower(name);
  const SessionSetting* known = Known(lower);
  if (known == nullptr && lower.find('.') == lower.npos && !IsOfInertFamily(lower))
    return ToStatus({std::string(sqlstate::kUndefinedObject), "unrecognized configuration parameter \"" + lower + "\""});
  // Every dump sets it to the value that it has.
  if (lower == "standard_conforming_strings" && (!value || SettingTruth(text::ToLower(*value)) == "on")) return OkStatus();
  if (lower == "standard_conforming_strings")
    return Refuse(sqlstate::kNotSupported, "standard_conforming_strings cannot be turned off",
                  "Write E'...' for a string with escapes.");
  if (known != nullptr && known->fixed) return ToStatus({"55P02", "parameter \"" + lower + "\" cannot be changed"});
  // A prepared statement is kept as text, which the other language would read differently.
  if (lower == "tusk.dialect" && text::ToLower(value.value_or("postgres")) != SettingOf(*state, lower)) state->statements.clear();
  if (!value) {
    ResetSetting(lower, state);
    return OkStatus();
  }
  std::string text = *value;
  const std::string small = text::ToLower(text);
  if (known != nullptr && known->type == "bool") {
    const auto truth = SettingTruth(small);
    if (!truth)
      return ToStatus({std::string(sqlstate::kInvalidParameter), "parameter \"" + lower + "\" requires a Boolean value"});
    text = *truth;
  } else if (lower == "client_encoding") {
    if (small != "utf8" && small != "utf-8" && small != "unicode" && small != "sql_ascii")
      return Bad(lower, text, "Texts are UTF8 here.");
    text = "UTF8";
  } else if (lower == "timezone" || lower == "datestyle" || lower == "intervalstyle") {
    auto canonical = times::CanonicalSetting(lower, text, SettingOf(*state, lower).value_or(""));
    if (!canonical.ok()) return canonical.status();
    text = std::move(*canonical);
  } else if (lower == "extra_float_digits") {
    int digits = 0;
    const auto [end, error] = std::from_chars(text.data() + text.starts_with('+'), text.data() + text.size(), digits);
    if (error != std::errc() || end != text.data() + text.size() || digits < -15 || digits > 3)
      return Bad(lower, text, "Give a whole number from -15 to 3.");
    text = std::to_string(digits);
  } else if (lower == "bytea_output") {
    if (small != "hex" && small != "escape") return Bad(lower, text, "Available values: escape, hex.");
    text = small;
  } else if (lower == "client_min_messages") {
    constexpr std::string_view kLevels[] = {"debug5", "debug4", "debug3", "debug2",  "debug1",
                                            "log",    "info",   "notice", "warning", "error"};
    text = small == "debug" ? "debug2" : small;
    if (std::ranges::count(kLevels, text) == 0)
      return Bad(lower, *value, "Available values: debug5, debug4, debug3, debug2, debug1, log, notice, warning, error.");
  } else if (lower == "statement_timeout") {
    const auto milliseconds = Milliseconds(small);
    if (!milliseconds)
      return Bad(lower, text, "Valid units for this parameter are \"us\", \"ms\", \"s\", \"min\", \"h\", and \"d\".");
    text = std::to_string(*milliseconds);
  } else if (lower == "tusk.mode" && small != "auto" && small != "interactive" && small != "batch") {
    return Bad(lower, text, "Available values: auto, interactive, batch.");
  } else if (lower == "tusk.training_tasks") {
    if (text.empty() || text.size() > 4 || !std::ranges::all_of(text, text::IsDigit))
      return Bad(lower, text, "Give a whole number from 0 to 9999.");
  } else if (lower == "tusk.loose_types") {
    if (small != "warn" && !SettingTruth(small)) return Bad(lower, text, "Available values: warn, on, off.");
    text = small == "warn" ? small : std::string(*SettingTruth(small));
  } else if (lower == kUmaskSetting) {
    TUSK_TRY(ParseSessionUmask(text).status());
  } else if (lower == "tusk.dialect") {
    if (small != "postgres" && small != "hive") return Bad(lower, text, "Available values: postgres, hive.");
    text = small;
  }
  if (known != nullptr) TUSK_TRY(CheckInertValue(*known, text));
  state->settings[lower] = std::move(text);
  return OkStatus();
}

std::optional<int64_t> Milliseconds(std::string_view text) {
  double number = 0;
  while (text.starts_with(' ')) text.remove_prefix(1);
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || number < 0 || number > 1e12) return std::nullopt;
  text.remove_prefix(static_cast<size_t>(end - text.data()));
  while (text.starts_with(' ')) text.remove_prefix(1);
  constexpr std::pair<std::string_view, double> kUnits[] = {{"", 1},       {"us", 0.001}, {"ms", 1},     {"s", 1e3},
                                                            {"min", 60e3}, {"h", 3600e3}, {"d", 86400e3}};
  for (const auto& [unit, factor] : kUnits) {
    if (text == unit) return static_cast<int64_t>(number * factor + 0.5);
  }
  return std::nullopt;
}

std::vector<std::string> SearchPath(const SessionState& state) {
  return warehouse::ParseSearchPath(SettingOf(state, "search_path").value_or(""), state.user);
}

}  // namespace tusk::sql::worker
