// The records of a split of a SequenceFile in memory, whose bytes arrive in pieces. Thread: pure functions.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/seqfile/sequence_parser.h"

namespace tusk::seqfile {

using Records = std::vector<std::pair<std::string, std::string>>;

// Those before the first error, and that error.
struct ReadRecords {
  Records records;
  Status status;
};

inline ReadRecords ReadSplit(std::string_view file, size_t piece, uint64_t begin = 0, uint64_t end = UINT64_MAX,
                             size_t max_part_bytes = 1 << 20) {
  SequenceParser parser(max_part_bytes);
  ReadRecords result;
  uint64_t at = 0;
  const auto feed = [&] {
    const std::string_view bytes = file.substr(std::min<uint64_t>(at, file.size()), piece);
    if (bytes.empty()) parser.End();
    parser.Append(std::as_bytes(std::span(bytes)));
    at += bytes.size();
  };
  for (;;) {
    const auto known = parser.ReadHead();
    result.status = known.status();
    if (!known.ok()) return result;
    if (*known) break;
    feed();
  }
  parser.Restrict(begin, end);
  if (begin > 0) at = begin;
  for (;;) {
    const auto found = parser.Next();
    result.status = found.status();
    if (!found.ok() || (!*found && parser.done())) return result;
    if (*found) {
      result.records.emplace_back(parser.key(), parser.value());
    } else {
      feed();
    }
  }
}

}  // namespace tusk::seqfile
