// What has become of a script so far. The thread that runs the script writes it, and requests read it.
//
// Thread: any.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "cluster/console/sql/csv_spool.h"
#include "cluster/console/sql/messages.h"
#include "cluster/console/sql/script.h"

namespace tusk::console {

struct StatementOutcome {
  // The fields of the response, apart from those below.
  json::object fields{};
  std::optional<json::array> rows{};
  std::optional<SpoolRange> csv{};
  std::string profile{};
};

struct RunState {
  std::vector<StatementOutcome> statements{};
  std::optional<double> progress{};
  std::shared_ptr<const CsvSpool> spool{};
};

struct Download {
  std::shared_ptr<const CsvSpool> spool;
  SpoolRange range;
};

class ScriptRun {
 public:
  ScriptRun(std::string user, std::string_view script, Dialect dialect, size_t statement_count);

  const std::string& id() const { return id_; }
  const std::string& user() const { return user_; }

  void Update(const std::function<void(RunState&)>& change);
  // The run gets the state of its last statement. `store` gets its summary before any request can see that the run has ended.
  void Finish(std::string transaction, const std::function<Status(const json::object&)>& store);
  void RequestCancel() { is_cancel_requested_ = true; }
  bool is_cancel_requested() const { return is_cancel_requested_; }
  // Returns the state of the session's transaction, or nothing while the script runs.
  std::optional<std::string> transaction() const;

  // Drops the rows of a run that has ended, and everything about its statements if the script has a password.
  void Retire();
  // Estimates the memory that a retired run needs. It is 0 until then.
  size_t retired_bytes() const { return retired_bytes_; }

  json::object Describe(std::chrono::milliseconds wait) const;
  json::object Summarize() const;
  // Errors: kNotFound for a statement that has not begun, and kAborted or kNotFound with the reason why there is none.
  Result<Download> FindDownload(size_t statement) const;
  Result<std::string> FindProfile(size_t statement) const;

 private:
  json::object CommonFields() const;

  const std::string id_, user_;
  const Dialect dialect_;
  const size_t statement_count_;
  const int64_t started_ms_;
  const std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  std::string kept_script_;
  bool has_password_ = false, is_script_complete_ = true;
  std::atomic<bool> is_cancel_requested_ = false;
  std::atomic<size_t> retired_bytes_ = 0;

  mutable std::mutex mutex_;
  mutable std::condition_variable ended_;
  RunState run_;
  std::string state_ = "running", error_, store_failure_;
  std::optional<std::string> transaction_;
  double elapsed_ms_ = 0;
};

double MillisecondsSince(std::chrono::steady_clock::time_point begin);

}  // namespace tusk::console
