// Statements about the session itself: transactions, settings, prepared statements, cursors.
#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/listed_rows.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/session.h"
#include "sqlgateway/server/worker/session_time.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/typed_statement.h"
#include "sqlgateway/values/protocol/initial_settings.h"

namespace tusk::sql::worker {

Result<Outcome> Session::SetStatement(const dialect::Set& set) {
  const char* const tag = set.value ? "SET" : "RESET";
  if (set.name == "all" && !set.value) {
    FixModes();
    std::vector<warehouse::SettingChange>& changes = transaction_.state().settings;
    // A setting that SET LOCAL has reset must not come back at the commit.
    std::map<std::string, std::optional<std::string>> values(state_.settings.begin(), state_.settings.end());
    for (const warehouse::SettingChange& change : changes) values.try_emplace(change.name);
    for (const auto& [name, value] : values) {
      if (name == kTransactionStart || name == kStatementStart || name == "transaction_isolation" ||
          name == "transaction_read_only" || IsInitialSetting(name))
        continue;
      changes.push_back({name, value, false});
      ResetSetting(name, &state_);
    }
    return Outcome{tag};
  }
  if (set.name == "role" || set.name == "session_authorization") {
    if (!set.value || *set.value == state_.user || (set.name == "role" && *set.value == "none")) return Outcome{tag};
    return Refuse(
        sqlstate::kNotSupported,
        std::string(set.name == "role" ? "SET ROLE" : "SET SESSION AUTHORIZATION") + " to another user is not supported",
        "Connect as \"" + *set.value + "\".");
  }
  const auto before = state_.settings.find(set.name);
  transaction_.state().settings.push_back(
      {set.name, before == state_.settings.end() ? std::nullopt : std::optional(before->second), set.local});
  TUSK_TRY(ChangeSetting(set.name, set.value, &state_));
  if (set.name == "timezone" || set.name == "time zone") {
    const Status zone_set = engine_.SetTimeZone(SessionTime(state_));
    if (!zone_set.ok()) {
      state_.settings.erase("timezone");
      return zone_set;
    }
  }
  for (const SessionSetting& known : KnownSettings()) {
    if (!known.reported || known.name != set.name) continue;
    const std::string_view shown = set.name == "timezone"        ? "TimeZone"
                                   : set.name == "datestyle"     ? "DateStyle"
                                   : set.name == "intervalstyle" ? "IntervalStyle"
                                                                 : known.name;
    AppendParameter(shown, SettingOf(state_, set.name).value_or(""), &channel_.out());
  }
  return Outcome{tag};
}

// The owner has written the query and can read the result, so a superuser must not lend it further privileges.
Result<Outcome> Session::RefreshAsOwner(Work& work, const dialect::Name& view, const dialect::ObjectStatement& refresh,
                                        const std::string& tag) {
  TUSK_ASSIGN(const catalog::Relation relation, names_.Get(view));
  TUSK_TRY(RequireOwner(work, relation));
  if (relation.owner == state_.user) return RunObjectStatement(work, refresh, tag);
  dialect::ObjectStatement qualified = refresh;
  std::get<dialect::RefreshMaterializedView>(qualified.body).name = {relation.schema, relation.name};
  struct Restorer {
    Session& session;
    const std::string user;
    ~Restorer() {
      session.state_.user = user;
      (void)session.use_user_(user).ok();  // It has succeeded for this user before.
    }
  } const restorer{*this, std::exchange(state_.user, relation.owner)};
  TUSK_TRY(use_user_(state_.user));
  // A job would be submitted in the owner's name.
  work.stages = nullptr;
  return RunObjectStatement(work, qualified, tag);
}

Result<Outcome> Session::DiscardStatement(const dialect::Discard& discard) {
  using What = dialect::Discard::What;
  if (discard.what == What::kAll && state_.transaction != 'I')
    return Refuse(sqlstate::kActiveTransaction, "DISCARD ALL cannot run inside a transaction block");
  if (discard.what != What::kSequences) {
    // Changes of those tables have nothing to stand on any more.
    if (!transaction_.empty())
      return Refuse(sqlstate::kActiveTransaction, "DISCARD TEMP cannot run in a transaction that has changed something");
    TUSK_TRY(DropTemporary());
  }
  if (discard.what != What::kTemporary) {
    state_.sequences.clear();
    state_.last_sequence.clear();
  }
  if (discard.what == What::kAll) {
    state_.statements.clear();
    ResetAllSettings(&state_);
    locks_.ReleaseAll();
    cursors_.clear();
  }
  return Outcome{discard.what == What::kAll         ? "DISCARD ALL"
                 : discard.what == What::kTemporary ? "DISCARD TEMP"
                                                    : "DISCARD SEQUENCES"};
}

Result<Outcome> Session::Show(const dialect::Show& show) {
  if (show.name == "all") {
    std::vector<std::vector<std::string>> rows;
    for (const SessionSetting& setting : KnownSettings()) {
      rows.push_back({std::string(setting.name), SettingOf(state_, setting.name).value_or(""), std::string(setting.help)});
    }
    return Outcome{"SHOW",
                   std::make_unique<ListedRows>(std::vector<std::string>{"name", "setting", "description"}, std::move(rows))};
  }
  std::string name = show.name == "time zone"                     ? "timezone"
                     : show.name == "transaction isolation level" ? "transaction_isolation"
                                                                  : show.name;
  const auto value = SettingOf(state_, name);
  if (!value) return Refuse(sqlstate::kUndefinedObject, "unrecognized configuration parameter \"" + name + "\"");
  if (name == "timezone") name = "TimeZone";
  if (name == "datestyle") name = "DateStyle";
  return Outcome{"SHOW",
                 std::make_unique<ListedRows>(std::vector<std::string>{name}, std::vector<std::vector<std::string>>{{*value}})};
}

Result<Outcome> Session::PrepareStatement(Work& work, const dialect::Prepare& prepare) {
  if (state_.statements.contains(prepare.name))
    return Refuse(sqlstate::kDuplicateStatement, "prepared statement \"" + prepare.name + "\" already exists");
  PreparedStatement prepared{prepare.text, {}};
  for (const std::string& name : prepare.types) {
    TUSK_ASSIGN(const types::Type type, warehouse::ResolveTypeName(work, name));
    prepared.parameter_types.push_back(types::ClientOid(type));
  }
  state_.statements[prepare.name] = std::move(prepared);
  return Outcome{"PREPARE"};
}

Result<Outcome> Session::ExecutePrepared(Work& work, const dialect::Execute& execute) {
  const auto found = state_.statements.find(execute.name);
  if (found == state_.statements.end())
    return Refuse(sqlstate::kUndefinedStatement, "prepared statement \"" + execute.name + "\" does not exist");
  TUSK_ASSIGN(const auto statements, Parse(found->second.sql));
  if (statements.size() != 1) return Refuse(sqlstate::kSyntaxError, "a prepared statement is one statement");
  std::vector<engine::Parameter> parameters = DeclaredParameters(found->second, *statements[0]);
  if (parameters.size() != execute.arguments.size())
    return Refuse(sqlstate::kSyntaxError, "wrong number of parameters for prepared statement \"" + execute.name + "\"");
  if (!parameters.empty()) TUSK_TRY(EvaluateArguments(work, *statements[0], execute.arguments, &parameters));
  Work inner = NewWork(statements[0]->text, parameters);
  auto outcome = AnalyzeAndRun(inner, *statements[0]);
  work.notices.insert(work.notices.end(), inner.notices.begin(), inner.notices.end());
  return outcome;
}

Result<Outcome> Session::Declare(Work& work, const dialect::DeclareCursor& declare) {
  if (state_.transaction == 'I' && !declare.hold)
    return Refuse(sqlstate::kNoTransaction, "DECLARE CURSOR can only be used in transaction blocks");
  if (declare.scroll)
    work.notices.push_back({"01000", "SCROLL is not supported: cursor \"" + declare.name + "\" can only move forward"});
  if (cursors_.contains(declare.name))
    return Refuse(sqlstate::kDuplicateCursor, "cursor \"" + declare.name + "\" already exists");
  TUSK_ASSIGN(auto rows, engine_.RunOnOwnConnection(declare.query.sql, work.parameters));
  if (declare.query.columns) rows->SetTypes(declare.query.columns->Types());
  cursors_[declare.name] = {std::move(rows), 0, 0, declare.hold, false, declare.query.columns};
  return Outcome{"DECLARE CURSOR"};
}

Result<Outcome> Session::FetchRows(const dialect::Fetch& fetch) {
  const auto found = cursors_.find(fetch.name);
  if (found == cursors_.end()) return Refuse(sqlstate::kUndefinedCursor, "cursor \"" + fetch.name + "\" does not exist");
  if (fetch.direction != dialect::Fetch::Direction::kForward || fetch.count < 0)
    return Refuse(sqlstate::kNotSupported, "cursor can only scan forward", "Declare it again to start over.");
  // The rows of one FETCH, out of the cursor's.
  class Part final : public engine::Rows {
   public:
    Part(Cursor& cursor, int64_t count) : cursor_(cursor), left_(static_cast<uint64_t>(count)) {}
    const std::vector<engine::Column>& columns() const override { return cursor_.rows->columns(); }
    Result<size_t> Next() override {
      if (left_ == 0 || cursor_.ended) return size_t{0};
      if (cursor_.at == cursor_.in_chunk) {
        auto next = cursor_.rows->Next();
        if (!next.ok()) return next;
        cursor_.in_chunk = *next;
        cursor_.at = 0;
        cursor_.ended = cursor_.in_chunk == 0;
      }
      const size_t count = std::min<uint64_t>(left_, cursor_.in_chunk - cursor_.at);
      first_ = cursor_.at;
      cursor_.at += count;
      left_ -= count;
      return count;
    }
    void SetFormats(std::vector<int16_t> formats) override { cursor_.rows->SetFormats(std::move(formats)); }
    Status AppendRow(size_t row, std::string* out) override { return cursor_.rows->AppendRow(first_ + row, out); }
    bool AppendText(size_t row, size_t column, std::string* out) override {
      return cursor_.rows->AppendText(first_ + row, column, out);
    }

   private:
    Cursor& cursor_;
    uint64_t left_;
    size_t first_ = 0;
  };
  auto rows = std::make_unique<Part>(found->second, fetch.count);
  if (!fetch.move) return Outcome{"FETCH", std::move(rows), true, 0, found->second.columns};
  uint64_t passed = 0;
  while (true) {
    TUSK_ASSIGN(const size_t count, rows->Next());
    if (count == 0) return Outcome{"MOVE", nullptr, true, passed};
    passed += count;
  }
}

}  // namespace tusk::sql::worker
