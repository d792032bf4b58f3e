#include "tablets/hbase/rpc/waiting_scanners.h"

#include <glog/logging.h>

namespace tusk::tablets::hbase {

void WaitingScanners::Keep(Entry entry) {
  const std::lock_guard lock(mutex_);
  const auto lacks_room = [&] { return entries_.size() >= kMaxScanners || bytes_ + entry.bytes > kMaxBytes; };
  while (!entries_.empty() && (lacks_room() || entry.since - entries_.front().since > kMaxPause)) Drop(entries_.begin());
  bytes_ += entry.bytes;
  const auto kept = entries_.insert(entries_.end(), std::move(entry));
  const bool is_new = by_id_.emplace(kept->id, kept).second;
  CHECK(is_new);
}

std::shared_ptr<RegionScanner> WaitingScanners::Take(uint64_t id, const std::string& user) {
  const std::lock_guard lock(mutex_);
  const auto found = by_id_.find(id);
  if (found == by_id_.end() || found->second->user != user) return nullptr;
  std::shared_ptr<RegionScanner> scanner = std::move(found->second->scanner);
  Drop(found->second);
  return scanner;
}

void WaitingScanners::Drop(std::list<Entry>::iterator entry) {
  bytes_ -= entry->bytes;
  by_id_.erase(entry->id);
  entries_.erase(entry);
}

}  // namespace tusk::tablets::hbase
