#include "mapreduce/datastream/program/lineage.h"

#include <vector>

#include "common/base/json_writer.h"
#include "mapreduce/datastream/checkpoint/operator_names.h"

namespace tusk::stream {
namespace {

struct SinkDataset {
  const char *sink, *option, *kind;
};
// The URL of an HTTP sink may have a password, and is left out.
constexpr SinkDataset kSinkDatasets[] = {{"files", "folder", "path"},
                                         {"table", "table", "table"},
                                         {"kafka", "topic", "topic"},
                                         {"sorted-table", "table", "sorted table"},
                                         {"postgres", "table", "remote table"}};

std::vector<LineageItem> WrittenDatasets(const Graph& graph) {
  std::vector<LineageItem> datasets;
  for (const OutputOf& output : OutputsOf(graph)) {
    for (const SinkDataset& known : kSinkDatasets) {
      const auto name = output.spec.options.find(known.option);
      if (output.spec.kind == known.sink && name != output.spec.options.end()) datasets.push_back({known.kind, name->second});
    }
  }
  return datasets;
}

}  // namespace

std::string LineageJson(const Graph& graph) {
  return JsonObject([&](JsonWriter& json) {
    const auto add = [&](const LineageItem& dataset) { json.Object("kind", dataset.kind, "name", dataset.name); };
    json.Array("reads", graph.reads, add);
    json.Array("writes", WrittenDatasets(graph), add);
  });
}

}  // namespace tusk::stream
