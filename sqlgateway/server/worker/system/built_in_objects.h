// The built-in types, functions and relations that the system catalog lists, with the oids of PostgreSQL 15. Drivers recognise
// types by these rows, so they include types that Tusk has no values of.
//
// Thread: any.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::worker {

inline constexpr const char *kPgCatalog = "pg_catalog", *kInformationSchema = "information_schema";
inline constexpr uint32_t kPgCatalogOid = 11, kInformationSchemaOid = 13207, kSuperuserOid = 10;

// The oids of the catalog's own tables, which say what kind of object another oid stands for.
namespace class_oid {
inline constexpr uint32_t kType = 1247, kFunction = 1255, kRelation = 1259, kDefault = 2604, kConstraint = 2606, kSchema = 2615,
                          kRule = 2618;
}  // namespace class_oid

// The members are the columns of pg_type.
struct BuiltInTypeRow {
  uint32_t oid;
  std::string_view name;
  int length;
  bool by_value;
  char kind, category;
  bool preferred;
  uint32_t element, array;
  char alignment, storage;
  uint32_t collation;
  // The names of the type's functions are this followed by in, out, recv and send.
  std::string_view function_stem;
  uint32_t input, output, receive, send, modifier_input, modifier_output;
};
std::span<const BuiltInTypeRow> BuiltInTypeRows();
// For the oid of an array type, this returns the row of its elements. It returns null for other oids.
const BuiltInTypeRow* FindBuiltInTypeRow(uint32_t oid);

struct BuiltInFunction {
  uint32_t oid = 0;
  std::string name{};
  uint32_t result = 0;
  char kind = 'f';
  std::vector<uint32_t> arguments{};
};
const std::vector<BuiltInFunction>& BuiltInFunctions();

struct SystemRelationRow {
  uint32_t oid = 0;
  std::string schema{}, name{};
  char kind = 'r';
};
const std::vector<SystemRelationRow>& SystemRelationRows();

}  // namespace tusk::sql::worker
