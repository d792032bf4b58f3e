#include "ingest/databases/type_mapping.h"

#include <algorithm>

namespace tusk::databases {
namespace {

constexpr std::string_view kSharedTypes[] = {"boolean",
                                             "smallint",
                                             "integer",
                                             "bigint",
                                             "real",
                                             "double precision",
                                             "numeric",
                                             "text",
                                             "character varying",
                                             "character",
                                             "bytea",
                                             "uuid",
                                             "json",
                                             "jsonb",
                                             "date",
                                             "time without time zone",
                                             "timestamp without time zone",
                                             "timestamp with time zone",
                                             "interval"};

std::string Enclose(std::string_view text, char quote) {
  std::string quoted(1, quote);
  for (const char c : text) quoted.append(c == quote ? 2 : 1, c);
  return quoted + quote;
}

// Removes the brackets of an array, and a length or precision.
std::string BaseName(std::string type) {
  if (type.ends_with("[]")) type.resize(type.size() - 2);
  if (const size_t open = type.find('('); open != type.npos) type.erase(open, type.find(')') - open + 1);
  return type;
}

}  // namespace

std::string QuoteName(std::string_view name) { return Enclose(name, '"'); }
std::string QuoteText(std::string_view text) { return Enclose(text, '\''); }

std::string MappedType(const std::string& source_type) {
  return std::ranges::count(kSharedTypes, BaseName(source_type)) > 0 ? source_type : "text";
}

std::string MisfitCondition(const Column& mapped) {
  const bool is_array = mapped.type.ends_with("[]");
  const std::string name = QuoteName(mapped.name), base = BaseName(mapped.type), value = is_array ? "tusk_element" : name;
  std::string misfit = "false";
  if (base == "numeric" && mapped.type.find('(') == mapped.type.npos) {
    // NaN is greater than all numbers.
    misfit = "abs(" + value + ") >= 1e21 OR " + value + " <> round(" + value + ", 17)";
  } else if (base == "numeric") {
    misfit = value + " = 'NaN'";
  } else if (base.starts_with("timestamp")) {
    misfit = "isfinite(" + value + ") AND " + value + " > '294247-01-10'";
  }
  if (!is_array) return misfit;
  return "array_ndims(" + name + ") > 1 OR array_lower(" + name + ", 1) <> 1 OR EXISTS (SELECT FROM unnest(" + name +
         ") AS tusk_element WHERE " + misfit + ")";
}

}  // namespace tusk::databases
