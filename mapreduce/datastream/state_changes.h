// What a batch has changed in the state of one task, as bytes: the part of a commit by which another task goes on.
//
// An entry belongs to an operator, and in it to a section (the start of a window's slice, or 0), a key group and a key. Sections are dropped as a whole.
//   Put      0 node section group key value
//   Remove   1 node section group key
//   Drop     2 node section first-group last-group
// Numbers are varints, key and value counted strings.
// Errors: ReadStateChanges answers false for other bytes.
// Thread: values.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string_view>
#include <utility>

#include "common/base/byte_codec.h"
#include "mapreduce/datastream/key_group.h"

namespace tusk::stream {

// The group of entries that each task gets, and all write alike.
inline constexpr uint32_t kAllTasks = std::numeric_limits<uint32_t>::max();

// The node of a Drop in a snapshot that says: behind it there are only entries of its groups, and those of all tasks.
inline constexpr uint32_t kOwnGroupsFollow = std::numeric_limits<uint32_t>::max();

struct StateEntry {
  uint32_t node = 0;
  int64_t section = 0;
  uint32_t group = 0;
  std::string_view key{}, value{};
};

class StateChanges {
 public:
  using TakePiece = std::function<void(std::string_view bytes)>;
  explicit StateChanges(KeyGroupRange groups = {0, kKeyGroups - 1}) : groups_(groups), bytes_(std::in_place) {}
  // Of a whole state, which may be large: the changes go on in pieces, and view() has the last one.
  StateChanges(KeyGroupRange groups, TakePiece take) : groups_(groups), take_(std::move(take)), bytes_(std::in_place) {}
  void SetNode(uint32_t node) { node_ = node; }
  void Put(int64_t section, uint32_t group, std::string_view key, std::string_view value) {
    Head(Kind::kPut, section);
    bytes_->Number(group), bytes_->Text(key), bytes_->Text(value);
  }
  void Remove(int64_t section, uint32_t group, std::string_view key) {
    Head(Kind::kRemove, section);
    bytes_->Number(group), bytes_->Text(key);
  }
  // Of the task's own groups: others drop theirs.
  void Drop(int64_t section) {
    Head(Kind::kDrop, section);
    bytes_->Number(groups_.first), bytes_->Number(groups_.last);
  }
  std::string_view view() const { return bytes_->view(); }
  uint64_t entries() const { return entries_; }

  enum class Kind : uint8_t { kPut, kRemove, kDrop };

 private:
  static constexpr size_t kPieceBytes = 1 << 20;
  void Head(Kind kind, int64_t section) {
    if (take_ && view().size() >= kPieceBytes) {
      take_(view());
      bytes_.emplace();
    }
    ++entries_;
    bytes_->Number(static_cast<uint64_t>(kind)), bytes_->Number(node_), bytes_->Signed(section);
  }
  const KeyGroupRange groups_;
  const TakePiece take_;
  std::optional<ByteWriter> bytes_;
  uint64_t entries_ = 0;
  uint32_t node_ = 0;
};

// Gets the changes in order; the entry of a Drop has no key, and its groups are given beside it.
using TakeStateChange = std::function<void(StateChanges::Kind kind, const StateEntry& entry, KeyGroupRange dropped)>;
bool ReadStateChanges(std::string_view bytes, const TakeStateChange& take);
// The same of the begin of something longer: answers how many bytes the whole entries have.
size_t ReadWholeChanges(std::string_view bytes, const TakeStateChange& take);

}  // namespace tusk::stream
