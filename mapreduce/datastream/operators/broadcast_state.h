// A map that has the same content in every task, because each task builds it from the same broadcast stream.
//
// State: an entry of all tasks for each key.
// Errors: a change outside of ProcessBroadcast throws, because the tasks would no longer agree.
// Thread: the task's.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

#include "mapreduce/datastream/operators/keyed_state.h"
#include "mapreduce/datastream/state_changes.h"

namespace tusk::stream {

// What the operator needs of a broadcast state, whatever its types are.
class AnyBroadcastState : public state_internal::StateMember {
 public:
  // Entries begin with this byte, so that none has the empty key, under which the operator stores its watermarks.
  static constexpr char kKeyPrefix = 'b';

  virtual ~AnyBroadcastState() = default;
  // Without `changes`, it only forgets what has changed.
  virtual void SaveChanges(int64_t section, StateChanges* changes) = 0;
  virtual void ChangeAll() = 0;
  virtual bool Load(const StateEntry& entry) = 0;
  void set_writable(bool writable) { is_writable_ = writable; }

 protected:
  void CheckWritable() const {
    if (!is_writable_)
      throw std::logic_error(
          "a BroadcastState can be changed only in ProcessBroadcast, and must be listed in the function's States");
  }

 private:
  bool is_writable_ = false;
};

template <class K, Storable V>
class BroadcastState final : public AnyBroadcastState {
  static_assert(std::is_same_v<K, Owned<K>> && std::is_same_v<V, Owned<V>> && kOwning<K> && kOwning<V>,
                "A BroadcastState cannot have std::string_view in it; use std::string.");

 public:
  BroadcastState() = default;
  explicit BroadcastState(std::string_view name) : name_(name) {}

  // Returns null if there is no such key.
  template <class Q>
  const V* Find(const Q& key) const {
    const auto found = items_.find(key);
    return found == items_.end() ? nullptr : &found->second;
  }
  // Calls f(key, value) in the order of the keys.
  template <class F>
  void Each(const F& f) const {
    for (const auto& [key, value] : items_) f(key, value);
  }
  size_t size() const { return items_.size(); }

  void Set(const K& key, V value) {
    CheckWritable();
    changed_.insert(key);
    items_.insert_or_assign(key, std::move(value));
  }
  void Remove(const K& key) {
    CheckWritable();
    changed_.insert(key);
    items_.erase(key);
  }
  void Clear() {
    CheckWritable();
    ChangeAll();
    items_.clear();
  }

  StateDescriptor Describe() const { return {name_, "BroadcastState<" + StoredType<K>() + ", " + StoredType<V>() + ">"}; }

 private:
  void SaveChanges(int64_t section, StateChanges* changes) override {
    const std::set<K> changed = std::exchange(changed_, {});
    if (changes == nullptr) return;
    for (const K& key : changed) {
      const std::string entry_key = kKeyPrefix + mr::Encode<mr::KeyCodec>(key);
      if (const V* const value = Find(key)) {
        changes->Put(section, kAllTasks, entry_key, mr::Encode<mr::ValueCodec>(*value));
      } else {
        changes->Remove(section, kAllTasks, entry_key);
      }
    }
  }
  void ChangeAll() override {
    for (const auto& item : items_) changed_.insert(item.first);
  }
  bool Load(const StateEntry& entry) override {
    mr::DecodeScratch scratch;
    K key{};
    return mr::Decode<mr::KeyCodec>(entry.key.substr(1), scratch, &key) &&
           mr::Decode<mr::ValueCodec>(entry.value, scratch, &items_[std::move(key)]);
  }

  std::string name_;
  std::map<K, V, std::less<>> items_;
  std::set<K> changed_;
};

}  // namespace tusk::stream
