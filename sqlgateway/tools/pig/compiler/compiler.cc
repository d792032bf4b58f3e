#include "sqlgateway/tools/pig/compiler/compiler.h"

#include <iterator>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/tools/pig/compiler/planner.h"
#include "sqlgateway/tools/pig/compiler/statements.h"

namespace tusk::sql::pig {
namespace {

Result<std::string> DescribeRelation(const Relation& relation, const syntax::Statement& statement) {
  std::string name = statement.inputs[0].alias;
  const Schema* schema = &relation.schema;
  if (!statement.text.empty()) {
    const auto nested = relation.nested_schemas.find(statement.text);
    if (nested == relation.nested_schemas.end()) return ErrorAt(statement.at, name + " has no nested bag " + statement.text);
    name += "::" + statement.text;
    schema = &nested->second;
  }
  return schema->empty() ? "Schema for " + name + " unknown." : name + ": {" + SchemaText(*schema) + "}";
}

Result<std::string> ExplainOutputs(Session& session, const std::vector<Output>& outputs) {
  TUSK_ASSIGN(const Plan plan, PlanOutputs(session, outputs));
  std::vector<std::string> queries;
  for (const Step& step : plan) {
    std::string purpose = step.temporary.empty() ? step.alias : step.temporary;
    if (step.kind == Step::Kind::kStream) purpose += ", after STREAM";
    if (!step.query.sql.empty()) queries.push_back("-- " + purpose + "\n" + step.query.sql + ";");
  }
  return text::Join(queries, "\n");
}

}  // namespace

struct Compiler::State {
  Session session;
  // The outputs since the last shell verb.
  std::vector<Output> outputs{};

  void Assign(const std::string& alias, Relation& relation) {
    relation.alias = alias;
    if (!alias.empty()) session.aliases[alias] = &relation;
  }

  void Print(const Position& at, std::string text) { outputs.push_back({nullptr, {.at = at, .text = std::move(text)}}); }

  Status AddOutput(const Operation& operation, Step::Kind kind) {
    const syntax::Statement& statement = operation.statement;
    Step step{.kind = kind, .at = statement.at, .alias = statement.inputs[0].alias};
    step.query.schema = operation.inputs[0]->schema;
    if (kind == Step::Kind::kStore) {
      step.path = statement.text;
      step.function = statement.function ? session.Resolve(*statement.function) : syntax::Function{statement.at, "PigStorage"};
      TUSK_TRY(session.environment.CheckStore(step));
    }
    outputs.push_back({operation.inputs[0], std::move(step)});
    return OkStatus();
  }

  Status Add(const syntax::Statement& statement) {
    using Kind = syntax::StatementKind;
    Operation operation{session, statement, {}};
    for (const syntax::Input& input : statement.inputs) {
      TUSK_ASSIGN(operation.inputs.emplace_back(), session.Find(input));
    }
    switch (statement.kind) {
      case Kind::kStore: return AddOutput(operation, Step::Kind::kStore);
      case Kind::kDump: return AddOutput(operation, Step::Kind::kDump);
      case Kind::kRegister: return session.environment.Register(statement);
      case Kind::kDefine:
        if (statement.command) session.commands[statement.alias] = *statement.command;
        if (statement.function) session.functions[statement.alias] = *statement.function;
        break;
      case Kind::kDescribe: {
        TUSK_ASSIGN(std::string text, DescribeRelation(*operation.inputs[0], statement));
        Print(statement.at, std::move(text));
        break;
      }
      case Kind::kExplain: {
        std::vector<Output> explained = outputs;
        if (!operation.inputs.empty())
          explained = {{operation.inputs[0], {.kind = Step::Kind::kDump, .alias = statement.inputs[0].alias}}};
        TUSK_ASSIGN(std::string text, ExplainOutputs(session, explained));
        Print(statement.at, std::move(text));
        break;
      }
      case Kind::kSet:
      case Kind::kCommand:
        outputs.push_back({nullptr, {.kind = Step::Kind::kCommand, .at = statement.at, .statement = statement}});
        break;
      case Kind::kSplit: return AddSplit(operation);
      default: {
        TUSK_ASSIGN(Relation* const relation, CompileRelation(operation));
        Assign(statement.kind == Kind::kAssert && statement.alias.empty() ? statement.inputs[0].alias : statement.alias,
               *relation);
      }
    }
    return OkStatus();
  }

  // All conditions are compiled before any alias changes.
  Status AddSplit(const Operation& operation) {
    std::vector<Relation*> relations;
    for (const syntax::SplitBranch& branch : operation.statement.branches) {
      TUSK_ASSIGN(relations.emplace_back(), CompileSplitBranch(operation, branch));
    }
    for (size_t i = 0; i < relations.size(); ++i) Assign(operation.statement.branches[i].alias, *relations[i]);
    return OkStatus();
  }
};

Compiler::Compiler(Environment& environment, CompilerOptions options) : state_(new State{{environment, options}}) {}

Compiler::~Compiler() = default;

Result<Plan> Compiler::Compile(std::span<const syntax::Statement> statements) {
  Plan plan;
  state_->outputs.clear();
  for (const syntax::Statement& statement : statements) {
    TUSK_TRY(state_->Add(statement));
    if (statement.kind != syntax::StatementKind::kCommand && &statement != &statements.back()) continue;
    TUSK_ASSIGN(Plan steps, PlanOutputs(state_->session, std::exchange(state_->outputs, {})));
    plan.insert(plan.end(), std::make_move_iterator(steps.begin()), std::make_move_iterator(steps.end()));
  }
  return plan;
}

}  // namespace tusk::sql::pig
