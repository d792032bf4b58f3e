#include "cluster/console/operations/znode_browser.h"

#include <algorithm>
#include <span>

#include "common/base/json_writer.h"
#include "common/http/query_parameters.h"
#include "common/http/url.h"
#include "common/text/hex.h"

namespace tusk::console {
namespace {

using coordination::AclEntry;

constexpr size_t kChildrenPerPage = 200, kShownZnodeBytes = 64 << 10, kMaxZnodeLoginBytes = 1024;

bool LetsSchemeRead(const coordination::Acl& acl, std::string_view scheme) {
  return std::ranges::any_of(acl, [scheme](const AclEntry& entry) {
    return entry.who.scheme == scheme && (entry.permissions & coordination::kRead) != 0;
  });
}

void AddStatJson(const coordination::Stat& stat, JsonWriter& json) {
  const auto hex = [](auto number) { return "0x" + text::FixedWidthHex(static_cast<uint64_t>(number), 16); };
  json.Add("created_ms", stat.ctime, "modified_ms", stat.mtime, "data_bytes", stat.data_length, "children", stat.children);
  json.Add("version", stat.version, "cversion", stat.cversion, "aversion", stat.aversion);
  json.Add("czxid", hex(stat.czxid), "mzxid", hex(stat.mzxid), "pzxid", hex(stat.pzxid));
  if (stat.ephemeral_owner != 0) json.Add("ephemeral_owner", hex(stat.ephemeral_owner));
}

void AddChildrenJson(const ZnodeQuery& query, const std::vector<std::string>& children, JsonWriter& json) {
  std::vector<std::string_view> matching;
  for (const std::string& name : children) {
    if (name.find(query.filter) != std::string::npos) matching.push_back(name);
  }
  const std::span rest(std::ranges::lower_bound(matching, std::string_view(query.start)), matching.end());
  json.Array("children", rest.first(std::min(rest.size(), kChildrenPerPage)));
  json.Add("matching_children", matching.size(), "next_start", rest.size() > kChildrenPerPage ? rest[kChildrenPerPage] : "");
}

}  // namespace

Result<ZnodeQuery> ParseZnodeQuery(const http::Request& request) {
  ZnodeQuery query{http::QueryText(request, "path"), http::QueryText(request, "filter"), http::QueryText(request, "start")};
  if (!query.path.starts_with('/')) return InvalidArgument("the path of a znode begins with a slash");
  while (query.path.size() > 1 && query.path.ends_with('/')) query.path.pop_back();
  if (const auto header = request.headers.find("x-znode-login"); header != request.headers.end()) {
    query.login = http::PercentDecode(header->second, false).value_or("");
    if (query.login.size() > kMaxZnodeLoginBytes || query.login.find(':') == std::string::npos)
      return InvalidArgument("a digest login is NAME:PASSWORD, and has at most " + std::to_string(kMaxZnodeLoginBytes) +
                             " bytes");
  }
  return query;
}

Result<std::string> ZnodeJson(const ZnodeQuery& query, const ZnodeFacts& znode) {
  if (LetsSchemeRead(znode.acl, "ip") && !LetsSchemeRead(znode.acl, "world")) {
    return Status(
        Code::kPermissionDenied,
        "the ACL of " + query.path + " admits readers by their address, and the console's is not yours; use `tusk coord`");
  }
  return JsonObject([&](JsonWriter& json) {
    json.Add("path", query.path);
    json.Object("stat", [&] { AddStatJson(znode.stat, json); });
    if (znode.data.ok()) {
      json.Add("data_hex", text::ToHex(std::string_view(*znode.data).substr(0, kShownZnodeBytes)));
    } else {
      json.Add("data_error", znode.data.status().message());
    }
    json.Array("acl", znode.acl, [&](const AclEntry& entry) {
      // The hash of a password would allow guessing it.
      const std::string id = entry.who.scheme == "digest" ? entry.who.id.substr(0, entry.who.id.find(':')) : entry.who.id;
      json.Object("scheme", entry.who.scheme, "id", id, "permissions", entry.permissions);
    });
    AddChildrenJson(query, znode.children, json);
  });
}

}  // namespace tusk::console
