import java.io.IOException;
import java.util.*;
import java.util.concurrent.Callable;
import org.apache.hadoop.hbase.*;
import org.apache.hadoop.hbase.client.*;
import org.apache.hadoop.hbase.filter.*;
import org.apache.hadoop.hbase.util.Bytes;
import org.apache.hadoop.hbase.util.Pair;

/**
 * Makes seeded random calls with HBase's client, and prints each with its answer, so that two servers can be compared.
 *
 * <p>Timestamps rise from call to call, so no tombstone of HBase hides a later put. Counters have the server's time, and so have a
 * table of their own, whose timestamps are not shown. Usage: RandomCalls SEED CALLS
 */
public final class RandomCalls {
  private static final byte[][] SPLITS = {bytes("b"), bytes("c,"), bytes("d")};
  private static Random random;
  private static long now = 100;

  static byte[] bytes(String text) { return Bytes.toBytesBinary(text); }
  private static boolean oneIn(int n) { return random.nextInt(n) == 0; }
  @SafeVarargs private static <T> T pick(T... choices) { return choices[random.nextInt(choices.length)]; }
  private static byte[] row() { return bytes(pick("a", "b", "c", "d", "\\xFF") + pick("", "\\x00", ",", "1", "12", "2")); }
  private static byte[] family() { return bytes(pick("f", "g")); }
  /** Not the empty one, after which the column filters of HBase 2.6 return deleted cells and count versions as columns. */
  private static byte[] qualifier() { return bytes(pick("o", "p", "pq", "q", "r\\x00", "s")); }
  private static byte[] value() { return bytes(pick("", "1", "12", "2", "Abc", "b")); }
  private static long earlier() { return Math.max(1, now - 1 - random.nextInt(pick(30, 1000))); }
  private static CompareOperator operator() { return CompareOperator.values()[random.nextInt(6)]; }

  private static ByteArrayComparable comparator(byte[] operand) {
    return switch (random.nextInt(9)) {
      case 0 -> new BinaryPrefixComparator(operand);
      case 1 -> new SubstringComparator(pick("1", "aB", "q"));
      case 2 -> new RegexStringComparator(pick("^[a1p]", "2$", "b.", "q+"), pick(0, 2, 32));
      case 3 -> new BitComparator(operand, pick(BitComparator.BitwiseOp.values()));
      default -> new BinaryComparator(operand);
    };
  }

  /** These judge each cell by itself. What lists of the others return depends on how far HBase seeks. */
  private static Filter cellFilter(int depth) {
    return switch (random.nextInt(depth < 2 ? 6 : 4)) {
      case 0 -> new ValueFilter(operator(), comparator(value()));
      case 1 -> new QualifierFilter(operator(), comparator(qualifier()));
      case 2 -> new FamilyFilter(operator(), comparator(family()));
      case 3 -> new RowFilter(operator(), comparator(row()));
      default -> new FilterList(pick(FilterList.Operator.values()), cellFilter(depth + 1), cellFilter(depth + 1));
    };
  }

  /** These judge each column by its name, and seek. */
  private static Filter columnFilter(int depth) {
    return switch (random.nextInt(depth < 2 ? 7 : 4)) {
      case 0 -> new ColumnPrefixFilter(qualifier());
      case 1 -> new MultipleColumnPrefixFilter(new byte[][] {bytes("p"), bytes(pick("q", "r", "t"))});
      case 2 -> new ColumnRangeFilter(oneIn(3) ? null : bytes("p"), oneIn(2), oneIn(3) ? null : bytes("q"), oneIn(2));
      case 3 -> new QualifierFilter(operator(), comparator(qualifier()));
      default -> new FilterList(pick(FilterList.Operator.values()), columnFilter(depth + 1), columnFilter(depth + 1));
    };
  }

  private static Filter filter() {
    return switch (random.nextInt(22)) {
      // HBase 2.6.4 reads beyond a key that is shorter than the prefix.
      case 0 -> new PrefixFilter(Arrays.copyOf(row(), 1));
      case 1, 2, 3 -> columnFilter(0);
      case 16 -> new FilterList(new ColumnPaginationFilter(2, random.nextInt(3)), columnFilter(2), columnFilter(2));
      case 15 -> new FilterList(columnFilter(0), oneIn(2) ? new ColumnPaginationFilter(2, random.nextInt(2)) : new ColumnPaginationFilter(2, qualifier()));
      case 4 -> new ColumnPaginationFilter(random.nextInt(4), random.nextInt(4));
      case 5 -> new ColumnPaginationFilter(random.nextInt(4), qualifier());
      case 6 -> new FilterList(new FirstKeyOnlyFilter(), new KeyOnlyFilter(oneIn(2)));
      case 7 -> new TimestampsFilter(Arrays.asList(earlier(), earlier(), earlier(), earlier()));
      case 8, 9, 10 -> {
        SingleColumnValueFilter test = oneIn(3) ? new SingleColumnValueExcludeFilter(family(), qualifier(), operator(), comparator(value()))
            : new SingleColumnValueFilter(family(), qualifier(), operator(), comparator(value()));
        test.setFilterIfMissing(oneIn(2));
        test.setLatestVersionOnly(oneIn(2));
        yield test;
      }
      case 11 -> new SkipFilter(new ValueFilter(CompareOperator.NOT_EQUAL, new BinaryComparator(value())));
      case 12 -> new DependentColumnFilter(family(), qualifier(), oneIn(2));
      case 13 -> new InclusiveStopFilter(row());
      case 14 -> new MultiRowRangeFilter(Arrays.asList(new MultiRowRangeFilter.RowRange("a1", oneIn(2), "b1", oneIn(2)),
          new MultiRowRangeFilter.RowRange("c1", oneIn(2), "d2", oneIn(2))));
      default -> cellFilter(0);
    };
  }

  private static Put put(byte[] row) {
    Put put = new Put(row, ++now);
    for (int i = random.nextInt(5); i >= 0; --i) put.addColumn(family(), qualifier(), value());
    return put;
  }

  private static Delete delete(byte[] row) {
    return switch (random.nextInt(6)) {
      case 0 -> new Delete(row, earlier());
      case 1 -> new Delete(row).addFamily(family(), earlier());
      case 2 -> new Delete(row).addFamilyVersion(family(), earlier());
      case 3 -> new Delete(row).addColumns(family(), qualifier(), earlier());
      case 4 -> new Delete(row).addColumn(family(), qualifier(), earlier());
      default -> new Delete(row).addColumn(family(), qualifier());
    };
  }

  private static RowMutations mutations(byte[] row) throws IOException {
    return new RowMutations(row).add((Mutation) new Delete(row).addFamily(family(), earlier())).add((Mutation) put(row));
  }

  private static Get get() throws IOException {
    Get get = new Get(row()).readVersions(pick(1, 1, 2, 100));
    while (oneIn(3)) get = oneIn(3) ? get.addFamily(family()) : get.addColumn(family(), qualifier());
    if (oneIn(5)) get.setTimeRange(Math.max(0, earlier() - 50), now - random.nextInt(50));
    if (oneIn(10)) get.setColumnFamilyTimeRange(family(), 0, earlier());
    if (oneIn(3)) return get.setFilter(filter());
    if (oneIn(10)) return get.setFilter(new ColumnPaginationFilter(4, random.nextInt(2))).setMaxResultsPerColumnFamily(1 + random.nextInt(3));
    return oneIn(6) ? get.setRowOffsetPerColumnFamily(random.nextInt(3)).setMaxResultsPerColumnFamily(1 + random.nextInt(3)) : get;
  }

  /** In a reversed scan, HBase 2.6.4 loses cells and rows if a member of an OR seeks, or one that follows a pagination. */
  private static Scan withoutLosses(Scan scan) {
    boolean seeksInList = String.valueOf(scan.getFilter()).matches("(?s).*(FilterList OR|ColumnPaginationFilter).*Column(Prefix|Range)Filter.*");
    return scan.isReversed() && seeksInList ? scan.setFilter(null) : scan;
  }

  private static Scan scan() throws IOException {
    Scan scan = new Scan(get()).setReversed(oneIn(3)).setCaching(pick(1, 3, 1000));
    scan = new Scan().setFamilyMap(scan.getFamilyMap()).setFilter(scan.getFilter()).readVersions(scan.getMaxVersions()).setCaching(scan.getCaching())
        .setTimeRange(scan.getTimeRange().getMin(), scan.getTimeRange().getMax()).setReversed(scan.isReversed());
    // Otherwise HBase refuses some reversed scans.
    scan.setLoadColumnFamiliesOnDemand(false);
    byte[][] ends = {row(), row()};
    Arrays.sort(ends, scan.isReversed() ? Bytes.BYTES_COMPARATOR.reversed() : Bytes.BYTES_COMPARATOR);
    if (!oneIn(4)) scan.withStartRow(ends[0], oneIn(2));
    if (!oneIn(4)) scan.withStopRow(ends[1], oneIn(2));
    if (oneIn(4)) scan.setLimit(1 + random.nextInt(9));
    // With a limit, the client miscounts the rows of batches.
    if (!scan.hasFilter() && scan.getLimit() < 0 && oneIn(4)) scan.setBatch(1 + random.nextInt(5));
    if (!scan.hasFilter() && oneIn(4)) return scan.setMaxResultSize(1 + random.nextInt(2000));
    if (scan.getBatch() < 0 && oneIn(15)) scan.setFilter(new PageFilter(1 + random.nextInt(4)));
    if (!scan.isReversed() && scan.getBatch() < 0 && oneIn(15)) {
      scan.setFilter(new FuzzyRowFilter(Arrays.asList(new Pair<>(bytes(pick("b?", "c?")), new byte[] {0, 1})))).withStartRow(bytes("c1"));
    }
    return scan;
  }

  private static CheckAndMutate.Builder condition(byte[] row) {
    CheckAndMutate.Builder condition = CheckAndMutate.newBuilder(row);
    if (oneIn(4)) return condition.ifMatches(cellFilter(1));
    return oneIn(3) ? condition.ifNotExists(family(), qualifier()) : condition.ifMatches(family(), qualifier(), operator(), value());
  }

  private static Row count(byte[] row) {
    Increment increment = new Increment(row).addColumn(family(), qualifier(), random.nextInt(9) - 3).setReturnResults(!oneIn(9));
    return oneIn(3) ? new Append(row).addColumn(family(), bytes("text"), value()) : oneIn(3) ? condition(row).build(increment) : increment;
  }

  private static String show(Object answer) {
    if (answer instanceof Object[] many) return show(Arrays.asList(many));
    if (answer instanceof Iterable<?> many) {
      StringJoiner all = new StringJoiner(" | ", "[", "]");
      for (Object one : many) all.add(show(one));
      return all.toString();
    }
    if (answer instanceof CheckAndMutateResult checked) return checked.isSuccess() + " " + show(checked.getResult());
    if (answer instanceof byte[] key) return Bytes.toStringBinary(key);
    if (!(answer instanceof Result result)) return answer == null ? "" : answer.toString();
    if (result.isEmpty()) return "";
    StringJoiner cells = new StringJoiner(" ", show(result.getRow()) + " ", "");
    for (Cell cell : result.rawCells()) {
      cells.add(show(CellUtil.cloneFamily(cell)) + ":" + show(CellUtil.cloneQualifier(cell)) + "@" + Math.min(cell.getTimestamp(), 1_000_000_000)
          + "=" + show(CellUtil.cloneValue(cell)));
    }
    return cells.toString();
  }

  private interface Action { void run() throws Exception; }

  private static void ask(Object what, Callable<?> call) {
    String answer;
    try {
      answer = show(call.call());
    } catch (Exception failure) {
      Throwable cause = failure instanceof RetriesExhaustedWithDetailsException all ? all.getCause(0) : failure;
      answer = cause.getClass().getSimpleName();
    }
    System.out.println(what + "\t" + answer);
  }

  private static void act(Object what, Action action) {
    ask(what, () -> { action.run(); return "done"; });
  }

  private static void change(Table table, Row change) {
    if (change instanceof Put put) act(put, () -> table.put(put));
    if (change instanceof Delete delete) act(delete, () -> table.delete(delete));
    if (change instanceof Increment increment) ask("increment", () -> table.increment(increment));
    if (change instanceof Append append) ask("append", () -> table.append(append));
    if (change instanceof RowMutations all) ask("mutateRow", () -> table.mutateRow(all));
    if (change instanceof CheckAndMutate check) ask("checkAndMutate " + check.getCompareOp() + " " + check.getFilter(), () -> table.checkAndMutate(check));
  }

  private static Row write(byte[] row) throws IOException {
    return switch (random.nextInt(10)) {
      case 0, 1, 2 -> delete(row);
      case 3 -> mutations(row);
      case 4 -> condition(row).build(put(row));
      case 5 -> oneIn(2) ? condition(row).build(delete(row)) : condition(row).build(mutations(row));
      default -> put(row);
    };
  }

  private static void batch(Table table, boolean counts) throws IOException {
    List<Row> actions = new ArrayList<>();
    Set<byte[]> changed = new TreeSet<>(Bytes.BYTES_COMPARATOR);
    for (int i = 0; i < 8; ++i) {
      Row action = oneIn(3) ? (counts ? new Get(row()) : get()) : counts ? count(row()) : write(row());
      if (changed.add(action.getRow())) actions.add(action);
    }
    Object[] results = new Object[actions.size()];
    ask("batch", () -> { table.batch(actions, results); return results; });
  }

  static TableDescriptor descriptor(TableName name, int versions) {
    TableDescriptorBuilder table = TableDescriptorBuilder.newBuilder(name).setValue("team", "shop");
    for (String family : List.of("f", "g")) table.setColumnFamily(ColumnFamilyDescriptorBuilder.newBuilder(bytes(family)).setMaxVersions(versions).build());
    return table.build();
  }

  private static void administer(Connection connection, Admin admin) throws IOException {
    TableName name = TableName.valueOf("shop:orders");
    Table table = connection.getTable(name);
    Get get = new Get(bytes("c")).readAllVersions();
    ColumnFamilyDescriptorBuilder extra = ColumnFamilyDescriptorBuilder.newBuilder(bytes("h")).setMaxVersions(3).setTimeToLive(60).setMinVersions(1).setBlocksize(8192);
    List<Action> steps = List.of(() -> admin.createTable(descriptor(name, 1)),
        () -> admin.createNamespace(NamespaceDescriptor.create("shop").addConfiguration("k", "v").build()),
        () -> admin.createTable(descriptor(name, 2), SPLITS), () -> table.put(new Put(bytes("c")).addColumn(bytes("h"), null, 1, value())),
        () -> admin.addColumnFamily(name, extra.build()), () -> table.put(new Put(bytes("c")).addColumn(bytes("h"), null, ++now, bytes("x"))),
        () -> table.incrementColumnValue(bytes("c"), bytes("h"), bytes(""), 1), () -> table.put(put(bytes("c"))), () -> admin.flush(name),
        () -> admin.flush(name, bytes("none")),
        () -> admin.modifyColumnFamily(name, extra.setMinVersions(0).build()), () -> admin.deleteColumnFamily(name, bytes("h")),
        () -> admin.deleteTable(name), () -> admin.deleteNamespace("shop"), () -> admin.disableTable(name), () -> admin.truncateTable(name, true),
        () -> table.put(put(bytes("c"))), () -> admin.disableTable(name), () -> admin.truncateTable(name, false),
        () -> table.put(put(bytes("c"))), () -> table.delete(new Delete(bytes("c"))), () -> admin.disableTable(name), () -> admin.deleteTable(name),
        () -> admin.deleteNamespace("shop"));
    for (Action step : steps) {
      act("step " + steps.indexOf(step), step);
      act("again", step);
      ask("tables", () -> List.of(admin.tableExists(name), admin.listTableNames(java.util.regex.Pattern.compile("shop:.*"))));
      ask("namespace", () -> List.of(admin.getNamespaceDescriptor("shop"), admin.listTableNamesByNamespace("shop")));
      ask("schema", () -> List.of(admin.isTableEnabled(name), admin.getDescriptor(name).getColumnFamilies(), admin.getDescriptor(name).getValue("team")));
      ask("regions", () -> connection.getRegionLocator(name).getStartKeys());
      ask("get", () -> table.get(get));
    }
  }

  /** Scans rows that take several replies, and shows only the ends and the size of each result. */
  private static void scanWideRows(Connection connection, AsyncConnection async, int scans) throws IOException {
    Table table = connection.getTable(TableName.valueOf("wide"));
    connection.getAdmin().createTable(descriptor(table.getName(), 2), SPLITS);
    for (int i = 0; i < 12; ++i) {
      Put put = new Put(row(), ++now);
      for (int left = pick(1, 100, 600); left > 0; --left) put.addColumn(family(), Bytes.add(qualifier(), Bytes.toBytes(left)), new byte[1000]);
      table.put(put);
    }
    for (; scans > 0; --scans) {
      Scan scan = new Scan().setReversed(oneIn(3)).setCaching(pick(1, 3, 1000)).setMaxResultSize(pick(1000, 100_000, 1 << 20)).readVersions(pick(1, 2));
      if (oneIn(2)) scan.setBatch(pick(7, 100, 250));
      if (oneIn(2)) withoutLosses(scan.setFilter(columnFilter(1)));
      if (scan.getBatch() < 0 && oneIn(3)) scan.setLimit(1 + random.nextInt(5));
      boolean isAsync = scan.getLimit() < 0 && oneIn(3);
      ask(scan + " reversed=" + scan.isReversed() + " async=" + isAsync, () -> {
        List<String> results = new ArrayList<>();
        for (Result result : isAsync ? async.getTable(table.getName()).getScanner(scan) : table.getScanner(scan)) {
          results.add(result.size() + " " + result.rawCells()[0].toString().split("/Put")[0] + " " + result.rawCells()[result.size() - 1].toString().split("/Put")[0]);
        }
        return results;
      });
    }
  }

  public static void main(String[] arguments) throws Exception {
    random = new Random(Long.parseLong(arguments[0]));
    try (Connection connection = ConnectionFactory.createConnection(); AsyncConnection async = ConnectionFactory.createAsyncConnection().get()) {
      Admin admin = connection.getAdmin();
      administer(connection, admin);
      Table cells = connection.getTable(TableName.valueOf("cells")), counters = connection.getTable(TableName.valueOf("cells-counted"));
      admin.createTable(descriptor(cells.getName(), Integer.MAX_VALUE), SPLITS);
      async.getAdmin().createTable(descriptor(counters.getName(), 1), SPLITS).get();
      scanWideRows(connection, async, Integer.parseInt(arguments[1]) / 50);
      for (int calls = Integer.parseInt(arguments[1]); calls > 0; --calls) {
        Get get = get();
        Scan scan = withoutLosses(scan());
        String shown = scan + " reversed=" + scan.isReversed() + " includes=" + scan.includeStartRow() + "," + scan.includeStopRow();
        switch (random.nextInt(12)) {
          case 0, 1 -> ask(get, () -> cells.get(get));
          case 2 -> ask(get, () -> cells.exists(get));
          case 3, 4 -> ask(shown, () -> cells.getScanner(scan));
          case 5 -> ask("async " + shown, () -> async.getTable(cells.getName()).scanAll(scan).get());
          case 6 -> change(counters, count(row()));
          case 7 -> { boolean counts = oneIn(3); batch(counts ? counters : cells, counts); }
          default -> change(cells, write(row()));
        }
      }
    }
  }
}
