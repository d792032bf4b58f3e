// Fills the placeholders of a signature's template (functions/README.md).
//
// Thread: pure functions.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sqlgateway/language/analyzer/value.h"
#include "sqlgateway/language/functions/signature.h"

namespace tusk::sql::analyzer {

// The clauses of an aggregate or window call in the engine's dialect. Those that are not empty begin with a space.
struct CallClauses {
  bool distinct = false;
  std::string order{};
  bool descending = false;
  // FILTER and OVER.
  std::string tail{};
};

std::string ExpandTemplate(const functions::Signature& signature, std::string_view name, std::span<const Value> arguments,
                           const types::Type& result, const CallClauses& clauses = {});

// Returns the value as text, written by the output function of its type.
Value OutputOf(const Value& value);

// Whether the type is regclass or the like, or an array or a record that contains one.
bool HasObjectIdentifiers(const types::Type& type);
// Replaces each object identifier by a string with its oid, a space and its name, which only an output codec can read.
Value WithObjectNames(const Value& value);

}  // namespace tusk::sql::analyzer
