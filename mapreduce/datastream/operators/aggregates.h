// What a window, or a key, makes of its records: a value that begins as Accumulator{}, takes records one by one, and can be merged with another.
//
//   struct Longest {                                         // of your own
//     using Accumulator = uint64_t;
//     void Add(uint64_t& longest, const Line& line) const { longest = std::max(longest, line.text.size()); }
//     void Merge(uint64_t& longest, uint64_t other) const { longest = std::max(longest, other); }
//   };                                                       // and Result(accumulator), if it is not the accumulator itself
//
// Accumulators are stored: numbers, strings, vectors, pairs, tuples and types with Parts.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <tuple>
#include <utility>

#include "mapreduce/datastream/keys.h"
#include "mapreduce/datastream/value_bytes.h"

namespace tusk::stream {

template <class A, class T>
concept Aggregator = Storable<typename A::Accumulator> && requires(const A& a, typename A::Accumulator& sum, const T& value) {
                                                            a.Add(sum, value);
                                                            a.Merge(sum, std::as_const(sum));
                                                          };

template <class A>
decltype(auto) ResultOf(const A& aggregate, const typename A::Accumulator& accumulator) {
  if constexpr (requires { aggregate.Result(accumulator); }) {
    return aggregate.Result(accumulator);
  } else {
    static_assert(
        !requires { aggregate.result(accumulator); } && !requires { aggregate.GetResult(accumulator); } &&
            !requires { aggregate.getResult(accumulator); } && !requires { &A::Result; },
        "The result of an aggregate must be declared as: R Result(const Accumulator&) const.");
    return (accumulator);
  }
}

template <class A>
using ResultType =
    std::remove_cvref_t<decltype(ResultOf(std::declval<const A&>(), std::declval<const typename A::Accumulator&>()))>;

struct Count {
  using Accumulator = uint64_t;
  template <class T>
  void Add(uint64_t& count, const T&) const {
    ++count;
  }
  void Merge(uint64_t& count, uint64_t other) const { count += other; }
};

template <class T, class F>
struct SumOf {
  using Accumulator = std::remove_cvref_t<std::invoke_result_t<const F&, const T&>>;
  F part;
  void Add(Accumulator& sum, const T& value) const { sum += part(value); }
  void Merge(Accumulator& sum, const Accumulator& other) const { sum += other; }
};

// One record out of all: folded by f, for which the order of its arguments does not matter.
template <class T, class F>
struct Folded {
  static_assert(kOwning<T>, "Records that are kept cannot have std::string_view in them; use std::string.");
  static_assert(
      requires(const F& f, const Owned<T>& sum, const T& value) { f(sum, value); },
      "The function of Reduce must take two records, as (const Record&, const Record&), and must not be mutable.");
  struct Accumulator {
    bool any = false;
    Owned<T> value{};
    template <class Self>
    static auto Parts(Self& self) {
      return std::tie(self.any, self.value);
    }
  };
  F fold;
  void Add(Accumulator& sum, const T& value) const {
    if (sum.any) {
      sum.value = fold(sum.value, value);
    } else {
      sum = {true, Owned<T>(value)};
    }
  }
  void Merge(Accumulator& sum, const Accumulator& other) const {
    if (other.any) Add(sum, other.value);
  }
  const Owned<T>& Result(const Accumulator& sum) const { return sum.value; }
};

}  // namespace tusk::stream
