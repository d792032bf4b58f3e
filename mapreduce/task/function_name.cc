#include "mapreduce/task/function_name.h"

#include <algorithm>

namespace tusk::mr {
namespace {

// Returns the length of the word at the start of `text` whose brackets and spaces are part of a name, or 0.
size_t LengthOfLiteralWord(std::string_view text) {
  constexpr std::string_view kWords[] = {"(anonymous namespace)",
                                         "operator()",
                                         "operator<=>",
                                         "operator<<",
                                         "operator>>",
                                         "operator->",
                                         "operator<",
                                         "operator>",
                                         "operator "};
  const auto* const word = std::ranges::find_if(kWords, [text](std::string_view one) { return text.starts_with(one); });
  return word == std::end(kWords) ? 0 : word->size();
}

}  // namespace

std::string_view ShortenFunctionName(std::string_view demangled, std::span<char> to) {
  // The compiler's copies and parts of a function, such as "[clone .cold]", are one function to its author.
  demangled = demangled.substr(0, demangled.find(" [clone ."));
  size_t size = 0, depth = 0;
  bool has_parameters = false;
  while (!demangled.empty()) {
    const size_t word_length = LengthOfLiteralWord(demangled);
    const char single = word_length == 0 ? demangled.front() : '\0';
    const std::string_view piece = demangled.substr(0, std::max<size_t>(word_length, 1));
    demangled.remove_prefix(piece.size());
    if ((single == '>' || single == ')') && depth > 0) --depth;
    if (depth == 0) size += piece.copy(to.data() + size, to.size() - size);
    if (single == '<' || single == '(') ++depth;
    // Parentheses without a name before them are those of a return type, `decltype (...)`.
    if (single == '(' && depth == 1 && size > 1) has_parameters = true;
    const bool ends_return_type = single == ' ' && depth == 0 && !has_parameters && !demangled.starts_with('<');
    if (ends_return_type) size = 0;
  }
  return {to.data(), size};
}

CodeOwner OwnerOfFunction(std::string_view name, std::string_view file) {
  constexpr std::string_view kSystemPrefixes[] = {"std::", "_", "operator new", "operator delete", "google::"};
  const bool is_system_library = (file.starts_with("/lib") || file.starts_with("/usr/lib")) && file.find(".so") != file.npos;
  const bool has_system_name = std::ranges::any_of(kSystemPrefixes, [name](auto prefix) { return name.starts_with(prefix); });
  // Every stack ends with main, which is never the answer.
  if (is_system_library || has_system_name || name.empty() || name == "main") return CodeOwner::kSystem;
  return name.starts_with("tusk::") ? CodeOwner::kTusk : CodeOwner::kJob;
}

}  // namespace tusk::mr
