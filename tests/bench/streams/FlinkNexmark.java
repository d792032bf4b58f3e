import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.api.TableDescriptor;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.runtime.typeutils.InternalTypeInfo;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;

/** The events and queries of nexmark.cc in Flink SQL, on two slots. usage: FlinkNexmark QUERY EVENTS CHECKPOINT_DIRECTORY */
public class FlinkNexmark {
  static final int SLOTS = 2;
  static final String EVENT = "ROW<kind INT, a BIGINT, b BIGINT, price BIGINT, name STRING, url STRING, extra STRING, ts TIMESTAMP(3)>";
  static final StringData[] NAMES = pool("channel-", 6), URLS = pool("https://www.nexmark.com/item.htm?query=", 20), EXTRAS = pool("", 24);
  static final Map<String, String> QUERIES = Map.of(
      "q0", "SELECT a, b, price, ts, extra FROM bid",
      "q1", "SELECT a, b, 0.908e0 * price, ts, extra FROM bid",
      "q2", "SELECT a, price FROM bid WHERE a % 123 = 0",
      "q5", windowed("a,", "count(*),", "HOP(TABLE bid, DESCRIPTOR(ts), INTERVAL '2' SECOND"),
      "q7", windowed("", "max(price),", "TUMBLE(TABLE bid, DESCRIPTOR(ts)"),
      "q8", "SELECT a, name FROM (" + windowed("a, name,", "", "TUMBLE(TABLE person, DESCRIPTOR(ts)") + ") p JOIN ("
          + windowed("b,", "", "TUMBLE(TABLE auction, DESCRIPTOR(ts)")
          + ") s ON a = b AND p.window_start = s.window_start AND p.window_end = s.window_end",
      "q11", windowed("b,", "count(*),", "SESSION(TABLE bid PARTITION BY b, DESCRIPTOR(ts)"),
      "q12", windowed("b,", "count(*),", "TUMBLE(TABLE bid, DESCRIPTOR(arrived)"));
  // The time counts from the first event, so that the start of the job is left out.
  static volatile long begun;

  static String windowed(String keys, String aggregate, String window) {
    return "SELECT %s %s window_start, window_end FROM TABLE(%s, INTERVAL '10' SECOND)) GROUP BY %s window_start, window_end"
        .formatted(keys, aggregate, window, keys);
  }

  static long mix(long bits) {
    bits += 0x9e3779b97f4a7c15L;
    bits = (bits ^ bits >>> 30) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ bits >>> 27) * 0x94d049bb133111ebL;
    return bits ^ bits >>> 31;
  }

  static StringData[] pool(String prefix, int more) {
    return IntStream.range(0, 1024).mapToObj(i -> {
      StringBuilder text = new StringBuilder(prefix);
      for (int k = 0; k < more; k++) text.append((char) ('a' + Long.remainderUnsigned(mix(i * 100 + k), 26)));
      return StringData.fromString(text.toString());
    }).toArray(StringData[]::new);
  }

  static RowData make(long number) {
    if (number == 0) begun = System.nanoTime();
    long person = number / 50, place = number % 50, random = mix(number) >>> 1;
    long auction = person * 3 + Math.max(0, Math.min(place - 1, 2));
    int kind = place == 0 ? 0 : place <= 3 ? 1 : 2;
    long a = kind == 0 ? person : kind == 1 ? auction : (random & 4) != 0 ? auction / 100 * 100 : Math.max(0, auction - (random >> 20) % 100);
    long b = (random & 3) != 0 ? person / 100 * 100 : Math.max(0, person - (random >> 8) % 1000);
    return GenericRowData.of(kind, a, b, 100 + (random >> 16) % 10_000_000, NAMES[(int) (random >> 10 & 1023)], URLS[(int) (random >> 24 & 1023)],
        EXTRAS[(int) (random >> 34 & 1023)], TimestampData.fromEpochMillis(1_700_000_000_000L + number / 200));
  }

  static double seconds(String query, long count, String checkpoints) throws Exception {
    var settings = Configuration.fromMap(Map.of("execution.checkpointing.interval", "1 s", "execution.checkpointing.dir", "file://" + checkpoints,
        "pipeline.object-reuse", "true", "taskmanager.memory.managed.size", "256m", "rest.bind-address", "127.0.0.1", "rest.port", "0",
        "jobmanager.bind-host", "127.0.0.1", "taskmanager.bind-host", "127.0.0.1"));
    var streams = StreamExecutionEnvironment.createLocalEnvironment(SLOTS, settings);
    var tables = StreamTableEnvironment.create(streams);
    var type = InternalTypeInfo.of((RowType) LogicalTypeParser.parse(EVENT, FlinkNexmark.class.getClassLoader()));
    // Each slot gets a range of indexes, but must move through all of the event time.
    long share = count / SLOTS;
    var source = new DataGeneratorSource<RowData>(index -> make(index % share * SLOTS + index / share), count, type);
    tables.createTemporaryView("events", streams.fromSource(source, WatermarkStrategy.noWatermarks(), "events"),
        Schema.newBuilder().columnByExpression("arrived", "PROCTIME()").watermark("ts", "ts - INTERVAL '4' SECOND").build());
    String[] kinds = {"person", "auction", "bid"};
    for (int kind = 0; kind < kinds.length; kind++) tables.executeSql("CREATE TEMPORARY VIEW " + kinds[kind] + " AS SELECT * FROM events WHERE kind = " + kind);
    tables.sqlQuery(query).executeInsert(TableDescriptor.forConnector("blackhole").build()).await();
    return (System.nanoTime() - begun) / 1e9;
  }

  public static void main(String[] arguments) throws Exception {
    String query = QUERIES.get(arguments[0]);
    if (query == null) throw new IllegalArgumentException("there is no query " + arguments[0] + "; there are " + QUERIES.keySet());
    long count = Long.parseLong(arguments[1]);
    seconds(query, count / 4, arguments[2]);  // for the JVM's compiler
    double[] taken = new double[3];
    for (int round = 0; round < taken.length; round++) taken[round] = seconds(query, count, arguments[2]);
    Arrays.sort(taken);
    System.out.printf("flink %s: %.2f million events/s/core%n", arguments[0], count / taken[1] / SLOTS / 1e6);
    System.exit(0);
  }
}
