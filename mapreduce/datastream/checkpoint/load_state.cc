// The log goes on in a new file when a snapshot begins, so nothing is read twice.
#include "mapreduce/datastream/checkpoint/load_state.h"

#include "common/base/try.h"
#include "mapreduce/datastream/checkpoint/log_files.h"
#include "mapreduce/datastream/checkpoint/state_image.h"
#include "mapreduce/datastream/checkpoint/widening.h"

namespace tusk::stream {
namespace {

// Whatever its size: what has no room in memory goes to the disk on the way.
Status LoadSnapshot(StreamFiles* files, const std::string& path, const StateWidener& widener, StateImage* later, Graph* graph) {
  const auto take = [&](std::string_view piece) -> Result<size_t> {
    std::string widened;
    const std::optional<size_t> converted = widener.has_work() ? widener.Convert(piece, &widened) : 0;
    if (!converted) return Corruption("it has a value that is not of the type that the log records");
    TUSK_ASSIGN(StateImage::Loaded loaded, later->LoadBelow(widener.has_work() ? widened : piece, graph));
    if (widener.has_work()) loaded.bytes = *converted;
    graph->SpillState();
    if (graph->cold) TUSK_TRY(graph->cold->status());
    return loaded.rest_is_of_others ? StreamFiles::kEnough : loaded.bytes;
  };
  TUSK_ASSIGN(const size_t left, files->ReadPieces(path, take));
  return left == 0 ? OkStatus() : Corruption("it is cut off, or no snapshot of a stream's state");
}

}  // namespace

Status LoadState(StreamFiles* files, const RestorePoint& from, Graph* graph) {
  for (const auto& node : graph->nodes()) {
    if (node->number() >= from.layouts.size()) continue;
    if (node->layout.states.size() != from.layouts[node->number()].states.size())
      return FailedPrecondition("the operator " + node->name() +
                                " has other states in this task; each task must build the same graph");
    node->layout = from.layouts[node->number()];
    node->UseLayout();
  }
  if (!from.numbers.empty()) graph->Renumber(from.numbers, from.first_exchange);
  StateImage later(graph->groups());
  const auto apply = [&](const LogCommit& commit) {
    if (commit.batch.number <= from.snapshot_batch || commit.batch.number > from.batch) return OkStatus();
    const StateWidener widener(*graph, commit.batch.number);
    for (const std::string& changes : commit.changes) {
      std::string widened;
      if (!(widener.has_work() ? widener.Convert(changes, &widened) == changes.size() && later.Apply(widened)
                               : later.Apply(changes)))
        return Corruption("the changes of batch " + std::to_string(commit.batch.number) + " cannot be read");
    }
    return OkStatus();
  };
  TUSK_TRY(ReadCommits(files, from.logs, apply));
  for (const std::string& path : from.snapshots) {
    TUSK_TRY(
        LoadSnapshot(files, path, StateWidener(*graph, from.snapshot_batch), &later, graph).WithContext("the snapshot " + path));
  }
  return later.Load(graph);
}

}  // namespace tusk::stream
