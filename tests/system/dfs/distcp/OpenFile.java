import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** Appends TEXT to PATH twice, and keeps the file open until its input ends. Then it appends TEXT once more. Arguments: PATH TEXT. */
public final class OpenFile {
  public static void main(String[] arguments) throws IOException {
    try (FSDataOutputStream out = FileSystem.get(new Configuration()).append(new Path(arguments[0]))) {
      // Only a block's first flush tells the NameNode a length.
      for (int i = 0; i < 2; ++i) {
        out.writeBytes(arguments[1]);
        out.hflush();
      }
      System.out.println("flushed");
      System.in.readAllBytes();
      out.writeBytes(arguments[1]);
    }
  }
}
