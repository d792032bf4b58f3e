import java.util.List;
import org.apache.hadoop.hbase.*;
import org.apache.hadoop.hbase.client.*;
import org.apache.hadoop.hbase.util.Bytes;

/** Creates and uses tables with unusual names, with HBase's client 2.6. Its client 1.4 refuses those beyond ASCII. */
public class Names {
  public static void main(String[] words) throws Exception {
    var settings = HBaseConfiguration.create();
    settings.set("hbase.zookeeper.quorum", words[0]);
    Connection connection = ConnectionFactory.createConnection(settings);
    Admin admin = connection.getAdmin();
    byte[] row = Bytes.toBytes("r"), qualifier = Bytes.toBytes("q");
    for (String space : List.of("9_space", "склад")) admin.createNamespace(NamespaceDescriptor.create(space).build());
    for (String text : List.of("9_space:1.t-x", "склад:größe_表", "default:" + "long".repeat(50))) {
      TableName name = TableName.valueOf(text);
      var schema = TableDescriptorBuilder.newBuilder(name);
      Put put = new Put(row);
      for (String family : List.of("a", "a b", "a#b,(c)*'\"", "größe €", "f".repeat(127))) {
        schema.setColumnFamily(ColumnFamilyDescriptorBuilder.of(family));
        put.addColumn(Bytes.toBytes(family), qualifier, 1, Bytes.toBytes("v"));
      }
      admin.createTable(schema.build(), new byte[][] {qualifier});
      Table table = connection.getTable(name);
      table.put(put);
      admin.flush(name);
      System.out.println(table.getScanner(new Scan()).next().listCells().stream().map(cell -> Bytes.toString(CellUtil.cloneFamily(cell))).toList());
      System.out.println(table.get(new Get(row).addColumn(Bytes.toBytes("größe €"), qualifier).addFamily(Bytes.toBytes("a b"))).size());
      System.out.println(List.of(admin.listTableNames(java.util.regex.Pattern.compile(".*" + name.getQualifierAsString()))));
    }
    System.exit(0);
  }
}
