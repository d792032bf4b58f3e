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
    const auto records = datanode::DecodeJournal(bytes);
    if (!records.ok()) continue;
    std::string again;
    for (const auto& record : *records) datanode::AppendJournalRecord(record, 8, &again);
    CHECK_EQ(datanode::DecodeJournal(datanode::EncodeJournalHeader(8) + again)->size(), records->size());
    CHECK(datanode::DecodeJournal(datanode::EncodeJournalHeader(9) + again)->empty());
  }
  return 0;
}
