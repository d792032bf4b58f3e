// WAIT FOR VIEW. Whoever may read a view may wait for it, but only its owner can enter its state, so the gateway asks the job.
#include <algorithm>
#include <set>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/server/worker/operations/materialized_views.h"
#include "sqlgateway/views/view_leases.h"
#include "sqlgateway/views/view_waiters.h"

namespace tusk::sql::worker {
namespace {

// A failing job tries again within this time, and another gateway takes over within it.
constexpr int64_t kViewPatienceMillis = 2 * views::kStatusExpiryMillis;
constexpr const char* kViewNotReady = "55000";

class ViewWait {
 public:
  ViewWait(Work& work, dfs::FileSystem& files) : work_(work), files_(files) {}

  // A view is current only if those that it reads are.
  Status AwaitWithInputs(const catalog::Relation& relation) {
    if (!visited_.insert({relation.schema, relation.name}).second) return OkStatus();
    if (relation.Is(catalog::Definition::Kind::kView)) return AwaitInputs(relation.definition->text);
    if (!relation.is_table()) return OkStatus();
    for (;;) {
      TUSK_ASSIGN(const tables::SnapshotPtr before, Newest(relation));
      TUSK_ASSIGN(const std::optional<views::ViewOptions> options, views::ViewOptionsOf(before->metadata));
      const std::optional<warehouse::MaterializedView> view = warehouse::MaterializedViewOf(before->metadata);
      if (!options || !view) return OkStatus();
      if (!view->populated)
        return Refuse(kViewNotReady, "the view " + relation.name + " is paused", "Run REFRESH MATERIALIZED VIEW.");
      TUSK_TRY(AwaitInputs(view->text));
      const Status served = AwaitJob(relation, views::GenerationDirectory(relation.folder, options->generation));
      // DROP and REFRESH also make the request disappear.
      TUSK_ASSIGN(const tables::SnapshotPtr after, Newest(relation));
      if (after->metadata == before->metadata) return served;
    }
  }

 private:
  Result<tables::SnapshotPtr> Newest(const catalog::Relation& table) {
    TUSK_ASSIGN(const auto gateway, work_.names.FilesOfGateway());
    const auto own = work_.catalog.shared_files();
    work_.catalog.UseFiles(gateway);
    Result<tables::SnapshotPtr> snapshot = work_.catalog.Snapshot(table.folder);
    work_.catalog.UseFiles(own);
    if (snapshot.status().code() == Code::kNotFound) return warehouse::NoRelation({table.schema, table.name});
    return snapshot;
  }

  Status AwaitInputs(const std::string& query) {
    for (const dialect::Reference& reference : dialect::ReferencesIn(query)) {
      if (reference.kind != dialect::Reference::Kind::kRelation) continue;
      TUSK_ASSIGN(const std::optional<catalog::Relation> input, work_.names.FindEvenUnreadable(reference.name));
      if (input) TUSK_TRY(AwaitWithInputs(*input));
    }
    return OkStatus();
  }

  Status AwaitJob(const catalog::Relation& view, const std::string& generation) {
    const std::string request = generation + "/" + std::string(views::kWaiterPrefix) + work_.id;
    TUSK_TRY(files_.Mkdirs(request, false));
    const Status served = AwaitRelease(view, request);
    if (!served.ok()) (void)files_.Delete(request, false, dfs::Trash::kSkip).ok();  // or the job does
    return served;
  }

  Status AwaitRelease(const catalog::Relation& view, const std::string& request) {
    views::ViewStatusReader statuses(work_.catalog.warehouse());
    const int64_t began_ms = Clock::System().WallMillis();
    for (int64_t now_ms = began_ms, healthy_ms = began_ms;; now_ms = Clock::System().WallMillis()) {
      // The engine's sleep ends when the statement is canceled.
      TUSK_TRY(
          work_.engine.Execute("SELECT sleep_ms(" + std::to_string(std::clamp<int64_t>((now_ms - began_ms) / 4, 20, 250)) + ")"));
      TUSK_ASSIGN(const bool is_pending, files_.Exists(request));
      if (!is_pending) return OkStatus();
      TUSK_ASSIGN(const std::optional<views::ViewStatus> status, statuses.Read(files_, view.folder, now_ms));
      const std::string state = !status || status->IsExpired(now_ms) ? "stopped" : status->state;
      if (state == "running" || state == "starting") healthy_ms = now_ms;
      if (now_ms - healthy_ms > kViewPatienceMillis)
        return Refuse(kViewNotReady, "the view " + view.name + " is " + state,
                      "Its owner finds the reason in pg_continuous_views.");
    }
  }

  Work& work_;
  dfs::FileSystem& files_;
  std::set<dialect::Name> visited_;
};

}  // namespace

Result<Outcome> WaitForViews(Work& work, const std::vector<dialect::Name>& views) {
  if (!work.transaction.empty())
    return Refuse(sqlstate::kActiveTransaction, "a view cannot see the changes of this transaction",
                  "Commit before WAIT FOR VIEW.");
  TUSK_ASSIGN(const auto files, work.names.FilesOfGateway());
  ViewWait wait(work, *files);
  for (const dialect::Name& name : views) {
    const Status wrong_kind = Refuse(sqlstate::kWrongObjectType, "\"" + name.name + "\" is not a continuous view");
    TUSK_ASSIGN(const catalog::Relation view, work.names.Get(name));
    if (!view.is_table()) return wrong_kind;
    TUSK_TRY(work.names.access().Require(work.names.access().Of(view), work.user, catalog::privilege::kSelect));
    TUSK_ASSIGN(const tables::SnapshotPtr snapshot, work.names.Snapshot(view));
    TUSK_ASSIGN(const std::optional<views::ViewOptions> options, views::ViewOptionsOf(snapshot->metadata));
    if (!options) return wrong_kind;
    TUSK_TRY(wait.AwaitWithInputs(view));
  }
  return Outcome{"WAIT"};
}

}  // namespace tusk::sql::worker
