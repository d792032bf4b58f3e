// T -> LeaderRecord: the leader whose entries are being applied.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tusk::dfs::namenode {

struct LeaderRecord {
  uint64_t term = 0;    // of the last applied entry: each term begins with an entry that is not an edit
  bool is_new = false;  // no edit has followed the first entry of this term yet
  // No answer is forgotten for its age before this time, because a leader's clock was ahead of its predecessor's.
  int64_t keep_answers_until_ms = 0;
  bool operator==(const LeaderRecord&) const = default;
};

inline constexpr std::string_view kLeaderKey = "T";

std::string Encode(const LeaderRecord& record);
std::optional<LeaderRecord> DecodeLeader(std::string_view bytes);

}  // namespace tusk::dfs::namenode
