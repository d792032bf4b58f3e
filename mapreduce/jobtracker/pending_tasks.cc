#include "mapreduce/jobtracker/pending_tasks.h"

#include <bit>

namespace tusk::mr::jobtracker {

void PendingTasks::Add(TaskKind kind, uint32_t index, const std::vector<std::string>& hosts, std::vector<std::string> avoid) {
  avoid_.erase({kind, index});
  if (!avoid.empty()) avoid_[{kind, index}] = std::move(avoid);
  Bitmap& waiting = waiting_[static_cast<size_t>(kind)];
  if (waiting.Has(index)) return;
  if (index / 64 >= waiting.words.size()) waiting.words.resize(index / 64 + 1);
  waiting.words[index / 64] |= uint64_t{1} << (index % 64);
  waiting.first_word = std::min<size_t>(waiting.first_word, index / 64);
  ++waiting.count;
  if (kind != TaskKind::kMap) return;
  for (const std::string& name : hosts) {
    HostMaps& host = by_host_[name];
    if (host.sorted == host.maps.size() && (host.maps.empty() || host.maps.back() < index)) ++host.sorted;
    host.maps.push_back(index);
  }
}

void PendingTasks::Remove(TaskKind kind, uint32_t index) {
  Bitmap& waiting = waiting_[static_cast<size_t>(kind)];
  if (!waiting.Has(index)) return;
  avoid_.erase({kind, index});
  waiting.words[index / 64] &= ~(uint64_t{1} << (index % 64));
  if (--waiting.count == 0 && kind == TaskKind::kMap) by_host_.clear();
}

void PendingTasks::Clear() { *this = {}; }

std::optional<uint32_t> PendingTasks::Bitmap::Next(uint32_t from) const {
  while (first_word < words.size() && words[first_word] == 0) ++first_word;
  for (size_t at = std::max<size_t>(first_word, from / 64); at < words.size(); ++at) {
    const uint64_t word = at == from / 64 ? words[at] >> (from % 64) << (from % 64) : words[at];
    if (word != 0) return static_cast<uint32_t>(64 * at) + static_cast<uint32_t>(std::countr_zero(word));
  }
  return std::nullopt;
}

std::optional<uint32_t> PendingTasks::NextOn(const HostMaps& host, uint32_t from) const {
  const auto waits = [this](uint32_t map) { return Of(TaskKind::kMap).Has(map); };
  std::vector<uint32_t>& maps = host.maps;
  if (host.sorted < maps.size()) {
    const auto added = maps.begin() + static_cast<ptrdiff_t>(host.sorted);
    std::sort(added, maps.end());
    std::inplace_merge(maps.begin(), added, maps.end());
    maps.erase(std::unique(maps.begin(), maps.end()), maps.end());
    std::erase_if(maps, [&waits](uint32_t map) { return !waits(map); });
    host.first = 0;
    host.sorted = maps.size();
  }
  while (host.first < maps.size() && !waits(maps[host.first])) ++host.first;
  auto next = maps.begin() + static_cast<ptrdiff_t>(host.first);
  if (next != maps.end() && *next < from) next = std::find_if(std::lower_bound(next, maps.end(), from), maps.end(), waits);
  return next == maps.end() ? std::nullopt : std::optional(*next);
}

std::optional<uint32_t> PendingTasks::Next(TaskKind kind, const HostMaps* host, uint32_t from) const {
  return host == nullptr ? Of(kind).Next(from) : NextOn(*host, from);
}

const PendingTasks::HostMaps* PendingTasks::on_host(const std::string& host) const {
  const auto found = by_host_.find(host);
  if (found == by_host_.end()) return nullptr;
  if (NextOn(found->second, 0)) return &found->second;
  // A host that is not listed is found to be missing much faster, and a job near its end is asked about all hosts again and again.
  by_host_.erase(found);
  return nullptr;
}

std::span<const std::string> PendingTasks::avoids(TaskKind kind, uint32_t index) const {
  const auto found = avoid_.find({kind, index});
  if (found == avoid_.end()) return {};
  return found->second;
}

}  // namespace tusk::mr::jobtracker
