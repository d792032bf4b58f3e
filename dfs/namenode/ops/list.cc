// list: one page of a directory, by name.
#include <algorithm>
#include <boost/asio/post.hpp>

#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kListedAtOnce = 100;  // children that are looked at before others have their turn
// With locations a page also ends here, so that a few files of many blocks do not hold the loop.
constexpr size_t kBlocksPerPage = 10'000;

struct Child {
  std::string name;
  InodeId id;
  Inode inode;
  std::vector<LocatedBlock> blocks;
};

// Each look at a name in the request counts against its traversal limit, so these are taken from it once.
struct Lister {
  std::string_view user;
  std::string_view host;
  bool wants_open_blocks = false;
};

std::vector<LocatedBlock> Locate(Core& core, const Lister& lister, InodeId file) {
  std::vector<LocatedBlock> located;
  uint64_t offset = 0;
  for (const BlockRecord& block : FileBlocks(core.state->visible(), file)) {
    if (block.under_construction && !lister.wants_open_blocks) break;
    ReplicaLocator& locator = core.blocks.locator;
    located.push_back(block.under_construction ? LocateOpenForReader(core, file, block, offset, lister.host)
                                               : locator.Locate(block, offset, lister.host));
    located.back().token = ReadToken(core, lister.user, block.id);
    offset += block.length;
  }
  return located;
}

// `inherited`: the storage policy of the directory.
void Fill(const Child& child, std::string_view name, uint8_t inherited, wire::ListReply::Entry::Builder out) {
  auto status = out.initStatus();
  StatusToWire(child.id, child.inode, name, status);
  if (child.inode.storage_policy == 0) status.setStoragePolicy(inherited);
  auto blocks = out.initBlocks(static_cast<unsigned>(child.blocks.size()));
  for (unsigned i = 0; i < child.blocks.size(); ++i) ToWire(child.blocks[i], blocks[i]);
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext& call, Request<kList> request, Reply<kList> reply) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  const View& view = core.state->visible();
  TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
  TUSK_CO_ASSIGN(Found found, FindAllowed(view, who, path, {}));
  if (found.inode.is_directory) TUSK_CO_TRY(CheckAllows(who, path, found.inode, kRead | kExecute));
  const auto may_locate = [&](const Inode& inode) { return request.getWithLocations() && Allows(who, inode, kRead); };
  const Lister lister{ToView(request.getCaller().getUser()), HostOf(request.getCaller(), call), request.getWithOpenBlocks()};
  if (!found.inode.is_directory) {
    Child file{path, found.id, std::move(found.inode), {}};
    if (may_locate(file.inode)) file.blocks = Locate(core, lister, file.id);
    Fill(file, path, PolicyOf(core, file.id), reply.initEntries(1)[0]);  // the whole path: it is not below the path asked for
    co_return OkStatus();
  }

  const SnapshotInUse snapshot(core.state->snapshots(), core.state->snapshots().SeenIn(found.id));
  const uint32_t page = core.options.list_limit;
  const uint32_t limit = request.getLimit() == 0 ? page : std::min(request.getLimit(), page);
  const std::string_view after_name = ToView(request.getStartAfter());
  std::string after = after_name.empty() ? std::string() : DirentKey(found.id, after_name);
  std::vector<Child> children;
  size_t blocks = 0;
  bool more = true;
  while (more && children.empty()) {  // again only if all of a page has gone meanwhile: an empty one is the end to a client
    more = false;
    std::vector<std::pair<std::string, InodeId>> names;
    view.Scan(DirentPrefix(found.id), after, [&](std::string_view key, std::string_view value) {
      if (names.size() == limit) {
        more = true;
        return false;
      }
      after = key;
      if (const auto dirent = DecodeDirent(value)) names.emplace_back(DirentName(key), dirent->inode);
      return true;
    });
    for (size_t i = 0; i < names.size(); ++i) {
      if (blocks >= kBlocksPerPage) {
        more = true;
        break;
      }
      if (i > 0 && i % kListedAtOnce == 0) co_await asio::post(core.context, asio::use_awaitable);
      auto& [name, id] = names[i];
      auto inode = FindInode(view, id);
      if (!inode || inode->parent != found.id || inode->name != name) {  // gone or replaced since the names were read
        const auto successor = FindDirent(view, found.id, name);
        if (!successor) continue;
        id = successor->inode;
        inode = FindInode(view, id);
        if (!inode) continue;
      }
      Child child{std::move(name), id, std::move(*inode), {}};
      if (!child.inode.is_directory && may_locate(child.inode)) child.blocks = Locate(core, lister, id);
      blocks += child.blocks.size();
      children.push_back(std::move(child));
    }
  }
  TUSK_CO_TRY(snapshot.Check());
  auto entries = reply.initEntries(static_cast<unsigned>(children.size()));
  const uint8_t policy = PolicyOf(core, found.id);
  for (unsigned i = 0; i < children.size(); ++i) Fill(children[i], children[i].name, policy, entries[i]);
  reply.setMore(more);
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
