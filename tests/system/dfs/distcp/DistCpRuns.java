// Runs Hadoop's DistCp for each line of the standard input, whose words are separated by tabs, and prints each exit code.
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.tools.DistCp;
import org.apache.hadoop.util.ToolRunner;

public class DistCpRuns {
  public static void main(String[] arguments) throws Exception {
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line; (line = lines.readLine()) != null; ) {
      Configuration configuration = new Configuration();
      configuration.addResource("distcp-default.xml");
      System.out.println("exit code " + ToolRunner.run(configuration, new DistCp(configuration, null), line.split("\t")));
    }
    System.exit(0);
  }
}
