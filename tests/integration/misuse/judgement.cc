#include "tests/integration/misuse/judgement.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <filesystem>
#include <string_view>

namespace tusk::testing {
namespace {

constexpr size_t kMaxBytes = 30'000;  // of which arguments of several thousand bytes are a part
// Hadoop's own sentences: scripts know them, and they say enough.
constexpr std::array<std::string_view, 16> kPlain = {"No such file or directory",
                                                     "File exists",
                                                     "Is a directory",
                                                     "Is not a directory",
                                                     "Directory is not empty",
                                                     "Permission denied: user=",
                                                     "Not a zero-length file",
                                                     "are the same file",
                                                     "Must specify '-n name'",
                                                     "Specify one of -b",
                                                     "does not match the expected pattern",
                                                     "Invalid ACL: ",
                                                     "XAttr",
                                                     "No matching attributes found",
                                                     "At least one of the attributes provided was not found",
                                                     "Datanode unreachable"};
// Verbs of Hadoop that cannot be had: the verb itself is what is wrong.
constexpr std::array<std::string_view, 4> kNotHere = {"-deleteBlockPool", "-evictWriters", "-fetchImage", "-reconfig"};
// What may be written instead.
constexpr std::array<std::string_view, 7> kChoices = {"wants ",   "did you mean ", "Usage: ", "lists all",
                                                      "must be ", "expected ",     "at most "};
// What to do: these count where a part of the sentence begins with them ("; name a file"), not "the file cannot be deleted".
constexpr std::array<std::string_view, 18> kOrders = {"add ",    "append ", "check ", "choose ", "copy ", "delete ",
                                                      "free ",   "give ",   "have ",  "leave ",  "make ", "name ",
                                                      "remove ", "run ",    "see ",   "use ",    "wait ", "write "};

template <class Parts>
bool HasAny(std::string_view text, const Parts& parts) {
  return std::any_of(parts.begin(), parts.end(), [&](const auto& part) { return text.find(part) != std::string_view::npos; });
}

bool Advises(std::string_view text) {
  if (HasAny(text, kChoices)) return true;
  for (const std::string_view before : {"; ", ", ", ": ", "? "}) {
    for (size_t at = text.find(before); at != std::string_view::npos; at = text.find(before, at + 1)) {
      const std::string_view part = text.substr(at + before.size());
      if (std::any_of(kOrders.begin(), kOrders.end(), [&](std::string_view order) { return part.starts_with(order); }))
        return true;
    }
  }
  return false;
}

// A part of it, for long ones are shortened and escaped; of a flag with a value the flag.
bool Mentions(std::string_view text, const std::string& argument) {
  const size_t name = argument.find_first_not_of('-');
  if (name == std::string::npos) return text.find(argument) != std::string_view::npos;
  std::string last = argument.substr(argument.rfind('/') + 1);  // of a path: the copy may have another directory
  if (last == "..") last = std::filesystem::path(argument).lexically_normal().parent_path().filename();
  if (!last.empty() && text.find("/" + last) != std::string_view::npos) return true;
  // "-q5" is told as "-q 5".
  const bool with_value = name == 1 && argument.size() > 2;
  if (with_value && text.find("-" + argument.substr(1, 1) + " " + argument.substr(2, 20)) != std::string_view::npos) return true;
  return text.find(argument.substr(name, std::min<size_t>(argument.find('=', name) - name, 20))) != std::string_view::npos;
}

bool HasVerbs(const std::string& command) { return command == "dfs" || command == "fs" || command == "dfsadmin"; }

}  // namespace

std::string WhatIsMissing(const std::vector<std::string>& command, const CommandOutcome& outcome) {
  const std::string said = outcome.out + outcome.err;
  for (const char* internal : {"terminate called", "what():", "std::", "CHECK failed", "Check failed", "basic_string"}) {
    if (said.find(internal) != std::string::npos) return std::string("shows the program's inside: ") + internal;
  }
  if (outcome.exit_code == 0) return "";
  if (outcome.exit_code < 0 || outcome.exit_code > 4) return "an exit code that is not documented";
  if (outcome.exit_code == 3) return "takes the NameNode for dead";
  const bool answers = command.size() > 1 && command[1] == "-test" && outcome.exit_code == 1;
  if (outcome.err.empty()) return answers || outcome.exit_code == 4 ? "" : "no message";
  if (outcome.err.size() > kMaxBytes) return "a message that nobody reads to its end";
  if (outcome.err.back() != '\n') return "a line that does not end";
  const bool about_absence =
      HasAny(outcome.err, std::array{"missing", "Not enough arguments", "needs ", "wants ", "required", "Usage: ", "Must specify",
                                     "Specify one", "there are no", "too early"});
  // The verb stands before each message: it counts only where it is the mistake.
  const bool of_verb = outcome.err.find("unknown ") != std::string::npos || (command.size() > 1 && HasAny(command[1], kNotHere));
  const auto first = command.begin() + static_cast<ptrdiff_t>(of_verb                ? 0
                                                              : HasVerbs(command[0]) ? std::min<size_t>(2, command.size())
                                                                                     : 1);
  const bool names =
      first == command.end() || std::any_of(first, command.end(), [&](const auto& word) { return Mentions(outcome.err, word); });
  if (!names && !about_absence) return "the argument that is wrong";
  return HasAny(outcome.err, kPlain) || Advises(outcome.err) ? "" : "advice";
}

}  // namespace tusk::testing
