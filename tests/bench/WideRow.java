import java.util.*;
import org.apache.hadoop.hbase.*;
import org.apache.hadoop.hbase.client.*;
import org.apache.hadoop.hbase.filter.*;

/** The client of tests/bench/wide_row. It prints each way to select columns with the median time of its Gets, and checks their sizes. */
public final class WideRow {
  private static final byte[] ROW = "hub".getBytes(), FAMILY = {'f'};

  private record Slice(String name, int cells, Get get) {
    Slice(String name, int cells, Filter filter) { this(name, cells, new Get(ROW).setFilter(filter)); }
  }

  private static byte[] column(int number) { return String.format("c%07d", number).getBytes(); }
  private static Filter range(int first) { return new ColumnRangeFilter(column(first), true, column(first + 10), false); }

  private static List<Slice> slices() {
    Get listed = new Get(ROW);
    for (int i = 0; i < 100; ++i) listed.addColumn(FAMILY, column(2000 * i));
    return List.of(new Slice("ColumnRangeFilter", 10, range(100_000)), new Slice("ColumnPrefixFilter", 10, new ColumnPrefixFilter("c010000".getBytes())),
        new Slice("MultipleColumnPrefixFilter", 20, new MultipleColumnPrefixFilter(new byte[][] {"c005000".getBytes(), "c015000".getBytes()})),
        new Slice("ColumnPaginationFilter", 10, new ColumnPaginationFilter(10, column(100_000))),
        new Slice("A range and pagination", 10, new FilterList(range(100_000), new ColumnPaginationFilter(10, column(100_000)))),
        new Slice("FirstKeyOnlyFilter", 1, new FirstKeyOnlyFilter()), new Slice("ColumnCountGetFilter", 10, new ColumnCountGetFilter(10)),
        new Slice("setMaxResultsPerColumnFamily", 10, new Get(ROW).setMaxResultsPerColumnFamily(10)), new Slice("A list of 100 columns", 100, listed),
        new Slice("One of two ranges", 20, new FilterList(FilterList.Operator.MUST_PASS_ONE, range(50_000), range(150_000))),
        new Slice("QualifierFilter", 1, new QualifierFilter(CompareOperator.EQUAL, new BinaryComparator(column(100_000)))));
  }

  private static double medianMillis(Table table, Slice slice) throws Exception {
    List<Double> millis = new ArrayList<>();
    for (long end = System.nanoTime() + 1_000_000_000L; System.nanoTime() < end; ) {
      long before = System.nanoTime();
      int cells = table.get(slice.get).size();
      millis.add((System.nanoTime() - before) / 1e6);
      if (cells != slice.cells) throw new AssertionError(slice.name + " has returned " + cells + " cells");
    }
    Collections.sort(millis);
    return millis.get(millis.size() / 2);
  }

  public static void main(String[] arguments) throws Exception {
    try (Connection connection = ConnectionFactory.createConnection()) {
      Table table = connection.getTable(TableName.valueOf("graph"));
      connection.getAdmin().createTable(TableDescriptorBuilder.newBuilder(table.getName()).setColumnFamily(ColumnFamilyDescriptorBuilder.of(FAMILY)).build());
      for (int first = 0; first < 200_000; first += 20_000) {
        Put put = new Put(ROW);
        for (int i = first; i < first + 20_000; ++i) put.addColumn(FAMILY, column(i), new byte[20]);
        table.put(put);
      }
      connection.getAdmin().flush(table.getName());
      // The first round warms the JVMs.
      for (Slice slice : slices()) medianMillis(table, slice);
      for (Slice slice : slices()) System.out.printf(Locale.ROOT, "%s\t%.2f%n", slice.name, medianMillis(table, slice));
    }
  }
}
