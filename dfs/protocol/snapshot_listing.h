// A snapshot diff in the form of HDFS's listing, which joins each created or deleted entry to its directory by numbers.
//
// Thread: pure function.
#pragma once

#include <map>
#include <string_view>
#include <vector>

namespace tusk::dfs {

// A change's own number is its position, from 1. Returns for each change the number of the modified entry that it belongs to.
template <class Change>
std::vector<size_t> DirectoryNumbersOf(const std::vector<Change>& changes) {
  std::map<std::string_view, size_t> modified;
  for (size_t i = 0; i < changes.size(); ++i) {
    if (changes[i].kind == Change::Kind::kModified) modified.emplace(changes[i].path, i + 1);
  }
  std::vector<size_t> numbers;
  for (const Change& change : changes) {
    const size_t slash = change.path.rfind('/');
    auto directory = modified.find(std::string_view(change.path).substr(0, slash == change.path.npos ? 0 : slash));
    // Below a directory that was renamed, any entry that is listed will do.
    if (directory == modified.end()) directory = modified.begin();
    const size_t parent = modified.empty() ? 0 : directory->second;
    numbers.push_back(change.kind == Change::Kind::kModified ? numbers.size() + 1 : parent);
  }
  return numbers;
}

}  // namespace tusk::dfs
