#include "dfs/protocol/glob.h"

#include <algorithm>

#include <cwctype>
#include "common/base/json_text.h"

namespace tusk::dfs {
namespace {

constexpr size_t kMaxAlternatives = 1024;

std::string_view FirstCharacter(std::string_view text) { return text.substr(0, std::max<size_t>(Utf8SequenceLength(text), 1)); }

// Matches a POSIX name such as [:digit:], which stands for ASCII characters. Returns its length, or 0 if there is none.
size_t MatchClassName(std::string_view pattern, char first_byte, bool* found) {
  if (!pattern.starts_with("[:")) return 0;
  const size_t end = pattern.substr(0, sizeof "[:xdigit:]").find(":]", 2);
  if (end == pattern.npos) return 0;
  const std::wctype_t type = std::wctype(std::string(pattern.substr(2, end - 2)).c_str());
  if (type == 0) return 0;
  const auto byte = static_cast<unsigned char>(first_byte);
  if (byte < 0x80 && std::iswctype(byte, type) != 0) *found = true;
  return end + 2;
}

// Matches the class that begins at pattern[0] == '['; its length, or 0 when it is not closed.
size_t MatchClass(std::string_view pattern, std::string_view character, bool* matches) {
  size_t at = 1;
  const bool negated = at < pattern.size() && (pattern[at] == '^' || pattern[at] == '!');
  if (negated) ++at;
  bool found = false;
  const size_t first = at;
  while (at < pattern.size() && (pattern[at] != ']' || at == first)) {
    if (const size_t length = MatchClassName(pattern.substr(at), character[0], &found); length > 0) {
      at += length;
      continue;
    }
    if (pattern[at] == '\\' && at + 1 < pattern.size()) ++at;
    const std::string_view low = FirstCharacter(pattern.substr(at));
    std::string_view high = low;
    at += low.size();
    if (at + 1 < pattern.size() && pattern[at] == '-' && pattern[at + 1] != ']') {
      if (pattern[at + 1] == '\\' && at + 2 < pattern.size()) ++at;
      high = FirstCharacter(pattern.substr(at + 1));
      at += 1 + high.size();
    }
    // The bytes of UTF-8 have the order of the characters.
    found = found || (low <= character && character <= high);
  }
  if (at >= pattern.size()) return 0;
  *matches = found != negated;
  return at + 1;
}

struct Step {
  size_t pattern = 0, name = 0;  // bytes; 0: no match
};

// The first part of the pattern, which is no star, against the front of a name that is not empty.
Step MatchOne(std::string_view pattern, std::string_view name) {
  const std::string_view character = FirstCharacter(name);
  if (pattern[0] == '?') return {1, character.size()};
  if (pattern[0] == '[') {
    bool matches = false;
    const size_t length = MatchClass(pattern, character, &matches);
    if (length > 0) return matches ? Step{length, character.size()} : Step{};
  }
  const size_t escape = pattern[0] == '\\' && pattern.size() > 1 ? 1 : 0;
  return pattern[escape] == name[0] ? Step{escape + 1, 1} : Step{};
}

}  // namespace

bool HasGlob(std::string_view path) { return path.find_first_of("*?[{\\") != std::string_view::npos; }

bool GlobMatches(std::string_view pattern, std::string_view name) {
  size_t p = 0, n = 0, star = std::string_view::npos, star_name = 0;
  while (n < name.size()) {
    if (p < pattern.size() && pattern[p] == '*') {
      star = p++;
      star_name = n;
      continue;
    }
    if (const Step step = p < pattern.size() ? MatchOne(pattern.substr(p), name.substr(n)) : Step{}; step.pattern > 0) {
      p += step.pattern;
      n += step.name;
      continue;
    }
    if (star == std::string_view::npos) return false;
    p = star + 1;  // let the last star take one more character
    n = star_name += FirstCharacter(name.substr(star_name)).size();
  }
  while (p < pattern.size() && pattern[p] == '*') ++p;
  return p == pattern.size();
}

Result<std::vector<std::string>> ExpandBraces(std::string_view pattern) {
  std::vector<std::string> done, open{std::string(pattern)};
  const auto too_many = [&] {
    return InvalidArgument("the pattern '" + std::string(pattern.substr(0, 100)) + "' has more than " +
                           std::to_string(kMaxAlternatives) + " alternatives; write a shorter one");
  };
  while (!open.empty()) {
    if (done.size() + open.size() > kMaxAlternatives) return too_many();
    const std::string text = std::move(open.back());
    open.pop_back();
    size_t begin = std::string::npos, depth = 0, end = std::string::npos;
    std::vector<size_t> cuts;
    for (size_t i = 0; i < text.size() && end == std::string::npos; ++i) {
      if (text[i] == '\\') {
        ++i;
      } else if (text[i] == '{') {
        if (depth++ == 0) begin = i;
      } else if (text[i] == '}' && depth > 0) {
        if (--depth == 0) end = i;
      } else if (text[i] == ',' && depth == 1) {
        cuts.push_back(i);
      }
    }
    if (end == std::string::npos) {
      done.push_back(text);
      continue;
    }
    cuts.push_back(end);
    if (cuts.size() > kMaxAlternatives) return too_many();
    size_t from = begin + 1;
    for (const size_t cut : cuts) {
      open.push_back(text.substr(0, begin) + text.substr(from, cut - from) + text.substr(end + 1));
      from = cut + 1;
    }
  }
  std::sort(done.begin(), done.end());
  return done;
}

}  // namespace tusk::dfs
