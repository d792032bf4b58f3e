#include "mapreduce/datastream/operators/broadcast_node.h"

namespace tusk::stream {

void AnyBroadcastNode::SaveChanges(StateChanges* changes) {
  const bool writes = std::exchange(is_snapshot_, false) || is_first_task_;
  if (is_timed_) merger_.Save(changes);
  for (size_t i = 0; i < states_.size(); ++i) states_[i]->SaveChanges(layout.states[i].section, writes ? changes : nullptr);
}

void AnyBroadcastNode::ChangeAll() {
  is_snapshot_ = true;
  merger_.ChangeAll();
  for (AnyBroadcastState* state : states_) state->ChangeAll();
}

bool AnyBroadcastNode::Load(const StateEntry& entry) {
  if (entry.key.empty()) {
    if (!merger_.Load(entry)) return false;
    if (!is_main_local_) return true;
    // The stored mark of the main input may be that of another task.
    const Mark broadcast = merger_.input(kBroadcast);
    merger_ = WatermarkMerger(2);
    merger_.Take(kBroadcast, broadcast);
    return true;
  }
  for (size_t i = 0; i < states_.size(); ++i) {
    if (layout.states[i].section == entry.section) return states_[i]->Load(entry);
  }
  return entry.section < layout.next_section;  // The state was dropped.
}

std::optional<Mark> AnyBroadcastNode::Merge(Input input, Mark mark) {
  if (is_timed_) return merger_.Take(input, mark);
  return input == kMain ? std::optional(mark) : std::nullopt;
}

void AnyBroadcastNode::SetWritable(bool writable) {
  for (AnyBroadcastState* state : states_) state->set_writable(writable);
}

}  // namespace tusk::stream
