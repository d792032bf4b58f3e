// The calls that make, move and remove names.
#include "dfs/hadoop_rpc/namenode/file_status.h"
#include "dfs/hadoop_rpc/namenode/handlers.h"
#include "dfs/protocol/new_name.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/user_path.h"

namespace tusk::dfs::hadoop {
namespace {

Task<Result<bool>> IsDirectory(Call& call, const std::string& path) {
  TUSK_CO_TRY(co_await call.LookUp(path));
  co_return call.Reply(kStat).getStatus().getKind() == wire::FileStatus::Kind::DIRECTORY;
}

Task<Status> Mkdirs(Call& call, const proto::MkdirsRequest& request, proto::BoolResponse& response) {
  response.set_result(true);
  auto mkdirs = call.Begin(kMkdirs);
  mkdirs.setPath(call.Path(request.src()));
  mkdirs.setParents(request.create_parent());
  mkdirs.setMode(ModeOf(request.masked()));
  mkdirs.setUnmasked(ModeOf(request.unmasked()));
  const Status made = co_await call.Run();
  if (made.code() != Code::kAlreadyExists || request.create_parent()) co_return made;
  // In HDFS an existing directory is a success even without createParent.
  const Result<bool> is_directory = co_await IsDirectory(call, request.src());
  if (!is_directory.ok()) co_return IsRetryable(is_directory.status().code()) ? is_directory.status() : made;
  co_return *is_directory ? OkStatus() : made;
}

// Hadoop's clients move files to the trash themselves, so this call deletes for good.
Task<Status> Delete(Call& call, const proto::DeleteRequest& request, proto::BoolResponse& response) {
  response.set_result(false);
  if (request.src() == "/") {
    TUSK_CO_TRY(co_await call.LookUp(request.src()));
    if (request.recursive() || call.Reply(kStat).getStatus().getChildren() == 0) co_return OkStatus();
    co_return Status(Code::kNotEmpty, "cannot delete /: the directory is not empty");
  }
  auto removal = call.BeginOnce(kDelete);
  removal.setPath(call.Path(request.src()));
  removal.setRecursive(request.recursive());
  removal.setSkipTrash(true);
  const Status removed = co_await call.Run();
  if (removed.code() == Code::kPermissionDenied) {
    // HDFS asks for the right to write only if the parent exists.
    TUSK_CO_ASSIGN(const std::string path, NormalizePath(request.src()));
    const std::string parent(PathParent(path));
    const Status found = co_await call.LookUp(parent);
    if (found.code() == Code::kNotFound) co_return OkStatus();
  }
  TUSK_CO_TRY(removed);
  response.set_result(call.Reply(kDelete).getDeleted());
  co_return OkStatus();
}

// The old rename moves into an existing directory, never replaces anything, and answers false for most of what it cannot do.
Task<Status> Rename(Call& call, const proto::TextPair& request, proto::BoolResponse& response) {
  auto rename = call.BeginOnce(kRename);
  rename.setFrom(call.Path(request.first()));
  rename.setTo(call.Path(request.second()));
  const Status renamed = co_await call.Run();
  if (IsUnreachable(renamed, request.first())) co_return Status(Code::kPermissionDenied, renamed.message());
  response.set_result(renamed.ok());
  if (renamed.ok() && request.first() == request.second()) {
    // HDFS would move a directory into itself.
    TUSK_CO_ASSIGN(const bool is_directory, co_await IsDirectory(call, request.first()));
    response.set_result(!is_directory);
  }
  const Code code = renamed.code();
  const bool into_itself = code == Code::kInvalidArgument && IsWithin(request.second(), request.first());
  co_return code == Code::kNotFound || code == Code::kAlreadyExists || into_itself ? OkStatus() : renamed;
}

Task<Status> Rename2(Call& call, const proto::Rename2Request& request, proto::Empty&) {
  auto rename = call.BeginOnce(kRename);
  rename.setFrom(call.Path(request.src()));
  rename.setTo(call.Path(request.dst()));
  rename.setOverwrite(request.overwrite_dest());
  rename.setExact(true);
  rename.setToTrash(request.move_to_trash());
  const Status renamed = co_await call.Run();
  if (IsUnreachable(renamed, request.src())) co_return Status(Code::kPermissionDenied, renamed.message());
  if (renamed.ok() && request.src() == request.dst()) {
    co_return AlreadyExists("The source " + request.src() + " and destination " + request.dst() + " are the same");
  }
  const Code code = renamed.code();
  const bool into_itself = code == Code::kInvalidArgument && IsWithin(request.dst(), request.src());
  const bool other_kind = code == Code::kIsADirectory || (code == Code::kNotADirectory && !IsUnreachable(renamed, request.dst()));
  if (into_itself || other_kind || code == Code::kNotEmpty) co_return call.Throw(kIoException, renamed);
  co_return renamed;
}

Task<Status> Concat(Call& call, const proto::ConcatRequest& request, proto::Empty&) {
  auto concat = call.BeginOnce(kConcat);
  concat.setTarget(call.Path(request.trg()));
  auto sources = concat.initSources(static_cast<unsigned>(request.srcs_size()));
  for (unsigned i = 0; i < sources.size(); ++i) sources.set(i, call.Path(request.srcs(static_cast<int>(i))));
  return call.Run();
}

Task<Status> CreateSymlink(Call& call, const proto::CreateSymlinkRequest& request, proto::Empty&) {
  if (!SchemeOf(request.target()).empty())
    co_return InvalidArgument("cannot link to the URI " + request.target() + "; write a path of this cluster, such as /data");
  if (request.create_parent()) {
    TUSK_CO_TRY(co_await MakeMissingParents(call, request.link()));
  }
  auto link = call.BeginOnce(kCreateSymlink);
  link.setPath(call.Path(request.link()));
  link.setTarget(TextOf(request.target()));
  link.setCreateParents(request.create_parent());
  co_return co_await call.Run();
}

}  // namespace

Task<Status> MakeMissingParents(Call& call, const std::string& file) {
  const auto inherited = call.backend.ModeAboveMissingParent(StringOf(call.Path(file)));
  if (!inherited) co_return OkStatus();
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(file));
  TUSK_CO_TRY(CheckNewName(path, PathName(path)));
  auto mkdirs = call.Begin(kMkdirs);
  const std::string parent(PathParent(path));
  mkdirs.setPath(call.Path(parent));
  mkdirs.setParents(true);
  mkdirs.setMode((*inherited & 0777) | 0300);
  co_return co_await call.Run();
}

Handlers NameHandlers() {
  return {{"mkdirs", Handle<Mkdirs>(CallKind::kCreate)},
          {"delete", Handle<Delete>()},
          {"rename", Handle<Rename>(CallKind::kCreate)},
          {"rename2", Handle<Rename2>(CallKind::kCreate)},
          {"concat", Handle<Concat>()},
          {"createSymlink", Handle<CreateSymlink>(CallKind::kCreate)}};
}

}  // namespace tusk::dfs::hadoop
