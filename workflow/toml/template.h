// A text with placeholders: times such as ${day-1} and ${hour:%Y/%m/%d/%H}, parameters, and outputs of steps.
//
// Errors: kInvalidArgument.
// Thread: values.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "workflow/model/flow.h"
#include "workflow/toml/quoting.h"

namespace tusk::flow {

struct Parameter;
using Parameters = std::map<std::string, Parameter, std::less<>>;

struct Placeholder {
  enum class Kind { kYear, kMonth, kDay, kWeekday, kHour, kMinute, kTime, kFlow, kUser, kParameter, kOutput };
  Slot slot{};
  Kind kind = Kind::kTime;
  int offset = 0;        // In the unit of `kind`.
  std::string format{};  // As for strftime.
  std::string name{};    // Of the parameter or the output.
  std::string step{};
};

// What placeholders get their values from.
struct TemplateScope {
  const RunContext& context;
  const Zone& zone;
  const Parameters& parameters;
  // Adds a mark to each hour that the zone's clocks show for the second time, so that its text differs from the first one's.
  bool marks_repeated_hours = false;
};

class Template {
 public:
  static Result<Template> Parse(std::string text, Language language, const Parameters& parameters);
  // `environment` is needed only for a shell's script.
  Result<std::string> Expand(const TemplateScope& scope, Properties* environment = nullptr) const;

  const std::string& text() const { return text_; }
  const std::vector<Placeholder>& placeholders() const { return placeholders_; }

 private:
  std::string text_;
  std::vector<Placeholder> placeholders_;
};

struct Parameter {
  Template value{};  // The default. It may contain times.
  std::optional<std::string> given{};
  bool is_number = false;
};

// Returns whether a placeholder of this name has a meaning of its own.
bool IsBuiltInName(std::string_view name);

}  // namespace tusk::flow
