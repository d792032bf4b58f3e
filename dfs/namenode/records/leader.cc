#include "dfs/namenode/records/leader.h"

#include <utility>

#include "dfs/namenode/records/key.h"

namespace tusk::dfs::namenode {

std::string Encode(const LeaderRecord& record) {
  ByteWriter out;
  out.Number(record.term);
  out.Number(record.is_new ? 1 : 0);
  out.Signed(record.keep_answers_until_ms);
  return out.Take();
}

std::optional<LeaderRecord> DecodeLeader(std::string_view bytes) {
  ByteReader in(bytes);
  LeaderRecord record;
  record.term = in.Number();
  const uint64_t is_new = in.Number();
  record.is_new = is_new == 1;
  record.keep_answers_until_ms = in.Signed();
  if (is_new > 1) return std::nullopt;
  return IfWhole(in, record);
}

}  // namespace tusk::dfs::namenode
