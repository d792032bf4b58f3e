// Lists trees page by page, many directories at a time, or a bucket's whole tree at once.
//
// A directory whose listing fails on any page counts as unknown, never as shorter: it gives a Failure and no entries.
// Thread: any; calls block.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "mapreduce/distcp/store.h"
#include "mapreduce/distcp/tree.h"

namespace tusk::mr::distcp {

// Returns the matches in the order of their paths. kNotFound: there is none.
Result<std::vector<FileStatus>> ExpandSourceGlob(Store& store, const std::string& pattern);

Result<std::vector<FileStatus>> ListAllPages(Store& store, const std::string& directory,
                                             const std::function<void(size_t)>& progress = nullptr);

struct ListingOptions {
  size_t threads = 1;
  // Says whether to list the directory with this key. Without it, all are listed.
  std::function<bool(const std::string&)> descends = nullptr;
  // Is told of each page's number of entries, on any thread.
  std::function<void(size_t)> progress = nullptr;
  // Listing a whole tree also lists what `descends` leaves out. After this many requests, it is given up for single directories.
  size_t max_tree_requests = SIZE_MAX;
};

struct Listing {
  Tree tree;
  std::vector<Failure> failures;
};

// Returns the roots and all that is below them. Symlinks are not followed.
// kInvalidArgument: two entries have one key. Directories may share the key "", as their contents are merged.
Result<Listing> ListTrees(Store& store, std::vector<std::pair<std::string, FileStatus>> roots, const ListingOptions& options);

}  // namespace tusk::mr::distcp
