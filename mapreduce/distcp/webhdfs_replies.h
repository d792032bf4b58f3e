// Parses the JSON replies of a WebHDFS server ("WebHDFS REST API" in Hadoop's documentation).
//
// Names and paths in a reply are checked, so that none can lead outside the directory that was asked for.
// Errors: kCorruption. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "dfs/client/file_system.h"

namespace tusk::mr::distcp {

Result<dfs::FileStatus> ParseFileStatusReply(std::string_view json, const std::string& path);
Result<dfs::ListPage> ParseListingReply(std::string_view json, const std::string& directory);
Result<dfs::FileChecksum> ParseChecksumReply(std::string_view json);
Result<dfs::AclEntries> ParseAclReply(std::string_view json);
Result<std::vector<dfs::Xattr>> ParseXattrsReply(std::string_view json);
Result<std::vector<dfs::SnapshotChange>> ParseSnapshotDiffReply(std::string_view json);
Result<bool> ParseBooleanReply(std::string_view json);

// Returns the error that a reply with a status other than success stands for. A standby NameNode gives kNotLeader. Only a
// FileNotFoundException gives kNotFound, so the error page of a proxy is never taken for a missing file.
Status ParseErrorReply(int http_status, std::string_view body);

}  // namespace tusk::mr::distcp
