#include "workflow/oozie/coordinator.h"

#include <algorithm>

#include "common/base/try.h"
#include "workflow/oozie/properties.h"
#include "workflow/oozie/sla.h"

namespace tusk::flow::oozie {
namespace {

// Adds the datasets of a <datasets>. Its own take precedence over the included ones.
Status CollectDatasets(const Element& datasets, const std::string& path, const Scope& scope, int depth, Application* application,
                       std::map<std::string, Element>* all) {
  if (depth > 0 && datasets.Find("include") != nullptr)
    return InvalidArgument("<include> is not supported in the included " + path);
  for (const Element* include : datasets.All("include")) {
    TUSK_ASSIGN(const std::string uri, EvaluateTwice(include->Text(), scope));
    TUSK_ASSIGN(const std::string included_path, application->PathOf(uri, DirectoryOf(path)));
    TUSK_ASSIGN(const auto included, application->ReadDocument(included_path, "", "datasets"));
    if (!included) return include->Refuse("the included file " + uri + " was not found beside this one");
    TUSK_TRY(CollectDatasets(included->root, included_path, scope, depth + 1, application, all));
  }
  std::set<std::string> own;
  for (const Element* dataset : datasets.All("dataset")) {
    TUSK_ASSIGN(const std::string name, EvaluateTwice(dataset->Attribute("name"), scope));
    if (!own.insert(name).second) return dataset->Refuse("two datasets have the name " + name);
    (*all)[name] = *dataset;
  }
  return OkStatus();
}

Value JoinUris(const std::vector<std::string>& uris) {
  std::string joined;
  for (const std::string& uri : uris) joined += (joined.empty() ? "" : ",") + uri;
  return joined;
}

}  // namespace

Result<Coordinator> Coordinator::Read(Application* application, const Application::Document& document) {
  const Element& root = document.root;
  Coordinator read;
  read.application_ = application;
  Properties properties = application->source().properties;
  TUSK_ASSIGN(const std::string* const defaults,
              application->ReadIfPresent(DirectoryOf(document.path) + "/coord-config-default.xml"));
  if (defaults != nullptr) {
    TUSK_ASSIGN(Properties parsed, ParseConfiguration(*defaults));
    properties.merge(parsed);
  }
  const std::string missing = ApplyParameters(root.Find("parameters"), &properties);
  if (!missing.empty()) return root.Refuse("these parameters have no value: " + missing);
  TUSK_ASSIGN(read.properties_, ExpandProperties(properties));
  const Scope scope = read.ScopeOf(nullptr);
  TUSK_ASSIGN(read.name_, EvaluateTwice(root.Attribute("name"), scope));

  std::string cron;
  TUSK_ASSIGN(read.series_, ReadSeries(root, "start", read.properties_, &cron));
  if (!cron.empty()) {
    TUSK_ASSIGN(read.cron_, Cron::Parse(cron, CronDialect::kQuartz));
  }
  TUSK_ASSIGN(const std::string start, EvaluateTwice(root.Attribute("start"), scope));
  TUSK_ASSIGN(const std::string end, EvaluateTwice(root.Attribute("end"), scope));
  if (OffsetIn(start) != 0) read.properties_.emplace(kProcessingZoneProperty, "GMT" + start.substr(start.size() - 5));
  TUSK_ASSIGN(read.options_.start_s, ParseOozieTime(start));
  TUSK_ASSIGN(read.options_.end_s, ParseOozieTime(end));
  if (*read.options_.start_s >= read.options_.end_s) return root.Refuse("the start " + start + " is not before the end " + end);
  read.options_.schedule = cron.empty() ? std::to_string(read.series_.step) + " " + std::string(NameOf(read.series_.unit)) : cron;
  TUSK_TRY(read.ReadControls(root));
  TUSK_TRY(read.ReadEvents(application, document));
  TUSK_TRY(read.ReadLogic(root));

  if (const Element* const sla = root.Find("action")->Find("info"))
    TUSK_TRY(
        ApplySla(*sla, "the coordinator", {std::string(kNominalTimeExpression)}, scope, &read.options_, &application->notes));
  read.workflow_ = *root.Find("action")->Find("workflow");
  TUSK_ASSIGN(const std::string uri, EvaluateTwice(read.workflow_.TextOf("app-path"), scope));
  TUSK_ASSIGN(read.workflow_path_, application->PathOf(uri, "/user/" + ValueOf(read.properties_, "user.name")));

  // The first run shows the errors that every run would have.
  const Run first{.time_s = read.series_.first_s, .created_ms = read.series_.first_s * 1000};
  const RunContext context{.run = &first};
  TUSK_TRY(read.Inputs(context).status());
  TUSK_TRY(read.Outputs(context).status());
  TUSK_TRY(read.WorkflowProperties(&context).status());
  return read;
}

Status Coordinator::ReadControls(const Element& root) {
  const Element* const given = root.Find("controls");
  TUSK_ASSIGN(const Element controls, Evaluate(given == nullptr ? Element() : *given, ScopeOf(nullptr)));
  const auto number = [&](const char* name, int64_t fallback) -> Result<int64_t> {
    const Result<int64_t> value = controls.TextOf(name).empty() ? fallback : ToInteger(controls.TextOf(name));
    if (!value.ok()) return controls.Refuse("<" + std::string(name) + ">: " + value.status().message());
    return std::min<int64_t>(*value, INT32_MAX);
  };
  TUSK_ASSIGN(const int64_t timeout_min, number("timeout", 120));
  TUSK_ASSIGN(const int64_t concurrency, number("concurrency", 1));
  TUSK_ASSIGN(const int64_t throttle, number("throttle", 12));
  if (concurrency == 0) return controls.Refuse("<concurrency> is 0, so nothing would run");
  // Oozie's largest throttle is 500.
  constexpr int64_t kUnlimited = 500;
  if (timeout_min >= 0) options_.wait_timeout_ms = timeout_min * 60'000;
  options_.concurrency = static_cast<uint32_t>(concurrency < 0 ? kUnlimited : concurrency);
  options_.throttle = static_cast<uint32_t>(throttle < 1 ? kUnlimited : std::min(throttle, kUnlimited));
  const std::map<std::string, RunOrder> orders{{"", RunOrder::kOldestFirst},
                                               {"FIFO", RunOrder::kOldestFirst},
                                               {"LIFO", RunOrder::kNewestFirst},
                                               {"LAST_ONLY", RunOrder::kLastOnly},
                                               {"NONE", RunOrder::kOnTime}};
  const auto order = orders.find(controls.TextOf("execution"));
  if (order == orders.end())
    return controls.Refuse("<execution> " + controls.TextOf("execution") + " is none of FIFO, LIFO, LAST_ONLY and NONE");
  options_.order = order->second;
  return OkStatus();
}

Status Coordinator::ReadEvents(Application* application, const Application::Document& document) {
  const Scope scope = ScopeOf(nullptr);
  std::map<std::string, Element> datasets;
  if (const Element* const given = document.root.Find("datasets"))
    TUSK_TRY(CollectDatasets(*given, document.path, scope, 0, application, &datasets));
  for (const Element* list : {document.root.Find("input-events"), document.root.Find("output-events")}) {
    if (list == nullptr) continue;
    for (Element element : list->children) {
      for (auto& [attribute, value] : element.attributes) {
        TUSK_ASSIGN(value, EvaluateTwice(value, scope));
      }
      const auto found = datasets.find(element.Attribute("dataset"));
      if (found == datasets.end()) return element.Refuse("there is no dataset " + element.Attribute("dataset"));
      const auto is_namesake = [&](const Event& other) {
        return other.element.name == element.name && other.element.Attribute("name") == element.Attribute("name");
      };
      if (std::ranges::any_of(events_, is_namesake))
        return element.Refuse("two events have the name " + element.Attribute("name"));
      if (events_.size() == kMaxSteps) return element.Refuse("there are more than 1000 events");
      auto dataset = ReadDataset(found->second, properties_);
      if (!dataset.ok()) return dataset.status().WithContext("dataset " + found->first);
      options_.has_inputs |= element.name == "data-in";
      events_.push_back({std::move(element), std::move(*dataset)});
    }
  }
  return OkStatus();
}

Status Coordinator::ReadLogic(const Element& root) {
  const Element* const given = root.Find("input-logic");
  if (given == nullptr || given->children.empty()) return OkStatus();
  if (given->children.size() > 1) return given->Refuse("<input-logic> has several conditions; put them into an <and> or an <or>");
  TUSK_ASSIGN(logic_, Evaluate(given->children[0], ScopeOf(nullptr)));
  if (ConditionsIn(*logic_).size() > 100) return given->Refuse("<input-logic> has more than 100 conditions");
  return OkStatus();
}

Result<EventStates> Coordinator::InstancesInLogic(const RunContext& context) const {
  std::set<std::string> named;
  for (const Element* condition : ConditionsIn(*logic_)) named.insert(condition->Attribute("dataset"));
  const Scope scope = ScopeOf(&context);
  EventStates states;
  for (const Event& event : events_) {
    if (event.element.name != "data-in") continue;
    TUSK_ASSIGN(const Instances instances, InstancesOf(event, *application_, scope, *series_.zone, {.run = context.run}));
    if (instances.were_searched)
      return event.element.Refuse("coord:latest and coord:future are not supported together with <input-logic>");
    if (!named.contains(event.element.Attribute("name"))) continue;
    std::vector<InstanceState>& of_event = states[event.element.Attribute("name")];
    for (const std::string& uri : instances.uris) of_event.push_back({.uri = uri});
  }
  return states;
}

// Once the logic is met, the inputs are the instances that were available then. UrisByLogic chooses among them.
Result<std::vector<Input>> Coordinator::InputsByLogic(const RunContext& context) const {
  TUSK_ASSIGN(EventStates states, InstancesInLogic(context));
  TUSK_TRY(CheckLogic(*logic_, states));
  // A rerun has the inputs of the earlier run, unless an update has changed their instances.
  const auto is_instance = [&](const Input& input) {
    return std::ranges::any_of(states, [&](const auto& event) {
      return std::ranges::any_of(event.second,
                                 [&](const InstanceState& one) { return input.label == event.first + " " + one.uri; });
    });
  };
  if (!context.run->inputs.empty() && std::ranges::all_of(context.run->inputs, is_instance)) return context.run->inputs;
  std::vector<Input> available, missing;
  for (const Event& event : events_) {
    const auto of_event = states.find(event.element.Attribute("name"));
    if (event.element.name != "data-in" || of_event == states.end()) continue;
    for (InstanceState& instance : of_event->second) {
      TUSK_ASSIGN(std::string path, DonePath(event.dataset, instance.uri, *application_));
      if (context.files != nullptr) {
        TUSK_ASSIGN(const auto entry, context.files->Stat(path));
        instance.is_available = entry.has_value();
      }
      (instance.is_available ? available : missing).push_back({.name = path, .label = of_event->first + " " + instance.uri});
    }
  }
  const int64_t waited_ms = context.now_ms - std::max(context.run->time_s * 1000, context.run->created_ms);
  TUSK_ASSIGN(const LogicResult result, EvaluateLogic(*logic_, states, std::max<int64_t>(waited_ms, 0) / 60'000));
  if (result.state == LogicResult::State::kMet) return available;
  missing.push_back({.name = UnmetCondition("enough of these inputs for <input-logic>")});
  return missing;
}

Result<Value> Coordinator::UrisByLogic(const Element& condition, const RunContext& context) const {
  TUSK_ASSIGN(EventStates states, InstancesInLogic(context));
  std::set<std::string_view> labels;
  for (const Input& input : context.run->inputs) labels.insert(input.label);
  for (auto& [event_name, instances] : states) {
    for (InstanceState& instance : instances) instance.is_available = labels.contains(event_name + " " + instance.uri);
  }
  TUSK_ASSIGN(const LogicResult result, EvaluateLogic(condition, states, INT64_MAX));
  // Oozie leaves the expression of an unmet condition as it is.
  if (result.state != LogicResult::State::kMet) return Value("${coord:dataIn('" + condition.Attribute("name") + "')}");
  return JoinUris(result.uris);
}

Scope Coordinator::ScopeOf(const RunContext* context) const {
  Properties properties = context == nullptr ? Properties() : context->run->properties;
  properties.insert(properties_.begin(), properties_.end());
  return CoordinatorScope(properties, context);
}

std::optional<int64_t> Coordinator::NextTime(int64_t after_s) const {
  if (cron_)
    return NextCronTime(*cron_, OffsetIn(ValueOf(properties_, kProcessingZoneProperty)), series_.first_s, *series_.zone, after_s);
  const int64_t next_s = series_.At(series_.IndexAt(after_s) + 1);
  return next_s < kEndOfTime ? std::optional(next_s) : std::nullopt;
}

Result<std::vector<Input>> Coordinator::Inputs(const RunContext& context) const {
  if (logic_) return InputsByLogic(context);
  const Scope scope = ScopeOf(&context);
  std::vector<Input> inputs;
  for (const Event& event : events_) {
    if (event.element.name != "data-in") continue;
    const std::string event_name = event.element.Attribute("name");
    TUSK_ASSIGN(const Instances instances, InstancesOf(event, *application_, scope, *series_.zone, context));
    // A rerun has what the search of the earlier run found.
    const size_t before = inputs.size();
    std::ranges::copy_if(context.run->inputs, std::back_inserter(inputs), [&](const Input& input) {
      return instances.were_searched && input.label.starts_with(event_name + " ");
    });
    if (inputs.size() > before) continue;
    for (const std::string& uri : instances.uris) {
      TUSK_ASSIGN(std::string path, DonePath(event.dataset, uri, *application_));
      inputs.push_back({.name = std::move(path), .label = instances.were_searched ? event_name + " " + uri : event_name});
    }
    if (instances.are_incomplete)
      inputs.push_back({.name = UnmetCondition("more instances of " + event_name), .label = event_name});
  }
  return inputs;
}

Result<std::vector<std::string>> Coordinator::Outputs(const RunContext& context) const {
  std::vector<std::string> paths;
  for (const Event& event : events_) {
    if (event.element.name != "data-out") continue;
    TUSK_ASSIGN(const Instances instances, InstancesOf(event, *application_, ScopeOf(&context), *series_.zone, context));
    if (instances.were_searched) return event.element.Refuse("coord:latest and coord:future are not allowed in <data-out>");
    for (const std::string& uri : instances.uris) {
      // Such a dataset only formats a date for the workflow, so there is nothing to clean up.
      if (uri.find('/') == uri.npos) continue;
      TUSK_ASSIGN(std::string path, application_->PathOf(uri));
      if (event.element.Attribute("nocleanup") != "true") paths.push_back(std::move(path));
    }
  }
  return paths;
}

Result<Value> Coordinator::UrisOf(const std::string& kind, const std::string& event_name, const RunContext* context) const {
  for (const Event& event : events_) {
    if (event.element.name != kind || event.element.Attribute("name") != event_name) continue;
    if (context == nullptr) return Value(std::string(kUnknown));
    // What a search found when the run started is in the run's inputs.
    RunContext without_files = *context;
    without_files.files = nullptr;
    TUSK_ASSIGN(Instances instances, InstancesOf(event, *application_, ScopeOf(context), *series_.zone, without_files));
    if (instances.were_searched) instances.uris.clear();
    for (const Input& input : context->run->inputs) {
      if (instances.were_searched && input.label.starts_with(event_name + " "))
        instances.uris.push_back(input.label.substr(event_name.size() + 1));
    }
    return JoinUris(instances.uris);
  }
  if (logic_ && kind == "data-in" && !event_name.empty()) {
    for (const Element* condition : ConditionsIn(*logic_)) {
      if (condition->Attribute("name") != event_name) continue;
      return context == nullptr ? Value(std::string(kUnknown)) : UrisByLogic(*condition, *context);
    }
  }
  return InvalidArgument("there is no <" + kind + "> with the name " + event_name);
}

std::set<std::string> Coordinator::NominalTimeExpressions() const {
  Properties given;
  AddConfiguration(workflow_.Find("configuration"), &given);
  std::set<std::string> expressions;
  for (const auto& entry : given) {
    if (ValueOf(given, entry.first) == kNominalTimeExpression) expressions.insert("${" + entry.first + "}");
  }
  return expressions;
}

Result<Properties> Coordinator::WorkflowProperties(const RunContext* context) const {
  Scope scope = ScopeOf(context);
  const auto uris = [&](const char* kind) {
    return Function{1, [this, kind, context](const Arguments& arguments) { return UrisOf(kind, ToText(arguments[0]), context); }};
  };
  const std::string action_id =
      context == nullptr ? std::string(kUnknown) : context->flow + "@" + std::to_string(context->run->number);
  scope.functions.insert({{"coord:dataIn", uris("data-in")},
                          {"coord:dataOut", uris("data-out")},
                          {"coord:name", {0, [this](const Arguments&) { return Value(name_); }}},
                          {"coord:actionId", {0, [&](const Arguments&) { return Value(action_id); }}}});
  Properties properties = context == nullptr ? Properties() : context->run->properties, given;
  AddConfiguration(workflow_.Find("configuration"), &given);
  for (const auto& [given_name, given_value] : given) {
    TUSK_ASSIGN(const std::string property, EvaluateTwice(given_name, scope));
    auto value = EvaluateTwice(given_value, scope);
    if (!value.ok()) return value.status().WithContext("the property " + property);
    properties.emplace(property, std::move(*value));
  }
  properties.insert(properties_.begin(), properties_.end());
  return properties;
}

}  // namespace tusk::flow::oozie
