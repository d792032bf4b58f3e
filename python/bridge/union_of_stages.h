// The union of some outputs of stages. Unlike stream::UnionNode it has no state, because stages repeat their watermarks after a
// restart. A changed program may therefore add and remove unions. Its merger has no memory, which a restart would lose.
//
// Thread: the task's.
#pragma once

#include <algorithm>
#include <vector>

#include "python/bridge/stage_node.h"

namespace tusk::python {

class UnionOfStages final : public stream::Node {
 public:
  explicit UnionOfStages(size_t inputs) : merger_(inputs), ports_(inputs) {
    for (size_t i = 0; i < inputs; ++i) {
      ports_[i].node = this;
      ports_[i].input = i;
    }
  }
  stream::Emitter<Record> out;
  stream::Receiver<Record>* port(size_t input) { return &ports_.at(input); }
  stream::WatermarkMerger* merger() override { return &merger_; }
  void SaveChanges(stream::StateChanges*) override { merger_.Pause(); }
  // What the inputs tell at the beginning of a batch counts all at once, as it does in a replay.
  void TurnClock() override {
    merger_.DropMemory();
    if (const auto merged = merger_.Resume()) out.Advance(*merged);
  }
  bool Has(const void* receiver) const override {
    return std::ranges::any_of(ports_, [receiver](const Port& one) { return &one == receiver; });
  }

 private:
  struct Port final : stream::Receiver<Record> {
    UnionOfStages* node = nullptr;
    size_t input = 0;
    void Take(const Record& record, stream::Time time) override { node->out(record, time); }
    void Advance(stream::Mark mark) override {
      if (const auto merged = node->merger_.Take(input, mark)) node->out.Advance(*merged);
    }
  };
  stream::WatermarkMerger merger_;
  std::vector<Port> ports_;
};

}  // namespace tusk::python
