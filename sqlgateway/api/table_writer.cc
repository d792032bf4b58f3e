#include "sqlgateway/api/table_writer.h"

#include <stdexcept>
#include <utility>

#include "common/base/try.h"

namespace tusk::sql {
namespace {

constexpr size_t kMaxWaiting = 4;  // buffers of a megabyte

}  // namespace

TableWriter::TableWriter(warehouse::Warehouse& warehouse, const dialect::Name& table, std::vector<std::string> columns,
                         std::string id)
    : warehouse_(warehouse), thread_(&TableWriter::Copy, this, table, std::move(columns), std::move(id)) {}

TableWriter::~TableWriter() { End(false); }

void TableWriter::Copy(const dialect::Name& table, const std::vector<std::string>& columns, std::string id) {
  auto written = warehouse_.WriteCsv(table, columns, std::move(id), [this] { return Next(); });
  const std::lock_guard lock(mutex_);
  status_ = ToPlainStatus(written.status());
  if (written.ok()) files_ = std::move(written->files);
  stopped_ = true;
  changed_.notify_all();
}

std::string TableWriter::Next() {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return ended_ || !waiting_.empty(); });
  if (ended_ && !complete_) throw std::runtime_error("the task has failed before its last row");
  if (waiting_.empty()) return {};
  std::string lines = std::move(waiting_.front());
  waiting_.pop_front();
  changed_.notify_all();
  return lines;
}

Status TableWriter::Drain(std::span<const char> staged, uint64_t) {
  if (staged.empty()) return OkStatus();
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return stopped_ || waiting_.size() < kMaxWaiting; });
  if (stopped_) return status_.ok() ? Internal("the table has taken no more rows") : status_;
  waiting_.emplace_back(staged.data(), staged.size());
  changed_.notify_all();
  return OkStatus();
}

void TableWriter::End(bool complete) {
  {
    const std::lock_guard lock(mutex_);
    if (!std::exchange(ended_, true)) complete_ = complete;
    changed_.notify_all();
  }
  if (thread_.joinable()) thread_.join();
}

Result<std::vector<tables::DataFile>> TableWriter::Finish() {
  End(true);
  TUSK_TRY(status_);
  return std::move(files_);
}

}  // namespace tusk::sql
