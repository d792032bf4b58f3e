// When a window gives its result: what a trigger is. Those that are there: triggers.h.
//
//   struct EveryThousandBytes {                              // Window(...).Trigger(EveryThousandBytes{}).Aggregate(Count())
//     using State = uint64_t;                                // of each key and window; begins as State{}, and is stored
//     TriggerResult OnElement(const Line& line, uint64_t& bytes, TriggerContext& context) const {
//       bytes += line.text.size();
//       return bytes < 1000 ? TriggerResult::kContinue : (bytes = 0, TriggerResult::kFire);
//     }
//     TriggerResult OnTimer(uint64_t& bytes, TriggerContext& context) const;       // optional; OnClockTimer for the machine's clock
//     void Merge(uint64_t& bytes, const uint64_t& other) const;                    // for sessions, which become one
//   };
//
// A window goes when it has ended and its allowed lateness has passed, whether its trigger has fired or not.
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <chrono>
#include <concepts>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "common/base/status.h"
#include "mapreduce/datastream/keys.h"
#include "mapreduce/datastream/state_layout.h"
#include "mapreduce/datastream/time.h"
#include "mapreduce/datastream/value_bytes.h"

namespace tusk::stream {

enum class TriggerResult : uint8_t { kContinue, kFire, kPurge, kFireAndPurge };

// What a trigger may ask and set.
class TriggerContext {
 public:
  // Times of the window's timers, in order.
  struct Timers {
    std::vector<Time> events{}, clock{};
    template <class Self>
    static auto Parts(Self& self) {
      return std::tie(self.events, self.clock);
    }
  };
  TriggerContext(Window window_of, Time time_of, Time watermark_now, Time clock_now, Timers* timers)
      : window(window_of), time(time_of), watermark(watermark_now), clock(clock_now), timers_(*timers) {}

  const Window window;
  const Time time;  // of the record, or of the timer
  const Time watermark, clock;
  // The window's: each fires once, when the watermark has reached its time, or the clock has passed it.
  void SetTimer(Time at) { Set(&timers_.events, at); }
  void SetClockTimer(Time at) { Set(&timers_.clock, at); }

 private:
  static void Set(std::vector<Time>* timers, Time at) {
    const auto place = std::lower_bound(timers->begin(), timers->end(), at);
    if (place == timers->end() || *place != at) timers->insert(place, at);
  }
  Timers& timers_;
};

namespace trigger_internal {
template <class X, class T>
struct StateOf {
  using Type = typename X::State;
};
// Of triggers that keep a record.
template <class X, class T>
  requires requires { typename X::template StateFor<T>; }
struct StateOf<X, T> {
  using Type = typename X::template StateFor<T>;
};
}  // namespace trigger_internal

template <class X, class T>
using TriggerState = typename trigger_internal::StateOf<X, T>::Type;

template <class X, class T>
concept WindowTrigger = Storable<TriggerState<X, T>> &&
                        requires(const X& trigger, const T& value, TriggerState<X, T>& state, TriggerContext& context) {
                          { trigger.OnElement(value, state, context) } -> std::same_as<TriggerResult>;
                        };

// Returns the name of the trigger's type without template arguments, which can be lambdas whose names differ between builds.
template <class X>
std::string TriggerName(const X& trigger) {
  const std::string name = TypeName(typeid(X));
  if constexpr (requires { trigger.trigger; }) return name.substr(0, name.find('<')) + " of " + TriggerName(trigger.trigger);
  return name.substr(0, name.find('<'));
}

// True if the trigger has a timer callback under a name that Flink or another style would give it, and not under Tusk's.
template <class X, class State>
concept HasMisspeltTriggerCallback = (!requires(const X& x, State& s, TriggerContext& c) { x.OnTimer(s, c); } &&
                                      (
                                          requires { &X::onTimer; } || requires { &X::on_timer; } ||
                                          requires { &X::OnEventTime; } || requires { &X::onEventTime; } ||
                                          requires { &X::OnTimer; })) ||
                                     (!requires(const X& x, State& s, TriggerContext& c) { x.OnClockTimer(s, c); } &&
                                      (
                                          requires { &X::onClockTimer; } || requires { &X::on_clock_timer; } ||
                                          requires { &X::OnProcessingTime; } || requires { &X::onProcessingTime; } ||
                                          requires { &X::OnClockTimer; }));

// What is wrong with its settings, if it says so.
template <class X>
Status CheckTrigger(const X& trigger) {
  if constexpr (requires { trigger.Check(); }) return trigger.Check();
  return OkStatus();
}

}  // namespace tusk::stream
