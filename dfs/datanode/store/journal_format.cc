#include "dfs/datanode/store/journal_format.h"

#include <algorithm>
#include <map>
#include <optional>

#include "common/base/byte_codec.h"
#include "common/storage/crc32c.h"

namespace tusk::dfs::datanode {
namespace {

constexpr std::string_view kJournalMagic = "TKJ1";
constexpr size_t kLongestJournalHeader = 19;
// The file's size and its checksum stand here, where earlier releases have zeros.
constexpr size_t kJournalSizeOffset = 64;
// Another salt differs in nearly all of its ten bytes.
constexpr size_t kDamagedSaltBytes = 2;
// This bounds the work for bytes that have the salt everywhere.
constexpr size_t kMaxJournalGaps = 1000;

uint32_t JournalCrc(std::string_view bytes) { return storage::Crc32c(bytes.data(), bytes.size()); }

// Reads the checksum of all that was read since `begin`.
bool ReadJournalCrc(std::string_view begin, ByteReader& in) {
  const uint32_t crc = JournalCrc(begin.substr(0, begin.size() - in.left()));
  return in.Number() == crc && in.ok();
}

// The header may be that of any version.
std::optional<uint64_t> ReadSalt(std::string_view bytes) {
  ByteReader header(bytes);
  header.Skip(kJournalMagic.size());
  const uint64_t salt = header.Number();
  return ReadJournalCrc(bytes, header) ? std::optional(salt) : std::nullopt;
}

std::optional<uint64_t> ReadSaltOfDamagedHeader(std::string_view bytes) {
  for (size_t at = 0; at < kLongestJournalHeader; ++at) {
    std::string header(bytes.substr(0, kLongestJournalHeader));
    for (int value = 0; value < 256; ++value) {
      header[at] = static_cast<char>(value);
      if (const auto salt = ReadSalt(header); salt && header.starts_with(kJournalMagic)) return salt;
    }
  }
  return std::nullopt;
}

std::optional<JournalRecord> ReadJournalRecord(uint64_t salt, ByteReader& in) {
  const std::string_view begin = in.Rest();
  if (in.Number() != salt) return std::nullopt;
  JournalRecord record;
  record.block = BlockId(in.Number());
  record.generation = Generation(in.Number());
  record.offset = in.Number();
  record.crcs = in.Text();
  record.data = in.Text();
  return ReadJournalCrc(begin, in) ? std::optional(record) : std::nullopt;
}

bool BeginsLike(std::string_view bytes, std::string_view salt) {
  size_t equal = 0;
  for (size_t i = 0; i < std::min(bytes.size(), salt.size()); ++i) equal += bytes[i] == salt[i] ? 1 : 0;
  return equal > 0 && equal + kDamagedSaltBytes >= salt.size();
}

JournalContents ReadJournalRecords(std::string_view bytes, uint64_t salt) {
  using Loss = JournalContents::Loss;
  ByteWriter encoded_salt;
  encoded_salt.Number(salt);
  JournalContents contents;
  // A replica's writer waits for each record, and a sync covers all records before it.
  std::map<BlockId, size_t> records_after_gap;
  for (size_t gaps = 0; gaps < kMaxJournalGaps;) {
    ByteReader in(bytes);
    if (const auto record = ReadJournalRecord(salt, in)) {
      contents.records.push_back(*record);
      if (gaps > 0 && ++records_after_gap[record->block] > 1) contents.loss = Loss::kDamaged;
      bytes = in.Rest();
      continue;
    }
    const size_t next = bytes.find(encoded_salt.view(), 1);
    if (next == std::string_view::npos && !BeginsLike(bytes, encoded_salt.view())) return contents;
    ++gaps;
    contents.records_before_last_gap = contents.records.size();
    contents.loss = std::max(contents.loss, Loss::kTornOrDamaged);
    if (next == std::string_view::npos) return contents;
    bytes.remove_prefix(next);
  }
  contents.records_before_last_gap = contents.records.size();
  contents.loss = Loss::kEverything;
  return contents;
}

}  // namespace

std::string EncodeJournalHeader(uint64_t salt, uint64_t file_bytes) {
  ByteWriter out;
  out.Bytes(kJournalMagic);
  out.Number(salt);
  out.Number(JournalCrc(out.view()));
  ByteWriter size;
  size.Number(file_bytes);
  size.Number(JournalCrc(size.view()));
  std::string header(out.view());
  header.resize(kJournalSizeOffset);
  header += size.view();
  header.resize(kJournalHeaderBytes);
  return header;
}

void AppendJournalRecord(const JournalRecord& record, uint64_t salt, std::string* out) {
  ByteWriter bytes;
  for (const uint64_t number : {salt, record.block.value(), record.generation.value(), record.offset}) bytes.Number(number);
  bytes.Text(record.crcs);
  bytes.Text(record.data);
  bytes.Number(JournalCrc(bytes.view()));
  out->append(bytes.view());
}

bool IsJournalCutOff(std::string_view bytes) {
  if (bytes.size() < kJournalHeaderBytes || bytes.find_first_not_of('\0') == std::string_view::npos) return true;
  bytes.remove_prefix(kJournalSizeOffset);
  ByteReader in(bytes);
  const uint64_t file_bytes = in.Number();
  return ReadJournalCrc(bytes, in) && kJournalSizeOffset + bytes.size() < file_bytes;
}

Result<JournalContents> DecodeJournal(std::string_view bytes) {
  // The header is written last when the file is created.
  if (bytes.find_first_not_of('\0') == std::string_view::npos) return JournalContents();
  std::optional<uint64_t> salt;
  if (bytes.size() >= kJournalHeaderBytes) salt = ReadSalt(bytes);
  if (salt && !bytes.starts_with(kJournalMagic)) return Status(Code::kUnimplemented, "it is that of a newer version");
  if (!salt && bytes.size() >= kJournalHeaderBytes) salt = ReadSaltOfDamagedHeader(bytes);
  if (!salt) return JournalContents{{}, 0, JournalContents::Loss::kEverything};
  return ReadJournalRecords(bytes.substr(kJournalHeaderBytes), *salt);
}

}  // namespace tusk::dfs::datanode
