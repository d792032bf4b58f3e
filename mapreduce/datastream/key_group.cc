#include "mapreduce/datastream/key_group.h"

#include <glog/logging.h>

#include <bit>
#include <cstring>

namespace tusk::stream {
namespace {

// MurmurHash3, its 32-bit form, by Austin Appleby (public domain).
uint32_t Murmur(std::string_view bytes) {
  constexpr uint32_t kFirst = 0xcc9e2d51, kSecond = 0x1b873593;
  uint32_t hash = 0;
  const auto mix = [](uint32_t block) { return std::rotl(block * kFirst, 15) * kSecond; };
  size_t at = 0;
  for (; at + 4 <= bytes.size(); at += 4) {
    uint32_t block;
    std::memcpy(&block, bytes.data() + at, 4);
    hash = std::rotl(hash ^ mix(block), 13) * 5 + 0xe6546b64;
  }
  uint32_t rest = 0;
  for (size_t i = bytes.size(); i > at; --i) rest = rest << 8 | static_cast<uint8_t>(bytes[i - 1]);
  if (at < bytes.size()) hash ^= mix(rest);
  hash ^= static_cast<uint32_t>(bytes.size());
  hash = (hash ^ hash >> 16) * 0x85ebca6b;
  hash = (hash ^ hash >> 13) * 0xc2b2ae35;
  return hash ^ hash >> 16;
}

}  // namespace

uint32_t KeyGroupOf(std::string_view key, uint32_t groups) { return Murmur(key) % groups; }

KeyGroupRange GroupsOfTask(uint32_t task, uint32_t tasks, uint32_t groups) {
  CHECK_LT(task, tasks);
  return {(task * groups + tasks - 1) / tasks, ((task + 1) * groups - 1) / tasks};
}

uint32_t TaskOfGroup(uint32_t group, uint32_t tasks, uint32_t groups) {
  CHECK_LT(group, groups);
  return group * tasks / groups;
}

}  // namespace tusk::stream
