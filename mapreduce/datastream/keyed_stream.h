// Streams behind KeyBy: functions with state, joins, and windows (windowed_stream.h).
//
// Errors and thread: as stream.h.
#pragma once

#include <algorithm>
#include <tuple>
#include <utility>

#include "mapreduce/datastream/operators/aggregate_node.h"
#include "mapreduce/datastream/operators/broadcast_node.h"
#include "mapreduce/datastream/operators/join_node.h"
#include "mapreduce/datastream/operators/process_node.h"
#include "mapreduce/datastream/operators/program_node.h"
#include "mapreduce/datastream/origin.h"
#include "mapreduce/datastream/record_forms.h"
#include "mapreduce/datastream/windowed_stream.h"

namespace tusk::stream {

// Results of a function with state, and its side outputs by their type.
template <class Node>
class Processed : public Stream<typename Node::Output> {
 public:
  Processed(Origin<typename Node::Output> results, Node* node) : Stream<typename Node::Output>(results), node_(node) {}
  template <class T>
  Stream<T> Side() const {
    const auto end = this->End();
    return Stream<T>({end.graph, &std::get<Emitter<T>>(node_->sides), end.level, end.sources});
  }

 private:
  Node* node_;
};

// A stream whose records reach every task, in the same order. Connect another stream to it.
template <class B>
class BroadcastStream {
 public:
  explicit BroadcastStream(Origin<B> from) : from_(from) {}
  const Origin<B>& from() const { return from_; }

 private:
  Origin<B> from_;
};

template <class T, class KeyOf, class B>
class BroadcastConnected {
  static_assert(Storable<T>, "Records that meet a broadcast stream must be storable: Map them to a struct with Parts first.");

 public:
  BroadcastConnected(Origin<T> from, KeyOf key_of, Origin<B> broadcast)
      : from_(from), key_of_(std::move(key_of)), broadcast_(broadcast) {}

  // The function has Process for the records of the main stream, and ProcessBroadcast for the others.
  template <class P>
  auto Process(P function) const {
    process_internal::CheckProcessFunction<P>();
    using Operator = ProcessNode<P, KeyedInput<T, KeyOf>>;
    static_assert(Operator::kIsKeyed || process_internal::kStateCount<P, false> == 0,
                  "Keyed state needs a keyed stream: put KeyBy before Connect.");
    Graph* const graph = from_.graph;
    const uint32_t level = std::max(from_.level, broadcast_.level);
    const bool is_timed = (graph->timed_sources & broadcast_.sources) != 0;
    auto* front = graph->template Add<BroadcastNode<T, B>>("broadcast state", level, graph->place(), is_timed, from_.level == 0);
    Operator* node = graph->template Add<Operator>("process", level, graph, std::move(function), KeyedInput<T, KeyOf>{key_of_});
    front->SetStates(process_internal::StatesOf<true>(node->function()));
    front->process_broadcast = [node](const B& value, Time time) { node->TakeBroadcast(value, time); };
    from_.out->Add(front->main_port());
    broadcast_.out->Add(front->broadcast_port());
    front->out.Add(node->template port<0>());
    // The results no longer belong to a split of any source.
    return Processed<Operator>({graph, &node->out, level, 0}, node);
  }

 private:
  Origin<T> from_;
  KeyOf key_of_;
  Origin<B> broadcast_;
};

template <class T, class KeyOf>
class KeyedStream {
 public:
  using Type = T;
  KeyedStream(Origin<T> from, KeyOf key_of) : from_(from), key_of_(std::move(key_of)) {}

  // Tumbling, Sliding, Sessions, SessionsBy, Counted or Global.
  template <class Shape>
  WindowedStream<T, KeyOf, Shape> Window(Shape shape) const {
    return {from_, key_of_, std::move(shape)};
  }
  // (key, value) after each record: what the key's records make so far.
  template <Aggregator<T> A>
  auto Aggregate(A aggregate) const {
    return After(from_.graph->template Add<AggregateNode<T, KeyOf, A>>("aggregate", from_.level, key_of_, std::move(aggregate),
                                                                       uint64_t{0}));
  }
  template <class F>
  auto Reduce(F fold) const {
    return Aggregate(Folded<T, F>{std::move(fold)});
  }
  // process_node.h
  template <class P>
  auto Process(P function) const {
    CheckWithoutBroadcast<P>();
    using Operator = ProcessNode<P, KeyedInput<T, KeyOf>>;
    Operator* node = from_.graph->template Add<Operator>("process", from_.level, from_.graph, std::move(function),
                                                         KeyedInput<T, KeyOf>{key_of_});
    from_.out->Add(node->template port<0>());
    return Processed<Operator>({from_.graph, &node->out, from_.level, from_.sources}, node);
  }

  // As Stream::Through, and each process gets all records of its keys.
  template <class Append = AsText>
  auto Through(Program program, Append append = {}) const {
    return Stream<T>(from_).Through(std::move(program), std::move(append));
  }

  // Two streams with keys of the same type.
  template <class R, class KeyOfR>
  class Connected {
   public:
    Connected(KeyedStream left, KeyedStream<R, KeyOfR> right) : left_(std::move(left)), right_(std::move(right)) {}
    // A function with a Process for the records of each side.
    template <class P>
    auto Process(P function) const {
      CheckWithoutBroadcast<P>();
      using Operator = ProcessNode<P, KeyedInput<T, KeyOf>, KeyedInput<R, KeyOfR>>;
      const auto [graph, level, sources] = Both();
      Operator* node = graph->template Add<Operator>("connected process", level, graph, std::move(function),
                                                     KeyedInput<T, KeyOf>{left_.key_of_}, KeyedInput<R, KeyOfR>{right_.key()});
      left_.from_.out->Add(node->template port<0>());
      right_.from().out->Add(node->template port<1>());
      return Processed<Operator>({graph, &node->out, level, sources}, node);
    }
    // f(left, right) for the pairs of each window.
    template <class F>
    auto Join(Tumbling shape, F f) const {
      static_assert(TakesRecords<F, T, R>, "The function of Join must take a record of the left and one of the right stream.");
      using Operator = WindowJoinNode<T, KeyOf, R, KeyOfR, F>;
      const auto [graph, level, sources] = Both();
      const WindowShape windows{shape.size.count(), shape.size.count(), shape.offset.count(), 0};
      Operator* node =
          graph->template Add<Operator>("window join", level, left_.key_of_, right_.key(), Checked(windows, graph), std::move(f));
      left_.from_.out->Add(node->left());
      right_.from().out->Add(node->right());
      return Stream<typename Operator::Output>({graph, &node->out, level, sources});
    }
    // f(left, right) for the pairs whose times lie so near: right - left from `lower` to `upper`, both included.
    template <class F>
    auto Join(milliseconds lower, milliseconds upper, F f) const {
      static_assert(TakesRecords<F, T, R>, "The function of Join must take a record of the left and one of the right stream.");
      if (lower > upper)
        left_.from_.graph->Refuse(InvalidArgument("the lower bound of an interval join lies above the upper one"));
      return Process(IntervalJoin<T, R, F>{lower.count(), upper.count(), std::move(f)});
    }

   private:
    std::tuple<Graph*, uint32_t, uint64_t> Both() const {
      return {left_.from_.graph, std::max(left_.from_.level, right_.from().level), left_.from_.sources | right_.from().sources};
    }
    KeyedStream left_;
    KeyedStream<R, KeyOfR> right_;
  };
  template <class R, class KeyOfR>
  Connected<R, KeyOfR> Connect(KeyedStream<R, KeyOfR> right) const {
    return {*this, std::move(right)};
  }
  template <class B>
  BroadcastConnected<T, KeyOf, B> Connect(const BroadcastStream<B>& broadcast) const {
    return {from_, key_of_, broadcast.from()};
  }

  const Origin<T>& from() const { return from_; }
  const KeyOf& key() const { return key_of_; }

 private:
  template <class P>
  static constexpr void CheckWithoutBroadcast() {
    process_internal::CheckProcessFunction<P>();
    static_assert(process_internal::kStateCount<P, true> == 0,
                  "A BroadcastState needs Connect(other.Broadcast()) before Process.");
  }
  template <class Node>
  auto After(Node* node) const {
    from_.out->Add(node);
    return Stream<typename Node::Output>({from_.graph, &node->out, from_.level, from_.sources});
  }

  Origin<T> from_;
  KeyOf key_of_;
};

}  // namespace tusk::stream
