#include "cluster/console/sql/csv_spool.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/storage/temporary_files.h"
#include "sqlgateway/tools/shell/postgres_types.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::console {
namespace {

constexpr size_t kSpoolBufferBytes = 256 << 10;
constexpr char kExportAdvice[] = "; export it with COPY (...) TO 'dfs:///path'";

}  // namespace

CsvSpool::~CsvSpool() {
  if (file_ >= 0) ::close(file_);
  Resize(0);
}

bool CsvSpool::Resize(uint64_t size) {
  const std::lock_guard lock(space_->mutex);
  if (size > size_ && !space_->bytes.Admits(user_)) return false;
  size > size_ ? space_->bytes.Take(user_, size - size_) : space_->bytes.Release(user_, size_ - size);
  size_ = size;
  return true;
}

void CsvSpool::BeginResult(const PGresult* result) {
  sql::CopyFormat format{.kind = sql::CopyFormat::Kind::kCsv,
                         .header = sql::CopyFormat::Header::kPresent,
                         .delimiter = ',',
                         .null = "",
                         .escape_formulas = true};
  for (int i = 0; i < PQnfields(result); ++i)
    format.columns.push_back({.name = PQfname(result, i), .is_number = sql::shell::IsNumber(PQftype(result, i))});
  result_offset_ = size_;
  failure_ = OkStatus();
  pending_.clear();
  writer_.emplace(std::move(format)).AppendHeader(&pending_);
}

void CsvSpool::AddRow(const PGresult* result, int row) {
  if (!failure_.ok()) return;
  values_.clear();
  for (int i = 0; i < PQnfields(result); ++i) {
    const size_t begin = sql::BeginValue(&values_);
    if (PQgetisnull(result, row, i) != 0) continue;
    values_.append(PQgetvalue(result, row, i), static_cast<size_t>(PQgetlength(result, row, i)));
    sql::EndValue(begin, &values_);
  }
  writer_->AppendRow(values_, &pending_);
  if (pending_.size() >= kSpoolBufferBytes) failure_ = Flush();
  if (!failure_.ok()) DropResult();
}

Result<SpoolRange> CsvSpool::EndResult() {
  if (failure_.ok()) failure_ = Flush();
  std::string().swap(values_);
  std::string().swap(pending_);
  if (failure_.ok()) return SpoolRange{result_offset_, size_ - result_offset_};
  DropResult();
  return failure_;
}

void CsvSpool::DropResult() {
  std::string().swap(values_);
  std::string().swap(pending_);
  if (file_ < 0 || ::ftruncate(file_, static_cast<off_t>(result_offset_)) != 0) return;
  Resize(result_offset_);
}

Status CsvSpool::Flush() {
  if (size_ - result_offset_ + pending_.size() > space_->max_result_bytes)
    return ResourceExhausted("The result is larger than " + FormatBytes(space_->max_result_bytes) + " (console.max_download)" +
                             kExportAdvice + ".");
  if (file_ < 0) {
    TUSK_ASSIGN(file_, storage::OpenUnnamedFile());
  }
  uint64_t offset = size_;
  if (!Resize(size_ + pending_.size()))
    return ResourceExhausted(std::string("The results of the open sessions fill the console's space for downloads") +
                             kExportAdvice + ".");
  for (std::string_view rest = pending_; !rest.empty();) {
    const ssize_t written = ::pwrite(file_, rest.data(), rest.size(), static_cast<off_t>(offset));
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return FromErrno(errno, "The console cannot write the result to a temporary file");
    rest.remove_prefix(static_cast<size_t>(written));
    offset += static_cast<uint64_t>(written);
  }
  pending_.clear();
  return OkStatus();
}

Status CsvSpool::Read(uint64_t offset, std::span<std::byte> out) const {
  while (!out.empty()) {
    const ssize_t got = ::pread(file_, out.data(), out.size(), static_cast<off_t>(offset));
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) return IoError("the console cannot read the result from its temporary file");
    out = out.subspan(static_cast<size_t>(got));
    offset += static_cast<uint64_t>(got);
  }
  return OkStatus();
}

}  // namespace tusk::console
