// What SET changes in the runtime.
//
// Errors: kInvalidArgument.
// Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/compress/format.h"

namespace tusk::sql::pig {

struct ScriptSettings {
  enum class Mode : uint8_t { kAuto, kInteractive, kBatch };
  Mode mode = Mode::kAuto;
  uint64_t interactive_bytes = 1ull << 30;
  uint64_t memory_bytes = 1ull << 30;
  uint64_t split_bytes = 256ull << 20;
  std::string job_name = "Pig";
  std::string queue{};
  bool compresses = false;
  std::string codec{};

  // Returns false if the name is not one of the runtime's.
  Result<bool> Set(std::string_view name, std::string_view value);
  // Returns the format of the files of a STORE into this directory, or null if they are plain.
  Result<const compress::Format*> CompressionOf(const std::string& path) const;
};

}  // namespace tusk::sql::pig
