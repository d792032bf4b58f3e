// A table whose coldest keys go to the task's disk when its state has no more room in memory, and come back when somebody asks for them.
//
// Which ones: a hand goes round, and takes those that were not used again since it came by (the CLOCK algorithm, by Fernando Corbató).
// Thread: the task's.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include "mapreduce/datastream/cold_state.h"
#include "mapreduce/datastream/operators/key_table.h"
#include "mapreduce/datastream/state_changes.h"

namespace tusk::stream {

template <class K, class V>
class SpillingTable : public KeyTable<K, V> {
 public:
  // For a key that Find does not find: a place with what the disk has of it, which `load` gets as Node::Load does.
  template <class Q, class Load>
  uint32_t Return(const Q& key, const Load& load) {
    const uint32_t place = this->Add(K(key));
    if (cold_ == nullptr || cold_->keys() == 0) return place;
    const std::string entries = cold_->Take(node_, key_bytes_.Of(key));
    ReadStateChanges(entries, [&load](StateChanges::Kind, const StateEntry& entry, KeyGroupRange) { load(entry); });
    return place;
  }

  // A key that has changed needs about so much memory, beside its place in the table.
  void Weigh(uint32_t place, size_t bytes) {
    if (this->takes_all()) return;
    auto& entry = (*this)[place];
    const auto now = static_cast<uint32_t>(std::min<size_t>(bytes + kPlaceBytes, UINT32_MAX));
    bytes_ += now;
    bytes_ -= std::exchange(entry.bytes, now);
  }
  uint64_t bytes() const { return bytes_; }

  void Remove(uint32_t place) {
    bytes_ -= (*this)[place].bytes;
    KeyTable<K, V>::Remove(place);
  }

  // Frees about so many bytes; a look at too many keys goes on the next time. save(place, &entries) answers the ends of the key's states.
  template <class Save>
  void Spill(uint32_t node, uint64_t bytes, ColdState* cold, const Save& save) {
    cold_ = cold;
    node_ = node;
    const uint64_t goal = bytes_ - std::min(bytes, bytes_);
    for (uint64_t looks = kMinLooks + kLooksForEach * bytes / kPlaceBytes; looks > 0 && bytes_ > goal; --looks) {
      if (++hand_ >= this->places()) hand_ = 0;
      Entry& entry = (*this)[hand_];
      if (!entry.lives || std::exchange(entry.warm, false)) continue;
      StateChanges entries;
      entries.SetNode(node);
      const ColdState::Ends ends = save(hand_, &entries);
      cold->Put(node, key_bytes_.Of(entry.key), ends, entries.view());
      bytes_ -= entry.bytes;
      this->Forget(hand_);
    }
  }

 private:
  using Entry = typename KeyTable<K, V>::Entry;
  static constexpr size_t kPlaceBytes = sizeof(Entry) + 2 * sizeof(uint32_t);  // with its part of the index
  static constexpr uint64_t kMinLooks = 10'000, kLooksForEach = 16;

  ColdState* cold_ = nullptr;  // since the first key went there
  uint32_t node_ = 0, hand_ = 0;
  uint64_t bytes_ = 0;
  KeyBytes key_bytes_;
};

}  // namespace tusk::stream
