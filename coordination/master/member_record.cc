#include "coordination/master/member_record.h"

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/storage/crc32c.h"
#include "coordination/group/configuration_codec.h"

namespace tusk::coordination {
namespace {

constexpr std::string_view kMemberRecordMagic = "tusk-member 1\n";
constexpr uint64_t kMaxMemberRecordBytes = 1 << 20;

std::string MemberRecordPath(const std::string& directory) { return storage::JoinPath(GroupDirectory(directory), "member"); }
std::string ReplacedMarkPath(const std::string& directory) { return storage::JoinPath(GroupDirectory(directory), "replaced"); }

void WriteLogPosition(const LogPosition& position, ByteWriter& out) {
  out.Number(position.index);
  out.Number(position.term);
  out.Text(EncodeConfigurationField(position.configuration));
}

bool ReadLogPosition(ByteReader& in, LogPosition& position) {
  position.index = in.Number();
  position.term = in.Number();
  auto configuration = DecodeConfigurationField(in.Text());
  if (configuration) position.configuration = std::move(*configuration);
  return configuration.has_value();
}

}  // namespace

std::string EncodeMemberRecord(const MemberRecord& record) {
  ByteWriter out;
  out.Bytes(kMemberRecordMagic);
  out.Number(record.self);
  out.Number(record.group_id);
  out.Number(record.former_group_id);
  out.Number(record.forced_term);
  WriteLogPosition(record.base, out);
  WriteLogPosition(record.installing, out);
  std::string bytes = out.Take();
  AppendBigEndian32(storage::Crc32c(std::as_bytes(std::span(bytes))), &bytes);
  return bytes;
}

std::optional<MemberRecord> DecodeMemberRecord(std::string_view bytes) {
  if (!bytes.starts_with(kMemberRecordMagic) || bytes.size() < kMemberRecordMagic.size() + 4) return std::nullopt;
  const std::string_view checked = bytes.substr(0, bytes.size() - 4);
  if (storage::Crc32c(std::as_bytes(std::span(checked))) != BigEndian32(bytes.substr(checked.size()))) return std::nullopt;
  ByteReader in(checked.substr(kMemberRecordMagic.size()));
  MemberRecord record;
  record.self = in.Number();
  record.group_id = in.Number();
  record.former_group_id = in.Number();
  record.forced_term = in.Number();
  const bool whole = ReadLogPosition(in, record.base) && ReadLogPosition(in, record.installing) && in.AtEnd();
  return whole && record.self != raft::kNobody ? std::optional(std::move(record)) : std::nullopt;
}

std::string GroupDirectory(const std::string& directory) { return storage::JoinPath(directory, "group"); }

Result<MemberRecord> LoadMemberRecord(storage::Disk& disk, const std::string& directory) {
  const std::string path = MemberRecordPath(directory);
  TUSK_ASSIGN(const std::string bytes, storage::ReadFile(disk, path, kMaxMemberRecordBytes));
  auto record = DecodeMemberRecord(bytes);
  if (record) return std::move(*record);
  return Corruption(path + " is damaged, or was written by a later version; if this is the only master, remove the file, and " +
                    "otherwise empty " + directory + ", so that this master copies the state from the others");
}

Status SaveMemberRecord(storage::Disk& disk, const std::string& directory, const MemberRecord& record) {
  TUSK_TRY(disk.CreateDirectories(GroupDirectory(directory)));
  return storage::WriteFileAtomically(disk, MemberRecordPath(directory), EncodeMemberRecord(record));
}

Status MarkReplaced(storage::Disk& disk, const std::string& directory, const std::string& why) {
  return storage::WriteFileAtomically(disk, ReplacedMarkPath(directory), why);
}

Status CheckNotMarkedReplaced(storage::Disk& disk, const std::string& directory) {
  const std::string path = ReplacedMarkPath(directory);
  const Result<std::string> why = storage::ReadFile(disk, path, kMaxMemberRecordBytes);
  if (!why.ok()) return why.status().code() == Code::kNotFound ? OkStatus() : why.status();
  return FailedPrecondition(*why + " (only if that state is lost as well, remove " + path + " to go back to this older one)");
}

}  // namespace tusk::coordination
