// Decodes the messages of the extended protocol. DecodeParse and DecodeBind return nothing for one that is malformed.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/values/protocol/session_state.h"

namespace tusk::sql::worker {

struct ParseRequest {
  std::string name{};
  PreparedStatement statement{};
};
std::optional<ParseRequest> DecodeParse(std::string_view body);

struct BindRequest {
  std::string portal{}, statement{};
  std::vector<int16_t> formats{};
  std::vector<std::optional<std::string>> values{};
  std::vector<int16_t> result_formats{};

  bool IsBinary(size_t parameter) const {
    return formats.size() == 1 ? formats[0] == 1 : parameter < formats.size() && formats[parameter] == 1;
  }
};
std::optional<BindRequest> DecodeBind(std::string_view body);

// The body of Execute or, without its first byte, that of Describe or Close, which has no number of rows.
struct TargetRequest {
  std::string name{};
  int32_t max_rows = 0;
};
TargetRequest DecodeTarget(std::string_view body);

}  // namespace tusk::sql::worker
