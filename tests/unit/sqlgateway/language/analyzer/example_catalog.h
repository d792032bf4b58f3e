// A catalog with two tables, and without an engine:
//   CREATE TABLE t (id bigint PRIMARY KEY, a integer, b text, c numeric(10,2), d date, e integer[]);
//   CREATE TABLE u (id bigint, a smallint, f double precision);
//
// Thread: the test's.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sqlgateway/language/analyzer/catalog.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::analyzer {

class ExampleCatalog final : public Catalog {
 public:
  Result<Relation> FindRelation(const dialect::Name& name) override {
    namespace oid = types::oid;
    Relation table{.sql = name.name, .schema = "public", .columns = {{"id", {oid::kInt8}}}};
    if (name.name == "t") {
      table.columns.insert(table.columns.end(), {{"a", {oid::kInt4}},
                                                 {"b", {oid::kText}},
                                                 {"c", {oid::kNumeric, types::NumericModifier(10, 2)}},
                                                 {"d", {oid::kDate}},
                                                 {"e", types::ArrayOf({oid::kInt4})}});
      table.primary_key = {"id"};
    } else if (name.name == "u") {
      table.columns.insert(table.columns.end(), {{"a", {oid::kInt2}}, {"f", {oid::kFloat8}}});
    } else {
      return Refuse(sqlstate::kUndefinedTable, "relation \"" + name.name + "\" does not exist");
    }
    return table;
  }
  Result<Relation> FindTarget(const dialect::Name& name) override { return FindRelation(name); }
  Result<std::vector<types::Field>> Describe(const std::string& /*engine_query*/, bool /*reads_data*/) override {
    return Refuse(sqlstate::kUndefinedFunction, "there is no engine");
  }
  Result<std::shared_ptr<const types::UserType>> FindType(const dialect::Name& /*name*/) override {
    return std::shared_ptr<const types::UserType>();
  }
  Result<std::vector<SqlFunction>> FindFunctions(const dialect::Name& /*name*/) override { return std::vector<SqlFunction>(); }
};

}  // namespace tusk::sql::analyzer
