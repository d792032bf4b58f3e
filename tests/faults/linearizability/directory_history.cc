#include "tests/faults/linearizability/directory_history.h"

#include <algorithm>
#include <vector>

namespace tusk::linearizability {
namespace {

std::string DirectoryText(const DirectoryModel::State& state) {
  std::string text;
  for (const int64_t target : state) text += (text.empty() ? "[" : " ") + std::to_string(target);
  return text + "]";
}

}  // namespace

std::string DirectoryModel::Operation::ToString() const {
  static constexpr const char* kCalls[] = {"link", "delete", "rename", "stat", "list"};
  static constexpr const char* kAnswers[] = {"ok", "not found", "already exists"};
  std::string text = std::to_string(begin) + " to " + (end == kNever ? "never" : std::to_string(end)) + ": ";
  text += kCalls[static_cast<size_t>(call)];
  text += " " + (call == Call::kList ? DirectoryText(listing) : "name " + std::to_string(name));
  if (call == Call::kRename) text += " to name " + std::to_string(new_name);
  if (target != 0) text += ", target " + std::to_string(target);
  return end == kNever ? text : text + ": " + kAnswers[static_cast<size_t>(answer)];
}

size_t DirectoryModel::Hash(const State& state) {
  size_t hash = 0;
  for (const int64_t target : state) hash = hash * 0x9E3779B97F4A7C15 + static_cast<size_t>(target);
  return hash;
}

bool DirectoryModel::IsRead(const Operation& operation) {
  const bool refused = operation.end != kNever && operation.answer != Answer::kOk;
  return refused || operation.call == Call::kStat || operation.call == Call::kList;
}

std::optional<DirectoryModel::State> DirectoryModel::Apply(const State& state, const Operation& operation) {
  const int64_t present = state[operation.name];
  const auto only_if = [](bool fits, const State& next) { return fits ? std::optional(next) : std::nullopt; };
  if (operation.answer == Answer::kNotFound) {
    return only_if(operation.call != Call::kList && operation.call != Call::kLink && present == 0, state);
  }
  if (operation.answer == Answer::kAlreadyExists) {
    return only_if(
        operation.call == Call::kRename ? state[operation.new_name] != 0 : operation.call == Call::kLink && present != 0, state);
  }
  State next = state;
  switch (operation.call) {
    case Call::kLink: next[operation.name] = operation.target; return only_if(present == 0, next);
    case Call::kDelete: next[operation.name] = 0; return only_if(present != 0, next);
    case Call::kRename:
      std::swap(next[operation.name], next[operation.new_name]);
      return only_if(present != 0 && state[operation.new_name] == 0, next);
    case Call::kStat: return only_if(present != 0 && present == operation.target, state);
    case Call::kList: return only_if(state == operation.listing, state);
  }
  return std::nullopt;
}

std::string ExplainContradiction(std::span<const DirectoryModel::Operation> history, const Verdict<DirectoryModel>& verdict) {
  constexpr size_t kShownOperations = 12;
  const DirectoryModel::Operation& stuck = history[verdict.stuck];
  std::vector<DirectoryModel::Operation> earlier;
  for (const auto& operation : history) {
    if (operation.begin <= stuck.end && &operation != &stuck) earlier.push_back(operation);
  }
  std::ranges::sort(earlier, {}, &DirectoryModel::Operation::end);
  std::string text = "no order has a place for " + stuck.ToString() + "\nthe directory could be";
  for (const auto& state : verdict.states) text += " " + DirectoryText(state);
  for (const auto& operation : std::span(earlier).last(std::min(earlier.size(), kShownOperations)))
    text += "\n  " + operation.ToString();
  return text;
}

}  // namespace tusk::linearizability
