#include "sqlgateway/execution/engine/scans/dfs_files.h"

#include <algorithm>
#include <atomic>
#include <cstring>
#include <optional>
#include <span>
#include <utility>

#include <duckdb/common/exception.hpp>
#include <duckdb/common/types/timestamp.hpp>
#include "dfs/client/uri.h"
#include "dfs/protocol/glob.h"
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/scans/held_file.h"
#include "sqlgateway/storage/files/file_listing.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::engine {
namespace {

using duckdb::FileHandle;
using duckdb::FileOpener;
using duckdb::FileOpenFlags;
using duckdb::idx_t;
using duckdb::OpenFileInfo;
using duckdb::optional_ptr;
using duckdb::string;

// The authority is checked when the file system for a URL is chosen.
string PathOf(const string& url) { return string(dfs::SplitUri(url).path); }

void Check(const Status& status) {
  if (!status.ok()) Raise(status);
}
template <class T>
T Take(Result<T> result) {
  Check(result.status());
  return std::move(result).value();
}

class DfsHandle final : public FileHandle {
 public:
  DfsHandle(duckdb::FileSystem& fs, string name, FileOpenFlags how) : FileHandle(fs, std::move(name), how) {}
  ~DfsHandle() override = default;  // output that was not closed is abandoned, and with it its name
  void Close() override {
    in.reset();
    if (auto bytes = std::exchange(held, std::nullopt)) HeldFile::Put(path, std::move(*bytes));
    if (auto file = std::exchange(out, nullptr)) Check(file->Close());
  }
  const dfs::FileStatus& status() const {
    if (!in && !out) throw duckdb::IOException("%s is not open in the DFS", path);
    return in ? in->file() : out->file();
  }
  uint64_t written() const { return held ? held->size() : out->position(); }
  bool CanSeek() override { return true; }

  std::unique_ptr<dfs::InputStream> in;
  std::unique_ptr<dfs::OutputStream> out;
  // The bytes of a HeldFile, for as long as it has no stream.
  std::optional<std::string> held;
  std::atomic<uint64_t> position{0};
};

class DfsFiles final : public duckdb::FileSystem {
 public:
  explicit DfsFiles(std::shared_ptr<const FileSource> source) : source_(std::move(source)) {}

  string GetName() const override { return "TuskFileSystem"; }
  bool CanHandleFile(const string& path) override { return path.starts_with(kDfsScheme) && path != kStream; }
  bool CanSeek() override { return true; }
  // DuckDB copies the writes to any other file into buffers of 8 MiB, which a stream that fills its own packets does not need.
  bool OnDiskFile(FileHandle& handle) override { return handle.GetFlags().OpenForWriting(); }
  string PathSeparator(const string&) override { return "/"; }
  bool IsPathAbsolute(const string&) override { return true; }

  duckdb::unique_ptr<FileHandle> OpenFile(const string& path, FileOpenFlags flags, optional_ptr<FileOpener> opener) override {
    return OpenFileExtended(OpenFileInfo(path), flags, opener);
  }
  bool SupportsOpenFileExtended() const override { return true; }
  duckdb::unique_ptr<FileHandle> OpenFileExtended(const OpenFileInfo& info, FileOpenFlags flags,
                                                  optional_ptr<FileOpener>) override {
    const string& path = info.path;
    auto handle = duckdb::make_uniq<DfsHandle>(*this, path, flags);
    if (flags.OpenForWriting() && HeldFile::IsHeld(path)) {
      handle->held.emplace();
    } else if (flags.OpenForWriting()) {
      auto out = CreateStream(path, flags);
      if (!out.ok() && out.status().code() == Code::kAlreadyExists && flags.ReturnNullIfExists()) return nullptr;
      handle->out = Take(std::move(out));
    } else {
      Check(source_->CheckSymlinks(path));
      auto opened = files(path)->Open(PathOf(path));
      if (!opened.ok() && opened.status().code() == Code::kNotFound && flags.ReturnNullIfNotExists()) return nullptr;
      handle->in = Take(std::move(opened));
    }
    return handle;
  }

  void Read(FileHandle& handle, void* buffer, int64_t count, idx_t location) override {
    const size_t got = Take(
        handle.Cast<DfsHandle>().in->ReadAt(location, std::span(static_cast<std::byte*>(buffer), static_cast<size_t>(count))));
    if (got != static_cast<size_t>(count))
      throw duckdb::IOException("%s ends at byte %llu, before what was to be read", handle.path, location + got);
  }
  int64_t Read(FileHandle& handle, void* buffer, int64_t count) override {
    auto& file = handle.Cast<DfsHandle>();
    const size_t got =
        Take(file.in->ReadAt(file.position, std::span(static_cast<std::byte*>(buffer), static_cast<size_t>(count))));
    file.position += got;
    return static_cast<int64_t>(got);
  }
  int64_t Write(FileHandle& handle, void* buffer, int64_t count) override {
    auto& file = handle.Cast<DfsHandle>();
    const std::string_view bytes(static_cast<const char*>(buffer), static_cast<size_t>(count));
    if (file.held && file.held->size() + bytes.size() > HeldFile::kMaxBytes) {
      file.out = Take(CreateStream(file.path, file.GetFlags()));
      const std::string earlier = std::move(*file.held);
      file.held.reset();
      Check(file.out->Write(earlier));
    }
    if (file.held) {
      file.held->append(bytes);
    } else {
      Check(file.out->Write(bytes));
    }
    return count;
  }
  void Write(FileHandle& handle, void* buffer, int64_t count, idx_t location) override {
    if (location != handle.Cast<DfsHandle>().written())
      throw duckdb::IOException("%s: files of the DFS are written in order", handle.path);
    Write(handle, buffer, count);
  }
  int64_t GetFileSize(FileHandle& handle) override {
    auto& file = handle.Cast<DfsHandle>();
    return static_cast<int64_t>(file.in ? file.in->length() : file.written());
  }
  duckdb::timestamp_t GetLastModifiedTime(FileHandle& handle) override {
    return duckdb::Timestamp::FromEpochMs(handle.Cast<DfsHandle>().status().modified_ms);
  }
  // DuckDB keeps contents of files and compares this.
  string GetVersionTag(FileHandle& handle) override {
    const auto& status = handle.Cast<DfsHandle>().status();
    return std::to_string(status.inode.value()) + "-" + std::to_string(GetFileSize(handle)) + "-" +
           std::to_string(status.modified_ms);
  }
  duckdb::FileType GetFileType(FileHandle&) override { return duckdb::FileType::FILE_TYPE_REGULAR; }
  void Seek(FileHandle& handle, idx_t location) override { handle.Cast<DfsHandle>().position = location; }
  void Reset(FileHandle& handle) override { Seek(handle, 0); }
  idx_t SeekPosition(FileHandle& handle) override {
    auto& file = handle.Cast<DfsHandle>();
    return file.in ? file.position.load() : file.written();
  }
  void FileSync(FileHandle&) override {}  // Close is durable

  bool FileExists(const string& path, optional_ptr<FileOpener>) override {
    if (HeldFile::IsHeld(path)) return false;
    const auto status = files(path)->Stat(PathOf(path));
    if (IsReadFailure(status.status())) Raise(status.status());
    return status.ok() && !status->is_directory;
  }
  bool DirectoryExists(const string& path, optional_ptr<FileOpener>) override {
    if (HeldFile::IsHeld(path)) return false;
    const auto status = files(path)->Stat(PathOf(path));
    if (IsReadFailure(status.status())) Raise(status.status());
    return status.ok() && status->is_directory;
  }
  void CreateDirectory(const string& path, optional_ptr<FileOpener>) override {
    const bool in_table = path.starts_with(kInTable),
               is_partition = path.find('=', path.rfind('/', path.size() - 2)) != path.npos;
    if (in_table && !is_partition) Check(NotFound(PathOf(path) + " is no table any more"));
    const Status made = files(path)->Mkdirs(PathOf(path), !in_table);
    if (!in_table || made.code() != Code::kAlreadyExists) Check(made);  // another writer may have been first
  }
  void RemoveDirectory(const string& path, optional_ptr<FileOpener>) override {
    Check(files(path)->Delete(PathOf(path), true, dfs::Trash::kSkip).status());
  }
  void RemoveFile(const string& path, optional_ptr<FileOpener>) override {
    Check(files(path)->Delete(PathOf(path), false, dfs::Trash::kSkip).status());
  }
  bool TryRemoveFile(const string& path, optional_ptr<FileOpener>) override {
    return Take(files(path)->Delete(PathOf(path), false, dfs::Trash::kSkip)).existed;
  }
  void MoveFile(const string& from, const string& to, optional_ptr<FileOpener>) override {
    Check(files(from)->Rename(PathOf(from), PathOf(to), dfs::Existing::kReplace));
  }
  bool ListFiles(const string& directory, const std::function<void(const string&, bool)>& each, FileOpener*) override {
    const auto entries = files(directory)->List(PathOf(directory));
    if (entries.status().code() == Code::kNotFound) return false;
    Check(entries.status());
    for (const auto& entry : *entries) each(NameOf(entry), entry.is_directory);
    return true;
  }
  duckdb::vector<OpenFileInfo> Glob(const string& pattern, FileOpener*) override {
    const string path = PathOf(pattern), host = pattern.substr(0, pattern.size() - path.size());
    // The paths of single files also arrive here, and the name of a table or schema in them may have wildcards.
    if (HasGlob(path)) {
      const auto literal = files(pattern)->Stat(path);
      if (literal.ok() && !literal->is_directory) return {Describe(host, *literal)};
      if (IsReadFailure(literal.status())) Check(literal.status());
    }
    const auto alternatives = sql::files::ExpandLocation(*files(pattern), path);
    Check(alternatives.status());
    duckdb::vector<OpenFileInfo> found;
    for (const string& alternative : *alternatives) {
      for (OpenFileInfo& file : GlobAlternative(host + alternative)) found.push_back(std::move(file));
    }
    std::sort(found.begin(), found.end());
    const auto is_same = [](const OpenFileInfo& a, const OpenFileInfo& b) { return a.path == b.path; };
    found.erase(std::unique(found.begin(), found.end(), is_same), found.end());
    return found;
  }
  duckdb::vector<OpenFileInfo> GlobAlternative(const string& pattern) {
    duckdb::vector<OpenFileInfo> found;
    const string path = PathOf(pattern), host = pattern.substr(0, pattern.size() - path.size());
    if (!HasGlob(path)) {
      // A folder stands for what lies in it, as everywhere in Hadoop's world, or in its partitions.
      const auto status = files(pattern)->Stat(path);
      if (status.ok() && status->is_directory) {
        const string folder = pattern + (pattern.ends_with('/') ? "" : "/");
        found = GlobAlternative(folder + "*");
        return found.empty() ? GlobAlternative(folder + "*=*/**") : found;
      }
      if (status.ok()) found.push_back(Describe(host, *status));
      if (!status.ok() && status.status().code() != Code::kNotFound) Check(status.status());
      return found;
    }
    Walk({host, files(pattern)}, "", duckdb::StringUtil::Split(path, '/'), 0, &found);
    return found;
  }

 private:
  std::shared_ptr<dfs::FileSystem> files(const string& url) const {
    if (NamesHost(url)) Check(dfs::PathInCluster(dfs::ClusterNamesOf(*source_->files), url).status());
    return source_->FilesFor(url);
  }
  // The engine also uses the authority for marks of its own.
  bool NamesHost(const string& url) const {
    const std::string_view authority = dfs::SplitUri(url).authority;
    if (authority.empty() || authority == kInTable.substr(kDfsScheme.size())) return false;
    const std::lock_guard lock(source_->mutex);
    return !source_->loans.contains(authority);
  }
  // Half a file is never seen, and is deleted when its writer is gone.
  Result<std::unique_ptr<dfs::OutputStream>> CreateStream(const string& url, FileOpenFlags flags) const {
    const string name = PathOf(url);
    return files(url)->Create(name + "._COPYING_", {.overwrite = flags.OverwriteExistingFile(),
                                                    .create_parents = !url.starts_with(kInTable),
                                                    .bytes_follow = true,
                                                    .becomes = name});
  }
  static string NameOf(const dfs::FileStatus& status) { return status.path.substr(status.path.rfind('/') + 1); }

  // What the listing knows saves a question for each file.
  static OpenFileInfo Describe(const string& host, const dfs::FileStatus& status) {
    OpenFileInfo info(host + status.path);
    info.extended_info = duckdb::make_shared_ptr<duckdb::ExtendedOpenFileInfo>();
    if (!status.under_construction) info.extended_info->options["file_size"] = duckdb::Value::UBIGINT(status.length);
    info.extended_info->options["last_modified"] = duckdb::Value::TIMESTAMP(duckdb::Timestamp::FromEpochMs(status.modified_ms));
    return info;
  }
  // One level of folders at a time; ** is any number of them. Names that begin with _ or . are no data.
  struct Place {
    string host;  // before the path
    std::shared_ptr<dfs::FileSystem> files;
  };
  void Walk(const Place& place, const string& base, const duckdb::vector<string>& parts, size_t index,
            duckdb::vector<OpenFileInfo>* found) const {
    while (index < parts.size() && parts[index].empty()) ++index;
    if (index == parts.size()) return;
    const string& part = parts[index];
    const bool last = index + 1 == parts.size();
    if (!HasGlob(part) && !last) return Walk(place, base + "/" + part, parts, index + 1, found);
    const auto entries = place.files->List(base.empty() ? "/" : base);
    if (!entries.ok() && entries.status().code() == Code::kNotFound) return;
    Check(entries.status());
    if (part == "**" && !last) Walk(place, base, parts, index + 1, found);
    for (const dfs::FileStatus& entry : *entries) {
      const string name = NameOf(entry);
      if (name.starts_with('_') || name.starts_with('.')) continue;
      if (part == "**") {
        if (entry.is_directory) Walk(place, entry.path, parts, index, found);
        if (last && !entry.is_directory) found->push_back(Describe(place.host, entry));
      } else if (HasGlob(part) ? dfs::GlobMatches(part, name) : part == name) {
        if (last && !entry.is_directory) found->push_back(Describe(place.host, entry));
        if (!last && entry.is_directory) Walk(place, entry.path, parts, index + 1, found);
      }
    }
  }

  const std::shared_ptr<const FileSource> source_;
};

}  // namespace

std::shared_ptr<dfs::FileSystem> FileSource::FilesFor(std::string_view url) const {
  if (!url.starts_with(kDfsScheme)) return files;
  const std::string_view rest = url.substr(kDfsScheme.size()), name = rest.substr(0, std::min(rest.find('/'), rest.size()));
  if (name.empty()) return files;
  const std::lock_guard lock(mutex);
  const auto loan = loans.find(name);
  if (loan == loans.end()) return files;
  const std::string& folder = loan->second.folder;
  const std::string_view path = rest.substr(name.size());
  const bool below =
      path.starts_with(folder) && (path.size() == folder.size() || path[folder.size()] == '/' || folder.ends_with('/'));
  return below && path.find("/..") == path.npos ? loan->second.files : files;
}

Status FileSource::CheckSymlinks(const std::string& url) const {
  const size_t slash = url.find('/', std::min(kDfsScheme.size(), url.size()));
  DelegatedAccess loan;
  {
    const std::lock_guard lock(mutex);
    const auto found =
        slash == url.npos ? loans.end() : loans.find(std::string_view(url).substr(kDfsScheme.size(), slash - kDfsScheme.size()));
    if (found == loans.end()) return OkStatus();
    loan = found->second;
  }
  const std::string path = url.substr(slash);
  for (size_t end = loan.folder.size(); end != path.npos && end < path.size();) {
    end = path.find('/', end + 1);
    const auto status = loan.files->StatLink(path.substr(0, end));
    if (!status.ok()) return status.status();
    if (!status->symlink.empty())
      return Status(Code::kPermissionDenied,
                    "cannot read " + path + " with the rights of its owner: " + path.substr(0, end) + " is a symlink");
  }
  return OkStatus();
}

std::string AllowDfsOnly() {
  return "SET allowed_directories = ['" + string(kDfsScheme) + "']; SET enable_external_access = false";
}

duckdb::unique_ptr<duckdb::FileSystem> MakeDfsFiles(std::shared_ptr<const FileSource> source) {
  return duckdb::make_uniq<DfsFiles>(std::move(source));
}

}  // namespace tusk::sql::engine
