#include "cluster/cli/live_values.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "common/security/use_security.h"
#include "dfs/shell/path_completion.h"
#include "dfs/shell/shell_options.h"
#include "mapreduce/client/job_client.h"

namespace tusk::cluster {
namespace {

std::vector<Candidate> Paths(const std::string& begun, const config::Config& config) {
  if (!security::Use(config).ok()) return {};
  const auto fs = dfs::ConnectShell(config);
  if (!fs.ok()) return {};
  const auto paths = dfs::shell::PathsThatBegin(**fs, begun);
  std::vector<Candidate> candidates;
  if (paths.ok()) {
    for (const std::string& path : *paths) candidates.push_back({path});
  }
  return candidates;
}

std::vector<Candidate> Jobs(const std::string& begun, const config::Config& config) {
  if (!security::Use(config).ok()) return {};
  const auto client = mr::JobClient::Connect(config, nullptr);
  if (!client.ok()) return {};
  const auto jobs = (*client)->List(true);
  std::vector<Candidate> candidates;
  if (jobs.ok()) {
    for (const mr::JobStatus& job : *jobs) candidates.push_back({job.id, job.name});
  }
  return Beginning(begun, std::move(candidates));
}

// With `suffix` "=" for what is written NAME=VALUE.
std::vector<Candidate> Settings(const std::string& begun, const config::Config& config, const std::string& suffix) {
  std::vector<Candidate> candidates;
  for (const auto& setting : config.Show()) candidates.push_back({setting.name + suffix, std::string(setting.help)});
  return Beginning(begun, std::move(candidates));
}

bool IsOneOf(std::string_view name, std::initializer_list<std::string_view> names) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

}  // namespace

std::vector<Candidate> LiveValues(const std::string& value_name, const std::string& begun, const config::Config& config) {
  if (value_name == "PATH") return Paths(begun, config);
  if (IsOneOf(value_name, {"job", "jobs", "other", "id", "ids"})) return Jobs(begun, config);
  if (value_name == "NAME") return Settings(begun, config, "");
  if (value_name == "SETTING") return Settings(begun, config, "=");
  return {};
}

bool MayBeLocalFile(const std::string& value_name) {
  return IsOneOf(value_name, {"FILE", "MOUNTPOINT", "binary", "arguments", "TEXT"});
}

}  // namespace tusk::cluster
