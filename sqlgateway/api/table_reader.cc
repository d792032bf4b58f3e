#include "sqlgateway/api/table_reader.h"

#include "common/base/try.h"
#include "sqlgateway/jobs/batch_plan.h"
#include "sqlgateway/worker/table_session.h"

namespace tusk::sql {
namespace {

constexpr uint64_t kMostPlanBytes = 1ull << 30;

}  // namespace

struct TableReader::Share {
  engine::TableData table;
  std::unique_ptr<engine::Engine> engine;
  std::unique_ptr<engine::Rows> rows;
  size_t in_chunk = 0, at = 0;
  std::string row;
};

TableReader::TableReader(dfs::FileSystem& fs, const mr::InputSplit& split, mr::TaskProgress& progress)
    : fs_(fs), split_(split), progress_(progress) {}
TableReader::~TableReader() = default;

std::string_view TableReader::row() const { return share_->row; }
std::string TableReader::ColumnName(size_t column) const {
  return column < share_->rows->columns().size() ? share_->rows->columns()[column].name : "";
}

Status TableReader::Begin() {
  TUSK_ASSIGN(const std::string bytes, dfs::ReadWholeFile(fs_, split_.path, kMostPlanBytes));
  TUSK_ASSIGN(jobs::BatchPlan plan, jobs::DecodePlan(bytes));
  if (split_.offset >= plan.fragments.size() || !plan.tables.contains(split_.offset))
    return Corruption(split_.path + " has no share " + std::to_string(split_.offset) + " of a table; submit the job again");
  share_ = std::make_unique<Share>();
  share_->table = std::move(plan.tables.at(split_.offset));
  TUSK_ASSIGN(share_->engine, worker::Answer(engine::Engine::Open({.memory_bytes = 512ull << 20, .threads = 1})));
  // The file system belongs to the task, which outlives this.
  share_->engine->UseFiles(std::shared_ptr<dfs::FileSystem>(std::shared_ptr<void>(), &fs_));
  share_->engine->UseTables([this](const std::string&, const std::string&) -> engine::Found { return share_->table; });
  TUSK_ASSIGN(share_->rows, worker::Answer(share_->engine->Run(plan.fragments[split_.offset].sql)));
  share_->rows->SetFormats(std::vector<int16_t>(share_->rows->columns().size(), 1));
  return OkStatus();
}

Result<bool> TableReader::Advance() {
  if (!share_) TUSK_TRY(Begin());
  while (share_->at == share_->in_chunk) {
    if (progress_.killed()) return Cancelled("the attempt was told to stop");
    if (const auto done = share_->engine->Progress()) progress_.Set(*done);
    TUSK_ASSIGN(share_->in_chunk, worker::Answer(share_->rows->Next()));
    share_->at = 0;
    if (share_->in_chunk == 0) return false;
  }
  share_->row.clear();
  share_->rows->AppendRow(share_->at++, &share_->row);
  ++records_;
  bytes_ += share_->row.size();
  return true;
}

bool TableReader::Next() {
  if (!status_.ok()) return false;
  const auto more = Advance();
  if (!more.ok()) status_ = AsSentence(more.status());
  return more.ok() && *more;
}

}  // namespace tusk::sql
