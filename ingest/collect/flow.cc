#include "ingest/collect/flow.h"

#include <glog/logging.h>

#include "common/base/try.h"

namespace tusk::collect {
namespace {

constexpr auto kWarnAgainAfter = std::chrono::minutes(10);
constexpr auto kSendAgainAfter = std::chrono::seconds(1);
constexpr auto kUsualRecovery = std::chrono::seconds(5);

// What no waiting mends.
bool IsLasting(const Status& status) {
  return status.code() == Code::kPermissionDenied || status.code() == Code::kNotADirectory ||
         status.code() == Code::kInvalidArgument;
}

}  // namespace

Flow::Flow(Options options, std::shared_ptr<dfs::FileSystem> files, observe::Metrics& metrics)
    : options_(std::move(options)),
      files_(std::move(files)),
      records_(metrics.Counter("tusk_collect_records_total", "Records taken into the spool.", {{"flow", name()}})),
      unparsed_(metrics.Counter("tusk_collect_unparsed_records_total", "Records that are not of the flow's format.",
                                {{"flow", name()}})),
      refused_(metrics.Counter("tusk_collect_refused_records_total",
                               "Records that do not fit the table, and are kept in the spool's folder.", {{"flow", name()}})),
      sent_bytes_(metrics.Counter("tusk_collect_sent_bytes_total", "Bytes that are synced in the DFS.", {{"flow", name()}})),
      failures_(metrics.Counter("tusk_collect_send_failures_total", "Tries to send that failed.", {{"flow", name()}})),
      spool_bytes_(
          metrics.Gauge("tusk_collect_spool_bytes", "Bytes that no closed file of the DFS has yet.", {{"flow", name()}})) {}

Result<std::unique_ptr<Flow>> Flow::Start(Options options, std::shared_ptr<dfs::FileSystem> files, observe::Metrics& metrics) {
  std::unique_ptr<Flow> flow(new Flow(std::move(options), std::move(files), metrics));
  TUSK_TRY(flow->Open());
  flow->reader_ = std::thread(&Flow::Take, flow.get());
  flow->sender_ = std::thread(&Flow::Send, flow.get());
  return flow;
}

Status Flow::Open() {
  TUSK_ASSIGN(spool_, Spool::Open(storage::Disk::Posix(), options_.folder));
  const SourceOptions source{options_.settings, spool_->position(), options_.once,
                             [this](const Status& what) { ReportWarning(what); }, options_.host};
  using enum FlowSettings::Source;
  const FlowSettings::Source kind = options_.settings.source;
  TUSK_ASSIGN(source_, kind == kFiles     ? OpenFiles(source, Clock::System())
                       : kind == kJournal ? OpenJournal(source)
                       : kind == kSyslog  ? OpenSyslog(source)
                                          : OpenStandardInput(source));
  return OkStatus();
}

Flow::~Flow() {
  Stop();
  if (reader_.joinable()) reader_.join();
  if (sender_.joinable()) sender_.join();
}

void Flow::Stop() {
  const std::lock_guard lock(mutex_);
  stopping_ = true;
  changed_.notify_all();
}

void Flow::AwaitEnd(TimePoint deadline) {
  std::unique_lock lock(mutex_);
  changed_.wait_until(lock, deadline, [this] { return ended_; });
}

Flow::Report Flow::report() const {
  const auto count = [](const observe::Counter& counter) { return static_cast<uint64_t>(counter.Value()); };
  const std::lock_guard lock(mutex_);
  // A spool is full because nothing is sent, so that comes first.
  return {count(records_), count(unparsed_),
          count(refused_), count(sent_bytes_),
          spool_->bytes(), send_status_.ok() ? read_status_ : send_status_,
          last_warning_,   ended_};
}

void Flow::Take() {
  SpoolWriter spool_writer(options_.settings, options_.host, *source_, *spool_, Clock::System());
  TimePoint worked = Clock::System().Now();
  for (bool finishing = false;;) {
    const TimePoint begun = Clock::System().Now();
    const Result<SpoolWriter::Next> next = finishing ? spool_writer.Finish() : spool_writer.Step();
    records_.Increment(static_cast<double>(spool_writer.records()) - records_.Value());
    unparsed_.Increment(static_cast<double>(spool_writer.unparsed()) - unparsed_.Value());
    spool_bytes_.Set(static_cast<double>(spool_->bytes()));

    std::unique_lock lock(mutex_);
    read_status_ = next.status();
    if (spool_writer.has_assumed_latin()) {
      Warn(
          InvalidArgument("lines that are not UTF-8 have been read as Windows-1252; give the flow their encoding, such as "
                          "encoding = \"windows-1252\" or \"windows-1250\""));
    }
    const std::optional<Segment> oldest = spool_->Oldest();
    const bool room_may_come = oldest && oldest->sealed;
    if (next.ok() || room_may_come) worked = begun;
    const bool gives_up = (options_.once || finishing) && begun - worked > options_.patience;
    all_read_ = ended_ || (next.ok() ? finishing : read_status_.code() != Code::kNoSpace || gives_up);
    ++steps_;
    changed_.notify_all();
    if (all_read_) return;
    const bool goes_on = next.ok() && *next != SpoolWriter::Next::kLater;
    if (!next.ok() && (!send_status_.ok() || !room_may_come)) Warn(read_status_.WithContext("the source waits"));
    // Without room: until the sender has made some.
    const uint64_t seen = steps_;
    const auto is_due = [&] { return (stopping_ && !finishing) || (!next.ok() && steps_ != seen); };
    if (!goes_on) changed_.wait_until(lock, begun + kGatherTime, is_due);
    finishing = finishing || stopping_ || (next.ok() && *next == SpoolWriter::Next::kNever);
  }
}

void Flow::Send() {
  const auto warn = [this](const Status& what) { ReportWarning(what); };
  std::optional<TableDelivery> table;
  if (!options_.settings.table.empty()) table.emplace(options_.settings, *spool_, *options_.ingest, warn);
  Delivery delivery(*spool_, *files_, table ? &*table : nullptr, warn);
  TimePoint worked = Clock::System().Now();
  std::unique_lock lock(mutex_);
  while (!ended_) {
    const uint64_t seen = steps_;
    const bool was_all_taken = all_read_;
    lock.unlock();
    const Result<bool> sent = delivery.Step();
    sent_bytes_.Increment(static_cast<double>(delivery.sent_bytes()) - sent_bytes_.Value());
    if (table) refused_.Increment(static_cast<double>(table->refused()) - refused_.Value());
    spool_bytes_.Set(static_cast<double>(spool_->bytes()));
    lock.lock();
    // After each kill, and over in a moment.
    if (sent.status().code() == Code::kLeaseConflict && Clock::System().Now() - worked < kUsualRecovery) {
      changed_.wait_for(lock, kGatherTime / 4);
      continue;
    }
    if (sent.ok() && !send_status_.ok()) LOG(WARNING) << name() << ": sends again";
    send_status_ = sent.status();
    if (sent.ok()) worked = Clock::System().Now();
    if (!sent.ok()) {
      failures_.Increment();
      ended_ =
          (options_.once || was_all_taken) && (IsLasting(send_status_) || Clock::System().Now() - worked > options_.patience);
      if (ended_) break;
      Warn(send_status_.WithContext("records wait in the spool"));
      changed_.wait_for(lock, kSendAgainAfter, [] { return false; });
    } else if (*sent) {
      ++steps_;
      changed_.notify_all();
    } else {
      ended_ = was_all_taken && (!spool_->Oldest() || !read_status_.ok());
      if (!ended_) changed_.wait_for(lock, kGatherTime, [&] { return steps_ != seen; });
    }
  }
  changed_.notify_all();
}

void Flow::ReportWarning(const Status& what) {
  const std::lock_guard lock(mutex_);
  Warn(last_warning_ = what);
}

// Under the lock. What lasts would fill the log five times a second.
void Flow::Warn(const Status& what) {
  const TimePoint now = Clock::System().Now();
  std::erase_if(warned_, [&](const auto& warning) { return now - warning.second > kWarnAgainAfter; });
  if (warned_.emplace(what.message(), now).second) LOG(WARNING) << name() << ": " << what.message();
}

}  // namespace tusk::collect
