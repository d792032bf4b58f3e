// The totals of each key in a window that slides over many slices: a few merges for each slice that a key is in, however many slices a window has.
//
// Time is cut at the multiples of the windows' size, so each window has one border. A part of a key before it keeps the sum from itself to the border, one
// behind it the sum from the border to itself, and the total is two of these (after van Herk 1992, and Gil and Werman 1993). The border does not depend on
// when the task began: sums of floating-point numbers are the same after a restart, and so is the order of the keys.
// State: none; all follows from the slices.
// Thread: the task's.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "mapreduce/datastream/operators/key_table.h"
#include "mapreduce/datastream/time.h"

namespace tusk::stream {

template <class Key, class A>
class SlidingSums {
 public:
  using Accumulator = typename A::Accumulator;
  using Piece = KeyTable<Key, Accumulator>;

  // `aggregate` outlives it.
  SlidingSums(const A* aggregate, Time offset) : aggregate_(*aggregate), offset_(offset) {}

  // To a later window of the same size. `slices`: by their start.
  void Slide(Window window, const std::map<Time, Piece>& slices) {
    const auto end = slices.lower_bound(window.end);
    for (auto slice = slices.lower_bound(std::max(window.start, window_.end)); slice != end; ++slice) {
      for (uint32_t place = 0; place < slice->second.places(); ++place) Put(slice->first, place, slice->second[place]);
    }
    window_ = window;
    Leave();
    const Time border = StartOf(window.end, window.end - window.start, offset_);
    if (std::exchange(border_, border) == border) return;
    for (const Rank& rank : order_) SumAnew(&rows_[rank.row].value);
  }

  // A late record has changed this place of a slice.
  void Change(Time start, const Piece& slice, uint32_t place) {
    if (window_.start <= start && start < window_.end) Put(start, place, slice[place]);
  }

  // Behind Slide: take(key, total), in the order in which the slices have the keys first.
  template <class Take>
  void Each(const Take& take) const {
    constexpr size_t kAhead = 16;  // rows lie anywhere in memory
    for (size_t at = 0; at < order_.size(); ++at) {
      if (at + kAhead < order_.size()) __builtin_prefetch(&rows_[order_[at + kAhead].row].value.total);
      const auto& row = rows_[order_[at].row];
      take(row.key, row.value.total);
    }
  }

 private:
  struct Part {
    Time slice = 0;
    uint32_t place = 0;
    Accumulator own{}, sum{};
  };
  struct Row {
    Accumulator total{};
    std::vector<Part> parts{};  // by time; those before `first` have left the window
    uint32_t first = 0;
    bool moves = false;  // its first part is another one, and it waits for its rank
  };
  struct Rank {
    Time slice = 0;
    uint32_t place = 0, row = 0;
    bool operator<(const Rank& other) const { return std::pair(slice, place) < std::pair(other.slice, other.place); }
  };
  static constexpr uint32_t kMoved = Piece::kNone;  // in a rank that its row has given up

  void Put(Time slice, uint32_t place, const typename Piece::Entry& entry) {
    const uint32_t number = rows_.FindOrAdd(entry.key);
    Row& row = rows_[number].value;
    size_t at = row.parts.size();
    while (at > row.first && row.parts[at - 1].slice >= slice) --at;
    if (at == row.parts.size() || row.parts[at].slice != slice) {
      if (at == row.first) Move(number);
      row.parts.insert(row.parts.begin() + static_cast<ptrdiff_t>(at), Part{slice, place});
    }
    row.parts[at].own = entry.value;
    slice < border_ ? SumBackward(at, &row) : SumForward(at, &row);
    SumTotal(&row);
  }
  void Move(uint32_t number) {
    Row& row = rows_[number].value;
    if (std::exchange(row.moves, true)) return;
    moving_.push_back(number);
    if (!row.parts.empty()) std::lower_bound(order_.begin(), order_.end(), RankOf(number))->row = kMoved;
  }
  Rank RankOf(uint32_t number) const {
    const Row& row = rows_[number].value;
    return {row.parts[row.first].slice, row.parts[row.first].place, number};
  }

  // Parts before the window go, and their keys stand where their next part does.
  void Leave() {
    for (auto rank = order_.begin(); rank != order_.end() && rank->slice < window_.start; ++rank) {
      if (rank->row != kMoved) moving_.push_back(std::exchange(rank->row, kMoved));
    }
    std::erase_if(order_, [](const Rank& rank) { return rank.row == kMoved; });
    const auto stayed = static_cast<ptrdiff_t>(order_.size());
    for (const uint32_t number : moving_) {
      Row& row = rows_[number].value;
      row.moves = false;
      while (row.first < row.parts.size() && row.parts[row.first].slice < window_.start) ++row.first;
      if (row.first == row.parts.size()) {
        rows_.Forget(number);
      } else {
        SumTotal(&row);
        order_.push_back(RankOf(number));
      }
    }
    moving_.clear();
    std::sort(order_.begin() + stayed, order_.end());
    std::inplace_merge(order_.begin(), order_.begin() + stayed, order_.end());
  }

  // From a part before the border to the first one.
  void SumBackward(size_t from, Row* row) const {
    std::vector<Part>& parts = row->parts;
    for (size_t at = from + 1; at-- > row->first;) {
      parts[at].sum = parts[at].own;
      if (at + 1 < parts.size() && parts[at + 1].slice < border_) aggregate_.Merge(parts[at].sum, parts[at + 1].sum);
    }
  }
  // From a part behind the border to the last one.
  void SumForward(size_t from, Row* row) const {
    std::vector<Part>& parts = row->parts;
    for (size_t at = from; at < parts.size(); ++at) {
      const bool follows = at > row->first && parts[at - 1].slice >= border_;
      parts[at].sum = follows ? parts[at - 1].sum : parts[at].own;
      if (follows) aggregate_.Merge(parts[at].sum, parts[at].own);
    }
  }
  void SumTotal(Row* row) const {
    const Part &first = row->parts[row->first], &last = row->parts.back();
    row->total = first.slice < border_ ? first.sum : last.sum;
    if (first.slice < border_ && last.slice >= border_) aggregate_.Merge(row->total, last.sum);
  }
  // At a new border: once in the life of each part.
  void SumAnew(Row* row) const {
    std::vector<Part>& parts = row->parts;
    parts.erase(parts.begin(), parts.begin() + std::exchange(row->first, 0));
    const auto behind =
        std::partition_point(parts.begin(), parts.end(), [this](const Part& part) { return part.slice < border_; });
    const auto before = static_cast<size_t>(behind - parts.begin());
    if (before > 0) SumBackward(before - 1, row);
    SumForward(before, row);
    SumTotal(row);
  }

  const A& aggregate_;
  const Time offset_;
  Window window_{kMinTime, kMinTime};
  Time border_ = kMinTime;
  KeyTable<Key, Row> rows_;
  std::vector<Rank> order_;
  std::vector<uint32_t> moving_;  // rows without a rank
};

}  // namespace tusk::stream
