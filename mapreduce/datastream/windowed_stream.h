// Windows over keyed records, and what they make of them.
//
//   events.KeyBy(...).Window(Tumbling{1min}).Aggregate(Count())
//   events.KeyBy(...).Window(Global{}).Trigger(CountTrigger{100}).Evictor(CountEvictor{1000}).Process<Alert>(f)
//
// Errors and thread: as stream.h.
#pragma once

#include <chrono>
#include <tuple>
#include <type_traits>
#include <utility>

#include "mapreduce/datastream/operators/aggregate_node.h"
#include "mapreduce/datastream/operators/process_node.h"
#include "mapreduce/datastream/operators/session_node.h"
#include "mapreduce/datastream/operators/triggered_windows.h"
#include "mapreduce/datastream/operators/triggers.h"
#include "mapreduce/datastream/operators/window_node.h"
#include "mapreduce/datastream/origin.h"

namespace tusk::stream {

using std::chrono::milliseconds;

// Windows of event time, unless `clock` says Clock::kProcessing.
struct Tumbling {
  milliseconds size{0}, offset{0};
  Clock clock = Clock::kEvents;
};
struct Sliding {
  milliseconds size{0}, slide{0}, offset{0};
  Clock clock = Clock::kEvents;
};
struct Sessions {
  milliseconds gap{0};
  bool touching = true;  // windows that only touch are one
};
// Each record's own gap: SessionsBy{[](const Event& event) { return event.is_mobile ? 10min : 2min; }}.
template <class F>
struct SessionsBy {
  F gap;
};
template <class F>
SessionsBy(F) -> SessionsBy<F>;
// So many records of a key.
struct Counted {
  uint64_t records = 0;
};
// All records of a key; a trigger says when there is a result, and may begin the window anew.
struct Global {};

// A graph that is refused is never run, but it is built to its end.
inline WindowShape Checked(const WindowShape& shape, Graph* graph) {
  const Status status = shape.Check();
  if (status.ok()) return shape;
  graph->Refuse(status);
  return {1, 1, 0, 0};
}

// Results of windows, and the records that came too late for all of theirs.
template <class Result, class T>
class Windowed : public Stream<Result> {
 public:
  Windowed(Origin<Result> results, Origin<T> late) : Stream<Result>(results), late_(late) {}
  Stream<T> Late() const { return Stream<T>(late_); }

 private:
  Origin<T> late_;
};

struct NoTrigger {};

template <class T, class KeyOf, class Shape, class X = NoTrigger, class E = NoEvictor>
class WindowedStream {
 public:
  WindowedStream(Origin<T> from, KeyOf key_of, Shape shape, milliseconds lateness = milliseconds(0), X trigger = {},
                 E evictor = {})
      : from_(from),
        key_of_(std::move(key_of)),
        shape_(std::move(shape)),
        lateness_(lateness),
        trigger_(std::move(trigger)),
        evictor_(std::move(evictor)) {}

  // How long after its end a window still takes records in, each of which gives a corrected result.
  WindowedStream AllowedLateness(milliseconds lateness) const { return {from_, key_of_, shape_, lateness, trigger_, evictor_}; }
  // When there is a result: triggers.h. Without one it is at the window's end.
  template <class Other>
  WindowedStream<T, KeyOf, Shape, Other, E> Trigger(Other trigger) const {
    static_assert(WindowTrigger<Other, T>,
                  "A trigger has a State, and an OnElement(record, state, context) that answers a TriggerResult.");
    static_assert(
        !HasMisspeltTriggerCallback<Other, TriggerState<Other, T>>,
        "Declare a trigger's timer callbacks as TriggerResult OnTimer(State&, TriggerContext&) const, and OnClockTimer alike.");
    static_assert(!std::is_same_v<Shape, Counted>, "Counted windows have a trigger; take Window(Global{}) with one of your own.");
    return {from_, key_of_, shape_, lateness_, std::move(trigger), evictor_};
  }
  // Which records go before or after a result: evictors.h.
  template <class Other>
  WindowedStream<T, KeyOf, Shape, X, Other> Evictor(Other evictor) const {
    static_assert(WindowEvictor<Other, Owned<T>>, "An evictor has an Evict(records).");
    return {from_, key_of_, shape_, lateness_, trigger_, std::move(evictor)};
  }

  // (key, window, value) for each key that a window has.
  template <Aggregator<T> A>
  auto Aggregate(A aggregate) const {
    if constexpr (!std::is_same_v<E, NoEvictor>) {
      return Process<WindowResult<K, ResultType<A>>>(FoldKept<A>{std::move(aggregate)});
    } else if constexpr (!std::is_same_v<X, NoTrigger> || std::is_same_v<Shape, Global>) {
      return AddTriggered(FoldRecords<K, A>{std::move(aggregate)});
    } else if constexpr (std::is_same_v<Shape, Counted>) {
      CheckCount();
      auto* node = from_.graph->template Add<AggregateNode<T, KeyOf, A>>("count window", from_.level, key_of_,
                                                                         std::move(aggregate), shape_.records);
      from_.out->Add(node);
      return Stream<typename AggregateNode<T, KeyOf, A>::Output>({from_.graph, &node->out, from_.level, from_.sources});
    } else if constexpr (requires { shape_.gap; }) {
      const auto gap_of = GapOf();
      return After(from_.graph->template Add<SessionNode<T, KeyOf, decltype(GapOf()), A>>(
          "sessions", from_.level, key_of_, CheckedSessions(), gap_of, std::move(aggregate)));
    } else {
      return After(from_.graph->template Add<WindowNode<T, KeyOf, A>>("window", from_.level, from_.graph, shape_.clock, key_of_,
                                                                      CheckedShape(), std::move(aggregate)));
    }
  }
  template <class F>
  auto Reduce(F fold) const {
    return Aggregate(Folded<T, F>{std::move(fold)});
  }
  // f(key, window, records, out) with all records of the window (evictors.h): out(value) for each result.
  template <class To, class F>
  auto Process(F f) const {
    return AddTriggered(CallWithRecords<To, F>{std::move(f)});
  }

 private:
  using K = std::remove_cvref_t<std::invoke_result_t<const KeyOf&, const T&>>;

  template <class Node>
  auto After(Node* node) const {
    from_.out->Add(node);
    return Windowed<typename Node::Output, T>({from_.graph, &node->out, from_.level, from_.sources},
                                              {from_.graph, &node->late, from_.level, from_.sources});
  }
  void CheckCount() const {
    if (shape_.records == 0) from_.graph->Refuse(InvalidArgument("a window by count has at least 1 record"));
  }
  WindowShape CheckedShape() const {
    WindowShape windows{shape_.size.count(), shape_.size.count(), shape_.offset.count(), lateness_.count()};
    if constexpr (requires { shape_.slide; }) windows.slide = shape_.slide.count();
    return Checked(windows, from_.graph);
  }
  SessionShape CheckedSessions() const {
    SessionShape sessions{.gap = 1, .lateness = lateness_.count()};
    if constexpr (std::is_same_v<Shape, Sessions>) sessions.gap = shape_.gap.count(), sessions.touching = shape_.touching;
    from_.graph->Refuse(sessions.Check());
    return sessions;
  }
  auto GapOf() const {
    if constexpr (std::is_same_v<Shape, Sessions>) {
      return [gap = shape_.gap.count()](const T&) -> Time { return gap; };
    } else {
      return [gap = shape_.gap](const T& value) -> Time { return milliseconds(gap(value)).count(); };
    }
  }

  auto Windows() const {
    if constexpr (std::is_same_v<Shape, Global> || std::is_same_v<Shape, Counted>) {
      return GlobalWindow{};
    } else if constexpr (requires { shape_.gap; }) {
      return MergingWindows<decltype(GapOf())>{CheckedSessions(), GapOf()};
    } else {
      return RegularWindows{CheckedShape()};
    }
  }
  // The given one, or what the shape does by itself.
  template <class Then>
  auto WithTrigger(const Then& then) const {
    if constexpr (!std::is_same_v<X, NoTrigger>) {
      return then(trigger_);
    } else if constexpr (std::is_same_v<Shape, Counted>) {
      CheckCount();
      return then(PurgingTrigger{CountTrigger{shape_.records}});
    } else {
      static_assert(!std::is_same_v<Shape, Global>, "A global window never ends: give it a Trigger(...).");
      return then(EndTrigger{ClockOf()});
    }
  }
  Clock ClockOf() const {
    if constexpr (requires { shape_.clock; }) return shape_.clock;
    return Clock::kEvents;
  }
  template <class Function>
  auto AddTriggered(Function function) const {
    return WithTrigger([&]<class Y>(const Y& trigger) {
      using P = TriggeredWindows<T, K, decltype(Windows()), Y, E, Function>;
      using Operator = ProcessNode<P, KeyedInput<T, KeyOf>>;
      from_.graph->Refuse(CheckTrigger(trigger));
      auto* node = from_.graph->template Add<Operator>(
          "triggered window", from_.level, from_.graph,
          P{Windows(), ClockOf(), lateness_.count(), trigger, evictor_, std::move(function)}, KeyedInput<T, KeyOf>{key_of_});
      from_.out->Add(node->template port<0>());
      return Windowed<typename P::Output, T>({from_.graph, &node->out, from_.level, from_.sources},
                                             {from_.graph, &std::get<0>(node->sides), from_.level, from_.sources});
    });
  }

  Origin<T> from_;
  KeyOf key_of_;
  Shape shape_;
  milliseconds lateness_;
  X trigger_;
  E evictor_;
};

}  // namespace tusk::stream
