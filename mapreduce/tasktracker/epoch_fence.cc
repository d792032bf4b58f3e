#include "mapreduce/tasktracker/epoch_fence.h"

#include <glog/logging.h>

#include <algorithm>
#include <charconv>
#include <optional>

#include "common/base/try.h"

namespace tusk::mr::tasktracker {
namespace {

constexpr std::string_view kEpochFileHeader = "tusk-epoch 1\n";
constexpr size_t kEpochDigits = 20;
constexpr uint64_t kMaxEpochFileBytes = 4096;
constexpr std::string_view kEpochFileName = "epoch";

Status StoreEpoch(storage::Disk& disk, const std::string& path, const std::string& text) {
  if (disk.Stat(path).status().code() == Code::kNotFound) return storage::WriteFileAtomically(disk, path, text);
  TUSK_ASSIGN(const auto file, disk.Open(path, storage::OpenMode::kReadWrite));
  TUSK_TRY(file->WriteAt(0, std::as_bytes(std::span(text))));
  return file->Sync();
}

Status StoreEpochOnAny(storage::Disk& disk, const std::vector<std::string>& directories, uint64_t epoch) {
  Status best = IoError("all directories of mapreduce.tasktracker_dir have failed");
  for (const std::string& directory : directories) {
    const Status stored = StoreEpoch(disk, storage::JoinPath(directory, kEpochFileName), EpochFileText(epoch));
    if (!best.ok()) best = stored;
  }
  return best;
}

}  // namespace

std::string EpochFileText(uint64_t epoch) {
  const std::string digits = std::to_string(epoch);
  return std::string(kEpochFileHeader) + std::string(kEpochDigits - digits.size(), '0') + digits + "\n";
}

Result<uint64_t> ParseEpochFile(std::string_view text) {
  uint64_t epoch = 0;
  const std::string_view digits = text.substr(std::min(text.size(), kEpochFileHeader.size()));
  std::from_chars(digits.data(), digits.data() + digits.size(), epoch);
  if (text != EpochFileText(epoch)) return Corruption("it does not hold an epoch");
  return epoch;
}

EpochFence::EpochFence(storage::Disk& disk, Directories directories, uint64_t epoch, std::function<void()> raised)
    : disk_(disk), directories_(std::move(directories)), raised_(std::move(raised)), highest_(epoch), durable_(epoch) {}

Result<std::unique_ptr<EpochFence>> EpochFence::Open(storage::Disk& disk, Directories directories, std::function<void()> raised) {
  std::optional<uint64_t> best;
  std::vector<std::string> damaged;
  Status damage;
  for (const std::string& directory : directories()) {
    const std::string path = storage::JoinPath(directory, kEpochFileName);
    if (disk.Stat(path).status().code() == Code::kNotFound) continue;
    const Result<std::string> text = storage::ReadFile(disk, path, kMaxEpochFileBytes);
    const Result<uint64_t> epoch = text.ok() ? ParseEpochFile(*text) : Result<uint64_t>(text.status());
    if (epoch.ok()) {
      best = std::max(best.value_or(0), *epoch);
      continue;
    }
    damaged.push_back(path);
    damage = text.ok() ? Corruption(path + " is damaged: " + epoch.status().message() + "; delete it, and start again")
                       : text.status();
  }
  if (!best) TUSK_TRY(damage);
  const uint64_t highest = best.value_or(0);
  for (const std::string& path : damaged) {
    const Status replaced = storage::WriteFileAtomically(disk, path, EpochFileText(highest));
    LOG(WARNING) << path << " cannot be read; replacing it with the copy of another disk: " << replaced;
  }
  // The last process may have ended between its write and its sync.
  TUSK_TRY(StoreEpochOnAny(disk, directories(), highest));
  return std::unique_ptr<EpochFence>(new EpochFence(disk, std::move(directories), highest, std::move(raised)));
}

Status EpochFence::CheckCurrent(uint64_t epoch) {
  if (epoch >= highest_) return OkStatus();
  const bool is_news = std::exchange(last_refused_, epoch) != epoch;
  LOG_IF(INFO, is_news) << "refuses the JobTracker of epoch " << epoch << ", having seen epoch " << highest_;
  return {Code::kStaleEpoch, "epoch " + std::to_string(epoch) + " has been replaced by epoch " + std::to_string(highest_)};
}

Task<Status> EpochFence::Obey(uint64_t epoch) {
  TUSK_CO_TRY(CheckCurrent(epoch));
  if (epoch > highest_) {
    highest_ = epoch;
    LOG(INFO) << "obeys the JobTracker of epoch " << epoch;
    raised_();
  }
  if (epoch <= durable_) co_return OkStatus();
  // Writes are queued in the order of their epochs, because only the highest gets here.
  const std::vector<std::string> directories = directories_();
  const Status saved = co_await writer_.Run([this, &directories, epoch] { return StoreEpochOnAny(disk_, directories, epoch); });
  TUSK_CO_TRY(saved.WithContext("cannot store the JobTracker's epoch"));
  durable_ = std::max(durable_, epoch);
  co_return CheckCurrent(epoch);
}

}  // namespace tusk::mr::tasktracker
