// A configuration that may be unknown, as a field of a message or a file. An unknown one has no voters, and takes no bytes.
//
// Thread: pure functions.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "coordination/raft/types.h"

namespace tusk::coordination {

inline std::string EncodeConfigurationField(const raft::Configuration& configuration) {
  if (configuration.voters.empty()) return {};
  const std::vector<std::byte> bytes = raft::Encode(configuration);
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

// Returns nothing if the field is malformed.
inline std::optional<raft::Configuration> DecodeConfigurationField(std::span<const char> field) {
  if (field.empty()) return raft::Configuration();
  return raft::DecodeConfiguration(std::as_bytes(field));
}

}  // namespace tusk::coordination
