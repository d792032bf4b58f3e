// OPEN, CREATE, APPEND and GETFILECHECKSUM: redirected to this server once, as clients expect; bytes are then streamed with
// constant memory.
#include <array>
#include <vector>

#include "common/base/try.h"
#include "common/http/login.h"
#include "common/http/url.h"
#include "common/login/logins.h"
#include "common/net/wire_security.h"
#include "dfs/client/atomic_file.h"
#include "dfs/protocol/new_name.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/placement_hints.h"
#include "dfs/webhdfs/file_json.h"
#include "dfs/webhdfs/operation.h"

namespace tusk::dfs::webhdfs {
namespace {

constexpr size_t kPieceBytes = 1 << 20;

struct CreateFlags {
  bool make = true;  // where there is no file
  bool overwrite = false;
  bool syncs_blocks = false, is_lazy = false;
  std::string placement{};
};

// The same request at this server, by the name that the client used, with data=true.
std::string Location(const Call& call) {
  const http::Request& request = call.exchange.request();
  const auto host = request.headers.find("host");
  std::string location =
      host == request.headers.end() ? "" : (net::WireSecurity::InUse() != nullptr ? "https://" : "http://") + host->second;
  location += http::PercentEncode(request.path, "/") + "?";
  for (const auto& [name, value] : call.parameters.query()) {
    if (name == "data" || name == "noredirect") continue;
    location += http::PercentEncode(name, "") + "=" + http::PercentEncode(value, "/") + "&";
  }
  // As in HDFS, the second step needs no ticket. The address may get into logs, so its token is short-lived.
  if (call.login != nullptr && !call.login->delegation && !http::OwnCredentialOf(request)) {
    constexpr int64_t kRedirectSeconds = 600;
    const login::Logins& logins = *login::Logins::InUse();
    login::Login brief = *call.login;
    brief.token.expires_s = std::min(brief.token.expires_s, logins.now_s() + kRedirectSeconds);
    location += "delegation=" + login::ToUrlText(logins.Issue(brief, "").value()) + "&";
  }
  return location + "data=true";
}

class Body {
 public:
  explicit Body(http::Exchange& exchange) : exchange_(exchange) {}

  // Whether the client sends bytes already that it may have from a pipe, and could not send again where a redirect leads. Who
  // knows their length has them: as with HDFS, the redirect is what such a client waits for.
  Result<bool> Begins() {
    const auto& headers = exchange_.request().headers;
    if (!exchange_.has_body() || headers.contains("expect") || headers.contains("content-length")) return false;
    piece_.resize(kPieceBytes);
    TUSK_ASSIGN(first_, exchange_.Read(piece_));
    return first_ > 0;
  }
  Status Take(const Sink& sink) {
    piece_.resize(kPieceBytes);
    if (first_ > 0) TUSK_TRY(sink(std::span<const std::byte>(piece_).first(first_)));
    while (true) {
      TUSK_ASSIGN(const size_t count, exchange_.Read(piece_));
      if (count == 0) return OkStatus();
      TUSK_TRY(sink(std::span<const std::byte>(piece_).first(count)));
    }
  }

 private:
  http::Exchange& exchange_;
  std::vector<std::byte> piece_;
  size_t first_ = 0;  // bytes that Begins has read
};

// Whether this is the first request, which has been answered with where to go.
Result<bool> Redirected(Call& call, Body* body = nullptr) {
  TUSK_ASSIGN(const bool data, call.parameters.Flag("data", false));
  if (data) return false;
  TUSK_ASSIGN(const bool quietly, call.parameters.Flag("noredirect", false));
  if (body != nullptr && !quietly) {
    TUSK_ASSIGN(const bool begins, body->Begins());
    if (begins) return false;
  }
  if (quietly) {
    TUSK_TRY(call.exchange.Answer(http::Response::Json(JsonObject("Location", Location(call)))));
    return true;
  }
  http::Response redirect;
  redirect.status = 307;
  redirect.content_type = "application/octet-stream";
  redirect.headers["Location"] = Location(call);
  TUSK_TRY(call.exchange.Answer(std::move(redirect)));
  return true;
}

Result<FileStatus> FindFile(Call& call) {
  TUSK_ASSIGN(FileStatus file, call.fs.Stat(call.path));
  if (file.is_directory) return Status(Code::kIsADirectory, "Path is not a file: " + call.path);
  return file;
}

Status Open(Call& call) {
  TUSK_ASSIGN(const uint64_t offset, call.parameters.Number("offset", 0));
  TUSK_ASSIGN(const uint64_t wanted, call.parameters.Number("length", INT64_MAX));
  TUSK_TRY(call.fs.CheckAccess(call.path, 4));
  TUSK_TRY(FindFile(call).status());
  TUSK_ASSIGN(const bool redirected, Redirected(call));
  if (redirected) return OkStatus();
  TUSK_ASSIGN(const auto in, call.fs.Open(call.path));
  if (offset > in->length()) {
    return IoError("Offset=" + std::to_string(offset) + " out of the range [0, " + std::to_string(in->length()) +
                   "); OPEN, path=" + call.path);
  }
  const uint64_t length = std::min(wanted, in->length() - offset);
  http::Response head;
  head.content_type = "application/octet-stream";
  head.headers["Content-Security-Policy"] = "default-src 'none'; sandbox";  // whatever it is: no page of ours
  TUSK_TRY(call.exchange.Begin(std::move(head), length));
  if (call.exchange.request().method == "HEAD") return OkStatus();
  std::vector<std::byte> piece(std::min<uint64_t>(kPieceBytes, std::max<uint64_t>(length, 1)));
  for (uint64_t done = 0; done < length;) {
    const auto room = std::span(piece).first(std::min<uint64_t>(piece.size(), length - done));
    TUSK_ASSIGN(const size_t count, in->ReadAt(offset + done, room));
    if (count == 0) return IoError(call.path + " ended early");
    TUSK_TRY(call.exchange.Write(room.first(count)));
    done += count;
  }
  return OkStatus();
}

// "createflag" counts beside "overwrite". NEW_BLOCK and SHOULD_REPLICATE hold for every new file.
Result<CreateFlags> FlagsOfCreate(const Call& call) {
  enum : uint32_t { kCreate = 1, kOverwrite = 2, kAppend = 4, kSyncBlock = 8, kLazyPersist = 16 };
  enum : uint32_t { kNoLocalWrite = 64, kIgnoreLocality = 256, kNoLocalRack = 512 };
  static constexpr std::array<std::string_view, 10> kFlags = {"CREATE",         "OVERWRITE",        "APPEND",
                                                              "SYNC_BLOCK",     "LAZY_PERSIST",     "NEW_BLOCK",
                                                              "NO_LOCAL_WRITE", "SHOULD_REPLICATE", "IGNORE_CLIENT_LOCALITY",
                                                              "NO_LOCAL_RACK"};
  TUSK_ASSIGN(const bool overwrite, call.parameters.Flag("overwrite", false));
  TUSK_ASSIGN(const uint32_t flags, call.parameters.Words("createflag", kFlags));
  const std::string given = call.parameters.Text("createflag");
  if ((flags & kAppend) != 0) return InvalidParameter("createflag", given, "asks for an append; use op=APPEND with POST");
  if ((flags & kNoLocalRack) != 0)
    return InvalidParameter("createflag", given, "has NO_LOCAL_RACK, which is not supported; use NO_LOCAL_WRITE");
  if (flags != 0 && (flags & (kCreate | kOverwrite)) == 0) {
    return InvalidParameter("createflag", given, "says neither CREATE nor OVERWRITE");
  }
  return CreateFlags{.make = flags == 0 || (flags & kCreate) != 0,
                     .overwrite = overwrite || (flags & kOverwrite) != 0,
                     .syncs_blocks = (flags & kSyncBlock) != 0,
                     .is_lazy = (flags & kLazyPersist) != 0,
                     .placement = (flags & kNoLocalWrite) != 0     ? kAvoidWritersHost
                                  : (flags & kIgnoreLocality) != 0 ? kPreferNoHost
                                                                   : ""};
}

// In HDFS the missing parents of a new file take the mode of the directory above them, and not one derived from the file's.
Status MakeParentsAsHdfs(FileSystem& fs, const std::string& file) {
  const std::string parent(PathParent(file));
  std::string above = parent;
  auto found = fs.Stat(above);
  while (found.status().code() == Code::kNotFound && above != "/") {
    above = std::string(PathParent(above));
    found = fs.Stat(above);
  }
  if (!found.ok() || above == parent) return found.status();
  const auto mode = static_cast<uint16_t>((found->mode & 0777) | 0300);
  return fs.Mkdirs(parent, true, NewMode{mode, mode});
}

Status Create(Call& call) {
  TUSK_ASSIGN(const CreateFlags flags, FlagsOfCreate(call));
  AtomicWrite how;
  how.create.overwrite = flags.overwrite;
  how.create.placement = flags.placement;
  if (flags.syncs_blocks) how.create.durable = true;
  if (flags.is_lazy) how.create.storage_policy = FindStoragePolicy("LAZY_PERSIST")->id;
  TUSK_ASSIGN(how.create.create_parents, call.parameters.Flag("createparent", true));
  TUSK_ASSIGN(how.create.block_size, call.parameters.Number("blocksize", 0));
  TUSK_ASSIGN(const uint64_t replication, call.parameters.Number("replication", 0, kMaxReplication));
  how.create.replication = static_cast<uint16_t>(replication);
  TUSK_ASSIGN(how.create.mode, call.parameters.Mode(0644));
  const auto existing = call.fs.Stat(call.path);  // before the bytes are sent
  if (existing.ok() && (existing->is_directory || !how.create.overwrite)) {
    return AlreadyExists(call.path + (existing->is_directory ? " already exists as a directory" : " for client already exists"));
  }
  if (!existing.ok() && (existing.status().code() != Code::kNotFound || !flags.make)) return existing.status();
  TUSK_TRY(CheckNewName(call.path, PathName(call.path)));
  Body body(call.exchange);
  TUSK_ASSIGN(const bool redirected, Redirected(call, &body));
  if (redirected) return OkStatus();
  if (how.create.mode && how.create.create_parents && !existing.ok()) TUSK_TRY(MakeParentsAsHdfs(call.fs, call.path));
  TUSK_TRY(WriteFileAtomically(call.fs, call.path, how, [&](const Sink& sink) { return body.Take(sink); }));
  http::Response created;
  created.status = 201;
  created.content_type = "application/octet-stream";
  created.headers["Location"] = call.fs.Uri() + http::PercentEncode(call.path, "/");
  return call.exchange.Answer(std::move(created));
}

Status Append(Call& call) {
  TUSK_TRY(FindFile(call).status());
  Body body(call.exchange);
  TUSK_ASSIGN(const bool redirected, Redirected(call, &body));
  if (redirected) return OkStatus();
  TUSK_ASSIGN(const auto out, call.fs.Append(call.path));
  // What came before a connection broke is appended: the file must be closed in any case.
  const Status taken = body.Take([&](std::span<const std::byte> bytes) { return out->Write(bytes); });
  const Status closed = out->Close();
  TUSK_TRY(taken);
  TUSK_TRY(closed);
  http::Response appended;
  appended.content_type = "application/octet-stream";
  return call.exchange.Answer(std::move(appended));
}

Status GetFileChecksum(Call& call) {
  TUSK_TRY(FindFile(call).status());
  TUSK_ASSIGN(const bool redirected, Redirected(call));
  if (redirected) return OkStatus();
  TUSK_ASSIGN(const FileChecksum checksum, call.fs.Checksum(call.path, ChecksumKind::kHdfsMd5));
  return AnswerJson(call, FileChecksumJson(checksum));
}

}  // namespace

std::span<const NamedOperation> DataOperations() {
  static constexpr NamedOperation kOperations[] = {
      {"GET", "OPEN", Open},
      {"PUT", "CREATE", Create},
      {"POST", "APPEND", Append},
      {"GET", "GETFILECHECKSUM", GetFileChecksum},
  };
  return kOperations;
}

}  // namespace tusk::dfs::webhdfs
