#include "ingest/databases/debezium/debezium_source.h"

#include <glog/logging.h>

#include <algorithm>
#include <thread>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "ingest/databases/debezium/event_stream.h"
#include "ingest/databases/drivers/address.h"
#include "ingest/databases/sqoop/flags.h"
#include "mapreduce/datastream/stream_connector.h"

namespace tusk::databases::debezium {
namespace {

using std::chrono::steady_clock;

// How long a deletion waits for the insertion that would make it a change of the key.
constexpr std::chrono::seconds kDeletionPatience{2};
constexpr std::chrono::milliseconds kIdlePause{20};
constexpr int kRecordsPerTurn = 1024;
// librdkafka's other properties name local files, libraries and commands.
constexpr std::string_view kLoginProperties[] = {"security.protocol", "sasl.mechanism", "sasl.username", "sasl.password",
                                                 "ssl.ca.pem"};

// The connection is kafka://HOST:PORT[,HOST:PORT...][?PROPERTY=VALUE&...].
Result<stream::KafkaTopics> TopicsOfSubscription(const capture::SourceOptions& options) {
  constexpr std::string_view kScheme = "kafka://";
  if (!options.connection.starts_with(kScheme))
    return InvalidArgument("source = 'debezium' needs a connection such as 'kafka://host:9092'");
  const std::string rest = options.connection.substr(kScheme.size());
  const size_t mark = std::min(rest.find('?'), rest.size());
  stream::KafkaTopics topics{.topics = options.publications};
  for (const std::string& server : SplitList(rest.substr(0, mark))) {
    const size_t colon = server.rfind(':');
    if (colon == server.npos || server.find_first_of("/@") != server.npos)
      return InvalidArgument("each server of Kafka must be written as HOST:PORT");
    Address address;
    TUSK_TRY(SetAddressPart(address, "host", text::Trim(std::string_view(server).substr(0, colon), "[]")));
    TUSK_TRY(SetAddressPart(address, "port", server.substr(colon + 1)));
    if (!RestrictAddress(address, options.allowed_hosts).ok())
      return Status(Code::kPermissionDenied, "kafka://" + server + " is not among the allowed hosts");
    topics.bootstrap_servers += (topics.bootstrap_servers.empty() ? "" : ",") + server;
  }
  for (const std::string& property : SplitList(rest.substr(std::min(mark + 1, rest.size())), '&')) {
    const size_t equals = property.find('=');
    if (equals == property.npos || std::ranges::count(kLoginProperties, property.substr(0, equals)) == 0) {
      return InvalidArgument(
          "a connection to Kafka can have only security.protocol, sasl.mechanism, sasl.username, sasl.password and ssl.ca.pem");
    }
    topics.properties[property.substr(0, equals)] = property.substr(equals + 1);
  }
  // The default mechanism is Kerberos, which would log in with the gateway's own credentials.
  const std::string mechanism = topics.properties.try_emplace("sasl.mechanism", "PLAIN").first->second;
  if (mechanism != "PLAIN" && mechanism != "SCRAM-SHA-256" && mechanism != "SCRAM-SHA-512")
    return InvalidArgument("sasl.mechanism must be PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512");
  topics.properties["fetch.wait.max.ms"] = "100";
  return topics;
}

// Kafka's errors must not look like a lost position, because nothing can be copied again.
Status KafkaFailure(const Status& status) {
  return status.code() == Code::kNotFound ? FailedPrecondition(status.message()) : status;
}

class PositionOnlySnapshot final : public capture::SourceSnapshot {
 public:
  explicit PositionOnlySnapshot(std::string position) : position_(std::move(position)) {}
  std::string position() const override { return position_; }
  Result<Table> Describe(const capture::TableName&) override { return Refusal(); }
  Status Copy(const capture::SourceTable&, const std::function<Status(capture::Row)>&) override { return Refusal(); }

 private:
  static Status Refusal() {
    return FailedPrecondition("a table cannot be copied from Debezium's events; create the subscription again");
  }

  std::string position_;
};

class DebeziumSource final : public capture::ChangeSource, private stream::Receiver<stream::KafkaRecord> {
 public:
  DebeziumSource(stream::KafkaTopics topics, std::map<std::string, FieldTypes> declared, bool ignores_errors)
      : decoder_(std::move(declared)), ignores_errors_(ignores_errors) {
    stream::Environment environment(&graph_, &arguments_, nullptr);
    kafka_ = stream::RecordsOf(environment, std::move(topics));
  }

  Status Prepare() override {
    TUSK_TRY(graph_.status());
    return KafkaFailure(kafka_->Splits().status());
  }
  Status Drop() override { return OkStatus(); }
  Result<std::optional<std::vector<capture::ListedTable>>> ListTables() override {
    return std::optional<std::vector<capture::ListedTable>>();
  }
  Result<std::unique_ptr<capture::SourceSnapshot>> TakeSnapshot(const std::vector<capture::TableName>&) override {
    return std::unique_ptr<capture::SourceSnapshot>(std::make_unique<PositionOnlySnapshot>(events_.position()));
  }
  Status Start(const std::string& position) override {
    readers_.clear();
    TUSK_ASSIGN(events_, EventStream::FromPosition(position));
    delivered_position_ = position;
    return OkStatus();
  }

  Result<bool> Read(capture::ChangeSink& sink, const capture::ReadLimit& limit) override {
    if (!limit.position.empty()) return true;
    TUSK_TRY(KafkaFailure(OpenNewPartitions()));
    has_begun_ = false;
    do {
      bool has_more = false;
      for (auto& [name, reader] : readers_) {
        TUSK_ASSIGN(const bool is_full, ReadTurn(name, reader, sink));
        has_more |= is_full;
      }
      TUSK_TRY(CheckOutage());
      if (!has_more) std::this_thread::sleep_for(kIdlePause);
    } while (steady_clock::now() < limit.deadline);
    std::string position = events_.position();
    if (has_begun_ || position != delivered_position_) sink.Commit(delivered_position_ = std::move(position));
    return false;
  }

  Status Confirm(const std::string&) override { return OkStatus(); }
  Result<std::optional<int64_t>> RetainedLogBytes() override { return std::optional<int64_t>(); }

 private:
  struct PartitionInput {
    std::unique_ptr<stream::SplitReader<stream::KafkaRecord>> records;
    bool is_alone = true;
    steady_clock::time_point last_record{};
    int64_t last_commit_time_us = 0;
  };

  Status CheckOutage() const {
    const std::string outage = kafka_->Outage();
    return outage.empty() ? OkStatus() : Unavailable(outage);
  }

  Status OpenNewPartitions() {
    TUSK_TRY(graph_.status());
    TUSK_ASSIGN(const std::vector<stream::SplitName> partitions, kafka_->Splits());
    TUSK_TRY(CheckOutage());
    auto offsets = events_.offsets();
    for (const stream::SplitName& partition : partitions) {
      if (readers_.contains(partition.name)) continue;
      TUSK_ASSIGN(readers_[partition.name].records, kafka_->Open(partition.name, offsets[partition.name]));
    }
    for (auto& [name, reader] : readers_) reader.is_alone = !readers_.contains(name.substr(0, name.rfind('-')) + "-1");
    for (const auto& [name, offset] : offsets) {
      if (!readers_.contains(name)) return FailedPrecondition("the partition " + name + ", which was read before, is gone");
    }
    return OkStatus();
  }

  // Records are read one by one, so that the position after each is known. Returns whether more are waiting.
  Result<bool> ReadTurn(const std::string& name, PartitionInput& reader, capture::ChangeSink& sink) {
    for (int i = 0; i < kRecordsPerTurn; ++i) {
      decoded_.reset();
      const auto end = reader.records->Read(1, 0, *this);
      TUSK_TRY(KafkaFailure(end.status()));
      if (!decoded_) {
        const bool is_due = *end != stream::ReadEnd::kComing && steady_clock::now() > reader.last_record + kDeletionPatience;
        if (!is_due || !events_.HasWaitingDeletion(name)) return false;
        BeginOnce(reader.last_commit_time_us, sink);
        TUSK_TRY(events_.ApplyWaitingDeletion(name, sink));
        return false;
      }
      if (!decoded_->ok() && ignores_errors_) {
        LOG(WARNING) << decoded_->status().message() << "; it is skipped";
        decoded_.emplace(std::optional<Event>());
      }
      TUSK_ASSIGN(std::optional<Event> event, std::move(*decoded_));
      reader.last_record = steady_clock::now();
      if (!event) {
        events_.Advance(name, reader.records->position());
        continue;
      }
      BeginOnce(reader.last_commit_time_us = event->commit_time_us, sink);
      TUSK_TRY(events_.Add(name, std::move(*event), reader.records->position(), reader.is_alone, sink));
    }
    return true;
  }

  // The events of one Read are one transaction.
  void BeginOnce(int64_t commit_time_us, capture::ChangeSink& sink) {
    if (!std::exchange(has_begun_, true)) sink.Begin(commit_time_us > 0 ? commit_time_us : Clock::System().WallMillis() * 1000);
  }

  void Take(const stream::KafkaRecord& record, stream::Time) override {
    decoded_.emplace(record.tombstone ? std::optional<Event>() : decoder_.Decode(record.key.value_or(""), record.value));
    if (decoded_->ok()) return;
    decoded_.emplace(decoded_->status().WithContext("cannot read the record at offset " + std::to_string(record.offset) + " of " +
                                                    std::string(record.topic) + "-" + std::to_string(record.partition)));
  }
  void Advance(stream::Mark) override {}

  stream::Graph graph_;
  const mr::Context arguments_{mr::Context::Task(), {}};
  std::shared_ptr<stream::Source<stream::KafkaRecord>> kafka_;
  std::map<std::string, PartitionInput> readers_;
  EventDecoder decoder_;
  const bool ignores_errors_;
  EventStream events_;
  std::optional<Result<std::optional<Event>>> decoded_;
  std::string delivered_position_;
  bool has_begun_ = false;
};

}  // namespace

Result<std::unique_ptr<capture::ChangeSource>> OpenDebeziumSource(const capture::SourceOptions& options) {
  TUSK_ASSIGN(stream::KafkaTopics topics, TopicsOfSubscription(options));
  std::map<std::string, FieldTypes> declared;
  bool ignores_errors = false;
  for (const auto& [name, value] : options.options) {
    if (name == "ignore_errors") {
      ignores_errors = text::EqualsIgnoreCase(value, "true");
      if (!ignores_errors && !text::EqualsIgnoreCase(value, "false")) return InvalidArgument("ignore_errors wants true or false");
      continue;
    }
    if (name != "columns")
      return InvalidArgument("source = 'debezium' has no option " + name + "; it has columns and ignore_errors");
    auto parsed = ParseDeclaredTables(value);
    TUSK_TRY(parsed.status().WithContext("the option columns"));
    declared = std::move(*parsed);
  }
  return std::unique_ptr<capture::ChangeSource>(
      std::make_unique<DebeziumSource>(std::move(topics), std::move(declared), ignores_errors));
}

}  // namespace tusk::databases::debezium
