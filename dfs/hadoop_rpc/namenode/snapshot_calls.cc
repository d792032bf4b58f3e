// The calls for snapshots. Java asks for getSnapshotDiffReportListing first, and falls back to getSnapshotDiffReport.
#include <array>

#include "dfs/hadoop_rpc/namenode/file_status.h"
#include "dfs/hadoop_rpc/namenode/handlers.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/snapshot_listing.h"

namespace tusk::dfs::hadoop {
namespace {

using SnapshotAction = wire::SnapshotRequest::Action;

constexpr uint32_t kSnapshotQuota = 65536;  // What HDFS shows for every directory.

// The request has the directory, and as far as the action needs them, a name and a new name.
template <SnapshotAction action>
Task<Status> ChangeSnapshots(Call& call, const proto::TextTriple& request, proto::TextMessage& response) {
  auto change = call.BeginOnce(kSnapshot);
  change.setPath(call.Path(request.first()));
  change.setAction(action);
  change.setName(TextOf(request.second()));
  change.setNewName(TextOf(request.third()));
  TUSK_CO_TRY(co_await call.Run());
  if (action == SnapshotAction::CREATE) response.set_text(StringOf(call.Reply(kSnapshot).getPath()));
  co_return OkStatus();
}

Task<Status> GetSnapshottableDirListing(Call& call, const proto::Empty&, proto::GetSnapshottableDirListingResponse& response) {
  call.Begin(kListSnapshots);
  TUSK_CO_TRY(co_await call.Run());
  for (const auto entry : call.Reply(kListSnapshots).getEntries()) {
    const std::string path = StringOf(entry.getStatus().getName());
    proto::SnapshottableDirectoryStatus& out = *response.mutable_listing()->add_entries();
    FillStatus(call, entry.getStatus(), PathName(path), *out.mutable_dir_status());
    out.set_snapshot_quota(kSnapshotQuota);
    out.set_snapshot_number(entry.getSnapshots());
    out.set_parent_fullpath(path == "/" ? std::string() : std::string(PathParent(path)));
  }
  co_return OkStatus();
}

Task<Status> GetSnapshotListing(Call& call, const proto::TextMessage& request, proto::GetSnapshotListingResponse& response) {
  TUSK_CO_TRY(NormalizePath(request.text()));  // An empty path would list the snapshottable directories.
  auto list = call.Begin(kListSnapshots);
  list.setPath(call.Path(request.text()));
  TUSK_CO_TRY(co_await call.Run());
  auto& listing = *response.mutable_listing();
  for (const auto entry : call.Reply(kListSnapshots).getEntries()) {
    const std::string path = StringOf(entry.getStatus().getName());
    proto::SnapshotStatus& out = *listing.add_entries();
    FillStatus(call, entry.getStatus(), PathName(path), *out.mutable_dir_status());
    out.mutable_dir_status()->set_modification_time(static_cast<uint64_t>(entry.getCreatedMs()));
    out.set_snapshot_id(static_cast<uint32_t>(entry.getNumber()));
    out.set_parent_fullpath(std::string(PathParent(PathParent(path))));
    out.set_is_deleted(false);
  }
  co_return OkStatus();
}

Task<Status> RunSnapshotDiff(Call& call, const std::string& root, const std::string& from, const std::string& to) {
  auto diff = call.Begin(kSnapshotDiff);
  diff.setPath(call.Path(root));
  diff.setFrom(TextOf(from));
  diff.setTo(TextOf(to));
  return call.Run();
}

struct ListedChange {
  enum class Kind { kModified, kCreated, kDeleted, kRenamed };  // As on the wire.
  Kind kind;
  std::string path, target;
};

void FillDiffListing(const std::vector<ListedChange>& changes, proto::SnapshotDiffListing& listing) {
  using Kind = ListedChange::Kind;
  const std::vector<size_t> directories = DirectoryNumbersOf(changes);
  for (size_t i = 0; i < changes.size(); ++i) {
    const Kind kind = changes[i].kind;
    auto& entry = kind == Kind::kModified  ? *listing.add_modified_entries()
                  : kind == Kind::kCreated ? *listing.add_created_entries()
                                           : *listing.add_deleted_entries();
    entry.set_fullpath(changes[i].path);
    entry.set_dir_id(directories[i]);
    entry.set_file_id(i + 1);
    entry.set_is_reference(kind == Kind::kModified || kind == Kind::kRenamed);
    if (kind == Kind::kRenamed) entry.set_target_path(changes[i].target);
  }
  listing.set_is_from_earlier(true);
  listing.mutable_cursor()->set_start_path("");
  listing.mutable_cursor()->set_index(-1);
}

// The first page has the whole diff.
Task<Status> GetSnapshotDiffListing(Call& call, const proto::GetSnapshotDiffListingRequest& request,
                                    proto::GetSnapshotDiffListingResponse& response) {
  if (request.has_cursor() && (!request.cursor().start_path().empty() || request.cursor().index() != -1))
    co_return InvalidArgument("the cursor of the snapshot diff is not one of Tusk's; begin with an empty path and the index -1");
  TUSK_CO_TRY(co_await RunSnapshotDiff(call, request.snapshot_root(), request.from_snapshot(), request.to_snapshot()));
  std::vector<ListedChange> changes;
  for (const auto entry : call.Reply(kSnapshotDiff).getEntries())
    changes.push_back({static_cast<ListedChange::Kind>(entry.getKind()), StringOf(entry.getPath()), StringOf(entry.getTarget())});
  FillDiffListing(changes, *response.mutable_diff_report());
  co_return OkStatus();
}

Task<Status> GetSnapshotDiffReport(Call& call, const proto::TextTriple& request, proto::GetSnapshotDiffReportResponse& response) {
  using Kind = wire::SnapshotDiffReply::Entry::Kind;
  static constexpr std::array kLabels = {"M", "+", "-", "R"};  // In the order of Kind.
  TUSK_CO_TRY(co_await RunSnapshotDiff(call, request.first(), request.second(), request.third()));
  proto::SnapshotDiffReport& report = *response.mutable_diff_report();
  report.set_snapshot_root(request.first());
  report.set_from_snapshot(request.second());
  report.set_to_snapshot(request.third());
  for (const auto entry : call.Reply(kSnapshotDiff).getEntries()) {
    proto::TextTriple& out = *report.add_entries();
    out.set_first(StringOf(entry.getPath()));
    out.set_second(kLabels.at(static_cast<size_t>(entry.getKind())));
    if (entry.getKind() == Kind::RENAMED) out.set_third(StringOf(entry.getTarget()));
  }
  co_return OkStatus();
}

}  // namespace

Handlers SnapshotHandlers() {
  constexpr CallKind kKind = CallKind::kSnapshot;
  return {{"allowSnapshot", Handle<ChangeSnapshots<SnapshotAction::ALLOW>>(kKind)},
          {"disallowSnapshot", Handle<ChangeSnapshots<SnapshotAction::DISALLOW>>(kKind)},
          {"createSnapshot", Handle<ChangeSnapshots<SnapshotAction::CREATE>>(kKind)},
          {"renameSnapshot", Handle<ChangeSnapshots<SnapshotAction::RENAME>>(kKind)},
          {"deleteSnapshot", Handle<ChangeSnapshots<SnapshotAction::DELETE>>(kKind)},
          {"getSnapshottableDirListing", Handle<GetSnapshottableDirListing>(kKind)},
          {"getSnapshotListing", Handle<GetSnapshotListing>(kKind)},
          {"getSnapshotDiffReportListing", Handle<GetSnapshotDiffListing>(kKind)},
          {"getSnapshotDiffReport", Handle<GetSnapshotDiffReport>(kKind)}};
}

}  // namespace tusk::dfs::hadoop
