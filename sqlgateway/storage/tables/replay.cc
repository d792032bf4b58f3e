#include "sqlgateway/storage/tables/replay.h"

#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/storage/tables/action_count.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::tables {

namespace {

bool IsBefore(const DataFile& file, const std::string& path) { return file.path < path; }

// Some checkpoints leave out values that are NULL.
void FillPartitions(Snapshot* snapshot) {
  const Metadata& metadata = snapshot->metadata;
  std::vector<std::string> names;
  for (const std::string& column : metadata.partition_columns) {
    const auto field = std::ranges::find(metadata.fields, column, &Field::name);
    if (field != metadata.fields.end()) names.push_back(PhysicalName(*field));
  }
  for (DataFile& file : snapshot->files) {
    if (file.partition.size() >= names.size()) continue;
    for (const std::string& name : names) file.partition.try_emplace(name);
  }
}

}  // namespace

Status ReadLines(std::string_view lines, const std::string& file,
                 const std::function<Status(Action&&, std::string_view line)>& take) {
  if (lines.find_first_not_of("\r\n ") == lines.npos) return Corruption(file + " is empty; a commit has at least one line");
  LineReader reader;
  size_t number = 0;
  for (size_t begin = 0; begin < lines.size();) {
    const size_t end = std::min(lines.find('\n', begin), lines.size());
    std::string_view line = lines.substr(begin, end - begin);
    begin = end + 1;
    ++number;
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (line.empty()) continue;
    auto action = reader.Read(line);
    const Status status = action.ok() ? take(std::move(action).value(), line) : action.status();
    if (!status.ok()) return status.WithContext(file + ", line " + std::to_string(number));
  }
  return OkStatus();
}

Result<CommitEntry> ReadCommit(std::string_view lines, const std::string& file) {
  CommitEntry entry;
  size_t actions = 0, announced = 0;
  TUSK_TRY(ReadLines(lines, file, [&](Action&& action, std::string_view line) {
    if (++actions == 1 && std::holds_alternative<CommitInfo>(action)) announced = ActionCountOf(line);
    return std::visit(
        [&]<class Each>(Each&& each) {
          using Kind = std::remove_cvref_t<Each>;
          if constexpr (std::is_same_v<Kind, Addition>) entry.added.push_back(std::move(each));
          if constexpr (std::is_same_v<Kind, Removal>) entry.removed.push_back(std::move(each));
          if constexpr (std::is_same_v<Kind, ChangeFile>) entry.change_files.push_back(std::move(each));
          if constexpr (std::is_same_v<Kind, Transaction>) entry.transactions.push_back(std::move(each));
          if constexpr (std::is_same_v<Kind, DomainMetadata>) entry.domains.push_back(std::move(each));
          if constexpr (std::is_same_v<Kind, Sidecar>) entry.sidecars.push_back(std::move(each));
          if constexpr (std::is_same_v<Kind, CommitInfo>) entry.info = std::move(each);
          if constexpr (std::is_same_v<Kind, Metadata>) {
            if (entry.metadata) return Corruption("there is a second \"metaData\" in one version");
            entry.metadata = std::move(each);
          }
          if constexpr (std::is_same_v<Kind, Protocol>) {
            if (entry.protocol) return Corruption("there is a second \"protocol\" in one version");
            entry.protocol = std::move(each);
          }
          return OkStatus();
        },
        std::move(action));
  }));
  if (actions <= announced) {
    return Corruption(file + " is cut short: its first line announces " + std::to_string(announced) + " more, but " +
                      std::to_string(actions - 1) + " follow; restore it from a copy");
  }
  return entry;
}

const DataFile* Replay::Find(const std::string& path) const {
  if (const auto changed = changed_.find(path); changed != changed_.end()) return changed->second ? &*changed->second : nullptr;
  const auto& files = Base();
  const auto found = std::lower_bound(files.begin(), files.end(), path, IsBefore);
  return found != files.end() && found->path == path ? &*found : nullptr;
}

void Replay::Apply(CommitEntry&& entry) {
  // A file's rows may change by removing it with one deletion vector and adding it with another, in any order of the lines.
  for (Removal& removal : entry.removed) {
    const DataFile* file = Find(removal.file.path);
    if (file != nullptr && DeletionVectorId(file->deletion_vector) == DeletionVectorId(removal.file.deletion_vector)) {
      changed_[std::move(removal.file.path)] = std::nullopt;
    }
  }
  if (from_ == nullptr && files_.empty() && changed_.empty()) {  // the first of many: not one after the other
    files_.reserve(entry.added.size());
    for (Addition& addition : entry.added) files_.push_back(std::move(addition.file));
    std::ranges::stable_sort(files_, {}, &DataFile::path);
    const auto same = [](const DataFile& a, const DataFile& b) { return a.path == b.path; };
    files_.erase(std::unique(files_.begin(), files_.end(), same), files_.end());
  } else {
    for (Addition& addition : entry.added) {
      std::string path = addition.file.path;
      changed_[std::move(path)] = std::move(addition.file);
    }
  }
  if (entry.metadata) metadata_ = std::move(entry.metadata);
  if (entry.protocol) protocol_ = std::move(entry.protocol);
  for (Transaction& transaction : entry.transactions) transactions_[std::move(transaction.application)] = transaction.version;
}

Result<Snapshot> Replay::Finish() {
  Snapshot snapshot;
  if (from_ != nullptr) {
    snapshot.protocol = from_->protocol;
    snapshot.metadata = from_->metadata;
    snapshot.transactions = from_->transactions;
  } else if (!metadata_ || !protocol_) {
    return Corruption(std::string("the log has no \"") + (metadata_ ? "protocol" : "metaData") +
                      "\", which its first version must have");
  }
  if (metadata_) snapshot.metadata = std::move(*metadata_);
  if (protocol_) snapshot.protocol = std::move(*protocol_);
  for (auto& [application, version] : transactions_) snapshot.transactions[application] = version;

  snapshot.files = MergedFiles();
  FillPartitions(&snapshot);
  return snapshot;
}

std::vector<DataFile> Replay::MergedFiles() {
  if (from_ == nullptr && changed_.empty()) return std::move(files_);
  std::vector<DataFile> files;
  const std::vector<DataFile>& base = Base();
  files.reserve(base.size() + changed_.size());
  auto change = changed_.begin();
  const auto take_changes_before = [&](const std::string* path) {
    for (; change != changed_.end() && (path == nullptr || change->first < *path); ++change) {
      if (change->second) files.push_back(std::move(*change->second));
    }
  };
  for (size_t i = 0; i < base.size(); ++i) {
    take_changes_before(&base[i].path);
    if (change != changed_.end() && change->first == base[i].path) {
      if (change->second) files.push_back(std::move(*change->second));
      ++change;
    } else if (from_ != nullptr) {
      files.push_back(base[i]);
    } else {
      files.push_back(std::move(files_[i]));
    }
  }
  take_changes_before(nullptr);
  return files;
}

}  // namespace tusk::sql::tables
