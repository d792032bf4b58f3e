import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;

/** The client of tests/bench/hadoop_clients. It reads lines of URL LOAD AMOUNT, and answers each with the units of work done and the seconds taken. */
public final class HadoopClientLoad {
  private static final int THREADS = 32;
  private static final Path FILE = new Path("/large"), DIRECTORY = new Path("/bench/names");
  private static final ExecutorService POOL = Executors.newFixedThreadPool(THREADS);
  private static final AtomicLong NAMES = new AtomicLong();

  private static Path newName() {
    long number = NAMES.incrementAndGet();
    return new Path(DIRECTORY, number % 64 + "/" + number);
  }

  private static long repeat(int seconds, Callable<?> call) throws Exception {
    long end = System.nanoTime() + seconds * 1_000_000_000L, calls = 0;
    List<Future<Long>> threads = new ArrayList<>();
    for (int i = 0; i < THREADS; ++i) {
      threads.add(POOL.submit(() -> {
        long count = 0;
        for (; System.nanoTime() < end; ++count) call.call();
        return count;
      }));
    }
    for (Future<Long> thread : threads) calls += thread.get();
    return calls;
  }

  private static long write(FileSystem fs, int mebibytes, byte[] buffer) throws Exception {
    // Without SYNC_BLOCK, HDFS would close the file without syncing it.
    EnumSet<CreateFlag> flags = EnumSet.of(CreateFlag.CREATE, CreateFlag.OVERWRITE, CreateFlag.SYNC_BLOCK);
    try (FSDataOutputStream out = fs.create(FILE, FsPermission.getFileDefault(), flags, 65536, (short) 3, 128 << 20, null)) {
      for (int i = 0; i < mebibytes; ++i) out.write(buffer);
      return out.getPos();
    }
  }

  private static long read(FileSystem fs, int mebibytes, byte[] buffer) throws Exception {
    try (FSDataInputStream in = fs.open(FILE)) {
      for (int i = 0; i < mebibytes; ++i) in.readFully(buffer);
      return in.getPos();
    }
  }

  public static void main(String[] unused) throws Exception {
    byte[] buffer = new byte[1 << 20];
    new Random(1).nextBytes(buffer);
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      String[] words = line.split(" ");
      FileSystem fs = FileSystem.get(URI.create(words[0]), new Configuration());
      fs.mkdirs(DIRECTORY);
      int amount = Integer.parseInt(words[2]);
      long began = System.nanoTime();
      long units = switch (words[1]) {
        case "stat" -> repeat(amount, () -> fs.getFileStatus(DIRECTORY));
        case "mkdir" -> repeat(amount, () -> fs.mkdirs(newName()));
        case "create" -> repeat(amount, () -> { fs.create(newName()).close(); return null; });
        case "write" -> write(fs, amount, buffer);
        case "read" -> read(fs, amount, buffer);
        default -> throw new IllegalArgumentException("unknown load " + words[1]);
      };
      System.out.println(units + " " + (System.nanoTime() - began) / 1e9);
    }
    System.exit(0);
  }
}
