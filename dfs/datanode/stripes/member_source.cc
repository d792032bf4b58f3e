// Once a stripe is dropped, its blocks can be truncated and appended to, and their new bytes have valid checksums. So a member is
// read only from a replica of exactly its generation, which is checked anew after a few megabytes and after each pause.
#include "dfs/datanode/stripes/member_source.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "dfs/datanode/store/layout.h"

namespace tusk::dfs::datanode {
namespace {

constexpr uint64_t kBytesOfRequest = 8 << 20;
constexpr std::chrono::seconds kPauseOfRequest{3};

}  // namespace

Status MemberSource::Request(uint64_t offset, size_t bytes, bool is_patient) {
  const TimePoint now = Clock::System().Now();
  const bool has_paused = now - std::exchange(used_at_, now) > kPauseOfRequest;
  if (reader_ && !has_paused && reader_->position() == offset) return OkStatus();
  reader_.reset();
  has_answer_ = false;
  const uint64_t end = std::min({std::max(end_, offset + bytes), offset + kBytesOfRequest, member_->block.length});
  const BlockRange range{member_->block, offset, end - offset, member_->token};
  TUSK_ASSIGN(reader_, BlockReader::Start(peers_->connections(is_patient), member_->nodes[node_], range, "a DataNode's decoder"));
  return OkStatus();
}

void MemberSource::Ask(uint64_t offset, size_t bytes, bool is_patient) {
  if (offset < member_->block.length && !member_->nodes.empty()) asked_ = Request(offset, bytes, is_patient);
}

Status MemberSource::ReadFromNode(uint64_t offset, std::span<std::byte> out, bool is_patient) {
  TUSK_TRY(std::exchange(asked_, OkStatus()));
  while (!out.empty()) {
    TUSK_TRY(Request(offset, out.size(), is_patient));
    if (!std::exchange(has_answer_, true)) TUSK_TRY(reader_->Await());
    if (reader_->generation() != member_->block.generation)
      return NotFound("the replica has changed since the stripe was located");
    TUSK_ASSIGN(const size_t count, reader_->Read(out));
    offset += count;
    out = out.subspan(count);
    if (reader_->position() < reader_->end()) continue;
    reader_->Finish();
    reader_.reset();
  }
  return OkStatus();
}

Status MemberSource::Read(uint64_t offset, std::span<std::byte> out, bool is_patient) {
  const uint64_t length = member_->block.length;
  const size_t stored = std::min<uint64_t>(out.size(), length - std::min(offset, length));
  std::ranges::fill(out.subspan(stored), std::byte{0});
  if (stored == 0) return OkStatus();
  Status failure = Unavailable("no live DataNode has it");
  for (size_t tried = 0; tried < member_->nodes.size(); ++tried) {
    const Status read = ReadFromNode(offset, out.first(stored), is_patient);
    if (read.ok()) return OkStatus();
    reader_.reset();
    const DataNodeInfo& node = member_->nodes[node_];
    if (read.code() == Code::kCorruption) peers_->ReportBadReplica(member_->block, node.id);
    failure = read.WithContext(node.name);
    node_ = (node_ + 1) % member_->nodes.size();
  }
  return failure.WithContext(BlockName(member_->block.id));
}

}  // namespace tusk::dfs::datanode
