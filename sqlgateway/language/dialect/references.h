// The names that a stored query refers to, with their places in its text, so that dependencies can be found and the text can
// follow an object that is renamed.
//
// Thread: any.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/dialect/name.h"

namespace tusk::sql::dialect {

struct Reference {
  // The name of a kSequence is the content of a string, as in nextval('s'). The schema of a kColumn is its table's name, if any.
  enum class Kind { kRelation, kType, kFunction, kColumn, kSequence };
  Kind kind = Kind::kRelation;
  Name name{};
  // The bytes of the name in the text, with its qualifiers.
  size_t begin = 0, end = 0;
  // The alias of a relation, or an empty text.
  std::string alias{};
  // The number of qualifiers, such as 2 for schema.table.column.
  size_t qualifiers = 0;
  // The number of a function's arguments.
  size_t arguments = 0;
  // The names that the query may read from a relation. A name without a table counts for each relation in its scope.
  std::set<std::string> columns{};
  // Whether the query reads all columns of a relation, as a star does.
  bool all_columns = false;
};

// Returns the references in the order of the text. Names that WITH defines are not relations.
// A text that PostgreSQL's parser refuses has none.
std::vector<Reference> ReferencesIn(const std::string& query);
// The same for a text that is a query only with `prefix` before it.
std::vector<Reference> ReferencesAfter(std::string_view prefix, const std::string& text);
inline std::vector<Reference> ReferencesInExpression(const std::string& expression) {
  return ReferencesAfter("SELECT ", expression);
}

// Replaces each reference for which `replacement` returns a text. `references` are those of `text`.
std::string ReplaceReferences(std::string text, const std::vector<Reference>& references,
                              const std::function<std::optional<std::string>(const Reference&)>& replacement);

}  // namespace tusk::sql::dialect
