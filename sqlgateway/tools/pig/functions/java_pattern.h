// Compiles a regular expression for one of its uses in Pig.
//
// Errors: those of hive::Regex.
// Thread: any. The result is for the calling thread only.
#pragma once

#include <memory>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/language/hive/regex.h"

namespace tusk::sql::pig::java {

enum class PatternUse {
  kSearch,
  kWholeText,
  // A constant after MATCHES. If it is simple, Pig gives it to dk.brics.automaton, whose dot matches line ends too.
  kConstantOfMatches
};

Result<std::shared_ptr<hive::Regex>> CompilePattern(std::string_view pattern, PatternUse use);

}  // namespace tusk::sql::pig::java
