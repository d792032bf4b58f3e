// The bytes of a data directory's journal (docs/formats/block-files.md).
//
// Thread: pure functions. Owner: a decoded record points into the journal's bytes.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs::datanode {

inline constexpr size_t kJournalHeaderBytes = 4096;

struct JournalRecord {
  BlockId block;
  Generation generation;
  uint64_t offset = 0;
  std::string_view data;
  // One for each chunk that `data` touches, from the chunk's first byte on.
  std::string_view crcs;
};

// A record counts only under the salt that it was written with, so a new salt empties the journal.
std::string EncodeJournalHeader(uint64_t salt);
void AppendJournalRecord(const JournalRecord& record, uint64_t salt, std::string* out);
// Returns the records up to the first one that is incomplete or has another salt. Errors: kCorruption for a bad header.
Result<std::vector<JournalRecord>> DecodeJournal(std::string_view bytes);

}  // namespace tusk::dfs::datanode
