#include "dfs/datanode/open_folders.h"

#include <glog/logging.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "common/base/try.h"
#include "common/storage/private_files.h"
#include "common/text/ascii.h"
#include "dfs/protocol/settings.h"

namespace tusk::dfs::datanode {

namespace {

// "[SSD]/fast/tusk": HDFS's way to write it.
Result<FolderSetting> ParseFolder(std::string text) {
  FolderSetting folder;
  if (text.starts_with('[')) {
    const size_t end = text.find(']');
    const std::string name = text.substr(1, end == std::string::npos ? end : end - 1);
    const auto storage = end == std::string::npos ? std::nullopt : ParseStorageType(name);
    if (!storage) {
      return InvalidArgument("dfs.datanode_dir has a folder " + text +
                             ", whose type is none of [DISK], [SSD], [ARCHIVE] and "
                             "[RAM_DISK]; write for example [SSD]/fast/tusk");
    }
    folder.storage = *storage;
    text.erase(0, end + 1);
  }
  while (text.size() > 1 && text.back() == '/') text.pop_back();
  folder.directory = std::move(text);
  return folder;
}

constexpr uint64_t kMaxDirectoryListBytes = 1 << 20;

std::string ListedPathOf(const std::string& directory) { return std::filesystem::absolute(directory).lexically_normal(); }

// The directories that the node had at its last start, as far as those it has now remember them. If no list can be read
// because of a disk's error, any of them may have been in use.
std::set<std::string> ReadFormerDirectories(storage::Disk& disk, const std::vector<FolderSetting>& settings) {
  std::set<std::string> former;
  bool has_failed = false;
  for (const FolderSetting& setting : settings) {
    const auto text = storage::ReadFile(disk, Layout(setting.directory).Directories(), kMaxDirectoryListBytes);
    has_failed = has_failed || text.status().code() == Code::kIoError;
    if (!text.ok()) continue;
    std::istringstream lines(*text);
    for (std::string line; std::getline(lines, line);) former.insert(line);
  }
  if (!former.empty() || !has_failed) return former;
  for (const FolderSetting& setting : settings) former.insert(ListedPathOf(setting.directory));
  return former;
}

Status AskForWritableDirectory(const Status& failure) {
  if (failure.ok()) return failure;
  return Status(failure.code(), failure.message() +
                                    "; make the directory writable for the DataNode's user (check its owner, its mode, and "
                                    "whether the disk is full or mounted read-only)");
}

Result<FolderLock> CreateAndLock(const std::string& directory) {
  // The DataNode's group may reach the socket for short-circuit reads.
  const storage::OwnEntries entries{.closed = {"directories", "epoch", "finalized", "generation", "identity", "journal", "lock",
                                               "new-disk", "packed", "probe", "rbw", "recycled", "repaired", "scrub"},
                                    .for_group = {"local.sock"}};
  TUSK_TRY(AskForWritableDirectory(storage::MakePrivateDirectory(directory, entries)));
  auto lock = FolderLock::Take(directory);
  if (lock.ok() || lock.status().code() == Code::kAlreadyExists) return lock;
  return AskForWritableDirectory(lock.status());
}

}  // namespace

Result<std::vector<FolderSetting>> ParseFolderList(const std::string& text) {
  std::vector<FolderSetting> folders;
  for (size_t at = 0; at <= text.size();) {
    const size_t end = std::min(text.find(',', at), text.size());
    std::string word(text::Trim(std::string_view(text).substr(at, end - at)));
    at = end + 1;
    if (word.empty()) continue;
    TUSK_ASSIGN(FolderSetting folder, ParseFolder(std::move(word)));
    const bool twice = std::any_of(folders.begin(), folders.end(),
                                   [&](const FolderSetting& other) { return other.directory == folder.directory; });
    if (twice) return InvalidArgument("dfs.datanode_dir names the folder " + folder.directory + " twice");
    if (folder.directory.empty()) return InvalidArgument("dfs.datanode_dir names a type of storage without a folder behind it");
    folders.push_back(std::move(folder));
  }
  if (folders.empty()) {
    return InvalidArgument("no folder for blocks: set dfs.datanode_dir, for example with --set dfs.datanode_dir=/data/tusk");
  }
  return folders;
}

Result<std::unique_ptr<DataFolders>> OpenFolders(const config::Config& config, DataFolders::Hooks hooks) {
  TUSK_ASSIGN(const auto settings, ParseFolderList(config.Get(kDataNodeDir)));
  DataFolders::Options options;
  options.reserved_bytes = config.Get(kReservedSpace);
  options.packed_bytes = config.Get(kPackedBlockBytes);
  options.recycled_bytes = config.Get(kRecycledBytes);
  const int64_t tolerated = config.Get(kFailedFoldersTolerated);
  options.failed_tolerated = tolerated < 0 ? SIZE_MAX : static_cast<size_t>(tolerated);
  options.hooks = std::move(hooks);
  storage::Disk& disk = storage::Disk::Posix();
  const std::set<std::string> former = ReadFormerDirectories(disk, settings);
  for (const FolderSetting& setting : settings) {
    const std::string& directory = setting.directory;
    const bool was_in_use = former.contains(ListedPathOf(directory));
    options.places.push_back(
        {&disk, directory, OkStatus(), setting.storage, was_in_use, [directory] { return CreateAndLock(directory); }});
  }
  TUSK_ASSIGN(auto folders, DataFolders::Open(std::move(options)));
  RememberDirectories(*folders);
  return folders;
}

void RememberDirectories(const DataFolders& folders) {
  storage::Disk& disk = storage::Disk::Posix();
  std::vector<FolderSetting> settings;
  for (size_t i = 0; i < folders.size(); ++i) settings.push_back({folders.directory(i)});
  std::set<std::string> former = ReadFormerDirectories(disk, settings);
  if (folders.size() == 1 && former.empty()) return;
  std::string text;
  const bool had_list = !former.empty();
  for (size_t i = 0; i < folders.size(); ++i) {
    const std::string path = ListedPathOf(folders.directory(i));
    const bool known = former.erase(path) > 0;
    if (!known && folders.store(i) == nullptr) continue;  // it has never been in use
    text += path + "\n";
    LOG_IF(WARNING, had_list && !known) << "the data directory " << path << " is new in dfs.datanode_dir";
  }
  for (const std::string& path : former) {
    LOG(WARNING) << "the data directory " << path
                 << " was in use at the last start, but dfs.datanode_dir no longer names it; if that is a mistake, add it again "
                    "and restart the DataNode, otherwise its replicas are copied from other nodes";
  }
  for (size_t i = 0; i < folders.size(); ++i) {
    if (folders.store(i) == nullptr) continue;
    const std::string path = Layout(folders.directory(i)).Directories();
    const auto stored = storage::ReadFile(disk, path, kMaxDirectoryListBytes);
    if (stored.ok() && *stored == text) continue;
    const Status written = storage::WriteFileAtomically(disk, path, text);
    LOG_IF(WARNING, !written.ok()) << "an unmounted disk may go unnoticed at the next start: " << written.message();
  }
}

void ToJson(const DataFolders& folders, JsonWriter& json) {
  json.Array([&] {
    for (const auto& folder : folders.Figures()) {
      json.Object("path", folder.directory, "storage_type", Name(folder.storage), "capacity_bytes", folder.space.capacity,
                  "used_bytes", folder.space.used, "remaining_bytes", folder.space.remaining, "blocks", folder.replicas, "state",
                  !folder.failure.ok()          ? "failed: " + folder.failure.message()
                  : folder.slow                 ? "slow"
                  : folder.space.remaining == 0 ? "full"
                                                : "in use");
    }
  });
}

}  // namespace tusk::dfs::datanode
