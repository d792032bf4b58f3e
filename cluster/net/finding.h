// Something that is wrong, as `tusk doctor` and `tusk net check` tell it: what, why, and the command that helps.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

namespace tusk::cluster {

struct Finding {
  // Advice costs speed or safety later; the rest is wrong now.
  enum class Severity { kCritical, kWarning, kAdvice };
  Severity severity = Severity::kWarning;
  std::string kind;     // for programs: "node-down"
  std::string subject;  // whom it is about: "node2/datanode"
  std::string problem;  // a sentence without its subject: "does not answer"
  std::string cause;
  std::string command;  // what to run next
};

// Worst first; equal ones by kind, so that ten dead nodes stand together.
void SortFindings(std::vector<Finding>* findings);
bool AnyWrong(const std::vector<Finding>& findings);  // advice does not count

// The page: a line that counts them, then three lines each. `healthy`: what is said instead when there is nothing.
std::string FindingsText(const std::vector<Finding>& findings, const std::string& healthy);
// A list of objects, for programs.
std::string FindingsJson(const std::vector<Finding>& findings);

// "1 node", "3 nodes".
std::string Count(uint64_t number, const std::string& noun);
// Returns "namenode" or "namenode and 3 other daemons". `daemons` must not be empty.
std::string FirstAndOthers(const std::vector<std::string>& daemons);

}  // namespace tusk::cluster
