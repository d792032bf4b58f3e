// An operator that stands for a stage of the Python program: one function that may have state, and the functions chained to it.
// It collects records and watermarks into chunks, lets the worker run each chunk, and emits the results between the same watermarks.
//
// State: as stage_state.h; the worker returns its changes with the last chunk of a batch. Also the watermarks that come through an
//        exchange. Sources and stages repeat their watermarks after a restart, so the others are not stored, and have no memory.
// Errors: thrown; the message has Python's traceback and the record.
// Thread: the task's.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "mapreduce/datastream/stream_connector.h"
#include "python/bridge/stage_state.h"
#include "python/bridge/worker_process.h"

namespace tusk::python {

struct Record {
  std::string_view key{}, value{};
  stream::Time time = 0;
  template <class Self>
  static auto Parts(Self& self) {
    return std::tie(self.key, self.value, self.time);
  }
};

struct StageOptions {
  int64_t stage = 0;
  size_t inputs = 1, outputs = 0;
  bool is_stateful = false;
  // The inputs that are not broadcast come from key_by or rebalance, so that their watermarks are the same in all tasks.
  bool is_exchanged = false;
  // The second input is a broadcast stream, whose records come first in each batch.
  bool has_broadcast = false;
  // The broadcast stream has event times, and so takes part in the watermark.
  bool is_broadcast_timed = false;
};

class StageNode final : public stream::Node {
 public:
  StageNode(stream::Graph* graph, std::shared_ptr<WorkerProcess> worker, StageOptions options);
  stream::Receiver<Record>* port(size_t input) { return &ports_.at(input); }
  stream::Emitter<Record>* output(size_t index) { return &outputs_.at(index); }

  // The graph learns from it where the results go. Its receivers are those of all outputs.
  struct AllOutputs : stream::AnyEmitter {
    using Type = Record;
  } out;
  void ListReceivers();

  bool Has(const void* receiver) const override;
  void TurnClock() override;
  // Later operators look at the state of the split, so its records must reach them first.
  void TurnSplit(uint32_t) override { Flush(); }
  void EndLevel() override;
  void SaveChanges(stream::StateChanges* changes) override;
  void ChangeAll() override;
  bool Load(const stream::StateEntry& entry) override;
  void EndLoad() override;
  stream::WatermarkMerger* merger() override { return &merger_; }
  void ResetEndedWatermark() override { watermark_ = merger_.merged().watermark; }
  bool is_past_all_times() const override { return options_.is_stateful && watermark_ == stream::kMaxTime; }
  uint64_t state_bytes() const override { return state_.bytes(); }
  void Spill(uint64_t bytes, stream::ColdState* cold) override { state_.Spill(bytes, cold); }
  std::optional<stream::PendingTime> pending() const override;

 private:
  struct Port final : stream::Receiver<Record> {
    StageNode* node = nullptr;
    size_t input = 0;
    void Take(const Record& record, stream::Time time) override;
    void Advance(stream::Mark mark) override;
  };
  struct Chunk {
    std::vector<stream::Mark> marks{};
    Numbers ports{}, times{}, steps{};
    Column keys{}, values{};
    uint32_t split = 0;
  };
  // A record or a mark of the main input, which waits for the broadcast records of its batch.
  struct Held {
    std::string key{}, value{};
    stream::Time time = 0;
    std::optional<stream::Mark> mark{};
  };

  bool stores_watermarks() const { return options_.is_exchanged || options_.is_broadcast_timed; }
  void Add(size_t input, const Record& record, stream::Time time);
  void Merge(size_t input, stream::Mark mark);
  void ReleaseHeld();
  bool LoadWatermarks(const stream::StateEntry& entry);
  void Flush();
  void Run(bool begins_batch, bool ends_batch);
  std::string AnswerFetch(const Parts& request, const Numbers& header);
  void ApplyResult(const Parts& result, const Numbers& header, const Chunk& chunk);
  void Emit(const std::string_view* parts, const Chunk& chunk, const stream::Emitter<Record>& to);

  stream::Graph& graph_;
  const std::shared_ptr<WorkerProcess> worker_;
  const StageOptions options_;
  std::vector<Port> ports_;
  std::vector<stream::Emitter<Record>> outputs_;
  stream::WatermarkMerger merger_;
  StageState state_{this};
  Chunk chunk_;
  std::deque<Held> held_;
  std::optional<stream::Mark> broadcast_mark_;
  // The watermark after the last chunk.
  stream::Time watermark_ = stream::kMinTime;
  // The first batch always calls the worker, which then loads its timers.
  stream::Time next_clock_timer_ = stream::kMinTime, next_event_timer_ = stream::kMaxTime;
  bool has_unsaved_state_ = false, has_repeated_watermark_ = false;
};

}  // namespace tusk::python
