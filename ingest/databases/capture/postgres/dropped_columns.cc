#include "ingest/databases/capture/postgres/dropped_columns.h"

#include <algorithm>
#include <cstdint>

namespace tusk::databases::capture {
namespace {

std::vector<int64_t> IdsOfKey(const SourceTable& table) {
  std::vector<int64_t> ids;
  ids.reserve(table.key.size());
  for (const size_t column : table.key) ids.push_back(table.columns[column].id);
  return ids;
}

}  // namespace

std::optional<LoggedPlaces> PlaceColumnsOfCopy(const SourceTable& copy, const PublishedTable& now,
                                               const std::vector<pgoutput::RelationColumn>& logged) {
  if (IdsOfKey(copy) != IdsOfKey(now.table)) return std::nullopt;
  const std::vector<SourceColumn>& present = now.table.columns;
  LoggedPlaces places;
  size_t placed = 0;
  bool has_dropped = false;
  for (const SourceColumn& column : copy.columns) {
    const auto sent = std::ranges::find(logged, column.name, &pgoutput::RelationColumn::name);
    const bool is_sent = sent != logged.end();
    const auto kept = std::ranges::find(present, column.id, &SourceColumn::id);
    if (kept != present.end()) {
      if (*kept != column || !is_sent || *sent != now.logged_columns[static_cast<size_t>(kept - present.begin())])
        return std::nullopt;
    } else {
      // Another column may have taken the name. Without a key, all values are needed to find a row.
      if (is_sent ? std::ranges::count(present, column.name, &SourceColumn::name) > 0 : copy.key.empty()) return std::nullopt;
      has_dropped = true;
    }
    places.push_back(is_sent ? std::optional(static_cast<size_t>(sent - logged.begin())) : std::nullopt);
    placed += is_sent ? 1 : 0;
  }
  return has_dropped && placed == logged.size() ? std::optional(std::move(places)) : std::nullopt;
}

std::vector<Value> RowAtPlaces(const std::vector<Value>& row, const LoggedPlaces& places) {
  std::vector<Value> placed;
  if (row.empty()) return placed;
  for (const std::optional<size_t>& place : places) placed.push_back(place && *place < row.size() ? row[*place] : Value{});
  return placed;
}

}  // namespace tusk::databases::capture
