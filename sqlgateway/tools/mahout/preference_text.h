// Reads lines of integer ids, separated by commas or tabs: "user,item,value", "user,item", or one id.
//
// Empty lines are skipped, and so are fields after those that are asked for. The text may be in UTF-8 or UTF-16.
// Errors: kInvalidArgument, with the number of the line.
// Thread: one.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/text/encoding.h"

namespace tusk::sql::mahout {

struct Preference {
  int64_t user = 0, item = 0;
  float value = 1;
};

// A line of kId has its id in both `user` and `item`.
enum class LineFormat { kId, kPair, kPairWithValue };

class PreferenceParser {
 public:
  static constexpr size_t kMaxLineBytes = 1 << 16;

  PreferenceParser(LineFormat format, std::vector<Preference>& out) : format_(format), out_(out) {}
  // Takes the next bytes of one file. `last` says that none follow.
  Status Add(std::string_view bytes, bool last);

 private:
  Status ParseLine(std::string_view line);

  const LineFormat format_;
  std::vector<Preference>& out_;
  text::TextDecoder decoder_ = text::TextDecoder::Make("").value();
  std::string pending_;
  uint64_t line_number_ = 1;
  bool after_carriage_return_ = false;
};

}  // namespace tusk::sql::mahout
