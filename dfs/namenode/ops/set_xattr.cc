// set_xattr (which removes them too), get_xattrs: extended attributes.
#include <algorithm>

#include "dfs/namenode/namespace/xattrs.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

constexpr auto kRemove = static_cast<uint8_t>(wire::SetXattrRequest::How::REMOVE);
constexpr std::string_view kUnreadable = "security.hdfs.unreadable.by.superuser";  // HDFS obeys it

// What is in a sticky directory's own attributes could take it over: only its owner sets them.
Status CheckMayChange(const Identity& who, std::string_view path, const Inode& inode, std::string_view name) {
  TUSK_TRY(CheckMayUse(who, name));
  if (inode.is_directory && (inode.mode & kSticky) != 0) return CheckOwner(who, path, inode);
  return OkStatus();
}

}  // namespace

Status CheckSettableXattr(std::string_view path, std::string_view name, size_t value_bytes) {
  if (name != kUnreadable) return CheckXattrSize(name.size() + value_bytes);
  return Status(Code::kUnimplemented, "cannot set " + std::string(name) + " of " + std::string(path) +
                                          ": the superuser may read every file here; encrypt what nobody else may read");
}

Status ApplyXattr(Transaction& tx, const Identity& who, std::string_view path, Xattr xattr, uint8_t how) {
  TUSK_ASSIGN(Found found, FindAllowed(tx, who, path, {.target = kWrite}));
  TUSK_TRY(CheckMayChange(who, path, found.inode, xattr.name));
  if (xattr.name == kErasurePolicyAttribute && how != kRemove) TUSK_TRY(CheckErasurePolicy(path, found.inode, xattr.value));
  Xattrs xattrs = FindXattrs(tx, found.id, found.inode);
  TUSK_TRY(how == kRemove ? RemoveXattr(xattrs, xattr.name) : SetXattr(xattrs, std::move(xattr), static_cast<XattrWrite>(how)));
  PutXattrs(tx, found.id, found.inode, xattrs);
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::SET_XATTR> entry, Answer&) {
  const auto edit = entry.getSetXattr();
  Xattr xattr{std::string(BytesOf(edit.getName())), std::string(BytesOf(edit.getValue()))};
  return ApplyXattr(tx, context.who, BytesOf(edit.getPath()), std::move(xattr), edit.getHow());
}

Task<Status> Serve(Core& core, const CallContext&, Request<kSetXattr> request, Reply<kSetXattr>) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  const std::string_view name = ToView(request.getName());
  TUSK_CO_TRY(CheckXattrName(name));
  if (request.getHow() > wire::SetXattrRequest::How::REMOVE) {
    co_return InvalidArgument("cannot change the extended attributes of " + path + ": the request asks for no known change");
  }
  if (name == kErasurePolicyAttribute) TUSK_CO_TRY(CheckPeersKnowErasureCoding(core));
  const size_t value_bytes = request.getValue().size();
  TUSK_CO_TRY(request.getHow() == wire::SetXattrRequest::How::REMOVE ? CheckXattrSize(name.size() + value_bytes)
                                                                     : CheckSettableXattr(path, name, value_bytes));
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
    auto set = edit.initSetXattr();
    set.setPath(DataOf(path));
    set.setName(DataOf(name));
    set.setValue(request.getValue());
    set.setHow(static_cast<uint8_t>(request.getHow()));
    return OkStatus();
  }));
  co_return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kGetXattrs> request, Reply<kGetXattrs> reply) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
  const View& view = core.state->visible();
  TUSK_CO_ASSIGN(const Found found, FindAllowed(view, who, path, {.target = request.getNamesOnly() ? uint8_t{0} : kRead}));
  Xattrs shown = FindXattrs(view, found.id, found.inode);
  std::erase_if(shown, [&](const Xattr& xattr) { return !MaySee(who, xattr.name); });
  if (const auto names = request.getNames(); names.size() > 0) {
    Xattrs named;
    for (const auto name : names) {
      TUSK_CO_TRY(CheckXattrName(ToView(name)));
      TUSK_CO_TRY(CheckMayUse(who, ToView(name)));
      const auto at = std::find_if(shown.begin(), shown.end(), [&](const Xattr& xattr) { return xattr.name == ToView(name); });
      if (at == shown.end()) {
        co_return Status(Code::kFailedPrecondition, Reason::kNoSuchAttribute,
                         "At least one of the attributes provided was not found: " + std::string(ToView(name)));
      }
      named.push_back(*at);
    }
    shown = std::move(named);
  }
  auto xattrs = reply.initXattrs(static_cast<unsigned>(shown.size()));
  for (unsigned i = 0; i < shown.size(); ++i) {
    xattrs[i].setName(shown[i].name);
    if (!request.getNamesOnly()) xattrs[i].setValue(DataOf(shown[i].value));
  }
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
