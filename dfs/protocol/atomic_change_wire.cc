#include "dfs/protocol/atomic_change_wire.h"

#include <string>

#include "common/base/try.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs {
namespace {

constexpr unsigned kMaxEntriesOfChange = 1000;

capnp::Data::Reader AsData(const std::string& text) { return {reinterpret_cast<const kj::byte*>(text.data()), text.size()}; }
std::string AsString(capnp::Data::Reader data) { return {data.asChars().begin(), data.size()}; }

Status UnknownAttributeChange(const std::string& path) {
  return InvalidArgument("cannot change the attributes of " + path + ": the request asks for no known change");
}

}  // namespace

void ToWire(const PathCondition& condition, wire::PathCondition::Builder out) {
  out.setPath(AsData(condition.path));
  out.setExists(condition.exists);
  if (condition.inode) out.setInode(condition.inode->value());
  if (condition.children) out.setChildren(*condition.children);
  if (!condition.version.empty()) out.setVersion(AsData(condition.version));
  if (!condition.xattr) return;
  out.setXattrName(AsData(condition.xattr->name));
  out.setXattrValue(AsData(condition.xattr->value));
}

void ToWire(const AttributeChange& change, wire::AttributeChange::Builder out) {
  out.setKind(static_cast<uint8_t>(change.kind));
  out.setScope(static_cast<uint8_t>(change.scope));
  out.setPath(AsData(change.path));
  out.setExcept(AsData(change.except));
  auto entries = out.initEntries(static_cast<unsigned>(change.entries.size()));
  for (unsigned i = 0; i < entries.size(); ++i) {
    entries[i].setScope(static_cast<uint8_t>(change.entries[i].scope));
    entries[i].setType(static_cast<uint8_t>(change.entries[i].type));
    entries[i].setName(AsData(change.entries[i].name));
    entries[i].setPermission(change.entries[i].permission);
  }
  out.setXattrName(AsData(change.xattr.name));
  out.setXattrValue(AsData(change.xattr.value));
  out.setMode(change.mode);
  out.setOwner(AsData(change.owner));
  if (!change.replaces.empty()) out.setReplaces(AsData(change.replaces));
}

Result<PathCondition> FromWire(wire::PathCondition::Reader condition) {
  PathCondition read{.exists = condition.getExists(), .version = AsString(condition.getVersion())};
  TUSK_ASSIGN(read.path, NormalizePath(AsString(condition.getPath())));
  if (condition.getInode() != 0) read.inode = InodeId(condition.getInode());
  const int64_t children = condition.getChildren();
  if (children < -1 || children > UINT32_MAX) return InvalidArgument(read.path + " cannot have that number of children");
  if (children >= 0) read.children = static_cast<uint32_t>(children);
  if (condition.getXattrName().size() == 0) return read;
  read.xattr = Xattr{AsString(condition.getXattrName()), AsString(condition.getXattrValue())};
  TUSK_TRY(CheckXattrName(read.xattr->name));
  return read;
}

Result<AttributeChange> FromWire(wire::AttributeChange::Reader change) {
  AttributeChange read{.kind = static_cast<AttributeChange::Kind>(change.getKind()),
                       .scope = static_cast<AttributeChange::Scope>(change.getScope()),
                       .except = AsString(change.getExcept()),
                       .xattr = {AsString(change.getXattrName()), AsString(change.getXattrValue())},
                       .mode = change.getMode(),
                       .owner = AsString(change.getOwner())};
  TUSK_ASSIGN(read.path, NormalizePath(AsString(change.getPath())));
  if (change.getReplaces().size() > 0) {
    TUSK_ASSIGN(read.replaces, NormalizePath(AsString(change.getReplaces())));
  }
  const auto entries = change.getEntries();
  if (read.kind > AttributeChange::Kind::kVersionXattr || read.scope > AttributeChange::Scope::kFiles || read.mode > 07777 ||
      entries.size() > kMaxEntriesOfChange)
    return UnknownAttributeChange(read.path);
  for (const auto entry : entries) {
    if (entry.getScope() > 1 || entry.getType() > 3 || entry.getPermission() > 7) return UnknownAttributeChange(read.path);
    read.entries.push_back({static_cast<AclScope>(entry.getScope()), static_cast<AclType>(entry.getType()),
                            AsString(entry.getName()), entry.getPermission()});
  }
  return read;
}

}  // namespace tusk::dfs
