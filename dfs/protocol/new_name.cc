#include "dfs/protocol/new_name.h"

#include <algorithm>

#include "common/base/utf8.h"

namespace tusk::dfs {
namespace {

constexpr size_t kShownBytes = 200;

}  // namespace

Status CheckNewName(std::string_view path, std::string_view name) {
  const bool colon = name.find(':') != std::string_view::npos;
  if (!colon && IsUtf8(name)) return OkStatus();
  return Status(Code::kInvalidArgument, Reason::kInvalidName,
                "Invalid path name " + std::string(path.substr(0, kShownBytes)) + ": " +
                    (colon ? "names may not have a colon, as in HDFS" : "names must be UTF-8 text") +
                    ", because clients could not read it back; choose another name");
}

bool IsInvalidName(const Status& status) { return status.reason() == Reason::kInvalidName; }

}  // namespace tusk::dfs
