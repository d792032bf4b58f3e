#include "sqlgateway/server/worker/hive/hive.h"

#include <algorithm>
#include <variant>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_quoting.h"
#include "dfs/client/umask.h"
#include "sqlgateway/language/hive/parse.h"
#include "sqlgateway/language/hive/script.h"
#include "sqlgateway/server/worker/hive/statements.h"
#include "sqlgateway/server/worker/listed_rows.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/server/worker/session_umask.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::worker {
namespace {

// Hive's settings that are Tusk's under another name.
constexpr std::pair<std::string_view, const char*> kHiveSettingAliases[] = {{"mapreduce.job.queuename", "tusk.queue"},
                                                                            {"mapred.job.queue.name", "tusk.queue"},
                                                                            {"tez.queue.name", "tusk.queue"},
                                                                            {"hive.local.time.zone", "timezone"},
                                                                            {dfs::kUmaskProperty, kUmaskSetting}};

Result<Outcome> RunHiveSet(Work& work, const hive::Set& set) {
  std::string name = text::ToLower(set.name);
  if (name.starts_with("hiveconf:")) name.erase(0, name.find(':') + 1);
  if (name.find(':') != std::string::npos)
    return Refuse(sqlstate::kNotSupported, "the variable " + set.name + " belongs to the client",
                  "Run the script with tusk hive.");
  if (!set.value && !set.reset) {
    std::vector<std::vector<std::string>> rows;
    const hive::Settings settings = HiveSettingsOf(work.state);
    const auto value = name.starts_with("tusk.") ? SettingOf(work.state, name) : hive::SettingValue(settings, name);
    if (!name.empty()) rows.push_back({set.name + (value ? "=" + *value : " is undefined")});
    for (const auto& [each, its_value] : name.empty() ? settings : hive::Settings()) rows.push_back({each + "=" + its_value});
    return Outcome{"SET", std::make_unique<ListedRows>(std::vector<std::string>{"set"}, std::move(rows))};
  }
  if (name.empty()) {
    for (const auto& [each, value] : HiveSettingsOf(work.state)) TUSK_TRY(RunHiveSet(work, {each, std::nullopt, true}).status());
    return Outcome{"RESET"};
  }
  if (name.starts_with("tusk.")) {
    TUSK_TRY(ChangeSetting(name, set.value, &work.state));
    return Outcome{"SET"};
  }
  if (set.value) TUSK_TRY(hive::CheckSetting(name, *set.value));
  if (set.value && name == dfs::kUmaskProperty) TUSK_TRY(dfs::ParseUmask(name, *set.value));
  if (set.value && (name == "dfs.blocksize" || name == "dfs.block.size" || name == "dfs.replication"))
    work.Notice(name + " has no effect; new files get the block size and replication of the gateway's configuration");
  for (const auto& [alias, own] : kHiveSettingAliases) {
    if (name != alias) continue;
    // PostgreSQL counts the hours in such a name to the west, and Java to the east.
    if (name == "hive.local.time.zone" && set.value && set.value->find('/') == std::string::npos &&
        set.value->find_first_of("+-") != std::string::npos)
      return Refuse(sqlstate::kNotSupported, "an offset is not supported as the time zone",
                    "Name the zone, such as Asia/Shanghai.");
    TUSK_TRY(ChangeSetting(own, set.value == "LOCAL" ? std::nullopt : set.value, &work.state));
  }
  const std::string key = std::string(kHiveSettingPrefix) + name;
  set.value ? static_cast<void>(work.state.settings[key] = *set.value) : static_cast<void>(work.state.settings.erase(key));
  return Outcome{"SET"};
}

Result<std::string> HiveQueryText(Work& work, const hive::Query& query) {
  TUSK_ASSIGN(const hive::Translation translation, TranslateHiveQuery(work, query));
  return hive::TextForClient(translation);
}

// Statements with more to them are in statements.h.
struct HiveDispatcher {
  Work& work;
  FileChanges& files;

  Result<Outcome> operator()(const hive::Query& query) const {
    TUSK_ASSIGN(const std::string sql, HiveQueryText(work, query));
    TUSK_ASSIGN(Running running, RunQuery(work, sql));
    return Outcome{"SELECT", std::move(running.rows), true};
  }
  Result<Outcome> operator()(const hive::Explain& explain) const {
    TUSK_ASSIGN(const std::string sql, HiveQueryText(work, explain.query));
    return Run(work, dialect::Explain{.statement = {.body = dialect::Query{sql}}});
  }
  Result<Outcome> operator()(const hive::Use& use) const {
    TUSK_ASSIGN(const bool exists, work.names.SchemaExists(use.schema));
    if (!exists && use.schema != catalog::kPublic)
      return Refuse(sqlstate::kUndefinedSchema, "database \"" + use.schema + "\" does not exist");
    TUSK_TRY(ChangeSetting("search_path", text::QuoteSqlName(use.schema), &work.state));
    return Outcome{"USE"};
  }
  Result<Outcome> operator()(const hive::Set& set) const { return RunHiveSet(work, set); }
  Result<Outcome> operator()(const hive::Maintain& maintain) const {
    TUSK_TRY(work.names.Get({maintain.table.schema, maintain.table.name}).status());
    return Outcome{"ANALYZE"};
  }
  Result<Outcome> operator()(const hive::CreateMacro& macro) const {
    TUSK_ASSIGN(const hive::Environment environment, HiveEnvironmentOf(work, false));
    TUSK_ASSIGN(std::string definition, hive::TranslateMacro(macro, environment));
    work.state.settings[std::string(kHiveMacroPrefix) + macro.name] = std::move(definition);
    return Outcome{"CREATE MACRO"};
  }
  Result<Outcome> operator()(const hive::DropMacro& macro) const {
    work.state.settings.erase(std::string(kHiveMacroPrefix) + macro.name);
    return Outcome{"DROP MACRO"};
  }
  template <class Statement>
  Result<Outcome> operator()(const Statement& statement) const {
    return RunHive(work, files, statement);
  }
};

template <class... Kinds>
bool IsAnyHiveKind(const hive::Statement& statement) {
  return (std::holds_alternative<Kinds>(statement) || ...);
}

bool UsesClientFiles(const hive::Statement& statement) {
  if (const auto* load = std::get_if<hive::Load>(&statement)) return load->local;
  const auto* inserts = std::get_if<hive::Inserts>(&statement);
  return inserts != nullptr && std::ranges::any_of(inserts->inserts, &hive::Insert::local);
}

Status RefuseIfReadOnly(const Work& work) {
  if (SettingOf(work.state, "transaction_read_only") != "on") return OkStatus();
  return Refuse(sqlstate::kReadOnly, "cannot execute this statement in a read-only transaction");
}

Result<Outcome> PlanHive(Work& work, FileChanges& files, const dialect::Hive& statement) {
  if (statement.has_postgres_query) {
    TUSK_TRY(RefuseIfReadOnly(work));
    return RunPlainOverwrite(work, files, statement.text);
  }
  TUSK_ASSIGN(const hive::Statement parsed, hive::Parse(statement.text));
  if (!IsAnyHiveKind<hive::Query, hive::Explain, hive::Show, hive::Use, hive::Set, hive::Maintain, hive::CreateMacro,
                     hive::DropMacro>(parsed))
    TUSK_TRY(RefuseIfReadOnly(work));
  return std::visit(HiveDispatcher{work, files}, parsed);
}

}  // namespace

bool IsHiveSession(const SessionState& state) {
  const auto found = state.settings.find("tusk.dialect");
  return found != state.settings.end() && text::EqualsIgnoreCase(found->second, "hive");
}

Result<std::vector<dialect::Statement>> ParseHiveScript(const std::string& text) {
  std::vector<dialect::Statement> statements;
  size_t counted = 0, position = 0;
  for (const hive::ScriptStatement& part : hive::SplitScript(text)) {
    const auto begin = static_cast<size_t>(part.text.data() - text.data());
    position += strings::CountCharacters(std::string_view(text).substr(counted, begin - counted));
    counted = begin;
    // Drivers and connection pools send these by themselves.
    constexpr std::string_view kSessionWords[] = {"begin", "start", "commit", "rollback", "deallocate", "discard"};
    if (std::ranges::count(kSessionWords, hive::FirstWord(part.text)) > 0) {
      TUSK_ASSIGN(auto plain, dialect::Parse(std::string(part.text), [](const std::string&) { return false; }));
      if (plain.size() != 1)
        return Refuse(sqlstate::kSyntaxError, "syntax error in " + text::ToUpper(hive::FirstWord(part.text)));
      statements.push_back(std::move(plain[0]));
      continue;
    }
    const Result<hive::Statement> parsed = hive::Parse(part.text);
    if (!parsed.ok()) {
      SqlError error = FromStatus(parsed.status());
      if (error.position > 0) error.position += position;
      return ToStatus(error);
    }
    const std::string own(part.text);
    statements.push_back(
        {own, position, text::ToUpper(hive::FirstWord(own)), 0, dialect::Hive{own, false, UsesClientFiles(*parsed)}});
  }
  return statements;
}

Status WithHiveHint(const std::string& text, const Status& failed) {
  SqlError error = FromStatus(failed);
  if (error.code != sqlstate::kSyntaxError && error.code != sqlstate::kUndefinedObject) return failed;
  const size_t at = strings::PrefixBytes(text, std::max<size_t>(error.position, 1) - 1);
  std::string_view statement;
  for (const hive::ScriptStatement& part : hive::SplitScript(text)) {
    if (statement.empty() || part.text.data() <= text.data() + at) statement = part.text;
  }
  if (!hive::IsHiveStatement(statement)) return failed;
  error.hint = "This looks like Hive's language. Run it with tusk hive, or after SET tusk.dialect = hive.";
  return ToStatus(error);
}

Result<Outcome> RunHive(Work& work, const dialect::Hive& statement) {
  const bool stands_alone = work.state.transaction == 'I' && work.transaction.empty();
  FileChanges files(work);
  TUSK_ASSIGN(Outcome outcome, PlanHive(work, files, statement));
  // Hive has no transactions of several statements, not even for those that arrive together.
  if (!files.empty() || (stands_alone && !statement.has_postgres_query && !work.transaction.empty())) TUSK_TRY(files.Commit());
  return outcome;
}

Result<std::vector<engine::Column>> DescribeHive(Work& work, const dialect::Hive& statement,
                                                 std::vector<engine::Parameter> parameters,
                                                 std::vector<types::Type>* parameter_types) {
  if (statement.has_postgres_query && parameter_types != nullptr) {
    TUSK_ASSIGN(*parameter_types, ParametersOfPlainOverwrite(work, statement.text, std::move(parameters)));
  }
  if (statement.has_postgres_query) return std::vector<engine::Column>();
  TUSK_ASSIGN(const hive::Statement parsed, hive::Parse(statement.text));
  if (const auto* query = std::get_if<hive::Query>(&parsed)) {
    TUSK_ASSIGN(const std::string sql, HiveQueryText(work, *query));
    TUSK_ASSIGN(engine::Description described, work.engine.Describe(sql));
    return std::move(described.columns);
  }
  const auto* set = std::get_if<hive::Set>(&parsed);
  if (!IsAnyHiveKind<hive::Show, hive::Explain>(parsed) && (set == nullptr || set->value || set->reset))
    return std::vector<engine::Column>();
  FileChanges files(work);
  TUSK_ASSIGN(const Outcome outcome, std::visit(HiveDispatcher{work, files}, parsed));
  return outcome.rows->columns();
}

}  // namespace tusk::sql::worker
