// A local file or the standard input as UTF-8, whatever its compression and encoding. Thread: one.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "common/base/status.h"

namespace tusk::sql::load {

inline constexpr std::string_view kStandardInput = "-";

struct TextPiece {
  std::string_view text;
  uint64_t file_bytes = 0;  // that were read since the piece before
  bool last = false;
  // No encoding was named, and the text has been read as Windows-1252.
  bool has_assumed_latin = false;
};

// Ends with the first failure, also one of `take`; its own begin with the path.
Status ReadLocalText(const std::string& path, const std::string& encoding, const std::function<Status(const TextPiece&)>& take);

// "jsonl" or "csv" if the name says so, else empty.
std::string FormatOfName(std::string_view path);

}  // namespace tusk::sql::load
