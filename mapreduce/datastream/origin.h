// Where a stream is in its graph, for all kinds of streams.
//
// Thread: values.
#pragma once

#include <cstdint>

#include "mapreduce/datastream/graph.h"
#include "mapreduce/datastream/operators/steps.h"

namespace tusk::stream {

// The place in the graph where records come out, and what is known of the way there.
template <class T>
struct Origin {
  Graph* graph = nullptr;
  Emitter<T>* out = nullptr;
  uint32_t level = 0;
  uint64_t sources = 0;
};

// Whether a function that is not mutable can be called with such records.
template <class F, class... T>
concept TakesRecords = requires(const F& f, const T&... value) { f(value...); };

template <class T, class In = T, class Steps = Pass>
class Stream;

}  // namespace tusk::stream
