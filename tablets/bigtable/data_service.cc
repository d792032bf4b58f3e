#include "tablets/bigtable/data_service.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/bigtable/call_gate.h"
#include "tablets/bigtable/calls.h"
#include "tablets/bigtable/change_feed.h"
#include "tablets/bigtable/change_messages.h"
#include "tablets/bigtable/chunk_writer.h"
#include "tablets/model/change_stream.h"
#include "tablets/model/limits.h"
#include "tablets/model/row_filter.h"

namespace tusk::tablets {
namespace {

Status Unsupported(const std::string& option) { return {Code::kUnimplemented, option + " is not supported; leave it out"}; }

IsCancelled WhenCancelled(serve::GrpcCall* call) {
  return [call] { return call->IsCancelled(); };
}

template <class Request>
Status CheckNamesNoView(const Request& request) {
  if constexpr (requires { request.materialized_view_name(); }) {
    if (!request.materialized_view_name().empty()) return Unsupported("materialized_view_name");
  }
  return request.authorized_view_name().empty() ? OkStatus() : Unsupported("authorized_view_name");
}

// A token promises that a retry does not add twice, and nothing here keeps that promise.
template <class Entry>
Result<wire::RowChange> TakeRowChange(Entry& entry) {
  const auto adds = [](const bt::Mutation& mutation) { return mutation.has_add_to_cell() || mutation.has_merge_to_cell(); };
  if (!entry.idempotency().token().empty() && std::ranges::any_of(entry.mutations(), adds)) return Unsupported("idempotency");
  wire::RowChange change;
  change.set_row_key(entry.row_key());
  change.mutable_mutations()->Swap(entry.mutable_mutations());
  return change;
}

Result<Scan> ToScan(const bt::ReadRowsRequest& request, const Table& table) {
  if (request.request_stats_view() == bt::ReadRowsRequest::REQUEST_STATS_FULL) return Unsupported("request_stats_view");
  if (request.rows_limit() < 0) return InvalidArgument("rows_limit is negative; use 0 for no limit");
  TUSK_ASSIGN(std::vector<KeyRange> ranges, ToKeyRanges(request.rows()));
  // No tablet would see the filter.
  if (ranges.empty()) TUSK_TRY(RowFilter::Compile(request.filter(), table, 0));
  return Scan{RangeCursor(std::move(ranges), request.reversed()), request.filter(), request.reversed(),
              request.rows_limit() == 0 ? INT64_MAX : request.rows_limit()};
}

Status SendPage(const wire::RowPage& page, serve::GrpcCall* call) {
  ChunkWriter chunks([call](std::string_view reply) { call->Send(reply); },
                     IdentifyClient(call->Header("user-agent"), call->Header("x-goog-api-client")));
  chunks.Reserve(page.rows().size());
  TUSK_TRY(ForEachRow(page.rows(), [&](const RowView& row) {
    chunks.Add(row);
    return OkStatus();
  }));
  if (page.row_count() == 0 && !page.last_row().empty()) chunks.SkipTo(page.last_row());
  chunks.Flush();
  return OkStatus();
}

void SendResults(const std::vector<wire::ChangeResult>& results, serve::GrpcCall* call) {
  // Even with long messages, a reply stays below what clients accept.
  constexpr int kEntriesPerReply = 2000;
  bt::MutateRowsResponse reply;
  for (size_t index = 0; index < results.size(); ++index) {
    if (reply.entries_size() == kEntriesPerReply) call->Send(std::exchange(reply, {}));
    const grpc::Status status = serve::ToGrpc(ToStatus(results[index].failure()));
    bt::MutateRowsResponse::Entry& entry = *reply.add_entries();
    entry.set_index(static_cast<int64_t>(index));
    entry.mutable_status()->set_code(status.error_code());
    entry.mutable_status()->set_message(status.error_message());
  }
  call->Send(reply);
}

}  // namespace

void DataService::AddTo(serve::GrpcMethods& methods) {
  const std::string service = "/google.bigtable.v2.Bigtable/";
  methods.Add(service + "ReadRows", this, &DataService::ReadRows);
  methods.Add(service + "SampleRowKeys", this, &DataService::SampleRowKeys);
  methods.Add(service + "MutateRow", this, &DataService::MutateRow);
  methods.Add(service + "MutateRows", this, &DataService::MutateRows);
  methods.Add(service + "CheckAndMutateRow", this, &DataService::CheckAndMutateRow);
  methods.Add(service + "ReadModifyWriteRow", this, &DataService::ReadModifyWriteRow);
  methods.Add(service + "PingAndWarm", this, &DataService::PingAndWarm);
  methods.Add(service + "GenerateInitialChangeStreamPartitions", this, &DataService::GenerateInitialChangeStreamPartitions);
  methods.Add(service + "ReadChangeStream", this, &DataService::ReadChangeStream);
}

Task<Result<std::shared_ptr<const Table>>> DataService::TableOf(serve::GrpcCall* call, std::string_view full_name,
                                                                Permission permission) {
  TUSK_CO_ASSIGN(const Caller caller, CallerOf(*call));
  TUSK_CO_ASSIGN(const std::string name, ParseTableName(full_name));
  std::shared_ptr<const Table> table = router_.blocking().KnownTable(name);
  const auto ask_catalog = [&]() -> Status {
    TUSK_ASSIGN(table, router_.blocking().FindTable(name));
    return OkStatus();
  };
  if (table == nullptr) {
    TUSK_CO_TRY(co_await router_.RunBlocking(call->user(), ask_catalog));
  }
  TUSK_CO_TRY(CheckPermission(caller, table->record(), permission));
  co_return table;
}

Task<Result<wire::ChangeResult>> DataService::ChangeRow(serve::GrpcCall* call, std::string_view table_name,
                                                        wire::RowChange* change) {
  TUSK_CO_ASSIGN(const auto table, co_await TableOf(call, table_name, Permission::kWrite));
  std::vector<wire::RowChange> changes(1);
  changes[0].Swap(change);
  std::vector<wire::ChangeResult> results =
      co_await router_.Change(call->user(), table.get(), std::move(changes), WhenCancelled(call));
  TUSK_CO_TRY(ToStatus(results[0].failure()));
  co_return std::move(results[0]);
}

Task<Result<std::vector<TabletSize>>> DataService::Measure(serve::GrpcCall* call, const Table* table) {
  std::vector<TabletSize> tablets;
  const auto measure = [&]() -> Status {
    TUSK_ASSIGN(tablets, router_.blocking().Measure(*table, WhenCancelled(call)));
    return OkStatus();
  };
  TUSK_CO_TRY(co_await router_.RunBlocking(call->user(), measure));
  co_return tablets;
}

Task<Status> DataService::ReadRows(serve::GrpcCall* call, bt::ReadRowsRequest* request) {
  TUSK_CO_TRY(CheckNamesNoView(*request));
  TUSK_CO_ASSIGN(const auto table, co_await TableOf(call, request->table_name(), Permission::kRead));
  TUSK_CO_ASSIGN(Scan scan, ToScan(*request, *table));
  const bool is_of_one_row = request->rows().row_keys_size() == 1 && request->rows().row_ranges().empty();
  for (bool is_first_page = true; !scan.done(); is_first_page = false) {
    if (!is_first_page) {
      co_await serve::Yield();
      TUSK_CO_TRY(co_await call->AwaitRoom());
      TUSK_CO_TRY(co_await TableOf(call, request->table_name(), Permission::kRead));
    }
    serve::ReadQueue::Turn turn(call->reads());
    TUSK_CO_TRY(co_await turn.Await(WhenCancelled(call)));
    // Scans whose clients read slowly must leave room for small calls.
    constexpr size_t kUsualPageBytes = 1 << 20;
    serve::Reservation page_bytes(call->link().account, serve::Reservation::Use::kRequest);
    if (!is_of_one_row) {
      TUSK_CO_TRY(co_await serve::AwaitMemory(&page_bytes, kUsualPageBytes));
    }
    TUSK_CO_ASSIGN(const wire::RowPage page, co_await router_.ReadPage(call->user(), table.get(), &scan, WhenCancelled(call)));
    turn.set_reply_bytes(page.rows().size());
    TUSK_CO_TRY(SendPage(page, call));
  }
  co_return OkStatus();
}

Task<Status> DataService::SampleRowKeys(serve::GrpcCall* call, bt::SampleRowKeysRequest* request) {
  if (request->has_row_range()) co_return Unsupported("row_range");
  TUSK_CO_TRY(CheckNamesNoView(*request));
  TUSK_CO_ASSIGN(const auto table, co_await TableOf(call, request->table_name(), Permission::kRead));
  TUSK_CO_ASSIGN(const std::vector<TabletSize> tablets, co_await Measure(call, table.get()));
  bt::SampleRowKeysResponse reply;
  for (const TabletSize& tablet : tablets) {
    reply.set_row_key(tablet.range.end);
    reply.set_offset_bytes(reply.offset_bytes() + static_cast<int64_t>(tablet.bytes));
    call->Send(reply);
  }
  co_return OkStatus();
}

Task<Status> DataService::MutateRow(serve::GrpcCall* call, bt::MutateRowRequest* request) {
  TUSK_CO_TRY(CheckNamesNoView(*request));
  TUSK_CO_ASSIGN(wire::RowChange change, TakeRowChange(*request));
  TUSK_CO_TRY(co_await ChangeRow(call, request->table_name(), &change));
  call->Send(bt::MutateRowResponse());
  co_return OkStatus();
}

Task<Status> DataService::MutateRows(serve::GrpcCall* call, bt::MutateRowsRequest* request) {
  TUSK_CO_TRY(CheckNamesNoView(*request));
  TUSK_CO_ASSIGN(const auto table, co_await TableOf(call, request->table_name(), Permission::kWrite));
  std::vector<wire::RowChange> changes;
  int64_t mutations = 0;
  for (bt::MutateRowsRequest::Entry& entry : *request->mutable_entries()) {
    mutations += std::max(1, entry.mutations_size());
    if (mutations > kMaxMutations) co_return InvalidArgument("the request has more than 100000 mutations; divide it");
    TUSK_CO_ASSIGN(changes.emplace_back(), TakeRowChange(entry));
  }
  if (changes.empty()) co_return InvalidArgument("the request has no entry; give at least one");
  const std::vector<wire::ChangeResult> results =
      co_await router_.Change(call->user(), table.get(), std::move(changes), WhenCancelled(call));
  SendResults(results, call);
  co_return OkStatus();
}

Task<Status> DataService::CheckAndMutateRow(serve::GrpcCall* call, bt::CheckAndMutateRowRequest* request) {
  TUSK_CO_TRY(CheckNamesNoView(*request));
  wire::RowChange change;
  change.set_row_key(request->row_key());
  change.set_is_conditional(true);
  change.mutable_predicate()->Swap(request->mutable_predicate_filter());
  change.mutable_mutations()->Swap(request->mutable_true_mutations());
  change.mutable_false_mutations()->Swap(request->mutable_false_mutations());
  TUSK_CO_ASSIGN(const wire::ChangeResult result, co_await ChangeRow(call, request->table_name(), &change));
  bt::CheckAndMutateRowResponse reply;
  reply.set_predicate_matched(result.predicate_matched());
  call->Send(reply);
  co_return OkStatus();
}

Task<Status> DataService::ReadModifyWriteRow(serve::GrpcCall* call, bt::ReadModifyWriteRowRequest* request) {
  TUSK_CO_TRY(CheckNamesNoView(*request));
  wire::RowChange change;
  change.set_row_key(request->row_key());
  change.mutable_rules()->Swap(request->mutable_rules());
  TUSK_CO_ASSIGN(wire::ChangeResult result, co_await ChangeRow(call, request->table_name(), &change));
  bt::ReadModifyWriteRowResponse reply;
  reply.mutable_row()->Swap(result.mutable_row());
  call->Send(reply);
  co_return OkStatus();
}

Task<Status> DataService::GenerateInitialChangeStreamPartitions(serve::GrpcCall* call,
                                                                bt::GenerateInitialChangeStreamPartitionsRequest* request) {
  TUSK_CO_ASSIGN(const auto table, co_await TableOf(call, request->table_name(), Permission::kRead));
  TUSK_CO_TRY(CheckHasChangeStream(table->record()));
  TUSK_CO_ASSIGN(const std::vector<TabletSize> tablets, co_await Measure(call, table.get()));
  bt::GenerateInitialChangeStreamPartitionsResponse reply;
  for (const TabletSize& tablet : tablets) {
    *reply.mutable_partition() = ToPartition(tablet.range);
    call->Send(reply);
  }
  co_return OkStatus();
}

Task<Status> DataService::ReadChangeStream(serve::GrpcCall* call, bt::ReadChangeStreamRequest* request) {
  return router_.RunBlocking(call->user(), [&router = router_.blocking(), call, request] {
    const auto find_table = [&] { return AuthorizeTable(router, *call, request->table_name(), Permission::kRead); };
    const auto send = [&](const bt::ReadChangeStreamResponse& reply) { return call->SendBlocking(reply); };
    return RunChangeFeed(router, *request, {find_table, send, WhenCancelled(call), call->user()});
  });
}

Task<Status> DataService::PingAndWarm(serve::GrpcCall* call, bt::PingAndWarmRequest*) {
  call->Send(bt::PingAndWarmResponse());
  co_return OkStatus();
}

}  // namespace tusk::tablets
