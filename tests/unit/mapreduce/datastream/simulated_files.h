// A file system for streams that forgets what was not synced, and ends its process at any call.
//
// Crash: every call from then on, and those of files opened before, fail as if the process were gone; Revive gives the files to the next one. A file taken
// over refuses its old writer. Several processes take turns by LetWork.
// Thread: one.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "mapreduce/datastream/checkpoint/stream_files.h"

namespace tusk::stream {

class SimulatedFiles final : public StreamFiles {
 public:
  struct Crash {};  // thrown: the process is gone

  explicit SimulatedFiles(uint64_t seed) : random_(seed) {}

  // Ends the process at this call from now on, half done or not.
  void CrashAt(uint64_t call) { crash_at_ = calls_ + call; }
  void Revive() {
    Lose(process_++);
    crash_at_ = UINT64_MAX;
  }
  // Called before anything is done: it may throw Crash, or let other processes work meanwhile.
  std::function<void()> before_call = [] {};
  // Asked when bytes were written, flushed or synced: whether the writer never learns it.
  std::function<bool()> loses_answer = [] { return false; };
  // Answers whose turn it was.
  uint64_t LetWork(uint64_t process) { return std::exchange(process_, process); }
  void Lose(uint64_t process) {
    for (auto& [path, file] : files_) {
      if (file->writer == process) CutOff(file.get());
    }
  }
  uint64_t calls() const { return calls_; }
  std::string Content(const std::string& path) const { return files_.contains(path) ? files_.at(path)->bytes : "<none>"; }
  // What a reader of a folder's parts sees, in order of their names.
  std::string Parts(const std::string& folder) const {
    std::string all;
    for (const auto& [path, file] : files_) {
      if (path.starts_with(folder + "/part-")) all += file->bytes.substr(0, file->seen);
    }
    return all;
  }
  size_t size() const { return files_.size(); }
  // What readers see now, of each file.
  std::map<std::string, std::string> Seen(const std::string& folder) const {
    std::map<std::string, std::string> seen;
    for (auto file = files_.lower_bound(folder + "/"); file != files_.end() && file->first.starts_with(folder + "/"); ++file)
      seen[file->first] = file->second->bytes.substr(0, file->second->seen);
    return seen;
  }

  Result<std::vector<std::string>> Names(const std::string& folder) override {
    Call();
    std::vector<std::string> names;
    for (const auto& [path, file] : files_) {
      if (path.starts_with(folder + "/")) names.push_back(path.substr(folder.size() + 1));
    }
    return names;
  }
  Result<std::string> Read(const std::string& path) override {
    Call();
    if (!files_.contains(path)) return NotFound(path);
    return files_.at(path)->bytes;
  }
  Result<std::unique_ptr<GrowingFile>> Create(const std::string& path) override {
    Call();
    if (files_.contains(path)) return AlreadyExists(path);
    files_[path] = std::make_shared<File>();
    return Open(files_[path]);
  }
  Result<uint64_t> TakeOver(const std::string& path) override {
    Call();
    if (!files_.contains(path)) return NotFound(path);
    File& file = *files_.at(path);
    ++file.generation;
    if (file.writer != process_) CutOff(&file);
    file.synced = file.seen = file.bytes.size();
    file.closed = true;
    return file.bytes.size();
  }
  Result<std::unique_ptr<GrowingFile>> Append(const std::string& path, uint64_t length) override {
    Call();
    if (!files_.contains(path)) return NotFound(path);
    if (files_.at(path)->bytes.size() != length) return Status(Code::kStaleEpoch, path + " has another length");
    return Open(files_.at(path));
  }
  Status Delete(const std::string& path) override {
    Call();
    files_.erase(path);
    return OkStatus();
  }
  Status Join(const std::string& first, const std::vector<std::string>& others) override {
    Call();
    const auto is_closed = [this](const std::string& path) { return files_.contains(path) && files_.at(path)->closed; };
    if (!is_closed(first) || !std::all_of(others.begin(), others.end(), is_closed))
      return FailedPrecondition("a file is open, or gone");
    File& file = *files_.at(first);
    for (const std::string& other : others) {
      file.bytes += files_.at(other)->bytes;
      files_.erase(other);
    }
    file.synced = file.seen = file.bytes.size();
    return loses_answer() ? Unavailable("no answer") : OkStatus();
  }

 private:
  struct File {
    std::string bytes{};
    size_t synced = 0, seen = 0;
    uint64_t generation = 0, writer = 0;
    bool closed = false;
  };
  class Writer final : public GrowingFile {
   public:
    Writer(SimulatedFiles* all, std::shared_ptr<File> file)
        : all_(*all), file_(std::move(file)), generation_(++file_->generation) {}
    Status Append(std::string_view bytes) override {
      return Work([&] { file_->bytes += bytes; });
    }
    Status Flush() override {
      return Work([&] { file_->seen = file_->bytes.size(); });
    }
    Status Sync() override {
      return Work([&] { file_->synced = file_->seen = file_->bytes.size(); });
    }
    Status Close() override {
      return Work([&] {
        file_->synced = file_->seen = file_->bytes.size();
        file_->closed = true;
      });
    }

   private:
    template <class F>
    Status Work(const F& work) {
      all_.Call();
      if (file_->generation != generation_) return Status(Code::kStaleEpoch, "the file has another writer");
      work();
      return all_.loses_answer() ? Unavailable("no answer") : OkStatus();
    }
    SimulatedFiles& all_;
    const std::shared_ptr<File> file_;
    const uint64_t generation_;
  };

  Result<std::unique_ptr<GrowingFile>> Open(std::shared_ptr<File> file) {
    file->writer = process_;
    file->closed = false;
    return std::unique_ptr<GrowingFile>(std::make_unique<Writer>(this, std::move(file)));
  }
  // Bytes that no sync had promised are there in part: some replicas had them.
  void CutOff(File* file) {
    if (file->bytes.size() > file->synced) file->bytes.resize(file->synced + random_() % (file->bytes.size() - file->synced + 1));
  }
  void Call() {
    before_call();
    if (++calls_ >= crash_at_) throw Crash();
  }

  std::map<std::string, std::shared_ptr<File>> files_;
  std::mt19937_64 random_;
  uint64_t calls_ = 0, crash_at_ = UINT64_MAX, process_ = 1;
};

}  // namespace tusk::stream
