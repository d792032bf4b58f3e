#include "tablets/bigtable/table_streams_service.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/bigtable/calls.h"
#include "tablets/model/change_stream.h"
#include "tablets/model/limits.h"
#include "tablets/server/change_reader.h"

namespace tusk::tablets {
namespace {

Result<std::vector<wire::RowChange>> NumberedChanges(const wire::WriteOnceRequest& request) {
  constexpr size_t kMaxWriterBytes = 1024;
  if (request.writer().empty() || request.writer().size() > kMaxWriterBytes) {
    return InvalidArgument("the name of a writer has 1 to 1024 bytes");
  }
  if (request.entries_size() > kMaxMutations) return InvalidArgument("the request has more than 100000 entries; divide it");
  std::vector<wire::RowChange> changes;
  for (const wire::WriteOnceRequest::Entry& entry : request.entries()) {
    if (!changes.empty() && entry.index() <= changes.back().sequence().index()) {
      return InvalidArgument("the indexes of the entries must rise");
    }
    wire::RowChange& change = changes.emplace_back();
    change.set_row_key(entry.row().row_key());
    *change.mutable_mutations() = entry.row().mutations();
    change.mutable_sequence()->set_writer(request.writer());
    change.mutable_sequence()->set_batch(request.batch());
    change.mutable_sequence()->set_index(entry.index());
  }
  return changes;
}

}  // namespace

void TableStreamsService::AddTo(serve::GrpcMethods& methods) {
  const std::string service = "/tusk.tablets.wire.TableStreams/";
  methods.Add(service + "ReadChanges", this, &TableStreamsService::ReadChanges);
  methods.Add(service + "WriteOnce", this, &TableStreamsService::WriteOnce);
}

Status TableStreamsService::ReadChanges(serve::GrpcCall* call, const wire::ReadChangesRequest* request, wire::ChangePage* reply) {
  TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->table_name(), Permission::kRead));
  TUSK_TRY(CheckHasChangeStream(table->record()));
  if (!request->page().has_from()) {
    const int64_t now_us = WallMicros(Clock::System()), oldest_us = OldestChangeMicros(table->record(), now_us);
    const int64_t start_us = request->starts_now() ? std::max(oldest_us, now_us) : oldest_us;
    *reply->mutable_next() = PositionAt(table->record().change_stream().id(), start_us);
    return OkStatus();
  }
  TUSK_ASSIGN(ChangesOfRows changes, ReadChangesOfRows(router_, *table, request->page(), [call] { return call->IsCancelled(); }));
  reply->Swap(&changes.page);
  return OkStatus();
}

Status TableStreamsService::WriteOnce(serve::GrpcCall* call, const wire::WriteOnceRequest* request, wire::WriteOnceReply* reply) {
  TUSK_ASSIGN(const auto table, AuthorizeTable(router_, *call, request->table_name(), Permission::kWrite));
  TUSK_ASSIGN(std::vector<wire::RowChange> changes, NumberedChanges(*request));
  for (wire::ChangeResult& result : router_.Change(*table, std::move(changes), [call] { return call->IsCancelled(); })) {
    reply->add_results()->Swap(&result);
  }
  return OkStatus();
}

}  // namespace tusk::tablets
