#include "cluster/console/operations/stream_lineage.h"

#include <boost/json.hpp>
#include <map>
#include <memory>
#include <utility>

#include "cluster/console/daemons/forward.h"
#include "cluster/console/operations/json_route.h"
#include "cluster/console/web/user_files.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/json_fields.h"
#include "dfs/protocol/path.h"
#include "mapreduce/datastream/status/stream_folder.h"

namespace tusk::console {
namespace {

constexpr uint64_t kMaxLineageFileBytes = 64 << 10, kMaxJobIdBytes = 1024;

// Anybody can put anything into a directory named streams, which must not hide the real ones.
bool IsNoStream(const Status& status) {
  const Code code = status.code();
  return code == Code::kNotFound || code == Code::kPermissionDenied || code == Code::kNotADirectory;
}

Result<boost::json::object> ParseObjectOf(const std::string& origin, std::string_view text) {
  boost::system::error_code error;
  boost::json::value value = boost::json::parse(text, error);
  if (error || !value.is_object()) return Corruption(origin + " is no JSON object");
  return std::move(value.get_object());
}

class StreamSurvey {
 public:
  StreamSurvey(std::vector<Daemon> jobtrackers, dfs::FileSystem& files, const Caller& caller)
      : jobtrackers_(std::move(jobtrackers)), files_(files), caller_(caller) {}

  Result<std::string> Run() {
    TUSK_TRY(AddRunning());
    const auto homes = files_.List("/user");
    if (!homes.ok() && !IsNoStream(homes.status())) return homes.status();
    if (!homes.ok()) TUSK_TRY(AddStopped(files_.HomeDirectory()));
    for (size_t i = 0; homes.ok() && i < homes->size(); ++i) TUSK_TRY(AddStopped((*homes)[i].path));
    boost::json::array streams;
    for (auto& [folder, described] : by_folder_) {
      const auto lineage = ReadLineageFile(folder);
      if (lineage.ok()) described["lineage"] = *lineage;
      if (!lineage.ok()) described["lineage_error"] = lineage.status().message();
      streams.push_back(std::move(described));
    }
    return boost::json::serialize(boost::json::object{{"streams", std::move(streams)}, {"hidden", hidden_}});
  }

 private:
  Result<boost::json::object> AskJobTracker(const std::string& path) const {
    TUSK_ASSIGN(const http::ClientResponse response, GetAsUser(jobtrackers_, EncodeTarget(path, {}), caller_));
    if (response.status != 200) return Status(response.status < 500 ? Code::kNotFound : Code::kUnavailable, response.body);
    return ParseObjectOf("the JobTracker's " + path, response.body);
  }

  Result<boost::json::object> ReadLineageFile(const std::string& folder) const {
    TUSK_ASSIGN(const std::string text, dfs::ReadWholeFile(files_, stream::LineageFile(folder), kMaxLineageFileBytes));
    return ParseObjectOf(stream::LineageFile(folder), text);
  }

  Status AddRunning() {
    TUSK_ASSIGN(boost::json::object list, AskJobTracker("/streams.json"));
    if (!list["streams"].is_array()) return Corruption("the JobTracker's /streams.json has no list of streams");
    for (const boost::json::value& one : list["streams"].get_array()) {
      const std::string folder = one.is_object() ? text::TextOf(one.get_object(), "folder") : "";
      if (folder.empty()) {
        ++hidden_;
      } else {
        by_folder_[folder] = one.get_object();
      }
    }
    return OkStatus();
  }

  Status AddStopped(const std::string& home) {
    const auto folders = files_.List(home + "/streams");
    if (!folders.ok()) return IsNoStream(folders.status()) ? OkStatus() : folders.status();
    for (const dfs::FileStatus& folder : *folders) {
      if (by_folder_.contains(folder.path)) continue;
      const auto id = dfs::ReadWholeFile(files_, stream::JobFile(folder.path), kMaxJobIdBytes);
      if (IsNoStream(id.status())) continue;
      boost::json::object& described = by_folder_[folder.path];
      described = {{"name", dfs::PathName(folder.path)}, {"user", folder.owner}, {"folder", folder.path}, {"state", "stopped"}};
      const auto job = id.ok() ? AskJobTracker("/jobs/" + *id + ".json") : id.status();
      // The JobTracker forgets old jobs.
      if (job.status().code() == Code::kNotFound) continue;
      if (job.ok()) described["id"] = *id;
      described["detail"] = job.ok() ? text::TextOf(*job, "failure") : job.status().message();
      const std::string outcome = job.ok() ? text::ToLower(text::TextOf(*job, "outcome")) : "silent";
      if (outcome != "succeeded") described["state"] = outcome == "running" ? "starting" : outcome;
    }
    return OkStatus();
  }

  const std::vector<Daemon> jobtrackers_;
  dfs::FileSystem& files_;
  const Caller& caller_;
  std::map<std::string, boost::json::object> by_folder_;
  uint64_t hidden_ = 0;
};

}  // namespace

void AddStreamLineageRoute(Routes& routes, DaemonDirectory& directory, dfs::ClientOptions options) {
  const auto users = std::make_shared<dfs::Users>(ConnectAsUsers(std::move(options)));
  AddJsonRoute(routes, "GET", "/api/stream-lineage",
               [&directory, users](const http::Request&, const Caller& caller) -> Result<std::string> {
                 TUSK_TRY(RequireService(directory, "jobtracker"));
                 const auto files = users->Find(caller.user);
                 auto streams = files.ok() ? StreamSurvey(directory.Find("jobtracker"), **files, caller).Run() : files.status();
                 // To the page, kNotFound means that the cluster has no streams.
                 return streams.ok() ? std::move(streams) : Unavailable(streams.status().message());
               });
}

}  // namespace tusk::console
