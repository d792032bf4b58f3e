// The connection of a view to a Kafka topic.
//
// Errors: those of Kafka. Thread: one.
#pragma once

#include <memory>
#include <string>

#include "mapreduce/datastream/stream_connector.h"
#include "sqlgateway/execution/warehouse/files/kafka_tables.h"
#include "sqlgateway/views/view_position.h"

namespace tusk::sql::views {

struct TopicSource {
  explicit TopicSource(const warehouse::KafkaTable& table);
  TopicSource(const TopicSource&) = delete;

  stream::Graph graph;
  const mr::Context arguments{mr::Context::Task(), {}};
  std::shared_ptr<stream::Source<stream::KafkaRecord>> records;
};

// `definition` is that of the external table, as JSON.
Result<InputPosition> FindLatestOffsets(const std::string& definition);

}  // namespace tusk::sql::views
