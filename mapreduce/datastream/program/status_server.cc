#include "mapreduce/datastream/program/status_server.h"

#include <glog/logging.h>

#include <algorithm>
#include <map>
#include <optional>

#include "common/base/clock.h"
#include "common/net/wire_security.h"
#include "mapreduce/datastream/checkpoint/bad_record.h"

namespace tusk::stream {
namespace {

// Files come and go, and a metric stays for as long as its driver.
constexpr size_t kMaxSplitMetrics = 100;

std::string_view StateName(Split::State state) {
  switch (state) {
    case Split::State::kActive: return "active";
    case Split::State::kIdle: return "idle";
    case Split::State::kEnded: return "ended";
  }
  return "";
}

std::string_view SourceStateName(SourceProgress::State state) {
  switch (state) {
    case SourceProgress::State::kActive: return "active";
    case SourceProgress::State::kResting: return "resting";
    case SourceProgress::State::kIdle: return "idle";
    case SourceProgress::State::kEnded: return "ended";
  }
  return "";
}

// Of a counter that begins anew with its task.
uint64_t Grown(uint64_t before, uint64_t now) { return now >= before ? now - before : now; }

// Takes the same time wherever the keys differ.
bool IsSamePageKey(const std::string& given, const std::string& key) {
  if (given.size() != key.size()) return false;
  int difference = 0;
  for (size_t i = 0; i < key.size(); ++i) difference |= given[i] ^ key[i];
  return difference == 0;
}

void AddPendingTime(const PendingTime& pending, StreamStatus::Operator* to) {
  const std::optional<int64_t> watermark = pending.watermark == kMinTime ? std::nullopt : std::optional(pending.watermark);
  if (!to->due_ms || watermark < to->watermark_ms) to->watermark_ms = watermark;
  to->due_ms = std::min(to->due_ms.value_or(pending.due), pending.due);
}

double ToSeconds(int64_t ms) { return static_cast<double>(ms) / 1000; }

}  // namespace

StatusServer::StatusServer(std::string name, uint32_t tasks)
    : batches_total_(metrics_.Counter("tusk_stream_batches_total", "Batches committed by this driver.")),
      records_total_(metrics_.Counter("tusk_stream_records_total", "Records that came from the sources.")),
      failures_total_(metrics_.Counter("tusk_stream_failures_total", "Batches over which the program failed.")),
      dropped_total_(metrics_.Counter("tusk_stream_dropped_records_total",
                                      "Records that were dropped as late, or that a source passed over.")),
      batch_seconds_(metrics_.Histogram("tusk_stream_batch_seconds", "From the begin of a batch until its output could be read.",
                                        observe::LatencyBuckets())),
      bad_records_(metrics_.Gauge("tusk_stream_bad_records", "Records left out since the stream began.")),
      late_records_(
          metrics_.Gauge("tusk_stream_late_records", "Records that were too late for a window or join, since the stream began.")),
      dropped_late_records_(metrics_.Gauge("tusk_stream_dropped_late_records", "Late records that no late output received.")),
      lost_records_(
          metrics_.Gauge("tusk_stream_lost_records", "Records that a source had to pass over, since the stream began.")),
      waiting_files_(metrics_.Gauge("tusk_stream_waiting_files", "Input files with records that have not been read yet.")),
      unreadable_files_(metrics_.Gauge("tusk_stream_unreadable_files", "Input files that are gone or cannot be read.")),
      waiting_outputs_(metrics_.Gauge("tusk_stream_waiting_outputs", "Outputs that do not take what they are given.")),
      state_bytes_(metrics_.Gauge("tusk_stream_state_bytes", "Snapshots and log in the DFS.")),
      watermark_lag_(
          metrics_.Gauge("tusk_stream_watermark_lag_seconds", "The clock less the lowest watermark of an active split.")),
      watermark_(metrics_.Gauge("tusk_stream_watermark_timestamp_seconds",
                                "The lowest watermark of an active split or resting source, since 1970; 0: none.")),
      last_batch_(metrics_.Gauge("tusk_stream_last_batch_timestamp_seconds", "When the last batch was committed, since 1970.")),
      at_work_since_(metrics_.Gauge("tusk_stream_at_work_since_timestamp_seconds",
                                    "Begin of the batch under way, or of the wait for tasks to run it; 0: neither.")),
      server_({.name = "stream", .threads = 1, .has_own_login = net::WireSecurity::InUse() != nullptr}) {
  status_.name = std::move(name);
  status_.tasks = tasks;
}

StatusServer::~StatusServer() { server_.Stop(); }

Status StatusServer::Start(const std::string& host, const std::string& key) {
  host_ = host;
  is_private_ = !key.empty();
  CHECK(is_private_ || net::WireSecurity::InUse() == nullptr) << "on a secured cluster, the key is what guards the page";
  http::DaemonPages pages{.title = "Stream " + status_.name, .metrics = &metrics_};
  if (!is_private_) pages.status_json = [this] { return StatusJson(); };
  http::AddDaemonPages(server_, std::move(pages));
  const auto serve_with_key = [this, key](const http::Request& request) {
    const auto given = request.query.find("key");
    if (given == request.query.end() || !IsSamePageKey(given->second, key)) {
      return http::Response::Error(403,
                                   "Permission denied: only the stream's owner and administrators may see this page; "
                                   "use `tusk stream status`, or the job's page at the JobTracker");
    }
    http::Response response = http::Response::Json(StatusJson());
    response.headers["Cache-Control"] = "no-store";
    return response;
  };
  if (is_private_) {
    server_.Route("GET", "/", serve_with_key);
    server_.Route("GET", "/status.json", serve_with_key);
  }
  return server_.Start({host, 0});
}

void StatusServer::OnStart(const RecoveredLog& recovered) {
  std::lock_guard lock(mutex_);
  status_.starts = recovered.starts;
  status_.batch = recovered.from.batch;
  status_.failure = recovered.last_try.hunt.reason;
  status_.running_since_ms = tusk::Clock::System().WallMillis();
  status_.last_batch_ms = recovered.clock > 0 ? recovered.clock : status_.running_since_ms;
  last_batch_.Set(ToSeconds(status_.last_batch_ms));
  const auto totals = [&recovered](uint32_t counter) { return RecordsOfOutput(recovered.positions, counter); };
  status_.records = totals(kSourceRecordsCounter);
  SetCounts(CountsOf(recovered.positions), totals(kBadRecordsOutput));
  status_.sources.clear();
  for (const OperatorName& one : recovered.operators) {
    if (one.name != "source") continue;
    status_.sources.push_back(
        {.number = one.number, .input = one.input, .state = "active", .watermark_since_ms = status_.running_since_ms});
  }
  status_.operators.clear();
  for (const OperatorName& one : recovered.operators)
    status_.operators.push_back({one.number, one.level, one.name, one.type, one.inputs, 0, 0});
}

void StatusServer::SetCounts(const RecordCounts& counts, uint64_t bad_records) {
  status_.bad_records = bad_records;
  status_.late_records = counts.late;
  status_.dropped_late_records = counts.dropped_late;
  status_.lost_records = counts.lost;
  status_.skipped_files = counts.skipped_files;
  bad_records_.Set(static_cast<double>(bad_records));
  late_records_.Set(static_cast<double>(counts.late));
  dropped_late_records_.Set(static_cast<double>(counts.dropped_late));
  lost_records_.Set(static_cast<double>(counts.lost));
}

void StatusServer::CountRecent(uint64_t records, uint64_t dropped, int64_t now_ms) {
  constexpr int64_t kHourMs = 3'600'000;
  if (now_ms - hour_began_ms_ >= kHourMs) {
    hour_began_ms_ = now_ms;
    status_.recent_records = std::exchange(records_of_hour_, 0);
    status_.recent_dropped_records = std::exchange(dropped_of_hour_, 0);
  }
  records_of_hour_ += records;
  dropped_of_hour_ += dropped;
  status_.recent_records += records;
  status_.recent_dropped_records += dropped;
  dropped_total_.Increment(static_cast<double>(dropped));
}

void StatusServer::OnAwaitingTasks() {
  std::lock_guard lock(mutex_);
  if (status_.awaits_tasks_since_ms == 0) status_.awaits_tasks_since_ms = tusk::Clock::System().WallMillis();
  at_work_since_.Set(ToSeconds(status_.awaits_tasks_since_ms));
}

void StatusServer::OnBatchBegin() {
  std::lock_guard lock(mutex_);
  status_.awaits_tasks_since_ms = 0;
  status_.batch_since_ms = tusk::Clock::System().WallMillis();
  at_work_since_.Set(ToSeconds(status_.batch_since_ms));
}

void StatusServer::OnBatchEnd(const DriverStep& step, double seconds) {
  std::lock_guard lock(mutex_);
  const int64_t now_ms = tusk::Clock::System().WallMillis();
  status_.batch_since_ms = status_.awaits_tasks_since_ms = 0;
  at_work_since_.Set(0);
  status_.failures = step.failures;
  status_.failure = step.failure;
  const uint64_t dropped = step.counts.dropped_late + step.counts.lost - status_.dropped_late_records - status_.lost_records;
  CountRecent(step.records, dropped, now_ms);
  SetCounts(step.counts, step.bad_records);
  if (step.failed) failures_total_.Increment();
  if (!step.reports.empty()) {
    TakeSources(step.sources, now_ms);
    Take(step.reports, now_ms);
  }
  if (step.batch == status_.batch) return;
  batches_total_.Increment();
  records_total_.Increment(static_cast<double>(step.records));
  batch_seconds_.Observe(seconds);
  status_.batch = step.batch;
  status_.starts = 0;
  status_.records += step.records;
  status_.last_batch_ms = now_ms;
  last_batch_.Set(ToSeconds(now_ms));
  seconds_[told_++ % kRecent] = seconds;
}

void StatusServer::OnSinkStatus(const OutputOf& output, const Status& why) {
  std::lock_guard lock(mutex_);
  auto& waiting = status_.waiting;
  const auto known = std::find_if(waiting.begin(), waiting.end(), [&](const auto& one) { return one.output == output.node; });
  if (why.ok()) {
    if (known != waiting.end()) waiting.erase(known);
  } else if (known != waiting.end()) {
    known->error = why.message();
  } else {
    waiting.push_back({output.node, TextOf(output.spec), why.message(), tusk::Clock::System().WallMillis()});
  }
  waiting_outputs_.Set(static_cast<double>(waiting.size()));
}

void StatusServer::SetStateBytes(uint64_t bytes) {
  std::lock_guard lock(mutex_);
  status_.state_bytes = bytes;
  state_bytes_.Set(static_cast<double>(bytes));
}

void StatusServer::Take(const std::vector<TaskReport>& reports, int64_t now_ms) {
  const double passed_ms = static_cast<double>(std::max<int64_t>(1, now_ms - reported_ms_));
  reports_.resize(reports.size());
  for (StreamStatus::Operator& one : status_.operators) {
    one.per_second = 0;
    one.due_ms = one.watermark_ms = std::nullopt;
  }
  std::vector<StreamStatus::Split> splits;
  status_.loads.clear();
  status_.waiting_files = 0;
  status_.unreadable_files = 0;
  for (uint32_t task = 0; task < reports.size(); ++task) {
    const TaskReport& now = reports[task];
    TaskReport& before = reports_[task];
    before.operators.resize(now.operators.size());
    before.busy_us.resize(now.busy_us.size());
    for (size_t i = 0; i < now.operators.size() && i < status_.operators.size(); ++i) {
      const uint64_t given = Grown(before.operators[i].records, now.operators[i].records);
      StreamStatus::Operator& one = status_.operators[i];
      one.records += given;
      one.late_records += Grown(before.operators[i].late_records, now.operators[i].late_records);
      if (now.operators[i].pending) AddPendingTime(*now.operators[i].pending, &one);
      if (reported_ms_ > 0) one.per_second += static_cast<double>(given) * 1000 / passed_ms;
      metrics_
          .Counter("tusk_stream_operator_records_total", "Records that an operator gave on.",
                   {{"operator", std::to_string(one.number)}, {"name", one.name}})
          .Increment(static_cast<double>(given));
    }
    for (uint32_t level = 0; level < now.busy_us.size() && reported_ms_ > 0; ++level) {
      const double busy = static_cast<double>(Grown(before.busy_us[level], now.busy_us[level])) / 1000 / passed_ms;
      status_.loads.push_back({task, level, std::min(1.0, busy)});
    }
    TakeSplits(now, now_ms, &splits);
    status_.has_repaired_watermark = status_.has_repaired_watermark || now.has_repaired_watermark;
    status_.waiting_files += now.waiting_files;
    status_.unreadable_files += now.unreadable_files;
  }
  waiting_files_.Set(static_cast<double>(status_.waiting_files));
  unreadable_files_.Set(static_cast<double>(status_.unreadable_files));
  status_.splits = std::move(splits);
  CountSplits(now_ms);
  reports_ = reports;
  reported_ms_ = now_ms;
}

void StatusServer::TakeSplits(const TaskReport& report, int64_t now_ms, std::vector<StreamStatus::Split>* splits) const {
  for (const SplitReport& split : report.splits) {
    StreamStatus::Split& one = splits->emplace_back();
    one = {split.source, split.place, split.position,  std::string(StateName(split.state)), split.records, std::nullopt,
           now_ms,       split.error, split.is_bounded};
    if (split.watermark != kMinTime && split.watermark != kMaxTime) one.watermark_ms = split.watermark;
    const auto before = std::find_if(status_.splits.begin(), status_.splits.end(), [&](const StreamStatus::Split& old) {
      return old.source == one.source && old.place == one.place;
    });
    if (before != status_.splits.end() && before->watermark_ms == one.watermark_ms)
      one.watermark_since_ms = before->watermark_since_ms;
  }
}

void StatusServer::TakeSources(const std::vector<SourceProgress>& progress, int64_t now_ms) {
  // An operator that assigns timestamps comes after its source, and replaces the watermarks before it.
  std::map<uint32_t, SourceProgress> last;
  for (const SourceProgress& one : progress) last[one.source] = one;
  for (StreamStatus::Source& source : status_.sources) {
    const auto known = last.find(source.number);
    if (known == last.end()) continue;
    const SourceProgress& now = known->second;
    source.state = SourceStateName(now.state);
    source.is_timed = now.node != now.source;
    const auto watermark = now.watermark == kMinTime || now.watermark == kMaxTime ? std::nullopt : std::optional(now.watermark);
    if (std::exchange(source.watermark_ms, watermark) != watermark) source.watermark_since_ms = now_ms;
  }
}

void StatusServer::CountSplits(int64_t now_ms) {
  double most = 0;
  std::optional<int64_t> lowest;
  for (size_t i = 0; i < status_.splits.size(); ++i) {
    const StreamStatus::Split& split = status_.splits[i];
    if (!split.watermark_ms) continue;
    const double lag = ToSeconds(now_ms - *split.watermark_ms);
    if (split.state == "active") {
      most = std::max(most, lag);
      lowest = std::min(lowest.value_or(*split.watermark_ms), *split.watermark_ms);
    }
    const std::pair label(split.source, is_private_ ? std::to_string(i) : split.place);
    if (split_labels_.size() < kMaxSplitMetrics) split_labels_.insert(label);
    if (split_labels_.contains(label)) {
      metrics_
          .Gauge("tusk_stream_split_lag_seconds", "The clock less the watermark of a split.",
                 {{"source", std::to_string(label.first)}, {"split", label.second}})
          .Set(lag);
    }
  }
  for (const StreamStatus::Source& source : status_.sources) {
    if (source.state == "resting" && source.watermark_ms)
      lowest = std::min(lowest.value_or(*source.watermark_ms), *source.watermark_ms);
  }
  watermark_lag_.Set(most);
  watermark_.Set(lowest ? ToSeconds(*lowest) : 0);
}

std::string StatusServer::StatusJson() const {
  std::lock_guard lock(mutex_);
  std::vector<double> recent(seconds_.begin(), seconds_.begin() + static_cast<ptrdiff_t>(std::min<uint64_t>(told_, kRecent)));
  std::sort(recent.begin(), recent.end());
  const auto at = [&recent](double share) {
    return recent.empty()
               ? 0.0
               : recent[std::min(recent.size() - 1, static_cast<size_t>(share * static_cast<double>(recent.size())))] * 1000;
  };
  StreamStatus status = status_;
  status.now_ms = tusk::Clock::System().WallMillis();
  status.p50_ms = at(0.5);
  status.p99_ms = at(0.99);
  return ToJson(status);
}

}  // namespace tusk::stream
