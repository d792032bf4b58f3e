#include "workflow/oozie/oozie_flow.h"

#include <algorithm>
#include <deque>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "workflow/oozie/actions.h"
#include "workflow/oozie/bundle.h"
#include "workflow/oozie/coordinator.h"
#include "workflow/oozie/graph.h"
#include "workflow/oozie/job_id.h"
#include "workflow/oozie/properties.h"
#include "workflow/oozie/repeated_hour.h"
#include "workflow/oozie/sla.h"
#include "workflow/oozie/workflow_functions.h"

namespace tusk::flow::oozie {
namespace {

// The branch of a result that ends a sub-workflow, which then fails its action.
constexpr const char* kAbortBranch = ":abort:";
constexpr size_t kMaxSubWorkflowDepth = 16;

struct Workflow {
  Application::Document document{};
  Properties defaults{};  // From config-default.xml.
  std::string prefix{}, app_path{};
  // A sub-workflow has the workflow and the <sub-workflow> that call it.
  const Workflow* parent = nullptr;
  const Element* call = nullptr;
  // Its steps are first_step and those up to end_step, with the ones of its own sub-workflows.
  size_t first_step = 0, end_step = 0;
};

struct Node {
  const Workflow* workflow = nullptr;
  const Element* element = nullptr;
  // Of an action that is a sub-workflow. Its step ends when all steps of that workflow have.
  const Workflow* child = nullptr;
};

Action Finished(StepResult result) { return {.result = std::move(result)}; }

class OozieFlow final : public Flow {
 public:
  explicit OozieFlow(std::shared_ptr<Application> application) : application_(std::move(application)) {}

  Status Read() {
    std::string path = application_->source().main;
    TUSK_ASSIGN(const std::string* const bytes, application_->Read(path, "the application"));
    if (bytes == nullptr) return NotFound("the application was not found");
    Workflow outermost;
    if (const auto root = ParseXml(*bytes); root.ok() && root->name == "coordinator-app") {
      TUSK_ASSIGN(const auto document, application_->ReadDocument(path, "", root->name));
      auto coordinator = Coordinator::Read(application_.get(), *document);
      TUSK_TRY(coordinator.status().WithContext(path));
      coordinator_ = std::move(*coordinator);
      name = coordinator_->name(), options = coordinator_->options(), path = coordinator_->workflow_path();
    } else if (path.ends_with("/workflow.xml")) {
      TUSK_ASSIGN(const Properties properties, ExpandProperties(application_->source().properties));
      if (!text::Trim(ValueOf(properties, kWorkflowPathProperty)).ends_with(".xml")) outermost.app_path = DirectoryOf(path);
    }
    TUSK_ASSIGN(const Workflow* const top, ReadWorkflow(path, std::move(outermost), 0));
    if (!coordinator_) {
      TUSK_ASSIGN(const Scope scope, ScopeOf(*top, nullptr));
      name = ToText(*scope.functions.at("wf:name").call({}));
    }
    std::erase(name, kUnknown[0]);
    for (const std::string& variable : undefined_)
      application_->notes.insert("the variable " + variable + " is not defined, so a run that needs it will fail");
    return SortSteps(steps).status();
  }

  std::optional<int64_t> NextTime(int64_t after_s) const override {
    return coordinator_ ? coordinator_->NextTime(after_s) : std::nullopt;
  }

  Result<std::vector<Input>> Inputs(const RunContext& context) const override {
    return coordinator_ ? coordinator_->Inputs(context) : std::vector<Input>();
  }

  Result<Action> Resolve(size_t step, const RunContext& context) const override {
    const Node& node = nodes_[step];
    if (node.workflow->parent != nullptr && FindAbort(*node.workflow, *context.run) != nullptr)
      return Finished({.state = StepState::kKilled, .message = "its sub-workflow has ended"});
    Result<Action> action = node.child != nullptr ? EndOfCall(*node.child, *context.run) : ResolveNode(node, &context);
    // As in Oozie, an error in an expression fails the workflow and takes no transition.
    const Status error = action.status();
    if (error.ok() || IsRetryable(error.code()) || error.code() == Code::kDeadlineExceeded) return action;
    return Finished(Ending(*node.workflow, RunState::kFailed, "EL_ERROR", error.message()));
  }

  void Interpret(size_t step, StepResult* result) const override { InterpretAction(steps[step].kind, result); }

 private:
  static StepResult Ending(const Workflow& workflow, RunState state, const char* code, std::string message) {
    StepResult result{.state = state == RunState::kKilled ? StepState::kKilled : StepState::kFailed,
                      .message = std::move(message),
                      .error_code = code,
                      .may_retry = false};
    if (workflow.parent == nullptr) result.ends_run = state;
    if (workflow.parent != nullptr) result.branch = kAbortBranch;
    return result;
  }

  // Returns the step that has ended this sub-workflow or one around it, or null.
  const StepRun* FindAbort(const Workflow& workflow, const Run& run) const {
    for (size_t step = workflow.first_step; step < workflow.end_step; ++step) {
      const StepRun& found = run.steps[step];
      if (nodes_[step].workflow == &workflow && HasEnded(found.state) && found.result.branch == kAbortBranch) return &found;
    }
    return workflow.parent != nullptr && workflow.parent->parent != nullptr ? FindAbort(*workflow.parent, run) : nullptr;
  }

  Action EndOfCall(const Workflow& child, const Run& run) const {
    const StepRun* const abort = FindAbort(child, run);
    if (abort == nullptr) return {};
    return Finished({.state = StepState::kFailed, .message = abort->result.message, .may_retry = false});
  }

  // Reads a workflow and its sub-workflows, and appends their steps.
  Result<const Workflow*> ReadWorkflow(const std::string& path, Workflow place, size_t depth) {
    if (depth > kMaxSubWorkflowDepth)
      return InvalidArgument("sub-workflows are nested more than 16 deep; does " + path + " call itself?");
    TUSK_ASSIGN(auto document, application_->ReadDocument(path, "workflow.xml", "workflow-app"));
    // A check goes on with an empty workflow in place of one that it cannot find.
    if (!document)
      document = {path, *ParseXml("<workflow-app name=''><start to='not-found'/><end name='not-found'/></workflow-app>")};
    Workflow& workflow = workflows_.emplace_back(std::move(place));
    workflow.document = std::move(*document);
    if (application_->Find(kAppPathAsGivenEntry) == nullptr) workflow.app_path = DirectoryOf(workflow.document.path);
    if (workflow.app_path.empty()) workflow.app_path = path;
    workflow.first_step = steps.size();
    TUSK_TRY(ReadSteps(&workflow, depth).WithContext(workflow.document.path));
    workflow.end_step = steps.size();
    return &workflow;
  }

  Status ReadSteps(Workflow* workflow, size_t depth) {
    const Element& root = workflow->document.root;
    TUSK_ASSIGN(const std::string* const defaults,
                application_->ReadIfPresent(DirectoryOf(workflow->document.path) + "/config-default.xml"));
    if (defaults != nullptr) {
      auto parsed = ParseConfiguration(*defaults);
      TUSK_TRY(parsed.status().WithContext("config-default.xml"));
      workflow->defaults = std::move(*parsed);
    }
    if (root.Find("credentials") != nullptr)
      application_->notes.insert("<credentials> are not used: actions have the rights of the job's owner");
    TUSK_TRY(ReadSlas(workflow));
    TUSK_ASSIGN(Graph graph, GraphOf(root));
    const size_t first = workflow->first_step;
    if (first + graph.steps.size() > kMaxSteps)
      return InvalidArgument("there are more than 1000 nodes, with those of sub-workflows");
    for (size_t i = 0; i < graph.steps.size(); ++i) {
      Step& step = steps.emplace_back(std::move(graph.steps[i]));
      step.name.insert(0, workflow->prefix);
      step.may_fail = graph.nodes[i]->name == "action" || workflow->parent != nullptr;
      for (auto& any : step.needs) std::ranges::for_each(any, [first](Edge& edge) { edge.step += first; });
      nodes_.push_back({workflow, graph.nodes[i]});
    }
    TUSK_ASSIGN(const Scope scope, ScopeOf(*workflow, nullptr));
    for (size_t step = first; step < first + graph.steps.size(); ++step) {
      const Element& node = *nodes_[step].element;
      const Status checked = CheckNode(step, scope, depth);
      if (!checked.ok()) return node.Refuse(node.name + " " + node.Attribute("name") + ": " + checked.message());
    }
    return OkStatus();
  }

  // Takes the <sla:info> out of each action, whose other parts are evaluated in every run.
  Status ReadSlas(Workflow* workflow) {
    Element& root = workflow->document.root;
    for (Element& node : root.children) {
      if (node.name == "action" && std::erase_if(node.children, [](const Element& part) { return part.name == "info"; }) > 0)
        application_->notes.insert("the SLA of the action " + workflow->prefix + node.Attribute("name") + " has no effect");
    }
    const Element* const sla = root.Find("info");
    if (sla == nullptr) return OkStatus();
    if (workflow->parent != nullptr) {
      application_->notes.insert("the SLA of the sub-workflow " + root.Attribute("name") + " has no effect");
      return OkStatus();
    }
    TUSK_ASSIGN(const Scope scope, ScopeOf(*workflow, nullptr));
    const std::set<std::string> run_times = coordinator_ ? coordinator_->NominalTimeExpressions() : std::set<std::string>();
    return ApplySla(*sla, "the workflow", run_times, scope, &options, &application_->notes);
  }

  // Evaluates all that a run is not needed for, so that what cannot be obeyed is refused before anything runs.
  Status CheckNode(size_t step, const Scope& scope, size_t depth) {
    const Node node = nodes_[step];
    if (node.element->name != "action") return Evaluate(*node.element, scope).status();
    TUSK_ASSIGN(const Element action, Evaluate(*node.element, scope));
    if (steps[step].kind == "sub-workflow") return ReadCall(step, BodyOf(action).TextOf("app-path"), scope, depth);
    TUSK_TRY(ReadRetries(action, &steps[step]));
    TUSK_ASSIGN(const std::vector<Element> layers, LayersOf(*node.workflow, BodyOf(action), scope));
    for (const Element& layer : layers) {
      for (const Element* file : layer.All("job-xml")) {
        TUSK_ASSIGN(const std::string path, application_->PathOf(file->text, DirectoryOf(node.workflow->document.path)));
        TUSK_ASSIGN(const std::string* const bytes, application_->Read(path, "the <job-xml>"));
        if (bytes == nullptr || job_xml_.contains(path)) continue;
        auto parsed = ParseConfiguration(*bytes);
        TUSK_TRY(parsed.status().WithContext(path));
        job_xml_[path] = std::move(*parsed);
      }
    }
    return ResolveAction(node, scope, nullptr).status();
  }

  static Status ReadRetries(const Element& action, Step* step) {
    const std::string policy = action.Attribute("retry-policy"), interval = action.Attribute("retry-interval");
    if (!policy.empty() && !text::EqualsIgnoreCase(policy, "periodic"))
      return InvalidArgument("retry-policy=\"" + policy + "\" is not supported");
    const Result<int64_t> retries = ToInteger(action.Attribute("retry-max")),
                          minutes = interval.empty() ? 10 : ToInteger(interval);
    if (!retries.ok() || !minutes.ok() || *retries < 0 || *retries > 1000 || *minutes < 0 || *minutes > 100'000)
      return InvalidArgument("retry-max and retry-interval must be whole numbers that are known when the job is submitted");
    step->retries = static_cast<uint32_t>(*retries);
    step->retry_delay_ms = *minutes * 60'000;
    return OkStatus();
  }

  Status ReadCall(size_t step, const std::string& uri, const Scope& scope, size_t depth) {
    const Node node = nodes_[step];
    TUSK_ASSIGN(const std::string path, application_->PathOf(uri, "/user/" + ValueOf(scope.variables, "user.name")));
    const Workflow place{.prefix = steps[step].name + ".", .parent = node.workflow, .call = &BodyOf(*node.element)};
    TUSK_ASSIGN(const Workflow* const child, ReadWorkflow(path, place, depth + 1));
    nodes_[step].child = child;
    // The child's start takes the action's place. The action's own step follows if that start has been reached.
    const size_t start = child->first_step;
    steps[start].needs = std::exchange(steps[step].needs, {{{start, Edge::On::kSuccess}, {start, Edge::On::kFailure}}});
    for (size_t inner = start + 1; inner < child->end_step; ++inner) {
      if (nodes_[inner].workflow == child) steps[step].needs.push_back({{inner, Edge::On::kEnd}});
    }
    return OkStatus();
  }

  // Returns the properties that the workflow is started with.
  Result<Properties> GivenTo(const Workflow& workflow, const RunContext* context) const {
    if (workflow.parent == nullptr) {
      if (coordinator_) return coordinator_->WorkflowProperties(context);
      Properties properties = context == nullptr ? Properties() : context->run->properties;
      TUSK_ASSIGN(Properties of_job, ExpandProperties(application_->source().properties));
      return properties.merge(of_job), properties;
    }
    // The call's expressions are evaluated again for each node, so they must see the time of the call.
    RunContext at_call = context == nullptr ? RunContext() : *context;
    if (context != nullptr && !context->run->steps[workflow.first_step].attempts.empty())
      at_call.now_ms = context->run->steps[workflow.first_step].attempts.back().started_ms;
    TUSK_ASSIGN(const Scope scope, ScopeOf(*workflow.parent, context == nullptr ? nullptr : &at_call));
    TUSK_ASSIGN(const Element call, Evaluate(*workflow.call, scope));
    Properties properties = call.Find("propagate-configuration") != nullptr ? scope.variables : Properties();
    AddConfiguration(call.Find("configuration"), &properties);
    return properties;
  }

  Result<Scope> ScopeOf(const Workflow& workflow, const RunContext* context) const {
    TUSK_ASSIGN(Properties properties, GivenTo(workflow, context));
    properties["user.name"] = ValueOf(application_->source().properties, "user.name");
    properties.insert(workflow.defaults.begin(), workflow.defaults.end());
    const Element& root = workflow.document.root;
    const std::string missing = ApplyParameters(root.Find("parameters"), &properties);
    if (!missing.empty()) return root.Refuse("these parameters have no value: " + missing);
    TUSK_ASSIGN(properties, ExpandProperties(properties));
    const auto title = Evaluate(root.Attribute("name"), Scope(properties));
    Scope scope = WorkflowScope(
        properties, {title.ok() ? *title : root.Attribute("name"), workflow.app_path, workflow.prefix, &root, context},
        *application_);
    if (context == nullptr) scope.undefined = &undefined_;
    return scope;
  }

  // Returns the evaluated <global>s that apply to an action, and then the action. A later one overrides an earlier one.
  static Result<std::vector<Element>> LayersOf(const Workflow& workflow, Element body, const Scope& scope) {
    std::vector<Element> layers{std::move(body)};
    for (const Workflow* around = &workflow; around != nullptr; around = around->parent) {
      if (const Element* const global = around->document.root.Find("global")) {
        TUSK_ASSIGN(Element evaluated, Evaluate(*global, scope));
        layers.insert(layers.begin(), std::move(evaluated));
      }
      if (around->call != nullptr && around->call->Find("propagate-configuration") == nullptr) break;
    }
    return layers;
  }

  Status AddJobXml(const std::string& path, const Scope& scope, Properties* configuration) const {
    const auto found = job_xml_.find(path);
    if (found == job_xml_.end())
      return application_->has_cluster() ? NotFound("it was not read when the job was submitted") : OkStatus();
    for (const auto& [property, value] : found->second) {
      // Hive replaces the variables of its own file, such as ${system:user.name}.
      const bool is_of_hive = property.starts_with("hive.") || property.starts_with("javax.jdo.");
      TUSK_ASSIGN((*configuration)[property], is_of_hive ? value : Evaluate(value, scope));
    }
    return OkStatus();
  }

  Result<Action> ResolveAction(const Node& node, const Scope& scope, FileView* files) const {
    EvaluatedAction action{.directory = DirectoryOf(node.workflow->document.path)};
    const std::string* const xml = application_->Find(node.workflow->document.path);
    action.keeps_counters = xml->find("hadoop:counters") != xml->npos;
    TUSK_ASSIGN(action.body, Evaluate(BodyOf(*node.element), scope));
    for (const auto& [property, value] : node.workflow->defaults) {
      if (property.starts_with("mapred")) action.configuration[property] = ValueOf(scope.variables, property);
    }
    TUSK_ASSIGN(const std::vector<Element> layers, LayersOf(*node.workflow, action.body, scope));
    for (const Element& layer : layers) {
      if (action.body.Find("name-node") == nullptr && !layer.TextOf("name-node").empty())
        TUSK_TRY(application_->PathOf(layer.TextOf("name-node"), "/").status());
      for (const Element* file : layer.All("job-xml")) {
        TUSK_ASSIGN(const std::string path, application_->PathOf(file->text, action.directory));
        TUSK_TRY(AddJobXml(path, scope, &action.configuration).WithContext(path));
      }
      AddConfiguration(layer.Find("configuration"), &action.configuration);
      if (const Element* const launcher = layer.Find("launcher")) {
        for (const Element& option : launcher->children) action.configuration["oozie.launcher." + option.name] = option.Text();
      }
    }
    if (files != nullptr && action.body.name != "fs") {
      const std::string lib = action.directory + (action.directory == "/" ? "lib" : "/lib");
      TUSK_ASSIGN(const auto entry, files->Stat(lib));
      TUSK_ASSIGN(const auto libraries, entry && entry->is_directory ? files->List(lib) : std::vector<FileView::Entry>());
      for (const FileView::Entry& library : libraries) {
        if (!library.is_directory) action.libraries.push_back(lib + "/" + library.name);
      }
    }
    return TranslateAction(action, *application_);
  }

  Result<Action> ResolveNode(const Node& node, const RunContext* context) const {
    const Element& element = *node.element;
    TUSK_ASSIGN(const Scope scope, ScopeOf(*node.workflow, context));
    if (element.name == "action") return ResolveAction(node, scope, context->files);
    if (element.name == "kill") {
      TUSK_ASSIGN(std::string message, Evaluate(element.TextOf("message"), scope));
      return Finished(Ending(*node.workflow, RunState::kKilled, "E0729", std::move(message)));
    }
    if (element.name == "decision") {
      TUSK_ASSIGN(const Element choices, Evaluate(*element.Find("switch"), scope));
      const auto cases = choices.All("case");
      const auto chosen = std::ranges::find(cases, "true", &Element::Text);
      return Finished({.branch = (chosen == cases.end() ? choices.Find("default") : *chosen)->Attribute("to")});
    }
    if (&node != &nodes_[0] || !coordinator_) return Action();
    TUSK_TRY(CheckRepeatedHour(*coordinator_, *context));
    const bool cleans_up = ValueOf(context->run->properties, kCleanupProperty) == std::to_string(context->run->reruns);
    if (!cleans_up) return Action();
    TUSK_ASSIGN(const std::vector<std::string> outputs, coordinator_->Outputs(*context));
    return outputs.empty() ? Action() : CleanupAction(outputs);
  }

  const std::shared_ptr<Application> application_;
  std::optional<Coordinator> coordinator_;
  std::deque<Workflow> workflows_;
  std::map<std::string, Properties> job_xml_;
  // They are in the order of `steps`.
  std::vector<Node> nodes_;
  // Only scopes without a context add to this, and those are made only while the flow is read.
  mutable std::set<std::string> undefined_;
};

}  // namespace

Result<FlowPtr> ReadApplication(std::shared_ptr<Application> application) {
  auto flow = std::make_shared<OozieFlow>(std::move(application));
  const Status read = flow->Read();
  if (read.ok()) return FlowPtr(std::move(flow));
  std::string message;
  for (const char c : read.message()) message += c == kUnknown[0] ? "..." : std::string(1, c);
  return Status(IsRetryable(read.code()) ? read.code() : Code::kInvalidArgument, std::move(message));
}

}  // namespace tusk::flow::oozie
