#include "mapreduce/tasktracker/shared_paths.h"

#include <glob.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <sstream>

#include "common/base/try.h"
#include "common/security/settings.h"
#include "mapreduce/protocol/isolation_settings.h"

namespace tusk::mr::tasktracker {
namespace {

// Most of /etc and /sys is left out, because a task of a TaskTracker that runs as root owns the files there.
constexpr const char* kSystemReadPatterns[] = {
    "/{usr,bin,sbin,lib,lib32,lib64,proc}",
    "/etc/{ld.so.*,passwd,group,nsswitch.conf,hosts,hostname,host.conf,resolv.conf,gai.conf,services,protocols}",
    "/etc/{localtime,timezone,locale.alias,os-release,debian_version,mime.types,magic,fonts}",
    "/etc/ssl/{certs,openssl.cnf}",
    "/etc/{python*,perl,java*,R}",
    "/sys/{devices/system,fs/cgroup,kernel/mm}"};
constexpr char kSystemDevicePattern[] = "/dev/{null,zero,full,random,urandom}";

// The settings whose values are paths that no task may open.
constexpr std::string_view kPrivatePathSettings[] = {
    "security.secret_file",    "security.certificate_key", "sql.tls_key",      "sql.users_file",
    "coordination.tls_key",    "coordination.dir",         "dfs.namenode_dir", "dfs.datanode_dir",
    "dfs.audit_file",          "mapreduce.jobtracker_dir", "log.directory",    "mapreduce.tasktracker_dir",
    "isolation.private_paths", "login.kerberos_keytab"};

std::vector<std::string> SplitPathList(const std::string& list) {
  std::vector<std::string> paths;
  std::istringstream in(list);
  for (std::string path; std::getline(in >> std::ws, path, ',');) {
    path.erase(path.find_last_not_of(' ') + 1);
    if (path.starts_with('[')) path.erase(0, path.find(']') + 1);  // the storage type of a DataNode's directory
    if (!path.empty()) paths.push_back(path);
  }
  return paths;
}

// Also resolves a path whose last parts do not exist yet.
std::string ResolvedPath(const std::filesystem::path& path) {
  std::error_code error;
  std::string resolved = std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error);
  if (error) resolved = path.lexically_normal();
  if (resolved.size() > 1 && resolved.ends_with('/')) resolved.pop_back();
  return resolved;
}

std::vector<std::string> EntriesOfDirectory(const std::string& directory, bool with_links) {
  std::vector<std::string> paths;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(directory, error)) {
    if (with_links || !entry.is_symlink(error)) paths.push_back(entry.path());
  }
  return paths;
}

void GrantMatches(const char* pattern, PathAccess access, std::vector<PathGrant>* grants) {
  glob_t found{};
  if (::glob(pattern, GLOB_BRACE, nullptr, &found) == 0) {
    for (size_t i = 0; i < found.gl_pathc; ++i) grants->push_back({ResolvedPath(found.gl_pathv[i]), access});
  }
  ::globfree(&found);
}

std::filesystem::path OwnProgramDirectory() {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self/exe", error).parent_path();
}

void GrantOwnPrograms(std::vector<PathGrant>* grants) {
  const std::filesystem::path programs = OwnProgramDirectory();
  if (programs.empty()) return;
  std::error_code error;
  for (const std::filesystem::path path : EntriesOfDirectory(programs, true)) {
    if (path.filename().string().starts_with("tusk") && std::filesystem::is_regular_file(path, error))
      grants->push_back({ResolvedPath(path)});
  }
  const std::string libraries = programs.parent_path() / "lib/tusk";
  grants->push_back({ResolvedPath(libraries)});
  for (const std::string& path : EntriesOfDirectory(libraries, true)) {
    if (std::filesystem::is_symlink(path, error)) grants->push_back({ResolvedPath(path)});
  }
}

std::vector<std::string> PrivatePathsOf(const config::Config& config) {
  std::vector<std::string> paths;
  for (const auto& setting : config.Show()) {
    // A configuration file may contain coordination.secret. The origin of its settings is FILE:LINE.
    const size_t colon = setting.origin.rfind(':');
    if (colon != std::string::npos) paths.push_back(ResolvedPath(setting.origin.substr(0, colon)));
    if (std::ranges::find(kPrivatePathSettings, setting.name) == std::end(kPrivatePathSettings)) continue;
    for (const std::string& path : SplitPathList(setting.value)) paths.push_back(ResolvedPath(path));
  }
  // The directory of `tusk security init` also holds the keys of the authority and of users.
  for (const auto* setting : {&security::kSecretFile, &security::kCertificateKey}) {
    if (config.Get(*setting).empty()) continue;
    const std::filesystem::path directory = std::filesystem::path(ResolvedPath(config.Get(*setting))).parent_path();
    if (std::error_code error; std::filesystem::exists(directory / "authority.pem", error)) paths.push_back(directory);
  }
  return paths;
}

}  // namespace

Result<std::vector<PathGrant>> SharedPathGrants(const config::Config& config) {
  const std::vector<std::string> private_paths = PrivatePathsOf(config);
  std::vector<PathGrant> grants;
  for (const char* pattern : kSystemReadPatterns) GrantMatches(pattern, PathAccess::kRead, &grants);
  GrantMatches(kSystemDevicePattern, PathAccess::kDevice, &grants);
  GrantOwnPrograms(&grants);
  std::error_code error;
  if (const std::string file = config.Get(security::kAuthorities); std::filesystem::is_regular_file(file, error))
    grants.push_back({ResolvedPath(file)});
  for (const auto* setting : {&kIsolationReadPaths, &kIsolationWritePaths}) {
    for (const std::string& given : SplitPathList(config.Get(*setting))) {
      const std::string what = std::string(setting->name) + " names " + given, path = ResolvedPath(given);
      if (!given.starts_with('/') || !std::filesystem::exists(path, error))
        return InvalidArgument(what + ", which is not an absolute path that exists; create it, or remove it from the setting");
      if (std::ranges::find(private_paths, path) != private_paths.end())
        return InvalidArgument(what + ", which holds keys or data of the daemons; remove it from the setting");
      const PathAccess writing = std::filesystem::is_other(path, error) ? PathAccess::kDevice : PathAccess::kWrite;
      grants.push_back({path, setting == &kIsolationReadPaths ? PathAccess::kRead : writing});
    }
  }
  return WithoutPrivatePaths(grants, private_paths,
                             [](const std::string& directory) { return EntriesOfDirectory(directory, false); });
}

std::string SearchPathForTasks(const std::vector<PathGrant>& grants) {
  const char* const own = std::getenv("PATH");
  std::istringstream in(own != nullptr ? own : "/usr/local/bin:/usr/bin:/bin");
  std::string kept;
  for (std::string directory; std::getline(in, directory, ':');) {
    const std::string path = ResolvedPath(directory);
    if (std::ranges::any_of(grants, [&path](const PathGrant& grant) { return IsPathWithin(path, grant.path); }))
      kept += directory + ":";
  }
  return kept + OwnProgramDirectory().string();
}

}  // namespace tusk::mr::tasktracker
