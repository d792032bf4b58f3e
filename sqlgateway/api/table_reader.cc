#include "sqlgateway/api/table_reader.h"

#include "common/base/try.h"
#include "sqlgateway/api/file_rows.h"
#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql {
namespace {

constexpr uint64_t kMaxPlanBytes = 1ull << 30;

}  // namespace

TableReader::TableReader(dfs::FileSystem& fs, const mr::InputSplit& split, mr::TaskProgress& progress)
    : fs_(fs), split_(split), progress_(progress) {}
TableReader::~TableReader() = default;

std::string TableReader::ColumnName(size_t column) const { return rows_->ColumnName(column); }

Status TableReader::Begin() {
  TUSK_ASSIGN(const std::string bytes, dfs::ReadWholeFile(fs_, split_.path, kMaxPlanBytes));
  TUSK_ASSIGN(jobs::BatchPlan plan, jobs::DecodePlan(bytes));
  if (split_.offset >= plan.fragments.size() || !plan.tables.contains(split_.offset))
    return Corruption(split_.path + " has no share " + std::to_string(split_.offset) + " of a table; submit the job again");
  // The file system belongs to the task, which outlives this.
  TUSK_ASSIGN(rows_, FileRows::Make(std::shared_ptr<dfs::FileSystem>(std::shared_ptr<void>(), &fs_)));
  return rows_->Begin(std::move(plan.tables.at(split_.offset)), plan.fragments[split_.offset].sql);
}

Result<bool> TableReader::Advance() {
  if (!rows_) TUSK_TRY(Begin());
  if (rows_->ends_chunk()) {
    if (progress_.killed()) return Cancelled("the attempt was told to stop");
    if (const auto done = rows_->Progress()) progress_.Set(*done);
  }
  TUSK_ASSIGN(const bool more, rows_->Next());
  if (!more) return false;
  row_ = rows_->Row();
  ++records_;
  bytes_ += row_.size();
  return true;
}

bool TableReader::Next() {
  if (!status_.ok()) return false;
  const auto more = Advance();
  if (!more.ok()) status_ = ToPlainStatus(more.status());
  return more.ok() && *more;
}

}  // namespace tusk::sql
