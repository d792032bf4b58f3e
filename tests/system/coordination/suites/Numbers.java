import java.io.FileWriter;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;

/** A job of Flink that never ends: writes 0, 1, 2 ... into the file that its argument names, 50 a second, and remembers twice a second where it is. */
public class Numbers {
    public static void main(String[] arguments) throws Exception {
        String path = arguments[0];
        StreamExecutionEnvironment flink = StreamExecutionEnvironment.getExecutionEnvironment();
        flink.setParallelism(1);
        flink.enableCheckpointing(500);
        DataGeneratorSource<Long> numbers = new DataGeneratorSource<>(number -> number, Long.MAX_VALUE, RateLimiterStrategy.perSecond(50), Types.LONG);
        flink.fromSource(numbers, WatermarkStrategy.noWatermarks(), "numbers").map(number -> {
            try (FileWriter file = new FileWriter(path, true)) {
                file.write(number + "\n");
            }
            return number;
        }).sinkTo(new DiscardingSink<>());
        flink.execute("numbers");
    }
}
