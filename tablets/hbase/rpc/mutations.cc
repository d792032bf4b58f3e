#include "tablets/hbase/rpc/mutations.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/hbase/milliseconds.h"
#include "tablets/hbase/rpc/comparators.h"
#include "tablets/hbase/rpc/exceptions.h"
#include "tablets/hbase/rpc/query.h"
#include "tablets/model/timestamps.h"

namespace tusk::tablets::hbase {
namespace {

Status AddPut(const KeyValue& cell, wire::RowChange* change) {
  TUSK_TRY(CheckPutTimestamp(cell.timestamp_ms));
  bt::Mutation::SetCell& put = *change->add_mutations()->mutable_set_cell();
  put.set_family_name(cell.family.data(), cell.family.size());
  put.set_column_qualifier(cell.qualifier.data(), cell.qualifier.size());
  put.set_timestamp_micros(cell.timestamp_ms == kLatestMillis ? kServerTime : cell.timestamp_ms * 1000);
  put.set_value(cell.value.data(), cell.value.size());
  return OkStatus();
}

Status AddDeletion(const KeyValue& cell, wire::RowChange* change) {
  const bool is_of_column = cell.type == KeyValue::kDeleteVersion || cell.type == KeyValue::kDeleteColumn;
  const bool is_of_version = cell.type == KeyValue::kDeleteVersion || cell.type == KeyValue::kDeleteFamilyVersion;
  const bool is_latest = cell.timestamp_ms == kLatestMillis;
  if (!is_of_column && !is_of_version && cell.type != KeyValue::kDeleteFamily) return NotSupported("a cell of this type");
  if (is_latest && cell.type == KeyValue::kDeleteFamilyVersion) return NotSupported("addFamilyVersion without a timestamp");
  TUSK_TRY(is_of_version ? CheckPutTimestamp(cell.timestamp_ms) : CheckNotNegative(cell.timestamp_ms));
  if (is_latest && cell.type == KeyValue::kDeleteFamily) {
    change->add_mutations()->mutable_delete_from_family()->set_family_name(std::string(cell.family));
    return OkStatus();
  }
  bt::Mutation::DeleteVersions& deletion = *change->add_mutations()->mutable_delete_versions();
  deletion.set_family_name(std::string(cell.family));
  if (is_of_column) deletion.set_column_qualifier(std::string(cell.qualifier));
  deletion.set_only_newest(is_of_version && is_latest);
  if (is_of_version && !is_latest) deletion.mutable_time_range()->set_start_timestamp_micros(cell.timestamp_ms * 1000);
  deletion.mutable_time_range()->set_end_timestamp_micros(EndAfter(cell.timestamp_ms));
  return OkStatus();
}

Status AddRowDeletion(const Table& table, int64_t timestamp_ms, wire::RowChange* change) {
  if (timestamp_ms == kLatestMillis) {
    change->add_mutations()->mutable_delete_from_row();
    return OkStatus();
  }
  for (const auto& [name, family] : table.record().families())
    TUSK_TRY(AddDeletion({{}, name, {}, {}, timestamp_ms, KeyValue::kDeleteFamily}, change));
  return OkStatus();
}

Status AddRuleOfCell(const pb::Mutation& mutation, const KeyValue& cell, wire::RowChange* change) {
  if (cell.timestamp_ms != kLatestMillis || mutation.time_range().from() != 0 || mutation.time_range().to() != kLatestMillis)
    return NotSupported("an Increment or Append with a timestamp or a time range");
  const bool appends = MutationType{mutation.type()} == MutationType::kAppend;
  if (!appends && cell.value.size() != sizeof(int64_t)) return InvalidArgument("the amount of an Increment must have 8 bytes");
  bt::ReadModifyWriteRule& rule = *change->add_rules();
  rule.set_family_name(std::string(cell.family));
  rule.set_column_qualifier(std::string(cell.qualifier));
  appends ? rule.set_append_value(std::string(cell.value))
          : rule.set_increment_amount(static_cast<int64_t>(BigEndian(cell.value)));
  return OkStatus();
}

bool ChangesColumnOf(const bt::Mutation& mutation, const bt::ReadModifyWriteRule& rule) {
  const auto is_same = [&](const auto& part, bool is_of_column) {
    return part.family_name() == rule.family_name() && (!is_of_column || part.column_qualifier() == rule.column_qualifier());
  };
  if (mutation.has_set_cell()) return is_same(mutation.set_cell(), true);
  if (mutation.has_delete_versions())
    return is_same(mutation.delete_versions(), mutation.delete_versions().has_column_qualifier());
  return mutation.has_delete_from_row() || mutation.delete_from_family().family_name() == rule.family_name();
}

// Keeps the first cell that matches a condition.
struct FirstMatch final : CellVisitor {
  Result<CellStep> Visit(std::string_view key, const Cell& cell) override {
    TUSK_TRY(row.Add(key, cell));
    return CellStep{Skip::kRow};
  }
  Result<bool> EndRow(std::string_view) override { return false; }

  RowBuffer row;
};

// No value stands for a column that is missing or empty. Unlike in a filter, the given value is the left side of the operator.
Result<bool> HoldsForValue(const pb::Condition& condition, const RowView& row) {
  TUSK_ASSIGN(const std::string_view operation, OperatorOf(condition.operation()));
  TUSK_ASSIGN(const auto comparator, Decode<pb::Comparator>(condition.comparator().value()));
  TUSK_ASSIGN(const auto expected, Decode<pb::Text>(comparator.operand()));
  const std::string_view stored = row.cells.empty() ? "" : row.cells[0].value;
  if (expected.text().empty()) return stored.empty() == (operation != "!=");
  if (row.cells.empty()) return false;
  return Comparison(operation, [stored](std::string_view given) { return given.compare(stored); }).Holds(expected.text());
}

}  // namespace

Status AddMutation(const Table& table, const pb::Mutation& mutation, std::span<const KeyValue> cells, uint64_t nonce_group,
                   wire::RowChange* change) {
  const MutationType type{mutation.type()};
  const bool has_rules = type == MutationType::kAppend || type == MutationType::kIncrement;
  if (type > MutationType::kDelete) return NotSupported("a mutation of this type");
  TUSK_TRY(CheckAttributes(mutation.attributes()));
  const std::string_view row = mutation.has_row() || cells.empty() ? mutation.row() : cells[0].row;
  change->set_is_from_hbase(true);
  if (change->row_key().empty()) change->set_row_key(std::string(row));
  if (row != change->row_key() || std::ranges::any_of(cells, [row](const KeyValue& cell) { return cell.row != row; }))
    return NotSupported("an atomic change of several rows");
  if (type == MutationType::kDelete && cells.empty()) return AddRowDeletion(table, mutation.timestamp(), change);
  for (const KeyValue& cell : cells) {
    TUSK_TRY(table.GetFamily(cell.family).status().WithContext("NoSuchColumnFamilyException"));
    TUSK_TRY(has_rules                     ? AddRuleOfCell(mutation, cell, change)
             : cell.type == KeyValue::kPut ? AddPut(cell, change)
                                           : AddDeletion(cell, change));
  }
  if (has_rules && mutation.nonce() != 0 && change->nonce().empty()) {
    AppendBigEndian(nonce_group, change->mutable_nonce());
    AppendBigEndian(mutation.nonce(), change->mutable_nonce());
  }
  return OkStatus();
}

Status ArrangeAtomicChange(wire::RowChange* change) {
  constexpr int64_t kMaxPairs = 10'000'000;
  auto& mutations = *change->mutable_mutations();
  if (int64_t{mutations.size()} * change->rules_size() > kMaxPairs)
    return InvalidArgument("the RowMutations mix too many increments or appends with other changes; send fewer");
  for (const bt::ReadModifyWriteRule& rule : change->rules()) {
    if (std::ranges::any_of(mutations, [&](const bt::Mutation& mutation) { return ChangesColumnOf(mutation, rule); }))
      return NotSupported("an Increment or Append of a column that the same RowMutations puts or deletes");
  }
  // In HBase, the newest version is the one that was stored before the change.
  std::stable_partition(mutations.pointer_begin(), mutations.pointer_end(),
                        [](const bt::Mutation* mutation) { return mutation->delete_versions().only_newest(); });
  return OkStatus();
}

Status RepeatedColumns::Check(const pb::Mutation& mutation, std::span<const KeyValue> cells) {
  const bool has_rules = MutationType{mutation.type()} <= MutationType::kIncrement;
  for (const KeyValue& cell : cells) {
    if (!has_rules && (cell.type != KeyValue::kDeleteVersion || cell.timestamp_ms != kLatestMillis)) continue;
    const auto [earlier, is_new] = changed_by_.try_emplace({cell.row, cell.family, cell.qualifier}, &mutation);
    if (!is_new && (has_rules || earlier->second != &mutation))
      return NotSupported("a second increment, append or deletion of the newest version of one column in one atomic change");
  }
  return OkStatus();
}

Result<RowTest> AddCondition(const std::shared_ptr<const Table>& table, const pb::Condition& condition, wire::RowChange* change) {
  if (condition.row() != change->row_key()) return InvalidArgument("the row of a condition must be the row that is changed");
  pb::Get get;
  *get.mutable_time_range() = condition.time_range();
  get.set_query_metrics(condition.query_metrics());
  if (condition.has_filter()) {
    *get.mutable_filter() = condition.filter();
  } else {
    get.add_columns()->set_family(condition.family());
    get.mutable_columns(0)->add_qualifiers(condition.qualifier());
  }
  TUSK_TRY(Query::Of(*table, get));
  change->set_is_conditional(true);
  if (!condition.has_filter())
    ColumnName{condition.family(), condition.qualifier()}.CopyTo(change->mutable_predicate()->mutable_column_range_filter());
  return RowTest([table, get, &condition](const RowSource& read) -> Result<bool> {
    TUSK_ASSIGN(Query query, Query::Of(*table, get));
    FirstMatch first;
    query.matcher().SendTo(&first);
    TUSK_TRY(read(query.matcher()));
    if (condition.has_filter()) return first.row.size() > 0;
    return HoldsForValue(condition, *first.row.View());
  });
}

bool WantsResults(const pb::Mutation& mutation) {
  const auto declines = [](const pb::Pair& attribute) {
    return attribute.name() == "_rr_" && attribute.value() == std::string(1, '\0');
  };
  return MutationType{mutation.type()} <= MutationType::kIncrement && std::ranges::none_of(mutation.attributes(), declines);
}

RowView ViewOfRow(const bt::Row& row) {
  RowView view{row.key(), {}};
  for (const bt::Family& family : row.families()) {
    for (const bt::Column& column : family.columns()) {
      for (const bt::Cell& cell : column.cells())
        view.cells.push_back({family.name(), column.qualifier(), cell.timestamp_micros(), cell.value()});
    }
  }
  return view;
}

}  // namespace tusk::tablets::hbase
