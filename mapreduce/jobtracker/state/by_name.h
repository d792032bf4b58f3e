// A hash table by job id or other name, whose values stay where they are. A string_view can be looked up without a copy.
//
// Each report of an attempt looks its job up in several of these. With many jobs, the linked buckets of std::unordered_map would
// cost three cache misses each time, and this costs about one.
// Thread: values.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include <glog/logging.h>

namespace tusk::mr::jobtracker {

template <class Value>
class ByName {
 public:
  // These return null if there is none.
  Value* Find(std::string_view name) {
    const auto found = entries_.find(name);
    return found == entries_.end() ? nullptr : &found->second->value;
  }
  const Value* Find(std::string_view name) const { return const_cast<ByName*>(this)->Find(name); }
  Value& At(std::string_view name) { return *CHECK_NOTNULL(Find(name)); }
  const Value& At(std::string_view name) const { return *CHECK_NOTNULL(Find(name)); }

  Value& FindOrAdd(std::string_view name) {
    if (Value* known = Find(name)) return *known;
    auto entry = std::make_unique<Entry>(name);
    const std::string_view key = entry->name;
    return entries_.emplace(key, std::move(entry)).first->second->value;
  }
  void Erase(std::string_view name) { entries_.erase(name); }

 private:
  struct Entry {
    explicit Entry(std::string_view own_name) : name(own_name) {}
    const std::string name;
    Value value{};
  };
  boost::unordered_flat_map<std::string_view, std::unique_ptr<Entry>, std::hash<std::string_view>> entries_;
};

}  // namespace tusk::mr::jobtracker
