// A function of one's own over keyed records of one or two streams, with state and timers for each key.
//
//   struct Logins {
//     using Output = Alert;
//     using Sides = std::tuple<Rejected>;                      // optional: side outputs, by type
//     ValueState<uint64_t> failures;                           // keyed_state.h
//     template <class Self> static auto States(Self& self) { return std::tie(self.failures); }   // optional, as they are
//     void Process(const Event& event, auto& context);         // one for each type of input
//     void OnTimer(Time time, auto& context);                  // optional; OnClockTimer for the machine's clock
//   };
//
// State: as keyed_cells.h; sections of timers of event time -1, of the clock -2.
// Thread: the task's.
#pragma once

#include <functional>
#include <random>
#include <tuple>
#include <utility>

#include "mapreduce/datastream/graph.h"
#include "mapreduce/datastream/operators/keyed_cells.h"
#include "mapreduce/datastream/operators/keyed_state.h"
#include "mapreduce/datastream/operators/timers.h"
#include "mapreduce/datastream/operators/watermark_merger.h"

namespace tusk::stream {

namespace process_internal {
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
auto StatesOf(P& function) {
  if constexpr (requires { P::States(function); }) {
    return P::States(function);
  } else {
    return std::tuple<>();
  }
}
}  // namespace process_internal

template <class T, class KeyOf>
struct KeyedInput {
  using Type = T;
  KeyOf key_of;
};

template <class P, class... Inputs>
class ProcessNode final : public Node {
 public:
  using First = std::tuple_element_t<0, std::tuple<Inputs...>>;
  using K = std::remove_cvref_t<std::invoke_result_t<const decltype(First::key_of)&, const typename First::Type&>>;
  using Output = typename P::Output;

  // What the function gets beside the record.
  class Context {
   public:
    explicit Context(ProcessNode* node) : node_(*node) {}
    K key() const { return K(node_.cells_.key()); }
    Time time() const { return node_.time_; }  // of the record, or of the timer
    Time watermark() const { return node_.times_.watermark; }
    // The batch's, so that a batch that runs again gives the same results.
    Time clock() const { return node_.graph_.batch.clock; }
    uint64_t Random() { return node_.random_(); }

    void operator()(const Output& value) { node_.out(value, node_.time_); }
    // Results with another time: context.At(time)(value).
    auto At(Time time) {
      return [this, time](const Output& value) { node_.out(value, time); };
    }
    template <class T>
    void Side(const T& value) {
      std::get<Emitter<T>>(node_.sides)(value, node_.time_);
    }
    void SetTimer(Time time) { node_.event_timers_.Set(time, node_.PresentKey()); }
    void RemoveTimer(Time time) { node_.event_timers_.Remove(time, node_.PresentKey()); }
    void SetClockTimer(Time time) { node_.clock_timers_.Set(time, node_.PresentKey()); }
    void RemoveClockTimer(Time time) { node_.clock_timers_.Remove(time, node_.PresentKey()); }

   private:
    ProcessNode& node_;
  };

  ProcessNode(const Graph* graph, P function, Inputs... inputs)
      : graph_(*graph),
        function_(std::move(function)),
        merger_(sizeof...(Inputs)),
        ports_(Port<Inputs>{this, std::move(inputs)}...),
        cells_(this, process_internal::StatesOf(function_), &times_) {
    size_t number = 0;
    std::apply([&](auto&... port) { ((port.number = number++), ...); }, ports_);
  }
  Emitter<Output> out;
  typename process_internal::SidesOf<P>::Emitters sides;
  template <size_t i>
  auto* port() {
    return &std::get<i>(ports_);
  }

  void TurnClock() override {
    random_.seed(graph_.batch.seed ^ number());
    times_.clock = graph_.batch.clock;
    if constexpr (requires(Context & context) { function_.OnClockTimer(Time{}, context); }) {
      FireDue(&clock_timers_, times_.clock, [this](Context& context) { function_.OnClockTimer(time_, context); });
    }
  }
  void EndLevel() override { cells_.Sweep(); }
  void SaveChanges(StateChanges* changes) override {
    merger_.Save(changes);
    event_timers_.SaveChanges(changes);
    clock_timers_.SaveChanges(changes);
    cells_.SaveChanges(changes);
  }
  void ChangeAll() override {
    merger_.ChangeAll();
    event_timers_.ChangeAll();
    clock_timers_.ChangeAll();
    cells_.ChangeAll();
  }
  uint64_t state_bytes() const override { return cells_.bytes(); }
  void Spill(uint64_t bytes, ColdState* cold) override { cells_.Spill(bytes, cold); }
  bool Load(const StateEntry& entry) override {
    if (entry.group == kAllTasks) {
      const bool loaded = merger_.Load(entry);
      times_.watermark = merger_.merged().watermark;
      return loaded;
    }
    if (entry.section == kEventTimers) return event_timers_.Load(entry);
    if (entry.section == kClockTimers) return clock_timers_.Load(entry);
    return cells_.Load(entry);
  }
  void EndLoad() override { cells_.EndLoad(); }

 private:
  static constexpr int64_t kEventTimers = -1, kClockTimers = -2;
  using States = decltype(process_internal::StatesOf(std::declval<P&>()));

  template <class Input>
  struct Port final : Receiver<typename Input::Type> {
    Port(ProcessNode* node_of, Input input_of) : node(node_of), input(std::move(input_of)) {}
    ProcessNode* node;
    Input input;
    size_t number = 0;
    void Take(const typename Input::Type& value, Time time) override {
      node->time_ = node->times_.record = time;
      node->cells_.Turn(input.key_of(value));
      Context context(node);
      node->function_.Process(value, context);
    }
    void Advance(Mark mark) override {
      if (const auto merged = node->merger_.Take(number, mark)) node->AdvanceAll(*merged);
    }
  };

  void AdvanceAll(Mark mark) {
    if constexpr (requires(Context & context) { function_.OnTimer(Time{}, context); }) {
      FireDue(&event_timers_, mark.watermark, [this](Context& context) { function_.OnTimer(time_, context); });
    }
    times_.watermark = mark.watermark;
    out.Advance(mark);
    std::apply([&](auto&... side) { (side.Advance(mark), ...); }, sides);
  }
  template <class Call>
  void FireDue(Timers* timers, Time until, const Call& call) {
    std::string key_bytes;
    Time due = 0;
    while (timers->TakeDue(until, &due, &key_bytes)) {
      mr::DecodeScratch scratch;
      Owned<K> key{};
      mr::Decode<mr::KeyCodec>(key_bytes, scratch, &key);
      if (timers == &event_timers_) times_.watermark = std::max(times_.watermark, due);
      time_ = times_.record = due;
      cells_.Turn(key);
      Context context(this);
      call(context);
    }
  }
  std::string_view PresentKey() { return key_bytes_.Of(cells_.key()); }

  const Graph& graph_;
  P function_;
  WatermarkMerger merger_;
  std::tuple<Port<Inputs>...> ports_;
  Time time_ = 0;
  StateTimes times_;
  KeyedCells<Owned<K>, States> cells_;
  Timers event_timers_{kEventTimers}, clock_timers_{kClockTimers};
  std::minstd_rand random_;
  KeyBytes key_bytes_;
};

}  // namespace tusk::stream
