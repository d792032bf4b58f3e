#include "sqlgateway/tools/pig/compiler/planner.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"

namespace tusk::sql::pig {
namespace {

// The engine binds WITH queries recursively. A longer chain is cut by keeping a relation.
constexpr size_t kMaxChainLength = 150;

struct ByRelationId {
  bool operator()(const Relation* a, const Relation* b) const { return a->id < b->id; }
};

// What the outputs need from a relation.
struct Use {
  std::set<size_t> outputs{};
  bool branches = false;  // The outputs read it through different relations.
  bool needs_order = false;
  bool costly = false;  // Computing it again would take more than a scan, or could give other rows.
  bool scan = false;    // It only filters and projects one input of the query.
  size_t chain_length = 0;
  bool kept = false;
  std::string temporary{};  // what follows FROM, once its step has been planned
};

class OutputPlanner {
 public:
  OutputPlanner(Session& session, const std::vector<Output>& outputs) : session_(session), outputs_(outputs) {}

  Result<Plan> Run() {
    FindUses();
    ChooseKept();
    for (size_t i = 0; i < outputs_.size(); ++i) {
      for (auto& [relation, use] : uses_) {
        if ((use.kept || relation->command) && *use.outputs.begin() == i) TUSK_TRY(AddTemporary(*relation, use));
      }
      plan_.push_back(outputs_[i].step);
      if (outputs_[i].relation != nullptr) plan_.back().query = RowsQuery(*outputs_[i].relation, IsSorted(outputs_[i]));
    }
    return std::move(plan_);
  }

 private:
  static bool HasOrder(const Relation& relation, Ordering least) { return relation.ordering >= least && !relation.order.empty(); }

  bool IsSorted(const Output& output) const {
    const bool by_keys = output.step.kind != Step::Kind::kStore || session_.options.store_in_key_order;
    return HasOrder(*output.relation, by_keys ? Ordering::kKeys : Ordering::kFixed);
  }

  void FindUses() {
    for (size_t i = 0; i < outputs_.size(); ++i) {
      if (outputs_[i].relation == nullptr) continue;
      Use& use = uses_[outputs_[i].relation];
      use.outputs.insert(i);
      use.branches = true;
      use.needs_order |= IsSorted(outputs_[i]);
    }
    // Inputs have smaller ids, so each relation comes after all its readers.
    for (auto reader = uses_.end(); reader != uses_.begin();) {
      const auto& [relation, use] = *--reader;
      for (const Relation* input : relation->inputs) {
        Use& input_use = uses_[input];
        if (!input_use.outputs.empty() && input_use.outputs != use.outputs) input_use.branches = true;
        input_use.outputs.insert(use.outputs.begin(), use.outputs.end());
      }
      const bool sorts_input = relation->command && HasOrder(*relation->inputs[0], Ordering::kKeys);
      if (sorts_input || relation->reads_order || (relation->passes_order && use.needs_order))
        uses_[relation->inputs[0]].needs_order = true;
    }
  }

  void ChooseKept() {
    for (auto& [relation, use] : uses_) {
      use.scan = true;
      if (relation->command) continue;
      use.costly = relation->blocks || IsVolatile(relation->select) || IsVolatile(relation->from);
      use.scan = !use.costly && relation->inputs.size() <= 1;
      for (const Relation* input : relation->inputs) {
        const Use& input_use = uses_[input];
        if (input_use.kept) continue;
        use.costly |= input_use.costly;
        use.scan &= input_use.scan;
        use.chain_length = std::max(use.chain_length, input_use.chain_length + 1);
      }
      use.kept = (use.costly && use.branches && use.outputs.size() > 1) || use.chain_length >= kMaxChainLength;
    }
  }

  std::string SelectOf(const Relation& relation) {
    const Use& use = uses_[&relation];
    if (use.kept && !use.temporary.empty()) return "SELECT * FROM " + use.temporary;
    return "SELECT " + relation.select + (use.needs_order ? relation.select_order : "") + " FROM " +
           (relation.command ? use.temporary : relation.from);
  }

  // Returns the WITH clause that defines the relation.
  std::string WithClause(const Relation& last) {
    std::set<const Relation*, ByRelationId> needed = {&last};
    for (auto reader = needed.end(); reader != needed.begin();) {
      const Relation* relation = *--reader;
      if (uses_[relation].temporary.empty()) needed.insert(relation->inputs.begin(), relation->inputs.end());
    }
    std::vector<std::string> queries;
    for (const Relation* relation : needed) {
      // Tasks can share a scan that is repeated, but not a result that the engine holds for several readers.
      const Use& use = uses_[relation];
      queries.push_back(relation->name() + (use.scan || !use.temporary.empty() ? " AS NOT MATERIALIZED (" : " AS (") +
                        SelectOf(*relation) + ")");
    }
    return "WITH " + text::Join(queries, ",\n") + "\n";
  }

  Query RowsQuery(const Relation& relation, bool sorted) {
    const std::string select = "SELECT " + text::Join(ColumnNames(relation.schema)) + " FROM " + relation.name();
    return {WithClause(relation) + select + (sorted ? " " + OrderSql(relation.order) : ""), relation.schema, sorted,
            relation.reduced};
  }

  Status AddTemporary(const Relation& relation, Use& use) {
    Step step{.kind = Step::Kind::kKeep,
              .at = relation.at,
              .alias = relation.alias,
              .temporary = session_.names.Next("pig_temporary_")};
    if (relation.command) {
      step.kind = Step::Kind::kStream;
      step.query = RowsQuery(*relation.inputs[0], HasOrder(*relation.inputs[0], Ordering::kKeys));
      step.command = *relation.command;
      step.stream_schema = relation.schema;
    } else {
      step.query = {WithClause(relation) + "SELECT * FROM " + relation.name(), relation.schema};
    }
    TUSK_ASSIGN(use.temporary, session_.environment.ReadTemporary(step));
    plan_.push_back(std::move(step));
    return OkStatus();
  }

  Session& session_;
  const std::vector<Output>& outputs_;
  std::map<const Relation*, Use, ByRelationId> uses_;
  Plan plan_;
};

}  // namespace

Result<Plan> PlanOutputs(Session& session, const std::vector<Output>& outputs) { return OutputPlanner(session, outputs).Run(); }

}  // namespace tusk::sql::pig
