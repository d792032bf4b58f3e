// PostgreSQL's functions, operators and casts, each with the engine's expression that computes it.
//
// They are declared in the .sig files of this directory, whose syntax README.md describes.
// Thread: any. A SignatureTable does not change after it is read.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/values/types/type.h"

namespace tusk::sql::functions {

// The pseudo-types of PostgreSQL, which stand for a type that the arguments decide.
enum class Polymorphism { kNone, kAny, kElement, kNonArray, kArray, kCompatible, kCompatibleArray };

// Where a cast is applied. Each context also allows the casts of those before it.
enum class CastContext { kImplicit, kAssignment, kExplicit };

struct Parameter {
  std::string name{};
  Polymorphism polymorphism = Polymorphism::kNone;
  types::Type type{};
  // An expression in the engine's dialect, or empty.
  std::string default_sql{};
};

struct Signature {
  enum class Kind { kFunction, kOperator, kAggregate, kOrderedAggregate, kWindow, kSet, kCast, kStored };
  Kind kind = Kind::kFunction;
  std::vector<Parameter> parameters{};
  // Whether the last parameter stands for one or more arguments.
  bool is_variadic = false;
  Parameter result{};
  // The named columns of the result. With more than one, the result is a record.
  std::vector<Parameter> columns{};
  std::string body{};
  // Whether it is a comparison that the engine's operator of the same name computes.
  bool is_native_comparison = false;
  CastContext context = CastContext::kExplicit;

  bool is_supported() const { return body != "unsupported"; }
};

class SignatureTable {
 public:
  explicit SignatureTable(std::string_view text);

  // Returns the overloads of a function or an operator.
  std::span<const Signature> Find(std::string_view name) const;
  // These return null if there is none.
  const Signature* FindCast(const types::Type& source, const types::Type& target) const;
  const Signature* FindStored(uint32_t oid) const;

  const std::map<std::string, std::vector<Signature>, std::less<>>& by_name() const { return by_name_; }
  // The declarations that could not be read, or that repeat an earlier one. They are left out of the table.
  const std::vector<std::string>& errors() const { return errors_; }

 private:
  bool Add(std::string_view declaration);

  std::map<std::string, std::vector<Signature>, std::less<>> by_name_;
  // By the oids of the source and the target.
  std::map<std::pair<uint32_t, uint32_t>, Signature> casts_;
  std::map<uint32_t, Signature> stored_;
  std::vector<std::string> errors_;
};

// The text of all .sig files, and the table that is read from it at the first call.
std::string_view SignatureFiles();
const SignatureTable& BuiltIns();

}  // namespace tusk::sql::functions
