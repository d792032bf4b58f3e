// Turns the events of Kafka's partitions into changes, and keeps the state that has to be committed with them.
//
// Repeats: after a crash, Debezium sends its last events again, in order. Applying them again ends in the same rows, unless they
// have the placeholder, which only PostgreSQL's have. Those are therefore skipped while their sequence is below the last new
// event's. That event must then come again too, or else they were not repeats, and the table stops.
// Changed keys: they arrive as a deletion and an insertion, which may have the placeholder. So a deletion waits for the next event.
// Columns: none is ever dropped, because another partition may still have events from before it was added.
// Thread: one.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "ingest/databases/debezium/event.h"

namespace tusk::databases::debezium {

class EventStream {
 public:
  // An empty text is the beginning.
  static Result<EventStream> FromPosition(const std::string& position);
  // It does not include a deletion that waits.
  std::string position() const;
  // Returns Kafka's position of each partition that has one.
  std::map<std::string, std::string> offsets() const;

  // `offset` is the partition's position after the event. `is_ordered` says that the topic has no other partition.
  Status Add(const std::string& partition, Event event, std::string offset, bool is_ordered, capture::ChangeSink& sink);
  // Passes over what is not an event.
  void Advance(const std::string& partition, std::string offset);

  bool HasWaitingDeletion(const std::string& partition) const;
  Status ApplyWaitingDeletion(const std::string& partition, capture::ChangeSink& sink);

 private:
  struct Progress {
    std::string offset{};
    // These are of the last new event. The hash is that of its identity.
    std::array<int64_t, 2> sequence{};
    int64_t hash = 0;
    bool is_repeating = false;
  };
  struct Partition {
    Progress applied{}, read{};
    std::optional<Event> deletion{};
  };

  static bool SkipRepeat(Progress& progress, Event& event);
  Status Apply(const Event& event, const Event* old_key, capture::ChangeSink& sink);

  std::map<std::string, Partition> partitions_;
  std::map<capture::TableName, capture::SourceTable> tables_;
};

}  // namespace tusk::databases::debezium
