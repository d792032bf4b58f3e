// A statement of PostgreSQL's language, ready to be carried out: what kind it is, its names and options, and its queries and expressions in
// DuckDB's dialect. Thread: values.
//
// Texts called `sql` are DuckDB's; names in them are as the user wrote them (folded as PostgreSQL folds them), so that whoever runs them finds tables
// through the catalogue. What belongs to pg_catalog or information_schema has become the schema `pgc` or `information_schema_tusk`, see pg_catalog.sql.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "sqlgateway/dialect/name.h"

namespace tusk::sql::dialect {

struct ResultColumns;  // result_columns.h
using Options = std::vector<
    std::pair<std::string, std::string>>;  // names in lower case; a value that is a list has its items with a line feed between

// Rows come back: SELECT, VALUES, TABLE, WITH, SHOW of DuckDB's and whatever only DuckDB's parser knows.
struct Query {
  std::string sql{};
  std::optional<Name> into{};  // SELECT INTO
  bool into_temporary = false;
  std::shared_ptr<const ResultColumns> columns{};  // null: none is a table's
};

struct ColumnDefinition {
  std::string name{};
  std::string type{};  // DuckDB's, such as DECIMAL(10,2)
  bool not_null = false;
  std::string default_sql{};  // empty: none
  std::string
      type_name{};  // as PostgreSQL shows it, where DuckDB's type says less: varchar(10), char(3), jsonb, serial; else empty
  std::optional<Options> numbers{};  // serial, identity: the sequence that numbers the rows, as in CreateSequence
};
struct CheckConstraint {
  std::string name{};  // empty: one is made up
  std::string sql{};
  std::string text{};  // as PostgreSQL shows it
};
struct KeyConstraint {  // PRIMARY KEY, UNIQUE
  std::string name{};
  std::vector<std::string> columns{};
  bool primary = false;
  std::vector<std::string> included{};
  bool nulls_not_distinct = false;
};
struct ForeignKeyConstraint {
  std::string name{};
  std::vector<std::string> columns{};
  Name table{};
  // Without a list, these are the columns of the primary key.
  std::vector<std::string> referenced_columns{};
  // As in pg_constraint.
  char on_update = 'a', on_delete = 'a';
  bool match_full = false, deferrable = false, initially_deferred = false;
};
struct CreateTable {
  Name name{};
  bool if_not_exists = false, temporary = false;
  std::vector<ColumnDefinition> columns{};
  std::vector<CheckConstraint> checks{};
  std::vector<KeyConstraint> keys{};
  std::vector<std::string> partition_by{};
  Options options{};              // WITH (...), USING as "format"; CREATE FOREIGN TABLE ... OPTIONS
  std::optional<Query> source{};  // CREATE TABLE AS
  std::vector<std::string> source_columns{};
  bool with_data = true;
  std::vector<Name> like{};
  std::vector<ForeignKeyConstraint> foreign_keys{};
  std::string on_commit{};  // of a temporary one: "drop" or "delete rows"; empty: it stays as it is
};
struct CreateView {
  Name name{};
  bool replace = false, temporary = false;
  std::vector<std::string> columns{};
  std::string text{};  // the query as PostgreSQL writes it: what is stored, and parsed again where the view is used
};
struct CreateSequence {
  Name name{};
  bool if_not_exists = false, temporary = false;
  Options options{};  // as, increment, minvalue, maxvalue, start, cycle ..., "true" where no value was given
};
struct AlterSequence {
  Name name{};
  bool if_exists = false;
  Options options{};  // restart, too
};
struct CreateSchema {
  std::string name{};
  bool if_not_exists = false;
  std::string owner{};  // AUTHORIZATION; empty: the user
};
enum class ObjectKind { kTable, kView, kSequence, kSchema, kColumn, kDatabase, kOther };
struct Drop {
  ObjectKind kind;
  std::vector<Name> names{};
  bool if_exists = false, cascade = false;
};
struct AlterAction {
  enum class Kind {
    kAddColumn,
    kDropColumn,
    kRenameColumn,
    kRename,
    kSetSchema,
    kSetType,
    kSetNotNull,
    kDropNotNull,
    kSetDefault,
    kDropDefault,
    kAddCheck,
    kAddKey,
    kDropConstraint,
    kSetOptions,
    kOwner,
    kAddForeignKey,
    kNothing
  };
  Kind kind;
  std::string column{};      // or the constraint's name
  std::string new_name{};    // or schema, owner
  ColumnDefinition added{};  // kAddColumn; kSetType: its type; kSetDefault: its default
  std::string using_sql{};   // SET DATA TYPE ... USING
  CheckConstraint check{};
  KeyConstraint key{};
  Options options{};
  bool if_exists = false, if_not_exists = false;
  ForeignKeyConstraint foreign_key{};
};
struct AlterTable {
  ObjectKind kind;  // table, view or schema
  Name name{};
  bool if_exists = false;
  std::vector<AlterAction> actions{};
};
struct Comment {
  ObjectKind kind;
  Name name{};
  std::string column{};  // kColumn
  std::optional<std::string> text{};
};
struct Grant {
  bool grant = true;                      // false: REVOKE
  std::vector<std::string> privileges{};  // in lower case; empty: all
  std::vector<std::string> columns{};
  ObjectKind kind;
  std::vector<Name> names{};
  bool all_in_schema = false;        // names are schemas
  std::vector<std::string> users{};  // "public": everybody
};

// In what follows, DEFAULT as a value is the quoted identifier `default_mark` + the column's number from 0; the texts have no other such word.
struct Assignment {
  std::string column{};
  std::string sql{};
};
struct Conflict {                         // of new rows with keys that are there
  std::vector<std::string> columns{};     // of the key; empty: see `constraint`
  std::string constraint{};               // the key's name; empty, too: any key
  bool update = false;                    // else the new row is left out
  std::vector<Assignment> assignments{};  // the new row is called excluded
  std::string where{};
};
struct Insert {
  Name table{};
  std::string alias{};
  std::vector<std::string> columns{};  // empty: all, in order
  std::string sql{};                   // the query that gives the rows; empty: DEFAULT VALUES
  std::string returning{};             // a select list; empty: none
  std::shared_ptr<const ResultColumns> returned{};
  std::string default_mark{};
  std::optional<Conflict> conflict{};
};
// WITH, target, further tables and condition as they would stand in a SELECT.
struct Update {
  std::string with{};  // "WITH x AS (...)" or empty
  Name table{};
  std::string alias{};
  std::vector<Assignment> assignments{};
  std::string from{};   // empty: none
  std::string where{};  // empty: all
  std::string returning{};
  std::shared_ptr<const ResultColumns> returned{};
  std::string default_mark{};
};
struct Delete {
  std::string with{};
  Name table{};
  std::string alias{};
  std::string using_tables{};
  std::string where{};
  std::string returning{};
  std::shared_ptr<const ResultColumns> returned{};
};
struct MergeAction {
  enum class Kind { kUpdate, kDelete, kInsert, kNothing };
  bool matched = false;
  std::string condition{};
  Kind kind = Kind::kNothing;
  std::vector<Assignment> assignments{};  // kInsert: the columns and their values
};
struct Merge {
  std::string with{};
  Name table{};
  std::string alias{};
  std::string source{};  // with its alias
  std::string condition{};
  std::vector<MergeAction> actions{};
  std::string default_mark{};
};
// WITH whose queries change data: its steps run one after the other, and see the tables as they were before the first.
struct Step {
  std::string rows{};  // the engine's table in which later steps find what this one gives; empty: it is the statement itself
  std::vector<std::string> columns{};  // their names there, if not those of the query; may be fewer
  std::variant<Query, Insert, Update, Delete, Merge> body{};
};
struct Steps {
  std::vector<Step> steps{};  // the statement itself is the last
};
inline std::string StepRows(size_t number) { return "temp.main.tusk_step_" + std::to_string(number); }
struct Truncate {
  std::vector<Name> tables{};
  bool restart = false;  // RESTART IDENTITY
};
struct Copy {
  std::optional<Name> table{};  // else `query`
  std::string query{};
  std::vector<std::string> columns{};
  bool from = false;       // into the table
  std::string location{};  // empty: the client's side (STDIN, STDOUT)
  Options options{};       // format, delimiter, null, header, quote, escape, force_quote, force_not_null, force_null, encoding
  std::string where{};
};

struct Transaction {
  // kSetModes is SET TRANSACTION, and kSetDefaultModes is SET SESSION CHARACTERISTICS.
  enum class Kind { kBegin, kCommit, kRollback, kSavepoint, kRelease, kRollbackTo, kSetModes, kSetDefaultModes };
  Kind kind;
  // The settings transaction_isolation and transaction_read_only, as far as the statement gives them.
  Options modes{};
  std::string savepoint{};
  bool chain = false;
};
struct Set {
  std::string name{};                  // in lower case; "all" with RESET
  std::optional<std::string> value{};  // nothing: the default again
  bool local = false;
};
struct Show {
  std::string name{};  // "all"
};
struct Prepare {
  std::string name{};
  std::string text{};                // the statement, as the client wrote it
  std::vector<std::string> types{};  // DuckDB's
};
struct Execute {
  std::string name{};
  std::vector<std::string> arguments{};  // expressions
};
struct Deallocate {
  std::string name{};  // empty: all
};
struct DeclareCursor {
  std::string name{};
  bool hold = false, scroll = false;
  Query query;
};
struct Fetch {
  enum class Direction { kForward, kBackward, kAbsolute, kRelative };
  std::string name{};
  Direction direction = Direction::kForward;
  int64_t count = 1;  // INT64_MAX: all
  bool move = false;
};
struct CloseCursor {
  std::string name{};  // empty: all
};
struct Explain;
struct ObjectStatement;  // object_statements.h
struct Maintain {        // VACUUM, ANALYZE
  bool vacuum = false, analyze = false;
  std::vector<Name> tables{};  // empty: all
  Options options{};
};
struct Discard {
  enum class What { kAll, kTemporary, kSequences };
  What what = What::kAll;
};
struct Nothing {  // a statement that is obeyed by doing nothing, such as CHECKPOINT
  std::string notice{};
};

using Body = std::variant<Query, CreateTable, CreateView, CreateSequence, AlterSequence, CreateSchema, Drop, AlterTable, Comment,
                          Grant, Insert, Update, Delete, Merge, Steps, Truncate, Copy, Transaction, Set, Show, Prepare, Execute,
                          Deallocate, DeclareCursor, Fetch, CloseCursor, std::shared_ptr<const Explain>, Maintain, Discard,
                          Nothing, std::shared_ptr<const ObjectStatement>>;

struct Statement {
  std::string text{};   // of this statement alone, as the client wrote it
  size_t position = 0;  // where it begins in the whole text, in characters from 0
  std::string tag{};    // of CommandComplete, without the count: "SELECT", "CREATE TABLE"
  int parameters = 0;   // the highest $N
  Body body;
  std::vector<Name> relations{};               // those that a view's query names, see ParseView
  std::vector<std::string> parameter_types{};  // DuckDB's, what casts say of $1, $2 ...: INTEGER[] for $1::int[]; empty: unknown
};

struct Explain {
  bool analyze = false, verbose = false, costs = true;
  std::string format = "text";
  Statement statement;
};

}  // namespace tusk::sql::dialect
