#include "tests/faults/linearizability/judgement.h"

#include <algorithm>

#include "tests/faults/linearizability/zxid_order.h"

namespace tusk::linearizability {
namespace {

constexpr size_t kShownChanges = 8;
constexpr size_t kShownStates = 4;
constexpr size_t kConfigurationsOfATrial = 100'000;  // shrinking makes many

// Never changes the state, so that the rest has an order whenever the whole has one.
bool MayBeLeftOut(const Operation& operation) {
  return IsRead(operation.call) || (operation.end != kNever && operation.answer.error != ZError::kOk);
}

// All that had begun when `last` ended, as it was known then.
std::vector<Operation> BeginningUntil(std::span<const Operation> operations, int64_t last) {
  std::vector<Operation> beginning;
  for (Operation operation : operations) {
    if (operation.begin > last) continue;
    if (operation.end > last) operation.end = kNever;
    if (operation.end != kNever || !IsRead(operation.call)) beginning.push_back(std::move(operation));
  }
  return beginning;
}

bool IsStillWrong(const std::vector<Operation>& operations) {
  return Check<ZnodeModel>(operations, kConfigurationsOfATrial).outcome == Outcome::kNotLinearizable;
}

// Leaves out ever smaller runs of what may be left out (Zeller's delta debugging, without its return to larger ones).
std::vector<Operation> Shrink(std::vector<Operation> operations) {
  for (size_t run = operations.size(); run > 0; run /= 2) {
    for (size_t begin = 0; begin < operations.size();) {
      std::vector<Operation> trial(operations.begin(), operations.begin() + static_cast<std::ptrdiff_t>(begin));
      const size_t end = std::min(begin + run, operations.size());
      std::copy_if(operations.begin() + static_cast<std::ptrdiff_t>(begin), operations.begin() + static_cast<std::ptrdiff_t>(end),
                   std::back_inserter(trial), [](const Operation& operation) { return !MayBeLeftOut(operation); });
      const size_t kept = trial.size();
      trial.insert(trial.end(), operations.begin() + static_cast<std::ptrdiff_t>(end), operations.end());
      if (trial.size() < operations.size() && IsStillWrong(trial)) {
        operations = std::move(trial);
        begin = kept;
      } else {
        begin = end;
      }
    }
  }
  return operations;
}

}  // namespace

std::optional<Contradiction> FindContradiction(std::span<const Operation> operations) {
  const auto first = Check<ZnodeModel>(operations);
  if (first.outcome != Outcome::kNotLinearizable) return std::nullopt;
  Contradiction found;
  found.operations = Shrink(BeginningUntil(operations, operations[first.stuck].end));
  auto verdict = Check<ZnodeModel>(found.operations);
  found.stuck = verdict.stuck;
  found.states = std::move(verdict.states);
  return found;
}

std::string Contradiction::ToString() const {
  const Operation& lost = operations[stuck];
  std::string text =
      "no order explains this answer:\n  " + Describe(lost) + "\nuntil its end " + lost.znode + " could only be:\n";
  for (size_t i = 0; i < states.size() && i < kShownStates; ++i) text += "  " + Describe(states[i]) + "\n";
  if (states.size() > kShownStates) text += "  or one of " + std::to_string(states.size() - kShownStates) + " other states\n";
  std::vector<Operation> others;
  for (size_t i = 0; i < operations.size(); ++i) {
    if (i != stuck) others.push_back(operations[i]);
  }
  std::sort(others.begin(), others.end(), [](const Operation& a, const Operation& b) { return a.end < b.end; });
  const size_t hidden = others.size() > kShownChanges ? others.size() - kShownChanges : 0;
  text += "because of" + (hidden > 0 ? " " + std::to_string(hidden) + " operations before and" : std::string()) + ":\n";
  for (size_t i = hidden; i < others.size(); ++i) text += "  " + Describe(others[i]) + "\n";
  return text;
}

Judgement Judge(std::span<const Operation> history) {
  Judgement judgement;
  judgement.wrong = FindDisorder(history);
  for (const auto& [znode, operations] : SplitByZnode(history)) {
    ++judgement.znodes;
    const Outcome outcome = Check<ZnodeModel>(operations).outcome;
    judgement.undecided += outcome == Outcome::kUndecided ? 1 : 0;
    if (outcome != Outcome::kNotLinearizable) continue;
    // Tells more than the order of entries.
    judgement.wrong = FindContradiction(operations)->ToString();
    break;
  }
  return judgement;
}

}  // namespace tusk::linearizability
