#include "dfs/namenode/records/answer.h"

#include "common/base/released_wording.h"
#include "dfs/namenode/records/key.h"

namespace tusk::dfs::namenode {
namespace {

constexpr uint64_t kRecordFlag = 1;  // an inode follows
constexpr uint64_t kDeletedFlag = 2;

// Earlier releases read only the lowest 16 bits of the code's number, and the message up to a zero byte. So the reason and the
// subject's size stand above those bits, and the subject behind that byte. They are left out if the released form implies them.
constexpr uint64_t kStatesReasonBit = 1 << 16;
constexpr int kReasonShift = 24;
constexpr int kSubjectSizeShift = 32;

bool FitsReleasedForm(const Status& status) {
  const Status read = StatusOfReleasedWording(status.code(), status.message());
  return read.reason() == status.reason() && read.subject() == status.subject();
}

void WriteKeptStatus(const Status& status, ByteWriter* out) {
  if (status.ok() || FitsReleasedForm(status)) {
    out->Number(static_cast<uint64_t>(status.code()));
    out->Text(status.message());
    return;
  }
  const std::string& subject = status.subject();
  out->Number(static_cast<uint64_t>(status.code()) | kStatesReasonBit | static_cast<uint64_t>(status.reason()) << kReasonShift |
              uint64_t{subject.size()} << kSubjectSizeShift);
  out->Text(subject.empty() ? status.message() : status.message() + '\0' + subject);
}

std::optional<Status> ReadKeptStatus(ByteReader* in) {
  const uint64_t number = in->Number();
  const std::string_view text = in->Text();
  const auto code = static_cast<Code>(static_cast<uint16_t>(number));
  if (code == Code::kOk) return OkStatus();
  if ((number & kStatesReasonBit) == 0) return StatusOfReleasedWording(code, std::string(text));
  const auto reason = static_cast<Reason>(static_cast<uint8_t>(number >> kReasonShift));
  const size_t subject_bytes = number >> kSubjectSizeShift;
  if (subject_bytes == 0) return Status(code, reason, std::string(text));
  if (subject_bytes >= text.size()) return std::nullopt;
  const size_t subject_at = text.size() - subject_bytes;
  return Status(code, reason, std::string(text.substr(0, subject_at - 1)), std::string(text.substr(subject_at)));
}

}  // namespace

std::string RetryKey(ClientId client, uint64_t sequence) {
  // The last letter of all: answers are deleted as fast as they are written, and a scan that ended just before their keys would
  // step over every one that LevelDB has not compacted away yet.
  std::string key = NumberKey(kRetryTag, client.high);
  AppendBigEndian(client.low, &key);
  AppendBigEndian(sequence, &key);
  return key;
}

void Write(const RetryMark& mark, const Answer& answer, ByteWriter* out) {
  out->Number(mark.index);
  out->Signed(mark.time_ms);
  out->Number(mark.acked);
  out->Number((answer.record ? kRecordFlag : 0) | (answer.deleted ? kDeletedFlag : 0));
  WriteKeptStatus(answer.status, out);
  out->Number(answer.inode.value());
  out->Number(answer.block.id.value());
  out->Number(answer.block.generation.value());
  out->Number(answer.block.length);
  out->Number(answer.offset);
  out->Number(answer.nodes.size());
  for (const DataNodeId node : answer.nodes) out->Number(node.value());
  if (answer.record) Write(*answer.record, out);
}

std::string Encode(const RetryRecord& record) {
  ByteWriter out;
  Write(RetryMark{record.index, record.time_ms, record.acked}, record.answer, &out);
  return out.Take();
}

std::optional<RetryRecord> DecodeRetry(std::string_view bytes) {
  ByteReader in(bytes);
  RetryRecord record;
  record.index = in.Number();
  record.time_ms = in.Signed();
  record.acked = in.Number();
  Answer& answer = record.answer;
  const uint64_t flags = in.Number();
  answer.deleted = (flags & kDeletedFlag) != 0;
  std::optional<Status> status = ReadKeptStatus(&in);
  if (!status) return std::nullopt;
  answer.status = std::move(*status);
  answer.inode = InodeId(in.Number());
  answer.block.id = BlockId(in.Number());
  answer.block.generation = Generation(in.Number());
  answer.block.length = in.Number();
  answer.offset = in.Number();
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) answer.nodes.emplace_back(in.Number());
  if ((flags & kRecordFlag) != 0) Read(&in, &answer.record.emplace());
  return IfWhole(in, std::move(record));
}

}  // namespace tusk::dfs::namenode
