// What Java 17, Joda-Time and Hadoop answer. Every feature that imitates them is tested with the same table.
// An answer is "error" if the peer throws an exception. Add cases to WriteAnswers.java, and run `regenerate`.
//
// Thread: constants and pure functions.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "common/base/result.h"

namespace tusk::java_answers {

struct Regex {
  const char* pattern;
  const char* text;
  const char* replaced;  // by <$0>
  const char* matches_whole;
  const char* is_found_with_dotall;
  bool may_exceed_re2;

  bool AllowsRefusal(const Status& status) const {
    return may_exceed_re2 && status.message().find("RE2 cannot match") != std::string::npos;
  }
};

// Each text is what toString returns for the number that it spells.
struct Number {
  const char* of_double;
  const char* of_float;
};

struct FormattedDate {
  const char* pattern;
  int64_t millis;
  int32_t offset_s;
  const char* zone;
  const char* simple_date_format;
  const char* date_time_formatter;
  const char* joda_time;
};

// The answers are seconds since 1970.
struct ParsedDate {
  const char* pattern;
  const char* text;
  const char* simple_date_format;
  const char* date_time_formatter;
  const char* joda_time;
};

struct Glob {
  const char* pattern;
  const char* names;  // of kFileNames
};

#include "tests/harness/java_answers/tables.inc"

// These write a result as the tables do.
inline std::string Answer(bool value) { return value ? "true" : "false"; }
inline std::string Answer(const Result<std::string>& text) { return text.ok() ? *text : "error"; }
inline std::string Answer(const std::multiset<std::string>& paths) {
  std::string names;
  for (const std::string& path : paths) names += path.substr(path.rfind('/') + 1) + " ";
  return names;
}

}  // namespace tusk::java_answers
