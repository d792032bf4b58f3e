// The call Scan. A scanner that is gone or has failed is no loss: its client opens another after the last row that it got.
#include <algorithm>

#include "common/base/random.h"
#include "tablets/hbase/rpc/scan_reply.h"
#include "tablets/hbase/rpc/services.h"

namespace tusk::tablets::hbase {

struct RegionScanner {
  bool done() const { return !rows.paused && (query.matcher().IsDone() || (meta ? meta->done() : rows.done())); }

  std::string region;
  Query query;
  Scan rows;
  std::optional<MetaScan> meta{};
  UnfinishedRow row{};
  std::string table_id{};
  // With `follows_rows`, it reads through the router, because its rows are no longer one tablet of this server.
  bool has_read = false, follows_rows = false;
  size_t batch = SIZE_MAX, max_reply_bytes = 0, request_bytes = 0;
  bool wants_cursor = false, excludes_later_regions = false;
  uint64_t next_call = 0;
};

namespace {

constexpr size_t kMaxScanReplyBytes = 2 << 20;
// Asynchronous clients renew a paused scanner within this time.
constexpr uint32_t kAnnouncedLeaseMillis = 60'000;
constexpr std::chrono::milliseconds kHeartbeatInterval{500};

Result<std::shared_ptr<RegionScanner>> OpenRegionScanner(Services& services, const Caller& caller,
                                                         const pb::ScanRequest& request) {
  const pb::Scan& scan = request.scan();
  TUSK_ASSIGN(const Region region, services.FindRegion(caller, request.region().name(), Permission::kRead));
  TUSK_ASSIGN(Query query, Query::Of(*region.table, scan));
  KeyRange own = region.is_meta() ? KeyRange() : region.tablet->range;
  // asynchbase continues a reversed scan at the first row of the region that hbase:meta has shown it. If that region has been split
  // since, this is its lower part, and the client would never ask for the upper one.
  const bool has_skipped_rows =
      scan.reversed() && !own.end.empty() && scan.start_row() > own.end && !request.handles_heartbeats();
  if (has_skipped_rows) own.end = scan.start_row();
  const KeyRange bounds = region.is_meta() ? KeyRange() : BoundsOf(scan).Intersect(own);
  Scan rows{RangeCursor(query.RowsWithin(bounds), scan.reversed()), {}, scan.reversed()};
  auto scanner = std::make_shared<RegionScanner>(RegionScanner{request.region().name(), std::move(query), std::move(rows)});
  if (scan.batch() > 0) scanner->batch = static_cast<size_t>(scan.batch());
  scanner->max_reply_bytes =
      std::min(kMaxScanReplyBytes, scan.max_result_size() > 0 ? static_cast<size_t>(scan.max_result_size()) : SIZE_MAX);
  scanner->request_bytes = request.ByteSizeLong();
  scanner->wants_cursor = scan.need_cursor();
  if (region.is_meta()) {
    TUSK_ASSIGN(scanner->meta, MetaScan::Begin(services.view(), caller, services.server.context().id(), scan));
  } else {
    scanner->table_id = region.table->id();
    scanner->follows_rows = has_skipped_rows;
    scanner->excludes_later_regions =
        scanner->query.RowsWithin(scan.reversed() ? KeyRange{"", own.start} : KeyRange{own.end, ""}).empty();
  }
  return scanner;
}

Result<std::shared_ptr<RegionScanner>> TakeScanner(Services& services, const Caller& caller, uint64_t id) {
  if (std::shared_ptr<RegionScanner> scanner = services.scanners.Take(id, caller.user)) return scanner;
  return NotFound("UnknownScannerException: the scanner has ended, has failed, or has made room for newer ones");
}

ReplyLimits LimitsOfReply(const RegionScanner& scanner, const pb::ScanRequest& request) {
  return {.batch = scanner.batch,
          .results = request.has_number_of_rows() ? request.number_of_rows()
                     : request.close_scanner()    ? 0
                                                  : 1,
          .rows = request.limit_of_rows() > 0 ? request.limit_of_rows() : INT64_MAX,
          .bytes = scanner.max_reply_bytes,
          .allows_parts = request.handles_partials() && !scanner.query.matcher().needs_whole_row()};
}

// Fills one reply. The scanner moves past exactly the cells that its filter has seen, so no page is kept between calls.
class ScanStep {
 public:
  ScanStep(Services& services, RpcCall& call, RegionScanner& scanner, const pb::ScanRequest& request, pb::ScanResponse& response)
      : services_(services), call_(call), scanner_(scanner), request_(request), response_(response) {}

  Task<Status> Run() {
    const TimePoint began = Clock::System().Now(),
                    heartbeat = began + std::min<Duration>(kHeartbeatInterval, (call_.deadline - began) / 2);
    matcher_.SendTo(&reply_);
    for (int pages = 0; !reply_.IsFull() && !scanner_.done(); ++pages) {
      if (pages > 0 && request_.handles_heartbeats() && Clock::System().Now() >= heartbeat) break;
      if (pages > 0) co_await serve::Yield();
      if (call_.IsCancelled()) co_return Cancelled("the client has stopped waiting");
      if (scanner_.follows_rows) {
        TUSK_CO_TRY(co_await ReadMovedPage());
        continue;
      }
      const ScanReply::Mark mark = reply_.mark();
      const Status read = co_await ReadPage();
      if (read.ok()) continue;
      if (read.code() != Code::kNotLeader || !MayFollowRows()) co_return read;
      if (scanner_.rows.paused) co_return FailedPrecondition("the region has been split or moved within a row; scan again");
      // The filter begins anew, as it does when the Java client opens another scanner.
      reply_.Rewind(mark);
      TUSK_CO_TRY(scanner_.query.Restart());
      scanner_.follows_rows = true;
    }
    Describe();
    scanner_.row = reply_.Finish();
    co_return OkStatus();
  }

 private:
  Status ReadMetaPage() {
    return ForEachRow(scanner_.meta->Next(), [this](const RowView& row) { return VisitRow(row, matcher_).status(); });
  }

  // Only the Java client, which numbers its calls, opens another scanner after a split or a move. gohbase fails the scan, and
  // asynchbase repeats the call for ever.
  bool MayFollowRows() const { return request_.has_scanner_id() && !request_.has_next_call_seq(); }

  Task<Status> ReadMovedPage() {
    constexpr int64_t kRowsPerPage = 128;
    // gohbase goes on after the region that it names, and would read rows twice if it has learned of the split.
    if (request_.has_region() && request_.region().name() != scanner_.region)
      co_return NotFound("UnknownScannerException: the scanner's region has been split");
    const std::shared_ptr<const Table> table = services_.view()->TableById(scanner_.table_id);
    if (table == nullptr || table->record().dropped_us() != 0)
      co_return NotFound("TableNotFoundException: the table has been deleted");
    TUSK_CO_TRY(CheckPermission(call_.caller, table->record(), Permission::kRead));
    wire::ReadRequest read;
    scanner_.query.Ask(&read);
    Scan ahead{scanner_.rows.cursor, read.filter(), scanner_.rows.reversed, kRowsPerPage, read.columns()};
    const IsCancelled is_cancelled = [this] { return call_.IsCancelled(); };
    TUSK_CO_ASSIGN(const wire::RowPage page,
                   co_await services_.router.ReadPage(call_.caller.user, table.get(), &ahead, is_cancelled));
    bool wants_more = true;
    const auto visit = [&](const RowView& row) -> Status {
      if (!wants_more) return OkStatus();
      TUSK_ASSIGN(wants_more, VisitRow(row, matcher_));
      scanner_.rows.cursor.Pass(KeyRange::Row(row.key));
      return OkStatus();
    };
    TUSK_CO_TRY(ForEachRow(page.rows(), visit));
    if (wants_more) scanner_.rows.cursor = std::move(ahead.cursor);
    co_return OkStatus();
  }

  Task<Status> ReadPage() {
    if (scanner_.meta) co_return ReadMetaPage();
    TUSK_CO_ASSIGN(const Region region, services_.FindRegion(call_.caller, scanner_.region, Permission::kRead));
    LocalRequest local;
    local.request.set_tablet(region.tablet->id);
    wire::ReadRequest& read = *local.request.mutable_read();
    scanner_.rows.Ask(region.tablet->range, &read);
    scanner_.query.Ask(&read);
    if (request_.handles_heartbeats()) read.set_part_cells(UINT64_MAX);
    local.user = call_.caller.user;
    local.visitor = &matcher_;
    // A filter can go back only to the start of its scan.
    if (!scanner_.rows.paused && (matcher_.filter() == nullptr || !scanner_.has_read)) {
      local.undo_visits = [this, mark = reply_.mark()] {
        reply_.Rewind(mark);
        return scanner_.query.Restart();
      };
    }
    scanner_.has_read = true;
    TUSK_CO_TRY(co_await services_.router.ExecuteHere(&local));
    const wire::RowPage& page = local.reply.page();
    if (read.has_paused() && !page.is_resumed())
      co_return NotFound(
          "UnknownScannerException: the scanner has paused too long within a row, or has made room for newer ones");
    if (!page.last_row().empty()) last_row_ = page.last_row();
    scanner_.rows.Pass(read, page);
    co_return OkStatus();
  }

  void Describe() {
    const int64_t seen = reply_.seen_rows(), returned = reply_.returned_rows();
    const bool is_at_limit = request_.limit_of_rows() > 0 && returned >= request_.limit_of_rows();
    // As in HBase, a filter that is done ends the scan of later regions only if this reply has no rows.
    const bool is_filter_done = scanner_.done() && (matcher_.IsDone() || scanner_.excludes_later_regions);
    response_.set_more_results(!is_at_limit && !(is_filter_done && returned == 0));
    response_.set_more_results_in_region(!scanner_.done());
    response_.set_is_heartbeat(!scanner_.done() && !reply_.IsFull());
    if (response_.is_heartbeat() && scanner_.wants_cursor && !last_row_.empty()) response_.mutable_cursor()->set_text(last_row_);
    if (!request_.track_metrics()) return;
    for (const auto& [name, value] : {std::pair("ROWS_SCANNED", seen), std::pair("ROWS_FILTERED", seen - returned)}) {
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
  Matcher& matcher_ = scanner_.query.matcher();
  ScanReply reply_{LimitsOfReply(scanner_, request_), std::move(scanner_.row), &response_, &call_.reply_cells};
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
  if (!request.renew()) {
    ScanStep step(*services, *call, *scanner, request, response);
    TUSK_CO_TRY(co_await step.Run());
  }
  if (request.renew() || (response.more_results() && response.more_results_in_region() && !request.close_scanner())) {
    const size_t bytes = scanner->request_bytes + scanner->row.unsent.size() + scanner->query.matcher().held_bytes();
    services->scanners.Keep(
        {response.scanner_id(), call->caller.user, std::move(scanner), bytes, services->server.context().Now()});
  }
  call->reply = response.SerializeAsString();
  co_return OkStatus();
}

}  // namespace

void AddScanCalls(Services& services) { services.Add("Scan", ServeScan); }

}  // namespace tusk::tablets::hbase
