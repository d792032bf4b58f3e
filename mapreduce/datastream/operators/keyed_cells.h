// The states of a function (keyed_state.h) for all keys of a task: where they lie, when they expire, and how they are stored.
//
// State: a section for each state, as the operator's layout says; without a layout, the position of the state.
// Thread: the task's.
#pragma once

#include <algorithm>
#include <array>
#include <numeric>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "mapreduce/datastream/graph.h"
#include "mapreduce/datastream/operators/expiry_queue.h"
#include "mapreduce/datastream/operators/keyed_state.h"
#include "mapreduce/datastream/operators/spilling_table.h"

namespace tusk::stream {

template <class Key, class States>
class KeyedCells;

template <class Key, class... State>
class KeyedCells<Key, std::tuple<State&...>> {
 public:
  // The operator, its function's states and its times outlive it.
  KeyedCells(const Node* node, std::tuple<State&...> states, const StateTimes* times)
      : node_(*node), states_(states), times_(*times) {
    std::iota(sections_.begin(), sections_.end(), 0);
  }
  // The layout must describe the same states in the same order.
  void UseSections(const StateLayout& layout) {
    for (size_t i = 0; i < sections_.size(); ++i) sections_[i] = layout.states.at(i).section;
    next_section_ = layout.next_section;
  }

  // The states become those of this key.
  template <class Q>
  void Turn(const Q& key) {
    ++turns_;
    TurnPlace(PlaceOf(key));
  }
  const Key& key() const { return keys_[place_].key; }

  // What has expired goes, a bounded part of it in each batch: as much as the batch had to do, and a little more.
  void Sweep() {
    uint32_t place = 0;
    uint64_t left = kMinSwept + 2 * std::exchange(turns_, 0);
    ReturnEnded(ColdState::By::kClock, times_.clock, left);
    ReturnEnded(ColdState::By::kEvents, times_.watermark, left);
    for (; left > 0; --left) {
      if (!clock_ends_.Take(times_.clock, &place) && !event_ends_.Take(times_.watermark, &place)) return;
      TurnPlace(place);
    }
  }

  // As those of Node.
  void SaveChanges(StateChanges* changes) {
    keys_.TakeChanges([](const auto&) {}, [&](uint32_t place) { SaveKey(place, changes); });
  }
  void ChangeAll() {
    keys_.ChangeAll();
    for (uint32_t place = 0; place < keys_.places(); ++place) ChangeCells(place);
  }
  uint64_t bytes() const { return keys_.bytes(); }
  void Spill(uint64_t bytes, ColdState* cold) {
    cold_ = cold;
    keys_.Spill(node_.number(), bytes, cold, [this](uint32_t place, StateChanges* entries) {
      ChangeCells(place);
      SaveCells(place, entries);
      const ColdState::Ends ends = EndsOf(place);
      clock_ends_.Set(place, 0, kMaxTime);
      event_ends_.Set(place, 0, kMaxTime);
      return ends;
    });
  }
  bool Load(const StateEntry& entry) {
    // The log has the entries of a dropped state until the next snapshot.
    if (std::find(sections_.begin(), sections_.end(), entry.section) == sections_.end())
      return entry.section >= 0 && entry.section < next_section_;
    Key key{};
    mr::DecodeScratch scratch;
    const char* at = entry.key.data();
    const char* const end = at + entry.key.size();
    if (!mr::KeyCodec<Key>::template Get<false>(at, end, scratch, &key)) return false;
    const uint32_t place = PlaceOf(key);
    auto& cells = keys_[place].value;
    ValueReader value(entry.value);
    [[maybe_unused]] size_t state = 0;
    bool loaded = false;
    std::apply(
        [&](auto&... cell) {
          ((sections_[state++] == entry.section && (loaded = cell.Load({at, static_cast<size_t>(end - at)}, value))), ...);
        },
        cells);
    keys_.Weigh(place, entry.key.size() + HeapBytes(place));
    return loaded;
  }
  void EndLoad() {
    for (uint32_t place = 0; place < keys_.places(); ++place) ScheduleEnd(place);
  }

 private:
  template <class Q>
  uint32_t PlaceOf(const Q& key) {
    uint32_t place = keys_.Find(key);
    if (place != keys_.kNone) return place;
    place = keys_.Return(key, [this](const StateEntry& entry) { Load(entry); });
    if (cold_ != nullptr) ScheduleEnd(place);  // as if it had never been away
    return place;
  }
  // What has expired on the disk comes back, and goes in turn with the rest.
  void ReturnEnded(ColdState::By by, Time now, uint64_t most) {
    if (cold_ == nullptr) return;
    for (const std::string& bytes : cold_->Ended(node_.number(), by, now, most)) {
      mr::DecodeScratch scratch;
      Key key{};
      if (mr::Decode<mr::KeyCodec>(bytes, scratch, &key)) PlaceOf(key);
    }
  }
  void TurnPlace(uint32_t place) {
    place_ = place;
    keys_.Change(place_);  // the function may write
    EachState(place, [this](auto& state, auto& cell) { state.Turn(&cell, &times_); });
  }
  // f(state, its cell of this key)
  template <class F>
  void EachState([[maybe_unused]] uint32_t place, [[maybe_unused]] const F& f) {
    [&]<size_t... i>(std::index_sequence<i...>) { (f(std::get<i>(states_), std::get<i>(keys_[place].value)), ...); }
    (std::index_sequence_for<State...>());
  }

  // When the first of a key's states expires.
  ColdState::Ends EndsOf(uint32_t place) {
    ColdState::Ends ends;
    EachState(place, [&ends](const auto& state, const auto& cell) {
      Time& end = state.expires().by_event_time ? ends.by_events : ends.by_clock;
      end = std::min(end, state.EndOf(cell));
    });
    if (ends.by_clock != kMaxTime || ends.by_events != kMaxTime) ends.order = KeyHash()(keys_[place].key);
    return ends;
  }
  void ScheduleEnd(uint32_t place) {
    const ColdState::Ends ends = EndsOf(place);
    clock_ends_.Set(place, ends.order, ends.by_clock);
    event_ends_.Set(place, ends.order, ends.by_events);
  }

  void ChangeCells(uint32_t place) {
    std::apply([](auto&... cell) { (cell.ChangeAll(), ...); }, keys_[place].value);
  }
  size_t HeapBytes(uint32_t place) const {
    return std::apply([](const auto&... cell) { return (size_t{0} + ... + cell.heap_bytes()); }, keys_[place].value);
  }
  void SaveKey(uint32_t place, StateChanges* changes) {
    const size_t key_bytes = SaveCells(place, changes);
    const bool empty = std::apply([](const auto&... cell) { return (cell.empty() && ...); }, keys_[place].value);
    keys_.Weigh(place, key_bytes + HeapBytes(place));
    ScheduleEnd(place);
    if (empty) keys_.Remove(place);
  }
  size_t SaveCells(uint32_t place, StateChanges* changes) {
    const Key& key = keys_[place].key;
    const uint32_t group = KeyGroupOf(key_bytes_.Of(key));
    std::string head(mr::KeyCodec<Key>::MaxBytes(key), '\0');
    head.resize(static_cast<size_t>(mr::KeyCodec<Key>::template Put<false>(key, head.data()) - head.data()));
    size_t state = 0;
    const auto save = [&](auto& cell) {
      const int64_t section = sections_[state++];
      cell.Save([&](std::string_view part, std::optional<std::string_view> value) {
        const std::string whole = head + std::string(part);
        value ? changes->Put(section, group, whole, *value) : changes->Remove(section, group, whole);
      });
    };
    std::apply([&](auto&... cell) { (save(cell), ...); }, keys_[place].value);
    return head.size();
  }

  static constexpr uint64_t kMinSwept = 1000;  // keys in a batch

  const Node& node_;
  std::tuple<State&...> states_;
  const StateTimes& times_;
  std::array<int64_t, sizeof...(State)> sections_{};
  int64_t next_section_ = 0;
  SpillingTable<Key, std::tuple<typename State::Cell...>> keys_;
  ColdState* cold_ = nullptr;  // since the first key went there
  uint32_t place_ = 0;
  uint64_t turns_ = 0;  // in this batch
  ExpiryQueue clock_ends_, event_ends_;
  KeyBytes key_bytes_;
};

}  // namespace tusk::stream
