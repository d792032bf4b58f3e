// A split is a fixed range of rows, whatever tablets have them, and its position is a token of the change stream.
#include <grpcpp/channel.h>

#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "tablets/model/change_cursor.h"
#include "tablets/protocol/tablets.grpc.pb.h"
#include "tablets/streams/stream_client.h"
#include "tablets/streams/table_streams.h"

namespace tusk::tablets {
namespace {

constexpr stream::Time kChangePollMs = 50, kPollAfterOutageMs = 1000;

Result<wire::ChangePage> CallReadChanges(const Client& client, const wire::ReadChangesRequest& request) {
  wire::ChangePage page;
  const Status read = client.Call(Retry::kIdempotent, [&](const auto& channel, grpc::ClientContext* call) {
    return wire::TableStreams::NewStub(channel)->ReadChanges(call, request, &page);
  });
  if (read.ok()) return page;
  // A stream takes some other codes for a failure of its program, and would then look for a bad record.
  const bool is_lasting =
      read.code() == Code::kNotFound || read.code() == Code::kFailedPrecondition || read.code() == Code::kInvalidArgument;
  return Status(is_lasting ? Code::kInvalidArgument : Code::kIoError,
                "cannot read the changes of a sorted table: " + read.message());
}

class RangeChangeReader final : public stream::SplitReader<TableChange> {
 public:
  RangeChangeReader(Client client, std::string table, KeyRange rows, ChangeCursor cursor, std::string* outage)
      : client_(std::move(client)),
        table_(std::move(table)),
        rows_(std::move(rows)),
        cursor_(std::move(cursor)),
        outage_(*outage) {}

  std::string position() const override { return ToToken(cursor_.position()); }

  Result<stream::ReadEnd> Read(uint64_t records, stream::Time clock, stream::Receiver<TableChange>& out) override {
    while (records > 0) {
      if (std::optional<wire::ChangeRecord> record = cursor_.Next()) {
        Emit(std::move(*record), out);
        --records;
        continue;
      }
      if (clock < next_poll_) return outage_.empty() ? stream::ReadEnd::kWaiting : stream::ReadEnd::kComing;
      wire::ReadChangesRequest request;
      request.set_table_name(FullTableName(table_));
      *request.mutable_page() = cursor_.NextRequest();
      rows_.CopyTo(request.mutable_page()->mutable_rows());
      Result<wire::ChangePage> page = CallReadChanges(client_, request);
      if (page.status().code() == Code::kInvalidArgument) return page.status();
      outage_ = page.status().message();
      if (!page.ok()) {
        next_poll_ = clock + kPollAfterOutageMs;
      } else if (const bool is_empty = page->records().empty(); !cursor_.AddPage(std::move(*page))) {
        next_poll_ = clock + kChangePollMs;
      } else if (is_empty) {
        // The batch's time limit is checked between calls.
        break;
      }
    }
    return stream::ReadEnd::kMore;
  }

 private:
  void Emit(wire::ChangeRecord record, stream::Receiver<TableChange>& out) {
    const stream::Time time = record.time_us() / 1000;
    TableChange change{std::move(*record.mutable_row_key()), record.time_us(), {}};
    for (bt::Mutation& mutation : *record.mutable_mutations()) change.mutations.push_back(std::move(mutation));
    out.Take(change, time);
    out.Advance({time - 1, false});
  }

  const Client client_;
  const std::string table_;
  const KeyRange rows_;
  ChangeCursor cursor_;
  std::string& outage_;
  stream::Time next_poll_ = stream::kMinTime;
};

class TableChangeSource final : public stream::Source<TableChange> {
 public:
  TableChangeSource(std::string servers, std::string table, ChangeOptions options)
      : servers_(std::move(servers)), table_(std::move(table)), options_(std::move(options)) {
    for (const std::string& row : options_.splits) {
      ranges_.back().end = row;
      ranges_.push_back({row, ""});
    }
  }

  std::vector<LineageItem> ReadDatasets() const override { return {{"sorted table", table_}}; }

  Result<std::vector<stream::SplitName>> Splits() override {
    std::vector<stream::SplitName> splits;
    for (uint32_t i = 0; i < ranges_.size(); ++i) splits.push_back({NameOf(ranges_[i]), stream::SpreadGroup(i)});
    return splits;
  }

  Result<std::unique_ptr<stream::SplitReader<TableChange>>> Open(const std::string& split, const std::string& position) override {
    const auto rows = std::ranges::find(ranges_, split, [this](const KeyRange& range) { return NameOf(range); });
    if (rows == ranges_.end()) {
      return InvalidArgument("the stream has read the changes of " + split +
                             ", which the program no longer names; keep the table " +
                             "and the option splits as they were, or start another stream");
    }
    TUSK_ASSIGN(Client client, ConnectFromStream(servers_));
    TUSK_ASSIGN(wire::ChangePosition start, position.empty() ? FirstPosition(client) : ParseToken(position));
    ChangeCursor cursor(std::move(start), std::chrono::microseconds(options_.heartbeat).count());
    return std::unique_ptr<stream::SplitReader<TableChange>>(
        std::make_unique<RangeChangeReader>(std::move(client), table_, *rows, std::move(cursor), &outages_[split]));
  }

  std::string Outage() const override {
    const auto failing = std::ranges::find_if(outages_, [](const auto& outage) { return !outage.second.empty(); });
    return failing == outages_.end() ? std::string() : failing->second;
  }

 private:
  std::string NameOf(const KeyRange& rows) const {
    return table_ + " [" + EscapeBytes(rows.start) + ", " + EscapeBytes(rows.end) + ")";
  }

  Result<wire::ChangePosition> FirstPosition(const Client& client) const {
    wire::ReadChangesRequest request;
    request.set_table_name(FullTableName(table_));
    request.set_starts_now(options_.only_new);
    TUSK_ASSIGN(const wire::ChangePage page, CallReadChanges(client, request));
    return page.next();
  }

  const std::string servers_, table_;
  const ChangeOptions options_;
  std::vector<KeyRange> ranges_{KeyRange{}};
  // For each split, why its last call has failed, if it has.
  std::map<std::string, std::string> outages_;
};

}  // namespace

std::shared_ptr<stream::Source<TableChange>> streams_internal::ChangeSource(stream::Environment& env, std::string table,
                                                                            ChangeOptions options) {
  const std::vector<std::string>& splits = options.splits;
  if (std::ranges::adjacent_find(splits, std::greater_equal()) != splits.end() || (!splits.empty() && splits[0].empty())) {
    env.graph().Refuse(InvalidArgument("the splits of ChangesOf must be row keys in ascending order"));
  }
  if (options.heartbeat < std::chrono::milliseconds(100) || options.heartbeat > std::chrono::hours(1)) {
    env.graph().Refuse(InvalidArgument("the heartbeat of ChangesOf must be between 100 milliseconds and an hour"));
  }
  std::string servers = ServersForTable(env, table, [&](const admin::Table& schema) {
    if (schema.has_change_stream_config()) return OkStatus();
    return InvalidArgument("table " + table + " has no change stream; set its change_stream_config with UpdateTable");
  });
  return std::make_shared<TableChangeSource>(std::move(servers), std::move(table), std::move(options));
}

}  // namespace tusk::tablets
