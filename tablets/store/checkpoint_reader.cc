#include "tablets/store/checkpoint_reader.h"

#include "common/base/try.h"
#include "tablets/store/page_reader.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {

Result<std::shared_ptr<const CheckpointReader>> CheckpointReader::Open(StoreResources& resources,
                                                                       const std::string& table_directory,
                                                                       const wire::Checkpoint& checkpoint) {
  const auto files = std::make_shared<TabletFiles>(resources.dfs, table_directory, resources.file_names);
  TUSK_TRY(files->Restore(checkpoint));
  auto reader = std::make_shared<CheckpointReader>();
  reader->env_ = rocksdb::NewCompositeEnv(files);
  rocksdb::Options options = resources.options;
  options.env = reader->env_.get();
  rocksdb::DB* database = nullptr;
  TUSK_TRY(ToStatus(rocksdb::DB::OpenForReadOnly(options, TabletFiles::kDatabase, &database)));
  reader->database_.reset(database);
  return std::shared_ptr<const CheckpointReader>(std::move(reader));
}

Status CheckpointReader::Read(const Table& table, const wire::ReadRequest& request, int64_t now_us, wire::RowPage* page) const {
  return ReadPage(*database_, table, request, now_us, page);
}

}  // namespace tusk::tablets
