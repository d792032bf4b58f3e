// Finds the TaskTrackers whose machine the NameNode has in maintenance or decommissioning.
//
// Thread: pure functions.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace tusk::mr::jobtracker {

struct DataNodeState {
  std::string name, host;
  bool is_in_service = true;
};

// It refers to the states that it was made from.
class DataNodeIndex {
 public:
  explicit DataNodeIndex(std::span<const DataNodeState> nodes) {
    for (const DataNodeState& node : nodes) {
      by_name_[node.name] |= node.is_in_service;
      by_host_[node.host] |= node.is_in_service;
    }
  }

  // A TaskTracker belongs to the DataNode of its name, or else to those of its host. The result is empty if there is none.
  std::optional<bool> IsInService(std::string_view name, std::string_view host) const {
    if (const auto named = by_name_.find(name); named != by_name_.end()) return named->second;
    if (const auto beside = by_host_.find(host); beside != by_host_.end()) return beside->second;
    return std::nullopt;
  }

 private:
  std::map<std::string_view, bool> by_name_, by_host_;
};

}  // namespace tusk::mr::jobtracker
