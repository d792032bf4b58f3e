// One request of WebHDFS, taken apart, and the operations that answer it.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "common/http/http_server.h"
#include "common/login/login.h"
#include "dfs/client/file_system.h"
#include "dfs/webhdfs/file_json.h"
#include "dfs/webhdfs/gateway.h"
#include "dfs/webhdfs/parameters.h"

namespace tusk::dfs::webhdfs {

struct Call {
  http::Exchange& exchange;
  const Gateway::Options& options;
  FileSystem& fs;
  const std::string path;
  const Parameters parameters;
  // The client is Hadoop's own, in Java: it cannot read names with a colon, and moves files to the trash itself.
  const bool hadoop;
  // Null unless the cluster has logins (common/login/logins.h) and a user has made one.
  const login::Login* login = nullptr;
};

Status AnswerJson(Call& call, std::string body);
template <class... Each>
  requires JsonContent<Each...>
Status AnswerJson(Call& call, const Each&... content) {
  return AnswerJson(call, JsonObject(content...));
}
template <JsonFill Fill>
Status AnswerJson(Call& call, std::string_view key, const Fill& fill) {
  return AnswerJson(call, NamedJson(key, fill));
}
Status AnswerNothing(Call& call);

struct NamedOperation {
  std::string_view method;
  std::string_view name;
  Status (*run)(Call& call);  // answers, or says why not; a status is sent only if the answer has not begun
};
std::span<const NamedOperation> MetadataOperations();
std::span<const NamedOperation> AttributeOperations();
std::span<const NamedOperation> SnapshotOperations();
std::span<const NamedOperation> PolicyOperations();
std::span<const NamedOperation> DataOperations();
std::span<const NamedOperation> TokenOperations();

}  // namespace tusk::dfs::webhdfs
