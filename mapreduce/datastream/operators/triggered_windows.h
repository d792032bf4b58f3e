// Windows whose result a trigger asks for, or whose function sees all their records: a function for ProcessNode.
//
// Each window has content of its own, which a trigger may purge: a record goes into all of its windows, so sliding ones cost more than without a trigger.
// State: the windows of a key by the start of their first record's; records one by one, in the order in which they came.
// Thread: the task's.
#pragma once

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "mapreduce/datastream/operators/assigned_windows.h"
#include "mapreduce/datastream/operators/evictors.h"
#include "mapreduce/datastream/operators/keyed_state.h"
#include "mapreduce/datastream/operators/trigger.h"
#include "mapreduce/datastream/operators/window_node.h"

namespace tusk::stream {

// What a window makes of its records. Folded, when they need not be kept:
template <class K, class A>
struct FoldRecords {
  static constexpr bool kKeep = false;
  using Output = WindowResult<K, ResultType<A>>;
  using Accumulator = typename A::Accumulator;
  A aggregate;
};
// f(key, window, records, out), out(value) for each result.
template <class To, class F>
struct CallWithRecords {
  static constexpr bool kKeep = true;
  using Output = To;
  using Accumulator = mr::Nothing;
  F f;
};
// An aggregate of what an evictor has left.
template <class A>
struct FoldKept {
  A aggregate;
  template <class K, class T, class Out>
  void operator()(const K& key, Window window, const WindowRecords<T>& records, const Out& out) const {
    typename A::Accumulator all{};
    for (const T& record : records) aggregate.Add(all, record);
    out({key, window, ResultOf(aggregate, all)});
  }
};

struct NoEvictor {};

template <class T, class K, class Windows, WindowTrigger<T> Trigger, class Evictor, class Function>
struct TriggeredWindows {
  using Output = typename Function::Output;
  using Sides = std::tuple<T>;  // too late
  using Kept = Owned<T>;
  static_assert(!Function::kKeep || kOwning<T>, "Records that are kept cannot have std::string_view in them; use std::string.");
  static_assert(
      !Windows::kMerge || requires(const Trigger& trigger, TriggerState<Trigger, T>& state) { trigger.Merge(state, state); },
      "Sessions become one, and so must the states of their trigger: it needs a Merge(state, other).");

  // A window that has records, or whose trigger has a state.
  struct Pane {
    Window window{};
    TriggerState<Trigger, T> trigger{};
    TriggerContext::Timers timers{};
    Time wake = kMaxTime, clock_wake = kMaxTime;  // when it is looked at next
    uint64_t records = 0, numbers = 0;            // that it has; that it has ever had
    typename Function::Accumulator folded{};
    template <class Self>
    static auto Parts(Self& self) {
      return std::tie(self.window, self.trigger, self.timers, self.wake, self.clock_wake, self.records, self.numbers,
                      self.folded);
    }
  };
  using RecordId = std::pair<Time, uint64_t>;  // of a pane, and the number in it

  Windows windows;
  Clock clock = Clock::kEvents;
  Time lateness = 0;
  Trigger trigger;
  Evictor evictor;
  Function function;
  MapState<Time, Pane> panes{};
  MapState<RecordId, std::pair<Time, Kept>> records{};
  template <class Self>
  static auto States(Self& self) {
    return std::tie(self.panes, self.records);
  }

  void DescribeWindows(StateLayout* layout) const {
    layout->definition = windows.Describe(clock) + " with the trigger " + TriggerName(trigger);
    layout->lateness = lateness;
  }

  void Process(const T& value, auto& context) {
    const Time time = clock == Clock::kProcessing ? context.clock() : context.time();
    bool taken = false, late = false;
    windows.Of(value, time, [&](Window window) {
      const std::optional<Time> id = PaneFor(window, context);
      (id ? taken : late) = true;
      if (!id) return;
      Pane& pane = panes.Edit(*id);
      Keep(*id, &pane, value, time);
      TriggerContext asked(pane.window, time, context.watermark(), context.clock(), &pane.timers);
      ExecuteCommand(trigger.OnElement(value, pane.trigger, asked), *id, time, context);
    });
    if (late && !taken) context.SideLate(value);
  }
  void OnTimer(Time time, auto& context) {
    for (const Time id : Waking(&Pane::wake, time)) {
      panes.Edit(id).wake = kMaxTime;
      while (FireTimer(id, &TriggerContext::Timers::events, time, context)) continue;
      Rest(id, context);
    }
  }
  void OnClockTimer(Time time, auto& context) {
    for (const Time id : Waking(&Pane::clock_wake, time)) {
      panes.Edit(id).clock_wake = kMaxTime;
      while (FireTimer(id, &TriggerContext::Timers::clock, time - 1, context)) continue;
      Rest(id, context);
    }
  }

 private:
  Time EndOfLife(Window window) const { return window.end == kMaxTime ? kMaxTime : Later(window.last(), lateness); }
  bool IsOver(Window window, auto& context) const {
    const Time end = EndOfLife(window);
    return end != kMaxTime && (clock == Clock::kEvents ? end <= context.watermark() : end < context.clock());
  }

  // None: the window is gone, and the record too late for it.
  std::optional<Time> PaneFor(Window window, auto& context) {
    if constexpr (Windows::kMerge) {
      std::vector<Time> met;
      panes.Each([&](Time id, const Pane& pane) {
        if (windows.shape.Meet(pane.window, window)) met.push_back(id);
      });
      if (!met.empty()) {
        Grow(met.front(), window);
        for (size_t i = 1; i < met.size(); ++i) Merge(met.front(), met[i]);
        return met.front();
      }
    }
    if (IsOver(window, context)) return std::nullopt;
    if (panes.Find(window.start) == nullptr) panes.Edit(window.start).window = window;
    return window.start;
  }
  void Grow(Time id, Window by) {
    Pane& pane = panes.Edit(id);
    const Window whole = Both(pane.window, by);
    // A timer of the window's end is not one of the longer window.
    if (whole.end != pane.window.end) std::erase(pane.timers.events, pane.window.last());
    pane.window = whole;
  }
  void Merge(Time into, Time from) {
    Grow(into, panes.Find(from)->window);
    Pane &one = panes.Edit(into), &other = panes.Edit(from);
    if constexpr (Windows::kMerge) trigger.Merge(one.trigger, other.trigger);
    if constexpr (!Function::kKeep) function.aggregate.Merge(one.folded, other.folded);
    std::vector<std::pair<Time, Kept>> moved;
    records.EachFrom({from, 0}, [&](const RecordId& at, const auto& record) {
      if (at.first != from) return false;
      moved.push_back(record);
      return true;
    });
    for (auto& record : moved) records.Set({into, one.numbers++}, std::move(record));
    one.records += other.records;
    TriggerContext all(one.window, 0, 0, 0, &one.timers);
    for (const Time time : other.timers.events) {
      if (time != other.window.last()) all.SetTimer(time);
    }
    for (const Time time : other.timers.clock) all.SetClockTimer(time);
    Drop(from);
  }

  void Keep(Time id, Pane* pane, const T& value, Time time) {
    ++pane->records;
    if constexpr (Function::kKeep) {
      records.Set({id, pane->numbers++}, {time, Kept(value)});
    } else {
      function.aggregate.Add(pane->folded, value);
    }
  }

  void ExecuteCommand(TriggerResult result, Time id, Time time, auto& context) {
    if (result == TriggerResult::kFire || result == TriggerResult::kFireAndPurge) Fire(id, time, context);
    if (result == TriggerResult::kPurge || result == TriggerResult::kFireAndPurge) Purge(id);
    Rest(id, context);
  }
  void Fire(Time id, Time time, auto& context) {
    const Pane& pane = *panes.Find(id);
    if (pane.records == 0) return;
    const auto out = [give = context.At(pane.window.end == kMaxTime ? time : pane.window.last())](const Output& value) {
      give(value);
    };
    if constexpr (!Function::kKeep) {
      out({context.key(), pane.window, ResultOf(function.aggregate, pane.folded)});
    } else {
      WindowRecords<Kept> all;
      records.EachFrom({id, 0}, [&](const RecordId& at, const auto& record) {
        if (at.first == id) all.Add({&record.second, record.first, at.second});
        return at.first == id;
      });
      Evict(false, &all);
      static_assert(
          requires { function.f(context.key(), pane.window, std::as_const(all), out); },
          "The function of a window's Process must take (key, Window window, const auto& records, auto out).");
      if (!all.empty()) function.f(context.key(), pane.window, std::as_const(all), out);
      Evict(true, &all);
      if (all.removed().empty()) return;
      for (const uint64_t number : all.removed()) records.Remove(RecordId{id, number});
      panes.Edit(id).records -= all.removed().size();
    }
  }
  void Evict(bool after, WindowRecords<Kept>* all) const {
    if constexpr (WindowEvictor<Evictor, Kept>) {
      bool wants_after = false;
      if constexpr (requires { evictor.after; }) wants_after = evictor.after;
      if (wants_after == after) evictor.Evict(*all);
    }
  }
  void Purge(Time id) {
    Pane& pane = panes.Edit(id);
    pane.records = 0;
    pane.folded = {};
    RemoveRecords(id);
  }
  void RemoveRecords(Time id) {
    std::vector<RecordId> all;
    records.EachFrom({id, 0}, [&](const RecordId& at, const auto&) {
      if (at.first == id) all.push_back(at);
      return at.first == id;
    });
    for (const RecordId& at : all) records.Remove(at);
  }
  void Drop(Time id) {
    RemoveRecords(id);
    panes.Remove(id);
  }

  // In order, for what happens may add or remove some.
  std::vector<Time> Waking(Time Pane::*wake, Time time) const {
    std::vector<Time> ids;
    panes.Each([&](Time id, const Pane& pane) {
      if (pane.*wake <= time) ids.push_back(id);
    });
    return ids;
  }
  // The first timer of the window that is due, if there is one.
  bool FireTimer(Time id, std::vector<Time> TriggerContext::Timers::*timers, Time until, auto& context) {
    if (panes.Find(id) == nullptr) return false;
    Pane& pane = panes.Edit(id);
    auto& waiting = pane.timers.*timers;
    if (waiting.empty() || waiting.front() > until) return false;
    const Time due = waiting.front();
    waiting.erase(waiting.begin());
    TriggerContext asked(pane.window, due, context.watermark(), context.clock(), &pane.timers);
    TriggerResult result = TriggerResult::kContinue;
    if (timers == &TriggerContext::Timers::events) {
      if constexpr (requires { trigger.OnTimer(pane.trigger, asked); }) result = trigger.OnTimer(pane.trigger, asked);
    } else {
      if constexpr (requires { trigger.OnClockTimer(pane.trigger, asked); }) result = trigger.OnClockTimer(pane.trigger, asked);
    }
    ExecuteCommand(result, id, due, context);
    return true;
  }
  // Until its next timer or its end; a window that is over, or has nothing left to tell, goes.
  void Rest(Time id, auto& context) {
    if (panes.Find(id) == nullptr) return;
    Pane& pane = panes.Edit(id);
    // An empty session keeps its bounds, because later records still merge with it.
    const bool forgets = !Windows::kMerge && pane.records == 0 && pane.timers.events.empty() && pane.timers.clock.empty() &&
                         mr::Encode<mr::ValueCodec>(pane.trigger) == mr::Encode<mr::ValueCodec>(TriggerState<Trigger, T>{});
    if (forgets || IsOver(pane.window, context)) return Drop(id);
    const Time end = EndOfLife(pane.window);
    Time next = clock == Clock::kEvents ? end : kMaxTime, next_clock = clock == Clock::kProcessing ? end : kMaxTime;
    if (!pane.timers.events.empty()) next = std::min(next, pane.timers.events.front());
    if (!pane.timers.clock.empty()) next_clock = std::min(next_clock, pane.timers.clock.front());
    if (next < pane.wake) context.SetTimer(pane.wake = next);
    // The present moment may still get records.
    if (next_clock != kMaxTime && next_clock + 1 < pane.clock_wake) context.SetClockTimer(pane.clock_wake = next_clock + 1);
  }
};

}  // namespace tusk::stream
