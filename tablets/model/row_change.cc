#include "tablets/model/row_change.h"

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "tablets/model/limits.h"
#include "tablets/model/row_filter.h"
#include "tablets/model/timestamps.h"

namespace tusk::tablets {
namespace {

Status CheckSize(const char* what, size_t bytes, size_t limit) {
  if (bytes <= limit) return OkStatus();
  return InvalidArgument(std::string(what) + " has " + std::to_string(bytes) + " bytes, and the limit is " +
                         std::to_string(limit));
}

Status CheckColumn(const Table& table, std::string_view name, std::string_view qualifier, bool wants_aggregate) {
  TUSK_ASSIGN(const Family* const family, table.GetFamily(name));
  if (wants_aggregate != (family->aggregate != Aggregate::kNone)) {
    return InvalidArgument(wants_aggregate ? "column family " + family->name + " is no aggregate; write to it with SetCell"
                                           : "column family " + family->name + " is an aggregate; write to it with AddToCell");
  }
  return CheckSize("a column qualifier", qualifier.size(), kMaxQualifierBytes);
}

Status CheckAggregateUpdate(const bt::Mutation& mutation, const Table& table) {
  const bt::Mutation::AddToCell& update = AggregateUpdateOf(mutation);
  TUSK_TRY(CheckColumn(table, update.family_name(), update.column_qualifier().raw_value(), true));
  if (!update.column_qualifier().has_raw_value() || !update.timestamp().has_raw_timestamp_micros()) {
    return InvalidArgument("AddToCell and MergeToCell need a raw_value as qualifier and a raw_timestamp_micros as timestamp");
  }
  TUSK_TRY(AggregateInput(update));
  return CheckTimestamp(TimestampOf(mutation, table, 0), table);
}

Status CheckMutation(const bt::Mutation& mutation, const Table& table) {
  switch (mutation.mutation_case()) {
    case bt::Mutation::kSetCell: {
      const bt::Mutation::SetCell& cell = mutation.set_cell();
      return CheckCell({cell.family_name(), cell.column_qualifier(), TimestampOf(mutation, table, 0), cell.value()}, table);
    }
    case bt::Mutation::kAddToCell:
    case bt::Mutation::kMergeToCell: return CheckAggregateUpdate(mutation, table);
    case bt::Mutation::kDeleteFromColumn:
      TUSK_TRY(table.GetFamily(mutation.delete_from_column().family_name()));
      return CheckTimestampRange(mutation.delete_from_column().time_range(), table);
    case bt::Mutation::kDeleteFromFamily: return table.GetFamily(mutation.delete_from_family().family_name()).status();
    case bt::Mutation::kDeleteVersions:
      TUSK_TRY(table.GetFamily(mutation.delete_versions().family_name()));
      return CheckTimestampRange(mutation.delete_versions().time_range(), table);
    case bt::Mutation::kDeleteFromRow: return OkStatus();
    case bt::Mutation::MUTATION_NOT_SET: break;
  }
  return InvalidArgument("a mutation is empty, or of a kind that this server does not know");
}

}  // namespace

Status CheckRowKey(std::string_view key) {
  if (key.empty()) return InvalidArgument("the row key is empty; row keys have at least one byte");
  return CheckSize("the row key", key.size(), kMaxRowKeyBytes);
}

Status CheckCell(const Cell& cell, const Table& table) {
  TUSK_TRY(CheckColumn(table, cell.family, cell.qualifier, false));
  TUSK_TRY(CheckSize("a value", cell.value.size(), kMaxValueBytes));
  return CheckTimestamp(cell.timestamp, table);
}

Status CheckRowChange(const wire::RowChange& change, const Table& table) {
  TUSK_TRY(CheckRowKey(change.row_key()));
  const int count = std::max({change.mutations_size(), change.false_mutations_size(), change.rules_size()});
  if (count == 0 || (count > kMaxMutations && !change.is_from_hbase())) {
    return InvalidArgument("the change has " + std::to_string(count) + " mutations; give 1 to 100000");
  }
  for (const bt::Mutation& mutation : change.mutations()) TUSK_TRY(CheckMutation(mutation, table));
  for (const bt::Mutation& mutation : change.false_mutations()) TUSK_TRY(CheckMutation(mutation, table));
  for (const bt::ReadModifyWriteRule& rule : change.rules()) {
    if (rule.rule_case() == bt::ReadModifyWriteRule::RULE_NOT_SET) return InvalidArgument("a rule must append or increment");
    TUSK_TRY(CheckColumn(table, rule.family_name(), rule.column_qualifier(), false));
  }
  return change.is_conditional() ? CompilePredicate(change, table, 0).status() : OkStatus();
}

Result<RowFilter> CompilePredicate(const wire::RowChange& change, const Table& table, uint64_t seed) {
  return RowFilter::Compile(change.predicate(), table, seed, change.is_from_hbase() ? kMaxRequestBytes : kMaxFilterBytes);
}

int64_t TimestampOf(const bt::Mutation& mutation, const Table& table, int64_t now_us) {
  const int64_t given = mutation.has_set_cell() ? mutation.set_cell().timestamp_micros()
                                                : AggregateUpdateOf(mutation).timestamp().raw_timestamp_micros();
  if (given == kServerTime && mutation.has_set_cell()) return now_us - now_us % table.granularity();
  const bool is_truncated = mutation.timestamp_origin() == bt::Mutation::CLIENT_AUTO_GENERATED && given > 0;
  return is_truncated ? given - given % table.granularity() : given;
}

const bt::Mutation::AddToCell& AggregateUpdateOf(const bt::Mutation& mutation) {
  return mutation.has_add_to_cell() ? mutation.add_to_cell() : mutation.merge_to_cell();
}

Result<int64_t> AggregateInput(const bt::Mutation::AddToCell& update) {
  if (update.input().has_int_value()) return update.input().int_value();
  const std::string& bytes = update.input().has_raw_value() ? update.input().raw_value() : update.input().bytes_value();
  if (bytes.size() == sizeof(int64_t)) return static_cast<int64_t>(BigEndian(bytes));
  return InvalidArgument("the input for column family " + update.family_name() + " must be an int_value or 8 big-endian bytes");
}

int64_t Combine(Aggregate aggregate, int64_t stored, int64_t input) {
  if (aggregate == Aggregate::kMin) return std::min(stored, input);
  if (aggregate == Aggregate::kMax) return std::max(stored, input);
  return static_cast<int64_t>(static_cast<uint64_t>(stored) + static_cast<uint64_t>(input));
}

}  // namespace tusk::tablets
