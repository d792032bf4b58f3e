// A model of one directory of the file system for the checker. The directory has a few names, and each holds a symbolic link or
// nothing. Every link has a target of its own, so a read shows which call made it, and a call that ran twice leaves no order.
//
// Thread: pure functions.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "tests/faults/linearizability/checker.h"

namespace tusk::linearizability {

struct DirectoryModel {
  static constexpr size_t kNames = 3;
  // The target of the link under each name, or 0.
  using State = std::array<int64_t, kNames>;
  enum class Call { kLink, kDelete, kRename, kStat, kList };
  enum class Answer { kOk, kNotFound, kAlreadyExists };
  struct Operation {
    Call call = Call::kList;
    int64_t begin = 0, end = kNever;
    size_t name = 0;
    size_t new_name = 0;  // kRename never replaces a link.
    int64_t target = 0;   // kLink gives it, and kStat returns it.
    Answer answer = Answer::kOk;
    State listing{};
    std::string ToString() const;
  };

  static size_t Hash(const State& state);
  static bool IsRead(const Operation& operation);
  static std::optional<State> Apply(const State& state, const Operation& operation);
};

// Shows the operation that fits no order, those just before it, and the states that the directory could have had.
std::string ExplainContradiction(std::span<const DirectoryModel::Operation> history, const Verdict<DirectoryModel>& verdict);

}  // namespace tusk::linearizability
