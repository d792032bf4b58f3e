// An external table whose location is kafka://SERVERS/TOPIC. Each record's value is one row. Only continuous views read it.
//
// Errors: SQL errors. Thread: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "common/base/result.h"
#include "sqlgateway/storage/catalog/definition.h"

namespace tusk::sql::warehouse {

struct KafkaTable {
  std::string servers{}, topic{};
  // The options that begin with "kafka.", without that prefix. They are librdkafka's.
  std::map<std::string, std::string> properties{};
  bool starts_at_latest = false, ignores_errors = false;
  // With an id, each Avro value begins with the header of Confluent's schema registry.
  std::optional<uint32_t> avro_schema_id{};
  // The table for a file that holds the values. It has no location.
  catalog::Definition values{};
};

bool IsKafkaTable(const catalog::Definition& definition);
Result<KafkaTable> KafkaTableOf(const catalog::Definition& definition);

// Returns a query of the engine that has the table's columns, and fails when it runs.
Result<std::string> QueryOfKafkaTable(const catalog::Definition& definition);

}  // namespace tusk::sql::warehouse
