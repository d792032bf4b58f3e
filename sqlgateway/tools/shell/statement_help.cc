// What \? and \h say.
#include <algorithm>
#include <array>

#include "common/text/ascii.h"
#include "sqlgateway/tools/shell/backslash.h"

namespace tusk::sql::shell {
namespace {

struct StatementForm {
  std::string_view name, form;
};
constexpr auto kForms = std::to_array<StatementForm>({
    {"ALTER TABLE",
     "ALTER TABLE [IF EXISTS] name ACTION [, ...]\n"
     "  ADD [COLUMN] column type [NOT NULL] [DEFAULT value]      DROP [COLUMN] [IF EXISTS] column\n"
     "  ALTER [COLUMN] column TYPE type [USING expression]       ALTER [COLUMN] column {SET | DROP} {NOT NULL | DEFAULT ...}\n"
     "  RENAME [COLUMN] column TO column                         RENAME TO name      SET SCHEMA schema      OWNER TO user"},
    {"ANALYZE", "ANALYZE [table [, ...]]"},
    {"BEGIN", "BEGIN [READ ONLY | READ WRITE]"},
    {"COMMENT", "COMMENT ON {TABLE | VIEW | SCHEMA | COLUMN} name IS {'text' | NULL}"},
    {"COMMIT", "COMMIT"},
    {"COPY",
     "COPY table [(column, ...)] FROM {'file' | STDIN} [WITH (option, ...)] [WHERE condition]\n"
     "COPY {table [(column, ...)] | (query)} TO {'file' | STDOUT} [WITH (option, ...)]\n"
     "  FORMAT format      HEADER      DELIMITER 'c'      NULL 'text'      QUOTE 'c'      ESCAPE 'c'\n"
     "Files of this machine: \\copy, with the same words."},
    {"CREATE SCHEMA", "CREATE SCHEMA [IF NOT EXISTS] name"},
    {"CREATE TABLE",
     "CREATE [TEMPORARY] TABLE [IF NOT EXISTS] name (column type [NOT NULL] [DEFAULT value] [CHECK (condition)] [, ...])\n"
     "  [PARTITION BY ... (column, ...)] [WITH (option = value, ...)]\n"
     "CREATE [TEMPORARY] TABLE [IF NOT EXISTS] name [(column, ...)] AS query [WITH NO DATA]"},
    {"CREATE VIEW", "CREATE [OR REPLACE] VIEW name [(column, ...)] AS query"},
    {"DELETE",
     "[WITH name AS (query), ...] DELETE FROM table [[AS] alias] [USING table, ...] [WHERE condition] [RETURNING expression, "
     "...]"},
    {"DROP", "DROP {TABLE | VIEW | SCHEMA} [IF EXISTS] name [, ...] [CASCADE | RESTRICT]"},
    {"EXPLAIN", "EXPLAIN [ANALYZE] statement\nEXPLAIN (ANALYZE, FORMAT JSON, ...) statement"},
    {"GRANT", "GRANT {privilege [, ...] | ALL} ON [TABLE] name [, ...] TO {user | PUBLIC} [, ...]"},
    {"INSERT",
     "[WITH name AS (query), ...] INSERT INTO table [(column, ...)] {VALUES (value, ...) [, ...] | query | DEFAULT VALUES}\n"
     "  [RETURNING expression, ...]"},
    {"MERGE",
     "MERGE INTO table [[AS] alias] USING table-or-query ON condition\n"
     "  WHEN MATCHED [AND condition] THEN {UPDATE SET column = value, ... | DELETE | DO NOTHING}\n"
     "  WHEN NOT MATCHED [AND condition] THEN {INSERT [(column, ...)] VALUES (value, ...) | DO NOTHING}"},
    {"OPTIMIZE", "OPTIMIZE table [WHERE condition] [ZORDER BY (column, ...)]"},
    {"PREPARE", "PREPARE name [(type, ...)] AS statement      EXECUTE name [(value, ...)]      DEALLOCATE {name | ALL}"},
    {"REVOKE", "REVOKE {privilege [, ...] | ALL} ON [TABLE] name [, ...] FROM {user | PUBLIC} [, ...]"},
    {"ROLLBACK", "ROLLBACK [TO [SAVEPOINT] name]"},
    {"SELECT",
     "[WITH [RECURSIVE] name AS (query), ...]\n"
     "SELECT [DISTINCT [ON (expression, ...)]] expression [[AS] name], ...\n"
     "  [FROM table-or-query [[AS] alias] [{[INNER] | LEFT | RIGHT | FULL | CROSS} JOIN table {ON condition | USING (column, "
     "...)}] ...]\n"
     "  [WHERE condition] [GROUP BY expression, ...] [HAVING condition] [WINDOW name AS (...)]\n"
     "  [{UNION | INTERSECT | EXCEPT} [ALL] query]\n"
     "  [ORDER BY expression [ASC | DESC] [NULLS {FIRST | LAST}], ...] [LIMIT count] [OFFSET start]"},
    {"SET", "SET [LOCAL] setting {TO | =} value      RESET {setting | ALL}"},
    {"SHOW", "SHOW {setting | ALL}"},
    {"TRUNCATE", "TRUNCATE [TABLE] table [, ...]"},
    {"UPDATE",
     "[WITH name AS (query), ...] UPDATE table [[AS] alias] SET column = value, ... [FROM table, ...] [WHERE condition]\n"
     "  [RETURNING expression, ...]"},
    {"VACUUM", "VACUUM [(option, ...)] [table [, ...]]"},
    {"VALUES", "VALUES (value, ...) [, ...]"},
});

}  // namespace

std::string CommandHelp() {
  return "Statements\n"
         "  ;  \\g [FILE | |COMMAND]    sends the statement, or the last one again; its result may go to a file or command\n"
         "  \\gx                       as \\g, a line for each value\n"
         "  \\watch [SECONDS]          sends it again and again, until Ctrl-C\n"
         "  \\e [FILE]                 edits the statement, or a file, with $EDITOR\n"
         "  \\p  \\r  \\w FILE           shows, forgets or writes the open statement\n"
         "  \\h [STATEMENT]            how a statement of SQL is written\n"
         "\n"
         "What there is; names may have * and ?, and + after the command shows more\n"
         "  \\d                        tables and views\n"
         "  \\d NAME                   columns and keys of a table or view\n"
         "  \\dt \\dv \\di \\dn \\du \\df    tables, views, indexes, schemas, users, functions\n"
         "  \\l                        databases\n"
         "\n"
         "Files\n"
         "  \\i FILE                   runs a script\n"
         "  \\o [FILE | |COMMAND]      sends results there; alone: here again\n"
         "  \\copy TABLE FROM FILE     loads a file of this machine; then options of COPY: (format csv, header)\n"
         "  \\copy (QUERY) TO FILE     and back\n"
         "  \\cd DIR   \\! COMMAND      changes the folder, runs a command of this machine\n"
         "\n"
         "How results look\n"
         "  \\x [on | off | auto]      a line for each value\n"
         "  \\pset format NAME         aligned, unaligned, csv or json; also: \\pset null TEXT, \\pset pager off\n"
         "  \\t   \\a   \\timing         rows only, unaligned, the time of each statement\n"
         "\n"
         "Connection\n"
         "  \\c [DB [USER [HOST [PORT]]]]   connects anew; - keeps one\n"
         "  \\conninfo   \\errverbose   where the shell is connected to, all of the last error\n"
         "  \\q                        leaves, as Ctrl-D does";
}

std::string StatementHelp(const std::string& words) {
  std::string upper = text::ToUpper(words);
  while (upper.ends_with(';') || upper.ends_with(' ')) upper.pop_back();
  std::string text;
  if (upper.empty()) {
    text = "\\h STATEMENT shows how one is written:";
    for (const StatementForm& one : kForms) text.append("\n  ").append(one.name);
    return text;
  }
  // "create" shows all that there is to create, "insert into" the same as "insert".
  for (const StatementForm& one : kForms) {
    if (one.name.starts_with(upper) || upper.starts_with(one.name)) text.append(text.empty() ? "" : "\n\n").append(one.form);
  }
  return text;
}

}  // namespace tusk::sql::shell
