#include "sqlgateway/api/table_sink.h"

#include <glog/logging.h>

#include <chrono>
#include <map>
#include <memory>
#include <span>

#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/api/field_fit.h"
#include "sqlgateway/api/gateway_loader.h"
#include "sqlgateway/api/table_stream.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/warehouse.h"

namespace tusk::sql {
namespace {

using warehouse::LoadedTable;
using warehouse::LoadMode;

// Each commit makes a version and a file, so batches are gathered. The driver settles its sinks at least once a second.
constexpr size_t kMaxGatheredBytes = 32 << 20;
constexpr int kMaxLoadAttempts = 20;
// An option with this prefix is no part of the name by which a stream recognizes its sink.
constexpr const char* kGatewayOption = "property.gateway";

void PutNames(const std::string& prefix, const std::vector<std::string>& names, stream::OutputSpec* spec) {
  for (size_t i = 0; i < names.size(); ++i) spec->options[prefix + std::to_string(i)] = names[i];
}

std::vector<std::string> NamesIn(const stream::OutputSpec& spec, const std::string& prefix) {
  std::vector<std::string> names;
  while (spec.options.contains(prefix + std::to_string(names.size())))
    names.push_back(spec.options.at(prefix + std::to_string(names.size())));
  return names;
}

Result<LoadedTable> LoadedTableOf(const stream::OutputSpec& spec) {
  const std::string& table = spec.options.at("table");
  TUSK_ASSIGN(const warehouse::TableName name, warehouse::ParseTableName(table));
  if (name.version >= 0) return InvalidArgument("cannot write to " + table + ", which is an earlier version of a table");
  return LoadedTable{name.name, NamesIn(spec, "column "), NamesIn(spec, "key ")};
}

bool IsErrorOfARow(const Status& status) {
  const std::string code = status.ok() ? "" : FromStatus(status).code;
  return code.starts_with("22") || code.starts_with("23");
}

bool LacksFileAccess(const Status& status) { return !status.ok() && FromStatus(status).code == sqlstate::kNoPermission; }

// An error in the data, in a constraint or in a name will come again, so it stops the stream.
Status SinkError(const Status& status, const std::string& table) {
  if (status.ok()) return status;
  const std::string code = FromStatus(status).code, message = "cannot write to " + table + ": " + ToPlainStatus(status).message();
  const bool is_final = IsErrorOfARow(status) || code.starts_with("42") || code.starts_with("0A");
  return is_final ? InvalidArgument(message) : IoError(message);
}

class TableSink final : public stream::ExternalSink {
 public:
  TableSink(std::string name, LoadedTable table, std::unique_ptr<warehouse::Warehouse> warehouse, std::string stream,
            std::string gateway)
      : name_(std::move(name)),
        table_(std::move(table)),
        warehouse_(std::move(warehouse)),
        stream_(std::move(stream)),
        gateway_(std::move(gateway), warehouse_->user()) {}

  Status Take(uint64_t batch, const stream::OutputPart& part) override {
    writer_ = "tusk.stream." + stream_ + "." + std::to_string(part.node);
    batches_[static_cast<int64_t>(batch)] = part.bytes;
    bytes_ += part.bytes.size();
    return bytes_ < kMaxGatheredBytes ? OkStatus() : Settle();
  }

  Status Settle() override {
    if (batches_.empty()) return OkStatus();
    Status loaded = Load(batches_, LoadMode::kCommit);
    if (IsErrorOfARow(loaded)) {
      TUSK_ASSIGN(const Batches accepted, WithoutRefusedRows());
      loaded = Load(accepted, LoadMode::kCommit);
    }
    TUSK_TRY(SinkError(loaded, name_));
    batches_.clear();
    bytes_ = 0;
    if (is_grantee_) return OkStatus();
    const auto relation = warehouse_->Resolve(table_.name);
    const Status compacted = relation.ok() ? warehouse_->Compact(relation->folder) : relation.status();
    LOG_IF(INFO, !compacted.ok()) << "the small files of " << name_ << " stay for now: " << ToPlainStatus(compacted);
    return OkStatus();
  }

 private:
  using Batches = std::map<int64_t, std::string>;
  struct GatheredRow {
    int64_t batch;
    uint64_t index;
    std::string_view line;
  };

  Status Load(Batches batches, LoadMode mode) {
    const warehouse::BatchLoad load{table_, writer_, std::move(batches), mode};
    Status loaded;
    for (int attempt = 0; attempt < kMaxLoadAttempts; ++attempt) {
      if (!is_grantee_) {
        warehouse::Context context = warehouse_->NewContext(std::to_string(SecureRandom64()));
        loaded = warehouse::LoadBatches(context, load);
        is_grantee_ = LacksFileAccess(loaded);
      }
      if (is_grantee_) loaded = gateway_.LoadBatches(load);
      if (loaded.ok() || FromStatus(loaded).code != sqlstate::kSerialization) break;
    }
    return loaded;
  }

  Batches BatchesOf(std::span<const GatheredRow> rows) const {
    Batches batches{{batches_.rbegin()->first, ""}};
    for (const GatheredRow& row : rows) batches[row.batch] += row.line;
    return batches;
  }

  // A row may be refused only because of an earlier one, as with a unique key. So a binary search finds the shortest run of rows
  // from the first on that fails, and its last row is rejected.
  Result<Batches> WithoutRefusedRows() {
    std::vector<GatheredRow> rows;
    for (const auto& [batch, csv] : batches_) {
      uint64_t index = 0;
      for (const std::string_view line : warehouse::SplitCsvRows(csv)) rows.push_back({batch, index++, line});
    }
    for (size_t good = 0;;) {
      Status refusal;
      size_t bad = rows.size() + 1;
      while (bad - good > 1) {
        const size_t count = refusal.ok() ? rows.size() : good + (bad - good) / 2;
        const Status checked = Load(BatchesOf(std::span(rows).first(count)), LoadMode::kCheckOnly);
        if (!IsErrorOfARow(checked)) TUSK_TRY(SinkError(checked, name_));
        (checked.ok() ? good : bad) = count;
        if (!checked.ok()) refusal = checked;
      }
      if (refusal.ok()) return BatchesOf(rows);
      const GatheredRow row = rows[good];
      TUSK_TRY(reject(static_cast<uint64_t>(row.batch), row.index, row.line.substr(0, row.line.size() - 1),
                      SinkError(refusal, name_).message()));
      rows.erase(rows.begin() + static_cast<ptrdiff_t>(good));
    }
  }

  const std::string name_;
  const LoadedTable table_;
  const std::unique_ptr<warehouse::Warehouse> warehouse_;
  const std::string stream_;
  GatewayLoader gateway_;
  // Whether the user cannot write the table's files. The gateway then also compacts them.
  bool is_grantee_ = false;
  std::string writer_;
  Batches batches_;
  size_t bytes_ = 0;
};

Result<std::unique_ptr<stream::ExternalSink>> MakeTableSink(const stream::OutputSpec& spec, const std::string& stream) {
  TUSK_ASSIGN(LoadedTable table, LoadedTableOf(spec));
  TUSK_ASSIGN(auto warehouse, warehouse::Warehouse::Open(spec.files, spec.options.at("warehouse"), ""));
  return std::unique_ptr<stream::ExternalSink>(std::make_unique<TableSink>(
      spec.options.at("table"), std::move(table), std::move(warehouse), stream, spec.options.at(kGatewayOption)));
}

Status CheckSink(const stream::OutputSpec& spec, std::vector<RowField> fields) {
  const std::string& name = spec.options.at("table");
  TUSK_ASSIGN(const LoadedTable table, LoadedTableOf(spec));
  TUSK_ASSIGN(const auto warehouse, warehouse::Warehouse::Open(spec.files, spec.options.at("warehouse"), ""));
  warehouse::Context context = warehouse->NewContext("");
  Result<warehouse::Target> target = warehouse::OpenLoadedTable(context, table);
  if (LacksFileAccess(target.status())) {
    TUSK_TRY(SinkError(GatewayLoader(spec.options.at(kGatewayOption), warehouse->user()).Check(table), name));
    // Without SELECT, a value that does not fit its column is found when the rows are loaded.
    target = warehouse::OpenTarget(context, table.name);
    if (LacksFileAccess(target.status())) return OkStatus();
  }
  TUSK_TRY(SinkError(target.status(), name));
  if (!table.upsert_key.empty()) std::erase(fields, RowField{warehouse::kChangeTypeColumn, FieldKind::kText});
  return fields.empty() ? OkStatus() : CheckWritable(name, target->snapshot->metadata, fields);
}

stream::OutputSpec CheckedSinkSpec(stream::Environment& env, const std::string& table, const std::vector<std::string>& columns,
                                   const TableSinkOptions& options, const std::vector<RowField>& fields) {
  stream::OutputSpec spec{"table", {{"table", table}, {"warehouse", table_stream_internal::WarehouseOf(env)}}};
  PutNames("column ", columns, &spec);
  PutNames("key ", options.upsert_key, &spec);
  spec.options[kGatewayOption] = table_stream_internal::GatewayOf(env);
  spec.make = MakeTableSink;
  spec.files = env.files();
  if (table_stream_internal::ChecksTableHere(env, table)) env.graph().Refuse(CheckSink(spec, fields));
  return spec;
}

}  // namespace

stream::OutputSpec TableSinkSpec(stream::Environment& env, std::string table, std::vector<std::string> columns,
                                 TableSinkOptions options) {
  return CheckedSinkSpec(env, table, columns, options, {});
}

stream::OutputSpec TypedTableSinkSpec(stream::Environment& env, std::string table, const std::vector<RowField>& fields,
                                      TableSinkOptions options) {
  std::vector<std::string> columns;
  columns.reserve(fields.size());
  for (const RowField& field : fields) columns.push_back(field.name);
  return CheckedSinkSpec(env, table, columns, options, fields);
}

}  // namespace tusk::sql
