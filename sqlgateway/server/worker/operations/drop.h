// DROP of any object, with RESTRICT or CASCADE. Errors, thread: as in work.h.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/server/worker/operations/dependents.h"

namespace tusk::sql::worker {

// Returns the kind by which DROP, ALTER and COMMENT name the relation, and the word for a kind in messages.
dialect::ObjectKind KindOfRelation(Work& work, const catalog::Relation& relation);
std::string NounOf(dialect::ObjectKind kind);
// Fails with 42809 unless the relation is of this kind.
Status RequireKind(Work& work, const catalog::Relation& relation, dialect::ObjectKind kind);

// Drops the objects of one statement. The caller checks the privileges on those that the statement names.
class Dropper {
 public:
  Dropper(Work& work, bool cascade) : work_(work), cascade_(cascade) {}

  // Says that the statement drops this, too, so that it stands in the way of nothing. `file` is the name of a relation, or of the
  // file of a type or of functions. `signature` tells an overload.
  void Expect(const dialect::Name& file, const std::string& signature = {}) { expected_.emplace(file, signature); }

  // These do nothing if the object is gone already.
  Status DropRelation(const dialect::Name& name);
  // For a sequence that goes with its column or table.
  Status DropOwnedSequence(const dialect::Name& name);
  Status DropType(const dialect::Name& name);
  Status DropFunction(const dialect::Name& name, const std::string& signature);
  // Drops the dependents of `what`, such as "table t", or fails with 2BP01.
  Status DropDependents(const Dependents& dependents, const std::string& what);

 private:
  Status DropDependent(const warehouse::Dependent& dependent);
  Status DropDependentView(const catalog::Relation& view);
  Status DropPartOfTable(const warehouse::Dependent& dependent);
  Status ReleaseSequence(const catalog::Relation& sequence);

  Work& work_;
  const bool cascade_;
  std::set<std::pair<dialect::Name, std::string>> expected_;
  // What is being dropped, or has been.
  std::set<dialect::Name> begun_;
};

}  // namespace tusk::sql::worker
