#include "mapreduce/client/upload.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <functional>
#include <vector>

#include "common/base/random.h"
#include "common/base/try.h"
#include "mapreduce/client/known_digest.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/protocol/sha256.h"

namespace tusk::mr {
namespace {

constexpr size_t kPiece = 1 << 20;

struct LocalFile {
  explicit LocalFile(const std::string& path) : fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC)) {}
  LocalFile(const LocalFile&) = delete;
  ~LocalFile() {
    if (fd >= 0) ::close(fd);
  }
  const int fd;
};

Status ForEachPiece(const LocalFile& file, const std::string& path,
                    const std::function<Status(std::span<const std::byte>)>& use) {
  std::vector<std::byte> piece(kPiece);
  for (off_t offset = 0;;) {
    const ssize_t got = ::pread(file.fd, piece.data(), piece.size(), offset);
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return FromErrno(errno, "cannot read " + path);
    if (got == 0) return OkStatus();
    TUSK_TRY(use(std::span<const std::byte>(piece).first(static_cast<size_t>(got))));
    offset += got;
  }
}

Status Upload(dfs::FileSystem& fs, const LocalFile& file, const std::string& local, const std::string& to) {
  TUSK_ASSIGN(auto out, fs.Create(to, {.create_parents = false, .bytes_follow = true, .mode = kOwnerOnlyMode}));
  TUSK_TRY(ForEachPiece(file, local, [&out](std::span<const std::byte> bytes) { return out->Write(bytes); }));
  return out->Close();
}

Result<std::string> DigestOfLocalFile(const LocalFile& file, const std::string& local) {
  if (file.fd < 0) return FromErrno(errno, "cannot open " + local);
  struct stat info {};
  if (::fstat(file.fd, &info) != 0) return FromErrno(errno, "cannot read " + local);
  if (!S_ISREG(info.st_mode)) return InvalidArgument(local + " is not a file, and only files can be sent along with a job");
  if (const auto known = KnownDigest(info)) return *known;
  Sha256 sha;
  TUSK_TRY(ForEachPiece(file, local, [&sha](std::span<const std::byte> bytes) {
    sha.Add(bytes);
    return OkStatus();
  }));
  std::string digest = sha.HexDigest();
  RememberDigest(info, digest);
  return digest;
}

// Uploads into `directory`. `before_writing` is called unless the file is there already.
Result<UploadedBinary> UploadOnce(dfs::FileSystem& fs, const std::string& local, const std::string& directory,
                                  const std::function<Status()>& before_writing) {
  const LocalFile file(local);
  UploadedBinary binary;
  TUSK_ASSIGN(binary.digest, DigestOfLocalFile(file, local));
  binary.path = directory + "/" + binary.digest;
  const auto there = fs.StatLink(binary.path);
  if (there.ok() && there->owner == UserOfFileSystem(fs)) return binary;
  TUSK_TRY(before_writing());
  // Written under a name of its own, so that the name with the digest never has a part of the bytes.
  const std::string partial = binary.path + "." + std::to_string(SecureRandom64()) + ".tmp";
  if (Status status = Upload(fs, file, local, partial); !status.ok()) {
    (void)fs.Delete(partial, false, dfs::Trash::kSkip);
    return status.WithContext("cannot upload " + local + " to " + partial);
  }
  const Status renamed = fs.Rename(partial, binary.path);
  if (renamed.ok()) return binary;
  (void)fs.Delete(partial, false, dfs::Trash::kSkip);
  // Another client was faster: its bytes have the same digest.
  TUSK_ASSIGN(const bool arrived, fs.Exists(binary.path));
  if (arrived) return binary;
  return renamed;
}

}  // namespace

Result<UploadedBinary> UploadBinary(dfs::FileSystem& fs, const std::string& local, const std::string& staging) {
  struct stat info {};
  if (::stat(local.c_str(), &info) != 0) return FromErrno(errno, "cannot open the job's binary " + local);
  if (!S_ISREG(info.st_mode) || (info.st_mode & S_IXUSR) == 0) {
    return InvalidArgument("the job's binary " + local + " is not an executable file; build it, or check its mode");
  }
  // TaskTrackers compare a binary with its digest. So the directory needs no check, and no request, unless bytes are written.
  return UploadOnce(fs, local, UserStagingPath(fs, staging), [&] { return PrepareUserStaging(fs, staging).status(); });
}

Result<std::string> PathOfUpload(const dfs::FileSystem& fs, const std::string& local, const std::string& staging) {
  TUSK_ASSIGN(const std::string digest, DigestOfLocalFile(LocalFile(local), local));
  return UserStagingPath(fs, staging) + "/" + digest;
}

Result<UploadedBinary> UploadFile(dfs::FileSystem& fs, const std::string& local, const std::string& staging) {
  TUSK_ASSIGN(const std::string directory, PrepareUserStaging(fs, staging));
  return UploadOnce(fs, local, directory, [] { return OkStatus(); });
}

}  // namespace tusk::mr
