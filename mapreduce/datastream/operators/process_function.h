// What the compiler finds out about a process function: its side outputs, its states, and the usual mistakes in declaring them.
//
// Thread: pure functions.
#pragma once

#include <tuple>
#include <type_traits>
#include <utility>

#include "mapreduce/datastream/graph.h"
#include "mapreduce/datastream/operators/broadcast_state.h"
#include "mapreduce/datastream/operators/keyed_state.h"

namespace tusk::stream::process_internal {

template <class P>
struct SidesOf {
  using Emitters = std::tuple<>;
};
template <class... T>
struct EmittersOf;
template <class... T>
struct EmittersOf<std::tuple<T...>> {
  using Type = std::tuple<Emitter<T>...>;
};
template <class P>
  requires requires { typename P::Sides; }
struct SidesOf<P> {
  using Emitters = typename EmittersOf<typename P::Sides>::Type;
};

template <class P>
auto AllStatesOf(P& function) {
  if constexpr (requires { P::States(function); }) {
    return P::States(function);
  } else {
    return std::tuple<>();
  }
}

template <bool kBroadcast, class State>
auto TieIfOfKind([[maybe_unused]] State& state) {
  if constexpr (std::is_base_of_v<AnyBroadcastState, State> == kBroadcast) {
    return std::tie(state);
  } else {
    return std::tuple<>();
  }
}

// Returns references to the function's keyed states, or to its broadcast states.
template <bool kBroadcast = false, class P>
auto StatesOf(P& function) {
  return std::apply([](auto&... state) { return std::tuple_cat(TieIfOfKind<kBroadcast>(state)...); }, AllStatesOf(function));
}

template <class P, bool kBroadcast>
inline constexpr size_t kStateCount = std::tuple_size_v<decltype(StatesOf<kBroadcast>(std::declval<P&>()))>;

// C++20 cannot list the members of a struct, but it can ask what may initialize each member of an aggregate, as Boost.PFR does.
struct ConvertsToAnything {
  template <class T>
  operator T() const;
};
struct ConvertsToState {
  template <class T>
    requires std::is_base_of_v<state_internal::StateMember, T>
  operator T() const;
};
struct ConvertsToNothing {};

// Whether the first members of P can be initialized with a Probe at `kPosition`, and with anything elsewhere.
template <class P, class Probe, size_t kPosition, size_t... i>
constexpr bool Accepts(std::index_sequence<i...>) {
  return requires { P{std::conditional_t<i == kPosition, Probe, ConvertsToAnything>()...}; };
}

// Counts the state members among the first 16 members. The result may be too low, but is never too high.
template <class P, size_t kMembers = 16>
constexpr size_t CountStateMembers() {
  using Members = std::make_index_sequence<kMembers>;
  if constexpr (kMembers == 0 || !std::is_aggregate_v<P>) {
    return 0;
  } else if constexpr (!Accepts<P, ConvertsToAnything, 0>(Members())) {
    return CountStateMembers<P, kMembers - 1>();
  } else {
    return []<size_t... i>(std::index_sequence<i...>) {
      return (size_t{0} + ... +
              size_t{Accepts<P, ConvertsToState, i>(Members()) && !Accepts<P, ConvertsToNothing, i>(Members())});
    }
    (Members());
  }
}

template <class P>
inline constexpr bool kIsTemplate = false;
template <template <class...> class P, class... T>
inline constexpr bool kIsTemplate<P<T...>> = true;
template <template <auto...> class P, auto... kValue>
inline constexpr bool kIsTemplate<P<kValue...>> = true;

template <class P>
constexpr bool ListsAllStates() {
  constexpr size_t kListed = std::tuple_size_v<decltype(AllStatesOf(std::declval<P&>()))>;
  // A template may list a state only for some of its arguments. Using a state that is not listed then throws.
  if constexpr (kListed > 0 && kIsTemplate<P>) {
    return true;
  } else {
    return CountStateMembers<P>() <= kListed;
  }
}

template <class P, class Context>
concept HasOnTimer = requires(P& function, Context& context) { function.OnTimer(Time{}, context); };
template <class P, class Context>
concept HasOnClockTimer = requires(P& function, Context& context) { function.OnClockTimer(Time{}, context); };
template <class P, class Context>
concept HasMisspeltOnTimer = !
HasOnTimer<P, Context> && (
                              requires(P & f, Context& context) { f.onTimer(Time{}, context); } ||
                              requires(P & f, Context& context) { f.on_timer(Time{}, context); });

template <class P>
constexpr void CheckProcessFunction() {
  static_assert(
      requires { typename P::Output; }, "A process function must name the type of its results: using Output = ...;");
  static_assert(ListsAllStates<P>(),
                "A state member of this process function is missing from States. List all of them: "
                "template <class Self> static auto States(Self& self) { return std::tie(self.first, self.second); }");
}

}  // namespace tusk::stream::process_internal
