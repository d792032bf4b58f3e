import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.DistributedFileSystem;

/**
 * Writers that create, hflush, hsync, close and append to files of known content. Each line of the standard input waits until every writer has had
 * another operation acknowledged, and then prints the counts. At the end of the input all files are verified. Argument: the seed.
 */
public class Writers {
  static final int WRITERS = 4;
  static final long BLOCK_BYTES = 2 << 20;
  static final long FILE_BYTES = 5 << 20;
  static final Map<Path, Long> lengths = new ConcurrentHashMap<>();
  static final AtomicLong operations = new AtomicLong(), appends = new AtomicLong(), openReads = new AtomicLong(), errors = new AtomicLong();
  static volatile boolean stopping;

  static byte contentAt(int salt, long offset) {
    return (byte) ((offset + ((long) salt << 32)) * 0x9E3779B97F4A7C15L >>> 56);
  }

  /** Returns the length of the file, after comparing its bytes from an offset on. */
  static long verify(FileSystem fs, Path file, long from, long acknowledged) throws IOException {
    long offset = from;
    int salt = file.getName().hashCode();
    try (FSDataInputStream in = fs.open(file)) {
      if (in.available() < acknowledged) throw new AssertionError(file + " has " + in.available() + " of " + acknowledged + " acknowledged bytes");
      in.seek(from);
      byte[] buffer = new byte[65536];
      for (int n; (n = in.read(buffer)) > 0; ) {
        for (int i = 0; i < n; i++, offset++) {
          if (buffer[i] != contentAt(salt, offset)) throw new AssertionError(file + " has a wrong byte at " + offset);
        }
      }
    }
    if (offset < acknowledged) throw new AssertionError(file + " ends at " + offset + " of " + acknowledged + " acknowledged bytes");
    return offset;
  }

  static class Writer extends Thread {
    final Random random;
    volatile long steps;
    DistributedFileSystem fs;
    Path file;
    long acknowledged;

    Writer(int number, long seed) {
      super("w" + number);
      random = new Random(seed + number);
    }

    void acknowledge(long length) {
      acknowledged = length;
      operations.incrementAndGet();
      steps++;
    }

    /** One stream: it creates the file or appends to it, and closes it. */
    void session(boolean append) throws Exception {
      FSDataOutputStream out = append ? fs.append(file) : fs.create(file, false, 4096, (short) 3, BLOCK_BYTES);
      if (append) appends.incrementAndGet();
      long written = acknowledged;
      int salt = file.getName().hashCode();
      for (int left = 1 + random.nextInt(24); left > 0; left--) {
        byte[] data = new byte[random.nextInt(new int[] {100, 5000, 70_000, 400_000}[random.nextInt(4)])];
        for (int i = 0; i < data.length; i++) data[i] = contentAt(salt, written++);
        out.write(data);
        int choice = random.nextInt(8);
        if (choice < 2) continue;
        if (choice < 6) out.hflush(); else out.hsync();
        acknowledge(written);
        if (choice == 5) readWhileOpen();
        Thread.sleep(random.nextInt(20));
      }
      out.close();
      acknowledge(written);
    }

    void readWhileOpen() {
      try {
        verify(fs, file, Math.max(0, acknowledged - 100_000), acknowledged);
        openReads.incrementAndGet();
      } catch (IOException error) {
        System.err.println("a read of the open file " + file + " failed: " + error);
      }
    }

    /** As HBase does after a failed write: another client recovers the lease, and the file must have every acknowledged byte. */
    void recover() throws Exception {
      for (int attempt = 0; ; attempt++) {
        try {
          fs = (DistributedFileSystem) FileSystem.newInstance(new Configuration());
          if (acknowledged == 0 && !fs.exists(file)) return;
          if (fs.recoverLease(file)) {
            lengths.put(file, verify(fs, file, 0, acknowledged));
            return;
          }
        } catch (IOException error) {
          System.err.println("the recovery of " + file + " failed: " + error);
        }
        if (attempt == 60) throw new AssertionError(file + " cannot be recovered");
        Thread.sleep(1000);
      }
    }

    @Override
    public void run() {
      try {
        fs = (DistributedFileSystem) FileSystem.newInstance(new Configuration());
        for (int number = 0; !stopping; number++) {
          file = new Path("/writers/" + getName() + "-" + number);
          acknowledged = 0;
          try {
            session(false);
            while (acknowledged < FILE_BYTES && !stopping) session(true);
            lengths.put(file, acknowledged);
          } catch (IOException error) {
            System.err.println("the write of " + file + " failed: " + error);
            errors.incrementAndGet();
            recover();
          }
        }
      } catch (Throwable failure) {
        failure.printStackTrace();
        Runtime.getRuntime().halt(1);
      }
    }
  }

  public static void main(String[] arguments) throws Exception {
    List<Writer> writers = new ArrayList<>();
    for (int number = 0; number < WRITERS; number++) writers.add(new Writer(number, Long.parseLong(arguments[0])));
    writers.forEach(Thread::start);
    for (BufferedReader input = new BufferedReader(new InputStreamReader(System.in)); input.readLine() != null; ) {
      long[] before = writers.stream().mapToLong(writer -> writer.steps).toArray();
      for (int i = 0; i < WRITERS; i++) {
        while (writers.get(i).steps < before[i] + 2) Thread.sleep(5);
      }
      System.out.println(operations + " acknowledged operations, " + errors + " failed streams");
    }
    stopping = true;
    for (Writer writer : writers) writer.join();
    FileSystem fs = FileSystem.get(new Configuration());
    long bytes = 0;
    for (Map.Entry<Path, Long> file : lengths.entrySet()) {
      long length = verify(fs, file.getKey(), 0, file.getValue());
      if (length != file.getValue()) throw new AssertionError(file + " has grown to " + length);
      bytes += length;
    }
    System.out.printf("%d files with %d bytes, %d acknowledged operations, %d appends, %d reads of open files, %d failed streams%n", lengths.size(), bytes,
                      operations.get(), appends.get(), openReads.get(), errors.get());
    Runtime.getRuntime().halt(0);
  }
}
