#include "workflow/oozie/schema.h"

#include <algorithm>

#include "common/base/try.h"
#include "workflow/oozie/properties.h"

namespace tusk::flow::oozie {
namespace {

struct ElementRule {
  // An element's name, or that of its parent, a slash and its own.
  std::string_view name;
  // Children, and attributes with @. One with ! is required, and one with * may be repeated. "job" stands for kJobParts.
  std::string_view parts;
};

constexpr std::string_view kJobParts =
    "job-tracker resource-manager name-node prepare launcher job-xml* configuration file* archive*";

constexpr ElementRule kElementRules[] = {
    {"workflow-app", "@name! parameters global credentials start! decision* fork* join* kill* action* end! info"},
    {"global", "job-tracker resource-manager name-node launcher job-xml* configuration"},
    {"parameters", "property*"},
    {"configuration", "property*"},
    {"parameters/property", "name! value description"},
    {"property", "name! value! description"},
    {"credentials", "credential*"},
    {"credential", "@name! @type! property*"},
    {"launcher", "memory.mb vcores java-opts env queue sharelib"},
    {"start", "@to!"},
    {"end", "@name!"},
    {"kill", "@name! message!"},
    {"decision", "@name! switch!"},
    {"switch", "case* default!"},
    {"case", "@to!"},
    {"default", "@to!"},
    {"fork", "@name! path!*"},
    {"path", "@start!"},
    {"join", "@name! @to!"},
    {"workflow-app/action", "@name! @cred @retry-max @retry-interval @retry-policy ok! error! info"},
    {"ok", "@to!"},
    {"error", "@to!"},
    {"shell", "job exec! argument* env-var* capture-output"},
    {"pig", "job script! param* argument*"},
    {"hive", "job script query param* argument*"},
    {"hive2", "job jdbc-url password script query param* argument*"},
    {"sqoop", "job command arg*"},
    {"distcp", "job java-opts arg*"},
    {"map-reduce", "job streaming pipes config-class"},
    {"streaming", "mapper reducer record-reader record-reader-mapping* env*"},
    {"pipes", "map reduce inputformat partitioner writer program"},
    {"sub-workflow", "app-path! propagate-configuration configuration"},
    {"fs", "name-node job-xml* configuration delete* mkdir* move* chmod* touchz* chgrp* setrep*"},
    {"prepare", "delete* mkdir*"},
    {"delete", "@path! @skip-trash"},
    {"mkdir", "@path!"},
    {"touchz", "@path!"},
    {"move", "@source! @target!"},
    {"chmod", "@path! @permissions! @dir-files recursive"},
    {"chgrp", "@path! @group! @dir-files recursive"},
    {"setrep", "@path! @replication-factor!"},
    {"coordinator-app",
     "@name! @frequency! @start! @end! @timezone! parameters controls datasets input-events input-logic output-events "
     "action!"},
    {"controls", "timeout concurrency execution throttle"},
    {"datasets", "include* dataset*"},
    {"dataset", "@name! @frequency! @initial-instance! @timezone! uri-template! done-flag"},
    {"input-events", "data-in*"},
    {"input-events/data-in", "@name! @dataset! instance* start-instance end-instance"},
    {"input-logic", "and* or* combine* data-in*"},
    {"and", "@name @min @wait and* or* combine* data-in*"},
    {"or", "@name @min @wait and* or* combine* data-in*"},
    {"combine", "@name @min @wait data-in*"},
    {"combine/data-in", "@dataset!"},
    {"data-in", "@name @dataset! @min @wait"},
    {"output-events", "data-out*"},
    {"data-out", "@name! @dataset! @nocleanup instance!"},
    {"coordinator-app/action", "workflow! info"},
    {"workflow", "app-path! configuration"},
    {"info",
     "nominal-time! should-start should-end! max-duration alert-events alert-contact notification-msg upstream-apps app-name "
     "parent-client-id parent-sla-id dev-contact qa-contact se-contact alert-frequency alert-percentage job-data"},
    {"bundle-app", "@name! parameters controls coordinator!*"},
    {"bundle-app/controls", "kick-off-time"},
    {"coordinator", "@name! @critical @enabled app-path! configuration"},
};

const ElementRule* RuleFor(const std::string& parent, const std::string& name) {
  for (const std::string& key : {parent + "/" + name, name}) {
    const auto* const found = std::ranges::find(kElementRules, key, &ElementRule::name);
    if (found != std::end(kElementRules)) return found;
  }
  return nullptr;
}

Status CheckElement(const Element& element, const std::string& parent) {
  const ElementRule* const rule = RuleFor(parent, element.name);
  const std::string tag = "<" + element.name + ">";
  std::string parts(rule == nullptr ? "" : rule->parts);
  if (parts.starts_with("job ")) parts.replace(0, 3, kJobParts);
  std::vector<std::string> known;
  for (const std::string& part : SplitList(parts, " ")) {
    const std::string name = part.substr(0, part.find_first_of("!*"));
    const size_t count = name[0] == '@' ? element.attributes.count(name.substr(1)) : element.All(name).size();
    if (count == 0 && part.find('!') != part.npos)
      return element.Refuse(tag + " lacks " + (name[0] == '@' ? "the attribute " + name.substr(1) : "<" + name + ">"));
    if (count > 1 && !part.ends_with('*')) return element.Refuse(tag + " has more than one <" + name + ">");
    known.push_back(name);
  }
  for (const auto& [name, value] : element.attributes) {
    if (std::ranges::count(known, "@" + name) == 0)
      return element.Refuse("the attribute " + name + " of " + tag + " is not supported");
  }
  const bool is_action = element.name == "action" && parent == "workflow-app";
  for (const Element& child : element.children) {
    if (std::ranges::count(known, child.name) == 0 && !is_action)
      return child.Refuse("<" + child.name + "> is not supported in " + tag);
    if (!is_action || RuleFor(element.name, child.name) != nullptr) TUSK_TRY(CheckElement(child, element.name));
  }
  if (is_action && element.children.size() != 3 + element.All("info").size())
    return element.Refuse("<action> needs exactly one action besides <ok> and <error>");
  return OkStatus();
}

}  // namespace

Status CheckSchema(const Element& root) { return CheckElement(root, ""); }

}  // namespace tusk::flow::oozie
