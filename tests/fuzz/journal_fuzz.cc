// The journal of a data directory. Whatever records it yields must survive being written again.
#include <glog/logging.h>

#include "dfs/datanode/store/journal_format.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  std::string records;
  for (uint64_t n = 1; n <= 3; ++n)
    dfs::datanode::AppendJournalRecord({dfs::BlockId(n), dfs::Generation(n << 40), n * 300, "some bytes", "crcs"}, 7, &records);
  return {records, dfs::datanode::EncodeJournalHeader(7) + records};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace datanode = tusk::dfs::datanode;
  const std::string input(data, data + size);
  for (const std::string& bytes : {input, datanode::EncodeJournalHeader(7) + input}) {
    const auto journal = datanode::DecodeJournal(bytes);
    if (!journal.ok()) continue;
    std::string again;
    for (const auto& record : journal->records) datanode::AppendJournalRecord(record, 8, &again);
    CHECK_EQ(datanode::DecodeJournal(datanode::EncodeJournalHeader(8) + again)->records.size(), journal->records.size());
    CHECK_LE(journal->records_before_last_gap, journal->records.size());
    // Tusk's salts are long and random, so that no user's bytes contain them.
    CHECK(datanode::DecodeJournal(datanode::EncodeJournalHeader(0x9E3779B97F4A7C15) + again)->records.empty());
  }
  return 0;
}
