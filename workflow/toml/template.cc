#include "workflow/toml/template.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <ctime>

#include "common/base/nearest.h"
#include "common/base/try.h"

namespace tusk::flow {
namespace {

using PlaceholderKind = Placeholder::Kind;

constexpr int kMaxTimeOffset = 100'000;

struct BuiltIn {
  std::string_view name;
  PlaceholderKind kind;
  std::string_view format;
};
constexpr BuiltIn kBuiltIns[] = {{"year", PlaceholderKind::kYear, "%Y"},    {"month", PlaceholderKind::kMonth, "%Y-%m"},
                                 {"day", PlaceholderKind::kDay, "%F"},      {"weekday", PlaceholderKind::kWeekday, "%a"},
                                 {"hour", PlaceholderKind::kHour, "%FT%H"}, {"minute", PlaceholderKind::kMinute, "%FT%H:%M"},
                                 {"time", PlaceholderKind::kTime, ""},      {"flow", PlaceholderKind::kFlow, ""},
                                 {"user", PlaceholderKind::kUser, ""}};

// Reads what follows the name of a time, such as -1:%Y%m%d.
Status ReadOffsetAndFormat(std::string_view rest, Placeholder* placeholder) {
  if (placeholder->kind < PlaceholderKind::kTime && (rest.starts_with('-') || rest.starts_with('+'))) {
    unsigned amount = 0;
    const auto [end, error] = std::from_chars(rest.data() + 1, rest.data() + rest.size(), amount);
    if (error != std::errc() || amount > kMaxTimeOffset)
      return InvalidArgument("the offset must be a number up to 100000, as in ${day-1}");
    placeholder->offset = rest[0] == '-' ? -static_cast<int>(amount) : static_cast<int>(amount);
    rest.remove_prefix(static_cast<size_t>(end - rest.data()));
  }
  if (rest.empty()) return OkStatus();
  if (placeholder->kind > PlaceholderKind::kTime || rest[0] != ':' || rest.find('%') == rest.npos)
    return InvalidArgument("write a time as in ${day}, ${day-1} or ${hour-1:%Y/%m/%d/%H}");
  placeholder->format = rest.substr(1);
  for (size_t at = rest.find('%'); at != rest.npos; at = rest.find('%', at + 2)) {
    if (at + 1 == rest.size() || std::string_view("YymdHMSFTjauGVsz%").find(rest[at + 1]) == std::string_view::npos)
      return InvalidArgument("a format may have %Y %y %m %d %H %M %S %F %T %j %a %u %G %V %s %z and %%");
  }
  return OkStatus();
}

Status ReadPlaceholder(std::string_view inside, Language language, const Parameters& parameters, Placeholder* placeholder) {
  if (const size_t dot = inside.find('.', 5); inside.starts_with("step.") && dot != inside.npos) {
    *placeholder = {.slot = placeholder->slot,
                    .kind = PlaceholderKind::kOutput,
                    .name = std::string(inside.substr(dot + 1)),
                    .step = std::string(inside.substr(5, dot - 5))};
    return OkStatus();
  }
  if (parameters.contains(inside)) {
    placeholder->kind = PlaceholderKind::kParameter;
    placeholder->name = inside;
    return OkStatus();
  }
  const std::string_view name = inside.substr(0, inside.find_first_of("+-:"));
  std::vector<std::string> known;
  for (const BuiltIn& built_in : kBuiltIns) {
    known.emplace_back(built_in.name);
    if (built_in.name != name) continue;
    placeholder->kind = built_in.kind;
    placeholder->format = built_in.format;
    return ReadOffsetAndFormat(inside.substr(name.size()), placeholder);
  }
  if (parameters.contains(name)) return InvalidArgument("a parameter takes no offset and no format");
  for (const auto& [other, parameter] : parameters) known.push_back(other);
  if (const auto nearest = Nearest(name, known)) return InvalidArgument("there is no such name; did you mean " + *nearest + "?");
  const char* const own = language == Language::kShell ? "a variable of the shell" : "a placeholder that is to stay as it is";
  return InvalidArgument("there is no such name; declare it under [parameters], or write $${" + std::string(inside) + "} for " +
                         own);
}

// The local time is kept beside the instant, because a zone may have skipped it.
struct PeriodStart {
  int64_t time_s = 0, local_s = 0;
};

// Returns when the placeholder's year, month, day, hour or minute begins.
PeriodStart StartOf(const Placeholder& placeholder, int64_t time_s, const Zone& zone) {
  const int64_t offset = placeholder.offset;
  const std::chrono::sys_days today{std::chrono::days(DaysOf(ToLocal(time_s, zone)))};
  const std::chrono::year_month_day date(today);
  const auto midnight = [&zone](std::chrono::sys_days day) {
    const int64_t local_s = day.time_since_epoch().count() * kDaySeconds;
    return PeriodStart{FromLocal(local_s, zone), local_s};
  };
  const auto elapsed = [&](int64_t unit_s) {
    const int64_t then_s = time_s + offset * unit_s, local_s = ToLocal(then_s, zone);
    const int64_t into_unit_s = (local_s - DaysOf(local_s) * kDaySeconds) % unit_s;
    return PeriodStart{then_s - into_unit_s, local_s - into_unit_s};
  };
  switch (placeholder.kind) {
    case PlaceholderKind::kYear:
      return midnight((date.year() + std::chrono::years(std::clamp<int64_t>(offset, -10'000, 10'000))) / 1 / 1);
    case PlaceholderKind::kMonth: return midnight((date.year() / date.month() + std::chrono::months(offset)) / 1);
    case PlaceholderKind::kDay:
    case PlaceholderKind::kWeekday: return midnight(today + std::chrono::days(offset));
    case PlaceholderKind::kHour: return elapsed(3600);
    case PlaceholderKind::kMinute: return elapsed(60);
    default: return elapsed(1);
  }
}

Result<std::string> TimeValue(const Placeholder& placeholder, const TemplateScope& scope) {
  const Zone& zone = scope.zone;
  const PeriodStart start = StartOf(placeholder, scope.context.run->time_s, zone);
  if (placeholder.format.empty()) return FormatTime(start.time_s, zone);
  const std::time_t local_s = start.local_s;
  std::tm parts{};
  if (gmtime_r(&local_s, &parts) == nullptr || parts.tm_year < 1000 - 1900 || parts.tm_year > 9999 - 1900)
    return InvalidArgument("it is not in the years 1000 to 9999");
  parts.tm_gmtoff = start.local_s - start.time_s;
  const bool is_marked = scope.marks_repeated_hours && start.time_s > FromLocal(start.local_s, zone);
  std::string text;
  for (size_t at = 0; at < placeholder.format.size(); ++at) {
    if (placeholder.format[at] != '%') {
      text += placeholder.format[at];
    } else if (const char field[] = {'%', placeholder.format[++at], '\0'}; field[1] == 's') {
      text += std::to_string(start.time_s);
    } else {
      std::array<char, 32> buffer{};
      text.append(buffer.data(), std::strftime(buffer.data(), buffer.size(), field, &parts));
      if (is_marked && (field[1] == 'H' || field[1] == 'T')) text += '0';
    }
  }
  return text;
}

Result<std::string> ValueOf(const Placeholder& placeholder, const TemplateScope& scope) {
  const Run& run = *scope.context.run;
  switch (placeholder.kind) {
    case PlaceholderKind::kFlow: return scope.context.flow;
    case PlaceholderKind::kUser: return scope.context.owner;
    case PlaceholderKind::kParameter: {
      const Parameter& parameter = scope.parameters.at(placeholder.name);
      const auto own = run.properties.find(placeholder.name);
      if (own == run.properties.end())
        return parameter.given ? Result<std::string>(*parameter.given) : parameter.value.Expand(scope);
      // The flow may have been replaced since the run got this value.
      if (parameter.is_number && !IsNumberText(own->second))
        return InvalidArgument("its value \"" + own->second + "\" is not a number");
      return own->second;
    }
    case PlaceholderKind::kOutput: {
      if (scope.context.files == nullptr)
        return placeholder.slot.quoting == Quoting::kShellArithmetic ? "0" : placeholder.step + "." + placeholder.name;
      const StepRun* const step = run.FindStep(placeholder.step);
      if (step != nullptr && step->result.outputs.contains(placeholder.name)) return step->result.outputs.at(placeholder.name);
      return InvalidArgument("the step " + placeholder.step + " has not printed a line " + placeholder.name + "=...");
    }
    default: return TimeValue(placeholder, scope);
  }
}

}  // namespace

bool IsBuiltInName(std::string_view name) {
  return std::any_of(std::begin(kBuiltIns), std::end(kBuiltIns),
                     [name](const BuiltIn& built_in) { return built_in.name == name; });
}

Result<Template> Template::Parse(std::string text, Language language, const Parameters& parameters) {
  Template parsed;
  parsed.text_ = std::move(text);
  TUSK_ASSIGN(const std::vector<Slot> slots, FindSlots(parsed.text_, language));
  for (const Slot& slot : slots) {
    Placeholder& placeholder = parsed.placeholders_.emplace_back(Placeholder{.slot = slot});
    if (slot.quoting == Quoting::kDollar) continue;
    const std::string_view written = std::string_view(parsed.text_).substr(slot.begin, slot.end - slot.begin);
    std::string_view inside = written.substr(2, written.size() - 3);
    if (language == Language::kHive && (inside.starts_with("hivevar:") || inside.starts_with("hiveconf:")))
      inside.remove_prefix(inside.find(':') + 1);
    TUSK_TRY(ReadPlaceholder(inside, language, parameters, &placeholder).WithContext("cannot use " + std::string(written)));
  }
  return parsed;
}

Result<std::string> Template::Expand(const TemplateScope& scope, Properties* environment) const {
  std::string text;
  size_t copied = 0, bytes = 0;
  for (const Placeholder& placeholder : placeholders_) {
    const Slot& slot = placeholder.slot;
    text.append(text_, copied, slot.begin - copied);
    copied = slot.end;
    if (slot.quoting == Quoting::kDollar) continue;
    const bool is_number = placeholder.kind == PlaceholderKind::kParameter && scope.parameters.at(placeholder.name).is_number;
    Result<std::string> value = ValueOf(placeholder, scope);
    bytes += value.ok() ? value->size() : 0;
    if (value.ok()) value = QuoteValue(slot, *value, is_number, environment);
    if (!value.ok()) return value.status().WithContext("cannot use " + text_.substr(slot.begin, slot.end - slot.begin));
    if (bytes > kMaxSourceBytes) return InvalidArgument("the values of the placeholders have more than 4 MiB");
    text += *value;
  }
  return text.append(text_, copied);
}

}  // namespace tusk::flow
