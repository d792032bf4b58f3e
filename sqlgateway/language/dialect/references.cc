#include "sqlgateway/language/dialect/references.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "sqlgateway/language/dialect/file_names.h"
#include "sqlgateway/language/dialect/limits.h"
#include "sqlgateway/language/dialect/query_extensions.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/syntax_tree.h"
#include "sqlgateway/language/dialect/window_calls.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::dialect {
namespace {

// Visits all messages of a syntax tree through protobuf-c's descriptors, so that no kind of node can be forgotten.
class ReferenceFinder {
 public:
  explicit ReferenceFinder(std::string_view text) : text_(text) {}
  std::vector<Reference> Take() {
    for (auto& [table, use] : uses_) {
      if (!use.reference) continue;
      found_[*use.reference].columns = std::move(use.columns);
      found_[*use.reference].all_columns = use.all_columns;
    }
    return std::move(found_);
  }

  void Visit(const ProtobufCMessage* message) {
    if (message == nullptr) return;
    const ProtobufCMessageDescriptor* const type = message->descriptor;
    if (type == &pg_query__with_clause__descriptor || type == &pg_query__locking_clause__descriptor) return;
    const size_t outer_names = with_names_.size();
    const bool is_select = type == &pg_query__select_stmt__descriptor;
    if (is_select) {
      const auto& select = As<PgQuery__SelectStmt>(message);
      VisitWith(select.with_clause);
      scopes_.emplace_back();
      for (const Node* item : List(select.n_from_clause, select.from_clause)) AddToScope(*item, false);
    }
    Note(message);
    VisitMembers(message);
    if (is_select) scopes_.pop_back();
    with_names_.resize(outer_names);
  }

 private:
  struct RelationUse {
    // The index in `found_`. Names that WITH defines have none.
    std::optional<size_t> reference{};
    std::set<std::string> columns{};
    bool all_columns = false;
  };

  // A natural join, and an alias for a join or for columns, depend on all columns of their relations.
  void AddToScope(const Node& item, bool all_columns) {
    if (item.node_case == PG_QUERY__NODE__NODE_RANGE_TABLE_SAMPLE)
      return AddToScope(*item.range_table_sample->relation, all_columns);
    if (item.node_case == PG_QUERY__NODE__NODE_JOIN_EXPR) {
      const PgQuery__JoinExpr& join = *item.join_expr;
      for (const Node* side : {join.larg, join.rarg}) AddToScope(*side, all_columns || join.is_natural || join.alias != nullptr);
    }
    if (item.node_case != PG_QUERY__NODE__NODE_RANGE_VAR) return;
    const PgQuery__RangeVar* const table = item.range_var;
    scopes_.back().push_back(table);
    uses_[table].all_columns = all_columns || (table->alias != nullptr && table->alias->n_colnames > 0);
  }

  // The name of the column is empty for a star.
  void NoteColumnUse(const Name& column) {
    for (size_t depth = scopes_.size(); depth-- > 0;) {
      for (const PgQuery__RangeVar* table : scopes_[depth]) {
        const std::string_view visible = table->alias != nullptr ? table->alias->aliasname : table->relname;
        if (!column.schema.empty() && column.schema != visible) continue;
        RelationUse& use = uses_[table];
        use.columns.insert(column.name);
        use.all_columns |= column.name.empty() || (column.schema.empty() && column.name == visible);
        if (!column.schema.empty()) return;
      }
      if (column == Name()) return;
    }
  }

  void NoteSequence(const Node* argument) {
    if (argument->node_case != PG_QUERY__NODE__NODE_A_CONST || StringOf(argument).empty()) return;
    Add(Reference::Kind::kSequence, {"", std::string(StringOf(argument))}, argument->a_const->location, 1);
  }

  // The grammar takes the table of a windowing function for a column. It can get no alias there, so it counts as having one.
  void NoteWindowTable(const PgQuery__FuncCall* call) {
    if (call == nullptr || call->args[0]->node_case != PG_QUERY__NODE__NODE_COLUMN_REF) return;
    const PgQuery__ColumnRef& table = *call->args[0]->column_ref;
    const Name name = LastTwo(List(table.n_fields, table.fields));
    if (table.n_fields == 1 && std::ranges::count(with_names_, name.name) > 0) return;
    Add(Reference::Kind::kRelation, name, table.location, table.n_fields);
    found_.back().alias = name.name;
    found_.back().all_columns = true;
  }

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
      uses_[&table].reference = found_.size() - 1;
      if (table.alias != nullptr) found_.back().alias = table.alias->aliasname;
    } else if (type == &pg_query__range_function__descriptor) {
      NoteWindowTable(FindWindowCall(As<PgQuery__RangeFunction>(message)));
    } else if (type == &pg_query__type_name__descriptor) {
      const auto& name = As<PgQuery__TypeName>(message);
      AddNamed(Kind::kType, List(name.n_names, name.names), name.location);
    } else if (type == &pg_query__func_call__descriptor) {
      const auto& call = As<PgQuery__FuncCall>(message);
      const Nodes names = List(call.n_funcname, call.funcname);
      if (AddNamed(Kind::kFunction, names, call.location)) found_.back().arguments = call.n_args;
      const std::string_view function = SystemNameOf(names).name;
      if (call.n_args > 0 && (function == "nextval" || function == "currval" || function == "setval")) {
        const Node* const first = call.args[0];
        NoteSequence(first->node_case == PG_QUERY__NODE__NODE_TYPE_CAST ? first->type_cast->arg : first);
      }
    } else if (type == &pg_query__column_ref__descriptor) {
      const auto& column = As<PgQuery__ColumnRef>(message);
      const Nodes fields = List(column.n_fields, column.fields);
      Add(Kind::kColumn, LastTwo(fields), column.location, fields.size());
      NoteColumnUse(LastTwo(fields));
    } else if (type == &pg_query__join_expr__descriptor) {
      const auto& join = As<PgQuery__JoinExpr>(message);
      for (const Node* column : List(join.n_using_clause, join.using_clause)) NoteColumnUse({"", std::string(StringOf(column))});
    }
  }

  static Name LastTwo(Nodes names) {
    return {names.size() > 1 ? std::string(StringOf(names[names.size() - 2])) : "", std::string(StringOf(names.back()))};
  }

  // The grammar puts pg_catalog before what SQL has keywords for, so those names are not in the text.
  bool AddNamed(Reference::Kind kind, Nodes names, int location) {
    if (names.empty() || LastTwo(names).schema == "pg_catalog") return false;
    Add(kind, LastTwo(names), location, names.size());
    return true;
  }

  void Add(Reference::Kind kind, Name name, int location, size_t parts) {
    Reference& reference = found_.emplace_back(Reference{.kind = kind, .name = std::move(name), .qualifiers = parts - 1});
    if (location < 0 || static_cast<size_t>(location) >= text_.size()) return;
    reference.begin = static_cast<size_t>(location);
    Scanner scanner(text_.substr(reference.begin), Scanner::Backticks::kQuote);
    for (size_t token = 0; token < 2 * parts - 1; ++token) reference.end = reference.begin + scanner.Next().end;
  }

  const std::string_view text_;
  std::vector<std::string> with_names_;
  std::vector<Reference> found_;
  // The relations in FROM of the queries around the current node.
  std::vector<std::vector<const PgQuery__RangeVar*>> scopes_;
  std::map<const PgQuery__RangeVar*, RelationUse> uses_;
};

Result<SyntaxTree> ParseWithFileNames(std::string query, std::vector<std::string>* files) {
  while (true) {
    Result<SyntaxTree> tree = ParseExtendedQuery(query);
    if (tree.ok() || !ReplaceFileName(&query, FromStatus(tree.status()).position, files)) return tree;
  }
}

}  // namespace

std::vector<Reference> ReferencesIn(const std::string& query) {
  const Result<size_t> depth = DepthOf(query);
  if (!depth.ok()) return {};
  ReferenceFinder finder(query);
  std::vector<std::string> files;
  const bool has_run = RunWithStackFor(*depth, [&] {
    const Result<SyntaxTree> tree = ParseWithFileNames(query, &files);
    if (!tree.ok()) return;
    for (const PgQuery__RawStmt* statement : tree->statements()) finder.Visit(&statement->base);
  });
  if (!has_run) return {};
  std::vector<Reference> references = finder.Take();
  for (Reference& reference : references) {
    if (const std::string_view file = FileOfPlaceholder(files, reference.name.name); !file.empty()) reference.name.name = file;
  }
  std::ranges::stable_sort(references, {}, &Reference::begin);
  return references;
}

std::vector<Reference> ReferencesAfter(std::string_view prefix, const std::string& text) {
  std::vector<Reference> references = ReferencesIn(std::string(prefix) + text);
  for (Reference& reference : references) {
    if (reference.end == 0) continue;
    reference.begin -= prefix.size();
    reference.end -= prefix.size();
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
