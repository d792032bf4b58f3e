#include "tablets/store/tablet_files.h"

#include <rocksdb/env.h>

#include <thread>

#include "common/base/try.h"
#include "tablets/store/cache_only.h"
#include "tablets/store/checked_iterator.h"
#include "tablets/store/compaction_pacer.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {
namespace {

using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;

std::string BaseName(const std::string& path) { return path.substr(path.rfind('/') + 1); }
std::string InDatabase(const std::string& name) { return std::string(TabletFiles::kDatabase) + "/" + name; }

std::shared_ptr<rocksdb::FileSystem> NewMemoryFileSystem() {
  return std::unique_ptr<rocksdb::Env>(rocksdb::NewMemEnv(rocksdb::Env::Default()))->GetFileSystem();
}

IOStatus NoteRead(const Status& status) {
  if (!status.ok()) CheckedIterator::NoteFailedRead(status);
  return ToIoStatus(status);
}

class TableFileReader final : public rocksdb::FSRandomAccessFile {
 public:
  explicit TableFileReader(std::unique_ptr<dfs::InputStream> in) : in_(std::move(in)) {}

  IOStatus Read(uint64_t offset, size_t bytes, const IOOptions&, rocksdb::Slice* result, char* scratch,
                IODebugContext*) const override {
    const Result<size_t> read = CacheOnly::IsActive() ? Result<size_t>(CacheOnly::Refusal())
                                                      : in_->ReadAt(offset, std::as_writable_bytes(std::span(scratch, bytes)));
    *result = rocksdb::Slice(scratch, read.ok() ? *read : 0);
    return NoteRead(read.status());
  }

 private:
  const std::unique_ptr<dfs::InputStream> in_;
};

}  // namespace

// RocksDB closes a table file before its manifest names it, so closing is the one durable step.
class TabletFiles::Writer final : public rocksdb::FSWritableFile {
 public:
  Writer(TabletFiles& files, std::string name, std::shared_ptr<const std::string> dfs_name,
         std::unique_ptr<dfs::OutputStream> out)
      : files_(files), name_(std::move(name)), dfs_name_(std::move(dfs_name)), out_(std::move(out)) {}

  using FSWritableFile::Append;
  IOStatus Append(const rocksdb::Slice& data, const IOOptions&, IODebugContext*) override {
    const Status written = out_->Write(View(data));
    Pace();
    return written.ok() ? IOStatus::OK() : files_.NoteWrite(written);
  }
  IOStatus Close(const IOOptions&, IODebugContext*) override {
    const IOStatus closed = files_.NoteWrite(out_->Close());
    return closed.ok() ? files_.AddTableFile(name_, {dfs_name_, out_->position()}) : closed;
  }
  IOStatus Flush(const IOOptions&, IODebugContext*) override { return IOStatus::OK(); }
  IOStatus Sync(const IOOptions&, IODebugContext*) override { return IOStatus::OK(); }
  uint64_t GetFileSize(const IOOptions&, IODebugContext*) override { return out_->position(); }

 private:
  // RocksDB gives a file another priority if it is that of a flush, or if writes wait for compactions.
  void Pace() {
    constexpr uint64_t kSliceBytes = 128 << 10;
    if (GetIOPriority() != rocksdb::Env::IO_LOW || out_->position() < paced_bytes_ + kSliceBytes) return;
    paced_bytes_ = out_->position();
    std::this_thread::sleep_for(pacer_.PauseAfter(ThreadUsage::OfThisThread()));
  }

  CompactionPacer pacer_;
  uint64_t paced_bytes_ = 0;
  TabletFiles& files_;
  const std::string name_;
  const std::shared_ptr<const std::string> dfs_name_;
  const std::unique_ptr<dfs::OutputStream> out_;
};

TabletFiles::TabletFiles(std::shared_ptr<dfs::FileSystem> dfs, std::string table_directory, FileNames& names)
    : FileSystemWrapper(NewMemoryFileSystem()), dfs_(std::move(dfs)), directory_(std::move(table_directory)), names_(names) {}

Status TabletFiles::Restore(const wire::Checkpoint& checkpoint) {
  TUSK_TRY(ToStatus(target()->CreateDirIfMissing(kDatabase, {}, nullptr)));
  if (checkpoint.manifest_name().empty()) return OkStatus();
  TUSK_TRY(ToStatus(rocksdb::WriteStringToFile(target(), checkpoint.manifest(), InDatabase(checkpoint.manifest_name()))));
  TUSK_TRY(ToStatus(rocksdb::WriteStringToFile(target(), checkpoint.manifest_name() + "\n", InDatabase("CURRENT"))));
  for (const wire::Checkpoint::File& file : checkpoint.files()) {
    TUSK_TRY(ToStatus(AddTableFile(file.rocksdb_name(), {std::make_shared<const std::string>(file.dfs_name()), file.bytes()})));
  }
  return OkStatus();
}

Result<wire::Checkpoint> TabletFiles::Capture(const std::string& manifest_name, uint64_t manifest_bytes, HeldFiles* held) {
  wire::Checkpoint checkpoint;
  checkpoint.set_manifest_name(manifest_name);
  TUSK_TRY(ToStatus(rocksdb::ReadFileToString(target(), InDatabase(manifest_name), checkpoint.mutable_manifest())));
  if (checkpoint.manifest().size() < manifest_bytes) return Internal("RocksDB's manifest is shorter than RocksDB reports");
  checkpoint.mutable_manifest()->resize(manifest_bytes);
  const std::lock_guard lock(mutex_);
  for (const auto& [name, table_file] : table_files_) {
    if (name.starts_with(kStagedPrefix)) continue;
    wire::Checkpoint::File& file = *checkpoint.add_files();
    file.set_rocksdb_name(name);
    file.set_dfs_name(*table_file.dfs_name);
    file.set_bytes(table_file.bytes);
    if (held != nullptr) held->push_back(table_file.dfs_name);
  }
  return checkpoint;
}

uint64_t TabletFiles::changes() const {
  const std::lock_guard lock(mutex_);
  return changes_;
}

Status TabletFiles::write_problem() const {
  const std::lock_guard lock(mutex_);
  return write_problem_;
}

IOStatus TabletFiles::NoteWrite(const Status& status) {
  const std::lock_guard lock(mutex_);
  write_problem_ = status;
  return ToIoStatus(status);
}

IOStatus TabletFiles::AddTableFile(const std::string& name, TableFile file) {
  {
    const std::lock_guard lock(mutex_);
    table_files_[name] = std::move(file);
    ++changes_;
  }
  // An empty file in memory stands for it in listings.
  return rocksdb::WriteStringToFile(target(), "", InDatabase(name));
}

std::optional<TabletFiles::TableFile> TabletFiles::FindTableFile(const std::string& path) const {
  const std::lock_guard lock(mutex_);
  const auto file = table_files_.find(BaseName(path));
  return file == table_files_.end() ? std::nullopt : std::optional(file->second);
}

IOStatus TabletFiles::NewWritableFile(const std::string& path, const rocksdb::FileOptions& options,
                                      std::unique_ptr<rocksdb::FSWritableFile>* file, IODebugContext* debug) {
  if (!path.ends_with(".sst")) return target()->NewWritableFile(path, options, file, debug);
  const std::shared_ptr<const std::string> dfs_name = names_.Next();
  // The directory of a deleted table must not come back.
  auto out = dfs_->Create(directory_ + "/" + *dfs_name, {.create_parents = false, .bytes_follow = true, .durable = true});
  if (!out.ok()) return NoteWrite(out.status());
  *file = std::make_unique<Writer>(*this, BaseName(path), dfs_name, std::move(*out));
  return IOStatus::OK();
}

IOStatus TabletFiles::NewRandomAccessFile(const std::string& path, const rocksdb::FileOptions& options,
                                          std::unique_ptr<rocksdb::FSRandomAccessFile>* file, IODebugContext* debug) {
  const std::optional<TableFile> table_file = FindTableFile(path);
  if (!table_file) return target()->NewRandomAccessFile(path, options, file, debug);
  if (CacheOnly::IsActive()) return NoteRead(CacheOnly::Refusal());
  auto in = dfs_->Open(directory_ + "/" + *table_file->dfs_name);
  if (in.ok()) *file = std::make_unique<TableFileReader>(std::move(*in));
  return NoteRead(in.status());
}

IOStatus TabletFiles::GetFileSize(const std::string& path, const IOOptions& options, uint64_t* bytes, IODebugContext* debug) {
  const std::optional<TableFile> table_file = FindTableFile(path);
  if (!table_file) return target()->GetFileSize(path, options, bytes, debug);
  *bytes = table_file->bytes;
  return IOStatus::OK();
}

IOStatus TabletFiles::LinkFile(const std::string& path, const std::string& link, const IOOptions& options,
                               IODebugContext* debug) {
  const std::optional<TableFile> table_file = FindTableFile(path);
  return table_file ? AddTableFile(BaseName(link), *table_file) : target()->LinkFile(path, link, options, debug);
}

IOStatus TabletFiles::DeleteFile(const std::string& path, const IOOptions& options, IODebugContext* debug) {
  {
    const std::lock_guard lock(mutex_);
    changes_ += table_files_.erase(BaseName(path));
  }
  return target()->DeleteFile(path, options, debug);
}

}  // namespace tusk::tablets
