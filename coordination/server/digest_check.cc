#include "coordination/server/digest_check.h"

#include <algorithm>

#include "coordination/tree/tree.h"

namespace tusk::coordination {

std::optional<DigestReport> DigestCheck::OnApplied(LogIndex index, uint64_t digest) {
  if (index % kInterval != 0 || index <= begin_) return std::nullopt;
  rounds_.push_back({index, digest, {}});
  if (rounds_.size() > kRounds) rounds_.pop_front();
  return DigestReport{.version = Tree::kDigestVersion, .member = self_, .index = index, .digest = digest};
}

DigestCheck::Verdict DigestCheck::Take(const DigestReport& note, std::span<const raft::NodeId> voters) {
  const auto round = std::find_if(rounds_.begin(), rounds_.end(), [&](const Round& one) { return one.index == note.index; });
  const bool counts = note.member != self_ && std::find(voters.begin(), voters.end(), note.member) != voters.end();
  if (round == rounds_.end() || !counts || note.version != Tree::kDigestVersion) return Verdict::kFine;
  std::erase_if(round->notes, [&](const DigestReport& old) { return old.member == note.member; });
  round->notes.push_back(note);
  if (note.digest == round->digest) return Verdict::kFine;
  const auto like_it =
      std::count_if(round->notes.begin(), round->notes.end(), [&](const DigestReport& one) { return one.digest == note.digest; });
  return static_cast<size_t>(like_it) > voters.size() / 2 ? Verdict::kWrong : Verdict::kDiffers;
}

}  // namespace tusk::coordination
