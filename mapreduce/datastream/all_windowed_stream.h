// Windows over all records of a stream, like Flink's windowAll. One task computes them, because all records get the same key.
//
//   events.WindowAll(Tumbling{1min}).Aggregate(Count())
//
// Errors and thread: as stream.h.
#pragma once

#include <tuple>
#include <utility>

#include "mapreduce/datastream/windowed_stream.h"

namespace tusk::stream {

struct ConstantKey {
  template <class T>
  uint8_t operator()(const T&) const {
    return 0;
  }
};

template <class V>
struct AllWindowResult {
  Window window{};
  V value{};
  template <class Self>
  static auto Parts(Self& self) {
    return std::tie(self.window, self.value);
  }
};

// `Keyed` is the WindowedStream with the constant key.
template <class T, class Keyed>
class AllWindowedStream {
 public:
  explicit AllWindowedStream(Keyed keyed) : keyed_(std::move(keyed)) {}

  AllWindowedStream AllowedLateness(milliseconds lateness) const { return AllWindowedStream(keyed_.AllowedLateness(lateness)); }
  template <class X>
  auto Trigger(X trigger) const {
    return Wrap(keyed_.Trigger(std::move(trigger)));
  }
  template <class E>
  auto Evictor(E evictor) const {
    return Wrap(keyed_.Evictor(std::move(evictor)));
  }

  // Emits an AllWindowResult for each window. Counted windows have no bounds, so they emit only the value.
  template <Aggregator<T> A>
  auto Aggregate(A aggregate) const {
    const auto results = keyed_.Aggregate(std::move(aggregate));
    if constexpr (requires { results.Late(); }) {
      using Output = AllWindowResult<ResultType<A>>;
      const auto without_key = [](const auto& result) { return Output{result.window, result.value}; };
      return Windowed<Output, T>(results.Map(without_key).End(), results.Late().End());
    } else {
      return results.Map([](const auto& result) { return result.value; });
    }
  }
  template <class F>
  auto Reduce(F fold) const {
    return Aggregate(Folded<T, F>{std::move(fold)});
  }
  // Calls f(window, records, out) with all records of a window. It calls out(value) for each result.
  template <class To, class F>
  auto Process(F f) const {
    return keyed_.template Process<To>(
        [call = std::move(f)](uint8_t, Window window, const auto& records, const auto& out) -> void {
          static_assert(
              requires { call(window, records, out); },
              "The function of WindowAll's Process must take (Window window, const auto& records, auto out).");
          call(window, records, out);
        });
  }

 private:
  template <class Other>
  static AllWindowedStream<T, Other> Wrap(Other keyed) {
    return AllWindowedStream<T, Other>(std::move(keyed));
  }

  Keyed keyed_;
};

}  // namespace tusk::stream
