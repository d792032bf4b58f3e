#include "mapreduce/client/upload.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <functional>
#include <vector>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/storage/check_close.h"
#include "common/storage/disk.h"
#include "mapreduce/client/known_digest.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/protocol/sha256.h"

namespace tusk::mr {
namespace {

constexpr size_t kPiece = 1 << 20;

struct LocalFile {
  explicit LocalFile(const std::string& path) : fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)) {}
  LocalFile(const LocalFile&) = delete;
  ~LocalFile() {
    if (fd >= 0) ::close(fd);
  }
  const int fd;
};

using UsePiece = std::function<Status(std::span<const std::byte>)>;
// Reads a whole file, piece by piece, each time that it is called.
using ReadPieces = std::function<Status(const UsePiece&)>;

Status ForEachPiece(const LocalFile& file, const std::string& path, const UsePiece& use) {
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

Status ForEachDfsPiece(dfs::FileSystem& fs, const std::string& path, const UsePiece& use) {
  TUSK_ASSIGN(const dfs::FileStatus status, fs.Stat(path));
  if (status.is_directory) return NotAFileToSend(path);
  TUSK_ASSIGN(const auto in, fs.Open(path));
  std::vector<std::byte> piece(kPiece);
  while (true) {
    TUSK_ASSIGN(const size_t got, in->Read(piece));
    if (got == 0) return OkStatus();
    TUSK_TRY(use(std::span(piece).first(got)));
  }
}

// Also passes each piece to `use`, if there is one.
Result<std::string> DigestOfPieces(const ReadPieces& read, const UsePiece& use = nullptr) {
  Sha256 sha;
  TUSK_TRY(read([&](std::span<const std::byte> bytes) {
    sha.Add(bytes);
    return use ? use(bytes) : OkStatus();
  }));
  return sha.HexDigest();
}

Status Upload(dfs::FileSystem& fs, const ReadPieces& read, const std::string& digest, const std::string& to) {
  TUSK_ASSIGN(auto out, fs.Create(to, {.create_parents = false, .bytes_follow = true, .mode = kOwnerOnlyMode}));
  TUSK_ASSIGN(const std::string written, DigestOfPieces(read, [&out](auto bytes) { return out->Write(bytes); }));
  TUSK_TRY(out->Close());
  return written == digest ? OkStatus() : Aborted("the file changed while it was being read; try again when it is complete");
}

Result<std::string> DigestOfLocalFile(const LocalFile& file, const std::string& local) {
  if (file.fd < 0) return FromErrno(errno, "cannot open " + local);
  struct stat info {};
  if (::fstat(file.fd, &info) != 0) return FromErrno(errno, "cannot read " + local);
  if (!S_ISREG(info.st_mode)) return NotAFileToSend(local);
  if (const auto known = KnownDigest(info)) return *known;
  TUSK_ASSIGN(std::string digest, DigestOfPieces([&](const UsePiece& use) { return ForEachPiece(file, local, use); }));
  RememberDigest(info, digest);
  return digest;
}

// Uploads into `directory`. `before_writing` is called unless the file is there already.
Result<UploadedBinary> UploadOnce(dfs::FileSystem& fs, const std::string& source, const ReadPieces& read,
                                  const std::string& digest, const std::string& directory,
                                  const std::function<Status()>& before_writing) {
  UploadedBinary binary{directory + "/" + digest, digest};
  const auto there = fs.StatLink(binary.path);
  if (there.ok() && there->owner == UserOfFileSystem(fs)) return binary;
  TUSK_TRY(before_writing());
  // Written under a name of its own, so that the name with the digest never has a part of the bytes.
  const std::string partial = binary.path + "." + std::to_string(SecureRandom64()) + ".tmp";
  if (Status status = Upload(fs, read, digest, partial); !status.ok()) {
    (void)fs.Delete(partial, false, dfs::Trash::kSkip);
    return status.WithContext("cannot upload " + source + " to " + partial);
  }
  const Status renamed = fs.Rename(partial, binary.path);
  if (renamed.ok()) return binary;
  (void)fs.Delete(partial, false, dfs::Trash::kSkip);
  // Another client was faster: its bytes have the same digest.
  TUSK_ASSIGN(const bool arrived, fs.Exists(binary.path));
  if (arrived) return binary;
  return renamed;
}

Result<UploadedBinary> UploadLocalOnce(dfs::FileSystem& fs, const std::string& local, const std::string& directory,
                                       const std::function<Status()>& before_writing) {
  const LocalFile file(local);
  TUSK_ASSIGN(const std::string digest, DigestOfLocalFile(file, local));
  const ReadPieces read = [&](const UsePiece& use) { return ForEachPiece(file, local, use); };
  return UploadOnce(fs, local, read, digest, directory, before_writing);
}

}  // namespace

Result<UploadedBinary> UploadBinary(dfs::FileSystem& fs, const std::string& local, const std::string& staging) {
  struct stat info {};
  if (::stat(local.c_str(), &info) != 0) return FromErrno(errno, "cannot open the job's binary " + local);
  if (!S_ISREG(info.st_mode) || (info.st_mode & S_IXUSR) == 0) {
    return InvalidArgument("the job's binary " + local + " is not an executable file; build it, or check its mode");
  }
  // TaskTrackers compare a binary with its digest. So the directory needs no check, and no request, unless bytes are written.
  return UploadLocalOnce(fs, local, UserStagingPath(fs, staging), [&] { return PrepareUserStaging(fs, staging).status(); });
}

Result<std::string> PathOfUpload(const dfs::FileSystem& fs, const std::string& local, const std::string& staging) {
  TUSK_ASSIGN(const std::string digest, DigestOfLocalFile(LocalFile(local), local));
  return UserStagingPath(fs, staging) + "/" + digest;
}

Result<UploadedBinary> UploadFile(dfs::FileSystem& fs, const std::string& local, const std::string& staging) {
  TUSK_ASSIGN(const std::string directory, PrepareUserStaging(fs, staging));
  return UploadLocalOnce(fs, local, directory, OkStatus);
}

Result<UploadedBinary> UploadDfsFile(dfs::FileSystem& fs, const std::string& path, const std::string& staging) {
  TUSK_ASSIGN(const std::string directory, PrepareUserStaging(fs, staging));
  const ReadPieces read = [&](const UsePiece& use) { return ForEachDfsPiece(fs, path, use); };
  TUSK_ASSIGN(const std::string digest, DigestOfPieces(read));
  return UploadOnce(fs, path, read, digest, directory, OkStatus);
}

Status DownloadFile(dfs::FileSystem& fs, const std::string& path, const std::string& local) {
  TUSK_ASSIGN(const auto file, storage::Disk::Posix().Open(local, storage::OpenMode::kTruncate));
  uint64_t offset = 0;
  const Status copied = ForEachDfsPiece(fs, path, [&](std::span<const std::byte> bytes) {
    TUSK_TRY(file->WriteAt(offset, bytes));
    offset += bytes.size();
    return OkStatus();
  });
  return copied.ok() ? storage::CheckClose(*file) : copied;
}

Status NotAFileToSend(const std::string& path) {
  return InvalidArgument(path + " is not a file, and only files can be sent along with a job");
}

}  // namespace tusk::mr
