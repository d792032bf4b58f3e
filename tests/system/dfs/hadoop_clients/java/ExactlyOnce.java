import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * Creates, renames and deletes files until its input ends. Each of these calls fails if it is lost or executed twice. It prints a
 * line with the number of finished rounds for each line of input, once another round has finished in every thread.
 */
public class ExactlyOnce {
  static final int THREADS = 8;

  static void round(FileSystem files, String name) throws IOException {
    Path first = new Path(name), second = new Path(name + ".renamed");
    files.create(first, false).close();
    if (!files.rename(first, second)) throw new IOException("rename returned false for " + first);
    if (!files.delete(second, false)) throw new IOException("delete returned false for " + second);
  }

  public static void main(String[] arguments) throws Exception {
    FileSystem files = FileSystem.get(new Configuration());
    AtomicBoolean ending = new AtomicBoolean();
    AtomicLong[] rounds = new AtomicLong[THREADS];
    Thread[] threads = new Thread[THREADS];
    for (int i = 0; i < THREADS; i++) {
      AtomicLong done = rounds[i] = new AtomicLong();
      String prefix = "/once/" + i + "-";
      threads[i] = new Thread(() -> {
        try {
          while (!ending.get()) {
            round(files, prefix + done.get());
            done.incrementAndGet();
          }
        } catch (IOException e) {
          e.printStackTrace();
          Runtime.getRuntime().halt(1);
        }
      });
      threads[i].start();
    }
    while (System.in.read() >= 0) {
      long sum = 0;
      for (AtomicLong done : rounds) {
        for (long seen = done.get(); done.get() == seen;) Thread.sleep(10);
        sum += done.get();
      }
      System.out.println(sum);
    }
    ending.set(true);
    for (Thread thread : threads) thread.join();
    System.exit(files.listStatus(new Path("/once")).length);
  }
}
