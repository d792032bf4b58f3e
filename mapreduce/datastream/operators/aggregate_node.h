// A running aggregate: for each record, what its key's records make so far.
//
// State: an entry for each key.
// Thread: the task's.
#pragma once

#include <utility>

#include "mapreduce/datastream/graph.h"
#include "mapreduce/datastream/operators/aggregates.h"
#include "mapreduce/datastream/operators/spilling_table.h"

namespace tusk::stream {

template <class K, class V>
struct KeyResult {
  K key{};
  V value{};
  template <class Self>
  static auto Parts(Self& self) {
    return std::tie(self.key, self.value);
  }
};

// `each` > 0: only for every so many records of a key, which then begins anew: windows by count.
template <class T, class KeyOf, Aggregator<T> A>
class AggregateNode final : public Node, public Receiver<T> {
 public:
  using K = std::remove_cvref_t<std::invoke_result_t<const KeyOf&, const T&>>;
  using Output = KeyResult<K, ResultType<A>>;
  AggregateNode(KeyOf key_of, A aggregate, uint64_t each)
      : key_of_(std::move(key_of)), aggregate_(std::move(aggregate)), each_(each) {
    layout = {StoredType<Owned<K>>(), each == 0 ? "" : "windows of " + std::to_string(each) + " records",
              StoredType<typename A::Accumulator>()};
  }
  Emitter<Output> out;

  void Take(const T& value, Time time) override {
    const K key = key_of_(value);
    uint32_t place = keys_.Find(key);
    if (place == keys_.kNone) place = keys_.Return(key, [this](const StateEntry& entry) { Load(entry); });
    auto& [accumulator, count] = keys_[place].value;
    aggregate_.Add(accumulator, value);
    keys_.Change(place);
    if (each_ == 0) return out({key, ResultOf(aggregate_, accumulator)}, time);
    if (++count < each_) return;
    out({key, ResultOf(aggregate_, accumulator)}, time);
    keys_.Remove(place);
  }
  void Advance(Mark mark) override { out.Advance(mark); }

  void SaveChanges(StateChanges* changes) override {
    keys_.TakeChanges(
        [&](const Owned<K>& key) {
          const auto bytes = key_bytes_.Of(key);
          changes->Remove(0, KeyGroupOf(bytes), bytes);
        },
        [&](uint32_t place) { keys_.Weigh(place, Save(place, changes)); });
  }
  void ChangeAll() override { keys_.ChangeAll(); }
  uint64_t state_bytes() const override { return keys_.bytes(); }
  void Spill(uint64_t bytes, ColdState* cold) override {
    keys_.Spill(number(), bytes, cold, [this](uint32_t place, StateChanges* entries) {
      Save(place, entries);
      return ColdState::Ends{};
    });
  }
  bool Load(const StateEntry& entry) override {
    ValueReader value(entry.value);
    mr::DecodeScratch scratch;
    Owned<K> key{};
    if (!mr::Decode<mr::KeyCodec>(entry.key, scratch, &key)) return false;
    const uint32_t place = keys_.FindOrAdd(key);
    keys_.Weigh(place, entry.key.size() + entry.value.size());
    return value.Read(&keys_[place].value);
  }

 private:
  size_t Save(uint32_t place, StateChanges* changes) {
    const auto bytes = key_bytes_.Of(keys_[place].key);
    value_.clear();
    AppendValue(keys_[place].value, &value_);
    changes->Put(0, KeyGroupOf(bytes), bytes, value_);
    return bytes.size() + value_.size();
  }

  const KeyOf key_of_;
  const A aggregate_;
  const uint64_t each_;
  SpillingTable<Owned<K>, std::pair<typename A::Accumulator, uint64_t>> keys_;
  KeyBytes key_bytes_;
  std::string value_;
};

}  // namespace tusk::stream
