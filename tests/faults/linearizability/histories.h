// Short histories of one znode for tests, written by hand: each operation is a line that says when it began and ended.
//
// Thread: pure functions.
#pragma once

#include "tests/faults/linearizability/znode_history.h"

namespace tusk::linearizability {

struct Time {
  int64_t begin = 0, end = kNever;
};

inline Operation Happened(Time time, Call call, int64_t value = 0, int32_t version = -1, Operation::Answer answer = {}) {
  return {
      .call = call, .begin = time.begin, .end = time.end, .znode = "/a", .value = value, .version = version, .answer = answer};
}
inline Operation Created(Time time, int64_t data) { return Happened(time, Call::kCreate, data); }
inline Operation Deleted(Time time, int32_t expected = -1) { return Happened(time, Call::kDelete, 0, expected); }
// `version`: the one that was answered.
inline Operation Set(Time time, int64_t data, int32_t version, int32_t expected = -1) {
  return Happened(time, Call::kSet, data, expected, {.version = version});
}
inline Operation Got(Time time, int64_t data, int32_t version) {
  return Happened(time, Call::kGet, 0, -1, {.version = version, .value = data});
}
inline Operation Refused(Operation operation, ZError error) {
  operation.answer = {.error = error};
  return operation;
}

}  // namespace tusk::linearizability
