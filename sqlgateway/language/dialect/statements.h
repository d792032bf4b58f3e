// One statement of the syntax tree as a Body of statement.h; a file for each family of statements.
//
// Errors: in the TranslationContext, as with the Writer.
// Thread: one.
#pragma once

#include <memory>
#include <string>

#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {

struct TranslatedStatement {
  std::string tag;
  Body body;
};
TranslatedStatement TranslateStatement(const Node& statement, TranslationContext* context);
// The same at the top level, where the queries of WITH may change data.
TranslatedStatement TranslateTopLevelStatement(const Node& statement, TranslationContext* context);

std::string PostgresText(const Node& query, TranslationContext* context);
std::string PostgresExpression(const Node& expression, TranslationContext* context);
// A value of WITH (name = value) and its like as text; lists with a line feed between their items.
std::string OptionValue(const Node* value);
Options OptionsOf(Nodes definitions);
// Returns a query whose text the analyzer will fill in.
Query QueryOf(const Node& query);
std::string RoleName(const PgQuery__RoleSpec& role);

// create_table.cc
TranslatedStatement CreateTableStatement(const PgQuery__CreateStmt& statement, TranslationContext* context);
TranslatedStatement CreateForeignTableStatement(const Node& node, TranslationContext* context);
TranslatedStatement CreateTableAsStatement(const PgQuery__CreateTableAsStmt& statement, TranslationContext* context);
ColumnDefinition ColumnOf(const PgQuery__ColumnDef& definition, CreateTable* table, TranslationContext* context);
CheckConstraint CheckOf(const PgQuery__Constraint& constraint, TranslationContext* context);
KeyConstraint KeyOf(const PgQuery__Constraint& constraint);
// Adds a check, a key or a foreign key. `column` is the one that it is written at, if any.
void AddConstraint(const PgQuery__Constraint& constraint, const std::string& column, CreateTable* table,
                   TranslationContext* context);
PartitionBound BoundOf(const PgQuery__PartitionBoundSpec& written, TranslationContext* context);
// alter_table.cc
TranslatedStatement AlterTableStatement(const PgQuery__AlterTableStmt& statement, TranslationContext* context);
TranslatedStatement RenameStatement(const PgQuery__RenameStmt& statement, TranslationContext* context);
TranslatedStatement SetSchemaStatement(const PgQuery__AlterObjectSchemaStmt& statement, TranslationContext* context);
TranslatedStatement OwnerStatement(const PgQuery__AlterOwnerStmt& statement, TranslationContext* context);
// objects.cc
TranslatedStatement CreateViewStatement(const PgQuery__ViewStmt& statement, TranslationContext* context);
TranslatedStatement CreateSchemaStatement(const PgQuery__CreateSchemaStmt& statement, TranslationContext* context);
TranslatedStatement DropStatement(const PgQuery__DropStmt& statement, TranslationContext* context);
TranslatedStatement LabelStatement(const PgQuery__SecLabelStmt& statement, TranslationContext* context);
TranslatedStatement CommentStatement(const PgQuery__CommentStmt& statement, TranslationContext* context);
TranslatedStatement DefaultPrivilegesStatement(const PgQuery__AlterDefaultPrivilegesStmt& statement, TranslationContext* context);
TranslatedStatement GrantStatement(const PgQuery__GrantStmt& statement, TranslationContext* context);
// data_changes.cc
TranslatedStatement CopyStatement(const PgQuery__CopyStmt& statement, TranslationContext* context);
// session.cc
TranslatedStatement TransactionStatement(const PgQuery__TransactionStmt& statement, TranslationContext* context);
TranslatedStatement SetStatement(const PgQuery__VariableSetStmt& statement, TranslationContext* context);
TranslatedStatement ShowStatement(const PgQuery__VariableShowStmt& statement);
TranslatedStatement PrepareStatement(const PgQuery__PrepareStmt& statement, TranslationContext* context);
TranslatedStatement ExecuteStatement(const PgQuery__ExecuteStmt& statement, TranslationContext* context);
TranslatedStatement DeclareCursorStatement(const PgQuery__DeclareCursorStmt& statement, TranslationContext* context);
TranslatedStatement FetchStatement(const PgQuery__FetchStmt& statement, TranslationContext* context);
TranslatedStatement ExplainStatement(const PgQuery__ExplainStmt& statement, TranslationContext* context);
TranslatedStatement VacuumStatement(const PgQuery__VacuumStmt& statement, TranslationContext* context);

}  // namespace tusk::sql::dialect
