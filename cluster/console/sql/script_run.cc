#include "cluster/console/sql/script_run.h"

#include <cstdio>
#include <utility>

#include "cluster/console/sql/script.h"
#include "common/base/clock.h"
#include "sqlgateway/values/protocol/hidden_passwords.h"

namespace tusk::console {
namespace {

constexpr size_t kMaxKeptScriptBytes = 32 << 10, kMaxKeptErrorBytes = 1000;
constexpr char kRowsAreGone[] = "The rows were kept only until the next run, or until the session ended.";

// The history orders the runs of one millisecond by their ids, so an id begins with a finer time.
std::string NewRunId() {
  char ticks[17];
  std::snprintf(ticks, sizeof ticks, "%016llx",
                static_cast<unsigned long long>(std::chrono::steady_clock::now().time_since_epoch().count()));
  return ticks + NewId();
}

}  // namespace

double MillisecondsSince(std::chrono::steady_clock::time_point begin) {
  return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - begin).count();
}

ScriptRun::ScriptRun(std::string user, std::string_view script, Dialect dialect, size_t statement_count)
    : id_(NewRunId()),
      user_(std::move(user)),
      dialect_(dialect),
      statement_count_(statement_count),
      started_ms_(Clock::System().WallMillis()) {
  const std::string shown = sql::HidePasswords(script);
  has_password_ = shown != script;
  kept_script_ = FirstBytes(shown, kMaxKeptScriptBytes);
  is_script_complete_ = kept_script_ == script;
}

void ScriptRun::Update(const std::function<void(RunState&)>& change) {
  const std::lock_guard lock(mutex_);
  change(run_);
}

void ScriptRun::Finish(std::string transaction, const std::function<Status(const json::object&)>& store) {
  json::object summary = Summarize();
  std::unique_lock lock(mutex_);
  const json::object& last = run_.statements.back().fields;
  summary["state"] = last.at("state");
  // An error can quote its statement.
  if (const auto* error = last.if_contains("error"); error != nullptr && !has_password_)
    summary["error"] = error_ = FirstBytes(error->at("message").as_string(), kMaxKeptErrorBytes);
  lock.unlock();
  const Status stored = store(summary);
  lock.lock();
  if (!stored.ok()) store_failure_ = stored.message();
  state_ = summary.at("state").as_string();
  transaction_ = std::move(transaction);
  elapsed_ms_ = summary.at("elapsed_ms").as_double();
  run_.progress.reset();
  ended_.notify_all();
}

std::optional<std::string> ScriptRun::transaction() const {
  const std::lock_guard lock(mutex_);
  return transaction_;
}

void ScriptRun::Retire() {
  const std::lock_guard lock(mutex_);
  run_.spool.reset();
  if (has_password_) run_.statements.clear();
  size_t bytes = sizeof(*this) + kept_script_.size();
  for (StatementOutcome& statement : run_.statements) {
    if (statement.rows) {
      statement.rows = json::array();
      statement.fields["omitted"] = statement.fields["download_refusal"] = kRowsAreGone;
    }
    statement.csv.reset();
    bytes += sizeof statement + 2 * json::serialize(statement.fields).size() + statement.profile.size();
  }
  retired_bytes_ = bytes;
}

json::object ScriptRun::CommonFields() const {
  return {{"run", id_},
          {"state", state_},
          {"started_ms", started_ms_},
          {"elapsed_ms", transaction_ ? elapsed_ms_ : MillisecondsSince(begin_)}};
}

json::object ScriptRun::Describe(std::chrono::milliseconds wait) const {
  std::unique_lock lock(mutex_);
  ended_.wait_for(lock, wait, [this] { return transaction_.has_value(); });
  json::array statements;
  for (const StatementOutcome& statement : run_.statements) {
    json::object fields = statement.fields;
    if (statement.rows && transaction_) fields["rows"] = *statement.rows;
    fields["can_download"] = statement.csv.has_value();
    fields["has_profile"] = !statement.profile.empty();
    statements.push_back(std::move(fields));
  }
  json::object described = CommonFields();
  described["statement_count"] = statement_count_;
  described["transaction"] = transaction_ ? json::value(*transaction_) : json::value();
  described["progress"] = run_.progress ? json::value(*run_.progress) : json::value();
  described["statements"] = std::move(statements);
  return described;
}

json::object ScriptRun::Summarize() const {
  const std::lock_guard lock(mutex_);
  json::object summary = CommonFields();
  summary["sql"] = kept_script_;
  summary["dialect"] = DialectName(dialect_);
  if (!store_failure_.empty()) summary["store_failure"] = store_failure_;
  summary["is_complete"] = is_script_complete_;
  summary["error"] = error_.empty() ? json::value() : json::value(error_);
  return summary;
}

Result<Download> ScriptRun::FindDownload(size_t statement) const {
  const std::lock_guard lock(mutex_);
  if (statement >= run_.statements.size()) return NotFound("the run has no statement " + std::to_string(statement));
  const StatementOutcome& outcome = run_.statements[statement];
  if (outcome.csv) return Download{run_.spool, *outcome.csv};
  const auto* const refusal = outcome.fields.if_contains("download_refusal");
  return Aborted(refusal != nullptr ? std::string(refusal->as_string()) : "The statement has no complete result.");
}

Result<std::string> ScriptRun::FindProfile(size_t statement) const {
  const std::lock_guard lock(mutex_);
  if (statement >= run_.statements.size()) return NotFound("the run has no statement " + std::to_string(statement));
  if (run_.statements[statement].profile.empty())
    return NotFound("the statement has no profile: it has not ended, it ran no query, or tusk.profile was off");
  return run_.statements[statement].profile;
}

}  // namespace tusk::console
