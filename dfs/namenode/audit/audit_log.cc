#include "dfs/namenode/audit/audit_log.h"

#include <glog/logging.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <type_traits>
#include <utility>

namespace tusk::dfs::namenode {
namespace {

constexpr std::chrono::milliseconds kGather{100};  // one wake-up and one write for what comes within it
constexpr size_t kMaxTextBytes = 32 << 10;         // of one field: paths are shorter, lists of them may not be
constexpr size_t kWriteBytes = 1 << 20;            // the file is turned over between writes

// In the buffer: this, then the bytes of the texts. Only this process reads it.
constexpr std::array kTexts = {&AuditRecord::user, &AuditRecord::ip,  &AuditRecord::via,
                               &AuditRecord::src,  &AuditRecord::dst, &AuditRecord::real_user};
struct Packed {
  AuditRecord record;
  std::array<uint32_t, kTexts.size()> bytes;
};
static_assert(std::is_trivially_copyable_v<Packed>);

void Pack(const AuditRecord& record, std::string* out) {
  Packed packed{record, {}};
  size_t total = sizeof packed;
  for (size_t i = 0; i < kTexts.size(); ++i) {
    packed.bytes[i] = static_cast<uint32_t>(std::min((record.*kTexts[i]).size(), kMaxTextBytes));
    total += packed.bytes[i];
  }
  const size_t before = out->size();
  out->resize(before + total);
  char* at = out->data() + before;
  std::memcpy(at, &packed, sizeof packed);
  at += sizeof packed;
  for (size_t i = 0; i < kTexts.size(); ++i) {
    if (packed.bytes[i] > 0) std::memcpy(at, (record.*kTexts[i]).data(), packed.bytes[i]);
    at += packed.bytes[i];
  }
}

// The record at the front of `records`, which then begins behind it.
AuditRecord Unpack(std::string_view* records) {
  Packed packed;
  std::memcpy(&packed, records->data(), sizeof packed);
  records->remove_prefix(sizeof packed);
  for (size_t i = 0; i < kTexts.size(); ++i) {
    packed.record.*kTexts[i] = records->substr(0, packed.bytes[i]);
    records->remove_prefix(packed.bytes[i]);
  }
  return packed.record;
}

}  // namespace

AuditLog::AuditLog(Options options, observe::Metrics& metrics)
    : options_(std::move(options)),
      written_(metrics.Counter("tusk_namenode_audit_records_total", "Requests written to the audit log.")),
      lost_(metrics.Counter("tusk_namenode_audit_lost_total", "Requests missing in the audit log: buffer or disk full.")) {}

Result<std::unique_ptr<AuditLog>> AuditLog::Open(Options options, observe::Metrics& metrics) {
  std::unique_ptr<AuditLog> log(new AuditLog(std::move(options), metrics));
  const Options& with = log->options_;
  if (!log->file_.Open(with.path, with.file_bytes, with.older_files)) {
    return FromErrno(errno, "cannot open the audit log " + with.path + " (dfs.audit_file)");
  }
  log->buffer_.reserve(with.buffer_bytes / 8);
  log->thread_ = std::thread([raw = log.get()] { raw->Run(); });
  return log;
}

void AuditLog::Add(const AuditRecord& record) {
  bool wake = false;
  {
    std::lock_guard lock(mutex_);
    if (buffer_.size() >= options_.buffer_bytes) {
      ++left_out_;
      return;
    }
    const bool was_half_full = buffer_.size() >= options_.buffer_bytes / 2;
    Pack(record, &buffer_);
    wake = std::exchange(idle_, false) || (!was_half_full && buffer_.size() >= options_.buffer_bytes / 2);
  }
  if (wake) wake_.notify_one();
}

void AuditLog::Run() {
  std::string records;
  std::unique_lock lock(mutex_);
  while (!stopping_ || !buffer_.empty()) {
    idle_ = true;
    wake_.wait(lock, [this] { return !buffer_.empty() || stopping_; });
    idle_ = false;
    wake_.wait_for(lock, kGather, [this] { return stopping_ || buffer_.size() >= options_.buffer_bytes / 2; });
    records.clear();
    records.swap(buffer_);
    const uint64_t left_out = std::exchange(left_out_, 0);
    lock.unlock();
    if (left_out > 0) {
      LOG(WARNING) << "the audit log misses " << left_out << " requests: they came faster than " << options_.path
                   << " could be written";
      lost_.Increment(static_cast<double>(left_out));
    }
    WriteLines(records);
    lock.lock();
  }
}

void AuditLog::WriteLines(const std::string& records) {
  std::string_view left = records;
  std::string lines;
  while (!left.empty()) {
    lines.clear();
    size_t count = 0;
    while (!left.empty() && lines.size() < kWriteBytes) {
      const AuditRecord record = Unpack(&left);
      options_.hdfs_format ? AppendHdfs(record, &lines) : AppendJson(record, &lines);
      ++count;
    }
    const bool written = file_.Write(lines);
    (written ? written_ : lost_).Increment(static_cast<double>(count));
    LOG_IF(WARNING, !written) << "cannot write " << count << " records to the audit log " << options_.path << ": "
                              << std::strerror(errno);
  }
}

void AuditLog::Stop() {
  if (!thread_.joinable()) return;
  {
    std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_one();
  thread_.join();
}

}  // namespace tusk::dfs::namenode
