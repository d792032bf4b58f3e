// Google's Java client on the table "java", which has the families f and g and a tablet from row b on.
import static com.google.cloud.bigtable.data.v2.models.Filters.FILTERS;

import com.google.api.gax.batching.Batcher;
import com.google.api.gax.rpc.NotFoundException;
import com.google.cloud.bigtable.data.v2.BigtableDataClient;
import com.google.cloud.bigtable.data.v2.BigtableDataSettings;
import com.google.cloud.bigtable.data.v2.models.*;
import com.google.cloud.bigtable.data.v2.stub.metrics.NoopMetricsProvider;
import java.util.ArrayList;
import java.util.List;

public class Scenario {
  static final TableId TABLE = TableId.of("java");
  static BigtableDataClient client;

  static void expect(Object expected, Object found) {
    if (!expected.equals(found)) throw new AssertionError("expected " + expected + ", found " + found);
  }

  static String values(Query query) {
    List<String> values = new ArrayList<>();
    for (Row row : client.readRows(query)) {
      for (RowCell cell : row.getCells()) values.add(cell.getValue().toStringUtf8());
    }
    return String.join(" ", values);
  }

  public static void main(String[] arguments) throws Exception {
    String[] address = System.getenv("BIGTABLE_EMULATOR_HOST").split(":");
    client = BigtableDataClient.create(BigtableDataSettings.newBuilderForEmulator(address[0], Integer.parseInt(address[1]))
        .setProjectId("p").setInstanceId("i").setMetricsProvider(NoopMetricsProvider.INSTANCE).disableInternalMetrics().build());
    try {
      run();
    } finally {
      client.close();
    }
    System.out.println("passed");
  }

  static void run() throws Exception {
    client.mutateRow(RowMutation.create(TABLE, "a")
        .setCell("f", "x", 2000, "2").setCell("f", "x", 1000, "1").setCell("f", "y", 1000, "3").setCell("g", "z", 1000, "4"));
    client.bulkMutateRows(BulkMutation.create(TABLE)
        .add("b", Mutation.create().setCell("f", "x", 1000, "5")).add("c", Mutation.create().setCell("g", "z", 3000, "6")));
    expect("2 1 3 4 5 6", values(Query.create(TABLE)));
    expect("6 5 2 1 3 4", values(Query.create(TABLE).reversed(true)));
    expect("4 6", values(Query.create(TABLE).filter(FILTERS.family().exactMatch("g")).limit(2)));
    expect("1", values(Query.create(TABLE).filter(FILTERS.chain().filter(FILTERS.value().regex("1")).filter(FILTERS.limit().cellsPerColumn(1)))));
    expect(false, client.exists(TABLE, "q"));

    for (String value : List.of("7", "8")) {
      Mutation set = Mutation.create().setCell("f", "x", value);
      expect(value.equals("8"), client.checkAndMutateRow(ConditionalRowMutation.create(TABLE, "d").otherwise(set)));
    }
    expect("78", client.readModifyWriteRow(ReadModifyWriteRow.create(TABLE, "d").append("f", "x", "8")).getCells().get(0).getValue().toStringUtf8());
    Row counter = client.readModifyWriteRow(ReadModifyWriteRow.create(TABLE, "e").increment("f", "n", -2));
    expect(-2L, counter.getCells().get(0).getValue().asReadOnlyByteBuffer().getLong());

    try {
      client.mutateRow(RowMutation.create(TABLE, "b").deleteRow().setCell("unknown", "x", "9"));
      throw new AssertionError("an unknown family was accepted");
    } catch (NotFoundException expected) {
      expect("5", values(Query.create(TABLE).rowKey("b")));
    }

    // This row spans replies, both between its cells and inside a value.
    List<String> wide = List.of("w".repeat(200_000), "x".repeat(200_000), "y".repeat(3 << 20), "z");
    for (String value : wide) client.mutateRow(RowMutation.create(TABLE, "wide").setCell("f", value.substring(0, 1), value));
    expect(true, values(Query.create(TABLE).rowKey("b").rowKey("wide")).equals("5 " + String.join(" ", wide)));

    try (Batcher<RowMutationEntry, Void> batcher = client.newBulkMutationBatcher(TABLE)) {
      for (int i = 0; i < 1000; i++) batcher.add(RowMutationEntry.create("many" + i).setCell("f", "x", "v"));
    }
    expect(1000, values(Query.create(TABLE).prefix("many")).split(" ").length);
    expect("b", client.sampleRowKeys(TABLE).get(0).getKey().toStringUtf8());
  }
}
