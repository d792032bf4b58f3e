#include "mapreduce/distcp/copy.h"

#include <algorithm>
#include <mutex>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "mapreduce/distcp/attributes.h"
#include "mapreduce/distcp/deletion.h"
#include "mapreduce/distcp/file_copy.h"
#include "mapreduce/distcp/parallel.h"
#include "mapreduce/distcp/plan.h"
#include "mapreduce/distcp/temporary_names.h"

namespace tusk::mr::distcp {
namespace {

class CopyRun {
 public:
  CopyRun(const CopyRequest& request, const MapRunner& run_maps, const CopyObserver& observer)
      : request_(request), options_(request.options), run_maps_(run_maps), observer_(observer), root_(request.target) {}

  Result<CopyReport> Run() {
    const ListingOptions listing{.threads = options_.listing_threads, .progress = observer_.listed};
    TUSK_ASSIGN(survey_, options_.diff ? SurveySnapshotChanges(request_, listing) : SurveyTrees(request_, listing));
    if (observer_.listing_ended) observer_.listing_ended();
    report_.failures = survey_.source.failures;
    if (!report_.failures.empty() && !options_.copy.ignore_failures) {
      report_.left_undone = "nothing was changed, because the source could not be listed";
      return report_;
    }
    if (!request_.atomic_directory.empty()) {
      staging_ = TemporaryPath(dfs::JoinDfsPath(request_.atomic_directory, dfs::PathName(root_)));
      root_ = dfs::JoinDfsPath(staging_, dfs::PathName(root_));
    } else if (options_.atomic) {
      root_ = TemporaryPath(root_);
    }
    Status done;
    plan_ = MakePlan({survey_.source.tree, survey_.target, root_, Excluder(request_.from, &done), Excluder(request_.to, &done)},
                     options_);
    if (done.ok()) done = options_.copy.compare_only ? Compare() : Copy();
    if (options_.atomic && !is_committed_) static_cast<void>(request_.to.Delete(root_, dfs::Trash::kSkip));
    if (!staging_.empty()) static_cast<void>(request_.to.Delete(staging_, dfs::Trash::kSkip));
    TUSK_TRY(done);
    return std::move(report_);
  }

 private:
  std::function<bool(const std::string&)> Excluder(const Store& store, Status* failure) const {
    return [this, failure, uri = store.Uri()](const std::string& path) {
      const Result<bool> excludes = request_.filters.Excludes(uri, path);
      if (failure->ok()) *failure = excludes.status();
      return excludes.ok() && *excludes;
    };
  }

  Status Compare() {
    for (const Failure& conflict : plan_.conflicts) report_.differences[conflict.path] = conflict.status.message();
    for (const std::string& key : plan_.extra) report_.differences[PathBelow(root_, key)] = "only in the target";
    for (const std::string& path : plan_.leftovers) report_.differences[path] = "only in the target";
    for (const PlannedDirectory& directory : plan_.directories) {
      if (!directory.exists) report_.differences[PathBelow(root_, directory.key)] = "missing";
    }
    std::erase_if(plan_.directories, [](const PlannedDirectory& directory) { return !directory.exists; });
    std::erase_if(plan_.items, [&](const WorkItem& item) {
      if (item.action != Action::kCopy) return false;
      const bool exists = survey_.target.contains(root_ == "/" ? item.target : item.target.substr(root_.size()));
      report_.differences[item.target] = exists ? "content" : "missing";
      return true;
    });
    TUSK_ASSIGN(const std::vector<WorkItem> different, RunItems(plan_.items));
    for (const WorkItem& item : different) report_.differences[item.target] = "content";
    return SyncDirectoryAttributes();
  }

  Status Copy() {
    if (options_.delete_missing) TUSK_TRY(CheckSourcesSurvive(request_.from, survey_, plan_.extra));
    report_.failures.insert(report_.failures.end(), plan_.conflicts.begin(), plan_.conflicts.end());
    if (!staging_.empty() && !IsPlanEmpty())
      TUSK_TRY(MakeStaging().WithContext("cannot prepare " + request_.target + " in " + request_.atomic_directory));
    TUSK_TRY(MakeDirectories());
    // The second round splits the large files that the first one has found to differ.
    TUSK_ASSIGN(std::vector<WorkItem> different, RunItems(plan_.items));
    for (WorkItem& item : different) item.action = Action::kCopy;
    TUSK_TRY(RunItems(different));
    if (report_.failures.empty()) TUSK_TRY(RemoveLeftovers());
    if (options_.delete_missing && report_.failures.empty()) {
      TUSK_ASSIGN(const std::vector<std::string> deleted, DeleteExtra(request_, survey_, plan_.extra));
      report_.paths_deleted = deleted.size();
      for (const std::string& path : deleted) Tell("deleted", path);
    } else if (options_.delete_missing) {
      report_.left_undone = "nothing was deleted, because the copy is incomplete";
    }
    TUSK_TRY(SyncDirectoryAttributes());
    return options_.atomic ? Commit() : OkStatus();
  }

  Status Commit() {
    if (!report_.failures.empty()) {
      report_.left_undone = "the target was not made, because the copy is incomplete";
      return OkStatus();
    }
    if (IsPlanEmpty()) return OkStatus();
    TUSK_TRY(request_.to.Mkdirs(std::string(dfs::PathParent(request_.target)), DefaultMode()));
    TUSK_TRY(request_.to.Rename(root_, request_.target, false).WithContext("cannot commit " + request_.target));
    is_committed_ = true;
    return OkStatus();
  }

  bool IsPlanEmpty() const { return plan_.items.empty() && plan_.directories.empty(); }

  // The directory is created beside the target and then moved, so that the copy inherits the group and the default ACL of the
  // target's parent. Inheriting at the commit instead would undo -p, and WebHDFS cannot do it.
  Status MakeStaging() {
    Store& to = request_.to;
    const std::string beside = TemporaryPath(request_.target);
    TUSK_TRY(to.Mkdirs(request_.atomic_directory, DefaultMode()));
    TUSK_TRY(to.Mkdirs(beside, DefaultMode()));
    const Result<FileStatus> made = to.Stat(beside);
    const Status moved = made.ok() ? to.Rename(beside, staging_, false) : made.status();
    if (!moved.ok()) static_cast<void>(to.Delete(beside, dfs::Trash::kSkip));
    TUSK_TRY(moved);
    TUSK_ASSIGN(const FileStatus staging, to.Stat(staging_));
    const uint8_t policy = dfs::StoragePolicyOrHot(made->storage_policy).id;
    return dfs::StoragePolicyOrHot(staging.storage_policy).id == policy ? OkStatus() : to.SetStoragePolicy(staging_, policy);
  }

  dfs::NewMode DefaultMode() const { return {static_cast<uint16_t>(0777 & ~options_.copy.umask), 0777}; }

  // Directories of one depth do not depend on each other.
  Status ForEachDirectory(bool deepest_first, const std::function<Status(const PlannedDirectory&)>& visit) {
    std::map<ptrdiff_t, std::vector<const PlannedDirectory*>> levels;
    for (const PlannedDirectory& directory : plan_.directories) {
      levels[std::ranges::count(directory.key, '/') * (deepest_first ? -1 : 1)].push_back(&directory);
    }
    for (const auto& level : levels) {
      TUSK_TRY(ParallelFor(level.second.size(), kRequestThreads, [&](size_t index) { return visit(*level.second[index]); }));
    }
    return OkStatus();
  }

  Status MakeDirectories() {
    // In a bucket the target implies its parent, which the keys may not be allowed to write.
    const bool is_implied = request_.to.IsObjectStore() && survey_.source.tree.contains("");
    if (survey_.target.empty() && !options_.diff && !IsPlanEmpty() && !is_implied) {
      const std::string parent = survey_.source.tree.contains("") ? std::string(dfs::PathParent(root_)) : root_;
      TUSK_TRY(request_.to.Mkdirs(parent, DefaultMode()).WithContext("cannot make the directory " + parent));
    }
    return ForEachDirectory(false, [&](const PlannedDirectory& directory) {
      if (directory.exists) return OkStatus();
      const std::string path = PathBelow(root_, directory.key);
      const dfs::NewMode mode = directory.gets_attributes ? DirectoryModeFor(directory.source, options_.copy) : DefaultMode();
      return request_.to.Mkdirs(path, mode).WithContext("cannot make the directory " + path);
    });
  }

  Status SyncDirectoryAttributes() {
    return ForEachDirectory(true, [&](const PlannedDirectory& directory) {
      if (!directory.gets_attributes) return OkStatus();
      const std::string path = PathBelow(root_, directory.key);
      const auto different = SyncAttributes(request_.from, directory.source, request_.to, path, options_.copy);
      if (different.status().code() == Code::kUnavailable) return different.status();
      const std::lock_guard lock(mutex_);
      if (!different.ok()) report_.failures.push_back({directory.source.path, different.status()});
      if (different.ok() && !different->empty() && options_.copy.compare_only) report_.differences[path] = *different;
      return OkStatus();
    });
  }

  // Returns the items whose outcome is kDifferent.
  Result<std::vector<WorkItem>> RunItems(const std::vector<WorkItem>& files) {
    std::vector<WorkItem> items, different;
    for (const WorkItem& file : files) {
      if (file.action == Action::kKeep && options_.copy.preserved.empty()) {
        Record(file, {Outcome::kSkipped});
      } else {
        std::ranges::move(SplitIntoChunks(file, options_.copy), std::back_inserter(items));
      }
    }
    if (items.empty()) return different;
    TUSK_ASSIGN(const std::vector<WorkResult> results, RunOnMaps(items));
    // The chunks of a file follow each other.
    std::vector<std::pair<size_t, size_t>> chunked;
    for (size_t index = 0; index < items.size(); ++index) {
      if (items[index].action == Action::kCopyChunk) {
        if (items[index].offset == 0) chunked.emplace_back(index, 0);
        ++chunked.back().second;
      } else if (results[index].outcome == Outcome::kDifferent) {
        different.push_back(items[index]);
      } else {
        Record(items[index], results[index]);
      }
    }
    TUSK_TRY(ParallelFor(chunked.size(), kRequestThreads, [&](size_t index) {
      const auto [first, count] = chunked[index];
      Record(items[first], Join(std::span(items).subspan(first, count), std::span(results).subspan(first, count)));
      return OkStatus();
    }));
    return different;
  }

  Result<std::vector<WorkResult>> RunOnMaps(const std::vector<WorkItem>& items) {
    const std::vector<std::vector<size_t>> assigned = AssignToMaps(items, options_.maps);
    std::vector<std::vector<WorkItem>> maps(assigned.size());
    for (size_t map = 0; map < maps.size(); ++map) {
      for (const size_t index : assigned[map]) maps[map].push_back(items[index]);
    }
    TUSK_ASSIGN(MapResults done, run_maps_(std::move(maps)));
    was_interrupted_ = was_interrupted_ || done.was_interrupted;
    std::vector<WorkResult> results(items.size());
    for (size_t map = 0; map < assigned.size(); ++map) {
      if (done.maps.at(map).size() != assigned[map].size()) return Corruption("a map has not reported on all of its files");
      for (size_t at = 0; at < assigned[map].size(); ++at) results[assigned[map][at]] = std::move(done.maps[map][at]);
    }
    return results;
  }

  WorkResult Join(std::span<const WorkItem> chunks, std::span<const WorkResult> results) {
    WorkResult whole{Outcome::kCopied};
    for (const WorkResult& result : results) {
      if (result.outcome == Outcome::kSourceFailed || result.outcome == Outcome::kTargetFailed) return result;
      whole.digest.Append(result.digest);
      whole.bytes_copied += result.bytes_copied;
    }
    FileCopy copy(request_.from, request_.to, options_.copy, [](uint64_t) { return OkStatus(); });
    const Status joined = copy.JoinChunks(chunks, whole.digest);
    if (joined.ok()) return whole;
    return {.outcome = copy.source_failed() ? Outcome::kSourceFailed : Outcome::kTargetFailed, .message = joined.message()};
  }

  void Record(const WorkItem& item, const WorkResult& result) {
    const std::lock_guard lock(mutex_);
    if (result.outcome == Outcome::kSourceFailed || result.outcome == Outcome::kTargetFailed) {
      report_.failures.push_back({item.source.path, Aborted(result.message), result.outcome == Outcome::kSourceFailed});
    } else if (result.outcome != Outcome::kSkipped) {
      ++report_.files_copied;
      report_.bytes_copied += result.bytes_copied;
      Tell(result.outcome == Outcome::kAppended ? "appended" : "copied", item.target);
    } else if (options_.copy.compare_only && !result.message.empty()) {
      report_.differences[item.target] = result.message;
    } else {
      ++report_.files_skipped;
      Tell("skipped", item.target);
    }
  }

  void Tell(std::string_view what, const std::string& path) const {
    if (observer_.file_done) observer_.file_done(what, options_.atomic ? request_.target + path.substr(root_.size()) : path);
  }

  Status RemoveLeftovers() {
    // The listing of the target does not show what is beside it, nor what the attempts of this run have left.
    const bool is_single_file = plan_.items.size() == 1 && plan_.items.front().target == root_;
    if (!request_.to.IsObjectStore() && (was_interrupted_ || is_single_file)) {
      TUSK_ASSIGN(plan_.leftovers, FindLeftovers(request_.to, plan_.items));
    }
    return ParallelFor(plan_.leftovers.size(), kRequestThreads,
                       [&](size_t index) { return request_.to.Delete(plan_.leftovers[index], dfs::Trash::kSkip); });
  }

  const CopyRequest& request_;
  const Options& options_;
  const MapRunner& run_maps_;
  const CopyObserver& observer_;
  // The target, or with -atomic the place where it is prepared.
  std::string root_;
  // With -tmp, this directory holds `root_`.
  std::string staging_;
  Survey survey_;
  Plan plan_;
  bool was_interrupted_ = false, is_committed_ = false;
  // Guards the report while several threads run.
  std::mutex mutex_;
  CopyReport report_;
};

}  // namespace

Result<CopyReport> RunCopy(const CopyRequest& request, const MapRunner& run_maps, const CopyObserver& observer) {
  return CopyRun(request, run_maps, observer).Run();
}

}  // namespace tusk::mr::distcp
