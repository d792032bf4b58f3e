#include "mapreduce/tasktracker/task_isolation.h"

#include <glog/logging.h>

#include <filesystem>

#include "common/base/try.h"
#include "common/net/admission_policy.h"
#include "common/net/wire_security.h"
#include "common/security/use_security.h"
#include "common/text/ascii.h"
#include "mapreduce/protocol/isolation_settings.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/tasktracker/shared_paths.h"

namespace tusk::mr::tasktracker {
namespace {

// Programs that a task starts, such as `tusk dfs`, cannot read the configuration file. They find these settings in the environment.
bool IsSettingForTasks(const config::Config::Shown& setting) {
  const std::string& name = setting.name;
  return setting.origin != "default" &&
         (name.starts_with("dfs.") || name.starts_with("paths.") || name.starts_with("mapreduce.") || name.starts_with("java.") ||
          name == "sql.address" || name == "ingest.address" || name == "coordination.client_address" ||
          name == "security.authorities");
}

// Turns "dfs.block_size=1m" into "TUSK_DFS_BLOCK_SIZE=1m".
std::string SettingAsVariable(std::string setting) {
  for (size_t i = 0; setting[i] != '='; ++i) setting[i] = setting[i] == '.' ? '_' : text::ToUpper(setting[i]);
  return "TUSK_" + setting;
}

Result<std::string> MakeCanonicalDirectory(const std::string& path) {
  std::error_code error;
  std::filesystem::create_directory(path, error);
  const std::filesystem::path canonical = error ? "" : std::filesystem::canonical(path, error);
  if (error) return FromErrno(error.value(), "cannot make the directory " + path);
  return canonical.string();
}

}  // namespace

std::vector<std::string> VariablesOfAllTasks(const config::Config& config) {
  std::vector<std::string> variables;
  for (const auto& setting : config.Show()) {
    const std::string& name = setting.name;
    if (setting.origin != "default" &&
        (name == "tablets.servers" || name == "tablets.address" || name == "tablets.client_timeout" ||
         name == net::kTrustedAccountsName || name == net::kTrustedNetworksName || name == net::kHostNamesName)) {
      variables.push_back(SettingAsVariable(name + "=" + setting.value));
    }
  }
  return variables;
}

Result<std::unique_ptr<TaskIsolation>> TaskIsolation::Open(const config::Config& config) {
  if (net::WireSecurity::InUse() == nullptr) return std::unique_ptr<TaskIsolation>();
  const std::string mode = config.Get(kIsolationMode);
  if (mode != "required" && mode != "best_effort" && mode != "off")
    return InvalidArgument("isolation.mode is required, best_effort or off, not \"" + mode + "\"");
  std::unique_ptr<TaskIsolation> isolation(new TaskIsolation(config));
  isolation->confines_ = mode != "off";
  if (isolation->confines_) {
    const KernelSupport& kernel = isolation->kernel_ = ProbeKernel();
    TUSK_ASSIGN(isolation->shared_grants_, SharedPathGrants(config));
    isolation->search_path_ = SearchPathForTasks(isolation->shared_grants_);
    for (const IsolationGap& gap : IsolationGaps(kernel)) {
      if (gap.essential && mode == "required") {
        return FailedPrecondition("cannot confine tasks: " + gap.text +
                                  "; use a kernel that can, or set isolation.mode = \"best_effort\" if you trust every user "
                                  "who submits jobs");
      }
      isolation->gaps_.push_back(gap.text);
    }
    LOG(INFO) << "tasks are confined with Landlock ABI " << kernel.landlock_abi << (kernel.seccomp ? ", seccomp" : "")
              << (kernel.namespaces != Namespaces::kNone ? ", namespaces" : "") << " and without capabilities";
  } else {
    isolation->gaps_.emplace_back("isolation.mode is off, so tasks can read the secret, blocks and other jobs' files");
  }
  for (const std::string& gap : isolation->gaps_) LOG(WARNING) << "task isolation is incomplete: " << gap;
  return isolation;
}

Result<IsolatedJob> TaskIsolation::Prepare(const std::string& job, const std::string& user, const std::string& directory,
                                           const std::string& memory_group) const {
  TUSK_ASSIGN(const std::string token, security::JobToken(job, user));
  TUSK_TRY(security::WriteSecretFile(directory + "/token", token + "\n"));
  IsolatedJob isolated;
  // Recycled files hold the map output of other jobs.
  isolated.settings = {"security.token_file=" + directory + "/token", "mapreduce.recycled_bytes=0"};
  if (!confines_) return isolated;

  // A local read hands out a whole file, and packed segments contain the blocks of many users.
  isolated.settings.emplace_back("dfs.local_reads=false");
  std::vector<PathGrant> grants = shared_grants_;
  TUSK_ASSIGN(const std::string own, MakeCanonicalDirectory(directory));
  TUSK_ASSIGN(const std::string temporary, MakeCanonicalDirectory(own + "/attempts/tmp"));
  grants.insert(grants.end(), {{own}, {own + "/attempts", PathAccess::kWrite}, {own + "/packs", PathAccess::kWrite}});
  if (!memory_group.empty()) {
    // The group itself is made with the host.
    const std::filesystem::path wanted = memory_group;
    TUSK_ASSIGN(const std::string groups, MakeCanonicalDirectory(wanted.parent_path()));
    const std::string group = groups + "/" + wanted.filename().string();
    grants.push_back({group, PathAccess::kWrite});
    isolated.settings.push_back("mapreduce.cgroup=" + group);
  }
  // Tools such as mrjob write to /tmp whatever $TMPDIR is.
  TUSK_ASSIGN(std::string own_tmp, MakeCanonicalDirectory(own + "/tmp"));
  isolated.sandbox = std::make_shared<const Sandbox>(kernel_, std::move(grants), std::move(own_tmp));

  isolated.environment = {"TMPDIR=" + temporary, "HOME=" + temporary, "PATH=" + search_path_, "TUSK_CONF="};
  for (const auto& setting : config_.Show()) {
    if (IsSettingForTasks(setting)) isolated.environment.push_back(SettingAsVariable(setting.name + "=" + setting.value));
  }
  for (const std::string& setting : isolated.settings) isolated.environment.push_back(SettingAsVariable(setting));
  return isolated;
}

}  // namespace tusk::mr::tasktracker
