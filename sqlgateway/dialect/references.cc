#include "sqlgateway/dialect/references.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "sqlgateway/dialect/limits.h"
#include "sqlgateway/dialect/scanner.h"
#include "sqlgateway/dialect/syntax_tree.h"

namespace tusk::sql::dialect {
namespace {

// Visits all messages of a syntax tree through protobuf-c's descriptors, so that no kind of node can be forgotten.
class ReferenceFinder {
 public:
  explicit ReferenceFinder(std::string_view text) : text_(text) {}
  std::vector<Reference> Take() { return std::move(found_); }

  void Visit(const ProtobufCMessage* message) {
    if (message == nullptr) return;
    const ProtobufCMessageDescriptor* const type = message->descriptor;
    if (type == &pg_query__with_clause__descriptor || type == &pg_query__locking_clause__descriptor) return;
    const size_t outer_names = with_names_.size();
    if (type == &pg_query__select_stmt__descriptor) VisitWith(As<PgQuery__SelectStmt>(message).with_clause);
    Note(message);
    VisitMembers(message);
    with_names_.resize(outer_names);
  }

 private:
  template <class Message>
  static const Message& As(const ProtobufCMessage* message) {
    return *reinterpret_cast<const Message*>(message);
  }
  template <class Member>
  static Member MemberAt(const ProtobufCMessage* message, unsigned offset) {
    return *reinterpret_cast<const Member*>(reinterpret_cast<const char*>(message) + offset);
  }

  void VisitMembers(const ProtobufCMessage* message) {
    for (const ProtobufCFieldDescriptor& field : std::span(message->descriptor->fields, message->descriptor->n_fields)) {
      if (field.type != PROTOBUF_C_TYPE_MESSAGE) continue;
      if (field.label == PROTOBUF_C_LABEL_REPEATED) {
        const std::span items(MemberAt<ProtobufCMessage* const*>(message, field.offset),
                              MemberAt<size_t>(message, field.quantifier_offset));
        for (const ProtobufCMessage* item : items) Visit(item);
      } else if ((field.flags & PROTOBUF_C_FIELD_FLAG_ONEOF) == 0 ||
                 MemberAt<uint32_t>(message, field.quantifier_offset) == field.id) {
        Visit(MemberAt<const ProtobufCMessage*>(message, field.offset));
      }
    }
  }

  // Without RECURSIVE, a query of WITH sees only those before it.
  void VisitWith(const PgQuery__WithClause* with) {
    if (with == nullptr) return;
    for (const Node* node : List(with->n_ctes, with->ctes)) {
      if (with->recursive) with_names_.emplace_back(node->common_table_expr->ctename);
    }
    for (const Node* node : List(with->n_ctes, with->ctes)) {
      Visit(&node->common_table_expr->ctequery->base);
      with_names_.emplace_back(node->common_table_expr->ctename);
    }
  }

  void Note(const ProtobufCMessage* message) {
    using Kind = Reference::Kind;
    const ProtobufCMessageDescriptor* const type = message->descriptor;
    if (type == &pg_query__range_var__descriptor) {
      const auto& table = As<PgQuery__RangeVar>(message);
      const size_t parts = table.catalogname[0] != '\0' ? 3 : table.schemaname[0] != '\0' ? 2 : 1;
      if (parts == 1 && std::ranges::count(with_names_, std::string_view(table.relname)) > 0) return;
      Add(Kind::kRelation, NameOf(table), table.location, parts);
      if (table.alias != nullptr) found_.back().alias = table.alias->aliasname;
    } else if (type == &pg_query__type_name__descriptor) {
      const auto& name = As<PgQuery__TypeName>(message);
      AddNamed(Kind::kType, List(name.n_names, name.names), name.location);
    } else if (type == &pg_query__func_call__descriptor) {
      const auto& call = As<PgQuery__FuncCall>(message);
      AddNamed(Kind::kFunction, List(call.n_funcname, call.funcname), call.location);
    } else if (type == &pg_query__column_ref__descriptor) {
      const auto& column = As<PgQuery__ColumnRef>(message);
      const Nodes fields = List(column.n_fields, column.fields);
      const bool is_star = fields.back()->node_case == PG_QUERY__NODE__NODE_A_STAR;
      Add(is_star ? Kind::kAllColumns : Kind::kColumn, LastTwo(fields), column.location, fields.size());
    } else if (type == &pg_query__join_expr__descriptor) {
      const auto& join = As<PgQuery__JoinExpr>(message);
      if (join.is_natural) found_.push_back({.kind = Kind::kAllColumns});
      for (const Node* column : List(join.n_using_clause, join.using_clause))
        found_.push_back({.kind = Kind::kColumn, .name = {"", std::string(StringOf(column))}});
    }
  }

  static Name LastTwo(Nodes names) {
    return {names.size() > 1 ? std::string(StringOf(names[names.size() - 2])) : "", std::string(StringOf(names.back()))};
  }

  // The grammar puts pg_catalog before what SQL has keywords for, so those names are not in the text.
  void AddNamed(Reference::Kind kind, Nodes names, int location) {
    if (!names.empty() && LastTwo(names).schema != "pg_catalog") Add(kind, LastTwo(names), location, names.size());
  }

  void Add(Reference::Kind kind, Name name, int location, size_t parts) {
    Reference& reference = found_.emplace_back(Reference{.kind = kind, .name = std::move(name), .qualifiers = parts - 1});
    if (location < 0 || static_cast<size_t>(location) >= text_.size()) return;
    reference.begin = static_cast<size_t>(location);
    Scanner scanner(text_.substr(reference.begin));
    for (size_t token = 0; token < 2 * parts - 1; ++token) reference.end = reference.begin + scanner.Next().end;
  }

  const std::string_view text_;
  std::vector<std::string> with_names_;
  std::vector<Reference> found_;
};

}  // namespace

std::vector<Reference> ReferencesIn(const std::string& query) {
  const Result<size_t> depth = DepthOf(query);
  if (!depth.ok()) return {};
  ReferenceFinder finder(query);
  const bool has_run = RunWithStackFor(*depth, [&] {
    const Result<SyntaxTree> tree = SyntaxTree::Parse(query);
    if (!tree.ok()) return;
    for (const PgQuery__RawStmt* statement : tree->statements()) finder.Visit(&statement->base);
  });
  if (!has_run) return {};
  std::vector<Reference> references = finder.Take();
  std::ranges::stable_sort(references, {}, &Reference::begin);
  return references;
}

std::vector<Reference> ReferencesInExpression(const std::string& expression) {
  const std::string select = "SELECT ";
  std::vector<Reference> references = ReferencesIn(select + expression);
  for (Reference& reference : references) {
    if (reference.end == 0) continue;
    reference.begin -= select.size();
    reference.end -= select.size();
  }
  return references;
}

std::string ReplaceReferences(std::string text, const std::vector<Reference>& references,
                              const std::function<std::optional<std::string>(const Reference&)>& replacement) {
  // The grammar repeats some nodes, such as the operand of BETWEEN SYMMETRIC.
  size_t replaced_from = text.size();
  for (size_t i = references.size(); i-- > 0;) {
    const Reference& reference = references[i];
    if (reference.begin == reference.end || reference.end > replaced_from) continue;
    const std::optional<std::string> written = replacement(reference);
    if (!written) continue;
    text.replace(reference.begin, reference.end - reference.begin, *written);
    replaced_from = reference.begin;
  }
  return text;
}

}  // namespace tusk::sql::dialect
