// What each request to the NameNode adds to the current ReadSet.
#pragma once

#include <type_traits>

#include "dfs/client/read_set.h"
#include "dfs/protocol/namenode.capnp.h"

namespace tusk::dfs {

template <class Request>
void RecordRequest(ReadSet& reads, const std::shared_ptr<WatchSession>& session, typename Request::Reader request) {
  if constexpr (std::is_same_v<Request, wire::StatRequest> || std::is_same_v<Request, wire::GetAclRequest> ||
                std::is_same_v<Request, wire::CheckAccessRequest>) {
    reads.Add(session, {.path = request.getPath()});
  } else if constexpr (std::is_same_v<Request, wire::GetXattrsRequest>) {
    reads.Add(session, {.path = request.getPath(), .xattrs = true});
  } else if constexpr (std::is_same_v<Request, wire::ListRequest>) {
    reads.Add(session, {.path = request.getPath(), .children = true});
  } else if constexpr (std::is_same_v<Request, wire::LocationsRequest>) {
    if (request.getPath().size() > 0) reads.Add(session, {.path = request.getPath()});
    for (const auto path : request.getMore()) reads.Add(session, {.path = path});
  } else {
    ReadSet::MarkIncomplete();
  }
}

// A file that is being written grows on its DataNodes, of which the NameNode hears nothing.
template <class Reply>
void RecordReply(typename Reply::Reader reply) {
  if constexpr (std::is_same_v<Reply, wire::LocationsReply>) {
    if (reply.getStatus().getUnderConstruction()) ReadSet::MarkIncomplete();
    for (const auto more : reply.getMore()) RecordReply<Reply>(more);
  } else if constexpr (std::is_same_v<Reply, wire::ListReply>) {
    for (const auto entry : reply.getEntries()) {
      if (entry.hasBlocks() && entry.getStatus().getUnderConstruction()) ReadSet::MarkIncomplete();
    }
  }
}

}  // namespace tusk::dfs
