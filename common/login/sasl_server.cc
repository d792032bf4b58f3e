#include "common/login/sasl_server.h"

#include <array>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/delimited.h"

namespace tusk::login {
namespace {

using NamedProtection = std::pair<std::string_view, Protection>;
constexpr std::array<NamedProtection, 3> kProtectionWords{
    {{"privacy", kPrivacy}, {"integrity", kIntegrity}, {"authentication", kAuthentication}}};

}  // namespace

Result<Protections> ParseProtections(std::string_view list) {
  Protections protections = 0;
  for (const std::string_view given : text::SplitNonEmpty(list, ", ")) {
    const std::string word = text::ToLower(given);
    const auto* const found = std::ranges::find(kProtectionWords, word, &NamedProtection::first);
    if (found == kProtectionWords.end()) return InvalidArgument(word + " is none of privacy, integrity and authentication");
    protections |= found->second;
  }
  return protections;
}

std::string ProtectionsText(Protections protections) {
  std::string list;
  for (const auto& [word, protection] : kProtectionWords) {
    if ((protections & protection) != 0) list.append(list.empty() ? "" : ",").append(word);
  }
  return list;
}

}  // namespace tusk::login
