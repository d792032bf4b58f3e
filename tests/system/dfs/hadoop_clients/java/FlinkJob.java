import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.state.CheckpointListener;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.core.fs.Path;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.filesystem.rollingpolicies.DefaultRollingPolicy;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;

/**
 * Writes the numbers up to COUNT with their running sum. With `halt`, the process ends abruptly while its output file is open and longer than the
 * last checkpoint says. With `restore`, Flink recovers the lease, truncates the file and appends to it, and the first number it handles is printed.
 * usage: FlinkJob hdfs://HOST:PORT COUNT halt|restore
 */
public final class FlinkJob {
  static final class RunningSum extends RichMapFunction<Long, String> implements CheckpointListener {
    private static final int HALTED = 42;
    private final boolean halts;
    private transient ValueState<Long> sum;
    private int records, checkpoints, recordsAfterCheckpoints;

    RunningSum(boolean halts) { this.halts = halts; }

    @Override
    public void open(OpenContext context) {
      sum = getRuntimeContext().getState(new ValueStateDescriptor<>("sum", Long.class));
    }

    @Override
    public void notifyCheckpointComplete(long id) {
      if (records > 0) ++checkpoints;
    }

    @Override
    public String map(Long number) throws Exception {
      if (records++ == 0) System.out.println(number);
      if (halts && checkpoints < 3) Thread.sleep(1);
      // These records fill several packets, which reach the DataNodes.
      if (halts && checkpoints >= 3 && ++recordsAfterCheckpoints == 50_000) Runtime.getRuntime().halt(HALTED);
      sum.update(number + (sum.value() == null ? 0 : sum.value()));
      return number + "," + sum.value();
    }
  }

  private static String lastCheckpoint() throws Exception {
    FileStatus[] all = FileSystem.get(new org.apache.hadoop.conf.Configuration()).globStatus(new org.apache.hadoop.fs.Path("/flink/checkpoints/*/chk-*/_metadata"));
    return Arrays.stream(all).max(Comparator.comparing(FileStatus::getModificationTime)).orElseThrow().getPath().toString();
  }

  public static void main(String[] arguments) throws Exception {
    boolean halts = arguments[2].equals("halt");
    Configuration conf = new Configuration();
    conf.setString("execution.checkpointing.dir", arguments[0] + "/flink/checkpoints");
    conf.setString("execution.checkpointing.interval", "500ms");
    conf.setString("execution.checkpointing.unaligned.enabled", "true");
    conf.setString("execution.checkpointing.data-inline-threshold", "0");
    conf.setString("execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION");
    conf.setString("restart-strategy.type", "none");
    conf.setString("rest.bind-address", "127.0.0.1");
    conf.setString("jobmanager.bind-host", "127.0.0.1");
    if (!halts) conf.setString("execution.state-recovery.path", lastCheckpoint());
    StreamExecutionEnvironment flink = StreamExecutionEnvironment.createLocalEnvironment(1, conf);
    FileSink<String> sink = FileSink.forRowFormat(new Path(arguments[0] + "/flink/output"), new SimpleStringEncoder<String>())
        .withRollingPolicy(DefaultRollingPolicy.builder().withRolloverInterval(Duration.ofHours(1)).build()).build();
    flink.fromSequence(1, Long.parseLong(arguments[1])).keyBy(number -> 0).map(new RunningSum(halts)).sinkTo(sink);
    flink.execute();
  }
}
