// Whether the NameNode is in safe mode: it answers reads, refuses mutations, and moves no replica.
//
// After a start it stays in safe mode until enough blocks have a reported replica; then it leaves by itself, once. An operator
// can enter at any time; then only an operator leaves it. While its directory is older than the cluster, it stays in safe mode
// until an operator confirms that directory.
// Thread: namespace loop; DecideSafeMode is pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "common/base/status.h"

namespace tusk::dfs::namenode {

struct SafeModeInput {
  bool manual = false;    // an operator entered it
  bool starting = false;  // the threshold has not been reached since the start
  uint64_t blocks = 0;    // finished blocks of the namespace
  uint64_t safe = 0;      // of these, with enough live replicas
  double threshold = 0;   // share of blocks
};
struct SafeModeDecision {
  bool on = false;
  bool threshold_reached = false;
  std::string reason;  // one sentence, when on
};
SafeModeDecision DecideSafeMode(const SafeModeInput& input);

class SafeMode {
 public:
  explicit SafeMode(double threshold) : threshold_(threshold) {}
  void SetThreshold(double threshold) { threshold_ = threshold; }  // counts from the next Update on
  // To be called when blocks or replicas have changed. Cheap when the answer stays the same.
  void Update(uint64_t blocks, uint64_t safe);
  // Keeps safe mode on, whatever Leave says, until this is called with an empty reason.
  void SetDiskFull(std::string reason, bool has_room_to_delete = false) {
    disk_full_ = std::move(reason);
    has_room_to_delete_ = has_room_to_delete;
  }
  bool disk_full() const { return !disk_full_.empty(); }
  // Enters safe mode until an operator leaves it. Later calls do nothing, so that the operator's decision stands.
  void EnterOnce(std::string reason);
  // Ends the safe mode of the start below the threshold, and no other kind.
  void EndStart() { starting_ = false; }
  bool starting() const { return starting_; }
  void Enter();
  void Leave();
  // Keeps safe mode on, whatever Leave says, until this is called with an empty reason.
  void AwaitConfirmation(std::string reason) { unconfirmed_ = std::move(reason); }
  bool awaits_confirmation() const { return !unconfirmed_.empty(); }
  bool on() const { return manual_ || starting_ || awaits_confirmation() || disk_full(); }
  bool allows_deletion() const {
    return !manual_ && !starting_ && !awaits_confirmation() && (!disk_full() || has_room_to_delete_);
  }
  std::string reason() const;
  // The error for what is refused while it is on.
  Status Refusal(std::string_view context) const;

 private:
  double threshold_;
  bool manual_ = false;
  bool starting_ = true;
  std::string unconfirmed_;
  uint64_t blocks_ = 0;
  uint64_t safe_ = 0;
  std::string disk_full_, entered_because_;
  bool entered_once_ = false, has_room_to_delete_ = false;
};

}  // namespace tusk::dfs::namenode
