#include "sqlgateway/values/strings/regex_automaton.h"

#include <algorithm>
#include <utility>

#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {

size_t RegexAutomaton::CountStates(const RegexNode& node, size_t limit) {
  size_t count = 2;
  for (const RegexNode& child : node.children) count += CountStates(child, limit);
  if (node.kind == RegexNode::Kind::kRepeat) count *= node.max == RegexNode::kUnbounded ? node.min + 1 : node.max;
  return std::min(count, limit + 1);
}

RegexAutomaton::RegexAutomaton(const RegexTree& tree, std::span<const RegexNode> nodes, Direction direction, uint32_t min,
                               uint32_t max)
    : tree_(tree), direction_(direction) {
  start_ = CompileRepeat(nodes, min, max, Add({}));
  visited_in_.resize(states_.size());
  FindFirstBytes();
}

uint32_t RegexAutomaton::Add(State state) {
  states_.push_back(state);
  return static_cast<uint32_t>(states_.size() - 1);
}

uint32_t RegexAutomaton::CompileSequence(std::span<const RegexNode> nodes, uint32_t next) {
  for (size_t i = 0; i < nodes.size(); ++i)
    next = Compile(nodes[direction_ == Direction::kForward ? nodes.size() - 1 - i : i], next);
  return next;
}

uint32_t RegexAutomaton::CompileRepeat(std::span<const RegexNode> nodes, uint32_t min, uint32_t max, uint32_t next) {
  uint32_t first = next;
  if (max == RegexNode::kUnbounded) {
    first = Add({.kind = State::Kind::kFork, .next = next});
    const uint32_t body = CompileSequence(nodes, first);
    states_[first].operand = body;
  } else {
    for (uint32_t i = min; i < max; ++i)
      first = Add({.kind = State::Kind::kFork, .next = next, .operand = CompileSequence(nodes, first)});
  }
  for (uint32_t i = 0; i < min; ++i) first = CompileSequence(nodes, first);
  return first;
}

uint32_t RegexAutomaton::Compile(const RegexNode& node, uint32_t next) {
  switch (node.kind) {
    case RegexNode::Kind::kCharacter: return Add({.kind = State::Kind::kCharacter, .next = next, .operand = node.number});
    case RegexNode::Kind::kSequence:
    case RegexNode::Kind::kCapture: return CompileSequence(node.children, next);
    case RegexNode::Kind::kRepeat: return CompileRepeat(node.children, node.min, node.max, next);
    case RegexNode::Kind::kAlternatives: {
      uint32_t first = Compile(node.children[0], next);
      for (size_t i = 1; i < node.children.size(); ++i)
        first = Add({.kind = State::Kind::kFork, .next = first, .operand = Compile(node.children[i], next)});
      return first;
    }
    case RegexNode::Kind::kBackReference: {
      const uint32_t loop = Add({.kind = State::Kind::kFork, .next = next});
      const uint32_t body = Add({.kind = State::Kind::kAnyCharacter, .next = loop});
      states_[loop].operand = body;
      return loop;
    }
    case RegexNode::Kind::kConstraint: break;
  }
  const auto lookaround = static_cast<uint32_t>(lookarounds_.size());
  if (!node.children.empty()) {
    const bool is_ahead = node.constraint == RegexNode::Constraint::kAhead || node.constraint == RegexNode::Constraint::kNotAhead;
    lookarounds_.push_back(
        std::make_unique<RegexAutomaton>(tree_, node.children, is_ahead ? Direction::kForward : Direction::kBackward));
  }
  return Add({.kind = State::Kind::kConstraint, .constraint = node.constraint, .next = next, .operand = lookaround});
}

void RegexAutomaton::FindFirstBytes() {
  ++generation_;
  for (pending_.push_back(start_); !pending_.empty();) {
    const uint32_t index = pending_.back();
    pending_.pop_back();
    if (std::exchange(visited_in_[index], generation_) == generation_) continue;
    const State& state = states_[index];
    if (state.kind == State::Kind::kFork) pending_.push_back(state.operand);
    if (state.kind == State::Kind::kFork || state.kind == State::Kind::kConstraint) {
      pending_.push_back(state.next);
    } else if (state.kind != State::Kind::kCharacter) {
      first_bytes_.set();
    } else {
      for (const auto& [first, last] : tree_.sets[state.operand]) {
        for (char32_t c = first; c <= std::min<char32_t>(last, 0x7F); ++c) first_bytes_.set(c);
        if (last < 0x80) continue;
        for (size_t byte = 0xC0; byte < first_bytes_.size(); ++byte) first_bytes_.set(byte);
        break;
      }
    }
  }
}

bool RegexAutomaton::Accepts(const State& state, char32_t character) const {
  if (state.kind == State::Kind::kAnyCharacter) return true;
  const CodePointRanges& ranges = tree_.sets[state.operand];
  const auto found =
      std::partition_point(ranges.begin(), ranges.end(), [character](const auto& range) { return range.second < character; });
  return found != ranges.end() && found->first <= character;
}

bool RegexAutomaton::Holds(const State& state, std::string_view text, size_t at) {
  const auto follows_word = [&] {
    size_t offset = at;
    return at > 0 && IsInClass(ReadCharacterBackward(text, &offset), CharacterClass::kWord);
  };
  const auto precedes_word = [&] {
    size_t offset = at;
    return at < text.size() && IsInClass(ReadCharacter(text, &offset), CharacterClass::kWord);
  };
  const auto finds = [&](size_t limit) { return !lookarounds_[state.operand]->Ends(text, at, limit, true).empty(); };
  using Constraint = RegexNode::Constraint;
  switch (state.constraint) {
    case Constraint::kTextStart: return at == 0;
    case Constraint::kTextEnd: return at == text.size();
    case Constraint::kLineStart: return at == 0 || text[at - 1] == '\n';
    case Constraint::kLineEnd: return at == text.size() || text[at] == '\n';
    case Constraint::kWordStart: return !follows_word() && precedes_word();
    case Constraint::kWordEnd: return follows_word() && !precedes_word();
    case Constraint::kWordBoundary: return follows_word() != precedes_word();
    case Constraint::kNoWordBoundary: return follows_word() == precedes_word();
    case Constraint::kAhead: return finds(text.size());
    case Constraint::kNotAhead: return !finds(text.size());
    case Constraint::kBehind: return finds(0);
    case Constraint::kNotBehind: return !finds(0);
  }
  return false;
}

void RegexAutomaton::Follow(Thread thread, std::string_view text, size_t at) {
  for (pending_.push_back(thread.state); !pending_.empty();) {
    const uint32_t index = pending_.back();
    pending_.pop_back();
    if (std::exchange(visited_in_[index], generation_) == generation_) continue;
    const State& state = states_[index];
    switch (state.kind) {
      case State::Kind::kAccept: accepted_begin_ = thread.begin; break;
      case State::Kind::kCharacter:
      case State::Kind::kAnyCharacter: threads_.push_back({index, thread.begin}); break;
      case State::Kind::kFork:
        pending_.push_back(state.next);
        pending_.push_back(state.operand);
        break;
      case State::Kind::kConstraint:
        if (Holds(state, text, at)) pending_.push_back(state.next);
        break;
    }
  }
}

void RegexAutomaton::Clear() {
  threads_.clear();
  accepted_begin_.reset();
  ++generation_;
}

void RegexAutomaton::Step(char32_t character, std::string_view text, size_t at, size_t begin_limit) {
  previous_threads_.swap(threads_);
  Clear();
  for (const Thread& thread : previous_threads_) {
    if (thread.begin >= begin_limit) break;
    if (Accepts(states_[thread.state], character)) Follow({states_[thread.state].next, thread.begin}, text, at);
  }
}

std::vector<size_t> RegexAutomaton::Ends(std::string_view text, size_t from, size_t limit, bool stops_at_first) {
  const bool is_forward = direction_ == Direction::kForward;
  std::vector<size_t> ends;
  Clear();
  Follow({start_, 0}, text, from);
  for (size_t at = from;;) {
    if (accepted_begin_) ends.push_back(at);
    if (threads_.empty() || (is_forward ? at >= limit : at <= limit) || (stops_at_first && accepted_begin_)) return ends;
    const char32_t character = is_forward ? ReadCharacter(text, &at) : ReadCharacterBackward(text, &at);
    Step(character, text, at, SIZE_MAX);
  }
}

std::optional<Span> RegexAutomaton::Search(std::string_view text, size_t from, bool prefers_shortest) {
  std::optional<Span> best;
  Clear();
  for (size_t at = from;;) {
    if (!best && !accepted_begin_) {
      if (threads_.empty()) {
        while (at < text.size() && !first_bytes_[static_cast<unsigned char>(text[at])]) ++at;
        Clear();
      }
      Follow({start_, at}, text, at);
    }
    if (accepted_begin_) best = Span{*accepted_begin_, at};
    if (at == text.size() || (best && threads_.empty())) return best;
    // Once there is a match, only threads that can lead to a better one go on.
    const size_t begin_limit = !best ? SIZE_MAX : prefers_shortest ? best->begin : best->begin + 1;
    const char32_t character = ReadCharacter(text, &at);
    Step(character, text, at, begin_limit);
  }
}

}  // namespace tusk::sql::strings
