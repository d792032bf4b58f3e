// The rules of our own from which grammar.cc builds the grammar, besides those of PEGTL.
//
// Invariant: a rule that has made a node does not fail, but ends the parse (Need). So nodes are never taken back, and the time is
// linear in the size of the text.
// Thread: one for each State.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include <tao/pegtl.hpp>
#include "sqlgateway/tools/pig/parser/grammar.h"

namespace tusk::sql::pig::grammar {

namespace peg = tao::pegtl;

using Input = peg::memory_input<peg::tracking_mode::lazy, peg::eol::lf_crlf, const char*>;

// Ends the parse. Without a message, the error lists what was expected at the farthest place.
struct Stop {
  size_t offset = 0;
  std::string message{};
};

struct State {
  std::string_view text;
  std::vector<Node> nodes{};
  size_t nesting = 0;
  size_t farthest = 0;
  std::vector<std::string_view> expected{};

  size_t Offset(const Input& in) const { return static_cast<size_t>(in.current() - text.data()); }
  // Notes that `what` could have stood here, and returns false.
  bool Miss(const Input& in, std::string_view what);
  // Takes a keyword in any letter case, or a sign.
  bool TakeToken(Input& in, std::string_view token);
  // Makes the nodes from `first` on the children of a new one. With `fold`, a single child stands for itself.
  void Reduce(Tag tag, size_t first, size_t begin, size_t end, bool fold);
};

template <size_t kSize>
struct Literal {
  constexpr Literal(const char (&text)[kSize]) { std::copy_n(text, kSize, characters); }  // NOLINT(google-explicit-constructor)
  constexpr std::string_view view() const { return {characters, kSize - 1}; }
  char characters[kSize] = {};
};

// All rules are matched in one mode, so that each is compiled once.
template <class Rule>
bool Match(Input& in, State& state) {
  return peg::match<Rule, peg::apply_mode::nothing, peg::rewind_mode::required, peg::nothing, peg::normal>(in, state);
}

// Makes a rule of PEGTL from a class with the function `static bool Take(Input&, State&)`.
template <class Taker>
struct Custom {
  using rule_t = Custom;
  using subs_t = peg::empty_list;
  template <peg::apply_mode, peg::rewind_mode, template <class...> class, template <class...> class>
  static bool match(Input& in, State& state) {  // NOLINT(readability-identifier-naming)
    return Taker::Take(in, state);
  }
};

template <Literal kToken>
struct Bare : Custom<Bare<kToken>> {
  static bool Take(Input& in, State& state) { return state.TakeToken(in, kToken.view()); }
};

template <Tag kTag, bool kFold, class... Rules>
struct Tree : Custom<Tree<kTag, kFold, Rules...>> {
  static bool Take(Input& in, State& state) {
    const size_t first = state.nodes.size(), begin = state.Offset(in);
    if (!Match<peg::seq<Rules...>>(in, state)) return false;
    state.Reduce(kTag, first, begin, state.Offset(in), kFold);
    return true;
  }
};
template <Tag kTag, class... Rules>
using Make = Tree<kTag, false, Rules...>;
template <Tag kTag, class... Rules>
using Fold = Tree<kTag, true, Rules...>;

template <class... Rules>
struct Need : Custom<Need<Rules...>> {
  static bool Take(Input& in, State& state) {
    if (!Match<peg::seq<Rules...>>(in, state)) throw Stop();
    return true;
  }
};

// Looks ahead. Its nodes and what it has missed are forgotten.
template <class... Rules>
struct Ahead : Custom<Ahead<Rules...>> {
  static bool Take(Input& in, State& state) {
    State trial{.text = state.text, .nesting = state.nesting, .farthest = SIZE_MAX};
    return Match<peg::at<Rules...>>(in, trial);
  }
};

// If the rule does not match, errors give this name, not the tokens with which it could begin.
template <Literal kName, class Rule>
struct Named : Custom<Named<kName, Rule>> {
  static bool Take(Input& in, State& state) {
    const size_t known = state.farthest == state.Offset(in) ? state.expected.size() : 0;
    if (Match<Rule>(in, state)) return true;
    if (state.farthest == state.Offset(in)) state.expected.resize(known);
    return state.Miss(in, kName.view());
  }
};

template <class... Rules>
struct Deeper : Custom<Deeper<Rules...>> {
  static bool Take(Input& in, State& state) {
    if (++state.nesting > kMaxNesting) throw Stop{state.Offset(in), "this is nested more than 100 levels deep"};
    const bool matches = Match<peg::seq<Rules...>>(in, state);
    --state.nesting;
    return matches;
  }
};

// Ends the parse if the rule matches.
template <Literal kMessage, class Rule>
struct Refused : Custom<Refused<kMessage, Rule>> {
  static bool Take(Input& in, State& state) {
    if (Ahead<Rule>::Take(in, state)) throw Stop{state.Offset(in), std::string(kMessage.view())};
    return false;
  }
};

}  // namespace tusk::sql::pig::grammar
