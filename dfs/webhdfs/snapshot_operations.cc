// The operations of WebHDFS on snapshots.
#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/snapshot_listing.h"
#include "dfs/webhdfs/file_json.h"
#include "dfs/webhdfs/operation.h"
#include "dfs/webhdfs/shown_names.h"

namespace tusk::dfs::webhdfs {
namespace {

constexpr uint64_t kSnapshotQuota = 1048574;  // of the whole file system

Result<std::string> SnapshotName(const Call& call, std::string_view parameter) {
  std::string name = call.parameters.Text(parameter);
  if (name.empty()) return InvalidParameter(parameter, "", "is missing; name a snapshot");
  return name;
}

Status AllowSnapshot(Call& call) {
  TUSK_TRY(call.fs.AllowSnapshots(call.path, true));
  return AnswerNothing(call);
}
Status DisallowSnapshot(Call& call) {
  TUSK_TRY(call.fs.AllowSnapshots(call.path, false));
  return AnswerNothing(call);
}

Status CreateSnapshot(Call& call) {
  TUSK_ASSIGN(const std::string path, call.fs.CreateSnapshot(call.path, call.parameters.Text("snapshotname")));
  return AnswerJson(call, "Path", path);
}

Status RenameSnapshot(Call& call) {
  TUSK_ASSIGN(const std::string name, SnapshotName(call, "oldsnapshotname"));
  TUSK_ASSIGN(const std::string new_name, SnapshotName(call, "snapshotname"));
  TUSK_TRY(call.fs.RenameSnapshot(call.path, name, new_name));
  return AnswerNothing(call);
}

Status DeleteSnapshot(Call& call) {
  TUSK_ASSIGN(const std::string name, SnapshotName(call, "snapshotname"));
  TUSK_TRY(call.fs.DeleteSnapshot(call.path, name));
  return AnswerNothing(call);
}

Status GetSnapshottableDirectories(Call& call) {
  TUSK_ASSIGN(const std::vector<SnapshottableDirectory> directories, call.fs.SnapshottableDirectories());
  return AnswerJson(call, [&](JsonWriter& json) {
    json.Array("SnapshottableDirectoryList", directories, [&](const SnapshottableDirectory& directory) {
      const std::string& path = directory.status.path;
      json.Object([&] {
        json.Add("dirStatus", [&] { ToJson(directory.status, PathName(path), json); });
        json.Add("parentFullPath", PathParent(path), "snapshotNumber", directory.snapshots, "snapshotQuota", kSnapshotQuota);
      });
    });
  });
}

Status GetSnapshotList(Call& call) {
  TUSK_ASSIGN(const std::vector<SnapshotStatus> snapshots, call.fs.Snapshots(call.path));
  return AnswerJson(call, [&](JsonWriter& json) {
    json.Array("SnapshotList", snapshots, [&](const SnapshotStatus& snapshot) {
      FileStatus status = snapshot.status;
      status.modified_ms = snapshot.created_ms;  // so HDFS has it
      json.Object([&] {
        json.Add("dirStatus", [&] { ToJson(status, ShownName(PathName(status.path), call.hadoop), json); });
        json.Add("deletionStatus", "ACTIVE", "fullPath", status.path, "parentFullPath", call.path);
        json.Add("snapshotID", snapshot.number);
      });
    });
  });
}

std::string ChangedPath(std::string_view path) { return ShownName(path, /*colons=*/false); }

Status GetSnapshotDiff(Call& call) {
  const std::string from = call.parameters.Text("oldsnapshotname"), to = call.parameters.Text("snapshotname");
  TUSK_ASSIGN(const std::vector<SnapshotChange> changes, call.fs.DiffSnapshots(call.path, from, to));
  return AnswerJson(call, "SnapshotDiffReport", [&](JsonWriter& json) {
    json.Array("diffList", changes, [&](const SnapshotChange& change) {
      constexpr std::string_view kTypes[] = {"MODIFY", "CREATE", "DELETE", "RENAME"};
      const std::string target = ChangedPath(change.target);
      json.Object("sourcePath", ChangedPath(change.path), "targetPath",
                  change.kind == SnapshotChange::Kind::kRenamed ? JsonValue(target) : JsonValue(kJsonNull), "type",
                  kTypes[static_cast<size_t>(change.kind)]);
    });
    json.Add("fromSnapshot", from, "snapshotRoot", call.path, "toSnapshot", to);
  });
}

// The same for clients that ask for it in parts, as HDFS's since 3.4: here the first part is the last. They put it together by
// numbers: what came to a directory or left it has the `dirId` of the directory's own entry.
Status GetSnapshotDiffListing(Call& call) {
  const std::string from = call.parameters.Text("oldsnapshotname"), to = call.parameters.Text("snapshotname");
  TUSK_ASSIGN(const std::vector<SnapshotChange> changes, call.fs.DiffSnapshots(call.path, from, to));
  const std::vector<size_t> directories = DirectoryNumbersOf(changes);
  using Kind = SnapshotChange::Kind;
  const auto add = [&](std::string_view key, std::initializer_list<Kind> kinds, JsonWriter& json) {
    json.Array(key, [&] {
      for (size_t i = 0; i < changes.size(); ++i) {
        const SnapshotChange& change = changes[i];
        if (std::find(kinds.begin(), kinds.end(), change.kind) == kinds.end()) continue;
        const bool is_modified = change.kind == Kind::kModified, is_renamed = change.kind == Kind::kRenamed;
        json.Object([&] {
          json.Add("dirId", directories[i], "fileId", i + 1);
          json.Add("isReference", is_modified || is_renamed, "sourcePath", ChangedPath(change.path));
          if (is_renamed) json.Add("targetPath", ChangedPath(change.target));
        });
      }
    });
  };
  return AnswerJson(call, "SnapshotDiffReportListing", [&](JsonWriter& json) {
    add("createList", {Kind::kCreated}, json);
    add("deleteList", {Kind::kDeleted, Kind::kRenamed}, json);
    json.Add("isFromEarlier", true, "lastIndex", -1, "lastPath", "");
    add("modifyList", {Kind::kModified}, json);
  });
}

}  // namespace

std::span<const NamedOperation> SnapshotOperations() {
  static constexpr NamedOperation kOperations[] = {
      {"GET", "GETSNAPSHOTDIFF", GetSnapshotDiff},   {"GET", "GETSNAPSHOTDIFFLISTING", GetSnapshotDiffListing},
      {"GET", "GETSNAPSHOTLIST", GetSnapshotList},   {"GET", "GETSNAPSHOTTABLEDIRECTORYLIST", GetSnapshottableDirectories},
      {"PUT", "ALLOWSNAPSHOT", AllowSnapshot},       {"PUT", "CREATESNAPSHOT", CreateSnapshot},
      {"PUT", "DISALLOWSNAPSHOT", DisallowSnapshot}, {"PUT", "RENAMESNAPSHOT", RenameSnapshot},
      {"DELETE", "DELETESNAPSHOT", DeleteSnapshot},
  };
  return kOperations;
}

}  // namespace tusk::dfs::webhdfs
