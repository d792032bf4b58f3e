#include "sqlgateway/tools/pig/parser/alias_mask.h"

#include "common/base/try.h"

namespace tusk::sql::pig {
namespace {

class AliasMasker {
 public:
  explicit AliasMasker(const AliasMask& mask) : mask_(mask) {}

  Status Mask(syntax::Statement* statement) {
    for (syntax::Input& input : statement->inputs) {
      Rename(&input.alias);
      for (syntax::Expression& key : input.keys) Mask(&key);
    }
    for (syntax::NestedStatement& nested : statement->nested) {
      Rename(&nested.alias);
      for (syntax::Expression& input : nested.inputs) Mask(&input);
      TUSK_TRY(MaskParts(&nested));
    }
    TUSK_TRY(MaskParts(statement));
    if (statement->schema) TUSK_TRY(CheckFields(*statement->schema));
    for (syntax::SplitBranch& branch : statement->branches) {
      if (branch.condition) Mask(&*branch.condition);
    }
    for (syntax::SplitBranch& branch : statement->branches) Assign(&branch.alias);
    if (statement->kind != syntax::StatementKind::kDefine && statement->kind != syntax::StatementKind::kRegister)
      Assign(&statement->alias);
    return OkStatus();
  }

 private:
  void Assign(std::string* alias) {
    if (!alias->empty() && !mask_.kept.contains(*alias)) assigned_.insert(*alias);
    Rename(alias);
  }

  // Renames each part of a name such as a::b.
  void Rename(std::string* name, bool with_last_part = true) const {
    std::string renamed;
    for (size_t begin = 0, end = 0; end != std::string::npos; begin = end + 2) {
      end = name->find("::", begin);
      const std::string part = name->substr(begin, end - begin);
      const bool is_last = end == std::string::npos;
      renamed += assigned_.contains(part) && (with_last_part || !is_last) ? mask_.prefix + part + mask_.suffix : part;
      if (!is_last) renamed += "::";
    }
    *name = std::move(renamed);
  }

  void Mask(syntax::Expression* expression, bool is_projected = false) const {
    if (expression->kind == syntax::ExpressionKind::kName) Rename(&expression->text, !is_projected);
    for (size_t i = 0; i < expression->operands.size(); ++i)
      Mask(&expression->operands[i], i > 0 && expression->kind == syntax::ExpressionKind::kProject);
  }

  Status CheckFields(const std::vector<syntax::Field>& fields) const {
    for (const syntax::Field& field : fields) {
      if (assigned_.contains(field.name))
        return ErrorAt(field.at, "in a macro, the field " + field.name + " cannot have the name of an alias; rename one of them");
    }
    return OkStatus();
  }

  // Statements and nested statements have these parts in common.
  template <class Statement>
  Status MaskParts(Statement* statement) const {
    if (statement->expression) Mask(&*statement->expression);
    for (syntax::SortKey& key : statement->order) Mask(&key.column);
    for (syntax::GeneratedItem& item : statement->generate) {
      Mask(&item.value);
      TUSK_TRY(CheckFields(item.as));
    }
    return OkStatus();
  }

  const AliasMask& mask_;
  std::set<std::string> assigned_;
};

}  // namespace

Status MaskAliases(const AliasMask& mask, std::span<syntax::Statement> statements) {
  AliasMasker masker(mask);
  for (syntax::Statement& statement : statements) TUSK_TRY(masker.Mask(&statement));
  return OkStatus();
}

}  // namespace tusk::sql::pig
