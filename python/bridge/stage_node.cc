#include "python/bridge/stage_node.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace tusk::python {
namespace {

// The limits do not depend on the time, so a batch that runs again is cut in the same way.
constexpr size_t kChunkRecords = 2048, kChunkBytes = 4 << 20;
constexpr size_t kResultNumbers = 5, kPartsBeforeOutputs = 8, kPartsOfOutput = 6;
constexpr size_t kMainInput = 0, kBroadcastInput = 1;

void ExpectOfWorker(bool is_as_expected) {
  if (!is_as_expected)
    throw std::runtime_error("a message of the Python worker cannot be read; does a function use descriptor 3?");
}

}  // namespace

StageNode::StageNode(stream::Graph* graph, std::shared_ptr<WorkerProcess> worker, StageOptions options)
    : graph_(*graph),
      worker_(std::move(worker)),
      options_(options),
      ports_(options.inputs),
      outputs_(options.outputs),
      merger_(options.has_broadcast && !options.is_broadcast_timed ? 1 : options.inputs) {
  for (size_t i = 0; i < ports_.size(); ++i) {
    ports_[i].node = this;
    ports_[i].input = i;
  }
}

void StageNode::ListReceivers() {
  for (const auto& one : outputs_) out.to.insert(out.to.end(), one.to.begin(), one.to.end());
}

bool StageNode::Has(const void* receiver) const {
  return std::ranges::any_of(ports_, [receiver](const Port& one) { return &one == receiver; });
}

void StageNode::Port::Take(const Record& record, stream::Time time) {
  if (!node->options_.has_broadcast || input != kMainInput) return node->Add(input, record, time);
  node->held_.push_back({std::string(record.key), std::string(record.value), time, std::nullopt});
}

void StageNode::Port::Advance(stream::Mark mark) {
  if (!node->options_.has_broadcast) return node->Merge(input, mark);
  if (input == kMainInput) {
    node->held_.push_back({.mark = mark});
  } else if (node->options_.is_broadcast_timed) {
    node->broadcast_mark_ = mark;
  }
}

void StageNode::Add(size_t input, const Record& record, stream::Time time) {
  // Watermarks are made for each split, so the results of a chunk must all belong to one.
  if (chunk_.split != graph_.split && !chunk_.times.empty() && !options_.is_stateful) Flush();
  chunk_.split = graph_.split;
  chunk_.ports.push_back(static_cast<int64_t>(input));
  chunk_.times.push_back(time);
  chunk_.steps.push_back(static_cast<int64_t>(chunk_.marks.size()));
  chunk_.keys.Add(record.key);
  chunk_.values.Add(record.value);
  if (chunk_.times.size() >= kChunkRecords || chunk_.values.bytes.size() >= kChunkBytes) Flush();
}

void StageNode::Merge(size_t input, stream::Mark mark) {
  if (const auto merged = merger_.Take(input, mark)) chunk_.marks.push_back(*merged);
}

void StageNode::ReleaseHeld() {
  // A broadcast stream that is no longer idle holds back the main input's marks. Its progress counts after them.
  const std::optional<stream::Mark> last = std::exchange(broadcast_mark_, std::nullopt);
  if (last) Merge(kBroadcastInput, {stream::kMinTime, false});
  for (const Held& one : std::exchange(held_, {})) {
    one.mark ? Merge(kMainInput, *one.mark) : Add(kMainInput, {one.key, one.value, one.time}, one.time);
  }
  if (last) Merge(kBroadcastInput, *last);
}

void StageNode::TurnClock() {
  if (!stores_watermarks()) merger_.DropMemory();
  const bool is_first_batch = !std::exchange(has_repeated_watermark_, true);
  if (const auto merged = merger_.Resume()) {
    chunk_.marks.push_back(*merged);
  } else if (is_first_batch && merger_.merged() != stream::Mark{}) {
    chunk_.marks.push_back(merger_.merged());
  }
  if (next_clock_timer_ <= graph_.batch.clock) Run(true, false);
  // A later union must have these marks before the batch's first record, as it has them after a restart.
  Flush();
}

void StageNode::Flush() {
  if (!chunk_.times.empty() || !chunk_.marks.empty()) Run(false, false);
}

void StageNode::EndLevel() {
  if (options_.has_broadcast) ReleaseHeld();
  if (has_unsaved_state_ || !chunk_.times.empty() || !chunk_.marks.empty()) Run(false, true);
}

void StageNode::Run(bool begins_batch, bool ends_batch) {
  const Chunk chunk = std::exchange(chunk_, {});
  Numbers header = {kRun, options_.stage, graph_.batch.clock, watermark_, begins_batch, ends_batch};
  Numbers watermarks;
  // The marks of a merger without memory can fall, but the watermark that a function sees does not.
  for (const stream::Mark& mark : chunk.marks) {
    watermark_ = std::max(watermark_, mark.watermark);
    watermarks.push_back(watermark_);
  }
  has_unsaved_state_ = options_.is_stateful && !ends_batch;
  std::string reply =
      worker_->Call({BytesOf(header), BytesOf(watermarks), BytesOf(chunk.ports), BytesOf(chunk.times), BytesOf(chunk.steps),
                     BytesOf(chunk.keys.sizes), chunk.keys.bytes, BytesOf(chunk.values.sizes), chunk.values.bytes});
  while (true) {
    Parts parts;
    ExpectOfWorker(ReadParts(reply, &parts) && parts.size() >= 2 && ReadNumbers(parts[0], &header) && !header.empty());
    if (header[0] == kFailure) throw std::runtime_error(std::string(parts[1]));
    if (header[0] == kResult) return ApplyResult(parts, header, chunk);
    reply = AnswerFetch(parts, header);
  }
}

std::string StageNode::AnswerFetch(const Parts& request, const Numbers& header) {
  Parts keys;
  ExpectOfWorker(header[0] == kFetch && header.size() == 2 && header[1] >= 0 && header[1] < StageState::kTableCount &&
                 request.size() == 3 && ReadColumn(request[1], request[2], &keys));
  const EntryColumns found = state_.Fetch(static_cast<StageState::Table>(header[1]), keys);
  const Numbers kind = {kEntries};
  return worker_->Call({BytesOf(kind), BytesOf(found.keys.sizes), found.keys.bytes, BytesOf(found.cells.sizes), found.cells.bytes,
                        BytesOf(found.values.sizes), found.values.bytes});
}

void StageNode::ApplyResult(const Parts& result, const Numbers& header, const Chunk& chunk) {
  Numbers tables;
  Parts keys, cells, values;
  ExpectOfWorker(header.size() == kResultNumbers && result.size() == kPartsBeforeOutputs + kPartsOfOutput * outputs_.size() &&
                 ReadNumbers(result[1], &tables) && ReadColumn(result[2], result[3], &keys) &&
                 ReadColumn(result[4], result[5], &cells) && ReadColumn(result[6], result[7], &values) &&
                 keys.size() == tables.size() && cells.size() == tables.size() && values.size() == tables.size());
  next_clock_timer_ = header[1];
  next_event_timer_ = header[2];
  for (int64_t late = 0; late < header[3]; ++late) CountLate(late < header[4]);
  for (size_t i = 0; i < tables.size(); ++i) {
    ExpectOfWorker(tables[i] >= 0 && tables[i] < StageState::kTableCount);
    state_.Change(static_cast<StageState::Table>(tables[i]), keys[i], cells[i], values[i]);
  }
  const uint32_t present = std::exchange(graph_.split, chunk.split);
  for (size_t i = 0; i < outputs_.size(); ++i) Emit(&result[kPartsBeforeOutputs + kPartsOfOutput * i], chunk, outputs_[i]);
  graph_.split = present;
}

void StageNode::Emit(const std::string_view* parts, const Chunk& chunk, const stream::Emitter<Record>& to) {
  Numbers times, steps;
  Parts keys, values;
  ExpectOfWorker(ReadNumbers(parts[0], &times) && ReadNumbers(parts[1], &steps) && ReadColumn(parts[2], parts[3], &keys) &&
                 ReadColumn(parts[4], parts[5], &values) && steps.size() == times.size() && keys.size() == times.size() &&
                 values.size() == times.size());
  out.records += times.size();
  size_t passed = 0;
  for (size_t i = 0; i < times.size(); ++i) {
    while (passed < std::min(static_cast<size_t>(steps[i]), chunk.marks.size())) to.Advance(chunk.marks[passed++]);
    to({keys[i], values[i], times[i]}, times[i]);
  }
  while (passed < chunk.marks.size()) to.Advance(chunk.marks[passed++]);
}

void StageNode::SaveChanges(stream::StateChanges* changes) {
  if (stores_watermarks()) merger_.Save(changes);
  merger_.Pause();
  state_.SaveChanges(changes);
}

void StageNode::ChangeAll() {
  merger_.ChangeAll();
  state_.ChangeAll();
}

bool StageNode::Load(const stream::StateEntry& entry) {
  return entry.group == stream::kAllTasks && entry.section == 0 ? LoadWatermarks(entry) : state_.Load(entry);
}

bool StageNode::LoadWatermarks(const stream::StateEntry& entry) {
  stream::WatermarkMerger stored = merger_;
  if (!stored.Load(entry)) return false;
  if (options_.is_exchanged) {
    merger_ = std::move(stored);
  } else if (options_.is_broadcast_timed) {
    // The stored mark of the main input may be that of another task.
    merger_.Take(kBroadcastInput, stored.input(kBroadcastInput));
  }
  return true;
}

void StageNode::EndLoad() {
  state_.EndLoad();
  watermark_ = merger_.merged().watermark;
}

std::optional<stream::PendingTime> StageNode::pending() const {
  if (next_event_timer_ == stream::kMaxTime) return std::nullopt;
  return stream::PendingTime{watermark_, next_event_timer_};
}

}  // namespace tusk::python
