#include "mapreduce/datastream/scratch_store.h"

#include <cerrno>
#include <cstdlib>
#include <filesystem>

#include "common/base/errno_code.h"
#include "common/base/try.h"

namespace tusk::stream {

Result<std::shared_ptr<ScratchStore>> ScratchStore::Open(const std::string& parent,
                                                         const storage::KeyValueStore::Options& options) {
  auto directory = storage::TemporaryDirectory::Make("stream-state-", parent);
  TUSK_TRY(directory.status().WithContext("state has no room in memory"));
  std::shared_ptr<ScratchStore> store(new ScratchStore(std::move(*directory)));
  TUSK_ASSIGN(store->entries_, storage::KeyValueStore::Open(store->directory_.path(), options));
  return store;
}

}  // namespace tusk::stream
