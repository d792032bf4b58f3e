#include "coordination/tree/response_cache.h"

#include <algorithm>

namespace tusk::coordination {

void Encode(const Stat& stat, ByteWriter* out) {
  for (const int64_t value :
       {stat.czxid, stat.mzxid, stat.ctime, stat.mtime, int64_t{stat.version}, int64_t{stat.cversion}, int64_t{stat.aversion},
        stat.ephemeral_owner, int64_t{stat.data_length}, int64_t{stat.children}, stat.pzxid}) {
    out->Signed(value);
  }
}

Stat DecodeStat(ByteReader* in) {
  Stat stat;
  for (int64_t* const value : {&stat.czxid, &stat.mzxid, &stat.ctime, &stat.mtime}) *value = in->Signed();
  for (int32_t* const value : {&stat.version, &stat.cversion, &stat.aversion}) *value = static_cast<int32_t>(in->Signed());
  stat.ephemeral_owner = in->Signed();
  for (int32_t* const value : {&stat.data_length, &stat.children}) *value = static_cast<int32_t>(in->Signed());
  stat.pzxid = in->Signed();
  return stat;
}

void Encode(const Outcome& outcome, ByteWriter* out) {
  out->Signed(outcome.zxid);
  out->Signed(static_cast<int32_t>(outcome.error));
  out->Number(outcome.results.size());
  for (const OperationResult& result : outcome.results) {
    out->Signed(static_cast<int32_t>(result.error));
    out->Text(result.path);
    out->Number(result.stat.czxid == 0 ? 0 : 1);
    if (result.stat.czxid != 0) Encode(result.stat, out);
  }
}

bool Decode(ByteReader* in, Outcome* outcome) {
  outcome->zxid = in->Signed();
  outcome->error = static_cast<ZError>(in->Signed());
  outcome->results.clear();
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) {
    OperationResult& result = outcome->results.emplace_back();
    result.error = static_cast<ZError>(in->Signed());
    result.path = in->Text();
    const uint64_t has_stat = in->Number();
    if (has_stat > 1) return false;
    if (has_stat == 1) result.stat = DecodeStat(in);
  }
  return in->ok();
}

void ResponseCache::Acknowledge(uint64_t number) {
  if (number < first_) return;
  const uint64_t gone = std::min<uint64_t>(number - first_ + 1, answers_.size());
  answers_.erase(answers_.begin(), answers_.begin() + static_cast<ptrdiff_t>(gone));
  first_ += gone;
}

const Outcome* ResponseCache::Find(uint64_t number) const {
  return number >= first_ && number < next() ? &answers_[number - first_] : nullptr;
}

void ResponseCache::Encode(ByteWriter* out) const {
  out->Number(first_);
  out->Number(answers_.size());
  for (const Outcome& answer : answers_) coordination::Encode(answer, out);
}

bool ResponseCache::Decode(ByteReader* in) {
  first_ = in->Number();
  const uint64_t count = in->Number();
  if (count > kMaxResponses || first_ == 0 || first_ > UINT64_MAX - kMaxResponses) return false;
  for (uint64_t i = 0; i < count && in->ok(); ++i) {
    if (!coordination::Decode(in, &answers_.emplace_back())) return false;
  }
  return in->ok();
}

}  // namespace tusk::coordination
