// Compares Words (mapreduce/api/words.h) with known values and with the C library's isspace. It needs no library but the standard one,
// so that tests/system/install/portability/run can build it for another processor.
#include <cctype>
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/api/words.h"

namespace {

using WordList = std::vector<std::string>;

WordList SplitWithWords(std::string_view line) {
  WordList words;
  for (const std::string_view word : tusk::mr::Words(line)) words.emplace_back(word);
  return words;
}

WordList SplitWithIsspace(std::string_view line) {
  WordList words;
  bool in_word = false;
  for (const char byte : line) {
    const bool is_space = std::isspace(static_cast<unsigned char>(byte)) != 0;
    if (!is_space && !in_word) words.emplace_back();
    if (!is_space) words.back() += byte;
    in_word = !is_space;
  }
  return words;
}

}  // namespace

int main() {
  int passed = 0, failed = 0;
  const auto expect = [&](std::string_view line, const WordList& expected) {
    ++(SplitWithWords(line) == expected ? passed : failed);
  };
  expect("", {});
  expect(" \t\n\v\f\r \t\n\v\f\r \t\n\v\f\r", {});
  expect("  the quick\tbrown\r\nfox jumps ", {"the", "quick", "brown", "fox", "jumps"});
  expect("na\xc3\xafve \x89\xa0\xff no-break\xc2\xa0space", {"na\xc3\xafve", "\x89\xa0\xff", "no-break\xc2\xa0space"});

  // Every byte at every position of lines that end before, at and after the edges of the 16-byte and 64-byte steps.
  for (const size_t size : {1U, 15U, 16U, 17U, 63U, 64U, 65U, 130U}) {
    for (size_t position = 0; position < size; ++position) {
      for (int byte = 0; byte < 256; ++byte) {
        for (const char filler : {' ', 'x'}) {
          std::string line(size, filler);
          line[position] = static_cast<char>(byte);
          expect(line, SplitWithIsspace(line));
        }
      }
    }
  }
  std::printf("%d passed, %d failed\n", passed, failed);
  return failed == 0 ? 0 : 1;
}
