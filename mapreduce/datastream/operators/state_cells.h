// What a state has of one key, and how it is stored: an entry for each value, list element and map key that has changed.
//
// Thread: the task's.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/byte_codec.h"
#include "mapreduce/datastream/keys.h"
#include "mapreduce/datastream/time.h"
#include "mapreduce/datastream/value_bytes.h"

namespace tusk::stream::state_internal {

// An entry of a state below its key: `part` tells elements and map keys apart; no value: it was removed.
using PutPart = std::function<void(std::string_view part, std::optional<std::string_view> value)>;

// About what a value needs outside of itself.
template <class T>
size_t HeapBytes(const T& value) {
  return mr::ValueCodec<T>::kFixedBytes != 0 ? 0 : mr::ValueCodec<T>::MaxBytes(value);
}

template <class T>
struct ValueCell {
  std::optional<T> value;
  Time written = 0;  // last, if the state expires
  bool changed = false;
  bool empty() const { return !value; }
  size_t heap_bytes() const { return value ? HeapBytes(*value) : 0; }
  void Clear() {
    changed = changed || value;
    value.reset();
  }
  void Save(const PutPart& put) {
    if (!std::exchange(changed, false)) return;
    if (!value) return put("", std::nullopt);
    std::string bytes;
    AppendValue(written, &bytes);
    AppendValue(*value, &bytes);
    put("", bytes);
  }
  void ChangeAll() { changed = value.has_value(); }
  bool Load(std::string_view, ValueReader& bytes) { return bytes.Read(&written) && bytes.Read(&value.emplace()); }
};

template <class T>
struct ListCell {
  static constexpr uint64_t kMaxElements = 1u << 28;
  std::deque<T> values;
  uint64_t first = 0;                   // the number of the first one; numbers never come again while the list has elements
  uint64_t saved = 0, saved_first = 0;  // up to where, and from where on, the elements are stored
  Time written = 0;
  bool empty() const { return values.empty(); }
  // The last one stands for all.
  size_t heap_bytes() const {
    constexpr size_t kEmptyDeque = 600;
    return kEmptyDeque + (empty() ? 0 : values.size() * (sizeof(T) + HeapBytes(values.back())));
  }
  void Clear() {
    first += values.size();
    values.clear();
  }
  void Save(const PutPart& put) {
    const auto part = [](uint64_t number) {
      std::string bytes;
      AppendBigEndian(number, &bytes);
      return bytes;
    };
    for (; saved_first < std::min(first, saved); ++saved_first) put(part(saved_first), std::nullopt);
    saved_first = first;
    for (saved = std::max(saved, first); saved < first + values.size(); ++saved) {
      std::string bytes;
      AppendValue(written, &bytes);
      AppendValue(values[saved - first], &bytes);
      put(part(saved), bytes);
    }
  }
  void ChangeAll() { saved = saved_first = first; }
  // Elements come in any order, and behind the last one none is missing.
  bool Load(std::string_view part, ValueReader& bytes) {
    if (part.size() != sizeof(uint64_t)) return false;
    const uint64_t number = BigEndian(part);
    Time at = 0;
    if (!bytes.Read(&at)) return false;
    written = values.empty() ? at : std::max(written, at);
    if (values.empty()) first = number;
    const uint64_t begin = std::min(first, number), end = std::max(first + values.size(), number + 1);
    if (end - begin > kMaxElements) return false;
    values.insert(values.begin(), first - begin, T{});
    values.resize(end - begin);
    first = saved_first = begin;
    saved = end;
    return bytes.Read(&values[number - begin]);
  }
};

template <class K, class V>
struct MapCell {
  struct Item {
    std::optional<V> value{};  // none: removed, and that is not stored yet
    bool changed = false;
  };
  static constexpr size_t kSmall = 64;
  std::map<K, Item, std::less<>> items;
  size_t changes = 0;      // items that are not stored as they are
  std::vector<K> changed;  // which, of maps that are too large to look through for each batch
  size_t live = 0;
  Time written = 0;
  bool empty() const { return live == 0; }
  // The first one stands for all.
  size_t heap_bytes() const {
    constexpr size_t kTreeNode = 48;
    if (items.empty()) return 0;
    const auto& [key, item] = *items.begin();
    return items.size() * (kTreeNode + sizeof(K) + sizeof(Item) + HeapBytes(key) + (item.value ? HeapBytes(*item.value) : 0));
  }
  void Change(const K& key, Item* item) {
    if (std::exchange(item->changed, true)) return;
    ++changes;
    if (items.size() > kSmall) changed.push_back(key);
  }
  V& Put(const K& key) {
    Item& item = items[key];
    Change(key, &item);
    if (!item.value) ++live, item.value.emplace();
    return *item.value;
  }
  void Remove(const K& key, Item* item) {
    if (!item->value) return;
    Change(key, item);
    item->value.reset();
    --live;
  }
  void Clear() {
    for (auto& [key, item] : items) Remove(key, &item);
  }
  void Save(const PutPart& put) {
    KeyBytes key_bytes;
    const auto store = [&](const K& key, const V& value) {
      std::string bytes;
      AppendValue(written, &bytes);
      AppendValue(value, &bytes);
      put(key_bytes.Of(key), bytes);
    };
    bool stored = changes == 0;
    const auto save = [&](auto item) {
      const auto next = std::next(item);
      if (!std::exchange(item->second.changed, false)) return next;
      if (item->second.value) {
        store(item->first, *item->second.value);
        stored = true;
      } else {
        put(key_bytes.Of(item->first), std::nullopt);
        items.erase(item);
      }
      return next;
    };
    if (changed.size() == changes) {
      for (const K& key : changed) save(items.find(key));
    } else {
      for (auto item = items.begin(); item != items.end();) item = save(item);
    }
    changed.clear();
    changes = 0;
    // When the map was last written is stored with what was written then, which may be what is gone now.
    if (!stored && written != 0 && !empty()) store(items.begin()->first, *items.begin()->second.value);
  }
  void ChangeAll() {
    for (auto& [key, item] : items) Change(key, &item);
  }
  bool Load(std::string_view part, ValueReader& bytes) {
    mr::DecodeScratch scratch;
    K key{};
    Time at = 0;
    if (!mr::Decode<mr::KeyCodec>(part, scratch, &key) || !bytes.Read(&at)) return false;
    written = live++ == 0 ? at : std::max(written, at);
    return bytes.Read(&items[std::move(key)].value.emplace());
  }
};

}  // namespace tusk::stream::state_internal
