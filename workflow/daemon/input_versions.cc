#include "workflow/daemon/input_versions.h"

#include <charconv>

#include "common/base/try.h"
#include "common/storage/crc32c.h"
#include "common/text/ascii.h"
#include "dfs/client/uri.h"
#include "dfs/protocol/path.h"

namespace tusk::flow {
namespace {

constexpr size_t kVersionDigits = 20;

bool IsAbsent(const Status& status) { return status.code() == Code::kNotFound || status.code() == Code::kNotADirectory; }

Result<std::string> PathOfWord(const dfs::FileSystem& files, const std::string& word) {
  TUSK_ASSIGN(const std::string absolute, dfs::AbsolutePath(files, word));
  return dfs::NormalizePath(absolute);
}

std::string FileVersion(const dfs::FileStatus& file) {
  return std::to_string(file.inode.value()) + ":" + std::to_string(file.length) + ":" + std::to_string(file.modified_ms);
}

// Names that readers of a directory ignore are left out, so that a marker or a writer's staging directory changes nothing.
Result<std::string> DirectoryVersion(dfs::FileSystem& files, const std::string& root) {
  uint64_t count = 0, bytes = 0;
  uint32_t checksum = 0;
  for (std::vector<std::pair<std::string, std::string>> pending{{root, ""}}; !pending.empty();) {
    const auto [directory, after] = std::move(pending.back());
    pending.pop_back();
    TUSK_ASSIGN(const dfs::ListPage page, files.ListFrom(directory, after, 0));
    if (page.more && !page.entries.empty()) pending.emplace_back(directory, dfs::PathName(page.entries.back().path));
    for (const dfs::FileStatus& entry : page.entries) {
      const std::string_view name = dfs::PathName(entry.path);
      if (name.starts_with('_') || name.starts_with('.')) continue;
      if (entry.is_directory) {
        pending.emplace_back(entry.path, "");
        continue;
      }
      const std::string text = entry.path + " " + FileVersion(entry);
      checksum += storage::Crc32c(text.data(), text.size());
      bytes += entry.length;
      ++count;
    }
  }
  return std::to_string(count) + " files, " + std::to_string(bytes) + " bytes, checksum " + std::to_string(checksum);
}

Result<InputState> InspectPath(dfs::FileSystem& files, const Input& input) {
  TUSK_ASSIGN(const std::string path, PathOfWord(files, input.name));
  if (const auto condition = ConditionOf(input)) return InputState{"", "it needs " + *condition};
  const auto status = files.Stat(path);
  if (IsAbsent(status.status())) return InputState{"", input.name + " does not exist"};
  TUSK_TRY(status.status());
  if (status->under_construction) return InputState{"being written", input.name + " is still being written"};
  if (!status->is_directory && !dfs::PathName(path).starts_with('_')) return InputState{FileVersion(*status)};
  // A flag such as _SUCCESS stands for the data beside it.
  TUSK_ASSIGN(std::string version, DirectoryVersion(files, status->is_directory ? path : std::string(dfs::PathParent(path))));
  return InputState{std::move(version)};
}

// As in SQL, a name is in lower case unless it is quoted.
Result<std::string> TableFolder(const std::string& warehouse, const std::string& name) {
  std::vector<std::string> parts(1);
  bool is_quoted = false;
  for (const char c : name) {
    if (c == '"') {
      is_quoted = !is_quoted;
    } else if (c == '.' && !is_quoted) {
      parts.emplace_back();
    } else {
      parts.back() += is_quoted ? c : text::ToLower(c);
    }
  }
  if (parts.size() == 1) parts.emplace(parts.begin(), "public");
  if (is_quoted || parts.size() > 2 || parts[0].empty() || parts[1].empty() || name.find('/') != name.npos)
    return InvalidArgument("\"" + name + "\" is not the name of a table; write NAME or SCHEMA.NAME");
  if (parts[0].starts_with('.') || parts[1].starts_with('.'))
    return InvalidArgument("the table " + name + " cannot be an input, because a name begins with a dot; rename it");
  return dfs::NormalizePath(warehouse + "/" + parts[0] + "/" + parts[1]);
}

std::string CommitFileName(int64_t version) {
  const std::string digits = std::to_string(version);
  return std::string(kVersionDigits - digits.size(), '0') + digits + ".json";
}

Result<InputState> InspectTable(dfs::FileSystem& files, const std::string& warehouse, const Input& input) {
  TUSK_ASSIGN(const std::string folder, TableFolder(warehouse, input.name));
  const std::string log = folder + "/_delta_log/", table = "the table " + input.name;
  const auto entries = files.List(log.substr(0, log.size() - 1));
  if (!entries.ok() && !IsAbsent(entries.status())) return entries.status();
  const dfs::FileStatus* newest = nullptr;
  int64_t version = -1;
  for (size_t i = 0; entries.ok() && i < entries->size(); ++i) {
    const std::string_view name = dfs::PathName((*entries)[i].path);
    int64_t number = -1;
    std::from_chars(name.data(), name.data() + name.size(), number);
    if (number <= version || number == INT64_MAX || name != CommitFileName(number)) continue;
    version = number;
    newest = &(*entries)[i];
  }
  InputState state;
  if (newest == nullptr) {
    TUSK_ASSIGN(const bool is_other_relation, files.Exists(folder));
    if (is_other_relation)
      return InvalidArgument(input.name +
                             " has no versions, because it is not a Delta table in the warehouse; wait for a path instead");
    state.missing = table + " does not exist";
    return state;
  }
  // The inode tells a table from an earlier one of the same name.
  state.version = "version " + std::to_string(version) + ", inode " + std::to_string(newest->inode.value());
  if (version < input.min_version) {
    state.missing = table + " has version " + std::to_string(version) + ", not yet " + std::to_string(input.min_version);
  } else if (newest->modified_ms < input.min_commit_ms) {
    state.missing = table + " has had no commit since " + FormatTime(input.min_commit_ms / 1000, *Zone::Utc());
  }
  return state;
}

FileView::Entry ViewEntryOf(const dfs::FileStatus& status) {
  return {std::string(dfs::PathName(status.path)), status.is_directory, status.length, status.block_size};
}

}  // namespace

Result<InputState> InspectInput(dfs::FileSystem& files, const std::string& warehouse, const Input& input) {
  return input.kind == Input::Kind::kTable ? InspectTable(files, warehouse, input) : InspectPath(files, input);
}

Result<std::optional<FileView::Entry>> DfsView::Stat(const std::string& path) {
  TUSK_ASSIGN(const std::string absolute, PathOfWord(files_, path));
  const auto status = files_.Stat(absolute);
  if (IsAbsent(status.status())) return std::optional<Entry>();
  TUSK_TRY(status.status());
  return std::optional(ViewEntryOf(*status));
}

Result<std::vector<FileView::Entry>> DfsView::List(const std::string& directory) {
  TUSK_ASSIGN(const std::string absolute, PathOfWord(files_, directory));
  TUSK_ASSIGN(const auto statuses, files_.List(absolute));
  std::vector<Entry> entries;
  entries.reserve(statuses.size());
  for (const dfs::FileStatus& status : statuses) entries.push_back(ViewEntryOf(status));
  return entries;
}

}  // namespace tusk::flow
