// The words of a line: maximal runs of bytes that are not white space in the C locale (space, \t, \n, \v, \f, \r).
//
//   for (std::string_view word : Words(line)) ...
// Thread: a value; points into the line.
#pragma once

#ifdef __SSE2__
#include <emmintrin.h>
#endif

#include <algorithm>
#include <bit>
#include <cstdint>
#include <iterator>
#include <string_view>
#include <utility>

namespace tusk::mr {

namespace words_internal {

inline bool IsSpace(char c) { return c == ' ' || static_cast<unsigned char>(c - '\t') <= '\r' - '\t'; }

// Bit i: byte i of these 16 belongs to a word.
inline uint64_t WordBytesOf16(const char* at) {
#ifdef __SSE2__
  const __m128i bytes = _mm_loadu_si128(reinterpret_cast<const __m128i*>(at));
  const __m128i control = _mm_subs_epu8(_mm_sub_epi8(bytes, _mm_set1_epi8('\t')), _mm_set1_epi8('\r' - '\t'));
  const __m128i space = _mm_or_si128(_mm_cmpeq_epi8(bytes, _mm_set1_epi8(' ')), _mm_cmpeq_epi8(control, _mm_setzero_si128()));
  return static_cast<uint16_t>(~_mm_movemask_epi8(space));
#else
  uint64_t bits = 0;
  for (size_t i = 0; i < 16; ++i) bits |= uint64_t{!IsSpace(at[i])} << i;
  return bits;
#endif
}

// Bit i: the line has a byte at `from` + i, and it belongs to a word. Nothing outside the line is read.
inline uint64_t WordBytes(std::string_view line, size_t from) {
  uint64_t bits = 0;
  if (line.size() < 16) {
    for (size_t i = 0; i < line.size(); ++i) bits |= uint64_t{!IsSpace(line[i])} << i;
    return bits;
  }
  // Loads that would pass the end are moved back, and overlap.
  const size_t last = line.size() - 16, first = std::min(from, last);
  for (size_t step = 0; step < 64; step += 16) {
    const size_t at = std::min(first + step, last);
    bits |= WordBytesOf16(line.data() + at) << (at - first);
  }
  return bits >> (from - first);
}

}  // namespace words_internal

class Words {
 public:
  explicit Words(std::string_view line) : line_(line) {}

  class Iterator {
   public:
    using value_type = std::string_view;
    using difference_type = std::ptrdiff_t;
    Iterator(const char* at, const char* end) : line_(at, end) { Find(); }
    std::string_view operator*() const { return {line_.data() + begin_, end_ - begin_}; }
    Iterator& operator++() {
      Find();
      return *this;
    }
    void operator++(int) { Find(); }
    bool operator==(std::default_sentinel_t) const { return begin_ == line_.size(); }

   private:
    void Find() {
      begin_ = NextEdge();
      end_ = NextEdge();
    }
    // Where the next word begins or ends. 64 bytes are looked at together: a loop over a word's bytes would end at a branch that
    // no processor foresees.
    size_t NextEdge() {
      while (edges_ == 0) {
        if (seen_ >= line_.size()) return line_.size();
        const uint64_t before = std::exchange(word_bytes_, words_internal::WordBytes(line_, seen_));
        edges_ = word_bytes_ ^ (word_bytes_ << 1 | before >> 63);
        seen_ += 64;
      }
      const size_t edge = seen_ - 64 + static_cast<size_t>(std::countr_zero(edges_));
      edges_ &= edges_ - 1;
      return edge;
    }
    std::string_view line_;
    size_t begin_ = 0, end_ = 0;  // of the word
    size_t seen_ = 0;
    uint64_t word_bytes_ = 0, edges_ = 0;  // of the 64 bytes before seen_; the edges that were not passed yet
  };
  Iterator begin() const { return {line_.data(), line_.data() + line_.size()}; }
  std::default_sentinel_t end() const { return {}; }

 private:
  std::string_view line_;
};

}  // namespace tusk::mr
