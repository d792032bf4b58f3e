#include "tablets/hbase/rpc/query.h"

#include "common/base/try.h"
#include "tablets/hbase/rpc/exceptions.h"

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
  DecodedFilter decoded;
  if (read.has_filter()) {
    TUSK_ASSIGN(decoded, DecodeFilter(read.filter(), reversed));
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
  const auto times = [](const pb::TimeRange& range) { return TimeRange{range.from(), range.to()}; };
  TUSK_ASSIGN(Selection selection,
              Selection::Make(table, {columns.begin(), columns.end()}, times(read.time_range()), read.max_versions()));
  for (const pb::FamilyTimeRange& own : read.family_time_ranges()) selection.times_of_families[own.family()] = times(own.range());
  selection.family_offset = read.store_offset();
  if (read.store_limit() >= 0) selection.family_limit = read.store_limit();
  Query query(std::move(selection), std::move(decoded));
  if (read.has_filter()) query.encoded_filter_ = read.filter();
  query.reversed_ = reversed;
  query.bypasses_cache_ = !read.cache_blocks();
  return query;
}

Result<Query> Query::Of(const Table& table, const pb::Get& get) {
  // On this exception, asynchbase turns to reversed scans of hbase:meta.
  if (get.closest_row_before()) return NotSupported("getRowOrBefore").WithContext("UnknownProtocolException");
  return Make(table, get, false);
}

Result<Query> Query::Of(const Table& table, const pb::Scan& scan) { return Make(table, scan, scan.reversed()); }

std::vector<KeyRange> Query::RowsWithin(const KeyRange& bounds) const {
  std::vector<KeyRange> parts;
  for (const KeyRange& rows : rows_) {
    if (KeyRange part = rows.Intersect(bounds); !part.empty()) parts.push_back(std::move(part));
  }
  return parts;
}

void Query::Ask(wire::ReadRequest* read) const {
  *read->mutable_filter() = matcher_.selection().VersionFilter(encoded_filter_.has_value());
  *read->mutable_columns() = matcher_.selection().Columns();
  read->set_bypasses_cache(bypasses_cache_);
}

Status Query::Restart() {
  DecodedFilter decoded;
  if (encoded_filter_) {
    TUSK_ASSIGN(decoded, DecodeFilter(*encoded_filter_, reversed_));
  }
  matcher_.Restart(std::move(decoded.filter));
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
