#include "dfs/protocol/new_name.h"

#include <algorithm>

#include "common/base/utf8.h"

namespace tusk::dfs {
namespace {

constexpr std::string_view kInvalidPath = "Invalid path name ";
constexpr size_t kShownBytes = 200;

}  // namespace

Status CheckNewName(std::string_view path, std::string_view name) {
  const bool colon = name.find(':') != std::string_view::npos;
  if (!colon && IsUtf8(name)) return OkStatus();
  return InvalidArgument(std::string(kInvalidPath) + std::string(path.substr(0, kShownBytes)) + ": " +
                         (colon ? "names may not have a colon, as in HDFS" : "names must be UTF-8 text") +
                         ", because clients could not read it back; choose another name");
}

bool IsInvalidName(const Status& status) {
  return status.code() == Code::kInvalidArgument && status.message().find(kInvalidPath) != std::string::npos;
}

}  // namespace tusk::dfs
