#include "coordination/tree/history.h"

#include <algorithm>
#include <map>
#include <utility>

namespace tusk::coordination {
namespace {

constexpr size_t kMaxHolds = 10'000;
constexpr size_t kMaxHistoryTextBytes = 2 << 20;  // a path may be long
constexpr size_t kMaxLeaders = 100;

}  // namespace

void Encode(const PastHold& hold, ByteWriter* out) {
  out->Text(hold.path);
  out->Signed(hold.epoch);
  out->Signed(hold.session);
  out->Text(hold.address);
  out->Signed(hold.created_ms);
  out->Signed(hold.ended_ms);
  out->Number(static_cast<uint64_t>(hold.end));
  out->Signed(hold.silent_ms);
  out->Signed(hold.free_ms);
}

bool Decode(ByteReader* in, PastHold* hold) {
  hold->path = in->Text();
  hold->epoch = in->Signed();
  hold->session = in->Signed();
  hold->address = in->Text();
  hold->created_ms = in->Signed();
  hold->ended_ms = in->Signed();
  const uint64_t end = in->Number();
  hold->end = static_cast<HoldEnd>(end);
  hold->silent_ms = in->Signed();
  hold->free_ms = in->Signed();
  return in->ok() && end <= static_cast<uint64_t>(HoldEnd::kExpired);
}

std::string History::AddressOf(SessionId session) const {
  const auto found = addresses_.find(session);
  return found == addresses_.end() ? std::string() : found->second;
}

void History::Add(PastHold hold) {
  text_bytes_ += hold.path.size() + hold.address.size();
  holds_.push_back(std::move(hold));
  while (holds_.size() > kMaxHolds || (text_bytes_ > kMaxHistoryTextBytes && holds_.size() > 1)) DropOldest();
}

void History::DropOldest() {
  known_since_ms_ = std::max(known_since_ms_, holds_.front().ended_ms);
  text_bytes_ -= holds_.front().path.size() + holds_.front().address.size();
  holds_.pop_front();
}

void History::Free(std::string_view path, int64_t epoch, int64_t now_ms) {
  const auto found = std::find_if(holds_.rbegin(), holds_.rend(),
                                  [&](const PastHold& hold) { return hold.epoch == epoch && hold.path == path; });
  if (found != holds_.rend()) found->free_ms = now_ms;
}

void History::Add(ElectionRecord note) {
  leaders_.push_back(std::move(note));
  if (leaders_.size() > kMaxLeaders) leaders_.pop_front();
}

void History::Forget(int64_t now_ms) {
  *this = {};
  known_since_ms_ = now_ms;
}

void History::Encode(ByteWriter* out) const {
  out->Signed(known_since_ms_);
  const std::map<SessionId, std::string_view> addresses(addresses_.begin(), addresses_.end());  // the same bytes everywhere
  out->Number(addresses.size());
  for (const auto& [session, address] : addresses) {
    out->Signed(session);
    out->Text(address);
  }
  out->Number(holds_.size());
  for (const PastHold& hold : holds_) coordination::Encode(hold, out);
  out->Number(leaders_.size());
  for (const ElectionRecord& note : leaders_) {
    coordination::Encode(note, out);
    out->Signed(note.time_ms);
  }
}

bool History::Decode(std::string_view bytes) {
  *this = {};
  ByteReader in(bytes);
  known_since_ms_ = in.Signed();
  bool good = true;
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    const SessionId session = in.Signed();
    good &= addresses_.emplace(session, in.Text()).second;
  }
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    PastHold hold;
    good &= coordination::Decode(&in, &hold);
    Add(std::move(hold));
  }
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    ElectionRecord note;
    good &= coordination::Decode(&in, &note);
    note.time_ms = in.Signed();
    Add(std::move(note));
  }
  if (good && in.AtEnd()) return true;
  *this = {};
  return false;
}

}  // namespace tusk::coordination
