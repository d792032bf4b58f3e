// Reads the splits of a source that are this task's, each in its turn.
//
// State: as assigned_splits.h.
// Thread: the task's.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "common/base/try.h"
#include "mapreduce/datastream/operators/assigned_splits.h"
#include "mapreduce/datastream/source.h"
#include "mapreduce/datastream/task_report.h"
#include "mapreduce/datastream/value_bytes.h"

namespace tusk::stream {

template <class T>
class SourceNode final : public AnySource, private Receiver<T> {
 public:
  SourceNode(Graph* graph, std::shared_ptr<Source<T>> source, Time idle_after)
      : graph_(*graph),
        source_(std::move(source)),
        splits_(graph, this, source_.get(), idle_after, [this](Mark mark) { out.Advance(mark); }) {
    for (LineageItem& dataset : source_->ReadDatasets()) graph->reads.push_back(std::move(dataset));
  }
  Emitter<T> out;
  uint64_t bit() const { return splits_.bit(); }

  void TurnClock() override {
    if (!std::exchange(told_, true)) out.Advance(splits_.mark());
  }
  Status FindSplits(const ReadLimits& limits) override {
    return limits.again != nullptr ? splits_.FindAgain(*limits.again) : splits_.Find();
  }
  Result<uint64_t> Read(const ReadLimits& limits) override {
    splits_.ReleaseListedSplits();
    if (limits.again != nullptr) return ReadAgain(*limits.again);
    uint64_t all = 0;
    waiting_ = true;
    uint64_t left = limits.records;
    size_t after = splits_.unended();
    for (auto& [name, split] : splits_.all()) {
      if (split.ended) continue;
      if (limits.only) {
        if (limits.only->source != number() || limits.only->name != name) continue;
        if (limits.only->leave_out) return LeaveOut(name, split);
        after = 1;
      }
      TUSK_ASSIGN(const uint64_t read, ReadSplit(name, split, left / after--, limits.until, *this));
      all += read;
      left -= read;
    }
    return all;
  }

  bool ended() const override { return splits_.ended(); }
  bool waiting() const override { return waiting_; }

  void SaveChanges(StateChanges* changes) override { splits_.SaveChanges(changes); }
  void ChangeAll() override { splits_.ChangeAll(); }
  bool Load(const StateEntry& entry) override { return splits_.Load(entry); }
  void EndLoad() override { splits_.EndLoad(); }
  void Report(TaskReport* report) override {
    splits_.Report(report);
    if (left_out_) report->left_out = std::exchange(left_out_, std::nullopt);
  }

 private:
  static constexpr auto kWithoutEnd = std::chrono::steady_clock::time_point::max();
  static constexpr uint64_t kMaxRecords = 256;  // between two looks at the watch

  // What an earlier run of the batch had: the same records, and then what it judged of the split.
  Result<uint64_t> ReadAgain(const BatchInput& input) {
    uint64_t records = 0;
    for (auto& [name, split] : splits_.all()) {
      const auto then = input.behind.find({number(), name});
      if (then == input.behind.end()) continue;
      TUSK_ASSIGN(const uint64_t read, ReadSplitAgain(name, split, then->second));
      records += read;
    }
    splits_.ForgetIf([&](const std::string& name, const AssignedSplit&) { return input.forgotten.contains({number(), name}); });
    return records;
  }
  Result<uint64_t> ReadSplitAgain(const std::string& name, AssignedSplit& split, const SplitState& then) {
    uint64_t read = 0;
    present_ = &split;
    if (!then.begin.empty()) split.position = split.begin = then.begin;
    if (then.records > split.records) {
      TUSK_ASSIGN(read, ReadSplit(name, split, then.records - split.records, kWithoutEnd, *this));
    }
    TUSK_ASSIGN(SplitReader<T>* const reader, Open(name, split));
    // A reader may have begun without a record.
    if (read == 0 && reader->position() != then.position) TUSK_TRY(reader->Read(0, graph_.batch.clock, *this).status());
    if (then.ended && !split.ended) TUSK_TRY(ReadSplit(name, split, 1, kWithoutEnd, *this).status());
    split.changed = true;
    if (then.idle) splits_.Rest(&split);
    return read;
  }

  Result<SplitReader<T>*> Open(const std::string& name, AssignedSplit& split) {
    if (!split.reader) {
      graph_.new_source = split.begins;
      TUSK_ASSIGN(split.reader, source_->Open(name, split.position));
      if (split.position.empty()) split.begin = split.reader->position();
    }
    return static_cast<SplitReader<T>*>(split.reader.get());
  }
  // The next record, without the program.
  Result<uint64_t> LeaveOut(const std::string& name, AssignedSplit& split) {
    TUSK_ASSIGN(SplitReader<T>* const reader, Open(name, split));
    RecordKeeper keeper(this);
    const std::string position = reader->position();
    TUSK_ASSIGN(const uint64_t read, ReadSplit(name, split, 1, kWithoutEnd, keeper));
    if (read > 0) left_out_ = {source_->PlaceOf(name), position, std::move(keeper.bytes)};
    return read;
  }
  struct RecordKeeper final : Receiver<T> {
    explicit RecordKeeper(SourceNode* node_of) : node(*node_of) {}
    SourceNode& node;
    std::string bytes;
    void Take(const T& value, Time) override {
      ++node.present_->records;
      if constexpr (std::constructible_from<std::string_view, const T&>) {
        bytes = std::string_view(value);
      } else if constexpr (std::is_arithmetic_v<T>) {
        bytes = std::to_string(value);
      } else if constexpr (Storable<T>) {
        AppendValue(value, &bytes);
      }
    }
    void Advance(Mark mark) override { node.Advance(mark); }
    void EndGroup() override { node.EndGroup(); }
  };

  Result<uint64_t> ReadSplit(const std::string& name, AssignedSplit& split, uint64_t records,
                             std::chrono::steady_clock::time_point until, Receiver<T>& to) {
    TUSK_ASSIGN(SplitReader<T>* const reader, Open(name, split));
    present_ = &split;
    graph_.split = split.number;
    const uint64_t before = split.records;
    ReadEnd end = ReadEnd::kMore;
    uint64_t slice = 1;  // larger ones while records are fast
    while (end == ReadEnd::kMore && split.records - before < records) {
      TUSK_ASSIGN(end, reader->Read(std::min(records - (split.records - before), slice), graph_.batch.clock, to));
      if (std::chrono::steady_clock::now() >= until) break;
      slice = std::min(slice * 2, kMaxRecords);
    }
    const uint64_t read = split.records - before;
    waiting_ = waiting_ && end != ReadEnd::kMore;
    splits_.UpdateSplitState(&split, end, read);
    return read;
  }

  void Take(const T& value, Time time) override {
    splits_.Count(present_);
    out(value, time);
  }
  void Advance(Mark mark) override { splits_.Advance(*present_, mark); }
  void EndGroup() override { splits_.EndGroup(*present_); }

  Graph& graph_;
  const std::shared_ptr<Source<T>> source_;
  AssignedSplits splits_;
  AssignedSplit* present_ = nullptr;
  std::optional<LeftOutRecord> left_out_;
  bool waiting_ = false, told_ = false;
};

}  // namespace tusk::stream
