#include "mapreduce/distcp/survey.h"

#include <algorithm>
#include <set>

#include "common/base/try.h"
#include "mapreduce/distcp/parallel.h"
#include "mapreduce/distcp/plan.h"
#include "mapreduce/distcp/snapshot_diff.h"

namespace tusk::mr::distcp {
namespace {

Result<std::vector<FileStatus>> ExpandSources(const CopyRequest& request) {
  std::vector<std::vector<FileStatus>> matches(request.sources.size());
  TUSK_TRY(ParallelFor(matches.size(), kRequestThreads, [&](size_t index) -> Status {
    TUSK_ASSIGN(matches[index], ExpandSourceGlob(request.from, request.sources[index]));
    return OkStatus();
  }));
  std::vector<FileStatus> sources;
  for (std::vector<FileStatus>& some : matches) std::ranges::move(some, std::back_inserter(sources));
  return sources;
}

Result<Tree> ListTarget(Store& to, std::vector<std::pair<std::string, FileStatus>> roots, const ListingOptions& options) {
  TUSK_ASSIGN(Listing listing, ListTrees(to, std::move(roots), options));
  if (listing.failures.empty()) return std::move(listing.tree);
  return listing.failures.front().status.WithContext("the target " + listing.failures.front().path);
}

// Returns those of the keys that exist below the root.
Result<std::vector<std::pair<std::string, FileStatus>>> StatKeys(Store& store, const std::string& root,
                                                                 const std::vector<std::string>& keys) {
  std::vector<std::optional<FileStatus>> files(keys.size());
  TUSK_TRY(ParallelFor(keys.size(), kRequestThreads, [&](size_t index) -> Status {
    const std::string path = PathBelow(root, keys[index]);
    TUSK_ASSIGN(files[index], IfExists(keys[index].empty() ? store.Stat(path) : store.StatLink(path)));
    return OkStatus();
  }));
  std::vector<std::pair<std::string, FileStatus>> found;
  for (size_t index = 0; index < keys.size(); ++index) {
    if (files[index]) found.emplace_back(keys[index], *std::move(files[index]));
  }
  return found;
}

// Whether the key is one of these, or below one.
bool IsWithin(std::string_view key, const std::set<std::string>& roots) {
  for (; !key.empty(); key = ParentKey(key)) {
    if (roots.contains(std::string(key))) return true;
  }
  return false;
}

}  // namespace

Result<std::optional<FileStatus>> IfExists(Result<FileStatus> file) {
  if (file.status().code() == Code::kNotFound) return std::optional<FileStatus>();
  TUSK_TRY(file.status());
  return std::optional(*std::move(file));
}

Result<Survey> SurveyTrees(const CopyRequest& request, const ListingOptions& listing) {
  const Options& options = request.options;
  const std::string source_uri = request.from.Uri();
  Survey survey;
  TUSK_ASSIGN(std::vector<FileStatus> sources, ExpandSources(request));
  TUSK_ASSIGN(const std::optional<FileStatus> target, IfExists(request.to.Stat(request.target)));
  TUSK_ASSIGN(survey.roots, PlaceSources(std::move(sources), target, options));
  for (const auto& [key, root] : survey.roots) {
    if (source_uri == request.to.Uri() && root.path == PathBelow(request.target, key)) {
      return InvalidArgument("cannot copy " + root.path + " onto itself");
    }
  }
  TUSK_ASSIGN(survey.source, ListTrees(request.from, survey.roots, listing));
  // A filter is the way to leave out a directory that the user may not read.
  std::erase_if(survey.source.failures, [&](const Failure& failure) {
    const Result<bool> excludes = request.filters.Excludes(source_uri, failure.path);
    return failure.status.code() == Code::kPermissionDenied && excludes.ok() && *excludes;
  });
  if (!target) return survey;
  ListingOptions of_target = listing;
  // For -delete, all that would be deleted must be known.
  if (!options.delete_missing) {
    of_target.descends = [&](const std::string& key) { return key.empty() || survey.source.tree.contains(key); };
    // The target may have far more than the source, so a listing of all of it may cost only what the single ones would.
    const auto is_directory = [](const auto& entry) { return entry.second.is_directory; };
    of_target.max_tree_requests = static_cast<size_t>(std::ranges::count_if(survey.source.tree, is_directory));
  }
  TUSK_ASSIGN(survey.target, ListTarget(request.to, {{"", *target}}, of_target));
  return survey;
}

Result<Survey> SurveySnapshotChanges(const CopyRequest& request, const ListingOptions& listing) {
  const Options& options = request.options;
  TUSK_ASSIGN(const std::vector<FileStatus> sources, ExpandSources(request));
  if (sources.size() != 1) return InvalidArgument("-diff takes one source");
  const std::string& directory = sources.front().path;
  TUSK_ASSIGN(const SnapshotSync sync, PrepareSnapshotSync(request.from, directory, request.to, request.target, *options.diff));

  // The directories above a change are included, because the copy may change their times.
  std::set<std::string> changed;
  for (const auto* keys : {&sync.created, &sync.modified}) {
    for (std::string_view key : *keys) {
      while (changed.emplace(key).second && !key.empty()) key = ParentKey(key);
    }
  }
  // A created directory is listed, which finds all that is in it.
  std::erase_if(changed, [&](const std::string& key) { return !key.empty() && IsWithin(ParentKey(key), sync.created); });
  const std::vector<std::string> keys(changed.begin(), changed.end());
  ListingOptions of_created = listing;
  of_created.descends = [&](const std::string& key) { return IsWithin(key, sync.created); };

  Survey survey;
  const std::string snapshot = SnapshotPath(directory, options.diff->to);
  TUSK_ASSIGN(survey.roots, StatKeys(request.from, snapshot, keys));
  if (survey.roots.size() != keys.size()) {
    return FailedPrecondition("the snapshot difference names files that " + snapshot +
                              " lacks; copy it with -update -delete instead");
  }
  TUSK_ASSIGN(survey.source, ListTrees(request.from, survey.roots, of_created));
  if (!survey.source.failures.empty() && !options.copy.ignore_failures) return survey;
  TUSK_TRY(ApplyRenamesAndDeletions(request.to, request.target, sync, {static_cast<uint16_t>(0777 & ~options.copy.umask), 0777})
               .WithContext("cannot rename and delete in the target, so copy " + snapshot + " with -update -delete"));
  TUSK_ASSIGN(auto present, StatKeys(request.to, request.target, keys));
  TUSK_ASSIGN(survey.target, ListTarget(request.to, std::move(present), of_created));
  return survey;
}

}  // namespace tusk::mr::distcp
