// The codecs as functions of the engine. TYPE is a constant, as types::TypeText writes it.
//
//   tusk_input(text, TYPE)            reads the text form; a constant is read when the query is bound
//   tusk_output(value, TYPE)          writes the text form
//   tusk_iso_output(value, TYPE)      does the same, but with dates in the ISO format, whatever DateStyle says
//   tusk_fit(value, TYPE, explicit)   converts the value to the type, and applies its modifier; see fitter.h
//
// Thread: any, before the first query.
#pragma once

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

// Registers these, and the functions of all families of types.
void AddTypeFunctions(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine
