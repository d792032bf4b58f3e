// Makes the sources and sinks that the nodes of a plan describe (python/tusk/datastream/connectors).
//
// Errors: a node that cannot be read throws.
// Thread: the task's.
#pragma once

#include <string>

#include <boost/json.hpp>

#include "python/bridge/stage_node.h"

namespace tusk::python {

inline std::string TextAt(const boost::json::value& node, std::string_view name) {
  return boost::json::value_to<std::string>(node.at(name));
}
inline int64_t NumberAt(const boost::json::value& node, std::string_view name) { return node.at(name).to_number<int64_t>(); }

stream::Origin<Record> AddSource(stream::Environment& env, const boost::json::value& node);
void AddSink(stream::Environment& env, const boost::json::value& node, const stream::Origin<Record>& from);

}  // namespace tusk::python
