// The bytes of a data directory's journal (docs/developing/formats/block-files.md).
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
std::string EncodeJournalHeader(uint64_t salt, uint64_t file_bytes = 0);
void AppendJournalRecord(const JournalRecord& record, uint64_t salt, std::string* out);

struct JournalContents {
  // A gap is a place where a record of this salt begins, but is not valid.
  enum class Loss {
    kNone,
    kTornOrDamaged,  // There is a gap.
    kDamaged,        // A later record proves that a gap had been synced.
    kEverything,     // The header is beyond repair.
  };
  std::vector<JournalRecord> records;
  size_t records_before_last_gap = 0;
  Loss loss = Loss::kNone;
};

// Whether the file is blank, or shorter than its header says.
bool IsJournalCutOff(std::string_view bytes);
// Finds the valid records, also after a gap, and corrects one wrong byte of the header. Errors: kUnimplemented for a newer version.
Result<JournalContents> DecodeJournal(std::string_view bytes);

}  // namespace tusk::dfs::datanode
