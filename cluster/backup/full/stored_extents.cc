#include "cluster/backup/full/stored_extents.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <span>
#include <type_traits>
#include <vector>

#include "common/base/try.h"
#include "common/storage/temporary_files.h"

namespace tusk::cluster::backup {
namespace {

constexpr uint64_t kFirstSlots = 64;
// So many are read at once.
constexpr size_t kSlotsPerRead = 8;
static_assert(std::is_trivially_copyable_v<StoredExtent>);

// Blocks with neighbouring ids get neighbouring slots, and so share pages of the file.
uint64_t HashOfOffset(const BlockOffset& begin) {
  constexpr uint64_t kGoldenRatio = 0x9E3779B97F4A7C15, kNeighbours = 4;
  const uint64_t mixed = ((begin.block.value() / kNeighbours) * kGoldenRatio + begin.offset) * kGoldenRatio;
  return (mixed >> 24) + begin.block.value() % kNeighbours;
}

Status FailedInTable() {
  return FromErrno(errno, "cannot use a temporary file in " + storage::TemporaryParent() + " (see TMPDIR)");
}

}  // namespace

// A slot without bytes is free. At least one always is.
class StoredExtents::Slots {
 public:
  Slots(uint64_t count, int file) : count_(count), file_(file), memory_(file < 0 ? count : 0) {}
  Slots(const Slots&) = delete;
  ~Slots() {
    if (file_ >= 0) ::close(file_);
  }

  uint64_t count() const { return count_; }

  // Returns fewer at the end of the table.
  Result<std::span<StoredExtent>> Read(uint64_t first, std::span<StoredExtent> out) const {
    out = out.first(std::min<uint64_t>(out.size(), count_ - first));
    if (file_ < 0) {
      std::copy_n(memory_.data() + first, out.size(), out.begin());
      return out;
    }
    // The file ends with the last slot that was written.
    std::ranges::fill(out, StoredExtent());
    if (::pread(file_, out.data(), out.size_bytes(), static_cast<off_t>(first * sizeof(StoredExtent))) < 0)
      return FailedInTable();
    return out;
  }

  // Returns the number of the slot that has this beginning, or else of a free one, and what is in it.
  Result<std::pair<uint64_t, Extent>> Probe(const BlockOffset& begin) const {
    std::array<StoredExtent, kSlotsPerRead> buffer;
    for (uint64_t number = HashOfOffset(begin) % count_;; number %= count_) {
      TUSK_ASSIGN(const std::span<StoredExtent> some, Read(number, buffer));
      for (const StoredExtent& slot : some) {
        if (slot.extent.bytes == 0 || slot.begin == begin) return std::pair(number, slot.extent);
        ++number;
      }
    }
  }

  Status Put(const StoredExtent& stored) {
    TUSK_ASSIGN(const auto found, Probe(stored.begin));
    if (file_ < 0) {
      memory_[found.first] = stored;
      return OkStatus();
    }
    errno = ENOSPC;  // A short write sets none.
    const ssize_t written = ::pwrite(file_, &stored, sizeof(stored), static_cast<off_t>(found.first * sizeof(stored)));
    return written == sizeof(stored) ? OkStatus() : FailedInTable();
  }

 private:
  const uint64_t count_;
  const int file_;
  std::vector<StoredExtent> memory_;
};

StoredExtents::StoredExtents(uint64_t most_slots_in_memory)
    : most_slots_in_memory_(most_slots_in_memory), slots_(std::make_unique<Slots>(kFirstSlots, -1)) {}

StoredExtents::~StoredExtents() = default;

Status StoredExtents::Grow() {
  const uint64_t count = 4 * slots_->count();
  TUSK_ASSIGN(const int file, count > most_slots_in_memory_ ? storage::OpenUnnamedFile() : Result<int>(-1));
  auto larger = std::make_unique<Slots>(count, file);
  std::vector<StoredExtent> buffer(1024);
  for (uint64_t first = 0; first < slots_->count(); first += buffer.size()) {
    TUSK_ASSIGN(const std::span<StoredExtent> some, slots_->Read(first, buffer));
    for (const StoredExtent& slot : some) {
      if (slot.extent.bytes > 0) TUSK_TRY(larger->Put(slot));
    }
  }
  slots_ = std::move(larger);
  return OkStatus();
}

Status StoredExtents::Add(const StoredExtent& stored) {
  ++added_;
  if (2 * added_ > slots_->count()) TUSK_TRY(Grow());
  return slots_->Put(stored);
}

Result<std::optional<Extent>> StoredExtents::Find(const BlockOffset& begin) const {
  TUSK_ASSIGN(const auto found, slots_->Probe(begin));
  return found.second.bytes == 0 ? std::nullopt : std::optional(found.second);
}

}  // namespace tusk::cluster::backup
