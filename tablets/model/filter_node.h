// One part of a compiled row filter. filter_compiler.cc builds the tree, and row_filter.cc evaluates it.
#pragma once

#include <re2/re2.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tablets/protocol/messages.h"

namespace tusk::tablets {

struct FilterNode {
  const bt::RowFilter* filter = nullptr;
  // A pattern is one of these two. Most patterns are plain names, which need not be compiled for each read.
  std::optional<std::string> exact_name;
  std::unique_ptr<RE2> regex;
  // The parts of a chain or interleave. A condition has three: the predicate, and the filters for true and false.
  std::vector<FilterNode> parts;

  bool Matches(std::string_view bytes) const {
    if (exact_name) return bytes == *exact_name;
    return RE2::FullMatch(re2::StringPiece(bytes.data(), bytes.size()), *regex);
  }
};

}  // namespace tusk::tablets
