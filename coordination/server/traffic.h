// What monitoring asks about a connection, or about all that a server has had: answers, and how long requests have waited for
// them.
//
// Thread: values.
#pragma once

#include <algorithm>
#include <cstdint>

#include "coordination/server/requests.h"

namespace tusk::coordination {

struct MinMaxLast {
  int64_t last = -1, least = -1, most = -1;  // -1: there was none

  void Add(int64_t value) {
    last = value;
    least = least < 0 ? value : std::min(least, value);
    most = std::max(most, value);
  }
  void Add(const MinMaxLast& other) {
    if (other.last < 0) return;
    const int64_t newest = other.last;
    Add(other.least);
    Add(other.most);
    last = newest;
  }
};

struct Traffic {
  uint64_t received = 0;  // requests and pings
  uint64_t sent = 0;      // answers and events
  uint64_t answers = 0;   // to requests and pings of sessions
  int64_t waited_ms = 0;  // all of them together
  uint64_t refused_users = 0;
  uint64_t hits = 0, misses = 0;  // reads of one znode that found it, and that did not
  MinMaxLast wait_ms, answer_bytes;
  // The last answer.
  OpCode operation = OpCode::kPing;
  int32_t xid = -1;
  int64_t zxid = 0, answered_ms = 0;

  void Answer(int64_t came_ms, int64_t now_ms, size_t bytes) {
    ++sent;
    ++answers;
    waited_ms += now_ms - came_ms;
    wait_ms.Add(now_ms - came_ms);
    answer_bytes.Add(static_cast<int64_t>(bytes));
    answered_ms = now_ms;
  }
  void Read(OpCode code, ZError error) {
    if (code != OpCode::kGetData && code != OpCode::kExists) return;
    hits += error == ZError::kOk ? 1 : 0;
    misses += error == ZError::kNoNode ? 1 : 0;
  }
  void Add(const Traffic& other) {
    received += other.received;
    sent += other.sent;
    answers += other.answers;
    waited_ms += other.waited_ms;
    refused_users += other.refused_users;
    hits += other.hits;
    misses += other.misses;
    wait_ms.Add(other.wait_ms);
    answer_bytes.Add(other.answer_bytes);
  }
  double mean_wait_ms() const { return answers == 0 ? 0 : static_cast<double>(waited_ms) / static_cast<double>(answers); }
};

}  // namespace tusk::coordination
