// Finds what depends on a relation, a type or a function, by reading the texts and names that views, tables, domains and functions
// hold, as the open transaction sees them. Tables are found by their markers (catalog::kDependentFile). A search has the
// gateway's rights, and is repeated at the commit if anybody has added a reference meanwhile (catalog_conflicts.h).
//
// Thread: that of the NameResolver.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/language/dialect/references.h"

namespace tusk::sql::warehouse {

// A part of a table or of a definition that can refer to other objects.
struct StoredText {
  enum class Role {
    kQuery,
    kForeignKey,
    kPartition,
    kPartitionParent,
    kColumnType,
    kDefault,
    kCheck,
    kIndex,
    kDomainBase,
    kDomainDefault,
    kDomainCheck,
    kSignature,
    kParameterDefault,
    kFunctionBody
  };
  Role role = Role::kQuery;
  // The name of the column, constraint or index, or the parameter types of the function.
  std::string part{};
  // A query, an expression, or the name of a type or a table, in PostgreSQL's dialect.
  std::string text{};
  // Where the names of a kQuery are looked up. In other texts, the names of users' objects have their schemas.
  std::string search_path{};
};

// These call `edit` for each text, always in the same order, and store what it has changed.
using TextEditor = std::function<void(StoredText* text)>;
void EditTexts(catalog::Definition* definition, const TextEditor& edit);
void EditTexts(tables::Metadata* metadata, const TextEditor& edit);

std::vector<dialect::Reference> ReferencesOf(const StoredText& text);
// The names have no schemas.
std::vector<std::string> RelationNamesIn(engine::Engine& engine, const StoredText& text);
// Whether the table needs a marker.
bool RefersToOthers(tables::Metadata metadata);

struct Dependent {
  // The relation or, with the prefix in its name, the file of a type or of functions.
  catalog::Relation holder{};
  StoredText text{};
  // Which of the holder's texts this is.
  size_t index = 0;
  // The references to the object. Their names have schemas.
  std::vector<dialect::Reference> references{};
};
// Whether the references were found by the engine's parser, and have no places in the text.
bool HasEngineSyntax(const Dependent& dependent);
std::vector<Dependent> DependentsOf(NameResolver& names, const ObjectId& object);

// Returns the text with the schemas that the current search path gives its relations, sequences and types, and perhaps its functions.
std::string QualifyNames(NameResolver& names, const StoredText& text, bool with_functions);
// Returns the text that stands for `name` in the place of the reference.
std::string WrittenName(const dialect::Reference& reference, const dialect::Name& name);
std::string QualifiedName(const dialect::Name& name);
// Returns the parameter types, which tell an overload from the others.
std::string SignatureOf(const catalog::UserFunction& function);

}  // namespace tusk::sql::warehouse
