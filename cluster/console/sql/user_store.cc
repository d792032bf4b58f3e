#include "cluster/console/sql/user_store.h"

#include <algorithm>
#include <utility>

#include "cluster/console/web/user_files.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "dfs/client/atomic_file.h"

namespace tusk::console {
namespace {

std::string StoreDirectory(const dfs::FileSystem& files) { return files.HomeDirectory() + "/.console"; }

std::string CollectionDirectory(const dfs::FileSystem& files, const Collection& collection) {
  return StoreDirectory(files) + "/" + collection.name;
}

Status StoreFailure(const std::string& verb, const std::string& path, const Status& why) {
  return Unavailable("cannot " + verb + " " + path + ": " + why.message() +
                     (why.code() == Code::kPermissionDenied ? "; ask an administrator for a home directory that you own" : ""));
}

Status MakeCollectionDirectory(dfs::FileSystem& files, const Collection& collection) {
  TUSK_TRY(files.Mkdirs(files.HomeDirectory()));
  TUSK_TRY(files.Mkdirs(StoreDirectory(files), true, dfs::NewMode{0700, 0700}));
  return files.Mkdirs(CollectionDirectory(files, collection), true, dfs::NewMode{0700, 0700});
}

}  // namespace

bool IsStoredId(std::string_view id) {
  return !id.empty() && id.size() <= 64 && id.find_first_not_of("0123456789abcdefghijklmnopqrstuvwxyz-") == id.npos;
}

UserStore::UserStore(dfs::ClientOptions options) : users_(ConnectAsUsers(std::move(options))) {}

Result<std::shared_ptr<dfs::FileSystem>> UserStore::FilesOf(const Collection& collection) {
  if (collection.user.find('/') != std::string::npos || collection.user == "." || collection.user == "..")
    return Unavailable("the user \"" + collection.user + "\" cannot have a home directory; choose another name");
  return users_.Find(collection.user);
}

Result<std::map<std::string, uint64_t>> UserStore::List(const Collection& collection) {
  TUSK_ASSIGN(const auto files, FilesOf(collection));
  const std::string directory = CollectionDirectory(*files, collection);
  const auto entries = files->List(directory);
  std::map<std::string, uint64_t> sizes;
  if (entries.status().code() == Code::kNotFound) return sizes;
  if (!entries.ok()) return StoreFailure("list", directory, entries.status());
  for (const dfs::FileStatus& entry : *entries) {
    const std::string id = entry.path.substr(entry.path.rfind('/') + 1);
    if (!IsStoredId(id)) continue;
    // Where everybody may write to /user, another user could otherwise put statements into the editor.
    if (entry.owner != collection.user)
      return Unavailable(directory + "/" + id + " belongs to " + entry.owner + "; delete it, or have it given to you");
    sizes[id] = entry.length;
  }
  return sizes;
}

Result<std::optional<json::object>> UserStore::Read(const Collection& collection, const std::string& id, Check check) {
  TUSK_ASSIGN(const auto files, FilesOf(collection));
  const std::string path = CollectionDirectory(*files, collection) + "/" + id;
  auto bytes = dfs::ReadWholeFile(*files, path, kMaxSqlRequestBytes);
  // A file that is replaced while it is read loses its blocks.
  if (!bytes.ok()) bytes = dfs::ReadWholeFile(*files, path, kMaxSqlRequestBytes);
  if (bytes.status().code() == Code::kNotFound) return std::optional<json::object>();
  if (!bytes.ok()) return StoreFailure("read", path, bytes.status());
  auto object = ParseRequestBody(*bytes);
  if (!object.ok() || !check(*object).ok()) return Unavailable(path + " is not as the console wrote it; move or delete it");
  return std::optional<json::object>(std::move(*object));
}

Result<std::map<std::string, json::object>> UserStore::ReadAll(const Collection& collection, Check check) {
  TUSK_ASSIGN(const auto sizes, List(collection));
  std::map<std::string, json::object> objects;
  uint64_t total = 0;
  for (const auto& [id, bytes] : sizes) {
    if ((total += bytes) > kMaxCollectionBytes) {
      return Unavailable(".console/" + collection.name + " in your home directory has more than " +
                         FormatBytes(kMaxCollectionBytes) + "; move or delete some of its files");
    }
    TUSK_ASSIGN(auto object, Read(collection, id, check));
    if (object) objects.emplace(id, std::move(*object));
  }
  return objects;
}

Status UserStore::Write(const Collection& collection, const std::string& id, const json::object& object) {
  TUSK_ASSIGN(const auto files, FilesOf(collection));
  const std::string directory = CollectionDirectory(*files, collection), bytes = json::serialize(object);
  const dfs::CreateOptions create{
      .overwrite = true, .create_parents = false, .bytes_follow = true, .durable = true, .mode = dfs::NewMode{0600, 0600}};
  const auto write = [&] {
    return dfs::WriteFileAtomically(*files, directory + "/" + id, {.create = create},
                                    [&](const dfs::Sink& sink) { return sink(std::as_bytes(std::span(bytes))); });
  };
  Status written = write();
  if (written.code() == Code::kNotFound) {
    written = MakeCollectionDirectory(*files, collection);
    if (written.ok()) written = write();
  }
  return written.ok() ? written : StoreFailure("write to", directory, written);
}

Status UserStore::Delete(const Collection& collection, const std::string& id) {
  TUSK_ASSIGN(const auto files, FilesOf(collection));
  const std::string path = CollectionDirectory(*files, collection) + "/" + id;
  const Status deleted = files->Delete(path, false, dfs::Trash::kSkip).status();
  return deleted.ok() ? deleted : StoreFailure("delete", path, deleted);
}

}  // namespace tusk::console
