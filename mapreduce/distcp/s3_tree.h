// The keys of a bucket as files and directories. A directory is a prefix that ends in a slash, and an empty object of that name
// keeps it when it has no files, as with Hadoop's s3a.
//
// Errors: kInvalidArgument for a directory with a key that cannot be a path. Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "common/s3/replies.h"
#include "mapreduce/distcp/store.h"

namespace tusk::mr::distcp {

std::string PrefixOfPath(const std::string& path);
FileStatus StatusOfObject(const std::string& path, const s3::Object& object, bool is_directory);

// Takes a listing up to the next slash, and returns the children in the order of their names.
Result<std::vector<FileStatus>> ChildrenOfPrefix(const std::string& directory, const s3::Listing& listing);
// Takes all objects below the directory, in any order.
ChildrenByDirectory DirectoriesOfObjects(const std::string& directory, std::vector<s3::Object> objects);

}  // namespace tusk::mr::distcp
