#include "tablets/server/private_storage.h"

#include "common/base/try.h"
#include "common/net/wire_security.h"
#include "tablets/catalog/catalog.h"
#include "tablets/catalog/private_catalog.h"

namespace tusk::tablets {
namespace {

Status CheckPrivate(dfs::FileSystem& dfs, const std::string& directory) {
  TUSK_ASSIGN(const dfs::FileStatus found, dfs.Stat(directory));
  const std::string home = dfs.HomeDirectory(), user = home.substr(home.rfind('/') + 1);
  // With an ACL, the group's bits limit all its entries.
  if (found.owner == user && (found.mode & 077) == 0) return OkStatus();
  return FailedPrecondition("other users can open " + directory + " (tablets.directory), and so read all tables; run `tusk dfs " +
                            "-chown " + user + " " + directory + "` and `tusk dfs -chmod 700 " + directory + "`");
}

Status UpdateCatalogLogin(dfs::FileSystem& dfs, const std::string& file, const coordination::NativeClient::Options& options,
                          const std::string& login, const std::string& hbase_znode) {
  constexpr uint64_t kMaxLoginBytes = 1024;
  Result<std::string> before = dfs::ReadWholeFile(dfs, file, kMaxLoginBytes);
  if (before.status().code() == Code::kNotFound) before = std::string();
  TUSK_TRY(before.status());
  if (*before == login) return OkStatus();
  TUSK_TRY(ChangeCatalogLogin(options, *before, login, hbase_znode).WithContext("cannot change the ACL of the tablets' catalog"));
  if (login.empty()) return dfs.Delete(file, false, dfs::Trash::kSkip).status();
  return dfs::WriteWholeFile(dfs, file + "." + NewId(), login,
                             {.overwrite = true, .durable = true, .mode = dfs::NewMode{0600, 0600}, .becomes = file});
}

}  // namespace

Result<std::unique_ptr<coordination::NativeClient>> OpenPrivateStorage(dfs::FileSystem& dfs, const std::string& directory,
                                                                       const coordination::NativeClient::Options& options,
                                                                       const std::string& hbase_znode) {
  TUSK_TRY(dfs.Mkdirs(directory, true, dfs::NewMode{0700, 0700}));
  std::string login;
  if (const net::WireSecurity* const in_use = net::WireSecurity::InUse()) {
    if (coordination::IsZooKeeper(options.members)) {
      return Status(
          Code::kUnimplemented,
          "a secured cluster cannot keep the tablets' catalog in a ZooKeeper; name coordinators in coordination.service");
    }
    TUSK_TRY(CheckPrivate(dfs, directory));
    // No user's name has a blank, so this key is in no token.
    login = "tablets:" + net::ToText(net::KeyOf(in_use->secret().value(), {.user = "tablets catalog"}));
  }
  TUSK_TRY(UpdateCatalogLogin(dfs, directory + "/catalog_login", options, login, hbase_znode));
  auto client = ConnectToCatalog(options, login);
  TUSK_TRY(client.status().WithContext("coordination.service"));
  return client;
}

}  // namespace tusk::tablets
