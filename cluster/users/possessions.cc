#include "cluster/users/possessions.h"

#include <algorithm>
#include <cerrno>
#include <vector>

#include "common/base/try.h"
#include "common/cli/progress.h"
#include "common/process/installation.h"
#include "common/process/shell_command.h"
#include "common/text/sql_template.h"
#include "dfs/protocol/path.h"
#include "mapreduce/client/job_client.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/storage/catalog/default_privileges.h"
#include "sqlgateway/storage/catalog/passwords.h"
#include "sqlgateway/storage/remote/catalog_store.h"
#include "sqlgateway/values/protocol/settings.h"
#include "tablets/protocol/settings.h"
#include "workflow/client/client.h"
#include "workflow/protocol/settings.h"

namespace tusk::cluster {
namespace {

class PossessionFinder {
 public:
  PossessionFinder(const config::Config& config, std::shared_ptr<dfs::FileSystem> files, const std::string& user,
                   const PossessionVisitor& visit)
      : config_(config), files_(std::move(files)), user_(user), visit_(visit) {}

  Status Run() {
    TUSK_ASSIGN(warehouse_, dfs::NormalizePath(config_.Get(sql::kWarehouse)));
    TUSK_TRY(VisitJobs());
    if (IsSet(flow::kSchedulerAddress)) TUSK_TRY(VisitFlows());
    TUSK_ASSIGN(const bool has_sorted_tables, files_->Exists(config_.Get(tablets::kTabletDirectory) + "/tables"));
    if (has_sorted_tables) TUSK_TRY(VisitSortedTables());
    TUSK_TRY(VisitRemoteCatalog());
    TUSK_ASSIGN(const dfs::FileStatus root, files_->Stat("/"));
    cli::Progress progress({.label = "files", .unit = cli::ProgressUnit::kItems, .plain_every = std::chrono::seconds(10)});
    return VisitTree(root, false, progress);
  }

 private:
  bool IsSet(const config::SettingInfo& wanted) const {
    return std::ranges::any_of(config_.Show(),
                               [&](const auto& setting) { return setting.name == wanted.name && setting.origin != "default"; });
  }

  // The clients of SQL and of sorted tables are programs of their own. Returns the lines of the output.
  Result<std::vector<std::string>> RunTuskCommand(const std::vector<std::string>& words) const {
    TUSK_ASSIGN(const std::string program, process::FindTuskProgram("tusk"));
    std::string command = process::QuoteForShell(program);
    for (const auto& setting : config_.Show()) {
      const bool is_needed = setting.name.starts_with("security.") || setting.name.starts_with(words.front() + ".");
      if (is_needed && setting.origin != "default")
        command += " --set " + process::QuoteForShell(setting.name + "=" + setting.value);
    }
    for (const std::string& word : words) command += " " + process::QuoteForShell(word);
    FILE* const output = process::OpenShellPipe(command, process::PipeDirection::kFromCommand);
    if (output == nullptr) return FromErrno(errno, "cannot run " + program);
    std::vector<std::string> lines(1);
    for (int c = std::fgetc(output); c != EOF; c = std::fgetc(output)) {
      if (c == '\n') {
        lines.emplace_back();
      } else {
        lines.back().push_back(static_cast<char>(c));
      }
    }
    lines.pop_back();
    if (!process::CloseShellPipe(output)) return Aborted("`tusk " + words.front() + "` has failed");
    return lines;
  }

  Status VisitJobs() {
    TUSK_ASSIGN(const auto client, mr::JobClient::Connect(config_, files_));
    TUSK_ASSIGN(const std::vector<mr::JobStatus> jobs, client->List(false));
    const auto refuse = [](const std::string&) {
      return FailedPrecondition("it is running; wait for it, or end it with `tusk job kill` or `tusk stream stop`");
    };
    for (const mr::JobStatus& job : jobs) {
      if (job.user == user_) TUSK_TRY(visit_({"job", job.id + " " + job.name, refuse}));
    }
    return OkStatus();
  }

  Status VisitFlows() {
    TUSK_ASSIGN(const auto client, flow::Client::Connect(config_));
    TUSK_ASSIGN(const std::vector<flow::FlowSummary> flows, client->List());
    for (const flow::FlowSummary& one : flows) {
      if (one.owner == user_)
        TUSK_TRY(visit_({"flow", one.name, [&](const std::string& heir) { return client->Give(one.name, heir); }}));
    }
    return OkStatus();
  }

  Status VisitSortedTables() {
    TUSK_ASSIGN(const auto tables, RunTuskCommand({"tablets", "list"}));
    for (const std::string& table : tables) {
      TUSK_ASSIGN(const auto permissions, RunTuskCommand({"tablets", "user_permission", table}));
      const auto give = [&](const std::string& heir) {
        return RunTuskCommand({"tablets", "grant", table, heir, "owner"}).status();
      };
      if (std::ranges::count(permissions, user_ + "\towner") > 0) TUSK_TRY(visit_({"sorted table", table, give}));
    }
    return OkStatus();
  }

  Status VisitRemoteObjects(const char* noun, const auto& objects) {
    for (const auto& object : objects) {
      const auto give = [&](const std::string& heir) {
        return RunTuskCommand(
                   {"sql", "-c", FormatSql("ALTER {} {} OWNER TO {}", RawSql(noun), SqlName(object.name), SqlName(heir))})
            .status();
      };
      if (object.owner == user_) TUSK_TRY(visit_({noun, object.name, give}));
    }
    return OkStatus();
  }

  Status VisitRemoteCatalog() {
    TUSK_ASSIGN(const sql::remote::RemoteCatalog catalog, sql::remote::LoadRemoteCatalog(*files_, warehouse_));
    TUSK_TRY(VisitRemoteObjects("subscription", catalog.subscriptions));
    return VisitRemoteObjects("server", catalog.servers);
  }

  // A view has its owner's rights only if that user has signed it.
  Status GiveFile(const dfs::FileStatus& file, const std::string& heir) {
    if (!file.is_directory && file.path.starts_with(warehouse_)) {
      TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files_->GetXattrs(file.path, {}));
      const std::string author(sql::catalog::kAuthor);
      if (std::ranges::count(attributes, dfs::Xattr{author, user_}) > 0)
        TUSK_TRY(files_->SetXattr(file.path, {author, heir}, dfs::XattrWrite::kAny));
    }
    return files_->SetOwner(file.path, heir, "");
  }

  // The owner of a symlink has no rights by it, and a change would affect its target.
  Status VisitTree(const dfs::FileStatus& file, bool is_in_own, cli::Progress& progress) {
    progress.Add(1);
    // As with REASSIGN OWNED, default privileges stay with their role.
    const bool is_defaults = file.path.starts_with(warehouse_ + "/") && file.children == 0 &&
                             dfs::PathName(file.path) == std::string(sql::catalog::kDefaultsPrefix) + user_;
    const bool is_own = file.owner == user_ && file.symlink.empty() && !is_defaults;
    if (is_own) {
      const bool is_sql = dfs::PathParent(dfs::PathParent(file.path)) == warehouse_;
      const bool is_internal = file.path.starts_with(warehouse_ + "/.sequence-") ||
                               file.path.starts_with(warehouse_ + "/" + std::string(sql::catalog::kPasswordFolderPrefix)) ||
                               (is_sql && dfs::PathName(file.path).starts_with(sql::catalog::kDependentFile));
      const char* const kind = is_sql ? "SQL object" : file.is_directory ? "directory" : "file";
      TUSK_TRY(visit_({kind, file.path, [&](const std::string& heir) { return GiveFile(file, heir); },
                       is_internal || (is_in_own && !is_sql)}));
    }
    if (!file.is_directory) return OkStatus();
    TUSK_ASSIGN(const std::vector<dfs::FileStatus> children, files_->List(file.path));
    for (const dfs::FileStatus& child : children) {
      // Services delete files all the time.
      if (const Status visited = VisitTree(child, is_own, progress); visited.code() != Code::kNotFound) TUSK_TRY(visited);
    }
    return OkStatus();
  }

  const config::Config& config_;
  const std::shared_ptr<dfs::FileSystem> files_;
  const std::string& user_;
  const PossessionVisitor& visit_;
  std::string warehouse_;
};

}  // namespace

Status VisitPossessions(const config::Config& config, const std::string& user, const PossessionVisitor& visit) {
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(auto files, dfs::FileSystem::Connect(options));
  return PossessionFinder(config, std::move(files), user, visit).Run();
}

}  // namespace tusk::cluster
