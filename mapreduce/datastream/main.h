// The whole of a program with streams: client, and tasks on the cluster.
//
//   #include "mapreduce/datastream/main.h"
//   void Pipeline(tusk::stream::Environment& env) { ... }
//   int main(int argc, char** argv) { return tusk::stream::Main(argc, argv, Pipeline); }
//
// Positionals and options that `usage` names reach Pipeline by env.arguments().
// Thread: main.
#pragma once

#include "mapreduce/api/main.h"
#include "mapreduce/datastream/connectors/collection.h"
#include "mapreduce/datastream/connectors/folder_source.h"
#include "mapreduce/datastream/connectors/generator.h"
#include "mapreduce/datastream/connectors/kafka.h"
#include "mapreduce/datastream/connectors/postgres.h"
#include "mapreduce/datastream/connectors/sinks.h"
#include "mapreduce/datastream/connectors/socket_source.h"
#include "mapreduce/datastream/python_function.h"
#include "mapreduce/datastream/record_files.h"
#include "mapreduce/datastream/runtime/task.h"
#include "mapreduce/datastream/stream.h"

namespace tusk::stream {

// Without positionals of its own.
inline mr::UsageText StreamUsage(std::string summary) {
  mr::UsageText usage;
  usage.summary = std::move(summary);
  usage.positionals.clear();
  return usage;
}

// For connectors outside this library: the settings that they know, and which arguments the client makes of them for Define.
struct MoreSettings {
  std::span<const config::SettingInfo* const> known{};
  std::function<std::vector<std::pair<std::string, std::string>>(const config::Config& config)> arguments{};
};

int Main(int argc, char** argv, Define define, mr::UsageText usage = StreamUsage("A stream."), const MoreSettings& more = {});

}  // namespace tusk::stream
