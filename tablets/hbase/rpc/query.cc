#include "tablets/hbase/rpc/query.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/hbase/milliseconds.h"
#include "tablets/hbase/rpc/exceptions.h"
#include "tablets/hbase/rpc/schema_attributes.h"

namespace tusk::tablets::hbase {

Status CheckAttributes(const Repeated<pb::Pair>& attributes) {
  for (const pb::Pair& attribute : attributes) {
    const std::string& name = attribute.name();
    if (name == "_raw_" && attribute.value() != std::string(1, '\0')) return NotSupported("a raw scan");
    if (name == "_ttl") return NotSupported("a TTL of single cells");
    if (name == "VISIBILITY" || name == "acl") return NotSupported("a visibility label or an ACL of single cells");
  }
  return OkStatus();
}

template <class Read>
Result<Query> Query::Make(const Table& table, const Read& read, bool reversed) {
  TUSK_TRY(CheckAttributes(read.attributes()));
  if (read.query_metrics()) return NotSupported("setQueryMetricsEnabled");
  if (read.max_versions() < 1) return InvalidArgument("the read asks for no version; ask for at least one");
  Query query;
  query.versions_ = static_cast<size_t>(read.max_versions());
  query.family_offset_ = read.store_offset();
  query.family_limit_ = read.store_limit();
  query.times_ = read.time_range();
  for (const pb::FamilyTimeRange& own : read.family_time_ranges()) query.times_of_families_[own.family()] = own.range();
  if (read.has_filter()) {
    TUSK_ASSIGN(query.decoded_, DecodeFilter(read.filter(), reversed));
  } else if (!query.times_of_families_.empty()) {
    // It passes every cell, and has the versions counted after the time ranges.
    query.decoded_.filter = std::make_unique<Filter>();
  }
  std::vector<std::string> columns;
  std::set<std::string_view> whole_families;
  for (const pb::Column& column : read.columns()) {
    TUSK_TRY(table.GetFamily(column.family()).status().WithContext("NoSuchColumnFamilyException"));
    if (column.qualifiers().empty()) whole_families.insert(column.family());
    for (const std::string& qualifier : column.qualifiers()) columns.push_back(column.family() + ":" + qualifier);
  }
  if (whole_families.size() < table.record().families().size() || !columns.empty())
    columns.insert(columns.end(), whole_families.begin(), whole_families.end());
  TUSK_ASSIGN(query.selection_, Selection::Make(table, {columns.begin(), columns.end()},
                                                query.times_of_families_.empty() ? query.times_.to() : kLatestMillis,
                                                query.has_filter() ? Selection::kAllVersions : read.max_versions()));
  // A scan's metrics count the rows without such a qualifier too.
  if (query.has_filter() && AttributeOr(read.attributes(), "scan.attributes.metrics.enable", "").empty())
    query.selection_.NarrowTo(table, query.decoded_.filter->Qualifiers());
  query.bypasses_cache_ = !read.cache_blocks();
  return query;
}

Result<Query> Query::Of(const Table& table, const pb::Get& get) {
  if (get.closest_row_before()) return NotSupported("getRowOrBefore");
  return Make(table, get, false);
}

Result<Query> Query::Of(const Table& table, const pb::Scan& scan) { return Make(table, scan, scan.reversed()); }

std::vector<KeyRange> Query::RowsWithin(const KeyRange& bounds) const {
  std::vector<KeyRange> parts;
  for (const KeyRange& rows : decoded_.rows) {
    if (KeyRange part = rows.Intersect(bounds); !part.empty()) parts.push_back(std::move(part));
  }
  return parts;
}

void Query::KeepPageOfEachFamily(RowView* row) const {
  std::string_view family;
  int64_t position = 0;
  std::erase_if(row->cells, [&](const Cell& cell) {
    position = std::exchange(family, cell.family) == cell.family ? position + 1 : 0;
    return position < family_offset_ || (family_limit_ >= 0 && position >= family_offset_ + family_limit_);
  });
}

Status Query::Apply(RowView* row) {
  selection_.RemoveOtherColumns(row);
  if (times_.from() > 0 || !times_of_families_.empty()) {
    std::erase_if(row->cells, [this](const Cell& cell) {
      const auto own = times_of_families_.find(cell.family);
      const pb::TimeRange& range = own == times_of_families_.end() ? times_ : own->second;
      return ToMillis(cell.timestamp) < range.from() || ToMillis(cell.timestamp) >= range.to();
    });
  }
  if (has_filter()) {
    made_.clear();
    ApplyFilter(*decoded_.filter, row, &made_, versions_);
    if (decoded_.filter->failure != nullptr && !decoded_.filter->failure->ok()) return *decoded_.filter->failure;
  }
  if (family_offset_ > 0 || family_limit_ >= 0) KeepPageOfEachFamily(row);
  return OkStatus();
}

// Clients that predate the flag read one row by giving it as both ends.
bool IncludesStopRow(const pb::Scan& scan) {
  return scan.has_include_stop_row() ? scan.include_stop_row() : scan.start_row() == scan.stop_row();
}

KeyRange BoundsOf(const pb::Scan& scan) {
  const auto bound = [](const std::string& row, bool is_after_row) { return is_after_row && !row.empty() ? row + '\0' : row; };
  if (scan.reversed()) return {bound(scan.stop_row(), !IncludesStopRow(scan)), bound(scan.start_row(), scan.include_start_row())};
  return {bound(scan.start_row(), !scan.include_start_row()), bound(scan.stop_row(), IncludesStopRow(scan))};
}

}  // namespace tusk::tablets::hbase
