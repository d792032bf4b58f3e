#include "sqlgateway/storage/tables/checkpoint.h"

#include <algorithm>
#include <deque>
#include <map>

#include <cmath>
#include <set>
#include <sstream>
#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/storage/tables/deletion_vector.h"
#include "sqlgateway/storage/tables/log_reader.h"
#include "sqlgateway/storage/tables/path_text.h"

namespace tusk::sql::tables {

namespace {

constexpr int64_t kDayMillis = 24 * 3600 * 1000;

std::string ConfigurationOf(const Metadata& metadata, const std::string& key) {
  auto found = metadata.configuration.find(key);
  // ALTER TABLE of an earlier release stored the names of properties in lower case.
  if (found == metadata.configuration.end())
    found =
        std::ranges::find_if(metadata.configuration, [&](const auto& entry) { return text::EqualsIgnoreCase(entry.first, key); });
  return found == metadata.configuration.end() ? "" : found->second;
}

// Tells which files of a table are still stored, with one listing for each directory. In doubt they are.
class StoredFiles {
 public:
  StoredFiles(dfs::FileSystem& fs, std::string folder) : fs_(fs), folder_(std::move(folder)) {}

  bool Has(const std::string& logged_path) {
    const std::string path = AbsolutePath(folder_, logged_path);
    const auto [known, is_new] = names_.try_emplace(std::string(dfs::PathParent(path)));
    if (is_new) known->second = NamesIn(known->first);
    return !known->second || known->second->contains(std::string(dfs::PathName(path)));
  }

 private:
  std::optional<std::set<std::string>> NamesIn(const std::string& directory) const {
    std::set<std::string> names;
    const auto files = fs_.List(directory);
    if (files.status().code() == Code::kNotFound) return names;
    if (!files.ok()) return std::nullopt;
    for (const dfs::FileStatus& file : *files) names.emplace(dfs::PathName(file.path));
    return names;
  }

  dfs::FileSystem& fs_;
  const std::string folder_;
  std::map<std::string, std::optional<std::set<std::string>>> names_;
};

// The lines that count, as they were written: what this program does not know stays in them.
class LineReplay {
 public:
  // `lines` must stay as long as this does.
  Result<std::vector<Sidecar>> Apply(std::string_view lines, const std::string& file) {
    std::vector<std::pair<Removal, std::string_view>> removed;
    std::vector<std::pair<Addition, std::string_view>> added;
    std::vector<Sidecar> sidecars;
    TUSK_TRY(ReadLines(lines, file, [&](Action&& action, std::string_view line) {
      if (auto* addition = std::get_if<Addition>(&action)) added.emplace_back(std::move(*addition), line);
      if (auto* removal = std::get_if<Removal>(&action)) removed.emplace_back(std::move(*removal), line);
      if (auto* sidecar = std::get_if<Sidecar>(&action)) sidecars.push_back(std::move(*sidecar));
      if (std::holds_alternative<Protocol>(action)) protocol_ = line;
      if (auto* transaction = std::get_if<Transaction>(&action)) others_["txn " + transaction->application] = line;
      if (auto* domain = std::get_if<DomainMetadata>(&action)) others_["domain " + domain->domain] = domain->removed ? "" : line;
      if (auto* metadata = std::get_if<Metadata>(&action)) {
        metadata_line_ = line;
        metadata_ = std::move(*metadata);
      }
      return OkStatus();
    }));
    for (auto& [removal, line] : removed) {
      const std::string vector = DeletionVectorId(removal.file.deletion_vector);
      const auto file_there = files_.find(removal.file.path);
      if (file_there != files_.end() && file_there->second.vector == vector) files_.erase(file_there);
      tombstones_[{std::move(removal.file.path), vector}] = {line, removal.deleted_ms, std::move(removal.file.deletion_vector)};
    }
    for (auto& [addition, line] : added) {
      std::string vector = DeletionVectorId(addition.file.deletion_vector);
      tombstones_.erase({addition.file.path, vector});
      files_[std::move(addition.file.path)] = {line, std::move(vector)};
    }
    return sidecars;
  }

  std::string Lines(int64_t now_ms, StoredFiles stored, size_t* count) const {
    const int64_t kept_ms = IntervalSetting(metadata_, "delta.deletedFileRetentionDuration", 7 * kDayMillis);
    std::string lines;
    const auto add = [&](std::string_view line) {
      if (line.empty()) return;
      lines.append(line).push_back('\n');
      ++*count;
    };
    add(protocol_);
    add(metadata_line_);
    for (const auto& [key, line] : others_) add(line);
    for (const auto& [path, file] : files_) add(file.line);
    for (const auto& [key, tombstone] : tombstones_) {
      // For a week, only its tombstone lets VACUUM tell a removed file from one of an open transaction.
      const int64_t age_ms = now_ms - std::max<int64_t>(tombstone.deleted_ms, 0);
      if (age_ms <= kept_ms || (age_ms <= 7 * kDayMillis && AwaitsVacuum(key.first, tombstone, stored))) add(tombstone.line);
    }
    return lines;
  }
  size_t files() const { return files_.size(); }
  const Metadata& metadata() const { return metadata_; }

 private:
  struct File {
    std::string_view line;
    std::string vector;
  };
  struct Tombstone {
    std::string_view line;
    int64_t deleted_ms = 0;
    std::string deletion_vector;
  };

  bool AwaitsVacuum(const std::string& path, const Tombstone& tombstone, StoredFiles& stored) const {
    if (!files_.contains(path) && stored.Has(path)) return true;
    if (tombstone.deletion_vector.empty()) return false;
    const auto vector = ParseDeletionVector(tombstone.deletion_vector);
    return vector.ok() && !vector->path.empty() && stored.Has(vector->path);
  }

  std::string_view protocol_, metadata_line_;
  Metadata metadata_;
  std::map<std::string, std::string_view> others_;
  std::map<std::string, File> files_;
  std::map<std::pair<std::string, std::string>, Tombstone> tombstones_;
};

// The file system's own clock, as far as its files tell: that of this machine may be wrong.
int64_t NewestTime(const std::vector<LogFile>& files) {
  int64_t newest_ms = 0;
  for (const LogFile& file : files) newest_ms = std::max(newest_ms, file.modified_ms);
  return newest_ms;
}

Status PointAt(dfs::FileSystem& fs, const std::string& folder, int64_t version, size_t actions, size_t files) {
  const std::string unfinished = LogFolder(folder) + "/" + UnfinishedName();
  const std::string text = JsonObject("version", version, "size", actions, "numOfAddFiles", files) + "\n";
  TUSK_TRY(dfs::WriteWholeFile(fs, unfinished, text, {.create_parents = false}));
  return fs.Rename(unfinished, LogFolder(folder) + "/" + std::string(kLastCheckpoint), dfs::Existing::kReplace);
}

Status CleanLog(dfs::FileSystem& fs, const std::string& folder, const Metadata& metadata) {
  if (text::EqualsIgnoreCase(ConfigurationOf(metadata, "delta.enableExpiredLogCleanup"), "false")) return OkStatus();
  const int64_t kept_ms = IntervalSetting(metadata, "delta.logRetentionDuration", 30 * kDayMillis);
  TUSK_ASSIGN(const std::vector<LogFile> files, ListLog(fs, folder, ""));
  for (const std::string& name : ExpiredLogFiles(files, kept_ms)) {
    TUSK_TRY(fs.Delete(LogFolder(folder) + "/" + name, false, dfs::Trash::kSkip));
  }
  return OkStatus();
}

}  // namespace

bool IsCheckpointDue(const Metadata& metadata, int64_t version) {
  const int64_t interval = std::strtoll(ConfigurationOf(metadata, "delta.checkpointInterval").c_str(), nullptr, 10);
  return version > 0 && version % (interval > 0 ? interval : 10) == 0;
}

Status WriteCheckpoint(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format, int64_t version) {
  if (!format.write) return OkStatus();
  TUSK_ASSIGN(const ListedPlan listed, PlanFromHint(fs, folder, version));
  if (listed.plan.checkpoint == version) return OkStatus();
  std::deque<std::string> texts;  // what the replay points into
  LineReplay replay;
  if (!listed.plan.checkpoint_files.empty()) {
    TUSK_TRY(ReadCheckpoint(fs, folder, format, listed.plan.checkpoint_files, [&](std::string&& lines, const std::string& file) {
      return replay.Apply(texts.emplace_back(std::move(lines)), file);
    }));
  }
  for (const LogFile& commit : listed.plan.commits) {
    TUSK_ASSIGN(std::string lines, ReadLogFile(fs, folder, commit.name));
    TUSK_TRY(replay.Apply(texts.emplace_back(std::move(lines)), LogFolder(folder) + "/" + commit.name));
  }
  size_t actions = 0;
  const std::string lines = replay.Lines(NewestTime(listed.files), {fs, folder}, &actions);
  const std::string unfinished = LogFolder(folder) + "/" + UnfinishedName();
  const std::string final_path = LogFolder(folder) + "/" + CheckpointName(version);
  Status written = format.write(unfinished, lines);
  if (written.ok()) written = fs.Rename(unfinished, final_path, dfs::Existing::kRefuse);
  if (!written.ok()) (void)fs.Delete(unfinished, false, dfs::Trash::kSkip);
  if (written.code() == Code::kAlreadyExists) return OkStatus();  // somebody else's says the same
  TUSK_TRY(written);
  TUSK_TRY(PointAt(fs, folder, version, actions, replay.files()));
  return CleanLog(fs, folder, replay.metadata());
}

std::vector<std::string> ExpiredLogFiles(const std::vector<LogFile>& files, int64_t kept_ms) {
  const int64_t now_ms = NewestTime(files), cutoff_ms = now_ms - kept_ms;
  // The last version that was the newest one at the cutoff must stay, and what it is read from.
  int64_t needed = -1;
  for (const VersionTime& time : CommitTimes(files)) {
    if (time.time_ms <= cutoff_ms) needed = time.version;
  }
  int64_t checkpoint = -1;
  for (const LogFile& file : files) {
    if (file.log.kind == LogName::Kind::kCheckpoint && file.log.version <= needed)
      checkpoint = std::max(checkpoint, file.log.version);
  }
  // A writer that has stalled since then may be about to take the name of a version that is deleted here, and nobody would read its
  // commit. So its entry goes too, and its name sorts first.
  const int64_t stalled_ms = checkpoint < 0 ? INT64_MIN : cutoff_ms;
  std::vector<std::string> expired;
  for (const LogFile& file : files) {
    const bool unfinished = file.log.kind == LogName::Kind::kUnfinished;
    const int64_t first_kept = file.log.kind == LogName::Kind::kCompacted ? checkpoint + 1 : checkpoint;
    const bool is_abandoned = file.modified_ms + kDayMillis < now_ms || file.modified_ms <= stalled_ms;
    if (unfinished ? is_abandoned : file.log.version < first_kept) expired.push_back(file.name);
  }
  return expired;
}

int64_t IntervalSetting(const Metadata& metadata, const std::string& key, int64_t otherwise_ms) {
  static const std::map<std::string, double, std::less<>> kUnits = {
      {"microsecond", 0.001}, {"millisecond", 1},  {"second", 1000},        {"minute", 60'000},
      {"hour", 3'600'000},    {"day", kDayMillis}, {"week", 7 * kDayMillis}};
  const std::string text = text::ToLower(text::Trim(ConfigurationOf(metadata, key)));
  if (text.empty()) return otherwise_ms;
  constexpr std::string_view kWord = "interval ";
  std::istringstream words(text.substr(text.starts_with(kWord) ? kWord.size() : 0));
  double total_ms = 0;
  while (!words.eof()) {
    double count = 0;
    std::string unit;
    words >> count >> unit;
    if (unit.ends_with('s')) unit.pop_back();
    const auto found = kUnits.find(unit);
    if (found == kUnits.end()) return kForeverMillis;
    total_ms += count * found->second;
  }
  return total_ms >= 0 && total_ms < static_cast<double>(kForeverMillis) ? std::llround(total_ms) : kForeverMillis;
}

}  // namespace tusk::sql::tables
