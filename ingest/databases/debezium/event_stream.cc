#include "ingest/databases/debezium/event_stream.h"

#include <algorithm>
#include <boost/json.hpp>
#include <utility>

#include "common/base/try.h"

namespace tusk::databases::debezium {
namespace {

using capture::SourceColumn;
using capture::SourceTable;
using capture::Value;

// FNV-1a. The result is stored, so std::hash will not do.
int64_t IdentityHash(std::string_view identity) {
  uint64_t hash = 14695981039346656037U;
  for (const char byte : identity) hash = (hash ^ static_cast<uint8_t>(byte)) * 1099511628211U;
  return static_cast<int64_t>(hash >> 1);
}

bool HoldsAllValuesOf(const std::string& wide, const std::string& narrow) {
  if (wide == narrow || (narrow == "smallint" && wide == "integer")) return true;
  if (wide == "bigint") return narrow == "smallint" || narrow == "integer";
  const auto scale_of = [](const std::string& type) { return type.substr(type.find(',')); };
  const auto is_decimal = [](const std::string& type) { return type.starts_with("numeric(") && type.find(',') != type.npos; };
  return is_decimal(wide) && is_decimal(narrow) && scale_of(wide) == scale_of(narrow) &&
         std::pair(wide.size(), wide) > std::pair(narrow.size(), narrow);
}

// Adds the event's columns to the table, and returns the place of each of them there.
Result<std::vector<size_t>> MergeColumns(const SourceTable& event, SourceTable& table) {
  std::vector<size_t> places, key;
  for (const SourceColumn& column : event.columns) {
    auto known = std::ranges::find(table.columns, column.name, &SourceColumn::name);
    if (known == table.columns.end()) known = table.columns.insert(known, column);
    if (HoldsAllValuesOf(column.type, known->type)) known->type = column.type;
    if (!HoldsAllValuesOf(known->type, column.type)) {
      return InvalidArgument("the type of the column " + column.name + " has changed from " + known->type + " to " + column.type +
                             "; let Debezium take a snapshot into a new topic, and subscribe to that");
    }
    places.push_back(static_cast<size_t>(known - table.columns.begin()));
  }
  for (const size_t column : event.key) key.push_back(places[column]);
  if (table.key.empty()) table.key = key;
  if (table.key == key) return places;
  return InvalidArgument("the key has changed; let Debezium take a snapshot into a new topic, and subscribe to that");
}

std::vector<Value> PlacedRow(const Event& event, const std::vector<size_t>& places, size_t columns) {
  std::vector<Value> row(columns);
  for (size_t i = 0; i < places.size(); ++i) row[places[i]] = {event.values[i].kind, event.values[i].text};
  return row;
}

bool HasPlaceholder(const Event& event) {
  return std::ranges::count(event.values, Value::Kind::kUnchanged, &EventValue::kind) > 0;
}

}  // namespace

Result<EventStream> EventStream::FromPosition(const std::string& position) {
  EventStream stream;
  if (position.empty()) return stream;
  try {
    const boost::json::value state = boost::json::parse(position);
    for (const auto& entry : state.at("partitions").as_object()) {
      const boost::json::array& parts = entry.value().as_array();
      Partition& partition = stream.partitions_[std::string(entry.key())];
      partition.applied = partition.read = {std::string(parts.at(0).as_string()),
                                            {parts.at(1).as_int64(), parts.at(2).as_int64()},
                                            parts.at(3).as_int64(),
                                            parts.at(4).as_bool()};
    }
    for (const auto& entry : state.at("tables").as_array()) {
      SourceTable table{{std::string(entry.at(0).as_string()), std::string(entry.at(1).as_string())}};
      for (const auto& column : entry.at(2).as_array())
        table.columns.push_back({std::string(column.at(0).as_string()), std::string(column.at(1).as_string())});
      for (const auto& column : entry.at(3).as_array()) table.key.push_back(column.to_number<size_t>());
      stream.tables_[table.name] = table;
    }
  } catch (const std::exception& error) {
    return Corruption(std::string("the stored position is not one of Debezium's topics: ") + error.what());
  }
  return stream;
}

std::string EventStream::position() const {
  boost::json::object partitions;
  for (const auto& [name, partition] : partitions_) {
    const Progress& at = partition.applied;
    partitions[name] = boost::json::array{at.offset, at.sequence[0], at.sequence[1], at.hash, at.is_repeating};
  }
  boost::json::array tables;
  for (const auto& [name, table] : tables_) {
    boost::json::array columns;
    for (const SourceColumn& column : table.columns) columns.emplace_back(boost::json::array{column.name, column.type});
    tables.emplace_back(boost::json::array{name.schema, name.name, columns, boost::json::value_from(table.key)});
  }
  return boost::json::serialize(boost::json::object{{"partitions", partitions}, {"tables", tables}});
}

std::map<std::string, std::string> EventStream::offsets() const {
  std::map<std::string, std::string> offsets;
  for (const auto& [name, partition] : partitions_) offsets[name] = partition.applied.offset;
  return offsets;
}

bool EventStream::SkipRepeat(Progress& progress, Event& event) {
  // A snapshot may be of a database that was restored, whose positions begin anew.
  if (!event.sequence || event.operation == 'r') {
    progress = {.offset = progress.offset};
    return false;
  }
  const int64_t hash = IdentityHash(event.identity);
  if (hash == progress.hash) {
    progress.is_repeating = false;
    return true;
  }
  // Several events can have one sequence, but a deletion is always the first of them.
  const bool is_behind = progress.is_repeating || event.operation == 'd';
  if (*event.sequence < progress.sequence || (is_behind && *event.sequence == progress.sequence)) {
    progress.is_repeating = true;
    return true;
  }
  if (progress.is_repeating)
    event.problem = "events have come out of order; let Debezium take a snapshot into a new topic, and subscribe to that";
  progress = {progress.offset, *event.sequence, hash, false};
  return false;
}

Status EventStream::Add(const std::string& name, Event event, std::string offset, bool is_ordered, capture::ChangeSink& sink) {
  Partition& partition = partitions_[name];
  Progress next = partition.read;
  next.offset = std::move(offset);
  if (SkipRepeat(next, event)) {
    partition.read = next;
    if (!partition.deletion) partition.applied = next;
    return OkStatus();
  }
  if (event.operation == 't' && !is_ordered)
    event.problem = "the table was truncated, which has no order among several partitions; use topics with one partition";
  const std::optional<Event> deletion = std::exchange(partition.deletion, std::nullopt);
  const bool changes_key = deletion && event.operation == 'c' && event.sequence == deletion->sequence &&
                           event.table == deletion->table && HasPlaceholder(event);
  if (deletion && !changes_key) TUSK_TRY(Apply(*deletion, nullptr, sink));
  partition.applied = std::exchange(partition.read, next);
  if (event.operation == 'd' && event.sequence) {
    partition.deletion = std::move(event);
    return OkStatus();
  }
  partition.applied = next;
  return Apply(event, changes_key ? &*deletion : nullptr, sink);
}

void EventStream::Advance(const std::string& name, std::string offset) {
  Partition& partition = partitions_[name];
  partition.read.offset = std::move(offset);
  if (!partition.deletion) partition.applied = partition.read;
}

bool EventStream::HasWaitingDeletion(const std::string& name) const {
  const auto partition = partitions_.find(name);
  return partition != partitions_.end() && partition->second.deletion;
}

Status EventStream::ApplyWaitingDeletion(const std::string& name, capture::ChangeSink& sink) {
  Partition& partition = partitions_[name];
  const std::optional<Event> deletion = std::exchange(partition.deletion, std::nullopt);
  partition.applied = partition.read;
  return deletion ? Apply(*deletion, nullptr, sink) : OkStatus();
}

Status EventStream::Apply(const Event& event, const Event* old_key, capture::ChangeSink& sink) {
  const capture::TableName& name = event.table.name;
  const auto stop = [&](std::string reason) {
    sink.Fail(name, std::move(reason));
    return OkStatus();
  };
  if (!event.problem.empty()) return stop(event.problem);
  if (event.operation == 't') return tables_.contains(name) ? sink.Truncate(name) : OkStatus();
  const bool has_placeholder = HasPlaceholder(event);
  if (has_placeholder && event.operation != 'u' && old_key == nullptr) {
    return stop(
        "a row with a changed key has Debezium's placeholder for a value, and its old key is unknown; give the table REPLICA "
        "IDENTITY FULL, and let Debezium take a snapshot into a new topic");
  }
  SourceTable& known = tables_[name];
  SourceTable table = known;
  table.name = name;
  const auto places = MergeColumns(event.table, table);
  if (!places.ok()) return stop(places.status().message());
  if (table != known) {
    TUSK_TRY(sink.Define(table));
    known = table;
  }
  const std::vector<Value> row = PlacedRow(event, *places, table.columns.size());
  if (event.operation == 'd') return sink.DeleteIfExists(table, row);
  if (!has_placeholder) return sink.Upsert(table, row);
  if (old_key == nullptr) return sink.Update(table, {}, row);
  // The new key exists already if a snapshot and the events after it were sent again.
  TUSK_TRY(sink.DeleteIfExists(table, row));
  return sink.Update(table, PlacedRow(*old_key, *places, row.size()), row);
}

}  // namespace tusk::databases::debezium
