#include "tests/faults/chaos/masters/namespace_clients.h"

#include <chrono>
#include <cstdlib>
#include <thread>

#include "common/base/random.h"
#include "common/base/try.h"

namespace tusk::chaos {
namespace {

using Model = linearizability::DirectoryModel;

constexpr uint64_t kOperationsPerDirectory = 500;
constexpr uint64_t kLongestPauseMs = 20;

std::string HistoryDirectory(uint64_t number) { return "/histories/" + std::to_string(number); }

int64_t HistoryMicros() {
  return std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

Status PerformOperation(dfs::FileSystem& fs, const std::string& directory, Model::Operation* operation) {
  const auto path = [&](size_t name) { return directory + "/" + std::to_string(name); };
  switch (operation->call) {
    case Model::Call::kLink: return fs.CreateSymlink(std::to_string(operation->target), path(operation->name));
    case Model::Call::kRename: return fs.Rename(path(operation->name), path(operation->new_name), dfs::Existing::kRefuse);
    case Model::Call::kDelete: {
      TUSK_ASSIGN(const dfs::Removal removal, fs.Delete(path(operation->name), false, dfs::Trash::kSkip));
      return removal.existed ? OkStatus() : NotFound("");
    }
    case Model::Call::kStat: {
      TUSK_ASSIGN(const dfs::FileStatus link, fs.StatLink(path(operation->name)));
      operation->target = std::atoll(link.symlink.c_str());
      return OkStatus();
    }
    case Model::Call::kList: break;
  }
  TUSK_ASSIGN(const auto links, fs.List(directory));
  for (const dfs::FileStatus& link : links) {
    operation->listing.at(static_cast<size_t>(link.path.back() - '0')) = std::atoll(link.symlink.c_str());
  }
  return OkStatus();
}

}  // namespace

void NamespaceClients::NoteFailure(const Status& failure) {
  const std::lock_guard lock(mutex_);
  if (first_failure_.ok()) first_failure_ = failure;
}

void NamespaceClients::Record(dfs::FileSystem& fs, uint64_t directory, Operation operation) {
  operation.begin = HistoryMicros();
  const Status done = PerformOperation(fs, HistoryDirectory(directory), &operation);
  if (done.code() == Code::kNotFound) operation.answer = Model::Answer::kNotFound;
  if (done.code() == Code::kAlreadyExists) operation.answer = Model::Answer::kAlreadyExists;
  if (done.ok() || operation.answer != Model::Answer::kOk) {
    operation.end = HistoryMicros();
    if (!Model::IsRead(operation)) ++answered_;
  } else {
    NoteFailure(done.WithContext(operation.ToString()));
  }
  const std::lock_guard lock(mutex_);
  histories_[directory].push_back(operation);
}

void NamespaceClients::Run(dfs::FileSystem& fs, uint64_t seed, const std::atomic<bool>& stop) {
  Random random(seed);
  std::optional<uint64_t> made;
  while (!stop) {
    const uint64_t number = next_operation_++, directory = number / kOperationsPerDirectory;
    if (made != directory) {
      if (const Status exists = fs.Mkdirs(HistoryDirectory(directory)); !exists.ok()) return NoteFailure(exists);
      made = directory;
    }
    Operation operation{.call = static_cast<Model::Call>(random.Below(5)), .name = random.Below(Model::kNames)};
    operation.new_name = (operation.name + 1 + random.Below(Model::kNames - 1)) % Model::kNames;
    if (operation.call == Model::Call::kLink) operation.target = static_cast<int64_t>(number + 1);
    Record(fs, directory, operation);
    // Half of the calls follow at once, so that a read often comes right after the change that it must see.
    if (random.Below(2) == 0) std::this_thread::sleep_for(std::chrono::milliseconds(random.Below(2 * kLongestPauseMs)));
  }
}

Status NamespaceClients::Check(dfs::FileSystem& fs) {
  for (const auto& [directory, history] : histories_) {
    Record(fs, directory, {.call = Model::Call::kList});
    const auto verdict = linearizability::Check<Model>(history);
    if (verdict.outcome == linearizability::Outcome::kLinearizable) continue;
    const bool decided = verdict.outcome == linearizability::Outcome::kNotLinearizable;
    return FailedPrecondition(
        "the history of " + HistoryDirectory(directory) +
        (decided ? " is not linearizable: " + ExplainContradiction(history, verdict) : " is too hard to check"));
  }
  return first_failure_.ok() ? OkStatus() : first_failure_.WithContext("a client saw an error instead of a pause");
}

}  // namespace tusk::chaos
