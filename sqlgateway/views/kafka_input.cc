// A Kafka topic as the input of a view. The values of a micro-batch are written to one file, so that they are parsed exactly as
// the files of an external table are.
#include <algorithm>
#include <utility>

#include "common/avro/container.h"
#include "common/base/byte_codec.h"
#include "common/base/clock.h"
#include "common/base/try.h"
#include "mapreduce/datastream/stream_connector.h"
#include "sqlgateway/views/row_difference.h"
#include "sqlgateway/views/view_input.h"
#include "sqlgateway/views/view_state.h"
#include "sqlgateway/warehouse/kafka_tables.h"

namespace tusk::sql::views {
namespace {

constexpr size_t kMaxBatchBytes = 32 << 20;
constexpr uint64_t kRecordsPerTurn = 1024;
// Confluent's wire format begins with a zero byte and the id of the schema.
constexpr size_t kRegistryHeaderBytes = 5;

// Collects values in the form of a file.
class ValueFile final : public stream::Receiver<stream::KafkaRecord> {
 public:
  ValueFile(const warehouse::KafkaTable& table, bool ignores_errors) : table_(table), ignores_errors_(ignores_errors) {}

  void Take(const stream::KafkaRecord& record, stream::Time) override {
    if (const char* const fault = FaultOf(record); fault != nullptr) {
      if (ignores_errors_ || !status_.ok()) return;
      status_ = Refuse(sqlstate::kBadCopyFormat, "the record at offset " + std::to_string(record.offset) + " of the partition " +
                                                     table_.topic + "-" + std::to_string(record.partition) + " " + fault);
      return;
    }
    first_offsets_.try_emplace(record.partition, record.offset);
    ++count_;
    if (table_.values.format == "avro")
      return avro::AppendRecordToBlocks(record.value.substr(table_.avro_schema_id ? kRegistryHeaderBytes : 0), sync_, &bytes_);
    const size_t begin = bytes_.size();
    bytes_.append(record.value);
    // In JSON, a line break can only be white space.
    if (table_.values.format == "json")
      std::replace_if(
          bytes_.begin() + static_cast<std::ptrdiff_t>(begin), bytes_.end(), [](char c) { return c == '\n' || c == '\r'; }, ' ');
    if (bytes_.size() == begin || bytes_.back() != '\n') bytes_ += '\n';
  }
  void Advance(stream::Mark) override {}

  const Status& status() const { return status_; }
  uint64_t count() const { return count_; }
  size_t size() const { return bytes_.size(); }
  std::string Content() const {
    return table_.values.format == "avro" ? avro::EncodeHeader(table_.avro_schema, avro::BlockCodec::kNull, sync_) + bytes_
                                          : bytes_;
  }
  std::string Describe() const {
    std::vector<std::string> places;
    for (const auto& [partition, offset] : first_offsets_)
      places.push_back("offset " + std::to_string(offset) + " of " + table_.topic + "-" + std::to_string(partition));
    return "the " + std::to_string(count_) + " records from " + CommaList(places);
  }

 private:
  const char* FaultOf(const stream::KafkaRecord& record) const {
    if (record.tombstone) return "is a tombstone, and a view cannot delete the rows of a topic";
    const std::string_view value = record.value;
    const bool has_other_schema = table_.avro_schema_id && (value.size() < kRegistryHeaderBytes || value[0] != '\0' ||
                                                            BigEndian32(value.substr(1)) != *table_.avro_schema_id);
    return has_other_schema ? "does not begin with the table's avro_schema_id" : nullptr;
  }

  const warehouse::KafkaTable& table_;
  const bool ignores_errors_;
  const std::string sync_ = avro::RandomSyncMarker();
  std::string bytes_;
  uint64_t count_ = 0;
  std::map<int32_t, int64_t> first_offsets_;
  Status status_;
};

class KafkaInput final : public ViewInput {
 public:
  KafkaInput(warehouse::KafkaTable table, bool ignores_errors, std::string directory, std::string records)
      : table_(std::move(table)),
        ignores_errors_(ignores_errors),
        directory_(std::move(directory)),
        records_(std::move(records)) {
    stream::KafkaTopics topics{.bootstrap_servers = table_.servers, .topics = {table_.topic}, .properties = table_.properties};
    if (table_.starts_at_latest) topics.starting_offsets = stream::Latest{};
    topics.properties["fetch.wait.max.ms"] = "100";
    stream::Environment environment(&graph_, &arguments_, nullptr);
    source_ = stream::RecordsOf(environment, std::move(topics));
  }

  Result<InputPosition> Poll(warehouse::Context&, const InputPosition& committed) override {
    TUSK_TRY(OpenNewPartitions(committed));
    values_.emplace(table_, ignores_errors_);
    for (bool has_more = true; std::exchange(has_more, false) && values_->size() < kMaxBatchBytes;) {
      for (const auto& [name, reader] : readers_) {
        TUSK_ASSIGN(const stream::ReadEnd end, reader->Read(kRecordsPerTurn, Clock::System().WallMillis(), *values_));
        has_more |= end == stream::ReadEnd::kMore;
      }
      TUSK_TRY(values_->status());
    }
    InputPosition position;
    for (const auto& [name, reader] : readers_) position[name] = reader->position();
    return position;
  }

  Result<InputRows> Read(ViewQueries& queries, const InputPosition& committed, bool) override {
    warehouse::Context& context = queries.context();
    // A recomputation reads the input a second time.
    if (parsed_.empty() && values_->count() > 0) {
      TUSK_ASSIGN(parsed_, Parse(queries));
    }
    InputRows rows{.before = {NoRowsOf(table_.values)}, .added = parsed_};
    if (!records_.empty()) {
      if (!kept_) TUSK_TRY(KeepRecords(context, committed.empty()));
      if (!committed.empty())
        rows.before = {ShownRows(kept_->snapshot->metadata, context.names.Mark({kept_->snapshot, records_})), kept_};
    }
    rows.after = {UnionOf(rows.before.rows, parsed_), rows.before.table, parsed_};
    return rows;
  }

  void OnCommitted() override {
    parsed_.clear();
    kept_.reset();
  }

 private:
  Status OpenNewPartitions(const InputPosition& committed) {
    TUSK_TRY(graph_.status());
    TUSK_ASSIGN(const std::vector<stream::SplitName> partitions, source_->Splits());
    if (const std::string outage = source_->Outage(); !outage.empty()) return Unavailable(outage);
    // A partition that appears later is read from its first record.
    graph_.new_source = committed.empty();
    for (const stream::SplitName& partition : partitions) {
      if (readers_.contains(partition.name)) continue;
      const auto known = committed.find(partition.name);
      TUSK_ASSIGN(auto reader, source_->Open(partition.name, known == committed.end() ? "" : known->second));
      readers_[partition.name] = std::move(reader);
    }
    for (const auto& [name, position] : committed) {
      if (!readers_.contains(name))
        return FailedPrecondition("the partition " + name + ", which the view has read, is gone; run REFRESH MATERIALIZED VIEW");
    }
    return OkStatus();
  }

  // Returns a temporary table with the rows of the values.
  Result<std::string> Parse(ViewQueries& queries) const {
    warehouse::Context& context = queries.context();
    const std::string path = directory_ + "/" + std::string(kScratchPrefix) + context.id + "." + table_.values.format;
    TUSK_TRY(dfs::WriteWholeFile(context.catalog.files(), path, values_->Content(), {.create_parents = false, .durable = false}));
    Result<std::string> table = RowsOfFileQuery(context, warehouse::FileQueryOf(table_.values, "dfs://" + path));
    if (table.ok()) table = queries.Keep("SELECT * FROM " + *table);
    (void)context.catalog.files().Delete(path, false, dfs::Trash::kSkip).ok();  // The next job removes one that stays.
    if (!table.ok()) {
      const SqlError error = FromStatus(table.status());
      return Refuse(error.code, "cannot read " + values_->Describe() + ": " + error.message, error.hint);
    }
    TUSK_ASSIGN(const uint64_t count, queries.CountRows(*table));
    if (count == values_->count() || ignores_errors_) return table;
    return Refuse(sqlstate::kBadCopyFormat, values_->Describe() + " have " + std::to_string(count) + " rows",
                  "Each record must be exactly one row.");
  }

  Status KeepRecords(warehouse::Context& context, bool starts_anew) {
    TUSK_ASSIGN(const warehouse::Target target, OpenStateTable(context, records_));
    kept_ = target;
    const std::string select =
        warehouse::FittedRows(target, "SELECT * FROM " + (parsed_.empty() ? NoRowsOf(table_.values) : parsed_));
    return starts_anew       ? ReplaceRows(context, target, select)
           : parsed_.empty() ? OkStatus()
                             : AppendRows(context, target, select);
  }

  const warehouse::KafkaTable table_;
  const bool ignores_errors_;
  const std::string directory_, records_;
  stream::Graph graph_;
  const mr::Context arguments_{mr::Context::Task(), {}};
  std::shared_ptr<stream::Source<stream::KafkaRecord>> source_;
  std::map<std::string, std::unique_ptr<stream::SplitReader<stream::KafkaRecord>>> readers_;
  // These belong to one micro-batch: its values, their temporary table, and the table of records as it was before.
  std::optional<ValueFile> values_;
  std::string parsed_;
  std::optional<warehouse::Target> kept_;
};

}  // namespace

Result<std::unique_ptr<ViewInput>> OpenKafkaInput(const PlannedInput& input, const std::string& directory,
                                                  const std::string& records) {
  TUSK_ASSIGN(warehouse::KafkaTable table, warehouse::KafkaTableOf(*input.stored.definition));
  TUSK_ASSIGN(const files::FileOptions options,
              files::ParseFileOptions(files::FormatNamed(table.values.format), table.values.options));
  return std::unique_ptr<ViewInput>(std::make_unique<KafkaInput>(std::move(table), options.ignore_errors, directory, records));
}

}  // namespace tusk::sql::views
