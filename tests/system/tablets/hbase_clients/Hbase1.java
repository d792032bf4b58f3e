import java.util.*;
import java.util.concurrent.Callable;
import org.apache.hadoop.hbase.*;
import org.apache.hadoop.hbase.client.*;
import org.apache.hadoop.hbase.filter.*;
import org.apache.hadoop.hbase.filter.CompareFilter.CompareOp;
import org.apache.hadoop.hbase.util.Bytes;

/** HBase's client 1.4. test_hbase_clients.py describes the arguments. */
public class Hbase1 {
  interface Action { void run() throws Exception; }

  static final byte[] F = b("f"), G = b("g"), Q = b("q");
  static Connection connection;
  static Admin admin;

  static byte[] b(String text) { return Bytes.toBytes(text); }

  static String text(Object value) throws Exception {
    if (value instanceof Object[] array) value = Arrays.asList(array);
    List<String> parts = new ArrayList<>();
    if (value instanceof Iterable<?> all) {
      for (Object one : all) parts.add(text(one));
    } else if (value instanceof Result row) {
      for (Cell cell : row.isEmpty() ? new Cell[0] : row.rawCells())
        parts.add(text(CellUtil.cloneRow(cell)) + "/" + text(CellUtil.cloneFamily(cell)) + ":" + text(CellUtil.cloneQualifier(cell))
                  + (cell.getTimestamp() < 1000 ? "@" + cell.getTimestamp() : "") + "=" + text(CellUtil.cloneValue(cell)));
    } else {
      return value instanceof byte[] bytes ? Bytes.toStringBinary(bytes) : value instanceof Throwable ? value.getClass().getSimpleName() : "" + value;
    }
    return parts.toString();
  }

  static void show(String label, Callable<Object> call) throws Exception {
    String answer;
    try {
      answer = text(call.call());
    } catch (RetriesExhaustedWithDetailsException e) {
      answer = text(e.getCauses());
    } catch (Exception e) {
      System.err.println(label + ": " + e);
      answer = text(e);
    }
    System.out.println(label + "\t" + answer);
  }

  static void run(String label, Action action) throws Exception { show(label, () -> { action.run(); return "done"; }); }

  static void create(String name) throws Exception {
    admin.createTable(new HTableDescriptor(TableName.valueOf(name)).addFamily(new HColumnDescriptor(F).setMaxVersions(3)).addFamily(new HColumnDescriptor(G)),
                      new byte[][] {b("r3"), b("r6")});
  }

  static void state(TableName name) throws Exception { show("state", () -> List.of(admin.isTableEnabled(name), admin.isTableDisabled(name))); }

  static void rows(Table table) throws Exception {
    List<Put> puts = new ArrayList<>();
    for (int i = 0; i < 9; ++i) puts.add(new Put(b("r" + i)).addColumn(F, Q, 1, b("old")).addColumn(F, Q, 2, b("v" + i)).addColumn(F, b("z"), 3, b("z")).addColumn(G, Q, 4, b("g")));
    run("puts", () -> table.put(puts));
    show("get", () -> table.get(new Get(b("r1")).setMaxVersions()));
    show("gets", () -> table.get(List.of(new Get(b("r8")).addFamily(G), new Get(b("none")), new Get(b("r0")).setTimeRange(0, 2))));
    show("exist", () -> Arrays.toString(table.existsAll(List.of(new Get(b("r8")), new Get(b("none"))))));
    show("row or before", () -> ((HTable) table).getRowOrBefore(b("r11"), F));
    Map<String, Filter> filters = new TreeMap<>(Map.of(
        "prefix", new PrefixFilter(b("r4")), "first key", new FirstKeyOnlyFilter(), "page of columns", new ColumnPaginationFilter(1, 1),
        "value", new SingleColumnValueFilter(F, Q, CompareOp.GREATER, b("v6")), "regex", new RowFilter(CompareOp.EQUAL, new RegexStringComparator("[27]$")),
        "list", new FilterList(FilterList.Operator.MUST_PASS_ONE, new ColumnPrefixFilter(b("z")), new ValueFilter(CompareOp.EQUAL, new SubstringComparator("5"))),
        "fuzzy", new FuzzyRowFilter(List.of(new org.apache.hadoop.hbase.util.Pair<>(b("?5"), new byte[] {1, 0}))), "keys", new KeyOnlyFilter()));
    for (var filter : filters.entrySet()) show("scan with " + filter.getKey(), () -> table.getScanner(new Scan().setFilter(filter.getValue())));
    show("scan", () -> table.getScanner(new Scan(b("r2"), b("r7")).setCaching(2)));
    show("reversed", () -> table.getScanner(new Scan().addFamily(G).setReversed(true).setCaching(2)));
    show("reversed range", () -> table.getScanner(new Scan(b("r6"), b("r2")).addFamily(G).setReversed(true)));
    show("small", () -> table.getScanner(new Scan(b("r2"), b("r5")).addFamily(G).setSmall(true)));
    show("batches", () -> table.getScanner(new Scan(b("r2"), b("r4")).setBatch(2)));
    show("limit", () -> table.getScanner(new Scan().addFamily(G).setLimit(4)));
    show("increment", () -> List.of(table.incrementColumnValue(b("n"), F, Q, 5), table.incrementColumnValue(b("n"), F, Q, -7)));
    show("increment of text", () -> table.incrementColumnValue(b("r1"), F, Q, 1));
    show("append", () -> table.append(new Append(b("r1")).add(G, Q, b("+"))));
    for (String expected : new String[] {"other", null, "v2"}) {
      byte[] value = expected == null ? null : b(expected);
      show("check and put", () -> table.checkAndPut(b("r2"), F, Q, value, new Put(b("r2")).addColumn(G, Q, 9, b("put"))));
      show("check and delete", () -> table.checkAndDelete(b("r2"), F, Q, value, new Delete(b("r2")).addColumns(F, b("z"))));
      RowMutations both = new RowMutations(b("r2"));
      both.add(new Put(b("r2")).addColumn(F, b("m"), 9, b("m")));
      both.add(new Delete(b("r2")).addColumn(F, Q, 1));
      show("check and mutate", () -> table.checkAndMutate(b("r2"), F, Q, CompareOp.EQUAL, value, both));
    }
    RowMutations moved = new RowMutations(b("r3"));
    moved.add(new Delete(b("r3")).addFamily(G));
    moved.add(new Put(b("r3")).addColumn(F, b("m"), 9, b("m")));
    run("mutate", () -> table.mutateRow(moved));
    show("batch", () -> table.batch(List.of(new Delete(b("r4")), new Increment(b("n")).addColumn(F, Q, 1), new Append(b("r7")).add(G, Q, b("+")), new Get(b("r8")), moved)));
    run("put to a missing family", () -> table.put(new Put(b("r1")).addColumn(b("x"), Q, Q)));
    show("get of a missing family", () -> table.get(new Get(b("r1")).addFamily(b("x"))));
    show("scan of a missing family", () -> table.getScanner(new Scan().addFamily(b("x"))));
    show("all", () -> table.getScanner(new Scan(b("r")).setMaxVersions()));
  }

  static void scenario() throws Exception {
    TableName name = TableName.valueOf("old"), missing = TableName.valueOf("missing");
    run("available", () -> HBaseAdmin.checkHBaseAvailable(connection.getConfiguration()));
    show("servers", () -> List.of(admin.getClusterStatus().getServersSize(), ((HConnection) connection).getCurrentNrHRS()));
    run("create", () -> create("old"));
    run("create again", () -> create("old"));
    state(name);
    Table table = connection.getTable(name);
    rows(table);
    show("exists", () -> List.of(admin.tableExists(name), admin.tableExists(missing), admin.isTableAvailable(name)));
    show("regions", () -> List.of(connection.getRegionLocator(name).getStartKeys(), admin.getTableRegions(name).size()));
    show("list", () -> List.of(admin.listTableNames("ol.*"), admin.listTables("ol.*").length));
    run("flush", () -> admin.flush(name));
    run("compact", () -> admin.majorCompact(name));
    run("delete while enabled", () -> admin.deleteTable(name));
    run("enable while enabled", () -> admin.enableTable(name));
    run("disable", () -> admin.disableTable(name));
    state(name);
    show("get while disabled", () -> table.get(new Get(b("r1"))));
    run("add a family", () -> admin.addColumn(name, new HColumnDescriptor("h").setTimeToLive(60)));
    run("change a family", () -> admin.modifyColumn(name, new HColumnDescriptor(G).setMaxVersions(7)));
    run("delete a family", () -> admin.deleteColumn(name, F));
    show("families", () -> admin.getTableDescriptor(name).getFamilies().stream().map(f -> List.of(f.getName(), f.getMaxVersions(), f.getTimeToLive())).toList());
    run("enable", () -> admin.enableTable(name));
    state(name);
    for (boolean keepsSplits : new boolean[] {true, false}) {
      run("disable", () -> admin.disableTable(name));
      run("truncate", () -> admin.truncateTable(name, keepsSplits));
      // The client does not wait for HBase's procedure.
      while (!admin.isTableEnabled(name) || !admin.isTableAvailable(name)) Thread.sleep(50);
      show("truncated", () -> List.of(table.getScanner(new Scan()), admin.getTableRegions(name).size()));
    }
    run("delete", () -> { admin.disableTable(name); admin.deleteTable(name); });
    show("state of a deleted table", () -> List.of(((HConnection) connection).isTableEnabled(name), ((HConnection) connection).isTableDisabled(name)));
    show("get of a deleted table", () -> table.get(new Get(b("r1"))));
    show("get of a missing table", () -> connection.getTable(missing).get(new Get(b("r1"))));
    run("disable a missing table", () -> admin.disableTable(missing));
    show("describe a missing table", () -> admin.getTableDescriptor(missing));
    run("create in a missing namespace", () -> create("none:t"));
  }

  static String count(Table table, int rows) throws Exception {
    List<Put> puts = new ArrayList<>();
    for (int i = 0; i < rows; ++i) puts.add(new Put(b(String.format("r%05d", i))).addColumn(F, Q, new byte[500]));
    table.put(puts);
    int[] counts = new int[2];
    for (int i = 0; i < 2; ++i) for (Result row : table.getScanner(new Scan().addFamily(F).setReversed(i == 1).setCaching(100))) ++counts[i];
    return counts[0] + " " + counts[1] + " " + table.incrementColumnValue(b("n"), G, Q, 1);
  }

  public static void main(String[] words) throws Exception {
    var settings = HBaseConfiguration.create();
    settings.set("hbase.zookeeper.quorum", words[0]);
    settings.set("hbase.client.pause", "20");
    connection = ConnectionFactory.createConnection(settings);
    admin = connection.getAdmin();
    switch (words[1]) {
      case "scenario" -> scenario();
      case "create" -> create(words[2]);
      default -> {
        for (var lines = new Scanner(System.in); lines.hasNextInt();) System.out.println(count(connection.getTable(TableName.valueOf(words[2])), lines.nextInt()));
      }
    }
    System.exit(0);
  }
}
