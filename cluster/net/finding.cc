#include "cluster/net/finding.h"

#include <algorithm>
#include <tuple>

#include "common/base/json_writer.h"

namespace tusk::cluster {
namespace {

constexpr const char* kWeights[] = {"critical", "warning", "advice"};

const char* NameOf(Finding::Severity severity) { return kWeights[static_cast<size_t>(severity)]; }

// What others wrote must not steer a terminal.
std::string Printable(std::string text) {
  for (char& c : text) c = static_cast<unsigned char>(c) < ' ' || c == 0x7f ? ' ' : c;
  return text;
}

}  // namespace

std::string Count(uint64_t number, const std::string& noun) {
  return std::to_string(number) + " " + noun + (number == 1 ? "" : "s");
}

std::string FirstAndOthers(const std::vector<std::string>& daemons) {
  return daemons.size() == 1 ? daemons.front() : daemons.front() + " and " + Count(daemons.size() - 1, "other daemon");
}

void SortFindings(std::vector<Finding>* findings) {
  std::ranges::stable_sort(*findings, {}, [](const Finding& finding) { return std::tie(finding.severity, finding.kind); });
}

bool AnyWrong(const std::vector<Finding>& findings) {
  return std::ranges::any_of(findings, [](const Finding& finding) { return finding.severity != Finding::Severity::kAdvice; });
}

std::string FindingsText(const std::vector<Finding>& findings, const std::string& healthy) {
  const auto advice = static_cast<uint64_t>(std::ranges::count(findings, Finding::Severity::kAdvice, &Finding::severity));
  const uint64_t wrong = findings.size() - advice;
  std::string text =
      wrong == 0 ? healthy + "\n" : Count(wrong, "thing") + (wrong == 1 ? " is" : " are") + " wrong, worst first\n";
  for (const Finding& finding : findings) {
    std::string severity = NameOf(finding.severity);
    severity.resize(10, ' ');
    text += "\n" + severity + Printable(finding.subject + " " + finding.problem) + "\n";
    if (!finding.cause.empty()) text += "  cause:  " + Printable(finding.cause) + "\n";
    if (!finding.command.empty()) text += "  run:    " + Printable(finding.command) + "\n";
  }
  return text;
}

std::string FindingsJson(const std::vector<Finding>& findings) {
  std::string text;
  JsonWriter json(&text);
  json.Array([&] {
    for (const Finding& finding : findings) {
      json.Object("weight", NameOf(finding.severity), "kind", finding.kind, "subject", finding.subject, "problem",
                  finding.problem, "cause", finding.cause, "command", finding.command);
    }
  });
  return text;
}

}  // namespace tusk::cluster
