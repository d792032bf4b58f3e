// What clients did to znodes and what they were answered; what a znode with its children answers when it is alone; and both as
// text.
//
// A history as a file has one operation a line, see ToLine; `coordination_chaos --check FILE` judges it again.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "coordination/tree/types.h"
#include "tests/faults/linearizability/checker.h"

namespace tusk::linearizability {

using coordination::ZError;

enum class Call : uint8_t { kCreate, kDelete, kSet, kGet, kExists, kAddChild, kRemoveChild, kList };
inline constexpr int64_t kMaxChildren = 64;

struct Operation {
  Call call = Call::kGet;
  bool plain = false;  // a read without a sync before it: may be old
  int64_t session = 0;
  int64_t begin = 0, end = kNever;  // nanoseconds of one clock
  std::string znode;
  int64_t value = 0;     // what create and set write; which child, below kMaxChildren
  int32_t version = -1;  // that delete and set expect; -1: any
  struct Answer {
    ZError error = ZError::kOk;
    int32_t version = 0;          // of get, exists, set
    int64_t value = 0;            // of get
    uint64_t children = 0;        // of list: a bit for each
    int64_t zxid = 0, mzxid = 0;  // the state that answered; get, exists: the znode's last change
    bool operator==(const Answer&) const = default;
  } answer = {};  // means something when there is an end
  bool operator==(const Operation&) const = default;
};
bool IsRead(Call call);

// A znode and its children, which are checked together: it cannot be deleted while it has some, and they cannot come without it.
struct ZnodeModel {
  using Operation = linearizability::Operation;
  struct State {
    bool exists = false;
    int32_t version = 0;
    int64_t value = 0;
    uint64_t children = 0;
    bool operator==(const State&) const = default;
  };
  static size_t Hash(const State& state);
  static bool IsRead(const Operation& operation) { return linearizability::IsRead(operation.call); }
  static std::optional<State> Apply(const State& state, const Operation& operation);
  // What `state` answers, and becomes.
  static Operation::Answer Answer(State* state, const Operation& operation);
};

// Znodes do not influence each other, so each is checked alone. Without plain reads.
std::map<std::string, std::vector<Operation>> SplitByZnode(std::span<const Operation> history);

std::string ToLine(const Operation& operation);
Result<std::vector<Operation>> ParseHistory(std::string_view text);  // kInvalidArgument names the line
// For people: "session 3, 12.345 ms to 12.401 ms: set /a to 7 if version 2: ok, version 3".
std::string Describe(const Operation& operation);
std::string Describe(const ZnodeModel::State& state);

}  // namespace tusk::linearizability
