// One znode with a page of its children: what a request asks for, what may be shown, and the JSON.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "common/http/http_server.h"
#include "coordination/client/client.h"

namespace tusk::console {

struct ZnodeQuery {
  std::string path;
  // The page has the children from the name `start` on whose names contain `filter`.
  std::string filter = {}, start = {};
  // This is NAME:PASSWORD of the scheme digest, or empty.
  std::string login = {};
};

struct ZnodeFacts {
  coordination::Stat stat = {};
  // ZooKeeper's protocol does not carry the largest values.
  Result<std::string> data = std::string();
  // The names are sorted.
  std::vector<std::string> children = {};
  coordination::Acl acl = {};
};

// Errors: kInvalidArgument.
Result<ZnodeQuery> ParseZnodeQuery(const http::Request& request);

// Errors: kPermissionDenied if the server may have admitted the console for its address, which is not the user's.
Result<std::string> ZnodeJson(const ZnodeQuery& query, const ZnodeFacts& znode);

}  // namespace tusk::console
