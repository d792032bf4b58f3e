import com.stumbleupon.async.Deferred;
import java.util.*;
import java.util.concurrent.Callable;
import org.hbase.async.*;
import org.hbase.async.CompareFilter.CompareOp;
import org.hbase.async.Scanner;

/** OpenTSDB's client. test_hbase_clients.py describes the arguments. */
public class Asynchbase {
  static final byte[] F = b("f"), G = b("g"), Q = b("q"), X = b("x");
  static HBaseClient client;
  static byte[] table;

  static byte[] b(String text) { return text.getBytes(); }

  static String text(Object value) throws Exception {
    if (value instanceof Deferred<?> deferred) return text(deferred.join(60_000));
    if (value instanceof GetResultOrException one) return text(one.getException() != null ? one.getException() : one.getCells());
    if (value instanceof KeyValue cell)
      return text(cell.key()) + "/" + text(cell.family()) + ":" + text(cell.qualifier()) + (cell.timestamp() < 1000 ? "@" + cell.timestamp() : "") + "=" + text(cell.value());
    if (value instanceof byte[] bytes) return Bytes.pretty(bytes);
    if (value instanceof RemoteException remote) return remote.getType();
    if (value instanceof Exception) return value.getClass().getSimpleName();
    if (value instanceof Map<?, ?> map) return text(map.values().stream().sorted().toList());
    if (!(value instanceof Iterable<?> all)) return value instanceof Number || value instanceof Boolean ? value.toString() : "done";
    List<String> parts = new ArrayList<>();
    for (Object one : all) parts.add(text(one));
    return parts.toString();
  }

  static void show(String label, Callable<Object> call) throws Exception {
    String answer;
    try {
      answer = text(call.call());
    } catch (Exception e) {
      System.err.println(label + ": " + e);
      answer = text(e);
    }
    System.out.println(label + "\t" + answer);
  }

  static List<Object> scan(java.util.function.Consumer<Scanner> setup) throws Exception {
    Scanner scanner = client.newScanner(table);
    setup.accept(scanner);
    List<Object> rows = new ArrayList<>();
    for (List<?> page; (page = scanner.nextRows().join(60_000)) != null;) rows.addAll(page);
    return rows;
  }

  static void scenario() throws Exception {
    show("table exists", () -> client.ensureTableFamilyExists(table, F));
    show("family is missing", () -> client.ensureTableFamilyExists(table, X));
    show("table is missing", () -> client.ensureTableExists("0missing"));
    show("table is missing after another", () -> client.ensureTableExists("missing"));
    show("prefetch", () -> client.prefetchMeta(table));
    show("regions", () -> client.locateRegions(table).join().stream().map(RegionLocation::startKey).toList());
    List<Object> puts = new ArrayList<>();
    for (int i = 0; i < 9; ++i) {
      puts.add(client.put(new PutRequest(table, b("r" + i), F, Q, b("old"), 1)));
      puts.add(client.put(new PutRequest(table, b("r" + i), F, new byte[][] {Q, b("z")}, new byte[][] {b("v" + i), b("z")}, 2)));
      puts.add(client.put(new PutRequest(table, b("r" + i), G, Q, b("g"), 4)));
    }
    show("puts", () -> puts);
    show("get", () -> client.get(new GetRequest(table, b("r1")).maxVersions(3)));
    show("get a column", () -> client.get(new GetRequest(table, b("r1"), F, Q).setTimeRange(0, 2)));
    show("gets", () -> client.get(List.of(new GetRequest(table, b("r8"), G), new GetRequest(table, b("none")), new GetRequest(table, b("r0"), X), new GetRequest(table, b("r1")))));
    Map<String, ScanFilter> filters = new TreeMap<>(Map.of(
        "regex", new KeyRegexpFilter("(?s)^.{1}(?:\\Q2\\E|\\Q7\\E)$"), "first key", new FirstKeyOnlyFilter(), "page of columns", new ColumnPaginationFilter(1, 1),
        "range", new ColumnRangeFilter("r", "zz"), "keys", new KeyOnlyFilter(), "times", new TimestampsFilter(1L, 4L),
        "list", new FilterList(List.of(new ColumnPrefixFilter("z"), new ValueFilter(CompareOp.EQUAL, new SubstringComparator("5"))), FilterList.Operator.MUST_PASS_ONE),
        "fuzzy", new FuzzyRowFilter(List.of(new FuzzyRowFilter.FuzzyFilterPair(b("?5"), new byte[] {1, 0}))),
        "row", new RowFilter(CompareOp.GREATER, new BinaryComparator(b("r6"))), "value", new ValueFilter(CompareOp.EQUAL, new RegexStringComparator("v[34]"))));
    for (var filter : filters.entrySet()) show("scan with " + filter.getKey(), () -> scan(s -> s.setFilter(filter.getValue())));
    show("scan", () -> scan(s -> { s.setStartKey("r2"); s.setStopKey("r7"); s.setMaxNumRows(2); }));
    show("reversed", () -> scan(s -> { s.setFamily(G); s.setReversed(true); s.setMaxNumRows(2); }));
    show("reversed range", () -> scan(s -> { s.setFamily(G); s.setReversed(true); s.setStartKey("r7"); s.setStopKey("r2"); }));
    show("batches", () -> scan(s -> { s.setStopKey("r4"); s.setMaxNumKeyValues(2); }));
    show("few bytes", () -> scan(s -> { s.setStopKey("r4"); s.setMaxNumBytes(1); }));
    show("scan of a missing family", () -> scan(s -> s.setFamily(X)));
    show("increment", () -> client.atomicIncrement(new AtomicIncrementRequest(table, b("n"), F, Q, 5)));
    show("increments", () -> client.atomicIncrement(new MultiColumnAtomicIncrementRequest(table, b("n"), F, new byte[][] {Q, X}, new long[] {-7, 2})));
    show("buffered increments", () -> List.of(client.bufferAtomicIncrement(new AtomicIncrementRequest(table, b("n"), G, Q, 3)), client.bufferAtomicIncrement(new AtomicIncrementRequest(table, b("n"), G, Q, 4))));
    show("increment of text", () -> client.atomicIncrement(new AtomicIncrementRequest(table, b("r1"), F, Q, 1)));
    show("append", () -> client.append(new AppendRequest(table, b("r1"), G, Q, b("+"))));
    show("appends to one column", () -> List.of(client.append(new AppendRequest(table, b("r5"), G, Q, b("1"))), client.append(new AppendRequest(table, b("r5"), G, Q, b("2")))));
    for (String expected : List.of("other", "", "v2")) show("compare and set", () -> client.compareAndSet(new PutRequest(table, b("r2"), F, Q, b("set"), 9), b(expected)));
    for (int i = 0; i < 2; ++i) show("create", () -> client.atomicCreate(new PutRequest(table, b("new"), F, Q, b("first"), 9)));
    DeleteRequest version = new DeleteRequest(table, b("r7"), F, Q, 2);
    version.setDeleteAtTimestampOnly(true);
    show("deletions", () -> List.of(client.delete(new DeleteRequest(table, b("r3"))), client.delete(new DeleteRequest(table, b("r4"), F)),
                                    client.delete(new DeleteRequest(table, b("r6"), F, Q)), client.delete(version)));
    var refused = client.put(new PutRequest(table, b("r0"), X, Q, Q, 9));
    var beside = client.put(new PutRequest(table, b("r0"), G, X, X, 9));
    show("put to a missing family", () -> refused);
    show("put in the same batch", () -> beside);
    show("all", () -> scan(s -> { s.setStartKey("new"); s.setMaxVersions(3); }));
  }

  static String count(int rows) throws Exception {
    // The client refuses puts while 1000 wait for one region.
    for (int first = 0; first < rows; first += 500) {
      List<Deferred<Object>> puts = new ArrayList<>();
      for (int i = first; i < Math.min(rows, first + 500); ++i) puts.add(client.put(new PutRequest(table, b(String.format("r%05d", i)), F, Q, new byte[500])));
      Deferred.group(puts).join(60_000);
    }
    // Without a start key, the client makes one that is too long for its own probe of a region that has been split.
    return scan(s -> s.setFamily(F)).size() + " " + scan(s -> { s.setFamily(F); s.setStartKey("s"); s.setReversed(true); }).size() + " "
        + client.atomicIncrement(new AtomicIncrementRequest(table, b("n"), G, Q)).join(60_000);
  }

  /** Reads two rows, waits for a line, and reads the others. */
  static void resume(java.util.Scanner lines) throws Exception {
    Scanner scanner = client.newScanner(table);
    scanner.setMaxNumRows(2);
    scanner.setFilter(new ColumnPrefixFilter("q"));
    List<String> keys = new ArrayList<>();
    for (List<ArrayList<KeyValue>> page; (page = scanner.nextRows().join(60_000)) != null;) {
      for (var row : page) keys.add(new String(row.get(0).key()));
      if (keys.size() != 2) continue;
      System.out.println("paused");
      lines.nextLine();
    }
    System.out.println(String.join(" ", keys));
  }

  public static void main(String[] words) {
    client = new HBaseClient(words[0]);
    table = b(words[2]);
    // The client's threads would keep the process alive.
    try {
      if (words[1].equals("scenario")) scenario();
      var lines = new java.util.Scanner(System.in);
      if (words[1].equals("resume")) resume(lines);
      while (lines.hasNextInt()) System.out.println(count(lines.nextInt()));
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }
}
