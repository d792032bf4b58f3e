// Chooses the function or operator that a call means (PostgreSQL's manual, sections 10.2 and 10.3).
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sqlgateway/language/functions/signature.h"

namespace tusk::sql::analyzer {

struct CallArgument {
  types::Type type{};
  // Set for `name => value`.
  std::string name{};
};

// The types that the pseudo-types of a signature stand for in one call.
struct TypeBindings {
  std::optional<types::Type> element{}, array{}, compatible{}, compatible_array{};

  // Returns nothing if the arguments do not decide it.
  std::optional<types::Type> TypeOf(const functions::Parameter& parameter) const;
};

struct Overload {
  const functions::Signature* signature = nullptr;
  // For each argument of the call, the index of its parameter.
  std::vector<size_t> parameters{};
  TypeBindings bindings{};
};

// Returns the best overloads: none if nothing accepts the arguments, and several if the call is ambiguous.
std::vector<Overload> ResolveOverload(std::span<const functions::Signature> signatures, std::span<const CallArgument> arguments);

}  // namespace tusk::sql::analyzer
