// The files of one Oozie job, and the cluster that they are meant for. All of it is stored in a FlowSource, whose files have their
// DFS paths as names.
//
// Thread: the const functions from any.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "workflow/model/flow.h"
#include "workflow/oozie/xml.h"

namespace tusk::flow::oozie {

inline constexpr std::string_view kFormat = "oozie";

// These entries of FlowSource::files are no files. The first lists the authorities that mean this cluster in hdfs:// URIs. A source
// without it is only being checked: any authority will do, and a file that is missing is only noted.
inline constexpr const char* kAuthoritiesEntry = ":authorities";
// This is the value of the setting scheduler.oozie_commands.
inline constexpr const char* kCommandsEntry = ":commands";
// Without this entry, wf:appPath() is always a directory. Flows that earlier releases have stored rely on that.
inline constexpr const char* kAppPathAsGivenEntry = ":app_path_as_given";

class Application {
 public:
  // Returns the file at a DFS path, or nullopt if that is missing or a directory.
  using Fetch = std::function<Result<std::optional<std::string>>(const std::string& path)>;

  struct Document {
    std::string path{};
    Element root{};
  };

  // Files that the source lacks are fetched and added to it, if there is a `fetch`.
  explicit Application(FlowSource source, Fetch fetch = {}) : source_(std::move(source)), fetch_(std::move(fetch)) {}

  const FlowSource& source() const { return source_; }
  bool has_cluster() const { return source_.files.contains(kAuthoritiesEntry); }
  // Returns the program that runs actions of this kind, or an empty text.
  std::string CommandFor(std::string_view kind) const;

  // Returns the DFS path of a URI. A relative one is refused if `base` is empty, and so is a URI of any other file system.
  // What is unknown (value.h) stays so.
  Result<std::string> PathOf(std::string_view uri, std::string_view base = "") const;

  // Returns null if there is no such file.
  const std::string* Find(const std::string& path) const;
  Result<const std::string*> ReadIfPresent(const std::string& path);
  // Returns null only without a cluster.
  Result<const std::string*> Read(const std::string& path, std::string_view what);
  // Reads the file at `path`, or else `file` in that directory, and checks it against the schema for `root`.
  Result<std::optional<Document>> ReadDocument(const std::string& path, std::string_view file, std::string_view root);

  // What the user should know, although it is no error.
  std::set<std::string> notes;
  // Is given the words of each Sqoop action. A scheduler leaves it empty, because the job was checked when it was submitted.
  std::function<Status(const std::vector<std::string>& words)> check_sqoop;

 private:
  FlowSource source_;
  Fetch fetch_;
};

// Returns the directory of a path, which may be unknown.
std::string DirectoryOf(const std::string& path);

// Adds the defaults of a <parameters>, which may be null, and returns the names of those that still have no value.
std::string ApplyParameters(const Element* parameters, Properties* properties);

}  // namespace tusk::flow::oozie
