// The part of TreeBuilder for operators and shell verbs.
#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/tools/pig/parser/tree_builder.h"

namespace tusk::sql::pig {
namespace {

using syntax::Statement;
using syntax::StatementKind;

StatementKind OperatorKind(std::string_view keyword) {
  static const std::map<std::string_view, StatementKind> kKinds = {
      {"load", StatementKind::kLoad},         {"store", StatementKind::kStore},   {"filter", StatementKind::kFilter},
      {"foreach", StatementKind::kForeach},   {"group", StatementKind::kGroup},   {"cogroup", StatementKind::kGroup},
      {"join", StatementKind::kJoin},         {"cross", StatementKind::kCross},   {"union", StatementKind::kUnion},
      {"distinct", StatementKind::kDistinct}, {"order", StatementKind::kOrder},   {"rank", StatementKind::kRank},
      {"limit", StatementKind::kLimit},       {"sample", StatementKind::kSample}, {"split", StatementKind::kSplit},
      {"stream", StatementKind::kStream},     {"assert", StatementKind::kAssert}, {"define", StatementKind::kDefine}};
  return kKinds.at(keyword);
}

bool MakesRelation(StatementKind kind) {
  return kind != StatementKind::kStore && kind != StatementKind::kSplit && kind != StatementKind::kAssert &&
         kind != StatementKind::kDefine;
}

Status CheckOperator(const Statement& statement) {
  if (statement.join != syntax::JoinKind::kInner && statement.inputs.size() != 2)
    return ErrorAt(statement.at, "an outer join has two inputs");
  for (size_t i = 0; i < statement.branches.size(); ++i) {
    if (!statement.branches[i].condition && i + 1 < statement.branches.size())
      return ErrorAt(statement.branches[i].at, "OTHERWISE must be the last branch");
  }
  return OkStatus();
}

Result<std::string> LatestAlias(const Position& at, const AliasHistory& history) {
  if (history.latest.empty()) return ErrorAt(at, "no relation has been defined yet");
  return history.latest;
}

// Completes DUMP, DESCRIBE or EXPLAIN from its words.
Result<Statement> Inspection(Statement statement, const AliasHistory& history) {
  std::vector<std::string> words = std::exchange(statement.words, {});
  const std::string verb = std::exchange(statement.text, "");
  statement.kind = verb == "dump"       ? StatementKind::kDump
                   : verb == "describe" ? StatementKind::kDescribe
                                        : StatementKind::kExplain;
  if (statement.kind == StatementKind::kExplain) std::erase(words, "-brief");
  if (!words.empty() && words[0].starts_with('-'))
    return ErrorAt(statement.at, "the option " + words[0] + " of " + text::ToUpper(verb) + " is not supported",
                   Code::kUnimplemented);
  if (words.size() > 1)
    return ErrorAt(statement.at, text::ToUpper(verb) + " takes one alias, but found '" + words[1] + "' after it");
  if (words.empty() && statement.kind == StatementKind::kExplain) return statement;
  syntax::Input input{statement.at, words.empty() ? "@" : words[0]};
  if (input.alias == "@") {
    TUSK_ASSIGN(input.alias, LatestAlias(statement.at, history));
  }
  if (const size_t colons = input.alias.find("::"); colons != std::string::npos && statement.kind == StatementKind::kDescribe) {
    statement.text = input.alias.substr(colons + 2);
    input.alias.resize(colons);
  }
  statement.inputs.push_back(std::move(input));
  return statement;
}

Result<Statement> Registration(Statement statement) {
  const std::vector<std::string> words = std::exchange(statement.words, {});
  if (words.size() % 2 == 0 || words.size() > 5 || (words.size() > 1 && !text::EqualsIgnoreCase(words[1], "using")) ||
      (words.size() > 3 && !text::EqualsIgnoreCase(words[3], "as")))
    return ErrorAt(statement.at, "expected REGISTER path, or REGISTER path USING language AS name");
  statement.kind = StatementKind::kRegister;
  statement.text = words[0];
  if (words.size() > 1) statement.language = words[2];
  if (words.size() > 3) statement.alias = words[4];
  return statement;
}

}  // namespace

Result<syntax::Function> TreeBuilder::BuildFunction(const Node& node) const {
  syntax::Function function{At(node), std::string(Spelling(node.children[0]))};
  for (size_t i = 1; i < node.children.size(); ++i) {
    TUSK_ASSIGN(function.arguments.emplace_back(), Unquote(node.children[i]));
  }
  return function;
}

Result<syntax::GeneratedItem> TreeBuilder::BuildGenerated(const Node& node) const {
  syntax::GeneratedItem item{.flatten = Keyword(node.children[0]) == "flatten"};
  TUSK_ASSIGN(item.value, BuildExpression(node.children[item.flatten ? 1 : 0]));
  if (node.children.back().tag == grammar::Tag::kSchema) {
    TUSK_ASSIGN(item.as, BuildSchema(node.children.back()));
  }
  return item;
}

Result<syntax::SortKey> TreeBuilder::BuildSortKey(const Node& node) const {
  TUSK_ASSIGN(syntax::Expression column, BuildExpression(node.children[0]));
  return syntax::SortKey{std::move(column), Keyword(node.children.back()) == "desc"};
}

Result<syntax::NestedStatement> TreeBuilder::BuildNested(const Node& node) const {
  using Kind = syntax::NestedStatement::Kind;
  // These are in the order of Kind, after kAssign.
  constexpr std::string_view kKeywords[] = {"filter", "order", "distinct", "limit", "cross", "foreach"};
  syntax::NestedStatement nested{.at = At(node), .alias = std::string(Spelling(node.children[0]))};
  if (node.children.size() > 2)
    nested.kind = static_cast<Kind>(std::ranges::find(kKeywords, Keyword(node.children[1])) - kKeywords + 1);
  for (size_t i = nested.kind == Kind::kAssign ? 1 : 2; i < node.children.size(); ++i) {
    const Node& child = node.children[i];
    if (child.tag == grammar::Tag::kSortKey) {
      TUSK_ASSIGN(nested.order.emplace_back(), BuildSortKey(child));
    } else if (child.tag == grammar::Tag::kGenerated) {
      TUSK_ASSIGN(nested.generate.emplace_back(), BuildGenerated(child));
    } else if (i == 2 || nested.kind == Kind::kCross) {
      TUSK_ASSIGN(nested.inputs.emplace_back(), BuildExpression(child));
    } else {
      TUSK_ASSIGN(nested.expression, BuildExpression(child));
    }
  }
  return nested;
}

Result<syntax::SplitBranch> TreeBuilder::BuildBranch(const Node& node) const {
  syntax::SplitBranch branch{.at = At(node), .alias = std::string(Spelling(node.children[0])), .all = node.children.size() == 3};
  if (Keyword(node.children[1]) != "otherwise") {
    TUSK_ASSIGN(branch.condition, BuildExpression(node.children[1]));
  }
  return branch;
}

Result<syntax::Input> TreeBuilder::BuildInput(const Node& node, AliasHistory* history, std::vector<Statement>* out) const {
  const Node& relation = node.children[0];
  syntax::Input input{At(node)};
  if (relation.tag == grammar::Tag::kName) {
    input.alias = Spelling(relation);
  } else if (relation.tag == grammar::Tag::kKeyword) {
    TUSK_ASSIGN(input.alias, LatestAlias(input.at, *history));
  } else {
    const std::string latest = history->latest;
    TUSK_TRY(BuildOperator(relation, "", history, out));
    if (!MakesRelation(out->back().kind)) return ErrorAt(input.at, "this operator makes no relation");
    input.alias = std::exchange(history->latest, latest);
  }
  for (size_t i = 1; i < node.children.size(); ++i) {
    const std::string keyword = Keyword(node.children[i]);
    input.all = input.all || keyword == "all";
    input.inner = keyword == "inner";
    if (keyword == "all" || keyword == "inner" || keyword == "outer") continue;
    TUSK_ASSIGN(syntax::Expression key, BuildExpression(node.children[i]));
    if (key.kind == syntax::ExpressionKind::kTuple && !key.operands.empty()) {
      input.keys = std::move(key.operands);
    } else {
      input.keys.push_back(std::move(key));
    }
  }
  return input;
}

Status TreeBuilder::AddClause(const Node& node, syntax::StreamCommand* command) const {
  const std::string keyword = Keyword(node.children[0]);
  for (const Node& child : node.children) {
    if (child.tag == grammar::Tag::kText) {
      std::string& path =
          keyword == "stderr" ? command->error_directory : (keyword == "ship" ? command->ship : command->cache).emplace_back();
      TUSK_ASSIGN(path, Unquote(child));
    }
    if (child.tag != grammar::Tag::kChannel) continue;
    syntax::StreamCommand::Channel& channel = (keyword == "input" ? command->input : command->output).emplace_back();
    channel.at = At(child);
    if (child.children[0].tag == grammar::Tag::kText) {
      TUSK_ASSIGN(channel.file, Unquote(child.children[0]));
    }
    if (child.children.size() > 1) {
      TUSK_ASSIGN(channel.function, BuildFunction(child.children[1]));
    }
  }
  return OkStatus();
}

Status TreeBuilder::AddPart(const Node& node, Statement* statement) const {
  const StatementKind kind = statement->kind;
  const std::string keyword = Keyword(node);
  if (node.tag == grammar::Tag::kText && (kind == StatementKind::kGroup || kind == StatementKind::kJoin)) {
    TUSK_ASSIGN(const std::string hint, Unquote(node));
    statement->hint = text::ToLower(hint);
  } else if (node.tag == grammar::Tag::kText &&
             (kind == StatementKind::kLoad || kind == StatementKind::kStore || statement->expression)) {
    TUSK_ASSIGN(statement->text, Unquote(node));
  } else if (node.tag == grammar::Tag::kName && (kind == StatementKind::kDefine || kind == StatementKind::kStream)) {
    (kind == StatementKind::kDefine ? statement->alias : statement->text) = Spelling(node);
  } else if (node.tag == grammar::Tag::kBackQuoted) {
    statement->command = syntax::StreamCommand{At(node)};
    TUSK_ASSIGN(statement->command->command, Unquote(node));
  } else if (node.tag == grammar::Tag::kClause) {
    return AddClause(node, &*statement->command);
  } else if (node.tag == grammar::Tag::kFunction) {
    TUSK_ASSIGN(statement->function, BuildFunction(node));
  } else if (node.tag == grammar::Tag::kSchema) {
    TUSK_ASSIGN(statement->schema, BuildSchema(node));
  } else if (node.tag == grammar::Tag::kNested) {
    TUSK_ASSIGN(statement->nested.emplace_back(), BuildNested(node));
  } else if (node.tag == grammar::Tag::kGenerated) {
    TUSK_ASSIGN(statement->generate.emplace_back(), BuildGenerated(node));
  } else if (node.tag == grammar::Tag::kSortKey) {
    TUSK_ASSIGN(statement->order.emplace_back(), BuildSortKey(node));
  } else if (node.tag == grammar::Tag::kBranch) {
    TUSK_ASSIGN(statement->branches.emplace_back(), BuildBranch(node));
  } else if (keyword == "left" || keyword == "right" || keyword == "full") {
    statement->join = keyword == "left"    ? syntax::JoinKind::kLeft
                      : keyword == "right" ? syntax::JoinKind::kRight
                                           : syntax::JoinKind::kFull;
  } else if (keyword == "onschema" || keyword == "dense") {
    (keyword == "dense" ? statement->dense : statement->on_schema) = true;
  } else {
    TUSK_ASSIGN(statement->expression, BuildExpression(node));
  }
  return OkStatus();
}

Status TreeBuilder::BuildOperator(const Node& node, std::string alias, AliasHistory* history, std::vector<Statement>* out) const {
  Statement statement{At(node), OperatorKind(Keyword(node.children[0]))};
  for (size_t i = 1; i < node.children.size(); ++i) {
    if (node.children[i].tag == grammar::Tag::kInput) {
      TUSK_ASSIGN(statement.inputs.emplace_back(), BuildInput(node.children[i], history, out));
    } else {
      TUSK_TRY(AddPart(node.children[i], &statement));
    }
  }
  TUSK_TRY(CheckOperator(statement));
  if (MakesRelation(statement.kind)) {
    statement.alias = alias.empty() ? "1-" + std::to_string(++history->unnamed) : std::move(alias);
    history->latest = statement.alias;
  } else if (!statement.branches.empty()) {
    history->latest = statement.branches.back().alias;
  }
  out->push_back(std::move(statement));
  return OkStatus();
}

Result<Statement> TreeBuilder::BuildVerb(const Node& node, const AliasHistory& history) const {
  static const std::map<std::string, std::string> kShortForms = {
      {"\\d", "dump"}, {"\\de", "describe"}, {"\\e", "explain"}, {"\\i", "illustrate"}, {"\\q", "quit"}};
  Statement statement{.at = At(node), .kind = StatementKind::kCommand, .text = text::ToLower(Spelling(node.children[0]))};
  if (const auto found = kShortForms.find(statement.text); found != kShortForms.end()) statement.text = found->second;
  for (size_t i = 1; i < node.children.size(); ++i) {
    const std::string_view word = Spelling(node.children[i]);
    statement.words.emplace_back(word);
    if (word.starts_with('\'') && word.ends_with('\'')) {
      TUSK_ASSIGN(statement.words.back(), Unquote(node.children[i]));
    }
  }
  const std::string verb = statement.text;
  if (verb == "dump" || verb == "describe" || verb == "explain") return Inspection(std::move(statement), history);
  if (verb == "register") return Registration(std::move(statement));
  if (verb == "illustrate")
    return ErrorAt(statement.at, "ILLUSTRATE is not supported; DUMP a LIMIT of the relation", Code::kUnimplemented);
  if (verb == "set") {
    if (statement.words.size() > 2)
      return ErrorAt(statement.at, "expected SET name value, with quotes around a value that has spaces");
    statement.kind = StatementKind::kSet;
  }
  return statement;
}

}  // namespace tusk::sql::pig
