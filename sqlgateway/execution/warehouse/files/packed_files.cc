#include "sqlgateway/execution/warehouse/files/packed_files.h"

#include <algorithm>
#include <stdexcept>

#include "common/base/try.h"
#include "common/base/units.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/rows/upsert.h"
#include "sqlgateway/storage/rowlog/packed_row.h"
#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql::warehouse {
namespace {

// The engine holds a whole group of rows before it writes it, and a value takes 16 bytes there that may take one in the log. Rows that it has no room for
// could never be read; so each of its statements gets a portion.
class RowBatches {
 public:
  RowBatches(const tables::Metadata& table, const NextPackedRows& next)
      : next_(next), row_weight_(kValueBytes * table.fields.size()) {
    const auto has_list = [](const tables::Field& field) { return field.type.starts_with('{'); };
    byte_weight_ = std::ranges::any_of(table.fields, has_list) ? kValueBytes / 2 : 1;
  }

  // False: there are no more rows.
  Result<bool> Begin() {
    weight_ = 0;
    TUSK_TRY(Fill());
    return !rest_.empty();
  }
  Result<std::string_view> Next() {
    if (weight_ >= kPortionBytes) return std::string_view();
    TUSK_TRY(Fill());
    const std::string_view all = rest_;
    while (weight_ < kPortionBytes && !rest_.empty()) {
      const auto entry = rowlog::TakeEntry(&rest_);
      if (!entry) return Corruption("a row in the table's _row_log is cut off");
      weight_ += row_weight_ + byte_weight_ * entry->row.size();
    }
    return all.substr(0, all.size() - rest_.size());
  }

 private:
  static constexpr size_t kValueBytes = 16, kPortionBytes = 128 * kMiB;

  Status Fill() {
    if (!rest_.empty() || ended_) return OkStatus();
    TUSK_ASSIGN(rest_, next_());
    ended_ = rest_.empty();
    return OkStatus();
  }

  const NextPackedRows& next_;
  const size_t row_weight_;
  size_t byte_weight_ = 1, weight_ = 0;
  std::string_view rest_;
  bool ended_ = false;
};

Target UncheckedTarget(Context& context, const std::string& folder, const tables::Snapshot& table) {
  // What has been acknowledged stays, even if a check that asks the clock thinks otherwise by now.
  auto unchecked = std::make_shared<tables::Snapshot>();
  unchecked->protocol = table.protocol;
  unchecked->metadata = table.metadata;
  std::erase_if(unchecked->metadata.configuration,
                [](const auto& setting) { return setting.first.starts_with(tables::kConstraintPrefix); });
  const size_t slash = folder.rfind('/'), schema = folder.rfind('/', slash - 1) + 1;
  const Target target{{folder.substr(schema, slash - schema), folder.substr(slash + 1), 1, context.user, 0755, folder},
                      unchecked};
  return context.catalog.FolderOf(target.relation.schema, target.relation.name) == folder ? WithSequences(target) : target;
}

// Calls `run` with an expression for each column, while tusk_packed_rows() returns the next portion.
Status WithPortion(Context& context, const Target& target, RowBatches& portions,
                   const std::function<Status(std::vector<std::string> values)>& run) {
  engine::PackedRows rows;
  std::vector<std::string> values;
  for (const tables::Field& field : target.snapshot->metadata.fields) {
    values.push_back(PackedValue(field, values.size()));
    rows.types.push_back(PackedType(field));
  }
  Status read;
  rows.next = [&] {
    const Result<std::string_view> more = portions.Next();
    if (read = more.status(); !read.ok()) throw std::runtime_error(read.message());
    return *more;
  };
  context.engine.UseRows(std::move(rows));
  const Status done = run(std::move(values));
  context.engine.UseRows({});
  return read.ok() ? done : read;
}

}  // namespace

Result<Written> WritePackedRows(Context& context, const std::string& folder, const tables::SnapshotPtr& table,
                                const NextPackedRows& next) {
  Written all;
  for (RowBatches portions(table->metadata, next);;) {
    TUSK_ASSIGN(const bool more, portions.Begin());
    if (!more) return all;
    TUSK_TRY(CheckExpressions(context.engine, table->metadata));
    const Target target = UncheckedTarget(context, folder, *table);
    const auto write = [&](const std::vector<std::string>& values) -> Status {
      const std::string select = "SELECT " + FittedColumns(target, values) + " FROM tusk_packed_rows()";
      TUSK_ASSIGN(Written written, WriteRows(context, target, select, kLoadOptions));
      all.rows += written.rows;
      std::ranges::move(written.files, std::back_inserter(all.files));
      return OkStatus();
    };
    TUSK_TRY(WithPortion(context, target, portions, write));
  }
}

Status UpsertPackedRows(Context& context, const std::string& folder, const tables::SnapshotPtr& table,
                        const NextPackedRows& next) {
  const std::vector<std::string> key = tables::UpsertKeyOf(table->metadata);
  TUSK_TRY(CheckExpressions(context.engine, table->metadata));
  Target target = UncheckedTarget(context, folder, *table);
  context.transaction.Change(target.relation.schema, target.relation.name, folder, table).operation = "STREAMING UPDATE";
  for (RowBatches portions(table->metadata, next);;) {
    TUSK_ASSIGN(const bool more, portions.Begin());
    if (!more) return OkStatus();
    TUSK_ASSIGN(const tables::SnapshotPtr changed, context.transaction.See(folder, table));
    auto unchecked = std::make_shared<tables::Snapshot>(*changed);
    unchecked->metadata = target.snapshot->metadata;
    target.snapshot = std::move(unchecked);
    const auto upsert = [&](std::vector<std::string> values) {
      values.insert(values.end(), {"n", "['i', 'u', 'd'][change + 1]"});
      return UpsertRows(context, target, "SELECT " + FittedColumns(ShapeOfUpserts(target), values) + " FROM tusk_packed_rows()",
                        key);
    };
    TUSK_TRY(WithPortion(context, target, portions, upsert));
  }
}

std::string PackedType(const tables::Field& field) { return KeepsScale(field) ? LosslessType(field) : field.type; }

std::string PackedValue(const tables::Field& field, size_t column) {
  const std::string value = "v" + std::to_string(column), given = FieldProperty(field, field_property::kDefault);
  if (given.empty()) return value;
  const std::string shown = ShownType(field), type = LosslessType(field);
  return "CASE WHEN d" + std::to_string(column) + " THEN CAST(CAST((" + given + ") AS " + (shown.empty() ? type : shown) +
         ") AS " + type + ") ELSE " + value + " END";
}

Status CheckExpressions(engine::Engine& engine, const tables::Metadata& table) {
  std::vector<std::string> expressions;
  for (const tables::Constraint& constraint : tables::Constraints(table)) expressions.push_back(constraint.sql);
  for (const tables::Field& field : table.fields) {
    if (const std::string value = FieldProperty(field, field_property::kDefault); !value.empty()) expressions.push_back(value);
    if (const std::string type = ShownType(field); !type.empty()) TUSK_TRY(engine.Facts(type).status());
  }
  for (const std::string& expression : expressions) {
    if (!engine.IsPlainExpression(expression))
      return FailedPrecondition("cannot ingest rows into a table with the default or check " + expression +
                                ", which has a query; drop it");
  }
  return OkStatus();
}

}  // namespace tusk::sql::warehouse
