#include "common/login/principal_rules.h"

#include <optional>
#include <regex>

#include "common/login/login.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"

namespace tusk::login {
namespace {

constexpr size_t kMaxPrincipalBytes = 256, kMaxRuleBytes = 1024;

// Java quotes text between \Q and \E, which std::regex would take for letters.
std::regex CompileRulePattern(std::string_view java) {
  std::string pattern;
  bool is_quoted = false;
  while (!java.empty()) {
    const bool toggles = java.starts_with(is_quoted ? "\\E" : "\\Q");
    const std::string_view unit = java.substr(0, toggles || (!is_quoted && java[0] == '\\') ? 2 : 1);
    java.remove_prefix(unit.size());
    if (toggles) {
      is_quoted = !is_quoted;
      continue;
    }
    // So it would the classes and anchors that only Java has.
    if (unit.size() == 2 && std::string_view("AGHPRVXZhpz").find(unit[1]) != std::string_view::npos)
      throw std::regex_error(std::regex_constants::error_escape);
    if (is_quoted && unit.find_first_of("\\^$.|?*+()[]{}") == 0) pattern += '\\';
    pattern += unit;
  }
  return std::regex(pattern);
}

}  // namespace

struct PrincipalRules::Rule {
  // `parts` has the realm, and then the components.
  std::optional<std::string> Apply(const std::vector<std::string_view>& parts) const {
    if (parts.size() != components + 1) return std::nullopt;
    std::string name;
    for (size_t at = 0; at < format.size(); ++at) {
      if (format[at] == '$') {
        ++at;
        name += parts[static_cast<size_t>(format[at] - '0')];
      } else {
        name += format[at];
      }
    }
    if (match && !std::regex_match(name, *match)) return std::nullopt;
    using std::regex_constants::format_default, std::regex_constants::format_first_only;
    if (from) name = std::regex_replace(name, *from, to, replaces_all ? format_default : format_first_only);
    return lowers ? text::ToLower(name) : name;
  }

  bool HasValidFormat() const {
    for (size_t at = format.find('$'); at != format.npos; at = format.find('$', at + 1)) {
      if (!text::IsDigit(format[at + 1]) || static_cast<size_t>(format[at + 1] - '0') > components) return false;
    }
    return true;
  }

  size_t components = 0;
  std::string format, to;
  bool replaces_all = false, lowers = false;
  std::optional<std::regex> match{}, from{};
};

Result<PrincipalRules> PrincipalRules::Parse(std::string_view text, std::string default_realm) {
  const std::regex syntax(R"(DEFAULT|RULE:\[(\d):([^\]]*)\](?:\(([^)]*)\))?(?:s/([^/]*)/([^/]*)/(g)?)?/?(L)?)");
  PrincipalRules rules;
  rules.default_realm_ = std::move(default_realm);
  for (text = text::Trim(text); !text.empty(); text = text::Trim(text)) {
    const std::string line(text.substr(0, std::min(text.find('\n'), kMaxRuleBytes)));
    std::smatch found;
    if (!std::regex_search(line, found, syntax, std::regex_constants::match_continuous))
      return InvalidArgument("expected DEFAULT or RULE:[N:FORMAT](MATCH)s/FROM/TO/, found " + line);
    text.remove_prefix(static_cast<size_t>(found.length()));
    if (!found[1].matched) {
      rules.rules_.emplace_back();
      continue;
    }
    Rule rule{std::stoul(found[1]), found[2], found[5], found[6].matched, found[7].matched};
    if (!rule.HasValidFormat()) return InvalidArgument(found.str() + " uses a component that the principal does not have");
    try {
      if (found[3].matched) rule.match = CompileRulePattern(found.str(3));
      if (found[4].matched) rule.from = CompileRulePattern(found.str(4));
    } catch (const std::regex_error&) {
      return InvalidArgument(found.str() + " has a regular expression that is invalid or not supported");
    }
    rules.rules_.push_back(std::make_shared<const Rule>(std::move(rule)));
  }
  return rules;
}

Result<std::string> PrincipalRules::UserOf(const std::string& principal) const {
  const size_t at = principal.find('@');
  // A backslash escapes a separator, so that one principal could pass for another.
  if (at == principal.npos || principal.size() > kMaxPrincipalBytes || principal.find('\\') != principal.npos)
    return Denied("the principal is too long, has no realm, or has an escaped character");
  const std::string name = principal.substr(0, at);
  std::vector<std::string_view> parts = text::SplitNonEmpty(name, "/");
  if (std::ssize(parts) != std::ranges::count(name, '/') + 1) return Denied(principal + " has an empty component");
  parts.insert(parts.begin(), std::string_view(principal).substr(at + 1));
  for (const auto& rule : rules_) {
    std::optional<std::string> user = rule ? rule->Apply(parts) : std::nullopt;
    if (!rule && parts.size() == 2 && parts[0] == default_realm_) user = name;
    if (!user) continue;
    if (net::CheckUserName(*user).ok() && user->find_first_of("/@") == user->npos) return *user;
    return Denied("login.kerberos_rules maps " + principal + " to \"" + *user + "\", which is no user's name");
  }
  return Denied("no rule maps the principal " + principal + " to a user; an administrator can add one to login.kerberos_rules");
}

}  // namespace tusk::login
