#include "ingest/collect/spool.h"

#include <glog/logging.h>

#include <algorithm>
#include <charconv>
#include <cinttypes>
#include <cstdio>

#include "common/base/byte_codec.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/storage/crc32c.h"

namespace tusk::collect {
namespace {

constexpr std::string_view kSpoolMark = "TUSKSPL1";
constexpr std::string_view kStateFile = "state";
constexpr std::string_view kPieceExtension = ".piece";

std::string SpoolTargetOf(const Spool::Naming& naming, uint32_t id, uint64_t number) {
  char middle[40];
  std::snprintf(middle, sizeof middle, "-%08" PRIx32 "-%08" PRIu64, id, number);
  return naming.stem + middle + naming.extension;
}

}  // namespace

std::string WithMarkAndChecksum(std::string_view mark, std::string_view fields) {
  std::string bytes = std::string(mark).append(fields);
  AppendBigEndian32(storage::Crc32c(bytes.data(), bytes.size()), &bytes);
  return bytes;
}

Result<std::string_view> CheckedFields(std::string_view mark, std::string_view bytes) {
  if (!bytes.starts_with(mark) || bytes.size() < mark.size() + 4) return Corruption("it is no state of this version");
  const size_t end = bytes.size() - 4;
  if (storage::Crc32c(bytes.data(), end) != BigEndian32(bytes.substr(end))) return Corruption("its checksum does not match");
  return bytes.substr(mark.size(), end - mark.size());
}

std::string EncodeSpoolState(const SpoolState& state) {
  ByteWriter out;
  out.Number(state.id);
  out.Number(state.next_number);
  out.Text(state.position);
  out.Number(state.segments.size());
  for (const Segment& segment : state.segments) {
    out.Number(segment.number);
    out.Text(segment.target);
    out.Signed(segment.begun_ms);
    out.Number(segment.bytes);
    out.Number(segment.sealed);
  }
  return WithMarkAndChecksum(kSpoolMark, out.view());
}

Result<SpoolState> DecodeSpoolState(std::string_view bytes) {
  TUSK_ASSIGN(const std::string_view fields, CheckedFields(kSpoolMark, bytes));
  ByteReader in(fields);
  SpoolState state;
  state.id = static_cast<uint32_t>(in.Number());
  state.next_number = in.Number();
  state.position = in.Text();
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    state.segments.push_back({in.Number(), std::string(in.Text()), in.Signed(), in.Number(), in.Number() != 0});
  }
  if (!in.AtEnd()) return Corruption("its fields do not add up");
  return state;
}

Result<std::unique_ptr<Spool>> Spool::Open(storage::Disk& disk, const std::string& folder) {
  std::unique_ptr<Spool> spool(new Spool(disk, folder));
  const Status recovered = spool->Recover();
  if (recovered.code() == Code::kCorruption) {
    return Corruption("the spool " + folder + " is damaged: " + recovered.message() +
                      "; move it away to begin anew, which sends the files that are still there once more");
  }
  TUSK_TRY(recovered.WithContext("cannot open the spool " + folder));
  return spool;
}

bool Spool::Exists(storage::Disk& disk, const std::string& folder) {
  const auto bytes = storage::ReadFile(disk, storage::JoinPath(folder, kStateFile));
  return bytes.ok() && bytes->starts_with(kSpoolMark);
}

Status Spool::Recover() {
  TUSK_TRY(disk_.CreateDirectories(folder_));
  // A process that was killed may have renamed `state` without a sync, and nothing is sent that a power cut could take back.
  TUSK_TRY(disk_.SyncDirectory(folder_));
  const auto bytes = storage::ReadFile(disk_, storage::JoinPath(folder_, kStateFile));
  const bool is_new = bytes.status().code() == Code::kNotFound;
  if (is_new) {
    state_.id = static_cast<uint32_t>(SecureRandom64());
  } else {
    TUSK_TRY(bytes.status());
    TUSK_ASSIGN(state_, DecodeSpoolState(*bytes));
  }
  std::deque<Segment> kept;
  for (const Segment& segment : state_.segments) {
    const auto file = disk_.Stat(PathOf(segment));
    if (file.status().code() == Code::kNotFound && segment.sealed) continue;
    if (!file.ok() && file.status().code() != Code::kNotFound) return file.status();
    if (!file.ok() || file->size < segment.bytes) return Corruption(PathOf(segment) + " is shorter than it was");
    kept.push_back(segment);
  }
  state_.segments = std::move(kept);
  TUSK_ASSIGN(const auto files, disk_.List(folder_));
  std::vector<std::string> leftovers;
  for (const storage::FileInfo& file : files) {
    Segment found;
    std::from_chars(file.name.data(), file.name.data() + file.name.size(), found.number);
    const std::string path = storage::JoinPath(folder_, file.name);
    if (path != PathOf(found) || std::ranges::count(state_.segments, found.number, &Segment::number) > 0) continue;
    // A crash leaves at most the next segment uncommitted. A later one has records that a lost or restored state has forgotten.
    if (is_new || found.number > state_.next_number)
      return Corruption(path + " may have unsent records, but the file `state` is " + (is_new ? "missing" : "older than it"));
    leftovers.push_back(path);
  }
  for (const std::string& path : leftovers) TUSK_TRY(disk_.Remove(path));
  // The state is stored before the first segment, so that a segment without a state is never the result of a crash.
  return is_new ? Store(state_) : OkStatus();
}

Status Spool::Add(std::string_view lines, const std::string& position, const Naming& naming) {
  SpoolState next = State();
  if (lines.empty() && position == next.position) return OkStatus();
  next.position = position;
  if (lines.empty()) return Store(std::move(next));
  const bool begins = next.segments.empty() || next.segments.back().sealed;
  if (begins) {
    const uint64_t number = next.next_number++;
    next.segments.push_back({.number = number, .target = SpoolTargetOf(naming, next.id, number), .begun_ms = naming.now_ms});
  }
  const uint64_t end = std::exchange(next.segments.back().bytes, next.segments.back().bytes + lines.size());
  TUSK_ASSIGN(const auto file, disk_.Open(PathOf(next.segments.back()), storage::OpenMode::kCreate));
  Status status = file->WriteAt(end, std::as_bytes(std::span(lines)));
  if (status.ok()) status = file->Sync();
  if (status.ok() && begins) status = disk_.SyncDirectory(folder_);
  if (status.ok()) status = Store(std::move(next));
  // The room is needed for a state that seals the segment, which can then be sent and dropped.
  if (status.code() == Code::kNoSpace) TUSK_TRY(file->Truncate(end));
  return status;
}

Status Spool::Seal() {
  if (!Growing()) return OkStatus();
  SpoolState next = State();
  CHECK(!next.segments.empty() && !next.segments.back().sealed) << "only the thread that adds records seals a piece";
  next.segments.back().sealed = true;
  return Store(std::move(next));
}

Status Spool::Store(SpoolState next) {
  TUSK_TRY(storage::WriteFileAtomically(disk_, storage::JoinPath(folder_, kStateFile), EncodeSpoolState(next)));
  const std::lock_guard lock(mutex_);
  CHECK_EQ(next.id, state_.id);
  CHECK_GE(next.next_number, state_.next_number) << "the number of a piece would be used twice";
  while (!next.segments.empty() && next.segments.front().number <= dropped_) next.segments.pop_front();
  state_ = std::move(next);
  return OkStatus();
}

std::optional<Segment> Spool::Oldest() const {
  const std::lock_guard lock(mutex_);
  return state_.segments.empty() ? std::nullopt : std::optional(state_.segments.front());
}

std::optional<Segment> Spool::Growing() const {
  const std::lock_guard lock(mutex_);
  return state_.segments.empty() || state_.segments.back().sealed ? std::nullopt : std::optional(state_.segments.back());
}

Result<std::unique_ptr<storage::File>> Spool::OpenSegment(const Segment& segment) const {
  return disk_.Open(PathOf(segment), storage::OpenMode::kRead);
}

Status Spool::Drop(const Segment& oldest) {
  const std::optional<Segment> first = Oldest();
  CHECK(first && first->number == oldest.number) << "only the oldest piece of " << folder_ << " can have been sent";
  CHECK(first->sealed && first->bytes == oldest.bytes) << PathOf(oldest) << " may have records that have not been sent";
  TUSK_TRY(storage::RemoveIfThere(disk_, PathOf(oldest)));
  // From now on the file in the DFS may be moved away, and a segment that came back would be sent again.
  TUSK_TRY(disk_.SyncDirectory(folder_));
  const std::lock_guard lock(mutex_);
  dropped_ = oldest.number;
  state_.segments.pop_front();
  return OkStatus();
}

uint64_t Spool::bytes() const {
  const std::lock_guard lock(mutex_);
  uint64_t sum = 0;
  for (const Segment& segment : state_.segments) sum += segment.bytes;
  return sum;
}

SpoolState Spool::State() const {
  const std::lock_guard lock(mutex_);
  return state_;
}

std::string Spool::PathOf(const Segment& segment) const {
  return storage::JoinPath(folder_, std::to_string(segment.number).append(kPieceExtension));
}

}  // namespace tusk::collect
