#include <gtest/gtest.h>

#include <cstring>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/language/dialect/syntax_tree.h"

namespace tusk::sql::dialect {
namespace {

// A statement, and the words with which it is refused. Without them it is accepted, and tests/system/sql shows what it does.
struct StatementSample {
  const char* text;
  const char* refusal = nullptr;
  std::string_view code = sqlstate::kNotSupported;
};

constexpr StatementSample kStatementSamples[] = {
    {"SELECT 1"},
    {"INSERT INTO t VALUES (1)"},
    {"UPDATE t SET a = 1"},
    {"DELETE FROM t"},
    {"MERGE INTO t USING s ON true WHEN MATCHED THEN DELETE"},
    {"COPY t TO STDOUT"},
    {"TRUNCATE t"},
    {"CREATE TABLE t (a int)"},
    {"CREATE TABLE t AS SELECT 1"},
    {"ALTER SERVER s VERSION '1' OPTIONS (DROP a)"},
    {"ALTER SUBSCRIPTION s CONNECTION 'c'"},
    {"ALTER SUBSCRIPTION s SET PUBLICATION p WITH (refresh)"},
    {"ALTER USER MAPPING FOR u SERVER s OPTIONS (a 'b')"},
    {"CREATE EXTENSION IF NOT EXISTS e CASCADE"},
    {"CREATE SERVER IF NOT EXISTS s TYPE 't' VERSION '1' FOREIGN DATA WRAPPER w OPTIONS (a 'b')"},
    {"CREATE SUBSCRIPTION s CONNECTION 'c' PUBLICATION p WITH (a)"},
    {"CREATE USER MAPPING IF NOT EXISTS FOR u SERVER s OPTIONS (a 'b')"},
    {"DROP SUBSCRIPTION IF EXISTS s"},
    {"DROP USER MAPPING IF EXISTS FOR u SERVER s"},
    {"IMPORT FOREIGN SCHEMA a LIMIT TO (t) FROM SERVER s INTO b OPTIONS (a 'b')"},
    {"DROP EXTENSION e"},
    {"CREATE FOREIGN TABLE t (a int) SERVER dfs OPTIONS (location '/a')"},
    {"CREATE VIEW v AS SELECT 1"},
    {"REFRESH MATERIALIZED VIEW v"},
    {"CREATE SEQUENCE s"},
    {"ALTER SEQUENCE s RESTART"},
    {"CREATE SCHEMA s"},
    {"CREATE INDEX ON t (a)"},
    {"CREATE TYPE e AS ENUM ()"},
    {"ALTER TYPE e ADD VALUE 'a'"},
    {"CREATE DOMAIN d AS int"},
    {"ALTER DOMAIN d SET NOT NULL"},
    {"CREATE FUNCTION f() RETURNS int RETURN 1"},
    {"ALTER TABLE t DROP a"},
    {"ALTER TABLE t RENAME TO u"},
    {"ALTER TABLE t SET SCHEMA s"},
    {"ALTER SCHEMA s OWNER TO u"},
    {"DROP TABLE t"},
    {"COMMENT ON TABLE t IS 'a'"},
    {"GRANT SELECT ON t TO u"},
    {"BEGIN"},
    {"SET a = 1"},
    {"SHOW a"},
    {"DISCARD ALL"},
    {"PREPARE p AS SELECT 1"},
    {"EXECUTE p"},
    {"DEALLOCATE p"},
    {"DECLARE c CURSOR FOR SELECT 1"},
    {"FETCH c"},
    {"CLOSE c"},
    {"EXPLAIN SELECT 1"},
    {"VACUUM"},
    {"LOCK t IN ACCESS SHARE MODE"},
    {"UNLISTEN *"},
    {"CHECKPOINT"},
    {"SET CONSTRAINTS ALL DEFERRED"},
    {"REINDEX TABLE t"},
    {"COPY t (a) FROM '/a' (format csv) WHERE a > 0"},
    {"COPY (SELECT 1) TO STDOUT"},
    {"TRUNCATE t RESTART IDENTITY CASCADE"},
    {"CREATE TEMP TABLE IF NOT EXISTS t (a text COMPRESSION pglz COLLATE \"C\", LIKE u INCLUDING ALL) USING heap WITH "
     "(fillfactor = 50) ON COMMIT DROP TABLESPACE pg_default"},
    {"CREATE TABLE t (a int CONSTRAINT c CHECK (a > 0) NO INHERIT, UNIQUE NULLS NOT DISTINCT (a) INCLUDE (b) WITH "
     "(fillfactor = 50) USING INDEX TABLESPACE pg_default)"},
    {"CREATE TABLE t (FOREIGN KEY (a) REFERENCES u (b) MATCH FULL ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED NOT "
     "VALID)"},
    {"CREATE TABLE t (a text) PARTITION BY RANGE (a COLLATE \"C\")"},
    {"CREATE TABLE t PARTITION OF u FOR VALUES IN (1)"},
    {"CREATE TEMP TABLE IF NOT EXISTS t (a) USING heap WITH (fillfactor = 50) ON COMMIT DROP TABLESPACE pg_default AS "
     "SELECT 1 WITH NO DATA"},
    {"CREATE OR REPLACE VIEW v (a) AS SELECT 1"},
    {"REFRESH MATERIALIZED VIEW CONCURRENTLY v WITH NO DATA"},
    {"CREATE SEQUENCE IF NOT EXISTS s START 2"},
    {"ALTER SEQUENCE IF EXISTS s CYCLE"},
    {"CREATE SCHEMA IF NOT EXISTS s AUTHORIZATION u"},
    {"CREATE UNIQUE INDEX CONCURRENTLY IF NOT EXISTS i ON t (a o (b = 1) DESC NULLS LAST, (a + 1)) INCLUDE (b) NULLS NOT "
     "DISTINCT WITH (fillfactor = 50) TABLESPACE pg_default WHERE a > 0"},
    {"CREATE TYPE e AS ENUM ('a')"},
    {"ALTER TYPE e ADD VALUE IF NOT EXISTS 'a' AFTER 'b'"},
    {"ALTER TYPE e RENAME VALUE 'a' TO 'b'"},
    {"CREATE DOMAIN d AS int NOT NULL"},
    {"ALTER DOMAIN d DROP CONSTRAINT IF EXISTS c CASCADE"},
    {"ALTER DOMAIN d SET DEFAULT 1"},
    {"CREATE OR REPLACE FUNCTION f(a int = 1) RETURNS int LANGUAGE sql AS 'SELECT 1'"},
    {"ALTER TABLE IF EXISTS t RENAME a TO b"},
    {"ALTER TABLE IF EXISTS t SET SCHEMA s"},
    {"ALTER TYPE e RENAME TO f"},
    {"ALTER TABLE IF EXISTS t ADD a int, ALTER a SET DEFAULT 1, ALTER a SET NOT NULL, ALTER a DROP NOT NULL, ALTER a "
     "TYPE int USING 1, OWNER TO u"},
    {"ALTER TABLE t ADD UNIQUE USING INDEX i, VALIDATE CONSTRAINT c, DROP CONSTRAINT c, SET (a = 1), RESET (a)"},
    {"ALTER TABLE t ALTER a ADD GENERATED ALWAYS AS IDENTITY, ALTER a RESTART, ALTER a DROP IDENTITY, ALTER a DROP "
     "EXPRESSION IF EXISTS"},
    {"ALTER TABLE t ALTER a SET (b = 1), ALTER a RESET (b), ALTER a SET STORAGE plain, ALTER a SET COMPRESSION pglz"},
    {"ALTER TABLE t CLUSTER ON i, SET WITHOUT CLUSTER, SET LOGGED, SET UNLOGGED, SET WITHOUT OIDS, SET TABLESPACE "
     "pg_default, REPLICA IDENTITY FULL"},
    {"ALTER TABLE t ENABLE TRIGGER ALL, DISABLE TRIGGER ALL, ENABLE TRIGGER USER, DISABLE TRIGGER USER, DISABLE ROW "
     "LEVEL SECURITY, NO FORCE ROW LEVEL SECURITY"},
    {"ALTER TABLE t ATTACH PARTITION u DEFAULT"},
    {"ALTER TABLE t DETACH PARTITION u CONCURRENTLY"},
    {"ALTER INDEX i ALTER 1 SET STATISTICS 1"},
    {"DROP INDEX CONCURRENTLY IF EXISTS i"},
    {"COMMIT AND CHAIN"},
    {"BEGIN READ ONLY"},
    {"SAVEPOINT s"},
    {"SET LOCAL a = 1"},
    {"PREPARE p (int) AS SELECT $1"},
    {"EXECUTE p (1)"},
    {"MOVE c"},
    {"EXPLAIN (VERBOSE) SELECT 1"},
    {"VACUUM (ANALYZE) t (a)"},
    {"LOCK t IN ACCESS SHARE MODE NOWAIT"},
    {"UNLISTEN c"},
    {"SET CONSTRAINTS c DEFERRED"},
    {"REINDEX (VERBOSE) SCHEMA s"},
    {"ALTER TABLE t SET (toast.autovacuum_enabled = off)"},
    {"ALTER TABLE t REPLICA IDENTITY USING INDEX i"},
    {"GRANT SELECT (a) ON t TO u"},
    {"ALTER COLLATION c REFRESH VERSION", "ALTER COLLATION"},
    {"ALTER DATABASE d CONNECTION LIMIT 1", "ALTER DATABASE"},
    {"ALTER DATABASE d REFRESH COLLATION VERSION", "ALTER DATABASE"},
    {"ALTER DATABASE d SET a = 1", "ALTER DATABASE"},
    {"ALTER DEFAULT PRIVILEGES GRANT USAGE ON TYPES TO u", "ALTER DEFAULT PRIVILEGES ON TYPES"},
    {"ALTER EVENT TRIGGER e DISABLE", "ALTER EVENT TRIGGER"},
    {"ALTER EXTENSION e UPDATE", "ALTER EXTENSION"},
    {"ALTER EXTENSION e ADD TABLE t", "ALTER EXTENSION"},
    {"ALTER FOREIGN DATA WRAPPER w NO HANDLER", "ALTER FOREIGN DATA WRAPPER"},
    {"ALTER FUNCTION f STRICT", "ALTER FUNCTION"},
    {"ALTER INDEX i DEPENDS ON EXTENSION e", "DEPENDS ON EXTENSION"},
    {"ALTER OPERATOR + (int, int) SET (JOIN = NONE)", "ALTER OPERATOR"},
    {"ALTER OPERATOR FAMILY f USING btree DROP OPERATOR 1 (int)", "ALTER OPERATOR FAMILY"},
    {"ALTER POLICY p ON t TO u", "ALTER POLICY"},
    {"ALTER PUBLICATION p ADD TABLE t", "ALTER PUBLICATION"},
    {"ALTER ROLE u LOGIN", "ALTER ROLE"},
    {"ALTER ROLE u SET a = 1", "ALTER ROLE"},
    {"ALTER STATISTICS s SET STATISTICS 1", "ALTER STATISTICS"},
    {"ALTER SYSTEM RESET ALL", "ALTER SYSTEM"},
    {"ALTER TABLE ALL IN TABLESPACE a SET TABLESPACE b", "ALL IN TABLESPACE"},
    {"ALTER TABLESPACE s SET (a = 1)", "ALTER TABLESPACE"},
    {"ALTER TEXT SEARCH CONFIGURATION c DROP MAPPING FOR word", "ALTER TEXT SEARCH CONFIGURATION"},
    {"ALTER TEXT SEARCH DICTIONARY d (a)", "ALTER TEXT SEARCH DICTIONARY"},
    {"ALTER TYPE t SET (storage = plain)", "ALTER TYPE"},
    {"CALL p()", "CALL"},
    {"CLUSTER", "CLUSTER"},
    {"CREATE TYPE t AS (a int)", "composite"},
    {"CREATE DATABASE d", "CREATE DATABASE"},
    {"CREATE ACCESS METHOD m TYPE INDEX HANDLER h", "CREATE ACCESS METHOD"},
    {"CREATE CAST (a AS b) WITH INOUT", "CREATE CAST"},
    {"CREATE CONVERSION c FOR 'a' TO 'b' FROM f", "CREATE CONVERSION"},
    {"CREATE EVENT TRIGGER e ON x EXECUTE FUNCTION f()", "CREATE EVENT TRIGGER"},
    {"CREATE FOREIGN DATA WRAPPER w", "CREATE FOREIGN DATA WRAPPER"},
    {"CREATE OPERATOR CLASS c FOR TYPE int USING btree AS STORAGE int", "CREATE OPERATOR CLASS"},
    {"CREATE OPERATOR FAMILY f USING btree", "CREATE OPERATOR FAMILY"},
    {"CREATE LANGUAGE l HANDLER h", "CREATE LANGUAGE"},
    {"CREATE POLICY p ON t", "CREATE POLICY"},
    {"CREATE PUBLICATION p", "CREATE PUBLICATION"},
    {"CREATE TYPE r AS RANGE (subtype = int)", "AS RANGE"},
    {"CREATE ROLE u", "CREATE ROLE"},
    {"CREATE STATISTICS s ON a, b FROM t", "CREATE STATISTICS"},
    {"CREATE TABLESPACE s LOCATION '/a'", "CREATE TABLESPACE"},
    {"CREATE TRANSFORM FOR t LANGUAGE l (FROM SQL WITH FUNCTION f)", "CREATE TRANSFORM"},
    {"CREATE TRIGGER g AFTER INSERT ON t EXECUTE FUNCTION f()", "CREATE TRIGGER"},
    {"DO ''", "DO"},
    {"DROP DATABASE d", "DROP DATABASE"},
    {"DROP OWNED BY u", "DROP OWNED"},
    {"DROP ROLE u", "DROP ROLE"},
    {"DROP TABLESPACE s", "DROP TABLESPACE"},
    {"GRANT r TO u", "of a role"},
    {"LISTEN c", "LISTEN"},
    {"LOAD 'a'", "LOAD"},
    {"NOTIFY c", "NOTIFY"},
    {"REASSIGN OWNED BY a TO b", "REASSIGN OWNED"},
    {"CREATE RULE r AS ON INSERT TO t DO NOTHING", "CREATE RULE"},
    {"SECURITY LABEL ON TABLE t IS 'a'", "SECURITY LABEL"},
    {"CREATE AGGREGATE a (int) (sfunc = f, stype = int)", "CREATE AGGREGATE"},
    {"CREATE OPERATOR + (function = f)", "CREATE OPERATOR"},
    {"CREATE COLLATION c (locale = 'a')", "CREATE COLLATION"},
    {"CREATE TEXT SEARCH PARSER p (start = f)", "CREATE TEXT SEARCH PARSER"},
    {"CREATE TYPE t", "base type"},
    {"CREATE PROCEDURE p() LANGUAGE sql AS ''", "CREATE PROCEDURE"},
    {"DROP TRIGGER g ON t", "DROP TRIGGER"},
    {"DROP AGGREGATE a (int)", "DROP AGGREGATE"},
    {"DROP CAST (a AS b)", "DROP CAST"},
    {"DROP OPERATOR + (NONE, int)", "DROP OPERATOR"},
    {"DROP PROCEDURE p", "DROP PROCEDURE"},
    {"COMMENT ON RULE r ON t IS 'a'", "COMMENT ON RULE"},
    {"COMMENT ON CONSTRAINT c ON DOMAIN d IS 'a'", "COMMENT ON CONSTRAINT"},
    {"ALTER TRIGGER g ON t RENAME TO h", "ALTER TRIGGER"},
    {"ALTER DATABASE d OWNER TO u", "ALTER DATABASE"},
    {"ALTER AGGREGATE a (int) SET SCHEMA s", "ALTER AGGREGATE"},
    {"ALTER TYPE t ADD ATTRIBUTE a int", "ALTER TYPE"},
    {"ALTER TYPE t RENAME ATTRIBUTE a TO b", "ATTRIBUTE"},
    {"ALTER TYPE e ADD VALUE 'a' BEFORE ''", "empty label"},
    {"GRANT EXECUTE ON FUNCTION f TO u", "ON FUNCTION"},
    {"GRANT SELECT ON t TO u WITH GRANT OPTION", "WITH GRANT OPTION"},
    {"GRANT SELECT ON t TO u GRANTED BY v", "GRANTED BY"},
    {"CREATE SCHEMA s CREATE TABLE t (a int)", "CREATE SCHEMA with"},
    {"CREATE TABLE t (a int) INHERITS (u)", "INHERITS"},
    {"CREATE TABLE t OF u", "OF"},
    {"CREATE TABLE t (a int, b int) PARTITION BY HASH (a)", "PARTITION BY HASH"},
    {"CREATE TABLE t (a int) PARTITION BY LIST ((a + 1))", "only columns"},
    {"CREATE TABLE t (a int) PARTITION BY LIST (a int4_ops)", "operator class"},
    {"CREATE TABLE t PARTITION OF u FOR VALUES WITH (MODULUS 2, REMAINDER 0)", "MODULUS"},
    {"CREATE TABLE t PARTITION OF u FOR VALUES FROM (1, 2) TO (3, 4)", "several columns"},
    {"CREATE TABLE t PARTITION OF u (a NOT NULL) DEFAULT", "PARTITION OF"},
    {"CREATE TABLE t (a text COLLATE \"en_US\")", "en_US"},
    {"CREATE TABLE t (a int GENERATED ALWAYS AS (1) STORED)", "GENERATED"},
    {"CREATE TABLE t (a int UNIQUE DEFERRABLE)", "DEFERRABLE"},
    {"CREATE TABLE t (a int, EXCLUDE (a WITH =))", "EXCLUDE"},
    {"CREATE TABLE t (a int REFERENCES u ON DELETE SET NULL (a))", "SET NULL"},
    {"CREATE FOREIGN TABLE t (a int OPTIONS (b 'c')) SERVER dfs OPTIONS (location '/a')", "OPTIONS"},
    {"CREATE TABLE t AS EXECUTE p", "AS EXECUTE"},
    {"CREATE VIEW v AS SELECT 1 WITH CHECK OPTION", "WITH CHECK OPTION"},
    {"CREATE VIEW v WITH (security_invoker) AS SELECT 1", "security_invoker"},
    {"CREATE VIEW v WITH (check_option = local) AS SELECT 1", "check_option"},
    {"CREATE UNIQUE INDEX ON t (a COLLATE \"en_US\")", "en_US"},
    {"CREATE DOMAIN d AS text COLLATE \"en_US\"", "en_US"},
    {"CREATE FUNCTION f(t.a%TYPE) RETURNS int RETURN 1", "%TYPE"},
    {"CREATE FUNCTION f() RETURNS int WINDOW RETURN 1", "WINDOW"},
    {"CREATE FUNCTION f() RETURNS int SUPPORT g RETURN 1", "SUPPORT"},
    {"CREATE FUNCTION f() RETURNS int BEGIN ATOMIC END", "one query"},
    {"ALTER TABLE t ALTER a TYPE text COLLATE \"en_US\"", "en_US"},
    {"ALTER TABLE t ADD COLUMN IF NOT EXISTS a int UNIQUE", "IF NOT EXISTS"},
    {"ALTER TABLE t ALTER CONSTRAINT c DEFERRABLE", "ALTER CONSTRAINT"},
    {"ALTER TABLE t INHERIT u", "INHERIT"},
    {"ALTER TABLE t NO INHERIT u", "INHERIT"},
    {"ALTER TABLE t NOT OF", "OF"},
    {"ALTER TABLE t ENABLE ROW LEVEL SECURITY", "ROW LEVEL SECURITY"},
    {"ALTER TABLE t SET ACCESS METHOD m", "SET ACCESS METHOD"},
    {"ALTER TABLE t DETACH PARTITION u FINALIZE", "FINALIZE"},
    {"ALTER FOREIGN TABLE t OPTIONS (SET location '/b')", "OPTIONS"},
    {"DECLARE c BINARY CURSOR FOR SELECT 1", "BINARY"},
    {"FETCH 0 c", "FETCH 0"},
    {"LOCK TABLE t", "LOCK TABLE"},
    {"PREPARE TRANSACTION 'a'", "PREPARE TRANSACTION"},
    {"SET TRANSACTION SNAPSHOT 'a'", "SET TRANSACTION SNAPSHOT"},
    {"SET a FROM CURRENT", "FROM CURRENT"},
    {"COPY t TO PROGRAM 'a'", "PROGRAM"},
    {"COMMIT PREPARED 'a'", "COMMIT PREPARED"},
    {"CREATE TABLE t (a int, EXCLUDE USING gist (a WITH =) WHERE (a > 0))", "EXCLUDE"},
    {"CREATE TABLE t PARTITION OF u FOR VALUES WITH (MODULUS 2, REMAINDER 1)", "MODULUS"},
    {"ALTER TABLE t OF u", "OF"},
    {"ALTER TABLE t FORCE ROW LEVEL SECURITY", "ROW LEVEL SECURITY"},
    {"ALTER FOREIGN TABLE t ALTER a OPTIONS (b 'c')", "OPTIONS"},
    {"ALTER TABLE t ENABLE TRIGGER x", "trigger \"x\" does not exist", sqlstate::kUndefinedObject},
    {"ALTER TABLE t ENABLE ALWAYS TRIGGER x", "trigger \"x\" does not exist", sqlstate::kUndefinedObject},
    {"ALTER TABLE t ENABLE REPLICA TRIGGER x", "trigger \"x\" does not exist", sqlstate::kUndefinedObject},
    {"ALTER TABLE t DISABLE TRIGGER x", "trigger \"x\" does not exist", sqlstate::kUndefinedObject},
    {"ALTER TABLE t ENABLE RULE x", "rule \"x\" does not exist", sqlstate::kUndefinedObject},
    {"ALTER TABLE t ENABLE ALWAYS RULE x", "rule \"x\" does not exist", sqlstate::kUndefinedObject},
    {"ALTER TABLE t ENABLE REPLICA RULE x", "rule \"x\" does not exist", sqlstate::kUndefinedObject},
    {"ALTER TABLE t DISABLE RULE x", "rule \"x\" does not exist", sqlstate::kUndefinedObject},
};

TEST(Statements, AreAcceptedOrRefusedByName) {
  for (const auto& [text, refusal, code] : kStatementSamples) {
    const auto parsed = Parse(text, {});
    ASSERT_EQ(parsed.ok(), refusal == nullptr) << text;
    if (parsed.ok()) continue;
    const SqlError error = FromStatus(parsed.status());
    EXPECT_EQ(error.code, code) << text;
    EXPECT_NE(error.message.find(refusal), std::string::npos) << text << ": " << error.message;
  }
}

TEST(Statements, OfEveryKindThatTheParserHasAreAmongTheSamples) {
  // The grammar makes these only inside other statements, or only for PL/pgSQL.
  const std::set<std::string> parts{"raw_stmt", "return_stmt", "plassign_stmt", "set_operation_stmt", "replica_identity_stmt"};
  std::set<uint32_t> sampled;
  for (const StatementSample& sample : kStatementSamples) {
    const auto tree = SyntaxTree::Parse(sample.text);
    ASSERT_TRUE(tree.ok()) << sample.text;
    sampled.insert(tree->statements()[0]->stmt->node_case);
  }
  size_t kinds = 0;
  for (const ProtobufCFieldDescriptor& field :
       std::span(pg_query__node__descriptor.fields, pg_query__node__descriptor.n_fields)) {
    if (!std::string_view(field.name).ends_with("_stmt") || parts.contains(field.name)) continue;
    ++kinds;
    EXPECT_TRUE(sampled.contains(field.id)) << field.name;
  }
  EXPECT_EQ(kinds, sampled.size());
}

// What the samples use of the grammar. A field is named as in "IndexStmt.unique", and an action as in "AT_DropColumn".
struct SampledGrammar {
  std::set<const ProtobufCMessageDescriptor*> accepted_messages;
  std::set<std::string> options;

  template <class Member>
  static Member MemberOf(const ProtobufCMessage& message, unsigned offset) {
    Member member{};
    std::memcpy(&member, reinterpret_cast<const char*>(&message) + offset, sizeof(Member));  // NOLINT(bugprone-sizeof-expression)
    return member;
  }

  // Returns whether the field has a value other than its default.
  bool AddField(const ProtobufCMessage& message, const ProtobufCFieldDescriptor& field, bool is_accepted) {
    if ((field.flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0 && MemberOf<uint32_t>(message, field.quantifier_offset) != field.id)
      return false;
    if (field.label == PROTOBUF_C_LABEL_REPEATED) {
      const std::span items(MemberOf<ProtobufCMessage* const*>(message, field.offset),
                            MemberOf<size_t>(message, field.quantifier_offset));
      for (const ProtobufCMessage* item : items) Add(*item, is_accepted);
      return !items.empty();
    }
    if (field.type == PROTOBUF_C_TYPE_STRING) return *MemberOf<const char*>(message, field.offset) != '\0';
    if (field.type != PROTOBUF_C_TYPE_MESSAGE) return MemberOf<uint32_t>(message, field.offset) != 0;
    const auto* const inner = MemberOf<const ProtobufCMessage*>(message, field.offset);
    if (inner != nullptr) Add(*inner, is_accepted);
    return inner != nullptr;
  }

  void Add(const ProtobufCMessage& message, bool is_accepted) {
    const ProtobufCMessageDescriptor* const type = message.descriptor;
    if (is_accepted) accepted_messages.insert(type);
    if (type == &pg_query__alter_table_cmd__descriptor) {
      const PgQuery__AlterTableType action = reinterpret_cast<const PgQuery__AlterTableCmd&>(message).subtype;
      options.insert(protobuf_c_enum_descriptor_get_value(&pg_query__alter_table_type__descriptor, action)->name);
    }
    for (const ProtobufCFieldDescriptor& field : std::span(type->fields, type->n_fields)) {
      if (AddField(message, field, is_accepted)) options.insert(std::string(type->short_name) + "." + field.name);
    }
  }
};

TEST(Statements, WithEveryOptionThatTheParserHasAreAmongTheSamples) {
  SampledGrammar sampled;
  for (const StatementSample& sample : kStatementSamples) {
    const auto tree = SyntaxTree::Parse(sample.text);
    ASSERT_TRUE(tree.ok()) << sample.text;
    sampled.Add(tree->statements()[0]->stmt->base, sample.refusal == nullptr);
  }
  // The analyzer translates these, and tests/system/sql compares its results with PostgreSQL's.
  const std::set<std::string> parts_of_queries{"AConst",     "AExpr",      "Alias",           "ColumnRef", "DeleteStmt",
                                               "InsertStmt", "MergeStmt",  "MergeWhenClause", "Node",      "RangeVar",
                                               "ResTarget",  "SelectStmt", "TypeName",        "UpdateStmt"};
  // Only PostgreSQL's own analysis sets these, or the grammar sets them only for objects that are refused as a whole.
  const std::set<std::string> internal{"ALTER_TABLE_TYPE_UNDEFINED",
                                       "AT_AddColumnRecurse",
                                       "AT_AddColumnToView",
                                       "AT_AddConstraintRecurse",
                                       "AT_AddIndex",
                                       "AT_AddIndexConstraint",
                                       "AT_CheckNotNull",
                                       "AT_CookedColumnDefault",
                                       "AT_DropColumnRecurse",
                                       "AT_DropConstraintRecurse",
                                       "AT_ReAddComment",
                                       "AT_ReAddConstraint",
                                       "AT_ReAddDomainConstraint",
                                       "AT_ReAddIndex",
                                       "AT_ReAddStatistics",
                                       "AT_ReplaceRelOptions",
                                       "AT_ValidateConstraintRecurse",
                                       "AlterOwnerStmt.relation",
                                       "AlterSeqStmt.for_identity",
                                       "AlterTableCmd.recurse",
                                       "CollateClause.arg",
                                       "ColumnDef.coll_oid",
                                       "ColumnDef.cooked_default",
                                       "ColumnDef.generated",
                                       "ColumnDef.identity",
                                       "ColumnDef.identity_sequence",
                                       "ColumnDef.inhcount",
                                       "ColumnDef.is_from_type",
                                       "ColumnDef.is_not_null",
                                       "ColumnDef.storage",
                                       "Constraint.cooked_expr",
                                       "Constraint.old_conpfeqop",
                                       "Constraint.old_pktable_oid",
                                       "Constraint.reset_default_tblspc",
                                       "CreateSeqStmt.for_identity",
                                       "CreateSeqStmt.owner_id",
                                       "CreateStmt.constraints",
                                       "CreateTableAsStmt.is_select_into",
                                       "IndexElem.indexcolname",
                                       "IndexStmt.deferrable",
                                       "IndexStmt.exclude_op_names",
                                       "IndexStmt.idxcomment",
                                       "IndexStmt.index_oid",
                                       "IndexStmt.initdeferred",
                                       "IndexStmt.isconstraint",
                                       "IndexStmt.old_create_subid",
                                       "IndexStmt.old_first_relfilenode_subid",
                                       "IndexStmt.old_node",
                                       "IndexStmt.primary",
                                       "IndexStmt.reset_default_tblspc",
                                       "IndexStmt.transformed",
                                       "IntoClause.view_query",
                                       "TableLikeClause.relation_oid",
                                       "VacuumRelation.oid"};
  std::vector<std::string> options;
  for (const ProtobufCMessageDescriptor* type : sampled.accepted_messages) {
    if (parts_of_queries.contains(type->short_name)) continue;
    for (const ProtobufCFieldDescriptor& field : std::span(type->fields, type->n_fields))
      options.push_back(std::string(type->short_name) + "." + field.name);
  }
  for (const ProtobufCEnumValue& action :
       std::span(pg_query__alter_table_type__descriptor.values, pg_query__alter_table_type__descriptor.n_values))
    options.emplace_back(action.name);
  for (const std::string& option : options) EXPECT_NE(sampled.options.contains(option), internal.contains(option)) << option;
}

}  // namespace
}  // namespace tusk::sql::dialect
