import java.io.BufferedReader;
import java.io.InputStreamReader;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.Path;

/** Appends each line of its input to a new file with Hadoop's default settings, syncs it, prints it, and is idle in between. */
public class SyncingWriter {
  public static void main(String[] arguments) throws Exception {
    Path path = new Path(arguments[0]);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    try (FSDataOutputStream out = path.getFileSystem(new Configuration()).create(path)) {
      for (String line; (line = input.readLine()) != null; ) {
        out.writeBytes(line + "\n");
        out.hsync();
        System.out.println(line);
      }
    }
  }
}
