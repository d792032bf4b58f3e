// The names that a copy has until it is complete. They are in the final directory, so that the copy inherits its default ACL,
// group and storage policy, and begin with a dot, so that jobs do not read them.
//
// Each begins with a hash of the final name. A later run can therefore tell what an interrupted copy of its own files has left
// from the files of another distcp that writes into the same directory.
// Thread: any.
#pragma once

#include <string>
#include <string_view>

#include "mapreduce/distcp/work.h"

namespace tusk::mr::distcp {

// Returns a new path each time, so that two attempts never write the same file.
std::string TemporaryPath(const std::string& target);

// Returns the path of a finished chunk. It is the same in a later run if the source and the copy's layout are unchanged.
std::string ChunkPath(const WorkItem& chunk, const CopyOptions& options);

// Returns how both kinds of path begin for this target.
std::string TemporaryPrefix(std::string_view target);
// Returns that beginning of a path, or nothing if the path is of neither kind.
std::string_view TemporaryPrefixIn(std::string_view path);

}  // namespace tusk::mr::distcp
