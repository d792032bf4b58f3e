// State that a function of one's own keeps for each key.
//
//   struct FailedLogins {
//     ValueState<uint64_t> failures{"failures"};
//     ListState<Time> times{"times", Expires{1h}};
//     MapState<std::string, Time> last_by_address{"last_by_address"};
//     template <class Self> static auto States(Self& self) { return std::tie(self.failures, self.times, self.last_by_address); }
//     void Process(const Event& event, auto& context);
//   };
//
// A state is that of the key whose record or timer the function is called for. With `Expires{...}` what was not written for so long is gone.
// A changed program finds a state by its name, which is optional.
// Thread: the task's.
#pragma once

#include <algorithm>
#include <chrono>
#include <deque>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

#include "mapreduce/datastream/operators/aggregates.h"
#include "mapreduce/datastream/operators/state_cells.h"
#include "mapreduce/datastream/state_layout.h"
#include "mapreduce/datastream/time.h"

namespace tusk::stream {

// How long a state is kept after it was last written, by the clock of the stream (event time) or of the machine.
struct Expires {
  std::chrono::milliseconds after{0};  // 0: never
  bool by_event_time = false;
};

struct StateTimes {
  Time watermark = kMinTime, clock = 0;
  Time record = kMinTime;  // that the function is called for
};

namespace state_internal {

// The base of everything that a function must list in States.
struct StateMember {};

[[noreturn]] inline void ThrowUnlistedState() {
  throw std::logic_error(
      "a state member is used that is not listed in the function's States, or outside of Process and the timer callbacks");
}

// What a state of any kind does for its operator.
template <class C>
class State : public StateMember {
 public:
  using Cell = C;
  State() = default;
  explicit State(Expires expires) : expires_(expires) {}
  explicit State(std::string_view name, Expires expires = {}) : expires_(expires), name_(name) {}

  void Turn(Cell* cell, const StateTimes* times) {
    cell_ = cell;
    times_ = times;
    const Time end = EndOf(*cell);
    if (end != kMaxTime && end <= (expires_.by_event_time ? times->watermark : times->clock)) cell->Clear();
  }
  // When what the cell has is gone; kMaxTime: never.
  Time EndOf(const Cell& cell) const {
    return expires_.after.count() == 0 || cell.empty() ? kMaxTime : Later(cell.written, expires_.after.count());
  }
  const Expires& expires() const { return expires_; }

 protected:
  StateDescriptor DescribeAs(std::string type) const {
    const char* const expiry = expires_.after.count() == 0 ? "" : expires_.by_event_time ? "event time" : "processing time";
    return {name_, std::move(type), expiry};
  }
  Cell* CurrentCell() const {
    if (cell_ == nullptr) ThrowUnlistedState();
    return cell_;
  }
  Cell& Written() {
    if (cell_ == nullptr) ThrowUnlistedState();
    if (expires_.after.count() == 0) return *cell_;
    const Time now = expires_.by_event_time ? std::max(times_->watermark, times_->record) : times_->clock;
    cell_->written = cell_->empty() ? now : std::max(cell_->written, now);
    return *cell_;
  }
  Cell* cell_ = nullptr;

 private:
  const StateTimes* times_ = nullptr;
  Expires expires_;
  std::string name_;
};

}  // namespace state_internal

template <Storable T>
class ValueState : public state_internal::State<state_internal::ValueCell<T>> {
 public:
  using state_internal::State<state_internal::ValueCell<T>>::State;
  StateDescriptor Describe() const { return this->DescribeAs("ValueState<" + StoredType<T>() + ">"); }
  bool has_value() const { return this->CurrentCell()->value.has_value(); }
  T Get(T otherwise = {}) const { return this->CurrentCell()->value ? *this->CurrentCell()->value : std::move(otherwise); }
  void Set(T value) {
    auto& cell = this->Written();
    cell.value = std::move(value);
    cell.changed = true;
  }
  void Clear() { this->CurrentCell()->Clear(); }
};

template <Storable T>
class ListState : public state_internal::State<state_internal::ListCell<T>> {
 public:
  using state_internal::State<state_internal::ListCell<T>>::State;
  StateDescriptor Describe() const { return this->DescribeAs("ListState<" + StoredType<T>() + ">"); }
  const std::deque<T>& Get() const { return this->CurrentCell()->values; }
  void Add(T value) { this->Written().values.push_back(std::move(value)); }
  void RemoveFirst() {
    this->CurrentCell()->values.pop_front();
    ++this->CurrentCell()->first;
  }
  void Clear() { this->CurrentCell()->Clear(); }
};

template <class K, Storable V>
class MapState : public state_internal::State<state_internal::MapCell<K, V>> {
 public:
  using state_internal::State<state_internal::MapCell<K, V>>::State;
  StateDescriptor Describe() const { return this->DescribeAs("MapState<" + StoredType<K>() + ", " + StoredType<V>() + ">"); }
  template <class Q>
  const V* Find(const Q& key) const {
    const auto found = this->CurrentCell()->items.find(key);
    return found == this->CurrentCell()->items.end() || !found->second.value ? nullptr : &*found->second.value;
  }
  void Set(const K& key, V value) { this->Written().Put(key) = std::move(value); }
  // The value, to be changed in place; a new one if there is none.
  V& Edit(const K& key) { return this->Written().Put(key); }
  template <class Q>
  void Remove(const Q& key) {
    const auto found = this->CurrentCell()->items.find(key);
    if (found != this->CurrentCell()->items.end()) this->CurrentCell()->Remove(found->first, &found->second);
  }
  // f(key, value), in order of the keys.
  template <class F>
  void Each(const F& f) const {
    for (const auto& [key, item] : this->CurrentCell()->items) {
      if (item.value) f(key, *item.value);
    }
  }
  // The same from this key on, until f answers false.
  template <class F>
  void EachFrom(const K& first, const F& f) const {
    const auto& items = this->CurrentCell()->items;
    for (auto item = items.lower_bound(first); item != items.end(); ++item) {
      if (item->second.value && !f(item->first, *item->second.value)) return;
    }
  }
  // All keys up to this one, included.
  void RemoveUntil(const K& last) {
    auto& cell = *this->CurrentCell();
    for (auto item = cell.items.begin(); item != cell.items.end() && !(last < item->first); ++item)
      cell.Remove(item->first, &item->second);
  }
  size_t size() const { return this->CurrentCell()->live; }
  void Clear() { this->CurrentCell()->Clear(); }
};

// Folds what is added: ReducingState<T> with a function, AggregatingState<A> with an aggregate.
template <class A>
class AggregatingState : public state_internal::State<state_internal::ValueCell<typename A::Accumulator>> {
 public:
  explicit AggregatingState(A aggregate = {}, Expires expires = {})
      : state_internal::State<state_internal::ValueCell<typename A::Accumulator>>(expires), aggregate_(std::move(aggregate)) {}
  explicit AggregatingState(std::string_view name, A aggregate = {}, Expires expires = {})
      : state_internal::State<state_internal::ValueCell<typename A::Accumulator>>(name, expires),
        aggregate_(std::move(aggregate)) {}
  StateDescriptor Describe() const { return this->DescribeAs("AggregatingState<" + StoredType<typename A::Accumulator>() + ">"); }
  template <class T>
  void Add(const T& value) {
    auto& cell = this->Written();
    if (!cell.value) cell.value.emplace();
    aggregate_.Add(*cell.value, value);
    cell.changed = true;
  }
  auto Get() const {
    return this->CurrentCell()->value ? ResultOf(aggregate_, *this->CurrentCell()->value)
                                      : ResultOf(aggregate_, typename A::Accumulator{});
  }
  void Clear() { this->CurrentCell()->Clear(); }

 private:
  A aggregate_;
};

template <class T, class F>
class ReducingState : public AggregatingState<Folded<T, F>> {
 public:
  explicit ReducingState(F fold = {}, Expires expires = {})
      : AggregatingState<Folded<T, F>>(Folded<T, F>{std::move(fold)}, expires) {}
  explicit ReducingState(std::string_view name, F fold = {}, Expires expires = {})
      : AggregatingState<Folded<T, F>>(name, Folded<T, F>{std::move(fold)}, expires) {}
};

}  // namespace tusk::stream
