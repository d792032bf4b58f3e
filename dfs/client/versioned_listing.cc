#include "dfs/client/versioned_listing.h"

#include <string_view>

#include "dfs/client/remote_file_system.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs {
namespace {

capnp::Data::Reader NameAsData(const std::string& name) { return {reinterpret_cast<const kj::byte*>(name.data()), name.size()}; }

VersionedFile VersionedFromWire(wire::ListVersionsReply::Entry::Reader entry, std::string_view directory) {
  const auto xattr = entry.getXattr().asChars();
  return {FromWire(entry.getStatus(), directory), entry.getVersion().cStr(), {xattr.begin(), xattr.size()}, entry.getReadable()};
}

}  // namespace

Result<VersionedListing> RemoteFileSystem::AskVersions(const VersionQuery& query) {
  const auto fill = [&](auto request) {
    request.setPath(query.path);
    request.setXattr(query.xattr);
    request.setLimit(query.limit);
    request.setPrefix(NameAsData(query.prefix));
    request.setFirst(NameAsData(query.first));
    request.setReadOffset(query.read_offset);
    request.setReadLength(query.read_length);
  };
  const auto decode = [](auto reply) {
    VersionedListing listing{VersionedFromWire(reply.getReached(), "/"), {}, reply.getMore(), {}};
    const auto children = reply.getChildren();
    listing.children.reserve(children.size());
    for (const auto child : children) listing.children.push_back(VersionedFromWire(child, listing.reached.status.path));
    for (const auto block : reply.getLocations().getBlocks()) listing.blocks.push_back(FromWire(block));
    return listing;
  };
  return namenode().Ask(kListVersions, fill, decode);
}

Result<VersionedListing> ListVersions(FileSystem& files, const VersionQuery& query) {
  auto* const remote = dynamic_cast<RemoteFileSystem*>(&files);
  if (remote == nullptr) return Status(Code::kUnimplemented, "cannot list " + query.path + ": this file system has no versions");
  return remote->AskVersions(query);
}

}  // namespace tusk::dfs
