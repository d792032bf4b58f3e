#include "ingest/databases/writing/table_writer.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_quoting.h"
#include "ingest/databases/writing/sink.h"

namespace tusk::databases {
namespace {

std::optional<size_t> PositionOf(const std::vector<TargetColumn>& columns, const std::string& name) {
  auto found = std::ranges::find(columns, name, &TargetColumn::name);
  if (found == columns.end())
    found = std::ranges::find_if(columns, [&](const TargetColumn& column) { return text::EqualsIgnoreCase(column.name, name); });
  if (found == columns.end()) return std::nullopt;
  return static_cast<size_t>(found - columns.begin());
}

Status ChooseColumns(const std::vector<TargetColumn>& all, const std::vector<std::string>& names, WritePlan& plan) {
  for (const TargetColumn& column : all)
    if (names.empty() && !column.is_implicit) plan.columns.push_back(column);
  for (const std::string& name : names) {
    const auto position = PositionOf(all, name);
    if (!position) return InvalidArgument("the table " + plan.table + " has no column " + text::QuoteSqlName(name));
    if (std::ranges::count(plan.columns, all[*position].name, &TargetColumn::name) > 0)
      return InvalidArgument("the column " + text::QuoteSqlName(name) + " is named twice");
    plan.columns.push_back(all[*position]);
  }
  for (const TargetColumn& column : plan.columns) {
    if (column.refusal.empty()) continue;
    return InvalidArgument("cannot write column " + text::QuoteSqlName(column.name) + " of type " + column.type + ", because " +
                           column.refusal + "; leave it out, or write to a text column");
  }
  return plan.columns.empty() ? InvalidArgument("the table " + plan.table + " has no column to write") : OkStatus();
}

Status ChooseKey(const std::vector<std::string>& names, WritePlan& plan) {
  if (names.empty() != (plan.mode == WriteMode::kInsert)) return InvalidArgument("updates need a key, and inserts take none");
  for (const std::string& name : names) {
    const auto position = PositionOf(plan.columns, name);
    if (!position) return InvalidArgument("the key " + text::QuoteSqlName(name) + " is not among the columns that are written");
    plan.key.push_back(*position);
    // NULL matches no row, so each upsert would add it again.
    plan.columns[*position].is_nullable = false;
  }
  for (size_t i = 0; i < plan.columns.size(); ++i)
    if (std::ranges::count(plan.key, i) == 0) plan.others.push_back(i);
  if (plan.mode != WriteMode::kUpdate || !plan.others.empty()) return OkStatus();
  return InvalidArgument("all columns belong to the key, so there is nothing to update");
}

class CheckingWriter final : public TableWriter {
 public:
  CheckingWriter(std::unique_ptr<Sink> sink, WritePlan plan)
      : sink_(std::move(sink)), plan_(std::move(plan)), values_(plan_.columns.size()), scratch_(plan_.columns.size()) {}

  const std::vector<TargetColumn>& columns() const override { return plan_.columns; }

  Status Write(Row row) override {
    TUSK_TRY(Leave(State::kWriting));
    if (row.size() != values_.size())
      return InvalidArgument("the row has " + std::to_string(row.size()) + " values for " + std::to_string(values_.size()) +
                             " columns");
    for (size_t i = 0; i < row.size(); ++i) {
      const TargetColumn& column = plan_.columns[i];
      values_[i].reset();
      if (const Field& value = row[i]) {
        TUSK_ASSIGN(values_[i], ExactValue(column, *value, scratch_[i]));
      } else if (!column.is_nullable) {
        return InvalidArgument("column " + text::QuoteSqlName(column.name) +
                               " is NULL, but it is NOT NULL or belongs to the key");
      }
    }
    TUSK_TRY(sink_->Add(plan_, values_));
    ++rows_;
    state_ = State::kWriting;
    return OkStatus();
  }

  Result<WriteCounts> Finish() override {
    TUSK_TRY(Leave(State::kWriting));
    TUSK_ASSIGN(const WriteCounts counts, sink_->Finish(plan_, rows_));
    state_ = State::kFinished;
    return counts;
  }

  Status Commit() override {
    TUSK_TRY(Leave(State::kFinished));
    return sink_->connection().Commit();
  }

 private:
  enum class State : uint8_t { kWriting, kFinished, kEnded };

  // The writer counts as ended until the caller has succeeded and sets the next state.
  Status Leave(State expected) {
    if (std::exchange(state_, State::kEnded) == expected) return OkStatus();
    return FailedPrecondition("an earlier write to " + plan_.table + " has failed, or the calls are out of order");
  }

  const std::unique_ptr<Sink> sink_;
  const WritePlan plan_;
  std::vector<Field> values_;
  std::vector<std::string> scratch_;
  uint64_t rows_ = 0;
  State state_ = State::kWriting;
};

}  // namespace

Result<std::unique_ptr<TableWriter>> OpenTableWriter(const Address& address, const WriteTarget& target) {
  TUSK_ASSIGN(std::unique_ptr<Sink> sink, address.driver == Driver::kPostgres ? OpenPostgresSink(address)
                                          : address.driver == Driver::kMysql  ? OpenMysqlSink(address)
                                                                              : OpenOdbcSink(address));
  const TableName table{target.schema, target.table};
  WritePlan plan{.table = sink->connection().Table(table), .mode = target.mode};
  TUSK_ASSIGN(const auto all, sink->Describe(table));
  TUSK_TRY(ChooseColumns(all, target.columns, plan));
  TUSK_TRY(ChooseKey(target.key, plan));
  for (const TargetColumn& column : plan.columns)
    plan.list += (plan.list.empty() ? "" : ", ") + sink->connection().Name(column.name);
  TUSK_TRY(sink->Start(plan));
  return std::unique_ptr<TableWriter>(std::make_unique<CheckingWriter>(std::move(sink), std::move(plan)));
}

}  // namespace tusk::databases
