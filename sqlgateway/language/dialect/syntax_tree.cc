#include "sqlgateway/language/dialect/syntax_tree.h"

#include <pg_query.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <utility>

namespace tusk::sql::dialect {

// A tree is thousands of small pieces that end together.
class SyntaxTree::Arena {
 public:
  ~Arena() {
    for (void* block : blocks_) std::free(block);
  }
  void* Allocate(size_t size) {
    size = (size + alignof(std::max_align_t) - 1) / alignof(std::max_align_t) * alignof(std::max_align_t);
    if (size > left_) {
      constexpr size_t kFirst = size_t{8} << 10, kLargest = size_t{1} << 20;
      next_size_ = std::min(std::max(next_size_ * 2, kFirst), kLargest);
      const size_t taken = std::max(size, next_size_);
      void* const block = std::malloc(taken);
      if (block == nullptr) return nullptr;
      blocks_.push_back(block);
      at_ = static_cast<char*>(block);
      left_ = taken;
    }
    left_ -= size;
    return std::exchange(at_, at_ + size);
  }

 private:
  std::vector<void*> blocks_;
  char* at_ = nullptr;
  size_t left_ = 0, next_size_ = 0;
};

SyntaxTree::SyntaxTree() : arena_(std::make_unique<Arena>()) {}
SyntaxTree::~SyntaxTree() = default;
SyntaxTree::SyntaxTree(SyntaxTree&&) noexcept = default;

Result<SyntaxTree> SyntaxTree::Parse(const std::string& text) {
  const PgQueryProtobufParseResult parsed = pg_query_parse_protobuf(text.c_str());
  if (parsed.error != nullptr) {
    const std::string_view message = parsed.error->message;
    // The library gives no code. All errors of a grammar are syntax errors but those about what PostgreSQL itself does not have.
    const bool feature = message.ends_with(" is not supported") || message.ends_with(" not yet implemented") ||
                         message.ends_with(" not supported");
    SqlError error{std::string(feature ? sqlstate::kNotSupported : sqlstate::kSyntaxError), std::string(message)};
    error.position = parsed.error->cursorpos > 0 ? static_cast<size_t>(parsed.error->cursorpos) : 0;
    pg_query_free_protobuf_parse_result(parsed);
    return ToStatus(error);
  }
  SyntaxTree tree;
  ProtobufCAllocator allocator{
      .alloc = [](void* arena, size_t size) { return static_cast<Arena*>(arena)->Allocate(size); },
      .free = [](void*, void*) {},
      .allocator_data = tree.arena_.get(),
  };
  tree.result_ =
      pg_query__parse_result__unpack(&allocator, parsed.parse_tree.len, reinterpret_cast<const uint8_t*>(parsed.parse_tree.data));
  pg_query_free_protobuf_parse_result(parsed);
  if (tree.result_ == nullptr) {
    return ToStatus(
        {std::string(sqlstate::kOutOfMemory), "the statement is too large for the parser's memory; send less at once"});
  }
  return tree;
}

std::string_view StringOf(const Node* node) {
  if (node == nullptr) return {};
  if (node->node_case == PG_QUERY__NODE__NODE_STRING) return node->string->sval;
  if (node->node_case == PG_QUERY__NODE__NODE_A_CONST && node->a_const->val_case == PG_QUERY__A__CONST__VAL_SVAL) {
    return node->a_const->sval->sval;
  }
  return {};
}

std::vector<std::string> StringsOf(Nodes list) {
  std::vector<std::string> strings;
  for (const Node* node : list) strings.emplace_back(StringOf(node));
  return strings;
}

Name NameOf(Nodes list) {
  return {list.size() > 1 ? std::string(StringOf(list[list.size() - 2])) : "",
          list.empty() ? "" : std::string(StringOf(list.back()))};
}

Name NameOf(const PgQuery__RangeVar& relation) { return {relation.schemaname, relation.relname}; }

SystemName SystemNameOf(Nodes list) {
  if (list.empty()) return {};
  return {list.size() > 1 ? StringOf(list[list.size() - 2]) : std::string_view{}, StringOf(list.back())};
}

const PgQuery__WithClause* WithClauseOf(const Node& statement) {
  switch (statement.node_case) {
    case PG_QUERY__NODE__NODE_SELECT_STMT: return statement.select_stmt->with_clause;
    case PG_QUERY__NODE__NODE_INSERT_STMT: return statement.insert_stmt->with_clause;
    case PG_QUERY__NODE__NODE_UPDATE_STMT: return statement.update_stmt->with_clause;
    case PG_QUERY__NODE__NODE_DELETE_STMT: return statement.delete_stmt->with_clause;
    case PG_QUERY__NODE__NODE_MERGE_STMT: return statement.merge_stmt->with_clause;
    default: return nullptr;
  }
}

}  // namespace tusk::sql::dialect
