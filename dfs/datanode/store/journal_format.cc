#include "dfs/datanode/store/journal_format.h"

#include "common/base/byte_codec.h"
#include "common/storage/crc32c.h"

namespace tusk::dfs::datanode {
namespace {

constexpr std::string_view kJournalMagic = "TKJ1";

uint32_t JournalCrc(std::string_view bytes) { return storage::Crc32c(bytes.data(), bytes.size()); }

// Reads the checksum of all that was read since `begin`.
bool ReadJournalCrc(std::string_view begin, ByteReader& in) {
  const uint32_t crc = JournalCrc(begin.substr(0, begin.size() - in.left()));
  return in.Number() == crc && in.ok();
}

}  // namespace

std::string EncodeJournalHeader(uint64_t salt) {
  ByteWriter out;
  out.Bytes(kJournalMagic);
  out.Number(salt);
  out.Number(JournalCrc(out.view()));
  return out.Take().append(kJournalHeaderBytes - out.view().size(), '\0');
}

void AppendJournalRecord(const JournalRecord& record, uint64_t salt, std::string* out) {
  ByteWriter bytes;
  for (const uint64_t number : {salt, record.block.value(), record.generation.value(), record.offset}) bytes.Number(number);
  bytes.Text(record.crcs);
  bytes.Text(record.data);
  bytes.Number(JournalCrc(bytes.view()));
  out->append(bytes.view());
}

Result<std::vector<JournalRecord>> DecodeJournal(std::string_view bytes) {
  std::vector<JournalRecord> records;
  // The header is written last when the file is created.
  if (bytes.substr(0, kJournalHeaderBytes).find_first_not_of('\0') == std::string_view::npos) return records;
  ByteReader header(bytes);
  header.Skip(kJournalMagic.size());
  const uint64_t salt = header.Number();
  if (!bytes.starts_with(kJournalMagic) || !ReadJournalCrc(bytes, header) || bytes.size() < kJournalHeaderBytes)
    return Corruption("its header is damaged, or is that of a newer version");
  ByteReader in(bytes.substr(kJournalHeaderBytes));
  while (true) {
    const std::string_view begin = in.Rest();
    if (in.Number() != salt) return records;
    JournalRecord record;
    record.block = BlockId(in.Number());
    record.generation = Generation(in.Number());
    record.offset = in.Number();
    record.crcs = in.Text();
    record.data = in.Text();
    if (!ReadJournalCrc(begin, in)) return records;
    records.push_back(record);
  }
}

}  // namespace tusk::dfs::datanode
