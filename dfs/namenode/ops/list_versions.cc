// listVersions: what a path leads to without symlinks, and a page of its children, each with its version and one attribute.
#include <algorithm>
#include <boost/asio/post.hpp>

#include "dfs/namenode/namespace/xattrs.h"
#include "dfs/namenode/ops/atomic_change.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kVersionsAtOnce = 100;  // before others have their turn

using NamedInodes = std::vector<std::pair<std::string, InodeId>>;

struct VersionedInode {
  std::string name;
  InodeId id;
  Inode inode;
  std::string version{}, xattr{};
  bool is_readable = false;
};

// Returns the longest beginning of the path that exists and passes no symlink.
std::string_view ExistingPart(const View& view, std::string_view path) {
  Walk walk(path);
  while (!walk.exists() && walk.last_is_directory()) {
    const std::optional<Dirent> next = FindDirent(view, walk.inode(), walk.next());
    if (!next) break;
    walk.Step(*next);
  }
  return walk.walked().empty() ? "/" : walk.walked();
}

VersionedInode WithVersion(const View& view, const Identity& who, std::string_view xattr, VersionedInode entry) {
  entry.version = VersionOf(view, entry.id, entry.inode);
  entry.is_readable = Allows(who, entry.inode, kRead);
  if (!entry.is_readable) return entry;
  Xattrs xattrs = FindXattrs(view, entry.id, entry.inode);
  const auto set = std::ranges::find(xattrs, xattr, &Xattr::name);
  if (set != xattrs.end()) entry.xattr = std::move(set->value);
  return entry;
}

void FillVersioned(const VersionedInode& entry, wire::ListVersionsReply::Entry::Builder out) {
  StatusToWire(entry.id, entry.inode, entry.name, out.initStatus());
  out.setVersion(entry.version);
  out.setXattr(DataOf(entry.xattr));
  out.setReadable(entry.is_readable);
}

// Returns the names with the prefix that are at least `first`.
NamedInodes NamesFrom(const View& view, InodeId directory, std::string_view prefix, std::string_view first, size_t limit) {
  NamedInodes names;
  first = std::max(first, prefix);
  if (!first.starts_with(prefix)) return names;
  if (const auto itself = first.empty() ? std::nullopt : FindDirent(view, directory, first))
    names.emplace_back(first, itself->inode);
  const std::string after = first.empty() ? std::string() : DirentKey(directory, first);
  view.Scan(DirentPrefix(directory), after, [&](std::string_view key, std::string_view value) {
    if (names.size() >= limit || !DirentName(key).starts_with(prefix)) return false;
    if (const auto dirent = DecodeDirent(value)) names.emplace_back(DirentName(key), dirent->inode);
    return true;
  });
  return names;
}

Task<Status> ListVersionedChildren(Core& core, const Identity& who, InodeId directory, wire::ListVersionsRequest::Reader request,
                                   wire::ListVersionsReply::Builder reply) {
  const View& view = core.state->visible();
  const SnapshotInUse snapshot(core.state->snapshots(), core.state->snapshots().SeenIn(directory));
  const size_t limit = std::min(request.getLimit(), core.options.list_limit);
  std::vector<VersionedInode> children;
  std::string next(BytesOf(request.getFirst()));
  bool more = true;
  // Each step reads names and inodes at one moment, so a file that is replaced meanwhile is never missed.
  while (more && children.size() < limit) {
    if (!children.empty()) co_await asio::post(core.context, asio::use_awaitable);
    const size_t wanted = std::min(kVersionsAtOnce, limit - children.size());
    NamedInodes names = NamesFrom(view, directory, BytesOf(request.getPrefix()), next, wanted + 1);
    more = names.size() > wanted;
    if (more) next = names.back().first;
    names.resize(std::min(names.size(), wanted));
    for (auto& [name, id] : names) {
      std::optional<Inode> inode = FindInode(view, id);
      if (inode) children.push_back(WithVersion(view, who, ToView(request.getXattr()), {std::move(name), id, std::move(*inode)}));
    }
  }
  TUSK_CO_TRY(snapshot.Check());
  auto entries = reply.initChildren(static_cast<unsigned>(children.size()));
  for (unsigned i = 0; i < entries.size(); ++i) FillVersioned(children[i], entries[i]);
  reply.setMore(more);
  co_return OkStatus();
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext& call, Request<kListVersions> request, Reply<kListVersions> reply) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
  const std::string_view xattr = ToView(request.getXattr());
  TUSK_CO_TRY(CheckXattrName(xattr));
  TUSK_CO_TRY(CheckMayUse(who, xattr));
  const View& view = core.state->visible();
  const std::string reached(ExistingPart(view, path));
  TUSK_CO_ASSIGN(const Found found, FindAllowed(view, who, reached, {.at_end = AtEnd::kLink}));
  const bool is_directory = found.inode.is_directory, is_whole = reached == path;
  if (is_directory && !is_whole) TUSK_CO_TRY(CheckAllows(who, reached, found.inode, kExecute));
  FillVersioned(WithVersion(view, who, xattr, {reached, found.id, found.inode}), reply.initReached());
  if (!is_whole || !found.inode.symlink.empty()) co_return OkStatus();
  if (!is_directory && request.getReadLength() > 0) {
    const FileReader reader{who, HostOf(request.getCaller(), call), request.getCaller()};
    co_return LocateFile(core, reader, path, request.getReadOffset(), request.getReadLength(), reply.initLocations());
  }
  if (!is_directory || request.getLimit() == 0) co_return OkStatus();
  TUSK_CO_TRY(CheckAllows(who, path, found.inode, kRead | kExecute));
  co_return co_await ListVersionedChildren(core, who, found.id, request, reply);
}

}  // namespace tusk::dfs::namenode
