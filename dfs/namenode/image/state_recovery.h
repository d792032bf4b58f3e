// Where the applied state comes from at a start: the key-value store if it is whole and the log goes on from it; else the newest
// image that can be read; else nothing, when the log begins at entry 1. The log's tail is applied afterwards by the group.
//
// Errors: kCorruption when no way is left, or when acknowledged entries are missing from the log; it says what is damaged
// and what to do. Nothing is thrown away before its replacement is whole.
// Thread: one, before anything else runs.
#pragma once

#include <functional>
#include <memory>

#include "common/base/result.h"
#include "coordination/log/log.h"
#include "dfs/namenode/image/image_folder.h"
#include "dfs/namenode/namespace/namespace.h"

namespace tusk::dfs::namenode {

// The key-value store's place (storage_folder.h), or a test's.
struct StatePlace {
  std::string name;  // for messages
  bool trusted = false;
  std::function<Result<std::unique_ptr<storage::KeyValueStore>>()> open;
  std::function<Status()> clear;  // not trusted any more, and empty
  std::function<Status()> trust;  // what is there is whole from now on
};

// `installing` is the index of the leader's image if a crash has interrupted its installation; the log may then end before it.
Result<std::unique_ptr<Namespace>> RecoverState(const StatePlace& place, const ImageFolder& images, uint64_t cluster_id,
                                                const coordination::Log& log, const Namespace::Options& options,
                                                coordination::LogIndex installing = 0);

// Moves the verified image at `path` into the folder, and replaces the applied state, which is closed, with its contents. After a
// crash, RecoverState returns either the old state, rebuilt, or the new one.
Result<std::unique_ptr<Namespace>> InstallImage(const StatePlace& place, ImageFolder& images, const std::string& path,
                                                uint64_t cluster_id, const Namespace::Options& options);

}  // namespace tusk::dfs::namenode
