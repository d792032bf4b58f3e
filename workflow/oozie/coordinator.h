// A coordinator.xml: the schedule, the data of each run, and the properties that it gives to its workflow.
//
// Thread: any, once it has been read.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "workflow/oozie/dataset.h"
#include "workflow/oozie/input_logic.h"

namespace tusk::flow::oozie {

class Coordinator {
 public:
  // `application` must outlive the coordinator.
  static Result<Coordinator> Read(Application* application, const Application::Document& document);

  const std::string& name() const { return name_; }
  const FlowOptions& options() const { return options_; }
  const std::string& workflow_path() const { return workflow_path_; }

  std::optional<int64_t> NextTime(int64_t after_s) const;
  Result<std::vector<Input>> Inputs(const RunContext& context) const;
  // Returns the DFS paths that a rerun deletes.
  Result<std::vector<std::string>> Outputs(const RunContext& context) const;
  // Without a context, what depends on the run is unknown.
  Result<Properties> WorkflowProperties(const RunContext* context) const;
  // Returns the expressions of the workflow, such as ${time}, that stand for exactly the nominal time.
  std::set<std::string> NominalTimeExpressions() const;

 private:
  Status ReadControls(const Element& root);
  Status ReadEvents(Application* application, const Application::Document& document);
  Status ReadLogic(const Element& root);
  // Returns the instances of the inputs that the logic names, none of them available.
  Result<EventStates> InstancesInLogic(const RunContext& context) const;
  Result<std::vector<Input>> InputsByLogic(const RunContext& context) const;
  Result<Value> UrisByLogic(const Element& condition, const RunContext& context) const;
  Scope ScopeOf(const RunContext* context) const;
  Result<Value> UrisOf(const std::string& kind, const std::string& event_name, const RunContext* context) const;

  const Application* application_ = nullptr;
  Properties properties_;
  std::string name_, workflow_path_;
  FlowOptions options_;
  Series series_;
  std::optional<Cron> cron_;
  std::vector<Event> events_;
  // The one condition in <input-logic>.
  std::optional<Element> logic_;
  Element workflow_;
};

}  // namespace tusk::flow::oozie
