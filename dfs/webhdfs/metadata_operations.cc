// The operations of WebHDFS without bytes of files.
#include <array>

#include "common/base/try.h"
#include "dfs/client/lookup.h"
#include "dfs/client/uri.h"
#include "dfs/protocol/new_name.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/trash.h"
#include "dfs/webhdfs/file_json.h"
#include "dfs/webhdfs/operation.h"
#include "dfs/webhdfs/shown_names.h"

namespace tusk::dfs::webhdfs {
namespace {

constexpr uint32_t kListBatch = 1000;

Status Boolean(Call& call, bool value) { return AnswerJson(call, "boolean", value); }
Status PathJson(Call& call, std::string_view path) { return AnswerJson(call, "Path", path); }

// What lies below a file is not there: clients take that, and nothing else, for an answer to whether it exists.
Result<FileStatus> OrNotFound(Result<FileStatus> file) {
  if (file.status().code() != Code::kNotADirectory) return file;
  return NotFound(file.status().message());
}

Status AnswerFile(Call& call, const FileStatus& file, bool snapshots) {
  return AnswerJson(call, [&](JsonWriter& json) { json.Add("FileStatus", [&] { ToJson(file, "", json, snapshots); }); });
}

Status GetFileStatus(Call& call) {
  TUSK_ASSIGN(const FileStatus file, OrNotFound(call.fs.Stat(call.path)));
  return AnswerFile(call, file, false);
}

// A directory that allows snapshots has a `.snapshot`, and no other can have one. That is a request more, so it is told here
// alone and not where clients ask all the time.
Status GetFileLinkStatus(Call& call) {
  TUSK_ASSIGN(const FileStatus file, OrNotFound(call.fs.StatLink(call.path)));
  if (!file.is_directory) return AnswerFile(call, file, false);
  TUSK_ASSIGN(const bool snapshots, WasFound(call.fs.Stat(JoinDfsPath(call.path, ".snapshot")).status()));
  return AnswerFile(call, file, snapshots);
}

Status GetLinkTarget(Call& call) {
  TUSK_ASSIGN(const std::string target, call.fs.ReadLink(call.path));
  return PathJson(call, target);
}

// A file lists itself, without a name: as if its path were that of the root.
void NameNobody(ListPage& page, const std::string& path) {
  if (page.entries.size() == 1 && page.entries[0].path == path) page.entries[0].path = "/";
}

void AddEntries(const ListPage& page, bool colons, JsonWriter& json) {
  for (const FileStatus& file : page.entries) ToJson(file, ShownName(PathName(file.path), colons), json);
}

// "FileStatuses":{"FileStatus":[...]}
template <class AddAll>
void AddFileStatuses(const AddAll& add_all, JsonWriter& json) {
  json.Object("FileStatuses", [&] { json.Array("FileStatus", {"\n", ",\n"}, add_all); });
}

// A large directory goes out as it is listed: a page at a time.
Status ListStatus(Call& call) {
  TUSK_ASSIGN(ListPage page, call.fs.ListFrom(call.path, "", 0));
  NameNobody(page, call.path);
  const bool is_large = page.more;
  if (is_large) TUSK_TRY(call.exchange.Begin(http::Response::Json(""), std::nullopt));
  std::string text;
  JsonWriter json(&text);
  const auto send = [&] {
    const Status sent = call.exchange.Write(std::as_bytes(std::span(text)));
    text.clear();
    return sent;
  };
  const auto list = [&]() -> Status {
    for (;;) {
      AddEntries(page, call.hadoop, json);
      if (!page.more) return OkStatus();
      TUSK_TRY(send());
      TUSK_ASSIGN(page, call.fs.ListFrom(call.path, std::string(PathName(page.entries.back().path)), 0));
    }
  };
  Status listed;
  json.Object([&] { AddFileStatuses([&] { listed = list(); }, json); });
  TUSK_TRY(listed);
  return is_large ? send() : AnswerJson(call, std::move(text));
}

Status ListStatusBatch(Call& call) {
  std::string after = call.parameters.Text("startafter");
  if (!after.empty()) {
    TUSK_ASSIGN(const std::string stored, StoredPath(call.fs, JoinDfsPath(call.path, after)));
    after = PathName(stored);
  }
  TUSK_ASSIGN(ListPage page, call.fs.ListFrom(call.path, after, kListBatch));
  NameNobody(page, call.path);
  uint64_t remaining = 0;
  if (page.more) {  // as many as there can be: what came before this page is not known
    TUSK_ASSIGN(const FileStatus directory, call.fs.Stat(call.path));
    remaining = std::max<uint64_t>(1, directory.children - std::min<uint64_t>(directory.children, page.entries.size()));
  }
  return AnswerJson(call, "DirectoryListing", [&](JsonWriter& json) {
    json.Object("partialListing", [&] { AddFileStatuses([&] { AddEntries(page, call.hadoop, json); }, json); });
    json.Add("remainingEntries", remaining);
  });
}

Status GetContentSummary(Call& call) {
  TUSK_ASSIGN(const ContentSummary summary, call.fs.Summary(call.path));
  return AnswerJson(call, ContentSummaryJson(summary));
}

Result<LocatedFile> Locate(const Call& call) {
  TUSK_ASSIGN(const uint64_t offset, call.parameters.Number("offset", 0));
  TUSK_ASSIGN(const uint64_t length, call.parameters.Number("length", INT64_MAX));
  return call.fs.Locate(call.path, offset, length);
}
Status GetFileBlockLocations(Call& call) {
  TUSK_ASSIGN(const LocatedFile file, Locate(call));
  return AnswerJson(call, BlockLocationsJson(file));
}
Status GetBlockLocations(Call& call) {
  TUSK_ASSIGN(const LocatedFile file, Locate(call));
  return AnswerJson(call, LocatedBlocksJson(file));
}

Status GetHomeDirectory(Call& call) { return PathJson(call, call.fs.HomeDirectory()); }
Status GetTrashRoot(Call& call) { return PathJson(call, JoinDfsPath(call.fs.HomeDirectory(), kTrashName)); }

// Of the user, or of all whose home may be looked into.
Status GetTrashRoots(Call& call) {
  TUSK_ASSIGN(const bool all, call.parameters.Flag("allusers", false));
  std::vector<std::string> homes = {call.fs.HomeDirectory()};
  if (all) {
    homes.clear();
    TUSK_ASSIGN(const std::vector<FileStatus> entries, call.fs.List(std::string(kHomes)));
    for (const FileStatus& home : entries) homes.push_back(home.path);
  }
  std::vector<FileStatus> roots;
  for (const std::string& home : homes) {
    auto trash = call.fs.Stat(JoinDfsPath(home, kTrashName));
    TUSK_ASSIGN(const bool has_trash, WasFound(trash.status()));
    if (has_trash) roots.push_back(std::move(*trash));
  }
  return AnswerJson(
      call, [&](JsonWriter& json) { json.Array("Paths", roots, [&](const FileStatus& root) { TrashRootToJson(root, json); }); });
}

Status GetStatus(Call& call) {
  TUSK_ASSIGN(const FsStats stats, call.fs.Stats());
  return AnswerJson(call, NamedJson("FsStatus", "used", stats.used, "remaining", stats.remaining, "capacity", stats.capacity));
}

Status GetServerDefaults(Call& call) {
  const auto trash_interval = std::chrono::duration_cast<std::chrono::minutes>(call.options.trash_interval());
  return AnswerJson(call, NamedJson("FsServerDefaults", "blockSize", call.options.block_size, "bytesPerChecksum", 512,
                                    "writePacketSize", 65536, "replication", call.options.replication, "fileBufferSize", 4096,
                                    "encryptDataTransfer", false, "trashInterval", trash_interval.count(), "checksumType", 2,
                                    "keyProviderUri", "", "defaultStoragePolicyId", 0));
}

Status CheckAccess(Call& call) {
  const std::string action = call.parameters.Text("fsaction");
  const auto access = action.empty() ? uint8_t{0} : ParseAccess(action);
  if (!access) return InvalidParameter("fsaction", action, "is not an access as rwx, r-- or --x");
  TUSK_TRY(call.fs.CheckAccess(call.path, *access));
  return AnswerNothing(call);
}

Status Mkdirs(Call& call) {
  TUSK_ASSIGN(const auto mode, call.parameters.Mode(0755));
  TUSK_TRY(call.fs.Mkdirs(call.path, true, mode));
  return Boolean(call, true);
}

Status CreateSymlink(Call& call) {
  const std::string destination = call.parameters.Text("destination");
  if (destination.empty()) return InvalidParameter("destination", "", "is missing; write the path that the link leads to");
  TUSK_ASSIGN(const bool parents, call.parameters.Flag("createparent", false));
  TUSK_ASSIGN(const std::string target, PathInCluster(ClusterNamesOf(call.fs), destination));
  TUSK_TRY(call.fs.CreateSymlink(target, call.path, parents));
  return AnswerNothing(call);
}

Status Rename(Call& call) {
  const std::string given = call.parameters.Text("destination");
  if (given.empty()) return InvalidParameter("destination", "", "is missing; write the new path");
  if (!given.starts_with('/')) return InvalidParameter("destination", given, "is not an absolute path");
  TUSK_ASSIGN(const std::string destination, StoredPath(call.fs, given));
  enum : uint32_t { kOverwrite = 1 };
  static constexpr std::array<std::string_view, 3> kOptions = {"OVERWRITE", "NONE", "TO_TRASH"};  // the last: why, not how
  TUSK_ASSIGN(const uint32_t options, call.parameters.Words("renameoptions", kOptions));
  if (options != 0) {  // the newer rename: says why not
    const bool replace = (options & kOverwrite) != 0;
    TUSK_TRY(call.fs.Rename(call.path, destination, replace ? Existing::kReplace : Existing::kRefuse));
    return AnswerNothing(call);
  }
  const Status renamed = call.fs.Rename(call.path, destination);
  const bool refused = renamed.code() == Code::kNotFound || renamed.code() == Code::kAlreadyExists ||
                       (renamed.code() == Code::kInvalidArgument && !IsInvalidName(renamed));
  if (!renamed.ok() && !refused) return renamed;
  return Boolean(call, renamed.ok());
}

Status SetReplication(Call& call) {
  TUSK_ASSIGN(const uint64_t replication, call.parameters.Number("replication", call.options.replication, kMaxReplication));
  TUSK_ASSIGN(const FileStatus file, call.fs.Stat(call.path));
  if (file.is_directory) return Boolean(call, false);
  TUSK_TRY(call.fs.SetReplication(call.path, static_cast<uint16_t>(replication)));
  return Boolean(call, true);
}

Status SetOwner(Call& call) {
  const std::string owner = call.parameters.Text("owner"), group = call.parameters.Text("group");
  if (owner.empty() && group.empty()) return InvalidArgument("Both owner and group are empty.");
  TUSK_TRY(call.fs.SetOwner(call.path, owner, group));
  return AnswerNothing(call);
}

Status SetPermission(Call& call) {
  TUSK_ASSIGN(const auto mode, call.parameters.Permission("permission"));
  TUSK_TRY(call.fs.SetPermission(call.path, mode.value_or(0755)));
  return AnswerNothing(call);
}

Status SetTimes(Call& call) {
  TUSK_ASSIGN(const int64_t modified, call.parameters.Time("modificationtime"));
  TUSK_ASSIGN(const int64_t accessed, call.parameters.Time("accesstime"));
  TUSK_TRY(call.fs.SetTimes(call.path, modified, accessed));
  return AnswerNothing(call);
}

Status Concat(Call& call) {
  std::vector<std::string> sources;
  const std::string list = call.parameters.Text("sources");
  for (size_t at = 0; at < list.size();) {
    const size_t comma = std::min(list.find(',', at), list.size());
    TUSK_ASSIGN(sources.emplace_back(), StoredPath(call.fs, list.substr(at, comma - at)));
    at = comma + 1;
  }
  if (sources.empty()) return InvalidParameter("sources", "", "is missing; write paths, separated by commas");
  TUSK_TRY(call.fs.Concat(call.path, sources));
  return AnswerNothing(call);
}

Status Truncate(Call& call) {
  const std::string given = call.parameters.Text("newlength");
  if (given.empty()) return InvalidParameter("newlength", "", "is missing; write a number of bytes");
  TUSK_ASSIGN(const uint64_t length, call.parameters.Number("newlength", 0));
  TUSK_TRY(call.fs.Truncate(call.path, length));
  return Boolean(call, true);
}

Status Delete(Call& call) {
  TUSK_ASSIGN(const bool recursive, call.parameters.Flag("recursive", false));
  TUSK_ASSIGN(const bool skip_trash, call.parameters.Flag("skiptrash", call.hadoop));
  if (call.path == "/") {  // HDFS gives no reason where nothing else is in the way
    TUSK_ASSIGN(const FileStatus root, call.fs.Stat(call.path));
    if (recursive || root.children == 0) return Boolean(call, false);
  }
  TUSK_ASSIGN(const Removal removal, call.fs.Delete(call.path, recursive, skip_trash ? Trash::kSkip : Trash::kUse));
  return Boolean(call, removal.existed);
}

}  // namespace

Status AnswerJson(Call& call, std::string body) { return call.exchange.Answer(http::Response::Json(std::move(body))); }

Status AnswerNothing(Call& call) {
  http::Response response;
  response.content_type = "application/octet-stream";
  return call.exchange.Answer(std::move(response));
}

std::span<const NamedOperation> MetadataOperations() {
  static constexpr NamedOperation kOperations[] = {
      {"GET", "GETFILESTATUS", GetFileStatus},
      {"GET", "GETFILELINKSTATUS", GetFileLinkStatus},
      {"GET", "GETLINKTARGET", GetLinkTarget},
      {"GET", "LISTSTATUS", ListStatus},
      {"GET", "LISTSTATUS_BATCH", ListStatusBatch},
      {"GET", "GETCONTENTSUMMARY", GetContentSummary},
      {"GET", "GETFILEBLOCKLOCATIONS", GetFileBlockLocations},
      {"GET", "GET_BLOCK_LOCATIONS", GetBlockLocations},
      {"GET", "GETHOMEDIRECTORY", GetHomeDirectory},
      {"GET", "GETTRASHROOT", GetTrashRoot},
      {"GET", "GETTRASHROOTS", GetTrashRoots},
      {"GET", "GETSTATUS", GetStatus},
      {"GET", "GETSERVERDEFAULTS", GetServerDefaults},
      {"GET", "CHECKACCESS", CheckAccess},
      {"PUT", "MKDIRS", Mkdirs},
      {"PUT", "CREATESYMLINK", CreateSymlink},
      {"PUT", "RENAME", Rename},
      {"PUT", "SETREPLICATION", SetReplication},
      {"PUT", "SETOWNER", SetOwner},
      {"PUT", "SETPERMISSION", SetPermission},
      {"PUT", "SETTIMES", SetTimes},
      {"POST", "CONCAT", Concat},
      {"POST", "TRUNCATE", Truncate},
      {"DELETE", "DELETE", Delete},
  };
  return kOperations;
}

}  // namespace tusk::dfs::webhdfs
