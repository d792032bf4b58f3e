#include "sqlgateway/execution/engine/definitions.h"

#include <utility>

#include <duckdb/catalog/catalog.hpp>
#include <duckdb/parser/parsed_data/create_function_info.hpp>
#include <duckdb/parser/parsed_data/create_view_info.hpp>
#include <duckdb/parser/parser.hpp>
#include <duckdb/parser/statement/create_statement.hpp>
#include <duckdb/transaction/meta_transaction.hpp>

namespace tusk::sql::engine {
namespace {

// A macro with its schema, as a query may find it without more ado.
bool IsComplete(const duckdb::CreateInfo& info) {
  return (info.type == duckdb::CatalogType::MACRO_ENTRY || info.type == duckdb::CatalogType::TABLE_MACRO_ENTRY) &&
         !info.GetQualifiedName().Schema().empty();
}

}  // namespace

void Define(duckdb::Connection& connection, const std::string& sql) {
  duckdb::ClientContext& context = *connection.context;
  duckdb::Parser parser(context);
  parser.ParseQuery(sql);
  connection.BeginTransaction();
  auto& catalog = duckdb::Catalog::GetCatalog(context, duckdb::Identifier());
  duckdb::MetaTransaction::Get(context).ModifyDatabase(catalog.GetAttached(),
                                                       duckdb::DatabaseModificationType::CREATE_CATALOG_ENTRY);
  for (auto& statement : parser.statements) {
    auto* const create =
        statement->type == duckdb::StatementType::CREATE_STATEMENT ? &statement->Cast<duckdb::CreateStatement>() : nullptr;
    if (create != nullptr && IsComplete(*create->info)) {
      catalog.CreateFunction(context, create->info->Cast<duckdb::CreateFunctionInfo>());
      continue;
    }
    if (create != nullptr && create->info->type == duckdb::CatalogType::VIEW_ENTRY)
      create->info->Cast<duckdb::CreateViewInfo>().binding_mode = duckdb::CreateViewBindingMode::SKIP_BINDING;
    connection.Query(std::move(statement))->ThrowIfError();
  }
  connection.Commit();
}

}  // namespace tusk::sql::engine
