#include "mapreduce/tasktracker/binary_cache.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>

#include "common/base/try.h"
#include "mapreduce/protocol/sha256.h"

namespace tusk::mr::tasktracker {
namespace {

constexpr size_t kPiece = 1 << 20;

Status WriteAll(int fd, std::span<const std::byte> bytes, const std::string& path) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(fd, bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return FromErrno(errno, "cannot write " + path);
    bytes = bytes.subspan(static_cast<size_t>(written));
  }
  return OkStatus();
}

}  // namespace

Status BinaryCache::With(dfs::FileSystem& fs, const std::string& dfs_path, const std::string& digest,
                         const std::function<Status(const std::string& path)>& use) {
  if (!IsSha256(digest)) return InvalidArgument("it has no usable digest: \"" + digest.substr(0, 100) + "\"");
  // Users share no entry. Knowing a digest must not give access to a binary, and a task must not change another user's.
  Sha256 user;
  const std::string home = fs.HomeDirectory();
  user.Add(std::as_bytes(std::span(home)));
  const std::string name = digest + "-" + user.HexDigest();
  const std::string path = folder_ + "/" + name;
  const std::lock_guard lock(mutex_);
  auto known = std::ranges::find(recent_, name, &Entry::name);
  // An operator who needs space, or a cleaner of old files, may have deleted it.
  if (known != recent_.end() && ::access(path.c_str(), F_OK) != 0) {
    bytes_ -= known->bytes;
    recent_.erase(known);
    known = recent_.end();
  }
  if (known == recent_.end()) {
    TUSK_ASSIGN(const uint64_t bytes, Download(fs, dfs_path, digest, path));
    recent_.push_front({name, bytes});
    bytes_ += bytes;
  } else {
    recent_.splice(recent_.begin(), recent_, known);
  }
  while (recent_.size() > keep_ || (recent_.size() > 1 && bytes_ > kMaxBytes)) {
    ::unlink((folder_ + "/" + recent_.back().name).c_str());
    bytes_ -= recent_.back().bytes;
    recent_.pop_back();
  }
  return use(path);
}

Result<uint64_t> BinaryCache::Download(dfs::FileSystem& fs, const std::string& dfs_path, const std::string& digest,
                                       const std::string& to) const {
  TUSK_ASSIGN(auto in, fs.Open(dfs_path));
  // The error of the open says more.
  std::error_code ignored;
  std::filesystem::create_directories(folder_, ignored);
  const std::string partial = to + ".tmp";
  const int fd = ::open(partial.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0755);
  if (fd < 0) return FromErrno(errno, "cannot create " + partial);
  Sha256 sha;
  std::vector<std::byte> piece(kPiece);
  Status status;
  uint64_t size = 0;
  while (status.ok()) {
    auto got = in->Read(piece);
    if (!got.ok()) status = got.status();
    if (!got.ok() || *got == 0) break;
    const auto bytes = std::span<const std::byte>(piece).first(*got);
    sha.Add(bytes);
    size += bytes.size();
    status = WriteAll(fd, bytes, partial);
  }
  // The mode given to open is cut by the umask; closed before it is executed, or the kernel answers "text file busy".
  if (status.ok() && ::fchmod(fd, 0555) != 0) status = FromErrno(errno, "cannot make " + partial + " executable");
  const bool is_closed = ::close(fd) == 0;
  if (status.ok() && !is_closed) status = FromErrno(errno, "cannot write " + partial);
  if (status.ok()) {
    const std::string found = sha.HexDigest();
    if (found != digest) status = Corruption("its sha256 is " + found + ", the job says " + digest);
  }
  if (status.ok() && ::rename(partial.c_str(), to.c_str()) != 0) status = FromErrno(errno, "cannot rename " + partial);
  if (status.ok()) return size;
  ::unlink(partial.c_str());
  return status;
}

}  // namespace tusk::mr::tasktracker
