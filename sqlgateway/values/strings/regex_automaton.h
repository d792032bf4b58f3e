// A nondeterministic automaton for a part of a regular expression. It is built by Thompson's construction, and is simulated in all
// of its states at once, so that a run takes time proportional to the length of the text times the number of states.
//
// It knows nothing of groups, and takes a back reference to match any text. Regex narrows its matches down.
// Thread: one, because a run uses buffers of the automaton.
#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sqlgateway/values/strings/regex_parser.h"

namespace tusk::sql::strings {

// A part of a text, as byte offsets.
struct Span {
  size_t begin = 0, end = 0;
};

class RegexAutomaton {
 public:
  enum class Direction { kForward, kBackward };

  // Returns the number of states that an automaton for the node would have, or any number above `limit` if it has more.
  static size_t CountStates(const RegexNode& node, size_t limit);

  // Matches the sequence of `nodes`, repeated between `min` and `max` times. The tree must outlive the automaton.
  RegexAutomaton(const RegexTree& tree, std::span<const RegexNode> nodes, Direction direction, uint32_t min = 1,
                 uint32_t max = 1);

  // Returns each offset up to `limit` at which a match that starts at `from` can end, the nearest first. A backward automaton
  // starts at the end of a match and returns its beginnings.
  std::vector<size_t> Ends(std::string_view text, size_t from, size_t limit, bool stops_at_first = false);
  // Returns the leftmost match at or after `from`, and of those the longest or the shortest. The automaton must run forward.
  std::optional<Span> Search(std::string_view text, size_t from, bool prefers_shortest);

 private:
  struct State {
    enum class Kind : uint8_t { kAccept, kCharacter, kAnyCharacter, kFork, kConstraint };
    Kind kind = Kind::kAccept;
    RegexNode::Constraint constraint = RegexNode::Constraint::kTextStart;
    uint32_t next = 0;
    // This is the set of kCharacter, the second successor of kFork, or the index in lookarounds_ of kConstraint.
    uint32_t operand = 0;
  };
  struct Thread {
    uint32_t state = 0;
    size_t begin = 0;
  };

  // Each of these adds states that continue at `next`, and returns the first of them.
  uint32_t Add(State state);
  uint32_t Compile(const RegexNode& node, uint32_t next);
  uint32_t CompileSequence(std::span<const RegexNode> nodes, uint32_t next);
  uint32_t CompileRepeat(std::span<const RegexNode> nodes, uint32_t min, uint32_t max, uint32_t next);
  void FindFirstBytes();

  bool Accepts(const State& state, char32_t character) const;
  bool Holds(const State& state, std::string_view text, size_t at);
  // Adds the thread, and all that it reaches without reading a character, to threads_.
  void Follow(Thread thread, std::string_view text, size_t at);
  // Forgets all threads, to begin the set for another offset.
  void Clear();
  // Moves the threads that began before `begin_limit` over one character, which leads to the offset `at`.
  void Step(char32_t character, std::string_view text, size_t at, size_t begin_limit);

  const RegexTree& tree_;
  const Direction direction_;
  std::vector<State> states_;
  std::vector<std::unique_ptr<RegexAutomaton>> lookarounds_;
  uint32_t start_ = 0;
  // A match that is not empty starts with one of these bytes. All are set if a match can be empty.
  std::bitset<256> first_bytes_;

  // The threads are ordered by their beginnings, so that the leftmost one occupies a state.
  std::vector<Thread> threads_, previous_threads_;
  std::optional<size_t> accepted_begin_;
  std::vector<uint64_t> visited_in_;
  uint64_t generation_ = 0;
  std::vector<uint32_t> pending_;
};

}  // namespace tusk::sql::strings
