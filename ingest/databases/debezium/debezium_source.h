// The source of a subscription that reads Debezium's events from topics of Kafka. It learns of tables from their events.
//
// Thread: one.
#pragma once

#include <memory>

#include "ingest/databases/capture/change_source.h"
#include "ingest/databases/capture/source_options.h"

namespace tusk::databases::debezium {

Result<std::unique_ptr<capture::ChangeSource>> OpenDebeziumSource(const capture::SourceOptions& options);

}  // namespace tusk::databases::debezium
