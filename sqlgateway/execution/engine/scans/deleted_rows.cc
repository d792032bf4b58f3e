#include "sqlgateway/execution/engine/scans/deleted_rows.h"

#include <algorithm>
#include <utility>

#include <duckdb/common/file_system.hpp>
#include <duckdb/common/types/selection_vector.hpp>
#include "common/base/try.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/storage/tables/deletion_vector.h"
#include "sqlgateway/storage/tables/path_text.h"

namespace tusk::sql::engine {
namespace {

class DeletedRows final : public duckdb::DeleteFilter {
 public:
  explicit DeletedRows(tables::RowRanges ranges) : ranges_(std::move(ranges)) {}

  duckdb::idx_t Filter(duckdb::row_t first, duckdb::idx_t count, duckdb::SelectionVector& stay) override {
    stay.Initialize(STANDARD_VECTOR_SIZE);
    const auto begin = static_cast<uint64_t>(first);
    const uint64_t end = begin + count;
    duckdb::sel_t* next = stay.data();
    auto range = std::ranges::upper_bound(ranges_, begin, {}, &tables::RowRange::end);
    // Each turn keeps the rows up to the next deleted range.
    for (uint64_t row = begin; row < end; row = range++->end) {
      const uint64_t kept_until = range == ranges_.end() ? end : std::min(range->begin, end);
      for (; row < kept_until; ++row) *next++ = static_cast<duckdb::sel_t>(row - begin);
      if (range == ranges_.end()) break;
    }
    return static_cast<duckdb::idx_t>(next - stay.data());
  }

 private:
  const tables::RowRanges ranges_;
};

}  // namespace

duckdb::unique_ptr<duckdb::DeleteFilter> ReadDeletionFilter(duckdb::ClientContext& context, const std::string& source,
                                                            const std::string& folder, const tables::DataFile& file) {
  if (file.deletion_vector.empty()) return nullptr;
  const auto read = [&](const std::string& path, uint64_t offset, uint64_t size) -> Result<std::string> {
    const auto handle = duckdb::FileSystem::GetFileSystem(context).OpenFile(source + tables::AbsolutePath(folder, path),
                                                                            duckdb::FileFlags::FILE_FLAGS_READ);
    const auto length = static_cast<uint64_t>(handle->GetFileSize());
    std::string bytes(offset > length ? 0 : std::min(size, length - offset), '\0');
    handle->Read(bytes.data(), bytes.size(), offset);
    return bytes;
  };
  auto rows = [&]() -> Result<tables::RowRanges> {
    TUSK_ASSIGN(const tables::DeletionVector vector, tables::ParseDeletionVector(file.deletion_vector));
    return tables::ReadDeletedRows(vector, read);
  }();
  if (!rows.ok()) Raise(rows.status().WithContext("cannot read which rows of " + file.path + " in " + folder + " are deleted"));
  return duckdb::make_uniq<DeletedRows>(std::move(*rows));
}

}  // namespace tusk::sql::engine
