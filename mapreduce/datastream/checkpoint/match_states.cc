#include "mapreduce/datastream/checkpoint/match_states.h"

#include <algorithm>
#include <string>
#include <vector>

#include "common/base/try.h"
#include "mapreduce/datastream/checkpoint/field_names.h"
#include "mapreduce/datastream/checkpoint/widening.h"

namespace tusk::stream {
namespace {

constexpr int64_t kNoSection = -1;

// Returns the type without the name of its member, which a named state does not have.
std::string TypeOfState(const StateDescriptor& state) {
  const size_t colon = state.type.find(": ");
  return colon < state.type.find_first_of("(<[") ? state.type.substr(colon + 2) : state.type;
}

std::string NameOfState(const StateDescriptor& state) {
  return state.name.empty() ? "an unnamed " + TypeOfState(state) : "the state \"" + state.name + "\"";
}

// Either may be from the release 0.2.0, which did not describe the elements of a map.
bool HaveSameBytes(const std::string& a, const std::string& b) {
  const std::string one = WithoutFieldNames(a), other = WithoutFieldNames(b);
  return one == other || WithoutElementTypes(one) == other || one == WithoutElementTypes(other);
}

bool CanRead(const std::string& stored_type, const std::string& type) {
  return HaveSameBytes(stored_type, type) || Widening::Between(stored_type, type).has_value();
}

Status CheckFieldOrder(const std::string& what, const std::string& stored_type, const std::string& type) {
  const std::optional<std::string> moved = FindMovedField(stored_type, type);
  if (!moved) return OkStatus();
  return FailedPrecondition(*moved + " has moved in " + what + " from " + stored_type + " to " + type +
                            ", and would get the values of another; keep the earlier order");
}

// Adds the types that the stored entries have, where these differ from the types of `matched`.
void AddEarlierTypes(const StateLayout& before, StateLayout* matched) {
  matched->earlier_types = before.earlier_types;
  if (!HaveSameBytes(before.accumulator, matched->accumulator))
    matched->earlier_types.push_back({EarlierType::kAccumulator, before.accumulator});
  for (const StateDescriptor& state : matched->states) {
    const auto old = std::ranges::find(before.states, state.section, &StateDescriptor::section);
    if (old != before.states.end() && !HaveSameBytes(old->type, state.type))
      matched->earlier_types.push_back({state.section, old->type});
  }
}

Status CheckSameDefinition(const StateLayout& before, const StateLayout& now) {
  const auto changed = [](const std::string& what, const std::string& old_text, const std::string& new_text) {
    return FailedPrecondition(what + old_text + ", and the program now has " + new_text);
  };
  if (!HaveSameBytes(before.key, now.key)) return changed("its keys are stored as ", before.key, now.key);
  TUSK_TRY(CheckFieldOrder("its key", before.key, now.key));
  if (before.definition != now.definition) {
    return changed("its state is that of ", before.definition.empty() ? "another kind of operator" : before.definition,
                   now.definition.empty() ? "another kind of operator" : now.definition);
  }
  if (!CanRead(before.accumulator, now.accumulator))
    return changed("its windows or keys each store ", before.accumulator, now.accumulator);
  TUSK_TRY(CheckFieldOrder("its accumulator", before.accumulator, now.accumulator));
  if (now.lateness > before.lateness) {
    return changed("it has discarded windows after an allowed lateness of ", std::to_string(before.lateness) + " ms",
                   std::to_string(now.lateness) + " ms, which would open them again without their records");
  }
  return OkStatus();
}

Status CheckSameState(const StateDescriptor& before, const StateDescriptor& now) {
  if (!CanRead(before.type, now.type)) {
    return FailedPrecondition((before.name.empty() ? "an unnamed state" : NameOfState(before)) + " is stored as " +
                              TypeOfState(before) + ", and the program now has " + TypeOfState(now));
  }
  TUSK_TRY(
      CheckFieldOrder(before.name.empty() ? "an unnamed state" : NameOfState(before), TypeOfState(before), TypeOfState(now)));
  if (!now.expiry.empty() && now.expiry != before.expiry) {
    return FailedPrecondition(NameOfState(before) + " is now to expire by " + now.expiry +
                              ", but its stored values have no such time and would expire at once");
  }
  return OkStatus();
}

Status MatchNamedState(const StateDescriptor& before, std::vector<StateDescriptor>* now) {
  const auto same = std::ranges::find(*now, before.name, &StateDescriptor::name);
  if (same == now->end()) return FailedPrecondition("the program no longer has " + NameOfState(before));
  TUSK_TRY(CheckSameState(before, *same));
  same->section = before.section;
  return OkStatus();
}

// Returns the states that can continue the unnamed ones: the unnamed ones again, or all new ones if the program has named them.
std::vector<StateDescriptor*> SuccessorsOfUnnamed(size_t unnamed, const StateLayout& before, std::vector<StateDescriptor>* now) {
  std::vector<StateDescriptor*> still_unnamed, all_new;
  for (StateDescriptor& state : *now) {
    if (state.name.empty()) still_unnamed.push_back(&state);
    if (state.name.empty() || std::ranges::count(before.states, state.name, &StateDescriptor::name) == 0)
      all_new.push_back(&state);
  }
  return all_new.size() == unnamed ? all_new : still_unnamed;
}

Status MatchUnnamedStates(const StateLayout& before, std::vector<StateDescriptor>* now) {
  std::vector<const StateDescriptor*> old;
  for (const StateDescriptor& state : before.states) {
    if (state.name.empty()) old.push_back(&state);
  }
  if (old.empty()) return OkStatus();
  const std::vector<StateDescriptor*> next = SuccessorsOfUnnamed(old.size(), before, now);
  const Status unclear = FailedPrecondition(
      "its unnamed states were added to, removed or reordered, so it is not clear which is which. Keep them as they were and "
      "give "
      "each new state a name, as in ValueState<int> count{\"count\"}");
  if (next.size() < old.size()) return unclear;
  // An added state with the type of the last old one could as well have been put before it.
  for (size_t i = old.size(); i < next.size(); ++i) {
    if (HaveSameBytes(next[i]->type, old.back()->type)) return unclear;
  }
  for (size_t i = 0; i < old.size(); ++i) {
    if (next.size() > old.size() && !HaveSameBytes(old[i]->type, next[i]->type)) return unclear;
    TUSK_TRY(CheckSameState(*old[i], *next[i]));
    for (size_t j = 0; j < i; ++j) {
      const bool could_be_swapped = CanRead(old[i]->type, next[j]->type) && CanRead(old[j]->type, next[i]->type);
      if (could_be_swapped && (old[i]->member < old[j]->member) != (next[i]->member < next[j]->member)) return unclear;
    }
  }
  std::string old_types, next_types;
  for (const StateDescriptor* state : old) old_types += state->type + ", ";
  for (const StateDescriptor* state : next) next_types += state->type + ", ";
  if (FindMovedField(old_types, next_types)) return unclear;
  for (size_t i = 0; i < old.size(); ++i) next[i]->section = old[i]->section;
  return OkStatus();
}

}  // namespace

Result<StateLayout> MatchStates(const StateLayout& before, const StateLayout& now, LostState lost) {
  if (before.empty()) return now;
  TUSK_TRY(CheckSameDefinition(before, now));
  StateLayout matched = now;
  for (StateDescriptor& state : matched.states) state.section = kNoSection;
  // The states of a window or a join only make sense together.
  const bool may_drop = lost == LostState::kDropped && now.definition.empty();
  for (const StateDescriptor& state : before.states) {
    if (state.name.empty()) continue;
    if (const Status kept = MatchNamedState(state, &matched.states); !kept.ok() && !may_drop) return kept;
  }
  if (const Status kept = MatchUnnamedStates(before, &matched.states); !kept.ok() && !may_drop) return kept;
  matched.next_section = before.next_section;
  for (StateDescriptor& state : matched.states) {
    if (state.section == kNoSection) state.section = matched.next_section++;
  }
  AddEarlierTypes(before, &matched);
  return matched;
}

}  // namespace tusk::stream
