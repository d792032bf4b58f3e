// Each record is numbered by its batch and its index in it. A tablet stores the highest number that it has applied for this sink
// in the same atomic write as the cells, and skips what is not above it. So a batch can be sent again at any time, also by a
// driver that has been replaced, provided that no record is sent before all earlier ones have arrived or travel with it.
#include <grpcpp/channel.h>

#include <thread>

#include "common/base/try.h"
#include "common/rpc/backoff.h"
#include "tablets/model/limits.h"
#include "tablets/protocol/tablets.grpc.pb.h"
#include "tablets/streams/stream_client.h"
#include "tablets/streams/table_streams.h"

namespace tusk::tablets {
namespace {

// Options that begin with "property." are left out of the stream's log, so the servers can change.
constexpr char kSinkTableOption[] = "table", kSinkServersOption[] = "property.servers";
constexpr size_t kSinkRequestBytes = 2 << 20;
constexpr int kSinkRequestEntries = 5000;
constexpr std::chrono::milliseconds kFirstSinkPause{20}, kLongestSinkPause{1000}, kSinkPatience{30'000};

class SortedTableSink final : public stream::ExternalSink {
 public:
  SortedTableSink(Client client, std::string table, std::string stream_name)
      : client_(std::move(client)), table_(std::move(table)), stream_(std::move(stream_name)) {}

  Status Take(uint64_t batch, const stream::OutputPart& part) override {
    wire::WriteOnceRequest request;
    request.set_table_name(FullTableName(table_));
    request.set_writer(stream_ + "/" + std::to_string(part.node));
    request.set_batch(batch);
    stream::ValueReader records(part.bytes);
    size_t bytes = 0;
    for (uint64_t index = 0; !records.AtEnd(); ++index) {
      std::string_view record;
      bt::MutateRowsRequest::Entry row;
      if (!records.Read(&record) || !row.ParseFromArray(record.data(), static_cast<int>(record.size()))) {
        return Corruption("the stream's log has records for table " + table_ + " that cannot be read");
      }
      if (record.size() > kMaxRequestBytes - kSinkRequestBytes) {
        TUSK_TRY(reject(batch, index, row.row_key(), "the mutations of a record have more than 254 MiB; divide them"));
        continue;
      }
      wire::WriteOnceRequest::Entry& entry = *request.add_entries();
      entry.set_index(index);
      *entry.mutable_row() = std::move(row);
      bytes += record.size();
      if (bytes < kSinkRequestBytes && request.entries_size() < kSinkRequestEntries) continue;
      TUSK_TRY(WriteAll(&request));
      bytes = 0;
    }
    return WriteAll(&request);
  }

 private:
  // Leaves the request without entries. After the last attempt the driver starts again, and looks whether it is to stop.
  Status WriteAll(wire::WriteOnceRequest* request) {
    const TimePoint give_up = Clock::System().Now() + kSinkPatience;
    rpc::Backoff backoff(kFirstSinkPause, kLongestSinkPause, SecureRandom64());
    while (!request->entries().empty()) {
      wire::WriteOnceReply reply;
      Status obstacle = client_.Call(Retry::kIdempotent, [&](const auto& channel, grpc::ClientContext* call) {
        return wire::TableStreams::NewStub(channel)->WriteOnce(call, *request, &reply);
      });
      if (obstacle.ok()) TUSK_TRY(RemoveSettled(reply, request, &obstacle));
      if (obstacle.code() == Code::kInvalidArgument || obstacle.code() == Code::kNotFound) {
        return InvalidArgument("cannot write to table " + table_ + ": " + obstacle.message());
      }
      if (!obstacle.ok() || backoff.has_waited()) tell_waiting(obstacle);
      if (obstacle.ok()) continue;
      if (Clock::System().Now() >= give_up) return IoError("cannot write to table " + table_ + ": " + obstacle.message());
      std::this_thread::sleep_for(backoff.Next());
    }
    return OkStatus();
  }

  // Removes the entries that have arrived or are rejected. `obstacle` gets an error that has kept others back.
  Status RemoveSettled(const wire::WriteOnceReply& reply, wire::WriteOnceRequest* request, Status* obstacle) {
    if (reply.results_size() != request->entries_size()) return Internal("a tablet server has left out results");
    Repeated<wire::WriteOnceRequest::Entry> left;
    Status failure;
    bool has_rejected = false;
    for (int i = 0; i < reply.results_size(); ++i) {
      wire::WriteOnceRequest::Entry& entry = *request->mutable_entries(i);
      const Status written = ToStatus(reply.results(i).failure());
      if (reply.results(i).is_invalid()) {
        TUSK_TRY(reject(request->batch(), entry.index(), entry.row().ShortDebugString(), written.message()));
        has_rejected = true;
      } else if (!written.ok()) {
        failure = written;
        left.Add(std::move(entry));
      }
    }
    request->mutable_entries()->Swap(&left);
    if (!has_rejected) *obstacle = failure;
    return OkStatus();
  }

  const Client client_;
  const std::string table_, stream_;
};

Result<std::unique_ptr<stream::ExternalSink>> MakeSortedTableSink(const stream::OutputSpec& spec,
                                                                  const std::string& stream_name) {
  TUSK_ASSIGN(Client client, ConnectFromStream(spec.options.at(kSinkServersOption)));
  return std::unique_ptr<stream::ExternalSink>(
      std::make_unique<SortedTableSink>(std::move(client), spec.options.at(kSinkTableOption), stream_name));
}

}  // namespace

void streams_internal::AsRowMutation::operator()(const RowMutation& row, std::string* out) const {
  bt::MutateRowsRequest::Entry entry;
  entry.set_row_key(row.key);
  entry.mutable_mutations()->Add(row.mutations.begin(), row.mutations.end());
  entry.AppendToString(out);
}

SortedTableOutput SortedTable(stream::Environment& env, std::string table) {
  std::string servers = ServersForTable(env, table);
  return {{"sorted-table",
           {{kSinkTableOption, std::move(table)}, {kSinkServersOption, std::move(servers)}},
           true,
           &MakeSortedTableSink}};
}

}  // namespace tusk::tablets
