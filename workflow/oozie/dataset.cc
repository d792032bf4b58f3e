#include "workflow/oozie/dataset.h"

#include <algorithm>
#include <functional>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "workflow/oozie/properties.h"

namespace tusk::flow::oozie {
namespace {

constexpr int64_t kMaxInstances = 10'000;

// Java's functions take an int.
Result<int64_t> ToCount(const Value& value) {
  TUSK_ASSIGN(const int64_t count, ToInteger(value));
  if (count < INT32_MIN || count > INT32_MAX) return InvalidArgument(std::to_string(count) + " is too large");
  return count;
}

int32_t ProcessingOffset(const Scope& scope) { return OffsetIn(ValueOf(scope.variables, kProcessingZoneProperty)); }

// The first argument is a time. It is in the processing zone, and so is the result.
int32_t OffsetOfFirst(const Arguments& arguments) { return OffsetIn(text::Trim(ToText(arguments[0]))); }

Function OfTime(size_t arity, std::function<Result<std::string>(int64_t, const Arguments&)> write) {
  return {arity, [write](const Arguments& arguments) -> Result<Value> {
            TUSK_ASSIGN(const int64_t time_s, ParseOozieTime(text::Trim(ToText(arguments[0]))));
            TUSK_ASSIGN(std::string written, write(time_s, arguments));
            return Value(std::move(written));
          }};
}

Result<std::string> DateOffset(int64_t time_s, const Arguments& arguments) {
  TUSK_ASSIGN(const int64_t count, ToCount(arguments[1]));
  TUSK_ASSIGN(const Unit unit, ParseUnit(ToText(arguments[2])));
  const int32_t offset_s = OffsetOfFirst(arguments);
  return FormatOozieTime(AddUnits(time_s + offset_s, unit, count, *Zone::Utc()) - offset_s, offset_s);
}

Result<std::string> DateTzOffset(const std::string& repeated_hour_shift, int64_t time_s, const Arguments& arguments) {
  TUSK_ASSIGN(const ZonePtr zone, ParseZone(ToText(arguments[1])));
  int64_t local_s = ToLocal(time_s, *zone);
  if (!repeated_hour_shift.empty() && time_s > FromLocal(local_s, *zone)) {
    TUSK_ASSIGN(const int64_t hours, ToCount(Value(repeated_hour_shift)));
    local_s += hours * 3600;
  }
  return FormatOozieTime(local_s - OffsetOfFirst(arguments), OffsetOfFirst(arguments));
}

// What an <instance> means. Without a function, it is a time.
struct InstanceCall {
  std::string function{};
  int64_t n = 0;
  Arguments arguments{};
  std::optional<int64_t> time_s{};
};

class InstanceFinder {
 public:
  InstanceFinder(const Event& event, const Application& application, const Scope& scope, const Zone& zone,
                 const RunContext& context)
      : event_(event),
        series_(event.dataset.series),
        application_(application),
        scope_(scope),
        context_(context),
        nominal_s_(context.run->time_s),
        current_(series_.IndexAt(nominal_s_)) {
    for (const std::string name :
         {"current", "latest", "future", "offset", "absolute", "endOfDays", "endOfWeeks", "endOfMonths"}) {
      scope_.functions["coord:" + name] = {name == "future" || name == "offset" ? 2u : 1u,
                                           [this, name](const Arguments& arguments) { return Record(name, arguments); }};
    }
    const int64_t offset_min = (series_.zone->At(nominal_s_).offset_s - zone.At(nominal_s_).offset_s) / 60;
    scope_.functions["coord:tzOffset"] = {0, [offset_min](const Arguments&) { return Value(offset_min); }};
    scope_.functions["coord:hoursInDay"] = {1, [this](const Arguments& arguments) { return Length(arguments[0], Unit::kDay); }};
    scope_.functions["coord:daysInMonth"] = {1,
                                             [this](const Arguments& arguments) { return Length(arguments[0], Unit::kMonth); }};
  }

  Result<Instances> Find() {
    const Element& element = event_.element;
    const Element *const start = element.Find("start-instance"), *const end = element.Find("end-instance");
    if ((start == nullptr) != (end == nullptr) || (start == nullptr) == (element.Find("instance") == nullptr))
      return InvalidArgument("expected <instance>, or else both <start-instance> and <end-instance>");
    for (const Element* instance : element.All("instance")) {
      TUSK_ASSIGN(const InstanceCall call, Read(*instance));
      if (call.function == "latest" || call.function == "future") TUSK_TRY(Search(call, call));
      if (call.function.starts_with("endOf")) return InvalidArgument("coord:" + call.function + " belongs in <start-instance>");
      if (call.time_s) TUSK_TRY(Add(*call.time_s));
    }
    if (start != nullptr) {
      TUSK_ASSIGN(const InstanceCall first, Read(*start));
      TUSK_ASSIGN(const InstanceCall last, Read(*end));
      TUSK_TRY(AddRange(first, last));
    }
    return std::move(found_);
  }

 private:
  // Returns the hours of the day, or the days of the month, that is n instances after the nominal time.
  Result<Value> Length(const Value& argument, Unit unit) const {
    TUSK_ASSIGN(const int64_t n, ToCount(argument));
    if (current_ < 0) return Value(int64_t{-1});
    const Zone& zone = *series_.zone;
    const int64_t time_s = AddUnits(nominal_s_, series_.unit, n * series_.step, zone);
    if (unit == Unit::kMonth) return Value(text::DaysInMonth(text::CivilDateOf(DaysOf(ToLocal(time_s, zone)))));
    return Value((BeginningOf(time_s, unit, 1, zone) - BeginningOf(time_s, unit, 0, zone) + 1800) / 3600);
  }

  Result<int64_t> OffsetTime(const InstanceCall& call) const {
    TUSK_ASSIGN(const Unit unit, ParseUnit(ToText(call.arguments[1])));
    return AddUnits(series_.At(current_), unit, call.n, *series_.zone);
  }

  Result<Value> Record(const std::string& function, const Arguments& arguments) {
    call_ = {.function = function, .arguments = arguments};
    if (function == "absolute") return arguments[0];
    TUSK_ASSIGN(call_.n, ToCount(arguments[0]));
    int64_t index = function == "current" ? current_ + call_.n : -1;
    if (function == "offset") {
      TUSK_ASSIGN(const int64_t time_s, OffsetTime(call_));
      index = series_.IndexAt(time_s);
    }
    return Value(current_ < 0 || index < 0 ? "" : FormatOozieTime(series_.At(index), ProcessingOffset(scope_)));
  }

  Result<InstanceCall> Read(const Element& instance) {
    call_ = {};
    TUSK_ASSIGN(const std::string time, EvaluateTwice(instance.Text(), scope_));
    if (!time.empty() || call_.function.empty()) {
      TUSK_ASSIGN(call_.time_s, ParseOozieTime(time));
    }
    return call_;
  }

  Result<std::string> UriAt(int64_t time_s) {
    for (const auto& [name, pattern] : {std::pair{"YEAR", "y"}, {"MONTH", "MM"}, {"DAY", "dd"}, {"HOUR", "HH"}, {"MINUTE", "mm"}})
      scope_.variables[name] = *FormatByPattern(time_s, pattern, ProcessingOffset(scope_));
    return EvaluateTwice(event_.dataset.uri_template, scope_);
  }

  Status Add(int64_t time_s) {
    TUSK_ASSIGN(std::string uri, UriAt(time_s));
    found_.uris.push_back(std::move(uri));
    return OkStatus();
  }

  Status AddRange(const InstanceCall& first, const InstanceCall& last) {
    const bool starts_at_time = first.function == "absolute" || first.function.starts_with("endOf");
    if (first.function.empty() || last.function != (starts_at_time ? "current" : first.function))
      return InvalidArgument("both ends of a range must use coord:current, coord:offset, coord:latest or coord:future alike");
    if (first.function == "latest" || first.function == "future") return Search(first, last);
    if (current_ < 0) return OkStatus();
    int64_t begin = current_ + first.n, end = current_ + last.n;
    if (first.function == "offset") {
      TUSK_ASSIGN(const int64_t begin_s, OffsetTime(first));
      TUSK_ASSIGN(const int64_t end_s, OffsetTime(last));
      if (begin_s > end_s) return InvalidArgument("<start-instance> is after <end-instance>");
      begin = series_.IndexAt(begin_s - 1) + 1, end = series_.IndexAt(end_s);
    } else if (starts_at_time) {
      const Unit unit = first.function == "endOfDays" ? Unit::kDay : first.function == "endOfWeeks" ? Unit::kWeek : Unit::kMonth;
      const int64_t begin_s = first.time_s.value_or(BeginningOf(nominal_s_, unit, first.n + 1, *series_.zone));
      begin = series_.IndexAt(begin_s);
      if (begin < 0 || series_.At(begin) != begin_s)
        return InvalidArgument("the dataset has no instance at " + FormatOozieTime(begin_s) + ", where the range begins");
    }
    if (begin > end && first.function != "offset") return InvalidArgument("<start-instance> is after <end-instance>");
    if (end - begin >= kMaxInstances) return InvalidArgument("the range has more than 10000 instances");
    // Oozie lists the newest instance first.
    for (int64_t index = end; index >= std::max<int64_t>(begin, 0); --index) TUSK_TRY(Add(series_.At(index)));
    return OkStatus();
  }

  // coord:latest counts back from the time at which the run was made, and coord:future forward from its nominal time.
  Status Search(const InstanceCall& first, const InstanceCall& last) {
    const bool is_latest = first.function == "latest";
    if (first.n > last.n || (is_latest ? last.n > 0 : first.n < 0))
      return InvalidArgument("coord:latest takes numbers up to 0, and coord:future from 0, with the smaller one first");
    TUSK_ASSIGN(const int64_t limit, is_latest ? kMaxInstances : ToCount(last.arguments[1]));
    const int64_t step = is_latest ? -1 : 1;
    int64_t index = is_latest ? series_.IndexAt(context_.run->created_ms / 1000) : current_, n = 0;
    found_.were_searched = true;
    for (int64_t looked = 0; looked <= std::min(limit, kMaxInstances) && index >= 0 && context_.files != nullptr;
         ++looked, index += step) {
      TUSK_ASSIGN(const std::string uri, UriAt(series_.At(index)));
      TUSK_ASSIGN(const std::string path, DonePath(event_.dataset, uri, application_));
      TUSK_ASSIGN(const auto entry, context_.files->Stat(path));
      if (!entry) continue;
      if (n >= first.n && n <= last.n) found_.uris.push_back(uri);
      if (n == (is_latest ? first.n : last.n)) return OkStatus();
      n += step;
    }
    found_.are_incomplete = true;
    return OkStatus();
  }

  const Event& event_;
  const Series& series_;
  const Application& application_;
  Scope scope_;
  const RunContext& context_;
  const int64_t nominal_s_, current_;
  InstanceCall call_;
  Instances found_;
};

}  // namespace

Result<std::string> EvaluateTwice(std::string_view text, const Scope& scope) {
  TUSK_ASSIGN(const std::string once, Evaluate(text, scope));
  return text.find("\\${") != text.npos ? once : Evaluate(once, scope);
}

Scope CoordinatorScope(const Properties& properties, const RunContext* context) {
  Scope scope(properties);
  scope.variables.insert({{"MINUTES", "1"}, {"HOURS", "60"}, {"DAYS", "1440"}});
  const auto property = [properties](const Arguments& arguments) {
    const auto found = properties.find(arguments.empty() ? "user.name" : ToText(arguments[0]));
    return found == properties.end() ? Value() : Value(found->second);
  };
  scope.functions.insert({
      {"coord:conf", {1, property}},
      {"coord:user", {0, property}},
      {"coord:nominalTime", {}},
      {"coord:actualTime", {}},
      {"coord:dateOffset", OfTime(3, DateOffset)},
      {"coord:dateTzOffset", OfTime(2, std::bind_front(DateTzOffset, ValueOf(properties, kRepeatedHourShiftProperty)))},
      {"coord:formatTime",
       OfTime(2, [](int64_t time_s,
                    const Arguments& given) { return FormatByPattern(time_s, ToText(given[1]), OffsetOfFirst(given)); })},
      {"coord:epochTime", OfTime(2,
                                 [](int64_t time_s, const Arguments& given) {
                                   return std::to_string(text::EqualsIgnoreCase(ToText(given[1]), "true") ? time_s * 1000
                                                                                                          : time_s);
                                 })},
  });
  if (context != nullptr) {
    const auto time = [&scope](int64_t time_s) {
      return [text = FormatOozieTime(time_s, ProcessingOffset(scope))](const Arguments&) { return Value(text); };
    };
    scope.functions["coord:nominalTime"].call = time(context->run->time_s);
    scope.functions["coord:actualTime"].call = time(context->run->created_ms / 1000);
  }
  return scope;
}

Result<Series> ReadSeries(const Element& element, const char* first, const Properties& properties, std::string* cron) {
  Series series;
  bool starts_at_end = false;
  Scope scope = CoordinatorScope(properties, nullptr);
  TUSK_ASSIGN(const std::string zone, EvaluateTwice(element.Attribute("timezone"), scope));
  TUSK_ASSIGN(series.zone, ParseZone(zone));
  TUSK_ASSIGN(const std::string first_time, EvaluateTwice(element.Attribute(first), scope));
  TUSK_ASSIGN(series.first_s, ParseOozieTime(first_time));
  const auto frequency_in = [&](Unit unit, int64_t factor, bool is_end) {
    return Function{1, [&series, &starts_at_end, unit, factor, is_end](const Arguments& arguments) -> Result<Value> {
                      series.unit = unit, starts_at_end = is_end;
                      TUSK_ASSIGN(const int64_t count, ToCount(arguments[0]));
                      return Value(count * factor);
                    }};
  };
  scope.functions.insert({{"coord:minutes", frequency_in(Unit::kMinute, 1, false)},
                          {"coord:hours", frequency_in(Unit::kMinute, 60, false)},
                          {"coord:days", frequency_in(Unit::kDay, 1, false)},
                          {"coord:months", frequency_in(Unit::kMonth, 1, false)},
                          {"coord:endOfDays", frequency_in(Unit::kDay, 1, true)},
                          {"coord:endOfWeeks", frequency_in(Unit::kWeek, 1, true)},
                          {"coord:endOfMonths", frequency_in(Unit::kMonth, 1, true)}});
  TUSK_ASSIGN(const std::string frequency, EvaluateTwice(element.Attribute("frequency"), scope));
  if (cron != nullptr && frequency.find(' ') != frequency.npos) return *cron = frequency, series;
  const Result<int64_t> step = ToCount(frequency);
  if (!step.ok() || *step < 1) return InvalidArgument("the frequency \"" + frequency + "\" is not a whole number above 0");
  series.step = *step;
  if (starts_at_end) series.first_s = BeginningOf(series.first_s, series.unit, 1, *series.zone);
  return series;
}

Result<Dataset> ReadDataset(const Element& element, const Properties& properties) {
  Dataset dataset{.uri_template = element.TextOf("uri-template"), .done_flag = "_SUCCESS"};
  TUSK_ASSIGN(dataset.series, ReadSeries(element, "initial-instance", properties, nullptr));
  if (element.Find("done-flag") != nullptr) {
    TUSK_ASSIGN(dataset.done_flag, EvaluateTwice(element.TextOf("done-flag"), CoordinatorScope(properties, nullptr)));
  }
  if (IsUnknown(dataset.done_flag)) return InvalidArgument("<done-flag> cannot depend on the run");
  return dataset;
}

Result<Instances> InstancesOf(const Event& event, const Application& application, const Scope& scope, const Zone& zone,
                              const RunContext& context) {
  auto instances = InstanceFinder(event, application, scope, zone, context).Find();
  if (instances.ok()) return instances;
  return instances.status().WithContext("line " + std::to_string(event.element.line) + ": " + event.element.name + " " +
                                        event.element.Attribute("name"));
}

Result<std::string> DonePath(const Dataset& dataset, const std::string& uri, const Application& application) {
  return application.PathOf(dataset.done_flag.empty() ? uri : uri + "/" + dataset.done_flag);
}

}  // namespace tusk::flow::oozie
