// Sorted keys and values in a directory of the task's local disk, which is deleted with the store.
//
// Durability: none.
// Thread: as storage::KeyValueStore.
#pragma once

#include <memory>
#include <string>

#include "common/base/result.h"
#include "common/storage/key_value_store.h"
#include "common/storage/temporary_files.h"

namespace tusk::stream {

class ScratchStore {
 public:
  static Result<std::shared_ptr<ScratchStore>> Open(const std::string& parent, const storage::KeyValueStore::Options& options);
  ScratchStore(const ScratchStore&) = delete;
  storage::KeyValueStore& entries() const { return *entries_; }

 private:
  explicit ScratchStore(storage::TemporaryDirectory directory) : directory_(std::move(directory)) {}

  const storage::TemporaryDirectory directory_;
  std::unique_ptr<storage::KeyValueStore> entries_;
};

}  // namespace tusk::stream
