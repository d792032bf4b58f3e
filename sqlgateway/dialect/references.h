// The names that a stored query refers to, with their places in its text, so that dependencies can be found and the text can
// follow an object that is renamed.
//
// Thread: any.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/dialect/name.h"

namespace tusk::sql::dialect {

struct Reference {
  // kAllColumns is a star or a natural join. For kColumn and kAllColumns, the schema of `name` holds the table's name, if any.
  enum class Kind { kRelation, kType, kFunction, kColumn, kAllColumns };
  Kind kind = Kind::kRelation;
  Name name{};
  // The bytes of the name in the text, with its qualifiers. They are empty for a join's columns.
  size_t begin = 0, end = 0;
  // The alias of a relation, or an empty text.
  std::string alias{};
  // The number of qualifiers, such as 2 for schema.table.column.
  size_t qualifiers = 0;
};

// Returns the references in the order of the text. Names that WITH defines are not relations.
// A text that PostgreSQL's parser refuses has none.
std::vector<Reference> ReferencesIn(const std::string& query);
// The same for an expression.
std::vector<Reference> ReferencesInExpression(const std::string& expression);

// Replaces each reference for which `replacement` returns a text. `references` are those of `text`.
std::string ReplaceReferences(std::string text, const std::vector<Reference>& references,
                              const std::function<std::optional<std::string>(const Reference&)>& replacement);

}  // namespace tusk::sql::dialect
