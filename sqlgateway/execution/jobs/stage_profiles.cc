#include "sqlgateway/execution/jobs/stage_profiles.h"

#include <chrono>
#include <map>
#include <utility>
#include <vector>

#include "common/text/encoding.h"
#include "sqlgateway/execution/engine/query_profile.h"

namespace tusk::sql::jobs {
namespace {

namespace json = boost::json;

constexpr uint64_t kMaxTaskProfileBytes = 8 << 20;
constexpr size_t kMaxTaskProfileDepth = 256, kMaxStageSqlBytes = 4096;

thread_local std::string profiled_job;

std::string StageName(size_t fragment) { return "x" + std::to_string(fragment); }

// These take the tasks' files as they are, and throw if one has another form.
void AddFigures(const json::object& part, json::object* sum) {
  if (const auto* rows = part.if_contains("rows"))
    (*sum)["rows"] = rows->to_number<uint64_t>() + (sum->contains("rows") ? sum->at("rows").to_number<uint64_t>() : 0);
  if (const auto* ms = part.if_contains("ms"))
    (*sum)["ms"] = ms->to_number<double>() + (sum->contains("ms") ? sum->at("ms").to_number<double>() : 0.);
  if (part.contains("failed")) (*sum)["failed"] = true;
}

std::string ShapeOfPlan(const json::object& plan) {
  std::string shape = std::string(plan.at("name").as_string()) + "(";
  for (const json::value& child : plan.at("children").as_array()) shape += ShapeOfPlan(child.as_object());
  return shape + ")";
}

void AddPlanOfSameShape(const json::object& plan, json::object* sum) {
  AddFigures(plan, sum);
  // An estimate is for one task.
  sum->erase("estimated_rows");
  const json::array& children = plan.at("children").as_array();
  for (size_t i = 0; i < children.size(); ++i)
    AddPlanOfSameShape(children[i].as_object(), &sum->at("children").at(i).as_object());
}

// Each task plans for itself, so one without rows may have a simpler plan. The plan with a failure is shown, or else the one that most
// time was spent in.
void AddTaskProfiles(const std::map<uint32_t, json::object>& tasks, json::object* stage) {
  struct SamePlans {
    json::object sum;
    std::pair<bool, double> rank;
    size_t tasks = 0;
  };
  std::map<std::string, SamePlans> shapes;
  for (const auto& [number, task] : tasks) {
    AddFigures(task, stage);
    if (const auto* error = task.if_contains("error")) stage->emplace("error", *error);
    if (!task.contains("plan")) continue;
    const json::object& plan = task.at("plan").as_object();
    SamePlans& same = shapes[ShapeOfPlan(plan)];
    if (same.tasks++ == 0) {
      same.sum = plan;
    } else {
      AddPlanOfSameShape(plan, &same.sum);
    }
    same.rank = {same.rank.first || task.contains("failed"), same.rank.second + task.at("ms").to_number<double>()};
  }
  (*stage)["tasks_reported"] = tasks.size();
  const SamePlans* shown = nullptr;
  for (const auto& [shape, same] : shapes) shown = shown == nullptr || same.rank > shown->rank ? &same : shown;
  if (shown == nullptr) return;
  (*stage)["plan"] = shown->sum;
  (*stage)["plan_tasks"] = shown->tasks;
}

// Returns the profiles by fragment and task. Of several attempts, one that has succeeded counts.
std::map<uint32_t, std::map<uint32_t, json::object>> ReadTaskProfiles(dfs::FileSystem& files, const std::string& folder) {
  std::map<uint32_t, std::map<uint32_t, json::object>> profiles;
  const auto listed = files.List(folder);
  if (!listed.ok()) return profiles;
  for (const dfs::FileStatus& file : *listed) {
    const auto bytes = dfs::ReadWholeFile(files, file.path, kMaxTaskProfileBytes);
    boost::system::error_code error;
    json::value task = json::parse(bytes.ok() ? *bytes : "", error, {}, {.max_depth = kMaxTaskProfileDepth});
    if (error) continue;
    json::object& kept = profiles[task.at("fragment").to_number<uint32_t>()][task.at("task").to_number<uint32_t>()];
    if (kept.empty() || kept.contains("failed")) kept = std::move(task.as_object());
  }
  return profiles;
}

json::array DescribeStages(dfs::FileSystem& files, const BatchPlan& plan, const std::string& folder) {
  auto profiles = ReadTaskProfiles(files, folder);
  json::array stages;
  for (uint32_t i = 0; i < plan.fragments.size(); ++i) {
    const Fragment& fragment = plan.fragments[i];
    json::array inputs;
    for (const uint32_t input : fragment.inputs) inputs.emplace_back(StageName(input));
    json::object stage{{"name", StageName(i)},
                       {"title", text::RepairUtf8(fragment.name)},
                       {"level", fragment.level},
                       {"tasks", fragment.tasks},
                       {"inputs", std::move(inputs)},
                       {"sql", text::RepairUtf8(fragment.sql.substr(0, kMaxStageSqlBytes)) +
                                   (fragment.sql.size() > kMaxStageSqlBytes ? "..." : "")}};
    AddTaskProfiles(profiles[i], &stage);
    stages.push_back(std::move(stage));
  }
  return stages;
}

}  // namespace

Status RunWithProfile(dfs::FileSystem& files, const BatchPlan& plan, const std::string& folder, mr::JobDescription job,
                      const std::function<Status(mr::JobDescription)>& run) {
  const std::string profiles = folder + "/profiles";
  if (engine::OpenProfileList() == nullptr || !files.Mkdirs(profiles, false).ok()) return run(std::move(job));
  job.arguments.emplace_back(kProfileArgument, profiles);
  profiled_job.clear();
  Status done = run(std::move(job));
  json::object query{{"job", profiled_job}, {"stages", json::array()}};
  try {
    query["stages"] = DescribeStages(files, plan, profiles);
  } catch (const std::exception& error) {
    query["error"] = std::string("the profile of a task cannot be read: ") + error.what();
  }
  // An error of the data travels to the result, and does not fail the job.
  for (const json::value& stage : query.at("stages").get_array()) {
    if (const auto* error = stage.get_object().if_contains("error")) {
      const json::value message = *error;
      query["error"] = message;
      break;
    }
  }
  if (!done.ok()) query["error"] = text::RepairUtf8(FromStatus(done).message);
  if (json::array* const list = engine::OpenProfileList()) list->push_back(std::move(query));
  return done;
}

void NoteProfiledJob(const std::string& id) { profiled_job = id; }

Status ProfileTask(dfs::FileSystem& files, const std::string& folder, uint32_t fragment, uint32_t task,
                   const std::string& attempt, const std::function<Status()>& run) {
  if (folder.empty()) return run();
  const auto begin = std::chrono::steady_clock::now();
  engine::StartProfiling();
  Status done = run();
  json::array queries = engine::StopProfiling();
  json::object profile = queries.empty() ? json::object() : std::move(queries.back().get_object());
  profile["fragment"] = fragment;
  profile["task"] = task;
  profile["ms"] = std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - begin).count();
  if (!done.ok()) {
    profile["failed"] = true;
    profile["error"] = text::RepairUtf8(FromStatus(done).message);
  } else if (profile.contains("plan") && profile.at("plan").get_object().contains("rows")) {
    const json::value rows = profile.at("plan").at("rows");
    profile["rows"] = rows;
  }
  const std::string path = folder + "/" + StageName(fragment) + "-" + attempt;
  static_cast<void>(dfs::WriteWholeFile(files, path, json::serialize(profile), {.create_parents = false, .durable = false}));
  return done;
}

}  // namespace tusk::sql::jobs
