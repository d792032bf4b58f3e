#include "dfs/datanode/recovery_decision.h"

#include <algorithm>
#include <functional>

#include "common/fault/rare_branch.h"

namespace tusk::dfs::datanode {
namespace {

using Kind = RecoveryAnswer::Kind;

bool HasReplica(const RecoveryAnswer& answer) { return answer.kind != Kind::kAway && answer.kind != Kind::kNone; }

bool IsValidReplica(const RecoveryAnswer& answer, const Block& block) {
  return HasReplica(answer) && answer.generation >= block.generation && answer.length >= block.length;
}

std::vector<RecoveryAnswer> Of(Kind kind, const std::vector<RecoveryAnswer>& answers) {
  std::vector<RecoveryAnswer> found;
  std::copy_if(answers.begin(), answers.end(), std::back_inserter(found),
               [&](const auto& answer) { return answer.kind == kind; });
  return found;
}

// All that a left-over replica counts as its length has been verified.
bool HasWrongBytes(const RecoveryAnswer& answer) {
  return answer.kind == Kind::kBeingWritten && answer.integrity == ReplicaIntegrity::kDamaged;
}

std::optional<uint64_t> LengthOf(const std::vector<RecoveryAnswer>& valid, bool away, bool is_forced) {
  const auto by_length = [](const RecoveryAnswer& a, const RecoveryAnswer& b) { return a.length < b.length; };
  if (const auto finished = Of(Kind::kFinished, valid); !finished.empty()) {
    return std::max_element(finished.begin(), finished.end(),
                            [](const RecoveryAnswer& a, const RecoveryAnswer& b) {
                              return std::pair(a.generation, a.length) < std::pair(b.generation, b.length);
                            })
        ->length;
  }
  std::vector<RecoveryAnswer> running = Of(Kind::kBeingWritten, valid);
  const auto damaged = std::partition(running.begin(), running.end(), std::not_fn(HasWrongBytes));
  if (damaged != running.begin()) return std::min_element(running.begin(), damaged, by_length)->length;
  std::vector<LeftOverReplica> left_over;
  for (const RecoveryAnswer& answer : Of(Kind::kFormerProcess, valid)) left_over.push_back({answer.length, answer.integrity});
  if (const auto proven = ProvenLength(left_over, away)) return proven;
  if (!running.empty() && !away) return std::ranges::min(running, by_length).length;
  if (is_forced) return std::ranges::max(valid, by_length).length;
  return std::nullopt;
}

RecoveryDecision DecideAmongReplicas(const RecoveryQuestion& question) {
  RecoveryDecision decision;
  std::vector<RecoveryAnswer> valid;
  const bool away = std::any_of(question.answers.begin(), question.answers.end(),
                                [](const auto& answer) { return answer.kind == Kind::kAway; });
  const auto is_valid = [&](const RecoveryAnswer& answer) { return IsValidReplica(answer, question.block); };
  std::copy_if(question.answers.begin(), question.answers.end(), std::back_inserter(valid), is_valid);
  if (valid.empty()) {
    if (question.is_forced && !away && question.block.length > 0 && !question.truncate_to) {
      decision.step = RecoveryDecision::Step::kGiveUp;
      decision.length = question.block.length;
      decision.reason =
          "no replica has the " + std::to_string(decision.length) + " bytes of the block, which is given up by force";
      return decision;
    }
    if ((away && !question.is_forced) || question.block.length > 0) {
      decision.reason = away ? "no node that answers has a valid replica, and one that may have it does not answer"
                             : "no node has a replica with the " + std::to_string(question.block.length) + " bytes of the block";
      return decision;
    }
    fault::Reached<"a recovery finds no replica">();
    decision.step = RecoveryDecision::Step::kDrop;
    decision.reason = "no node has a replica";
    return decision;
  }
  const std::optional<uint64_t> length = question.truncate_to ? question.truncate_to : LengthOf(valid, away, question.is_forced);
  if (!length) {
    fault::Reached<"no left-over replica proves its length">();
    decision.reason = away ? "no replica proves that it has all synced bytes, and a node that may have them does not answer"
                           : "every replica has lost synced bytes";
    return decision;
  }
  decision.length = *length;
  if (decision.length == 0) {
    const bool only_former = Of(Kind::kFormerProcess, valid).size() == valid.size();
    if (only_former && away && !question.give_up_absent && !question.is_forced) {
      decision.reason = "the replicas found have no byte, but a node that may have more does not answer";
      return decision;
    }
    fault::Reached<"a recovery finds only empty replicas">();
    decision.step = RecoveryDecision::Step::kDrop;
    decision.reason = "no byte was acknowledged";
    return decision;
  }
  for (size_t i = 0; i < question.answers.size(); ++i) {
    if (is_valid(question.answers[i]) && question.answers[i].length >= decision.length) decision.participants.push_back(i);
  }
  const auto has_wrong_bytes = [&](size_t i) { return HasWrongBytes(question.answers[i]); };
  if (!std::ranges::all_of(decision.participants, has_wrong_bytes)) std::erase_if(decision.participants, has_wrong_bytes);
  if (decision.participants.empty()) {
    decision.reason = "no replica has the " + std::to_string(decision.length) + " bytes wanted";
    return decision;
  }
  decision.step = RecoveryDecision::Step::kCommit;
  decision.reason = std::to_string(decision.length) + " bytes are on " + std::to_string(decision.participants.size()) + " of " +
                    std::to_string(question.answers.size()) + " nodes";
  return decision;
}

}  // namespace

bool IsOfRunningPipeline(const RecoveryAnswer& answer, const Block& block) {
  return answer.kind == Kind::kBeingWritten && !HasWrongBytes(answer) && IsValidReplica(answer, block);
}

std::optional<size_t> ChooseDonor(const std::vector<RecoveryAnswer>& answers, size_t own) {
  const RecoveryAnswer& mine = answers[own];
  if (mine.kind != Kind::kFormerProcess || mine.integrity == ReplicaIntegrity::kSound) return std::nullopt;
  size_t longest = own;
  for (size_t i = 0; i < answers.size(); ++i) {
    if (HasReplica(answers[i]) && answers[i].generation == mine.generation && answers[i].length > answers[longest].length)
      longest = i;
  }
  return longest == own ? std::nullopt : std::optional(longest);
}

// A finalized replica with bad chunks counts as absent while the others may decide. Otherwise the block is closed with it, so that
// its intact chunks can be read, and the rest repaired.
RecoveryDecision DecideRecovery(const RecoveryQuestion& question) {
  const auto is_rotten = [](const RecoveryAnswer& answer) {
    return answer.kind == Kind::kFinished && answer.integrity == ReplicaIntegrity::kDamaged;
  };
  RecoveryQuestion without_rotten = question;
  std::ranges::replace_if(without_rotten.answers, is_rotten, RecoveryAnswer{Kind::kAway, Generation()});
  const auto can_decide = [&](const RecoveryAnswer& answer) {
    return is_rotten(answer) && IsValidReplica(answer, question.block);
  };
  if (std::ranges::none_of(question.answers, can_decide)) return DecideAmongReplicas(without_rotten);
  without_rotten.is_forced = false;
  without_rotten.give_up_absent = false;
  RecoveryDecision decision = DecideAmongReplicas(without_rotten);
  const bool is_any_away = std::ranges::count(question.answers, Kind::kAway, &RecoveryAnswer::kind) > 0;
  if (decision.step != RecoveryDecision::Step::kWait || (is_any_away && !question.is_forced)) return decision;
  fault::Reached<"a recovery has only damaged finalized replicas">();
  return DecideAmongReplicas(question);
}

}  // namespace tusk::dfs::datanode
