#include "sqlgateway/api/table_writer.h"

#include <stdexcept>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/worker/operations/operations.h"

namespace tusk::sql {
namespace {

constexpr size_t kMostWaiting = 4;  // buffers of a megabyte

}  // namespace

TableWriter::TableWriter(TableSession& session, const dialect::Name& table, std::vector<std::string> columns, std::string id)
    : session_(session), thread_(&TableWriter::Copy, this, table, std::move(columns), std::move(id)) {}

TableWriter::~TableWriter() { End(false); }

void TableWriter::Copy(const dialect::Name& table, std::vector<std::string> columns, std::string id) {
  worker::Work work = session_.NewWork(std::move(id), [this] { return Next(); });
  const auto copied = worker::Run(
      work, dialect::Copy{.table = table, .columns = std::move(columns), .from = true, .options = {{"format", "csv"}}});
  session_.EndStatement();
  const std::lock_guard lock(mutex_);
  status_ = ToPlainStatus(copied.status());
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
  changed_.wait(lock, [this] { return stopped_ || waiting_.size() < kMostWaiting; });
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
  std::vector<tables::DataFile> files;
  for (const worker::TableChange& change : session_.transaction().tables())
    files.insert(files.end(), change.added.begin(), change.added.end());
  return files;
}

}  // namespace tusk::sql
