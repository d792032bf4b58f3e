// Objects by small numbers, in chunks that never move and are made as they are needed: no doubling of a large table, and four
// bytes for a reference. Number 0 is nobody's.
//
// Thread: its owner's.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

namespace tusk::coordination {

template <class T>
class Slab {
 public:
  T& operator[](uint32_t number) { return (*chunks_[number / kChunkSize])[number % kChunkSize]; }
  const T& operator[](uint32_t number) const { return (*chunks_[number / kChunkSize])[number % kChunkSize]; }

  uint32_t Allocate() {
    if (!free_.empty()) {
      const uint32_t number = free_.back();
      free_.pop_back();
      return number;
    }
    Reach(end_);
    return end_++;
  }
  void Release(uint32_t number) {
    (*this)[number] = T();
    free_.push_back(number);
  }
  // One past the highest number in use ever since.
  uint32_t end() const { return end_; }

  // To fill in any order, then to find what was left out.
  T& Place(uint32_t number) {
    Reach(number);
    if (number >= end_) end_ = number + 1;
    return (*this)[number];
  }
  bool Exists(uint32_t number) const { return number < end_ && chunks_[number / kChunkSize] != nullptr; }
  template <class IsFree>
  void CollectFree(IsFree is_free) {
    free_.clear();
    for (uint32_t number = end_; --number > 0;) {
      Reach(number);
      if (is_free((*this)[number])) free_.push_back(number);
    }
  }

 private:
  static constexpr uint32_t kChunkSize = 128;
  void Reach(uint32_t number) {
    if (chunks_.size() <= number / kChunkSize) chunks_.resize(number / kChunkSize + 1);
    auto& chunk = chunks_[number / kChunkSize];
    if (chunk == nullptr) chunk = std::make_unique<std::array<T, kChunkSize>>();
  }

  std::vector<std::unique_ptr<std::array<T, kChunkSize>>> chunks_;
  std::vector<uint32_t> free_;
  uint32_t end_ = 1;
};

}  // namespace tusk::coordination
