// Evaluates the ${...} in Oozie's files.
//
// Errors: kInvalidArgument, which quotes the expression, and whatever a function returns.
// Thread: pure functions, if those of the scope are.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "workflow/oozie/value.h"
#include "workflow/oozie/xml.h"

namespace tusk::flow::oozie {

inline constexpr size_t kMaxValueBytes = 1 << 20;

using Arguments = std::vector<Value>;

struct Function {
  size_t arity = 0;
  // If this is empty, the result is kUnknown.
  std::function<Result<Value>(const Arguments&)> call{};
};

struct Scope {
  // Has the functions that Oozie allows everywhere, such as concat.
  explicit Scope(const Properties& variables_in);

  Properties variables;
  // A variable of the same name hides a constant.
  Properties constants;
  std::map<std::string, Function, std::less<>> functions;
  // If this is set, an undefined variable is no error: it is kUnknown, and its name is added here.
  std::set<std::string>* undefined = nullptr;
};

Result<std::string> Evaluate(std::string_view text, const Scope& scope);
// Evaluates all attributes and texts. An error has the element's line.
Result<Element> Evaluate(const Element& element, const Scope& scope);

}  // namespace tusk::flow::oozie
