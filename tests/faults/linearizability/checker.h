// Whether calls that overlapped could have happened one at a time, each between its begin and its end, with the answers they got.
//
//   const auto verdict = Check<ZnodeModel>(operations_of_one_znode);
//
// Sources: Wing and Gong, "Testing and verifying concurrent objects" (JPDC 17, 1993) for the search; Lowe, "Testing for
//          linearizability" (CCPE 29, 2017) for what makes it quick: no configuration is visited twice (section 3.1), and an
//          operation takes its place only when one that ends can wait no longer (section 4, just-in-time linearization); Horn
//          and Kroening, "Faster linearizability checking via P-compositionality" (FORTE 2015, definition 6) for checking each
//          part of the state alone, which is the caller's to do (SplitByZnode).
//
// A model has: State (its default is the beginning; ==), Operation (with begin and end), and
//   size_t Hash(const State&)
//   bool IsRead(const Operation&)                                     never changes a state
//   std::optional<State> Apply(const State&, const Operation&)        nothing: the answer does not fit this state
// An operation that ends at kNever has no answer: it may have happened at any time since its begin, or not at all.
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <bitset>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tusk::linearizability {

inline constexpr int64_t kNever = std::numeric_limits<int64_t>::max();
inline constexpr size_t kMaxOpen = 256;  // operations that overlap
inline constexpr size_t kMaxConfigurations = 3'000'000;

enum class Outcome { kLinearizable, kNotLinearizable, kUndecided };  // the last: more than the limits allow

template <class Model>
struct Verdict {
  Outcome outcome = Outcome::kLinearizable;
  // When it is not linearizable: the operation by whose end no order is left (all that ended before can be ordered), and what the
  // state could be until then.
  size_t stuck = 0;
  std::vector<typename Model::State> states = {};
};

template <class Model>
class Search {
 public:
  using State = typename Model::State;
  using Operation = typename Model::Operation;
  Search(std::span<const Operation> operations, size_t limit) : operations_(operations), limit_(limit) { FindEnds(); }

  Verdict<Model> Run() {
    if (too_many_open_) return {Outcome::kUndecided};
    Visit({});
    while (!open_.empty()) {
      if (seen_.size() > limit_) return {Outcome::kUndecided};
      const Configuration at = open_.back();
      open_.pop_back();
      if (at.end == ends_.size()) return {};
      Remember(at);
      if (at.done[ends_[at.end].slot]) {
        Configuration next = at;
        next.done.reset(ends_[next.end++].slot);
        Visit(next);
      } else {
        Linearize(at);
      }
    }
    return {Outcome::kNotLinearizable, ends_[furthest_].operation, std::move(states_)};
  }

 private:
  struct Place {
    size_t slot = 0;  // in Configuration::done, while the operation is open
    size_t operation = 0;
  };
  struct End : Place {
    std::vector<Place> open;  // all that had begun and not ended, the most promising last
  };
  // All before `end` have ended and have their places; so have those of `done`, which are still open.
  struct Configuration {
    size_t end = 0;
    std::bitset<kMaxOpen> done;
    State state{};
    bool operator==(const Configuration&) const = default;
  };
  struct Hash {
    size_t operator()(const Configuration& at) const {
      size_t hash = Model::Hash(at.state) * 0x9E3779B97F4A7C15 + std::hash<std::bitset<kMaxOpen>>()(at.done);
      return hash * 0x9E3779B97F4A7C15 + at.end;
    }
  };
  bool MayBeLeftOut(size_t operation) const { return operations_[operation].end == kNever; }

  void FindEnds() {
    struct Event {
      int64_t time = 0;
      bool ends = false;  // at the same time they overlap
      size_t operation = 0;
    };
    std::vector<Event> events;
    for (size_t i = 0; i < operations_.size(); ++i) {
      if (MayBeLeftOut(i) && Model::IsRead(operations_[i])) continue;  // tells nothing
      events.push_back({operations_[i].begin, false, i});
      if (!MayBeLeftOut(i)) events.push_back({operations_[i].end, true, i});
    }
    std::sort(events.begin(), events.end(), [](const Event& a, const Event& b) {
      return std::tie(a.time, a.ends, a.operation) < std::tie(b.time, b.ends, b.operation);
    });
    std::vector<Place> open;
    std::bitset<kMaxOpen> taken;
    for (const Event& event : events) {
      if (!event.ends) {
        size_t slot = 0;
        while (slot < kMaxOpen && taken[slot]) ++slot;
        if (slot == kMaxOpen) {
          too_many_open_ = true;
          return;
        }
        taken.set(slot);
        open.push_back({slot, event.operation});
        continue;
      }
      const auto own =
          std::find_if(open.begin(), open.end(), [&](const Place& place) { return place.operation == event.operation; });
      End end;
      static_cast<Place&>(end) = *own;
      // What never ended is tried last, and what ends now first.
      for (const bool optional : {true, false}) {
        for (const Place& place : open) {
          if (place.operation != event.operation && MayBeLeftOut(place.operation) == optional) end.open.push_back(place);
        }
      }
      end.open.push_back(*own);
      taken.reset(own->slot);
      open.erase(own);
      ends_.push_back(std::move(end));
    }
  }

  void Visit(const Configuration& at) {
    if (seen_.insert(at).second) open_.push_back(at);
  }

  // One of the open operations happens next.
  void Linearize(const Configuration& at) {
    const std::vector<Place>& open = ends_[at.end].open;
    const auto happens = [&](const Place& place, const State& state) {
      Configuration next = at;
      next.done.set(place.slot);
      next.state = state;
      Visit(next);
    };
    // A read whose answer fits can as well take its place at once: nothing depends on it.
    for (const Place& place : open) {
      if (at.done[place.slot] || !Model::IsRead(operations_[place.operation])) continue;
      if (const auto state = Model::Apply(at.state, operations_[place.operation])) return happens(place, *state);
    }
    for (const Place& place : open) {
      if (at.done[place.slot] || Model::IsRead(operations_[place.operation])) continue;
      const auto state = Model::Apply(at.state, operations_[place.operation]);
      if (state && !(MayBeLeftOut(place.operation) && *state == at.state)) happens(place, *state);
    }
  }

  void Remember(const Configuration& at) {
    if (at.end > furthest_) states_.clear();
    furthest_ = std::max(furthest_, at.end);
    if (at.end == furthest_ && std::find(states_.begin(), states_.end(), at.state) == states_.end()) states_.push_back(at.state);
  }

  const std::span<const Operation> operations_;
  const size_t limit_;
  bool too_many_open_ = false;
  std::vector<End> ends_;  // in time
  std::vector<Configuration> open_;
  std::unordered_set<Configuration, Hash> seen_;
  size_t furthest_ = 0;  // an end that no configuration has got past
  std::vector<State> states_;
};

template <class Model>
Verdict<Model> Check(std::span<const typename Model::Operation> operations, size_t limit = kMaxConfigurations) {
  return Search<Model>(operations, limit).Run();
}

}  // namespace tusk::linearizability
