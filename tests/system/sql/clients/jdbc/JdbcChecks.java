// pgjdbc: what DatabaseMetaData says of tables, statements that become named and binary, fetch sizes, batches, COPY, errors, cancelling.
// A check that fails does not stop those after it. The server is PGHOST:PGPORT. usage: JdbcChecks
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeSet;
import java.util.UUID;
import org.postgresql.PGConnection;
import org.postgresql.PGResultSetMetaData;

final class JdbcChecks {
  private static final String SCHEMA = "jdbc_checks";
  private static int failed;

  interface Check {
    void run(Connection connection) throws Exception;
  }

  private static String environment(String name, String otherwise) {
    return Objects.requireNonNullElse(System.getenv(name), otherwise);
  }

  private static Connection connect(String... options) throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", environment("PGUSER", "postgres"));
    if (System.getenv("PGPASSWORD") != null) properties.setProperty("password", System.getenv("PGPASSWORD"));
    for (int i = 0; i + 1 < options.length; i += 2) properties.setProperty(options[i], options[i + 1]);
    return DriverManager.getConnection("jdbc:postgresql://" + environment("PGHOST", "localhost") + ":" + environment("PGPORT", "5432") + "/"
        + environment("PGDATABASE", "postgres"), properties);
  }

  private static void check(String sentence, Check check, String... options) {
    try (Connection connection = connect(options)) {
      check.run(connection);
      System.out.println("passed: pgjdbc: " + sentence);
    } catch (Exception | AssertionError error) {
      ++failed;
      String line = Arrays.stream(error.getStackTrace()).filter(frame -> frame.getFileName() != null && frame.getFileName().equals("JdbcChecks.java"))
          .filter(frame -> !frame.getMethodName().equals("expect")).map(frame -> "line " + frame.getLineNumber()).findFirst().orElse("?");
      System.out.println("FAILED: pgjdbc: " + sentence + ": " + line + ": " + String.valueOf(error.getMessage()).replaceAll("\\s+", " "));
    }
  }

  private static void expect(String what, Object found, Object expected) {
    if (!Objects.deepEquals(found, expected)) throw new AssertionError(what + ": found " + found + ", expected " + expected);
  }

  private static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String text : statements) statement.execute(text);
    }
  }

  private static Object value(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
      return rows.next() ? rows.getObject(1) : null;
    }
  }

  private static List<String> column(ResultSet rows, String... names) throws SQLException {
    List<String> found = new ArrayList<>();
    while (rows.next()) {
      List<String> row = new ArrayList<>();
      for (String name : names) row.add(rows.getString(name));
      found.add(String.join(" ", row));
    }
    return found;
  }

  private static void fails(Connection connection, String statement, String state) {
    try {
      execute(connection, statement);
    } catch (SQLException error) {
      expect(statement, error.getSQLState(), state);
      return;
    }
    throw new AssertionError(statement + " did not fail");
  }

  public static void main(String[] arguments) {
    check("tables are made", connection -> execute(connection, "DROP SCHEMA IF EXISTS " + SCHEMA + " CASCADE", "CREATE SCHEMA " + SCHEMA,
        "CREATE TABLE " + SCHEMA + ".customers (id bigint NOT NULL, name varchar(40) NOT NULL, balance numeric(12,2) DEFAULT 0, born date, seen timestamptz, changed timestamp,"
            + " tags text[], raw bytea, code uuid, good boolean, half real, PRIMARY KEY (id), CONSTRAINT customers_name UNIQUE (name))",
        "COMMENT ON TABLE " + SCHEMA + ".customers IS 'who buys'", "COMMENT ON COLUMN " + SCHEMA + ".customers.name IS 'as on the card'",
        "CREATE VIEW " + SCHEMA + ".rich AS SELECT id, name FROM " + SCHEMA + ".customers WHERE balance > 1000"));

    check("getTables finds tables and views", connection -> {
      DatabaseMetaData meta = connection.getMetaData();
      expect("tables", column(meta.getTables(null, SCHEMA, "%", new String[] {"TABLE", "VIEW"}), "TABLE_NAME", "TABLE_TYPE", "REMARKS"),
          List.of("customers TABLE who buys", "rich VIEW null"));
      expect("schemas", new TreeSet<>(column(meta.getSchemas(), "TABLE_SCHEM")).containsAll(List.of(SCHEMA, "pg_catalog", "information_schema", "public")), true);
      expect("catalogues", column(meta.getCatalogs(), "TABLE_CAT").contains(connection.getCatalog()), true);
      expect("versions", List.of(meta.getDatabaseProductName(), meta.getDatabaseMajorVersion()), List.of("PostgreSQL", 15));
    });

    check("getColumns knows types, sizes and comments", connection -> {
      ResultSet rows = connection.getMetaData().getColumns(null, SCHEMA, "customers", "%");
      List<String> found = column(rows, "COLUMN_NAME", "TYPE_NAME", "DATA_TYPE", "COLUMN_SIZE", "DECIMAL_DIGITS", "IS_NULLABLE", "REMARKS");
      expect("columns", found, List.of("id int8 -5 19 0 NO null", "name varchar 12 40 0 NO as on the card", "balance numeric 2 12 2 YES null", "born date 91 13 0 YES null",
          "seen timestamptz 93 35 6 YES null", "changed timestamp 93 29 6 YES null", "tags _text 2003 2147483647 0 YES null", "raw bytea -2 2147483647 0 YES null",
          "code uuid 1111 2147483647 0 YES null", "good bool -7 1 0 YES null", "half float4 7 8 8 YES null"));
    });

    check("keys are found", connection -> {
      DatabaseMetaData meta = connection.getMetaData();
      expect("primary key", column(meta.getPrimaryKeys(null, SCHEMA, "customers"), "COLUMN_NAME", "KEY_SEQ"), List.of("id 1"));
      expect("unique indexes", new TreeSet<>(column(meta.getIndexInfo(null, SCHEMA, "customers", true, false), "COLUMN_NAME", "NON_UNIQUE")), new TreeSet<>(List.of("id f", "name f")));
      expect("best row identifier", column(meta.getBestRowIdentifier(null, SCHEMA, "customers", DatabaseMetaData.bestRowSession, true), "COLUMN_NAME"), List.of("id"));
      expect("foreign keys", column(meta.getImportedKeys(null, SCHEMA, "customers"), "FKCOLUMN_NAME"), List.of());
    });

    check("the other lists of DatabaseMetaData are answered", connection -> {
      DatabaseMetaData meta = connection.getMetaData();
      expect("type info", column(meta.getTypeInfo(), "TYPE_NAME").containsAll(List.of("int8", "numeric", "timestamptz", "text", "bool")), true);
      expect("table types", column(meta.getTableTypes(), "TABLE_TYPE").contains("TABLE"), true);
      for (ResultSet rows : new ResultSet[] {meta.getProcedures(null, SCHEMA, "%"), meta.getProcedureColumns(null, SCHEMA, "%", "%"), meta.getFunctions(null, SCHEMA, "%"),
          meta.getFunctionColumns(null, SCHEMA, "%", "%"), meta.getUDTs(null, SCHEMA, "%", null), meta.getExportedKeys(null, SCHEMA, "customers"),
          meta.getCrossReference(null, SCHEMA, "customers", null, SCHEMA, "rich"), meta.getVersionColumns(null, SCHEMA, "rich"),
          meta.getTablePrivileges(null, SCHEMA, "%"), meta.getColumnPrivileges(null, SCHEMA, "customers", "%")}) {
        while (rows.next()) rows.getObject(1);
      }
      expect("keywords, functions", List.of(meta.getSQLKeywords().contains("ilike"), meta.getMaxColumnNameLength()), List.of(true, 63));
    });

    Check prepared = connection -> {
      LocalDateTime changed = LocalDateTime.of(1969, 7, 20, 20, 17, 40, 123456000);
      UUID code = UUID.fromString("6f9619ff-8b86-d011-b42d-00c04fc964ff");
      execute(connection, "DELETE FROM " + SCHEMA + ".customers");
      try (PreparedStatement insert = connection.prepareStatement("INSERT INTO " + SCHEMA + ".customers VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")) {
        for (int i = 0; i < 10; ++i) {
          Object[] values = {(long) i, "Zoë " + i, new BigDecimal("12.30"), LocalDate.of(2024, 2, 29), changed.atOffset(ZoneOffset.UTC), changed,
              connection.createArrayOf("text", new String[] {"a", null, "\"b\""}), new byte[] {0, -1}, code, true, 0.5f};
          for (int at = 0; at < values.length; ++at) insert.setObject(at + 1, values[at]);
          expect("rows inserted", insert.executeUpdate(), 1);
        }
      }
      try (PreparedStatement select = connection.prepareStatement("SELECT * FROM " + SCHEMA + ".customers WHERE id = ?")) {
        for (int i = 0; i < 10; ++i) {
          select.setLong(1, i);
          try (ResultSet rows = select.executeQuery()) {
            expect("a row", rows.next(), true);
            expect("values of run " + i, Arrays.asList(rows.getLong(1), rows.getString(2), rows.getBigDecimal(3), rows.getObject(4, LocalDate.class),
                rows.getObject(5, OffsetDateTime.class).toInstant(), rows.getObject(6, LocalDateTime.class), Arrays.asList((Object[]) rows.getArray(7).getArray()), rows.getBytes(8)[1],
                rows.getObject(9), rows.getBoolean(10), rows.getFloat(11)), Arrays.asList((long) i, "Zoë " + i, new BigDecimal("12.30"), LocalDate.of(2024, 2, 29),
                changed.toInstant(ZoneOffset.UTC), changed, Arrays.asList("a", null, "\"b\""), (byte) -1, code, true, 0.5f));
          }
        }
      }
    };
    check("a statement gives the same values ten times, binary from the fifth", prepared);
    check("a statement gives the same values when all is binary", prepared, "prepareThreshold", "-1");
    check("a statement gives the same values in simple queries", prepared, "preferQueryMode", "simple");

    check("a result knows its table and columns", connection -> {
      try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery("SELECT id, name AS called, balance + 1 FROM " + SCHEMA + ".customers")) {
        ResultSetMetaData meta = rows.getMetaData();
        expect("tables", List.of(((PGResultSetMetaData) meta).getBaseTableName(1), ((PGResultSetMetaData) meta).getBaseColumnName(2), meta.getColumnLabel(2)), List.of("customers", "name", "called"));
        expect("types", List.of(meta.getColumnType(1), meta.getColumnTypeName(2), meta.getColumnType(3), meta.isNullable(1), meta.getPrecision(2)),
            List.of(Types.BIGINT, "varchar", Types.NUMERIC, ResultSetMetaData.columnNoNulls, 40));
      }
      try (PreparedStatement statement = connection.prepareStatement("SELECT 1 FROM " + SCHEMA + ".customers WHERE id = ? AND born > ?")) {
        expect("parameters", List.of(statement.getParameterMetaData().getParameterTypeName(1), statement.getParameterMetaData().getParameterTypeName(2)), List.of("int8", "date"));
      }
    });

    check("a result is changed in place", connection -> {
      execute(connection, "DELETE FROM " + SCHEMA + ".customers", "INSERT INTO " + SCHEMA + ".customers (id, name, balance) VALUES (1, 'one', 10), (2, 'two', 20)");
      try (Statement statement = connection.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_UPDATABLE);
          ResultSet rows = statement.executeQuery("SELECT id, name, balance FROM " + SCHEMA + ".customers ORDER BY id")) {
        rows.next();
        rows.updateString("name", "changed");
        rows.updateRow();
        rows.next();
        rows.deleteRow();
        rows.moveToInsertRow();
        rows.updateLong("id", 3);
        rows.updateString("name", "new");
        rows.insertRow();
      }
      expect("rows", value(connection, "SELECT string_agg(id || name, ' ' ORDER BY id) FROM " + SCHEMA + ".customers"), "1changed 3new");
    });

    check("WITH moves rows from table to table", connection -> {
      execute(connection, "CREATE TABLE " + SCHEMA + ".gone (id bigint, name varchar(40))");
      String move = "WITH moved AS (DELETE FROM " + SCHEMA + ".customers WHERE id = ? RETURNING id, name) INSERT INTO " + SCHEMA + ".gone SELECT * FROM moved RETURNING name";
      try (PreparedStatement statement = connection.prepareStatement(move)) {
        expect("its parameter", statement.getParameterMetaData().getParameterTypeName(1), "int8");
        statement.setLong(1, 3);
        try (ResultSet rows = statement.executeQuery()) {
          expect("moved", column(rows, "name"), List.of("new"));
        }
      }
      expect("left", value(connection, "SELECT count(*) FROM " + SCHEMA + ".customers"), 1L);
    });

    check("a fetch size brings rows in slices", connection -> {
      connection.setAutoCommit(false);
      try (Statement statement = connection.createStatement()) {
        statement.setFetchSize(100);
        long sum = 0;
        try (ResultSet rows = statement.executeQuery("SELECT n FROM generate_series(1, 5000) AS n ORDER BY n")) {
          while (rows.next()) sum += rows.getLong(1);
        }
        expect("sum", sum, 5000L * 5001 / 2);
      }
      connection.commit();
    });

    check("a batch runs as one", connection -> {
      execute(connection, "DELETE FROM " + SCHEMA + ".customers", "INSERT INTO " + SCHEMA + ".customers (id, name) SELECT n, 'name ' || n FROM generate_series(0, 9) AS n");
      try (PreparedStatement update = connection.prepareStatement("UPDATE " + SCHEMA + ".customers SET balance = ? WHERE id = ?")) {
        for (int i = 0; i < 10; ++i) {
          update.setBigDecimal(1, new BigDecimal(i * 300));
          update.setLong(2, i);
          update.addBatch();
        }
        expect("counts", Arrays.stream(update.executeBatch()).sum(), 10);
      }
      expect("view", value(connection, "SELECT count(*) FROM " + SCHEMA + ".rich"), 6L);
    });

    check("COPY goes in and out", connection -> {
      var copy = connection.unwrap(PGConnection.class).getCopyAPI();
      execute(connection, "CREATE TABLE " + SCHEMA + ".copied (n int, word text)");
      expect("in", copy.copyIn("COPY " + SCHEMA + ".copied FROM STDIN (FORMAT csv)", new StringReader("1,one\n2,\n")), 2L);
      StringWriter out = new StringWriter();
      copy.copyOut("COPY (SELECT * FROM " + SCHEMA + ".copied ORDER BY n) TO STDOUT", out);
      expect("out", out.toString(), "1\tone\n2\t\\N\n");
    });

    check("errors have their codes and the session goes on", connection -> {
      fails(connection, "SELECT * FROM missing", "42P01");
      fails(connection, "SELECT 1 / 0", "22012");
      fails(connection, "SELECT 1 +", "42601");
      fails(connection, "CREATE TABLE " + SCHEMA + ".customers (a int)", "42P07");
      expect("afterwards", value(connection, "SELECT 1"), 1);
      connection.setAutoCommit(false);
      fails(connection, "SELECT 1 / 0", "22012");
      fails(connection, "SELECT 1", "25P02");
      connection.rollback();
      expect("after ROLLBACK", value(connection, "SELECT 1"), 1);
      connection.rollback();
    });

    check("a timeout cancels the query", connection -> {
      try (Statement statement = connection.createStatement()) {
        statement.setQueryTimeout(1);
        statement.execute("SELECT count(*) FROM generate_series(1, 1000000) a, generate_series(1, 1000000) b, generate_series(1, 1000000) c WHERE a + b + c < 0");
        throw new AssertionError("the query ended by itself");
      } catch (SQLException error) {
        expect("state", error.getSQLState(), "57014");
      }
      expect("afterwards", value(connection, "SELECT 1"), 1);
    });

    check("isolation, schema and read-only are session settings", connection -> {
      connection.setSchema(SCHEMA);
      expect("schema", List.of(connection.getSchema(), value(connection, "SELECT count(*) FROM copied")), List.of(SCHEMA, 2L));
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      expect("isolation", connection.getTransactionIsolation(), Connection.TRANSACTION_REPEATABLE_READ);
      connection.setReadOnly(true);
      connection.setAutoCommit(false);
      fails(connection, "INSERT INTO copied VALUES (3, 'three')", "25006");
      connection.rollback();
      expect("valid", connection.isValid(5), true);
      Array array = connection.createArrayOf("int8", new Long[] {1L, 2L});
      expect("array", array.toString(), "{\"1\",\"2\"}");
    });

    check("all is removed", connection -> execute(connection, "DROP SCHEMA " + SCHEMA + " CASCADE"));
    System.exit(failed == 0 ? 0 : 1);
  }
}
