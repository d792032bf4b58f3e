#include "cluster/backup/full/objects.h"

#include <sys/stat.h>
#include <algorithm>
#include <filesystem>
#include <utility>

#include "cluster/backup/full/index.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/storage/disk.h"
#include "common/storage/private_files.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/user_path.h"
#include "mapreduce/distcp/listing.h"
#include "mapreduce/distcp/location.h"

namespace tusk::cluster::backup {
namespace {

// Two attempts of a map may write one object at the same time.
std::string TemporaryNameFor(const std::string& path) { return path + "." + std::to_string(SecureRandom64()) + ".tmp"; }

class LocalObjects final : public Objects {
 public:
  explicit LocalObjects(std::string root) : root_(std::move(root)) {}

  Status Put(const std::string& name, std::string_view bytes) override {
    const std::string path = PathOf(name), temporary = TemporaryNameFor(path);
    TUSK_TRY(disk_.CreateDirectories(storage::ParentPath(path)));
    TUSK_TRY(storage::WriteFileAtomically(disk_, temporary, bytes));
    TUSK_TRY(disk_.Rename(temporary, path));
    return disk_.SyncDirectory(storage::ParentPath(path));
  }

  Status Read(const std::string& name, uint64_t offset, uint64_t bytes, std::string* out) override {
    TUSK_ASSIGN(const auto file, disk_.Open(PathOf(name), storage::OpenMode::kRead));
    TUSK_ASSIGN(const uint64_t size, file->Size());
    out->resize(std::min(bytes, size - std::min(size, offset)));
    return storage::ReadExactly(*file, offset, std::as_writable_bytes(std::span(*out)));
  }

  Result<std::map<std::string, uint64_t>> List(const std::string& directory) override {
    std::map<std::string, uint64_t> sizes;
    if (disk_.Stat(PathOf(directory)).status().code() == Code::kNotFound) return sizes;
    TUSK_ASSIGN(const auto files, disk_.List(PathOf(directory)));
    for (const storage::FileInfo& file : files) sizes[file.name] = file.size;
    return sizes;
  }

  Status Delete(const std::string& name) override { return disk_.RemoveAll(PathOf(name)); }

 private:
  std::string PathOf(const std::string& name) const { return storage::JoinPath(root_, name); }

  storage::Disk& disk_ = storage::Disk::Posix();
  const std::string root_;
};

class RemoteObjects final : public Objects {
 public:
  RemoteObjects(std::unique_ptr<mr::distcp::Store> store, std::string root) : store_(std::move(store)), root_(std::move(root)) {}

  Status Put(const std::string& name, std::string_view bytes) override {
    const std::string path = PathOf(name), temporary = TemporaryNameFor(path);
    if (store_->IsObjectStore()) return store_->UploadWhole(path, bytes);
    const auto produce = [bytes](const dfs::Sink& sink) { return sink(std::as_bytes(std::span(bytes))); };
    TUSK_TRY(
        store_->Create(temporary, {.bytes_follow = !bytes.empty(), .durable = true, .mode = dfs::NewMode{0600, 0600}}, produce));
    return store_->Rename(temporary, path, true);
  }

  Status Read(const std::string& name, uint64_t offset, uint64_t bytes, std::string* out) override {
    out->clear();
    if (bytes <= kPackBytes) out->reserve(bytes);
    return store_->Read(PathOf(name), offset, bytes, [out](std::span<const std::byte> piece) {
      out->append(reinterpret_cast<const char*>(piece.data()), piece.size());
      return OkStatus();
    });
  }

  Result<std::map<std::string, uint64_t>> List(const std::string& directory) override {
    std::map<std::string, uint64_t> sizes;
    const auto files = mr::distcp::ListAllPages(*store_, PathOf(directory));
    if (files.status().code() == Code::kNotFound) return sizes;
    TUSK_TRY(files.status());
    for (const dfs::FileStatus& file : *files) sizes[std::string(dfs::PathName(file.path))] = file.length;
    return sizes;
  }

  Status Delete(const std::string& name) override { return store_->Delete(PathOf(name), dfs::Trash::kSkip); }

 private:
  std::string PathOf(const std::string& name) const { return name.empty() ? root_ : dfs::JoinDfsPath(root_, name); }

  const std::unique_ptr<mr::distcp::Store> store_;
  const std::string root_;
};

}  // namespace

Result<Place> ParsePlace(const std::string& word, const config::Config& config, const dfs::FileSystem& own) {
  if (const std::string_view scheme = dfs::SchemeOf(word); scheme.empty() || scheme == "file") {
    TUSK_ASSIGN(const std::string local, dfs::LocalPath(word));
    std::error_code error;
    const std::filesystem::path path = std::filesystem::absolute(local, error);
    if (error) return InvalidArgument("cannot use \"" + word + "\" as a directory: " + error.message());
    return Place{"", (path / "").lexically_normal().parent_path()};
  }
  TUSK_ASSIGN(const mr::distcp::Location location, mr::distcp::ParseLocation(word, own));
  if (location.cluster.empty())
    return InvalidArgument(word + " is in the cluster itself, and would be lost with it; name another place");
  TUSK_ASSIGN(s3::Account account, mr::distcp::IsBucket(location.cluster) ? s3::LoadAccount(config) : s3::Account());
  return Place{location.cluster, location.path, std::move(account)};
}

Result<std::unique_ptr<Objects>> OpenObjects(const Place& place, std::shared_ptr<dfs::FileSystem> own) {
  // A backup has the data of all users, and so has a restored directory.
  storage::NarrowUmask();
  if (place.server.empty()) return std::unique_ptr<Objects>(std::make_unique<LocalObjects>(place.path));
  TUSK_ASSIGN(auto store, mr::distcp::OpenStore(place.server, std::move(own), place.account, place.login));
  return std::unique_ptr<Objects>(std::make_unique<RemoteObjects>(std::move(store), place.path));
}

}  // namespace tusk::cluster::backup
