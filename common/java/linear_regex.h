// A regular expression of Java that RE2 matches in linear time. RE2 finds the ends of words and lines as Java does in most texts, but
// not in all. A pattern that depends on them is accepted, and fails only for a text in which the two could differ.
//
// Errors: kInvalidArgument; the message gives only the reason.
// Thread: any.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/java/regex.h"

namespace re2 {
class RE2;
}

namespace tusk::java {

class LinearRegex {
 public:
  struct Options {
    // This is kContains or kWholeText.
    RegexUse use = RegexUse::kContains;
    bool dot_matches_all = false;
    int64_t max_memory_bytes = 8 << 20;
  };
  static Result<LinearRegex> Compile(std::string_view pattern, const Options& options);

  Result<bool> Matches(std::string_view utf8) const;
  const std::string& pattern() const { return pattern_; }

 private:
  using Program = std::shared_ptr<const re2::RE2>;

  // Reuses `program_` if the translation is the same.
  Result<Program> CompileFor(RegexOptions texts) const;

  std::string pattern_;
  Options options_;
  // If so, `program_` is right for printable ASCII, and other texts are checked one by one.
  bool depends_on_text_ = false;
  Program program_;
  Program crlf_program_;
};

}  // namespace tusk::java
