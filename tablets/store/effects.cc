#include "tablets/store/effects.h"

#include <glog/logging.h>

#include <algorithm>
#include <map>
#include <utility>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "tablets/model/cell_key.h"
#include "tablets/model/key_range.h"
#include "tablets/model/limits.h"
#include "tablets/model/row_buffer.h"
#include "tablets/model/row_change.h"
#include "tablets/model/row_filter.h"
#include "tablets/model/timestamps.h"
#include "tablets/store/cache_only.h"
#include "tablets/store/nonces.h"
#include "tablets/store/rocksdb_status.h"
#include "tablets/store/row_reader.h"

namespace tusk::tablets {
namespace {

// A record of the log is one string in memory when it is replayed.
constexpr size_t kMaxEffectBytes = 512 << 20;
// A page with such a record still fits into a message that clients accept.
constexpr size_t kMaxChangeRecordBytes = 250 << 20;
// With a writer's name, this is the key of the highest sequence number that the tablet has applied for it.
constexpr std::string_view kWriterPrefix("\0\0w", 3);

std::string EncodeSequence(const wire::WriterSequence& sequence) {
  std::string bytes;
  AppendBigEndian(sequence.batch(), &bytes);
  AppendBigEndian(sequence.index(), &bytes);
  return bytes;
}

std::string EncodeInt64(int64_t number) {
  std::string bytes;
  AppendBigEndian(static_cast<uint64_t>(number), &bytes);
  return bytes;
}

Result<int64_t> DecodeInt64(std::string_view bytes, const std::string& family, const std::string& qualifier) {
  if (bytes.size() == sizeof(int64_t)) return static_cast<int64_t>(BigEndian(bytes));
  return InvalidArgument("cannot increment " + family + ":" + QuoteKey(qualifier) + ": its value has " +
                         std::to_string(bytes.size()) + " bytes, and a counter is a big-endian integer of 8");
}

}  // namespace

Status Effects::CheckEffectBytes(size_t bytes) {
  if (bytes <= kMaxEffectBytes) return OkStatus();
  return InvalidArgument("the request writes or deletes more than 512 MiB of keys and values; divide it, or use DropRowRange");
}

Status Effects::AddAll(const wire::ChangeRequest& request, const RowTest& test, Repeated<wire::ChangeResult>* results) {
  test_ = &test;
  const size_t records = records_.size(), bytes = batch_.GetDataSize();
  batch_.SetSavePoint();
  Status added = AddEach(request, results);
  // A rollback rebuilds the batch's index.
  CHECK((added.ok() || batch_.GetDataSize() == bytes ? batch_.PopSavePoint() : batch_.RollbackToSavePoint()).ok());
  if (added.ok()) return added;
  records_.resize(records);
  record_.Clear();
  results->Clear();
  return added;
}

Status Effects::AddEach(const wire::ChangeRequest& request, Repeated<wire::ChangeResult>* results) {
  if (!request.changes().empty() && request.changes(0).has_sequence()) return AddOnce(request, results);
  for (const wire::RowChange& change : request.changes()) {
    if (wire::ChangeResult* const result = results->Add(); Validate(change, result)) TUSK_TRY(Add(change, result));
  }
  return OkStatus();
}

// An invalid change keeps all others back. If the sequence number went past it, a retry would count it as applied.
Status Effects::AddOnce(const wire::ChangeRequest& request, Repeated<wire::ChangeResult>* results) {
  const std::string key = std::string(kWriterPrefix) + request.changes(0).sequence().writer();
  std::string applied;
  if (const rocksdb::Status found = database_.Get({}, key, &applied); !found.IsNotFound()) TUSK_TRY(ToStatus(found));
  std::vector<std::pair<const wire::RowChange*, wire::ChangeResult*>> due;
  std::string highest;
  bool are_all_valid = true;
  for (const wire::RowChange& change : request.changes()) {
    wire::ChangeResult* const result = results->Add();
    const std::string sequence = EncodeSequence(change.sequence());
    if (sequence <= applied) continue;
    highest = std::max(highest, sequence);
    if (Validate(change, result)) {
      due.emplace_back(&change, result);
    } else {
      are_all_valid = false;
    }
  }
  for (const auto& [change, result] : due) {
    if (are_all_valid) {
      TUSK_TRY(Add(*change, result));
    } else {
      SetFailure(Aborted("another change for this tablet is invalid; send the rest again"), result->mutable_failure());
    }
  }
  return are_all_valid && !due.empty() ? ToStatus(batch_.Put(key, highest)) : OkStatus();
}

bool Effects::Validate(const wire::RowChange& change, wire::ChangeResult* result) const {
  const Status valid = CheckRowChange(change, table_);
  if (!valid.ok()) SetFailure(valid, result->mutable_failure());
  result->set_is_invalid(!valid.ok());
  return valid.ok();
}

Status Effects::Add(const wire::RowChange& change, wire::ChangeResult* result) {
  TUSK_TRY(change.nonce().empty() ? Apply(change, result) : ApplyUnlessRepeated(change, result));
  if (record_.mutations().empty()) return OkStatus();
  record_.set_row_key(change.row_key());
  const size_t bytes = records_.emplace_back(std::exchange(record_, {})).ByteSizeLong();
  if (bytes > kMaxChangeRecordBytes)
    return InvalidArgument("in a table with a change stream, one change has at most 250 MiB; divide it");
  record_bytes_ += bytes;
  return CheckEffectBytes(record_bytes_);
}

// A put must not be hidden by a version that a server has dated earlier, and a conditional put by none at all, or its condition
// would hold again. So a plain put reads its column only while the clock is behind a timestamp that a server has chosen.
Result<int64_t> Effects::ChooseTimestamp(const wire::RowChange& change, const bt::Mutation& mutation) {
  int64_t timestamp = TimestampOf(mutation, table_, now_us_);
  if (!mutation.has_set_cell()) return timestamp;
  const bt::Mutation::SetCell& cell = mutation.set_cell();
  // A client repeats a plain put that its library has dated, so that timestamp must stay.
  const bool is_dated_by_library = mutation.timestamp_origin() == bt::Mutation::CLIENT_AUTO_GENERATED;
  if (cell.timestamp_micros() != kServerTime && !(change.is_conditional() && is_dated_by_library)) return timestamp;
  const int64_t newest_to_follow = change.is_conditional() ? INT64_MAX : std::max(last_server_time_us_, server_time_us_);
  if (timestamp < newest_to_follow) {
    TUSK_ASSIGN(const Family* const family, table_.GetFamily(cell.family_name()));
    const std::string column = ColumnPrefix(change.row_key(), family->name, family->generation, cell.column_qualifier());
    TUSK_ASSIGN(const std::optional<Version> stored, FindVersion(*family, column, newest_to_follow));
    if (stored && stored->timestamp > timestamp) timestamp = NextTimestamp(stored->timestamp, table_);
  }
  server_time_us_ = std::max(server_time_us_, timestamp);
  return timestamp;
}

// A record has the timestamp with which the cell is stored.
void Effects::Record(const bt::Mutation& mutation, int64_t timestamp) {
  if (!keeps_records_ || mutation.has_delete_from_row()) return;
  bt::Mutation& recorded = *record_.add_mutations() = mutation;
  recorded.clear_timestamp_origin();
  if (mutation.has_set_cell()) {
    recorded.mutable_set_cell()->set_timestamp_micros(timestamp);
  } else if (mutation.has_add_to_cell() || mutation.has_merge_to_cell()) {
    bt::Mutation::AddToCell& update =
        mutation.has_add_to_cell() ? *recorded.mutable_add_to_cell() : *recorded.mutable_merge_to_cell();
    update.mutable_timestamp()->set_raw_timestamp_micros(timestamp);
  }
}

Status Effects::ApplyUnlessRepeated(const wire::RowChange& change, wire::ChangeResult* result) {
  const std::string key = NonceKey(change);
  std::string stored;
  if (const rocksdb::Status found = batch_.GetFromBatchAndDB(&database_, {}, key, &stored); !found.IsNotFound()) {
    TUSK_TRY(ToStatus(found));
    return DecodeNonceResult(stored, result) ? OkStatus() : DamagedKey(key);
  }
  TUSK_TRY(Apply(change, result));
  return ToStatus(batch_.Put(key, EncodeNonceResult(*result, now_us_)));
}

Status Effects::Apply(const wire::RowChange& change, wire::ChangeResult* result) {
  bool holds = true;
  if (change.is_conditional()) {
    TUSK_ASSIGN(holds, Matches(change));
    result->set_predicate_matched(holds);
  }
  if (holds && !change.rules().empty()) TUSK_TRY(ApplyRules(change, result->mutable_row()));
  return ApplyMutations(change, holds ? change.mutations() : change.false_mutations());
}

Status Effects::ApplyMutations(const wire::RowChange& change, const Repeated<bt::Mutation>& mutations) {
  for (const bt::Mutation& mutation : mutations) {
    if (mutation.has_delete_versions()) {
      TUSK_ASSIGN(const Repeated<bt::Mutation> deletions, ToColumnDeletions(change.row_key(), mutation.delete_versions()));
      TUSK_TRY(ApplyMutations(change, deletions));
      continue;
    }
    TUSK_ASSIGN(const int64_t timestamp, ChooseTimestamp(change, mutation));
    TUSK_TRY(Mutate(change.row_key(), mutation, timestamp));
    Record(mutation, timestamp);
    TUSK_TRY(CheckEffectBytes(batch_.GetDataSize()));
  }
  return OkStatus();
}

CheckedIterator Effects::SeekCells(const std::string& prefix) {
  rocksdb::ReadOptions options;
  options.prefix_same_as_start = true;
  CheckedIterator cells(database_, options, &batch_);
  cells.Seek(prefix);
  return cells;
}

Result<bool> Effects::Matches(const wire::RowChange& change) {
  TUSK_ASSIGN(RowFilter filter, CompilePredicate(change, table_, SecureRandom64()));
  const RowSource read = [&](CellVisitor& visitor) -> Status {
    const std::string prefix = RowPrefix(change.row_key());
    CheckedIterator cells = SeekCells(prefix);
    if (!cells.Valid() || !cells.key().starts_with(prefix)) return cells.status();
    RowReader reader(table_, now_us_, filter.plan());
    TUSK_TRY(reader.Read(cells, visitor));
    return reader.position().shown_cells > 0 ? visitor.EndRow(change.row_key()).status() : OkStatus();
  };
  if (*test_) return (*test_)(read);
  RowBuffer row;
  TUSK_TRY(read(row));
  RowView* const stored = row.View();
  TUSK_TRY(filter.Apply(stored));
  return !stored->cells.empty();
}

Status Effects::Mutate(const std::string& row, const bt::Mutation& mutation, int64_t timestamp) {
  const auto all = [](int64_t) { return true; };
  if (mutation.has_set_cell()) {
    const bt::Mutation::SetCell& cell = mutation.set_cell();
    TUSK_ASSIGN(const Family* const family, table_.GetFamily(cell.family_name()));
    std::string column = ColumnPrefix(row, family->name, family->generation, cell.column_qualifier());
    return ToStatus(batch_.Put(CellKey(std::move(column), timestamp), cell.value()));
  }
  if (mutation.has_delete_from_family()) {
    TUSK_ASSIGN(const Family* const family, table_.GetFamily(mutation.delete_from_family().family_name()));
    return DeleteCells(FamilyPrefix(row, family->name, family->generation), all);
  }
  if (mutation.has_delete_from_column()) return DeleteVersions(row, mutation.delete_from_column());
  return mutation.has_delete_from_row() ? DeleteCells(RowPrefix(row), all, keeps_records_)
                                        : UpdateAggregate(row, mutation, timestamp);
}

Status Effects::UpdateAggregate(const std::string& row, const bt::Mutation& mutation, int64_t timestamp) {
  const bt::Mutation::AddToCell& update = AggregateUpdateOf(mutation);
  const std::string& qualifier = update.column_qualifier().raw_value();
  TUSK_ASSIGN(const Family* const family, table_.GetFamily(update.family_name()));
  const std::string column = ColumnPrefix(row, family->name, family->generation, qualifier);
  TUSK_ASSIGN(int64_t number, AggregateInput(update));
  TUSK_ASSIGN(const std::optional<Version> stored, FindVersion(*family, column, timestamp));
  if (stored && stored->timestamp == timestamp) {
    TUSK_ASSIGN(const int64_t before, DecodeInt64(stored->value, family->name, qualifier));
    number = Combine(family->aggregate, before, number);
  }
  return ToStatus(batch_.Put(CellKey(column, timestamp), EncodeInt64(number)));
}

Result<std::optional<Effects::Version>> Effects::FindVersion(const Family& family, const std::string& column_prefix,
                                                             int64_t timestamp) {
  CheckedIterator cells = SeekCells(column_prefix);
  for (uint64_t newer_versions = 0; cells.Valid() && cells.key().starts_with(column_prefix); cells.Next(), ++newer_versions) {
    const std::optional<CellKeyParts> cell = SplitCellKey(View(cells.key()));
    if (!cell) return DamagedKey(View(cells.key()));
    if (family.IsGarbage(newer_versions, cell->timestamp, now_us_)) break;
    TUSK_TRY(CacheOnly::Check(cells.value().size() + newer_versions * cells.key().size()));
    if (cell->timestamp <= timestamp) return std::optional(Version{cell->timestamp, cells.value().ToString()});
  }
  TUSK_TRY(cells.status());
  return std::optional<Version>();
}

Result<Effects::Version> Effects::ApplyRule(const wire::RowChange& change, const bt::ReadModifyWriteRule& rule) {
  TUSK_ASSIGN(const Family* const family, table_.GetFamily(rule.family_name()));
  const std::string column = ColumnPrefix(change.row_key(), family->name, family->generation, rule.column_qualifier());
  TUSK_ASSIGN(std::optional<Version> stored, FindVersion(*family, column, INT64_MAX));
  Version version = std::move(stored).value_or(Version{0, rule.has_append_value() ? "" : EncodeInt64(0)});
  // Bigtable overwrites a version that is not older than the change. HBase, whose clients send nonces, keeps it.
  if (!change.nonce().empty() && !family->IsGarbage(1, version.timestamp, now_us_))
    version.timestamp = NextTimestamp(version.timestamp, table_);
  version.timestamp = std::max(version.timestamp, now_us_ - now_us_ % table_.granularity());
  server_time_us_ = std::max(server_time_us_, version.timestamp);
  if (rule.has_append_value()) {
    version.value += rule.append_value();
    if (version.value.size() > kMaxValueBytes) return InvalidArgument("the appended value would be larger than 100 MiB");
  } else {
    TUSK_ASSIGN(const int64_t before, DecodeInt64(version.value, family->name, rule.column_qualifier()));
    version.value = EncodeInt64(Combine(Aggregate::kSum, before, rule.increment_amount()));
  }
  TUSK_TRY(ToStatus(batch_.Put(CellKey(column, version.timestamp), version.value)));
  TUSK_TRY(CheckEffectBytes(batch_.GetDataSize()));
  return version;
}

Status Effects::ApplyRules(const wire::RowChange& change, bt::Row* written) {
  std::map<std::string, std::map<std::string, Version>> families;
  for (const bt::ReadModifyWriteRule& rule : change.rules()) {
    TUSK_ASSIGN(families[rule.family_name()][rule.column_qualifier()], ApplyRule(change, rule));
  }
  written->set_key(change.row_key());
  for (auto& [name, columns] : families) {
    bt::Family& family = *written->add_families();
    family.set_name(name);
    for (auto& [qualifier, version] : columns) {
      bt::Column& column = *family.add_columns();
      column.set_qualifier(qualifier);
      bt::Cell& cell = *column.add_cells();
      cell.set_timestamp_micros(version.timestamp);
      cell.set_value(std::move(version.value));
      if (!keeps_records_) continue;
      bt::Mutation::SetCell& recorded = *record_.add_mutations()->mutable_set_cell();
      recorded.set_family_name(name);
      recorded.set_column_qualifier(qualifier);
      recorded.set_timestamp_micros(cell.timestamp_micros());
      recorded.set_value(cell.value());
    }
  }
  return OkStatus();
}

}  // namespace tusk::tablets
