// The outcomes of changes, and a cache of each session's latest responses. A change that is retried because its response was lost
// gets the cached response, and is not applied twice.
//
// A client numbers its changes from 1 and says up to which it has the answers. They are made in the order of their numbers; one
// that comes before its turn is refused, because one before it is missing.
//
// Invariants: part of the replicated state: every member decides alike.
// Thread:     values; the tree's.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "common/base/byte_codec.h"
#include "coordination/tree/types.h"

namespace tusk::coordination {

struct Outcome {
  ZError error = ZError::kOk;  // of a single operation, of the session; of a multi: the first operation's that failed
  std::vector<OperationResult> results = {};  // one for each operation; after an error: of a multi only
  int64_t zxid = 0;                           // the entry that did it
};

void Encode(const Outcome& outcome, ByteWriter* out);
bool Decode(ByteReader* in, Outcome* outcome);

void Encode(const Stat& stat, ByteWriter* out);
Stat DecodeStat(ByteReader* in);

class ResponseCache {
 public:
  static constexpr size_t kMaxResponses = 4096;  // without an acknowledgement

  void Acknowledge(uint64_t number);           // this one and those before it
  const Outcome* Find(uint64_t number) const;  // null: not made, or acknowledged
  bool Takes(uint64_t number) const { return number == next() && answers_.size() < kMaxResponses; }
  void Add(const Outcome& outcome) { answers_.push_back(outcome); }
  uint64_t next() const { return first_ + answers_.size(); }

  void Encode(ByteWriter* out) const;
  bool Decode(ByteReader* in);

 private:
  uint64_t first_ = 1;  // the number of answers_[0]
  std::vector<Outcome> answers_;
};

}  // namespace tusk::coordination
