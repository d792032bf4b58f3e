#include "workflow/oozie/load.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <sstream>

#include "common/base/try.h"
#include "common/storage/disk.h"
#include "dfs/client/uri.h"
#include "ingest/command/sqoop_check.h"
#include "mapreduce/protocol/java_settings.h"
#include "workflow/oozie/bundle.h"
#include "workflow/oozie/java_launcher.h"
#include "workflow/oozie/oozie_flow.h"
#include "workflow/oozie/properties.h"
#include "workflow/oozie/times.h"
#include "workflow/oozie/value.h"
#include "workflow/plan/plan.h"
#include "workflow/protocol/settings.h"

namespace tusk::flow::oozie {
namespace {

namespace local = std::filesystem;

// The other properties of Oozie's own are refused. Those about libraries concern only Java.
constexpr std::string_view kKnownOozieProperties[] = {"oozie.wf.application.path",     "oozie.coord.application.path",
                                                      "oozie.bundle.application.path", "oozie.wf.rerun.",
                                                      "oozie.use.system.libpath",      "oozie.libpath",
                                                      "oozie.action.sharelib.",        "oozie.launcher.",
                                                      "oozie.wf.validate.ForkJoin"};
constexpr std::string_view kOoziePrefixes[] = {"oozie.wf.",      "oozie.coord.", "oozie.bundle.", "oozie.job.",
                                               "oozie.suspend.", "oozie.sla.",   "oozie.default."};

Result<std::string> ReadLocalFile(const local::path& path) {
  return storage::ReadFile(storage::Disk::Posix(), path.string(), kMaxSourceBytes);
}

bool IsLocalFile(const local::path& path) {
  std::error_code unreadable;
  return local::is_regular_file(path, unreadable);
}

// Returns the path of the XML file that the properties name. It is empty if a check has not found the file.
Result<std::string> FindMain(Application* application) {
  TUSK_ASSIGN(const Properties properties, ExpandProperties(application->source().properties));
  Properties kinds{
      {kWorkflowPathProperty, "workflow"}, {kCoordinatorPathProperty, "coordinator"}, {kBundlePathProperty, "bundle"}};
  std::erase_if(kinds, [&](const auto& entry) { return !properties.contains(entry.first); });
  if (kinds.size() != 1)
    return InvalidArgument(std::string("the properties must have either ") + kWorkflowPathProperty + " or " +
                           kCoordinatorPathProperty + " or " + kBundlePathProperty);
  const std::string uri = ValueOf(properties, kinds.begin()->first), kind = kinds.begin()->second;
  TUSK_ASSIGN(const std::string path, application->PathOf(uri, "/user/" + ValueOf(properties, "user.name")));
  TUSK_ASSIGN(const auto document, application->ReadDocument(path, kind + ".xml", kind + "-app"));
  return document ? document->path : std::string();
}

Status CheckOozieProperties(const Properties& properties) {
  if (const std::string zone = ValueOf(properties, kProcessingZoneProperty);
      !zone.empty() && zone != "UTC" && OffsetIn(zone) == 0)
    return InvalidArgument(std::string(kProcessingZoneProperty) + " must be UTC or like GMT+0900, not " + zone);
  for (const auto& [name, value] : properties) {
    const auto begins_name = [&property = name](std::string_view prefix) { return property.starts_with(prefix); };
    if (std::ranges::any_of(kOoziePrefixes, begins_name) && std::ranges::none_of(kKnownOozieProperties, begins_name))
      return InvalidArgument("the property " + name + " is not supported; remove it");
  }
  return OkStatus();
}

std::shared_ptr<Application> CheckingApplication(FlowSource source, const Application::Fetch& fetch) {
  auto application = std::make_shared<Application>(std::move(source), fetch);
  application->check_sqoop = [&notes = application->notes](const std::vector<std::string>& words) -> Status {
    if (words[0] == "job")
      notes.insert("Sqoop's saved jobs must exist in this cluster; the job's owner creates them with `tusk sqoop job --create`");
    if (std::ranges::any_of(words, [](const std::string& word) { return word.starts_with("--options-file"); })) {
      notes.insert("a command of Sqoop is not checked, because it has an options file");
      return OkStatus();
    }
    if (std::ranges::none_of(words, IsUnknown)) return databases::CheckSqoopWords(words).WithContext("sqoop");
    notes.insert("a command of Sqoop is not checked, because it depends on the run or on an undefined variable");
    return OkStatus();
  };
  return application;
}

// Reads a bundle's coordinator, and sets the member's flow, unless a check does not find the file.
Status LoadMember(const FlowSource& of_bundle, const Application::Fetch& fetch, int64_t now_ms, Bundle::Member* member,
                  std::vector<FlowSource>* sources, std::ostream& notes) {
  TUSK_TRY(CheckOozieProperties(member->properties));
  FlowSource source{.format = of_bundle.format, .files = of_bundle.files, .properties = member->properties};
  source.files.erase(of_bundle.main);
  Application finder(source, fetch);
  TUSK_ASSIGN(source.main, FindMain(&finder));
  for (const std::string& note : finder.notes) notes << "note: " << member->name << ": " << note << '\n';
  if (source.main.empty()) return OkStatus();
  const auto application = CheckingApplication(std::move(source), fetch);
  TUSK_ASSIGN(member->flow, ReadApplication(application));
  for (const std::string& note : application->notes) notes << "note: " << member->name << ": " << note << '\n';
  sources->push_back(application->source());
  // A check of a bundle finds all that the checks of its coordinators would.
  std::ostringstream unused;
  return finder.has_cluster() ? OkStatus() : PrintCheck(*member->flow, ValueOf(member->properties, "user.name"), now_ms, unused);
}

Result<LoadedJob> LoadBundle(const FlowSource& source, const Application::Fetch& fetch, std::ostream& notes) {
  const int64_t now_ms = WallClockMs();
  Application application(source, fetch);
  TUSK_ASSIGN(Bundle bundle, ReadBundle(&application, now_ms));
  for (const std::string& note : application.notes) notes << "note: " << note << '\n';
  LoadedJob job;
  for (Bundle::Member& member : bundle.members)
    TUSK_TRY(LoadMember(source, fetch, now_ms, &member, &job.coordinators, notes).WithContext("the coordinator " + member.name));
  if (job.coordinators.empty()) return NotFound("no coordinator of the bundle was found near it; check their XML files instead");
  job.flow = OverviewOf(std::move(bundle));
  return job;
}

Result<LoadedJob> Load(FlowSource source, const Application::Fetch& fetch, const std::string& user, const config::Config& config,
                       std::ostream& notes) {
  source.format = kFormat;
  source.files[kAppPathAsGivenEntry] = "";
  source.files[kCommandsEntry] = config.Get(kOozieCommands);
  if (config.Has(mr::kJavaClassPath) && !config.Get(mr::kJavaClassPath).empty())
    source.files[kCommandsEntry] += std::string(",") + kOwnJava + "=yes";
  source.properties["user.name"] = user;
  TUSK_TRY(CheckOozieProperties(source.properties));
  Application finder(source, fetch);
  if (source.main.empty()) {
    TUSK_ASSIGN(source.main, FindMain(&finder));
    if (source.main.empty()) return NotFound("the application was not found near the properties; check its XML file instead");
  }
  if (const auto root = ParseXml(*finder.Find(source.main)); root.ok() && root->name == "bundle-app")
    return LoadBundle(source, fetch, notes);
  const auto application = CheckingApplication(std::move(source), fetch);
  TUSK_ASSIGN(FlowPtr flow, ReadApplication(application));
  for (const std::string& note : application->notes) notes << "note: " << note << '\n';
  return LoadedJob{application->source(), std::move(flow)};
}

// Returns the properties of the same name as the XML file. Otherwise it prefers those in its directory that name the file, then
// the only ones that submit this kind of job, and then job.properties.
local::path PropertiesBeside(const local::path& file, std::string_view xml) {
  if (local::path named = local::path(file).replace_extension(".properties"); IsLocalFile(named)) return named;
  const Result<Element> root = ParseXml(xml);
  const std::string kind = root.ok() ? root->name : "";
  const char* const path_property = kind == "coordinator-app" ? kCoordinatorPathProperty
                                    : kind == "bundle-app"    ? kBundlePathProperty
                                                              : kWorkflowPathProperty;
  std::vector<local::path> all, of_kind, of_file;
  std::error_code error;
  for (local::directory_iterator entry(file.parent_path(), error); !error && entry != local::directory_iterator();
       entry.increment(error)) {
    if (!IsOozieFile(entry->path().string()) || !IsLocalFile(entry->path())) continue;
    if (entry->path().extension() == ".properties") all.push_back(entry->path());
    const auto properties = ReadJobProperties(entry->path().string());
    if (!properties.ok() || !properties->contains(path_property)) continue;
    of_kind.push_back(entry->path());
    if (ValueOf(*properties, path_property).ends_with("/" + file.filename().string())) of_file.push_back(entry->path());
  }
  if (!of_file.empty()) return std::ranges::min(of_file);
  if (of_kind.size() == 1) return of_kind[0];
  if (local::path usual = file.parent_path() / "job.properties"; IsLocalFile(usual)) return usual;
  return all.size() == 1 ? all[0] : local::path();
}

// Returns the local file that has the most of the last names of a DFS path, below `directory` or one of its ancestors.
// Below an ancestor, at least two names must match.
std::optional<local::path> FindNear(const local::path& directory, const std::string& path) {
  if (path.starts_with(directory.string() + "/")) return IsLocalFile(path) ? std::optional(local::path(path)) : std::nullopt;
  std::vector<local::path> bases{directory, directory.parent_path()};
  while (bases.back().parent_path().has_relative_path()) bases.push_back(bases.back().parent_path());
  for (size_t slash = path.find('/'); slash != path.npos; slash = path.find('/', slash + 1)) {
    for (const local::path& base : bases) {
      const local::path candidate = base / path.substr(slash + 1);
      if (IsLocalFile(candidate) && (base == directory || path.find('/', slash + 1) != path.npos)) return candidate;
    }
  }
  return std::nullopt;
}

}  // namespace

int64_t WallClockMs() { return std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1); }

Result<Properties> ReadJobProperties(const std::string& path) {
  TUSK_ASSIGN(const std::string bytes, ReadLocalFile(path));
  auto properties = path.ends_with(".xml") ? ParseConfiguration(bytes) : ParseProperties(bytes);
  TUSK_TRY(properties.status().WithContext(path));
  return properties;
}

Result<LoadedJob> LoadFromCluster(Properties properties, const std::string& user, dfs::FileSystem& files,
                                  const config::Config& config, std::ostream& notes) {
  FlowSource source{.properties = std::move(properties)};
  std::string& authorities = source.files[kAuthoritiesEntry] = files.Uri().substr(std::string_view("hdfs://").size());
  const dfs::ClusterNames names = dfs::ClusterNamesOf(files);
  for (const std::string& alias : names.aliases) authorities += "," + alias;
  const auto fetch = [&files](const std::string& path) -> Result<std::optional<std::string>> {
    const auto found = files.Stat(path);
    const Code code = found.status().code();
    if (found.ok() ? found->is_directory : code == Code::kNotFound || code == Code::kNotADirectory)
      return std::optional<std::string>();
    TUSK_TRY(found.status());
    TUSK_ASSIGN(std::string bytes, dfs::ReadWholeFile(files, path, kMaxSourceBytes));
    return std::optional(std::move(bytes));
  };
  return Load(std::move(source), fetch, user, config, notes);
}

Result<LoadedJob> LoadLocal(const std::string& path, Properties overrides, const std::string& user, const config::Config& config,
                            std::ostream& notes) {
  std::error_code error;
  const local::path file = local::absolute(path, error).lexically_normal(), directory = file.parent_path();
  FlowSource source{.properties = std::move(overrides)};
  local::path properties_file = file;
  if (path.ends_with(".xml")) {
    source.main = file.string();
    TUSK_ASSIGN(source.files[source.main], ReadLocalFile(path));
    properties_file = PropertiesBeside(file, source.files[source.main]);
  }
  if (source.main.empty() || IsLocalFile(properties_file)) {
    TUSK_ASSIGN(Properties properties, ReadJobProperties(properties_file.string()));
    source.properties.merge(properties);
  }
  // One local file stands for only one DFS path, so that a sub-workflow's workflow.xml is not mistaken for its caller.
  const auto used = std::make_shared<std::map<local::path, std::string>>();
  if (!source.main.empty()) used->emplace(file, source.main);
  const auto fetch = [directory, used](const std::string& wanted) -> Result<std::optional<std::string>> {
    const std::optional<local::path> found = FindNear(directory, wanted);
    if (!found) return std::optional<std::string>();
    if (used->emplace(*found, wanted).first->second != wanted &&
        (wanted.ends_with("/workflow.xml") || wanted.ends_with("/coordinator.xml")))
      return std::optional<std::string>();
    TUSK_ASSIGN(std::string bytes, ReadLocalFile(*found));
    return std::optional(std::move(bytes));
  };
  return Load(std::move(source), fetch, user, config, notes);
}

}  // namespace tusk::flow::oozie
