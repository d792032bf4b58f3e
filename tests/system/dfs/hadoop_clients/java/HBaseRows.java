import java.util.Arrays;
import java.util.Random;
import org.apache.hadoop.hbase.HBaseConfiguration;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.Result;
import org.apache.hadoop.hbase.client.Scan;
import org.apache.hadoop.hbase.client.Table;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;
import org.apache.hadoop.hbase.util.Bytes;

/** Checks that the table has exactly EXPECTED rows, and adds more. The second half of those is only in the write-ahead log. usage: HBaseRows EXPECTED ADDED */
public final class HBaseRows {
  private static final TableName NAME = TableName.valueOf("rows");
  private static final byte[] FAMILY = Bytes.toBytes("f");

  private static byte[] valueOf(int row) {
    Random random = new Random(row);
    byte[] value = new byte[1 + random.nextInt(2000)];
    random.nextBytes(value);
    return value;
  }

  public static void main(String[] arguments) throws Exception {
    int expected = Integer.parseInt(arguments[0]), added = Integer.parseInt(arguments[1]);
    try (Connection connection = ConnectionFactory.createConnection(HBaseConfiguration.create()); Admin admin = connection.getAdmin();
         Table table = connection.getTable(NAME)) {
      if (expected == 0) admin.createTable(TableDescriptorBuilder.newBuilder(NAME).setColumnFamily(ColumnFamilyDescriptorBuilder.of(FAMILY)).build());
      int found = 0;
      for (Result row : table.getScanner(new Scan())) {
        if (Bytes.toInt(row.getRow()) != found || !Arrays.equals(row.value(), valueOf(found))) throw new AssertionError("row " + found + " is lost or wrong");
        ++found;
      }
      if (found != expected) throw new AssertionError("found " + found + " rows, expected " + expected);
      for (int row = expected; row < expected + added; ++row) {
        table.put(new Put(Bytes.toBytes(row)).addColumn(FAMILY, FAMILY, valueOf(row)));
        if (row == expected + added / 2) admin.flush(NAME);
      }
    }
  }
}
