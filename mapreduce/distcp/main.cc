// The job binary of `tusk distcp`: client, task host and task, as every job binary.
#include <algorithm>
#include <cstdio>
#include <fstream>
#include <sstream>

#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "common/cli/progress.h"
#include "common/cli/terminal_output.h"
#include "common/s3/settings.h"
#include "dfs/protocol/user_path.h"
#include "mapreduce/distcp/job.h"
#include "mapreduce/distcp/location.h"
#include "mapreduce/host/task_host.h"
#include "mapreduce/submit/client_config.h"

namespace tusk::mr::distcp {
namespace {

constexpr char kDistCpName[] = "tusk distcp";
constexpr uint64_t kMaxSourceListBytes = kGiB;

Result<std::string> ReadLocalFile(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::ostringstream text;
  file.peek();
  if (!file.is_open() || file.bad()) return FromErrno(errno, "cannot read the local file " + path);
  text << file.rdbuf();
  return text.str();
}

Result<std::string> ReadSourceList(const std::string& word, const config::Config& config,
                                   const std::shared_ptr<dfs::FileSystem>& fs) {
  if (dfs::SchemeOf(word) == "file") {
    TUSK_ASSIGN(const std::string path, dfs::LocalPath(word));
    return ReadLocalFile(path);
  }
  TUSK_ASSIGN(const Location list, ParseLocation(word, *fs));
  TUSK_ASSIGN(const s3::Account account, IsBucket(list.cluster) ? s3::LoadAccount(config) : s3::Account());
  TUSK_ASSIGN(const auto store, OpenStore(list.cluster, fs, account));
  std::string text;
  const Status read = store->Read(list.path, 0, kToEnd, [&](std::span<const std::byte> bytes) {
    text.append(reinterpret_cast<const char*>(bytes.data()), bytes.size());
    return text.size() <= kMaxSourceListBytes ? OkStatus() : ResourceExhausted("it has more than 1 GiB");
  });
  TUSK_TRY(read.WithContext("cannot read the list " + word + " (a local one is file:///PATH)"));
  return text;
}

// The sources must be on one file system, which is returned in `cluster`.
Result<std::vector<std::string>> ResolveSources(const Options& options, const config::Config& config,
                                                const std::shared_ptr<dfs::FileSystem>& fs, std::string* cluster) {
  std::vector<std::string> paths = options.sources;
  if (!options.source_list.empty()) {
    TUSK_ASSIGN(const std::string text, ReadSourceList(options.source_list, config, fs));
    for (const std::string_view line : NonEmptyLines(text)) paths.emplace_back(line);
    if (paths.empty()) return InvalidArgument("the list " + options.source_list + " names no source");
  }
  for (std::string& path : paths) {
    TUSK_ASSIGN(Location source, ParseLocation(path, *fs));
    if (&path != &paths.front() && source.cluster != *cluster) {
      return InvalidArgument(path + " is on another file system than the first source; run one distcp for each");
    }
    *cluster = std::move(source.cluster);
    path = std::move(source.path);
  }
  return paths;
}

Result<WebHdfsLogin> ReadLogin(const Options& options, const std::string& source, const std::string& target) {
  WebHdfsLogin login;
  if (!options.ca_file.empty()) {
    if (!source.starts_with("swebhdfs") && !target.starts_with("swebhdfs"))
      return InvalidArgument("--ca-file is for swebhdfs://");
    TUSK_ASSIGN(login.authorities, ReadLocalFile(options.ca_file));
  }
  if (options.token_file.empty()) return login;
  if (source == target ? !IsWebHdfs(source) : IsWebHdfs(source) == IsWebHdfs(target))
    return InvalidArgument("--token-file is for exactly one cluster that is named with swebhdfs:// or webhdfs://");
  TUSK_ASSIGN(const std::string file, ReadLocalFile(options.token_file));
  const Result<std::string> token = DelegationParameterOf(file);
  if (!token.ok()) return token.status().WithContext("cannot use " + options.token_file);
  login.token = *token;
  return login;
}

Result<CopyReport> Copy(Options& options, const config::Config& config) {
  TUSK_ASSIGN(const auto client, dfs::ClientOptions::FromConfig(config));
  options.copy.block_size = client.block_size;
  options.copy.replication = client.replication;
  options.copy.umask = client.umask;
  TUSK_ASSIGN(const auto fs, dfs::FileSystem::Connect(client));
  WorkList header{"", "", options.copy, {}};
  TUSK_ASSIGN(std::vector<std::string> sources, ResolveSources(options, config, fs, &header.source_cluster));
  TUSK_ASSIGN(const Location target, ParseLocation(options.target, *fs));
  header.target_cluster = target.cluster;
  if (IsBucket(header.source_cluster) || IsBucket(target.cluster)) {
    TUSK_TRY(AdaptToObjectStore(IsBucket(target.cluster), &options));
    header.options = options.copy;
    TUSK_ASSIGN(header.account, s3::LoadAccount(config));
  }
  TUSK_ASSIGN(header.login, ReadLogin(options, header.source_cluster, header.target_cluster));
  TUSK_ASSIGN(const auto from, OpenStore(header.source_cluster, fs, header.account, header.login));
  TUSK_ASSIGN(const auto to, OpenStore(header.target_cluster, fs, header.account, header.login));
  CopyRequest request{*from, *to, std::move(sources), target.path, "", options};
  if (!options.atomic_directory.empty()) {
    TUSK_ASSIGN(const Location directory, ParseLocation(options.atomic_directory, *fs));
    if (directory.cluster != target.cluster) return InvalidArgument("-tmp must be on the file system of the target");
    request.atomic_directory = directory.path;
  }
  if (!options.filters_file.empty()) {
    TUSK_ASSIGN(const std::string text, ReadLocalFile(options.filters_file));
    TUSK_ASSIGN(request.filters, Filters::Parse(text));
  }
  if (options.diff && IsWebHdfs(header.source_cluster)) {
    std::fprintf(stderr,
                 "distcp: warning: HDFS's difference may leave out files that were open when the snapshot %s was taken; to copy "
                 "what they have gained since, run -update -skipcrccheck afterwards\n",
                 options.diff->from.c_str());
  }
  cli::Progress listing({.label = "listing", .unit = cli::ProgressUnit::kItems, .plain_every = std::chrono::seconds(10)});
  CopyObserver observer{.listed = [&](size_t entries) { listing.Add(entries); }, .listing_ended = [&] { listing.Finish(); }};
  if (options.verbose && !options.copy.compare_only) {
    observer.file_done = [](std::string_view what, const std::string& path) {
      std::printf("%s %s\n", std::string(what).c_str(), cli::ListedName(path).c_str());
    };
  }
  const MapRunner run_maps = [&](std::vector<std::vector<WorkItem>> maps) {
    return options.local ? RunMapsLocally(request, std::move(maps)) : RunMapsAsJob(config, fs, options, header, std::move(maps));
  };
  return RunCopy(request, run_maps, observer);
}

int ShowReport(const CopyReport& report, const Options& options) {
  for (const Failure& failure : report.failures) cli::Fail(kDistCpName, failure.status.WithContext(failure.path));
  for (const auto& [path, difference] : report.differences)
    std::printf("%s: %s\n", cli::ListedName(path).c_str(), difference.c_str());
  const auto count = [](uint64_t number) { return std::to_string(number); };
  const std::string summary =
      options.copy.compare_only
          ? "equal files: " + count(report.files_skipped) + ", differences: " + count(report.differences.size())
          : "copied: " + count(report.files_copied) + " (" + count(report.bytes_copied) +
                " bytes), skipped: " + count(report.files_skipped) + ", deleted: " + count(report.paths_deleted);
  std::printf("%s, failed: %zu\n", summary.c_str(), report.failures.size());
  std::fflush(stdout);
  if (!report.left_undone.empty()) return cli::Fail(kDistCpName, Aborted(report.left_undone));
  const auto is_excused = [&](const Failure& failure) { return options.copy.ignore_failures && failure.is_of_source; };
  if (!std::ranges::all_of(report.failures, is_excused)) return cli::kExitFailed;
  return report.differences.empty() ? cli::kExitOk : cli::kExitFindings;
}

int RunDistCp(const std::vector<std::string>& arguments) {
  cli::EscapeTerminalOutput();
  auto options = ParseOptions(arguments);
  if (!options.ok()) {
    cli::Fail(kDistCpName, options.status());
    return cli::kExitUsage;
  }
  if (options->help) {
    std::printf("%s", HelpText().c_str());
    return cli::kExitOk;
  }
  const auto config = LoadClientConfig(kDistCpName, options->config_file, options->settings, s3::kS3Settings);
  if (!config) return cli::kExitUsage;
  const auto report = Copy(*options, *config);
  return report.ok() ? ShowReport(*report, *options) : cli::Fail(kDistCpName, report.status());
}

}  // namespace
}  // namespace tusk::mr::distcp

int main(int argc, char** argv) {
  std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
  if (arguments.empty() || arguments.front() != tusk::mr::kTaskHostFlag) return tusk::mr::distcp::RunDistCp(arguments);
  const tusk::mr::distcp::DistCpProgram program;
  tusk::mr::MainParts parts;
  parts.stages = {&program};
  return tusk::mr::RunTaskHost(parts, std::move(arguments));
}
