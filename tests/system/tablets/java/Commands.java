import java.io.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hbase.*;
import org.apache.hadoop.hbase.client.*;
import org.apache.hadoop.hbase.util.Bytes;

/** Answers each line of its input, "COMMAND TABLE [NUMBER]", with one line: the result of HBase's client, or its exception. */
public final class Commands {
  private static final byte[] F = {'f'};
  private static final ExecutorService POOL = Executors.newCachedThreadPool();
  private static final List<Future<Long>> WORKERS = new ArrayList<>();
  private static volatile boolean stops = false;

  /** Only this thread increments its row, so each answer must be one more than the last. */
  private static long count(Table table, int thread) throws Exception {
    long expected = 0;
    while (!stops) {
      Increment increment = new Increment(new byte[] {(byte) (thread * 32)}).addColumn(F, F, 1);
      Object[] results = new Object[1];
      if (thread % 2 == 0) results[0] = table.increment(increment);
      else table.batch(List.of(increment), results);
      long found = Bytes.toLong(((Result) results[0]).value());
      if (found != ++expected) throw new IOException("increment " + expected + " has returned " + found);
    }
    return expected;
  }

  private static long scan(Table table, int rows, boolean reversed) throws IOException {
    int seen = 0;
    for (Result row : table.getScanner(new Scan().setReversed(reversed).setCaching(20))) {
      if (Bytes.toInt(row.getRow()) != (reversed ? rows - 1 - seen : seen)) throw new IOException("row " + seen + " is " + row);
      ++seen;
    }
    if (seen != rows) throw new IOException("a scan has returned " + seen + " rows");
    return seen;
  }

  /** Gives the row F so many columns of 10,000 bytes. */
  private static void fillRow(Table table, int columns) throws IOException {
    for (int first = 0; first < columns; first += 100) {
      Put put = new Put(F);
      for (int i = first; i < first + 100; ++i) put.addColumn(F, Bytes.toBytes(i), new byte[10_000]);
      table.put(put);
    }
  }

  /** Changes the last column after the first result, and returns the numbers of cells, of results and of changed cells. */
  private static String scanRow(Table table, Scan scan, int columns) throws IOException {
    int cells = 0, results = 0, changed = 0;
    byte[] last = Bytes.toBytes(columns - 1);
    for (Result part : table.getScanner(scan)) {
      if (results++ == 0) table.put(new Put(F).addColumn(F, last, Bytes.toBytes(-1)));
      for (Cell cell : part.rawCells()) {
        if (Bytes.toInt(CellUtil.cloneQualifier(cell)) != cells++) throw new IOException("cell " + cells + " is " + cell);
        if (cell.getValueLength() != 10_000) ++changed;
      }
    }
    table.put(new Put(F).addColumn(F, last, new byte[10_000]));
    return cells + " " + results + " " + changed;
  }

  private static Object run(Connection connection, String[] words) throws Exception {
    TableName name = TableName.valueOf(words[1]);
    Table table = connection.getTable(name);
    Admin admin = connection.getAdmin();
    int number = words.length > 2 ? Integer.parseInt(words[2]) : 0;
    TableDescriptorBuilder schema = TableDescriptorBuilder.newBuilder(name).setColumnFamily(ColumnFamilyDescriptorBuilder.of(F));
    switch (words[0]) {
      case "create" -> admin.createTable(schema.build(), new byte[][] {{64}, {(byte) 160}});
      case "coprocessor" -> admin.createTable(schema.setCoprocessor("com.example.Observer").build());
      case "namespace" -> admin.createNamespace(NamespaceDescriptor.create(words[1]).build());
      case "disable" -> admin.disableTable(name);
      case "create-splitting" -> admin.createTable(schema.setMaxFileSize(2 << 20).build());
      case "truncate" -> admin.truncateTable(name, false);
      case "requests" -> {
        long reads = 0, writes = 0;
        for (ServerMetrics server : admin.getClusterMetrics().getLiveServerMetrics().values()) {
          for (RegionMetrics region : server.getRegionMetrics().values()) {
            reads += region.getReadRequestCount();
            writes += region.getWriteRequestCount();
          }
        }
        return reads + " " + writes;
      }
      case "ttl" -> table.put(new Put(F).addColumn(F, F, F).setTTL(5));
      case "raw" -> table.getScanner(new Scan().setRaw(true)).next();
      case "list" -> { return Arrays.toString(admin.listTableNames()); }
      case "exist" -> { return Arrays.toString(table.exists(List.of(new Get(Bytes.toBytes(0)), new Get(Bytes.toBytes(number))))); }
      case "meta" -> {
        Set<String> names = new TreeSet<>();
        for (Result row : table.getScanner(new Scan())) names.add(Bytes.toString(row.getRow()).split(",")[0]);
        return names;
      }
      case "regions" -> { return admin.getRegions(name).size(); }
      case "scan" -> { return scan(table, number, false); }
      case "fill" -> {
        try (BufferedMutator rows = connection.getBufferedMutator(name)) {
          for (int i = 0; i < number; ++i) {
            byte[] value = new byte[1000];
            ThreadLocalRandom.current().nextBytes(value);
            rows.mutate(new Put(Bytes.toBytes(i)).addColumn(F, F, value));
          }
        }
      }
      case "fill-row" -> fillRow(table, number);
      case "put-columns", "delete-columns" -> {
        Put put = new Put(F);
        Delete delete = new Delete(F);
        for (int i = 0; i < number; ++i) {
          put.addColumn(F, Bytes.toBytes(i), F);
          delete.addColumns(F, Bytes.toBytes(i));
        }
        table.batch(List.of(words[0].startsWith("put") ? put : delete), new Object[1]);
      }
      case "get-row" -> { return table.get(new Get(F)).size(); }
      case "row-in-batches" -> { return scanRow(table, new Scan().setBatch(1000), number); }
      case "row-in-parts" -> { return scanRow(table, new Scan().setAllowPartialResults(true).setReversed(true), number); }
      case "put-and-delete-twice" -> {
        Put put = new Put(F).addColumn(F, F, F);
        Delete delete = new Delete(F).addColumn(F, F);
        table.batch(List.of(put, delete, put, delete), new Object[4]);
      }
      case "keep-counting" -> WORKERS.add(POOL.submit(() -> count(table, number)));
      case "keep-scanning" -> WORKERS.add(POOL.submit(() -> {
        long scans = 0;
        while (!stops) scan(table, number, ++scans % 2 == 0);
        return scans;
      }));
      case "stop" -> {
        stops = true;
        long least = Long.MAX_VALUE;
        for (Future<Long> worker : WORKERS) least = Math.min(least, worker.get());
        return least;
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
    return "done";
  }

  public static void main(String[] settings) throws IOException {
    Configuration configuration = HBaseConfiguration.create();
    for (String setting : settings) configuration.set(setting.split("=")[0], setting.split("=")[1]);
    Connection connection = ConnectionFactory.createConnection(configuration);
    BufferedReader commands = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = commands.readLine()) != null; ) {
      try {
        System.out.println(run(connection, line.split(" ")));
      } catch (Exception failure) {
        String causes = "";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) causes = cause + " / " + causes;
        System.out.println(causes.replace('\n', ' '));
      }
    }
    System.exit(0);
  }
}
