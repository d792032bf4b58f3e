// The call Scan. A scanner that is gone or has failed is no loss: its client opens another after the last row that it got.
#include <algorithm>

#include "common/base/random.h"
#include "tablets/hbase/rpc/cell_block.h"
#include "tablets/hbase/rpc/services.h"

namespace tusk::tablets::hbase {

struct RegionScanner {
  bool done() const { return query.IsDone() || (meta ? meta->done() : rows.done()); }

  std::string user, region;
  Query query;
  Scan rows;
  std::optional<MetaScan> meta{};
  size_t batch = SIZE_MAX, max_reply_bytes = 0;
  bool wants_cursor = false, excludes_later_regions = false;
  uint64_t next_call = 0;
  TimePoint last_use{};
};

namespace {

constexpr size_t kMaxOpenScanners = 10'000, kMaxScanReplyBytes = 2 << 20;
// Asynchronous clients renew a paused scanner within this time.
constexpr uint32_t kAnnouncedLeaseMillis = 60'000;
constexpr std::chrono::milliseconds kHeartbeatInterval{500}, kMaxScannerPause{int64_t{5} * kAnnouncedLeaseMillis};

Result<std::shared_ptr<RegionScanner>> OpenRegionScanner(Services& services, const Caller& caller,
                                                         const pb::ScanRequest& request) {
  const pb::Scan& scan = request.scan();
  TUSK_ASSIGN(const Region region, services.FindRegion(caller, request.region().name(), Permission::kRead));
  TUSK_ASSIGN(Query query, Query::Of(*region.table, scan));
  const KeyRange bounds = region.is_meta() ? KeyRange() : BoundsOf(scan).Intersect(region.tablet->range);
  Scan rows{RangeCursor(query.RowsWithin(bounds), scan.reversed()), query.TabletFilter(), scan.reversed()};
  auto scanner =
      std::make_shared<RegionScanner>(RegionScanner{caller.user, request.region().name(), std::move(query), std::move(rows)});
  if (scan.batch() > 0) scanner->batch = static_cast<size_t>(scan.batch());
  scanner->max_reply_bytes =
      std::min(kMaxScanReplyBytes, scan.max_result_size() > 0 ? static_cast<size_t>(scan.max_result_size()) : SIZE_MAX);
  scanner->wants_cursor = scan.need_cursor();
  if (region.is_meta()) {
    TUSK_ASSIGN(scanner->meta, MetaScan::Begin(services.view(), caller, services.server.context().id(), scan));
  } else {
    const KeyRange& own = region.tablet->range;
    scanner->excludes_later_regions =
        scanner->query.RowsWithin(scan.reversed() ? KeyRange{"", own.start} : KeyRange{own.end, ""}).empty();
  }
  return scanner;
}

Result<std::shared_ptr<RegionScanner>> TakeScanner(Services& services, const Caller& caller, uint64_t id) {
  const std::lock_guard lock(services.scanners_mutex);
  const auto found = services.scanners.find(id);
  if (found == services.scanners.end() || found->second->user != caller.user)
    return NotFound("UnknownScannerException: the scanner has ended, has failed, or has made room for newer ones");
  return std::move(services.scanners.extract(found).mapped());
}

void KeepScanner(Services& services, uint64_t id, std::shared_ptr<RegionScanner> scanner) {
  const TimePoint now = services.server.context().Now();
  scanner->last_use = now;
  const std::lock_guard lock(services.scanners_mutex);
  if (now >= services.next_scanner_expiry) {
    std::erase_if(services.scanners, [&](const auto& entry) { return now - entry.second->last_use > kMaxScannerPause; });
    services.next_scanner_expiry = now + kMaxScannerPause;
  }
  if (services.scanners.size() >= kMaxOpenScanners) {
    TimePoint oldest = now;
    for (const auto& entry : services.scanners) oldest = std::min(oldest, entry.second->last_use);
    std::erase_if(services.scanners, [&](const auto& entry) { return entry.second->last_use <= oldest + (now - oldest) / 2; });
  }
  services.scanners[id] = std::move(scanner);
}

// Fills one reply. The scanner moves past exactly the rows that its filter has seen, so no page is kept between calls.
class ScanStep {
 public:
  ScanStep(Services& services, RpcCall& call, RegionScanner& scanner, const pb::ScanRequest& request, pb::ScanResponse& response)
      : services_(services), call_(call), scanner_(scanner), request_(request), response_(response) {
    wanted_results_ = request.has_number_of_rows() ? request.number_of_rows() : request.close_scanner() ? 0 : 1;
  }

  Task<Status> Run() {
    const TimePoint began = Clock::System().Now(),
                    heartbeat = began + std::min<Duration>(kHeartbeatInterval, (call_.deadline - began) / 2);
    for (int pages = 0; !IsFull() && !scanner_.done(); ++pages) {
      if (pages > 0 && request_.handles_heartbeats() && Clock::System().Now() >= heartbeat) break;
      if (pages > 0) co_await serve::Yield();
      if (call_.IsCancelled()) co_return Cancelled("the client has stopped waiting");
      TUSK_CO_TRY(co_await ReadPage());
    }
    Describe();
    co_return OkStatus();
  }

 private:
  bool HasLimit() const { return request_.limit_of_rows() > 0; }
  int64_t RowsWanted() const {
    return std::min(wanted_results_ - response_.cells_per_result_size(),
                    HasLimit() ? request_.limit_of_rows() - returned_ : INT64_MAX);
  }
  bool IsFull() const { return RowsWanted() <= 0 || call_.reply_cells.size() >= scanner_.max_reply_bytes; }

  Status AddRow(const RowView& stored) {
    ++seen_;
    last_row_ = stored.key;
    row_ = stored;
    TUSK_TRY(scanner_.query.Apply(&row_));
    if (!row_.cells.empty()) ++returned_;
    // HBase's client counts a row that ends with a short batch twice, and then returns too few rows or too many.
    if (returned_ < request_.limit_of_rows() && row_.cells.size() > scanner_.batch && row_.cells.size() % scanner_.batch != 0)
      return NotSupported("setLimit with a setBatch that divides a row");
    AppendCells(row_, &call_.reply_cells);
    for (size_t left = row_.cells.size(); left > 0; left -= std::min(left, scanner_.batch)) {
      response_.add_cells_per_result(static_cast<uint32_t>(std::min(left, scanner_.batch)));
      response_.add_is_partial(left > scanner_.batch);
    }
    return OkStatus();
  }

  Task<Status> ReadPage() {
    bool has_unseen_rows = false;
    const auto add = [&](const RowView& row) {
      has_unseen_rows = IsFull() || scanner_.query.IsDone();
      return has_unseen_rows ? OkStatus() : AddRow(row);
    };
    if (scanner_.meta) co_return ForEachRow(scanner_.meta->Next(), add);
    TUSK_CO_ASSIGN(const Region region, services_.FindRegion(call_.caller, scanner_.region, Permission::kRead));
    LocalRequest local;
    local.request.set_tablet(region.tablet->id);
    scanner_.rows.Ask(region.tablet->range, local.request.mutable_read());
    local.request.mutable_read()->set_bypasses_cache(scanner_.query.bypasses_cache());
    // Pages grow while the rows that they bring are filtered out.
    local.request.mutable_read()->set_max_rows(RowsWanted() + seen_ - returned_);
    TUSK_CO_TRY(co_await services_.router.ExecuteHere(&local));
    wire::RowPage& page = *local.reply.mutable_page();
    if (!scanner_.query.has_filter()) call_.reply_cells.reserve(call_.reply_cells.size() + page.rows().size() * 3 / 2);
    TUSK_CO_TRY(ForEachRow(page.rows(), add));
    if (has_unseen_rows) page.set_last_row(last_row_);
    if (!page.last_row().empty()) last_row_ = page.last_row();
    scanner_.rows.Pass(local.request.read(), page);
    co_return OkStatus();
  }

  void Describe() {
    // As in HBase, a filter that is done ends the scan of later regions only if this reply has no rows.
    const bool is_filter_done = scanner_.query.IsDone() || (scanner_.excludes_later_regions && scanner_.done());
    response_.set_more_results(!(HasLimit() && returned_ >= request_.limit_of_rows()) && !(is_filter_done && returned_ == 0));
    response_.set_more_results_in_region(!scanner_.done());
    response_.set_is_heartbeat(!scanner_.done() && !IsFull());
    if (response_.is_heartbeat() && scanner_.wants_cursor && !last_row_.empty()) response_.mutable_cursor()->set_text(last_row_);
    if (!request_.track_metrics()) return;
    for (const auto& [name, value] : {std::pair("ROWS_SCANNED", seen_), std::pair("ROWS_FILTERED", seen_ - returned_)}) {
      pb::Metric& metric = *response_.mutable_metrics()->add_metrics();
      metric.set_name(name);
      metric.set_value(value);
    }
  }

  Services& services_;
  RpcCall& call_;
  RegionScanner& scanner_;
  const pb::ScanRequest& request_;
  pb::ScanResponse& response_;
  int64_t wanted_results_ = 0, seen_ = 0, returned_ = 0;
  RowView row_;
  std::string last_row_;
};

uint64_t NewScannerId() {
  static std::atomic<uint64_t> next = SecureRandom64() >> 2;
  return ++next;
}

Task<Status> ServeScan(Services* services, RpcCall* call) {
  TUSK_CO_ASSIGN(const auto request, Decode<pb::ScanRequest>(call->request));
  pb::ScanResponse response;
  response.set_scanner_id(request.has_scanner_id() ? request.scanner_id() : NewScannerId());
  response.set_ttl(kAnnouncedLeaseMillis);
  auto found = request.has_scanner_id() ? TakeScanner(*services, call->caller, request.scanner_id())
                                        : OpenRegionScanner(*services, call->caller, request);
  if (request.has_scanner_id() && request.close_scanner() && request.number_of_rows() == 0) co_return OkStatus();
  TUSK_CO_ASSIGN(std::shared_ptr<RegionScanner> scanner, std::move(found));
  if (request.has_next_call_seq() && request.next_call_seq() != scanner->next_call)
    co_return FailedPrecondition("OutOfOrderScannerNextException: an earlier reply of this scanner has not arrived");
  if (request.has_next_call_seq()) ++scanner->next_call;
  ScanStep step(*services, *call, *scanner, request, response);
  if (!request.renew()) {
    TUSK_CO_TRY(co_await step.Run());
  }
  if (request.renew() || (response.more_results() && response.more_results_in_region() && !request.close_scanner()))
    KeepScanner(*services, response.scanner_id(), std::move(scanner));
  call->reply = response.SerializeAsString();
  co_return OkStatus();
}

}  // namespace

void AddScanCalls(Services& services) { services.Add("Scan", ServeScan); }

}  // namespace tusk::tablets::hbase
