// The content of a stream's file `lineage` (docs/developing/formats/streams.md).
//
// Thread: pure functions.
#pragma once

#include <string>

#include "mapreduce/datastream/graph.h"

namespace tusk::stream {

std::string LineageJson(const Graph& graph);

}  // namespace tusk::stream
