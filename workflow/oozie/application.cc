#include "workflow/oozie/application.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/user_path.h"
#include "workflow/oozie/properties.h"
#include "workflow/oozie/schema.h"
#include "workflow/oozie/value.h"

namespace tusk::flow::oozie {
namespace {

Result<std::string> PathOfUri(const std::string& uri, const std::string& authorities) {
  dfs::ClusterNames cluster{"hdfs://", SplitList(authorities, ",")};
  if (!cluster.aliases.empty()) cluster.uri += cluster.aliases.front();
  // An authority cannot be judged without a cluster, or before its value is known.
  const std::string_view authority = dfs::SplitUri(uri).authority;
  if (cluster.aliases.empty() || IsUnknown(authority)) cluster.aliases.emplace_back(authority);
  return dfs::PathInCluster(cluster, uri);
}

}  // namespace

std::string Application::CommandFor(std::string_view kind) const {
  for (const std::string& entry : SplitList(ValueOf(source_.files, kCommandsEntry), ",")) {
    if (entry.starts_with(std::string(kind) + "=")) return entry.substr(kind.size() + 1);
  }
  return "";
}

Result<std::string> Application::PathOf(std::string_view uri, std::string_view base) const {
  std::string path(text::Trim(uri));
  if (path.empty()) return InvalidArgument("a path is empty");
  const std::string first = path.substr(0, path.find('/'));
  if (IsUnknown(first) || first.starts_with("${")) {
    if (has_cluster() && !IsUnknown(first)) return InvalidArgument("the path " + std::string(uri) + " has an undefined property");
    return std::string(kUnknown) + path.substr(first.size());
  }
  if (first.ends_with(':')) {
    if (first == "hcat:")
      return InvalidArgument("HCatalog's partitions (hcat:) are not supported; wait for a directory with a done flag instead");
    TUSK_ASSIGN(path, PathOfUri(path == first ? path + "/" : path, ValueOf(source_.files, kAuthoritiesEntry)));
  }
  if (!path.starts_with('/') && base.empty()) return InvalidArgument("the path " + std::string(uri) + " must be absolute");
  // As in Hadoop, "." and ".." are taken by their letters.
  std::string normal;
  const std::string whole = path.starts_with('/') ? path : std::string(base) + "/" + path;
  for (size_t begin = 0, end = 0; begin < whole.size(); begin = end + 1) {
    end = std::min(whole.find('/', begin), whole.size());
    const std::string_view name = std::string_view(whole).substr(begin, end - begin);
    if (name == ".." && !normal.empty()) {
      normal.resize(normal.rfind('/'));
    } else if (!name.empty() && name != ".") {
      normal += "/" + std::string(name);
    }
  }
  return dfs::NormalizePath(normal.empty() ? "/" : normal);
}

const std::string* Application::Find(const std::string& path) const {
  const auto found = source_.files.find(path);
  return found == source_.files.end() ? nullptr : &found->second;
}

Result<const std::string*> Application::ReadIfPresent(const std::string& path) {
  // A check finds local files by the ends of their paths, so it can do with an unknown beginning.
  if (Find(path) == nullptr && fetch_ && !(has_cluster() && IsUnknown(path))) {
    TUSK_ASSIGN(std::optional<std::string> bytes, fetch_(path));
    if (bytes) source_.files[path] = std::move(*bytes);
    size_t total = 0;
    for (const auto& [name, content] : source_.files) total += content.size();
    if (total > kMaxSourceBytes) return InvalidArgument("the XML files of the job are larger than 4 MiB");
  }
  return Find(path);
}

Result<const std::string*> Application::Read(const std::string& path, std::string_view what) {
  TUSK_ASSIGN(const std::string* const bytes, ReadIfPresent(path));
  if (bytes != nullptr) return bytes;
  const std::string subject = std::string(what) + (IsUnknown(path) ? "" : " " + path);
  if (!has_cluster()) return notes.insert(subject + " is not checked, because it was not found here"), bytes;
  if (!IsUnknown(path)) return NotFound(subject + " does not exist in the DFS");
  return InvalidArgument("the path of " + subject +
                         " depends on the run or on an undefined variable, but XML files are read when the job is submitted");
}

Result<std::optional<Application::Document>> Application::ReadDocument(const std::string& path, std::string_view file,
                                                                       std::string_view root) {
  Document document{.path = path};
  TUSK_ASSIGN(const std::string* bytes, ReadIfPresent(path));
  if (bytes == nullptr) {
    if (!path.ends_with(".xml") && !file.empty()) document.path += (path == "/" ? "" : "/") + std::string(file);
    TUSK_ASSIGN(bytes, Read(document.path, "the <" + std::string(root) + ">"));
  }
  if (bytes == nullptr) return std::optional<Document>();
  const auto parse = [&]() -> Status {
    TUSK_ASSIGN(document.root, ParseXml(*bytes));
    if (document.root.name != root)
      return document.root.Refuse("expected <" + std::string(root) + ">, found <" + document.root.name + ">");
    return CheckSchema(document.root);
  };
  TUSK_TRY(parse().WithContext(document.path));
  return std::optional(std::move(document));
}

std::string DirectoryOf(const std::string& path) { return path.substr(0, std::max<size_t>(path.rfind('/'), 1)); }

std::string ApplyParameters(const Element* parameters, Properties* properties) {
  std::string missing;
  if (parameters == nullptr) return missing;
  for (const Element* parameter : parameters->All("property")) {
    const std::string name = parameter->TextOf("name");
    if (parameter->Find("value") != nullptr) properties->emplace(name, parameter->TextOf("value"));
    if (!properties->contains(name)) missing += (missing.empty() ? "" : ", ") + name;
  }
  return missing;
}

}  // namespace tusk::flow::oozie
