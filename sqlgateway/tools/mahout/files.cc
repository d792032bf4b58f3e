#include "sqlgateway/tools/mahout/files.h"

#include <glob.h>

#include <chrono>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/progress.h"
#include "common/storage/disk.h"
#include "dfs/client/uri.h"
#include "dfs/protocol/user_path.h"
#include "dfs/shell/glob.h"
#include "dfs/shell/local_file.h"
#include "dfs/shell/text/decompress.h"
#include "dfs/shell/transfer.h"

namespace tusk::sql::mahout {
namespace {

// A preference takes about 80 bytes of memory while the similarities are computed.
constexpr size_t kMaxPreferences = 200000000;

// Commas inside the braces of a pattern do not separate paths.
std::vector<std::string> SplitPaths(const std::string& words) {
  std::vector<std::string> paths(1);
  int depth = 0;
  for (const char c : words) {
    depth += c == '{' ? 1 : c == '}' ? -1 : 0;
    if (c == ',' && depth == 0) {
      paths.emplace_back();
    } else {
      paths.back() += c;
    }
  }
  return paths;
}

struct InputEntry {
  std::string path;
  bool is_directory = false;
};

Result<std::vector<InputEntry>> MatchLocalPattern(const std::string& pattern) {
  glob_t found{};
  ::glob(pattern.c_str(), GLOB_BRACE | GLOB_NOCHECK, nullptr, &found);
  const std::vector<std::string> paths(found.gl_pathv, found.gl_pathv + found.gl_pathc);
  ::globfree(&found);
  std::vector<InputEntry> entries;
  for (const std::string& path : paths) {
    TUSK_ASSIGN(const storage::FileInfo info, storage::Disk::Posix().Stat(path));
    entries.push_back({path, info.is_directory});
  }
  return entries;
}

bool IsHiddenInput(std::string_view path) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return name.starts_with('_') || name.starts_with('.') || dfs::IsCopyingName(path);
}

}  // namespace

Result<JobFiles::Place> JobFiles::Locate(const std::string& word) {
  const std::string_view scheme = dfs::SchemeOf(word);
  Place place{scheme == "file" || (scheme.empty() && local_by_default_), ""};
  if (!place.local && dfs_ == nullptr) {
    TUSK_ASSIGN(dfs::ClientOptions options, dfs::ClientOptions::FromConfig(config_));
    options.first_contact = std::chrono::seconds(5);
    TUSK_ASSIGN(dfs_, dfs::FileSystem::Connect(options));
  }
  TUSK_ASSIGN(place.path, place.local ? dfs::shell::DecodedLocalPath(word) : dfs::AbsolutePath(*dfs_, word));
  while (place.path.size() > 1 && place.path.ends_with('/')) place.path.pop_back();
  if (place.local && !place.path.starts_with('/')) place.path.insert(0, "./");
  return place;
}

Result<std::vector<std::string>> JobFiles::ListFiles(const Place& place) {
  std::vector<InputEntry> matches;
  if (place.local) {
    TUSK_ASSIGN(matches, MatchLocalPattern(place.path));
  } else {
    TUSK_ASSIGN(const auto found, dfs::shell::ExpandGlob(*dfs_, place.path));
    for (const dfs::FileStatus& status : found) matches.push_back({status.path, status.is_directory});
  }
  std::vector<std::string> files;
  for (const InputEntry& match : matches) {
    if (match.path != place.path && IsHiddenInput(match.path)) continue;
    std::vector<InputEntry> children;
    if (!match.is_directory) {
      files.push_back(match.path);
    } else if (place.local) {
      TUSK_ASSIGN(const auto listed, storage::Disk::Posix().List(match.path));
      for (const storage::FileInfo& info : listed)
        children.push_back({storage::JoinPath(match.path, info.name), info.is_directory});
    } else {
      TUSK_ASSIGN(const auto listed, dfs_->List(match.path));
      for (const dfs::FileStatus& status : listed) children.push_back({status.path, status.is_directory});
    }
    for (const InputEntry& child : children) {
      if (IsHiddenInput(child.path)) continue;
      if (child.is_directory)
        return InvalidArgument("the input has the directory " + child.path + "; name its files with a pattern, such as " +
                               match.path + "/*");
      files.push_back(child.path);
    }
  }
  return files;
}

Result<std::vector<Preference>> JobFiles::Read(const std::string& words, LineFormat format) {
  std::vector<Preference> lines;
  cli::Progress progress({.label = "reading", .plain_every = std::chrono::seconds(10), .enabled = cli::StdErrIsTerminal()});
  for (const std::string& word : SplitPaths(words)) {
    if (word.empty()) return InvalidArgument("the list " + words + " has an empty path");
    TUSK_ASSIGN(const Place place, Locate(word));
    TUSK_ASSIGN(const auto files, ListFiles(place));
    for (const std::string& file : files) {
      PreferenceParser parser(format, lines);
      dfs::shell::Decompressor decompressor(
          [&](std::span<const std::byte> bytes) {
            progress.Add(bytes.size());
            if (lines.size() > kMaxPreferences)
              return ResourceExhausted("the input has more than " + std::to_string(kMaxPreferences) + " lines");
            return parser.Add({reinterpret_cast<const char*>(bytes.data()), bytes.size()}, false);
          },
          file);
      const dfs::Sink sink = [&](std::span<const std::byte> bytes) { return decompressor.Write(bytes).WithContext(file); };
      TUSK_TRY(place.local ? dfs::shell::ReadLocalFile(file, sink) : dfs::shell::ReadDfsFile(*dfs_, file, sink));
      TUSK_TRY(decompressor.Finish().WithContext(file));
      TUSK_TRY(parser.Add("", true).WithContext(file));
    }
  }
  return lines;
}

Status JobFiles::CheckAbsent(const std::string& word) {
  TUSK_ASSIGN(const Place place, Locate(word));
  const Status found = place.local ? storage::Disk::Posix().Stat(place.path).status() : dfs_->Stat(place.path).status();
  if (found.ok()) return AlreadyExists("the output directory " + word + " exists already; remove it, or choose another");
  return found.code() == Code::kNotFound ? OkStatus() : found;
}

Status JobFiles::WriteOutput(const std::string& word, const Source& source) {
  TUSK_ASSIGN(const Place place, Locate(word));
  const std::string parent = place.path.substr(0, place.path.rfind('/') + 1);
  const std::string temporary = parent + "_mahout-" + std::to_string(SecureRandom64());
  storage::Disk& disk = storage::Disk::Posix();
  const auto write_file = [&](const std::string& name, const Source& content) {
    return place.local
               ? dfs::shell::WriteLocalFile(temporary + name, content, {.durable = true})
               : dfs::WriteFileAtomically(*dfs_, temporary + name, {.create = {.durable = true}, .direct = true}, content);
  };
  const auto publish = [&]() -> Status {
    TUSK_TRY(place.local ? disk.CreateDirectories(temporary) : dfs_->Mkdirs(temporary));
    TUSK_TRY(write_file("/part-r-00000", source));
    TUSK_TRY(write_file("/_SUCCESS", [](const dfs::Sink&) { return OkStatus(); }));
    if (!place.local) return dfs_->Rename(temporary, place.path, dfs::Existing::kRefuse);
    TUSK_TRY(disk.Rename(temporary, place.path));
    return disk.SyncDirectory(parent);
  };
  const Status status = publish();
  if (!status.ok()) (void)(place.local ? disk.RemoveAll(temporary) : dfs_->Delete(temporary, true, dfs::Trash::kSkip).status());
  return status.WithContext("cannot write " + word);
}

}  // namespace tusk::sql::mahout
