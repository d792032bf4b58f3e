#include "cluster/backup/full/cut.h"

#include <cstdio>
#include <thread>

#include "common/base/field_codec.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/storage/temporary_files.h"
#include "coordination/client/native_client.h"
#include "coordination/client/zookeeper_client.h"
#include "coordination/command/backup.h"
#include "coordination/protocol/settings.h"
#include "tablets/protocol/backup_marker.h"
#include "tablets/protocol/settings.h"
#include "workflow/client/client.h"

namespace tusk::cluster::backup {
namespace {

constexpr int kMaxCutAttempts = 60;
// Writers wait longer only if a snapshot has needed that many times.
constexpr int kAttemptsWithShortHold = 20;
constexpr std::chrono::milliseconds kShortHold{800}, kLongHold{5000};

// The session has the login of the tablets' catalog (docs/developing/formats/tablets.md).
Result<std::unique_ptr<coordination::NativeClient>> ConnectToCoordinators(const Context& context) {
  coordination::NativeClient::Options options{.members = context.config.Get(coordination::kCoordinationService)};
  if (coordination::IsZooKeeper(options.members)) return InvalidArgument("coordination.service names a ZooKeeper");
  const Result<std::string> login =
      dfs::ReadWholeFile(*context.files, context.config.Get(tablets::kTabletDirectory) + "/catalog_login", 1024);
  if (login.status().code() != Code::kNotFound) TUSK_TRY(login.status());
  if (login.ok()) options.auth = {*login};
  return coordination::NativeClient::Connect(options);
}

class CutAttempt {
 public:
  CutAttempt(const Context& context, const CutOptions& options) : context_(context), options_(options) {}

  // kAborted: another attempt may succeed.
  Result<std::map<std::string, std::string>> Run(std::chrono::milliseconds hold) {
    const std::string remedy = " (to leave it out, name the other parts after the repository)";
    if (options_.has_coordinator) TUSK_TRY(CopyZnodes().WithContext("cannot back up the coordinator" + remedy));
    if (options_.has_scheduler) TUSK_TRY(CopyFlows().WithContext("cannot back up the scheduler" + remedy));
    const Status taken = context_.calls.WithWritesHeld(hold, [this]() -> Status {
      TUSK_TRY(context_.files->CreateSnapshot("/", options_.snapshot));
      return scheduler_ ? CheckNoStepHasBegun() : OkStatus();
    });
    TUSK_TRY(taken);
    if (znodes_) TUSK_TRY(CheckNoTabletHasMoved());
    return std::move(objects_);
  }

 private:
  Status CopyZnodes() {
    TUSK_ASSIGN(znodes_, ConnectToCoordinators(context_));
    const auto marked = znodes_->Change(coordination::ToCreate(tablets::kBackupMarker, "", coordination::CreateMode::kEphemeral));
    if (marked.status().code() == Code::kAlreadyExists)
      return Aborted(std::string("another backup holds the znode ") + tablets::kBackupMarker);
    TUSK_TRY(marked.status());
    marked_zxid_ = marked->zxid;
    // Changes that this session may not read would go unnoticed.
    if (const Status readable = znodes_->Get("/tablets/map").status(); readable.code() != Code::kNotFound)
      TUSK_TRY(readable.WithContext("tablets.directory must be that of the tablet servers"));
    TUSK_ASSIGN(const auto scratch, storage::TemporaryDirectory::Make("tusk-backup-"));
    const std::string path = scratch.path() + "/coordinator.snapshot";
    TUSK_TRY(coordination::BackUpService(context_.config, path));
    TUSK_TRY(coordination::DescribeCoordinatorBackup(path));
    TUSK_ASSIGN(objects_[kCoordinatorObject], storage::ReadFile(storage::Disk::Posix(), path, UINT64_MAX));
    return OkStatus();
  }

  Status CheckNoTabletHasMoved() {
    const auto unmarked = znodes_->Change(coordination::ToDelete(tablets::kBackupMarker));
    if (!unmarked.ok()) return Aborted("the session with the coordinators has broken: " + unmarked.status().message());
    for (int64_t since = marked_zxid_; since < unmarked->zxid;) {
      const auto followed = znodes_->Follow({{"/tablets/map/tables", true}, {"/tablets/map/tablets", true}}, since, {});
      if (!followed.ok()) return Aborted(followed.status().message());
      if (!followed->changes.empty() && followed->changes.front().zxid < unmarked->zxid)
        return Aborted("tablets have been created or moved");
      since = followed->up_to;
    }
    return OkStatus();
  }

  Status CopyFlows() {
    TUSK_ASSIGN(scheduler_, flow::Client::Connect(context_.config));
    TUSK_ASSIGN(const flow::ExportedFlows flows, scheduler_->Export(true));
    last_step_id_ = flows.last_id;
    objects_[kSchedulerObject] = EncodeFields(flows);
    return OkStatus();
  }

  Status CheckNoStepHasBegun() {
    TUSK_ASSIGN(const flow::ExportedFlows flows, scheduler_->Export(false));
    return flows.last_id == last_step_id_ ? OkStatus() : Aborted("a step of a flow has begun");
  }

  const Context& context_;
  const CutOptions& options_;
  std::unique_ptr<coordination::NativeClient> znodes_;
  std::unique_ptr<flow::Client> scheduler_;
  int64_t marked_zxid_ = 0;
  uint64_t last_step_id_ = 0;
  std::map<std::string, std::string> objects_;
};

}  // namespace

Result<std::map<std::string, std::string>> TakeCut(const Context& context, const CutOptions& options) {
  for (int attempt = 1;; ++attempt) {
    auto objects = CutAttempt(context, options).Run(attempt <= kAttemptsWithShortHold ? kShortHold : kLongHold);
    if (objects.status().code() != Code::kAborted) return objects;
    if (attempt == kMaxCutAttempts)
      return objects.status().WithContext("found no consistent state in " + std::to_string(attempt) + " attempts");
    if (attempt % 5 == 0) std::fprintf(stderr, "waiting for a consistent state: %s\n", objects.status().message().c_str());
    if (const Status deleted = context.files->DeleteSnapshot("/", options.snapshot); deleted.code() != Code::kNotFound)
      TUSK_TRY(deleted);
    std::this_thread::sleep_for(std::chrono::milliseconds(200 + SecureRandom64() % 800));
  }
}

}  // namespace tusk::cluster::backup
