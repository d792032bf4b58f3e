// A Kafka topic as the input of a view. The values of a micro-batch are written to one file, so that they are parsed exactly as
// the files of an external table are.
#include <set>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/text/delimited.h"
#include "dfs/client/read_set.h"
#include "sqlgateway/execution/warehouse/files/kafka_tables.h"
#include "sqlgateway/views/kafka_values.h"
#include "sqlgateway/views/latest_offsets.h"
#include "sqlgateway/views/row_difference.h"
#include "sqlgateway/views/topic_source.h"
#include "sqlgateway/views/view_input.h"
#include "sqlgateway/views/view_state.h"

namespace tusk::sql::views {
namespace {

constexpr size_t kMaxBatchBytes = 32 << 20;
constexpr uint64_t kRecordsPerRound = 1024;

// The records of one micro-batch.
class KafkaBatch final : public stream::Receiver<stream::KafkaRecord> {
 public:
  KafkaBatch(const warehouse::KafkaTable& table, KafkaValues values) : table_(table), values_(std::move(values)) {}

  void Take(const stream::KafkaRecord& record, stream::Time) override {
    const Status added = record.tombstone ? InvalidArgument("it is a tombstone, and a view cannot delete the rows of a topic")
                                          : values_.Add(record.value);
    if (added.ok()) {
      first_offsets_.try_emplace(record.partition, record.offset);
      ++count_;
    } else if (!table_.ignores_errors && status_.ok()) {
      status_ = Refuse(sqlstate::kBadCopyFormat,
                       "cannot read the record at " + PlaceOf(record.partition, record.offset) + ": " + added.message(),
                       "A table with ignore_errors = true skips such records.");
    }
  }
  void Advance(stream::Mark) override {}

  const Status& status() const { return status_; }
  uint64_t count() const { return count_; }
  const KafkaValues& values() const { return values_; }
  std::string Describe() const {
    std::vector<std::string> places;
    for (const auto& [partition, offset] : first_offsets_) places.push_back(PlaceOf(partition, offset));
    return "the " + std::to_string(count_) + " records from " + text::Join(places);
  }

 private:
  std::string PlaceOf(int32_t partition, int64_t offset) const {
    return "offset " + std::to_string(offset) + " of " + table_.topic + "-" + std::to_string(partition);
  }

  const warehouse::KafkaTable& table_;
  KafkaValues values_;
  uint64_t count_ = 0;
  std::map<int32_t, int64_t> first_offsets_;
  Status status_;
};

class KafkaInput final : public ViewInput {
 public:
  KafkaInput(warehouse::KafkaTable table, KafkaValues no_values, std::string directory, std::string records, size_t number)
      : table_(std::move(table)),
        no_values_(std::move(no_values)),
        directory_(std::move(directory)),
        records_(std::move(records)),
        number_(number) {}

  Result<InputPosition> Poll(warehouse::Context& context, const InputPosition& committed) override {
    dfs::ReadSet::MarkIncomplete();
    TUSK_ASSIGN(const std::optional<InputPosition> start,
                committed.empty() ? ReadLatestOffsets(context.catalog.files(), directory_, number_) : std::optional(committed));
    if (!source_) source_.emplace(table_);
    // A partition that appears later is read from its first record.
    source_->graph.new_source = !start;
    TUSK_TRY(OpenNewPartitions(start.value_or(InputPosition())));
    batch_.emplace(table_, no_values_);
    for (bool has_more = true; std::exchange(has_more, false) && batch_->values().bytes() < kMaxBatchBytes;) {
      for (const auto& [name, reader] : readers_) {
        TUSK_ASSIGN(const stream::ReadEnd end,
                    reader->Read(kRecordsPerRound / readers_.size() + 1, Clock::System().WallMillis(), *batch_));
        has_more |= end == stream::ReadEnd::kMore;
        if (end == stream::ReadEnd::kWaiting || end == stream::ReadEnd::kResting) at_end_.insert(name);
      }
      TUSK_TRY(batch_->status());
    }
    InputPosition position;
    for (const auto& [name, reader] : readers_) position[name] = reader->position();
    return position;
  }

  Result<InputRows> Read(ViewQueries& queries, const InputPosition& committed, bool) override {
    warehouse::Context& context = queries.context();
    // A recomputation reads the input a second time.
    if (parsed_.empty() && batch_->count() > 0) {
      TUSK_ASSIGN(parsed_, Parse(queries));
    }
    InputRows rows{.before = {NoRowsOf(table_.values)}, .added = parsed_};
    if (!records_.empty()) {
      if (!kept_) TUSK_TRY(KeepRecords(context, committed.empty()));
      if (!committed.empty()) rows.before = VersionOf(context, *kept_);
    }
    rows.after = {UnionOf(rows.before.rows, parsed_), rows.before.table, parsed_};
    return rows;
  }

  // The partitions and ends that the connection knows may be old ones.
  void LookForEnd() override {
    readers_.clear();
    at_end_.clear();
    source_.reset();
  }
  bool HasReachedEnd() const override { return at_end_.size() == readers_.size(); }

  void OnCommitted() override {
    parsed_.clear();
    kept_.reset();
  }

 private:
  Status OpenNewPartitions(const InputPosition& committed) {
    TUSK_TRY(source_->graph.status());
    TUSK_ASSIGN(const std::vector<stream::SplitName> partitions, source_->records->Splits());
    if (const std::string outage = source_->records->Outage(); !outage.empty()) return Unavailable(outage);
    for (const stream::SplitName& partition : partitions) {
      if (readers_.contains(partition.name)) continue;
      const auto known = committed.find(partition.name);
      TUSK_ASSIGN(auto reader, source_->records->Open(partition.name, known == committed.end() ? "" : known->second));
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
    TUSK_TRY(
        dfs::WriteWholeFile(context.catalog.files(), path, batch_->values().File(), {.create_parents = false, .durable = false}));
    Result<std::string> table = RowsOfFileQuery(context, warehouse::FileQueryOf(table_.values, "dfs://" + path));
    if (table.ok()) table = queries.Keep("SELECT * FROM " + *table);
    (void)context.catalog.files().Delete(path, false, dfs::Trash::kSkip).ok();  // The next job removes one that stays.
    if (!table.ok()) {
      const SqlError error = FromStatus(table.status());
      return Refuse(error.code, "cannot read " + batch_->Describe() + ": " + error.message, error.hint);
    }
    TUSK_ASSIGN(const uint64_t count, queries.CountRows(*table));
    if (count == batch_->count() || table_.ignores_errors) return table;
    return Refuse(sqlstate::kBadCopyFormat, batch_->Describe() + " have " + std::to_string(count) + " rows",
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
  const KafkaValues no_values_;
  const std::string directory_, records_;
  const size_t number_;
  std::optional<TopicSource> source_;
  std::map<std::string, std::unique_ptr<stream::SplitReader<stream::KafkaRecord>>> readers_;
  std::set<std::string> at_end_;
  // These belong to one micro-batch: its records, their temporary table, and the table of records as it was before.
  std::optional<KafkaBatch> batch_;
  std::string parsed_;
  std::optional<warehouse::Target> kept_;
};

}  // namespace

Result<std::unique_ptr<ViewInput>> OpenKafkaInput(const PlannedInput& input, size_t number, const std::string& directory,
                                                  const std::string& records) {
  TUSK_ASSIGN(warehouse::KafkaTable table, warehouse::KafkaTableOf(*input.stored.definition));
  TUSK_ASSIGN(const files::FileOptions options,
              files::ParseFileOptions(files::FormatNamed(table.values.format), table.values.options));
  TUSK_ASSIGN(KafkaValues values, KafkaValues::Make(options, table.values.columns.size(), table.avro_schema_id));
  return std::unique_ptr<ViewInput>(
      std::make_unique<KafkaInput>(std::move(table), std::move(values), directory, records, number));
}

}  // namespace tusk::sql::views
