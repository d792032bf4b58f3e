import com.google.api.gax.core.NoCredentialsProvider;
import com.google.cloud.bigquery.storage.v1.BigQueryWriteClient;
import com.google.cloud.bigquery.storage.v1.BigQueryWriteSettings;
import com.google.cloud.bigquery.storage.v1.TableName;
import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.logging.LogManager;
import java.util.stream.IntStream;

/** What the samples stand on: a client of the local server, SQL, and the lines that ../cases/test_ingest_samples.py reads. */
class Harness {
  interface Check {
    void run() throws Exception;
  }

  static BigQueryWriteClient client;
  private static Connection database;
  private static int tables = 0;

  /** Writers must be given this client, whose settings they copy; one without it would look for Google's credentials and host. */
  private static void connect() throws IOException, SQLException {
    LogManager.getLogManager().reset();
    var channels = BigQueryWriteSettings.defaultGrpcTransportProviderBuilder().setAttemptDirectPath(false).setChannelConfigurator(ManagedChannelBuilder::usePlaintext);
    client = BigQueryWriteClient.create(BigQueryWriteSettings.newBuilder().setEndpoint(Objects.requireNonNull(System.getenv("INGEST_ADDRESS")))
        .setCredentialsProvider(NoCredentialsProvider.create()).setTransportChannelProvider(channels.build()).build());
    database = DriverManager.getConnection("jdbc:postgresql://" + System.getenv("PGHOST") + ":5432/postgres?preferQueryMode=simple", System.getenv("PGUSER"), "");
    sql("SET TIME ZONE 'UTC'");
  }

  /** A check that fails does not stop those after it. */
  static void check(String sentence, Check check) {
    try {
      if (client == null) connect();
      check.run();
      System.out.println("passed: java: " + sentence);
    } catch (Exception | AssertionError error) {
      var lines = Arrays.stream(error.getStackTrace()).filter(frame -> "Samples.java".equals(frame.getFileName())).map(StackTraceElement::getLineNumber).toList();
      System.out.println("FAILED: java: " + sentence + ": lines " + lines + ": " + error.toString().replaceAll("\\s+", " "));
    }
  }

  static void expect(String what, Object found, Object expected) {
    if (!Objects.equals(found, expected)) throw new AssertionError(what + ": found " + found + ", expected " + expected);
  }

  /** All values of its rows, one after the other, as texts. */
  static List<String> sql(String text) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = database.createStatement()) {
      if (!statement.execute(text)) return values;
      for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); ++column) values.add(rows.getString(column));
      }
    }
    return values;
  }

  static TableName table(String definition) throws SQLException {
    TableName table = TableName.of("tests", "public", "java" + ++tables);
    sql("CREATE TABLE " + table.getTable() + " " + definition);
    return table;
  }

  static TableName table() throws SQLException {
    return table("(n bigint NOT NULL, note varchar(10))");
  }

  static List<String> select(TableName table, String columns) throws SQLException {
    return sql("SELECT " + columns + " FROM " + table.getTable() + " ORDER BY n");
  }

  /** The numbers from 0 on, once each. */
  static void expectRows(TableName table, int count) throws SQLException {
    expect("the numbers in " + table.getTable(), select(table, "n"), IntStream.range(0, count).mapToObj(String::valueOf).toList());
  }

  static void restartServer() throws IOException {
    System.out.println("restart");
    System.in.read();
  }
}
