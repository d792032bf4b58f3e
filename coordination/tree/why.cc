#include "coordination/tree/why.h"

#include <algorithm>
#include <cctype>

#include "coordination/tree/path.h"

namespace tusk::coordination {
namespace {

constexpr size_t kMaxHolders = 100, kMaxPastHolds = 10, kMaxElectionRecords = 5;
constexpr size_t kMaxHolderData = 200;
constexpr size_t kSequenceDigits = 10;

bool IsNumbered(std::string_view path) {
  return path.size() > kSequenceDigits && std::all_of(path.end() - kSequenceDigits, path.end(),
                                                      [](char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; });
}

bool IsHeld(const Tree& tree, NodeNumber number) {
  const int64_t owner = tree.nodes().Rare(number).owner;
  return IsSessionOwner(owner) || IsInLockDelay(owner);
}

Holder ToHolder(const Tree& tree, NodeNumber number, std::span<const Identity> caller) {
  const Node& node = tree.nodes()[number];
  const int64_t owner = tree.nodes().Rare(number).owner;
  Holder holder{.path = tree.nodes().PathOf(number), .epoch = node.czxid, .since_ms = node.ctime};
  if (Allows(tree.AclOf(number), caller, kRead)) holder.data = node.data().substr(0, kMaxHolderData);
  if (IsInLockDelay(owner)) {
    holder.free_ms = node.mtime + (owner & kMaxTtlMillis);
  } else {
    holder.session = owner;
    holder.address = tree.history().AddressOf(owner);
  }
  return holder;
}

}  // namespace

Explanation Explain(const Tree& tree, std::string_view path, std::span<const Identity> caller) {
  std::vector<NodeNumber> held;
  if (const NodeNumber number = tree.Find(path); number != kNoNode) {
    if (IsHeld(tree, number)) held.push_back(number);
    tree.nodes().ForEachChild(number, [&](NodeNumber child) {
      if (IsHeld(tree, child)) held.push_back(child);
    });
  }
  std::sort(held.begin(), held.end(), [&](NodeNumber a, NodeNumber b) { return tree.nodes()[a].czxid < tree.nodes()[b].czxid; });

  Explanation found;
  found.known_since_ms = tree.history().known_since_ms();
  const bool one_at_a_time =
      std::all_of(held.begin(), held.end(), [&](NodeNumber number) { return IsNumbered(tree.nodes()[number].name()); });
  for (const NodeNumber number : held) {
    if (found.holders.size() == (one_at_a_time ? 1 : kMaxHolders)) break;
    found.holders.push_back(ToHolder(tree, number, caller));
  }
  found.waiting = held.size() - found.holders.size();

  // Whoever came earlier and left later had it; so a node that left while an older one was there had only waited.
  int64_t oldest = held.empty() ? INT64_MAX : tree.nodes()[held.front()].czxid;
  const auto& holds = tree.history().holds();
  for (auto hold = holds.rbegin(); hold != holds.rend() && found.past.size() <= kMaxPastHolds; ++hold) {
    if (hold->path != path && ParentOf(hold->path) != path) continue;
    if (IsNumbered(hold->path) && hold->epoch > oldest) continue;
    oldest = std::min(oldest, hold->epoch);
    found.past.push_back(*hold);
  }
  if (one_at_a_time) {
    int64_t* got = found.holders.empty() ? nullptr : &found.holders.front().since_ms;
    for (PastHold& before : found.past) {
      if (got != nullptr) *got = std::max(*got, before.free_ms);
      got = &before.created_ms;
    }
  }
  found.past.resize(std::min(found.past.size(), kMaxPastHolds));
  const auto& leaders = tree.history().leaders();
  found.leaders.assign(leaders.rbegin(),
                       leaders.rbegin() + static_cast<ptrdiff_t>(std::min(leaders.size(), kMaxElectionRecords)));
  return found;
}

void Encode(const Explanation& explanation, ByteWriter* out) {
  out->Number(explanation.holders.size());
  for (const Holder& holder : explanation.holders) {
    out->Text(holder.path);
    out->Signed(holder.epoch);
    out->Signed(holder.session);
    out->Text(holder.address);
    out->Text(holder.data);
    out->Signed(holder.since_ms);
    out->Signed(holder.free_ms);
  }
  out->Number(explanation.waiting);
  out->Number(explanation.past.size());
  for (const PastHold& hold : explanation.past) Encode(hold, out);
  out->Number(explanation.leaders.size());
  for (const ElectionRecord& note : explanation.leaders) {
    Encode(note, out);
    out->Signed(note.time_ms);
  }
  out->Signed(explanation.known_since_ms);
}

bool Decode(std::string_view bytes, Explanation* explanation) {
  ByteReader in(bytes);
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    Holder holder;
    holder.path = in.Text();
    holder.epoch = in.Signed();
    holder.session = in.Signed();
    holder.address = in.Text();
    holder.data = in.Text();
    holder.since_ms = in.Signed();
    holder.free_ms = in.Signed();
    explanation->holders.push_back(std::move(holder));
  }
  explanation->waiting = in.Number();
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    if (!Decode(&in, &explanation->past.emplace_back())) return false;
  }
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    if (!Decode(&in, &explanation->leaders.emplace_back())) return false;
    explanation->leaders.back().time_ms = in.Signed();
  }
  explanation->known_since_ms = in.Signed();
  return in.AtEnd();
}

}  // namespace tusk::coordination
