import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FsShell;
import org.apache.hadoop.util.ToolRunner;

/**
 * Runs many commands of `hadoop fs` in one JVM, which keeps its connections. Each line of the input has one command's arguments, separated by tabs.
 * Each line of the output has the exit code, and the standard output and error in Base64.
 */
public final class Shell {
  public static void main(String[] unused) throws Exception {
    BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    PrintStream results = System.out;
    Configuration conf = new Configuration();
    // The logger keeps the standard error that it finds first, so its lines stay apart from a command's output.
    org.slf4j.LoggerFactory.getLogger(Shell.class);
    for (String line; (line = commands.readLine()) != null; ) {
      ByteArrayOutputStream out = new ByteArrayOutputStream(), error = new ByteArrayOutputStream();
      System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
      System.setErr(new PrintStream(error, true, StandardCharsets.UTF_8));
      // A cached file system keeps the configuration with which it was opened.
      Configuration own = new Configuration(conf);
      own.setBoolean("fs.hdfs.impl.disable.cache", line.startsWith("-D"));
      int code = ToolRunner.run(own, new FsShell(), line.split("\t"));
      results.println(code + " " + Base64.getEncoder().encodeToString(out.toByteArray()) + " " + Base64.getEncoder().encodeToString(error.toByteArray()));
    }
  }
}
