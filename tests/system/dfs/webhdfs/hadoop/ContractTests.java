import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.contract.AbstractContractAppendTest;
import org.apache.hadoop.fs.contract.AbstractContractConcatTest;
import org.apache.hadoop.fs.contract.AbstractContractContentSummaryTest;
import org.apache.hadoop.fs.contract.AbstractContractCopyFromLocalTest;
import org.apache.hadoop.fs.contract.AbstractContractCreateTest;
import org.apache.hadoop.fs.contract.AbstractContractDeleteTest;
import org.apache.hadoop.fs.contract.AbstractContractGetFileStatusTest;
import org.apache.hadoop.fs.contract.AbstractContractMkdirTest;
import org.apache.hadoop.fs.contract.AbstractContractOpenTest;
import org.apache.hadoop.fs.contract.AbstractContractRenameTest;
import org.apache.hadoop.fs.contract.AbstractContractRootDirectoryTest;
import org.apache.hadoop.fs.contract.AbstractContractSeekTest;
import org.apache.hadoop.fs.contract.AbstractContractSetTimesTest;
import org.apache.hadoop.fs.contract.AbstractContractVectoredReadTest;
import org.apache.hadoop.fs.contract.AbstractFSContract;
import org.apache.hadoop.fs.contract.ContractOptions;
import org.junit.runner.JUnitCore;
import org.junit.runner.Result;
import org.junit.runner.notification.Failure;

/**
 * Hadoop's own tests of what a file system must do, asked for as much as HDFS.
 * usage: ContractTests webhdfs://HOST:PORT
 */
public final class ContractTests {
  static String address;

  private static final String WHOLE = "a file appears when all its bytes are there";
  private static final String BEYOND = "WebHDFS says IOException of an offset beyond the end, not EOFException";
  /** Those that do not hold, and why. */
  private static final Map<String, String> DIFFERENCES = Map.of(
      "Create.testCreatedFileIsImmediatelyVisible", WHOLE,
      "Create.testCreatedFileIsVisibleOnFlush", WHOLE,
      "Create.testSyncable", WHOLE,
      "Seek.testNegativeSeek", "the client refuses to ask, with an exception of its own",
      "Seek.testReadFullyPastEOF", BEYOND,
      "Seek.testSeekPastEndOfFileThenReseekAndRead", BEYOND,
      "Seek.testSeekReadClosedFile", "the client lets a closed stream seek",
      "VectoredRead.testEOFRanges[Buffer type : array]", BEYOND,
      "VectoredRead.testEOFRanges[Buffer type : direct]", BEYOND);

  /** What Hadoop's tests ask of HDFS. */
  private static final List<String> FEATURES = List.of(ContractOptions.IS_CASE_SENSITIVE, ContractOptions.REJECTS_SEEK_PAST_EOF,
      ContractOptions.RENAME_RETURNS_FALSE_IF_DEST_EXISTS, ContractOptions.RENAME_RETURNS_FALSE_IF_SOURCE_MISSING,
      ContractOptions.SUPPORTS_APPEND, ContractOptions.SUPPORTS_ATOMIC_DIRECTORY_DELETE, ContractOptions.SUPPORTS_ATOMIC_RENAME,
      ContractOptions.SUPPORTS_BLOCK_LOCALITY, ContractOptions.SUPPORTS_CONCAT, ContractOptions.SUPPORTS_GETFILESTATUS,
      ContractOptions.SUPPORTS_SEEK, ContractOptions.SUPPORTS_SETTIMES, ContractOptions.SUPPORTS_STRICT_EXCEPTIONS,
      ContractOptions.SUPPORTS_UNIX_PERMISSIONS, ContractOptions.TEST_ROOT_TESTS_ENABLED);

  static final class WebHdfs extends AbstractFSContract {
    WebHdfs(Configuration conf) {
      super(conf);
      for (String feature : FEATURES) conf.setBoolean(getConfKey(feature), true);
    }

    @Override
    public FileSystem getTestFileSystem() throws java.io.IOException {
      return FileSystem.get(java.net.URI.create(address), getConf());
    }

    @Override
    public String getScheme() {
      return "webhdfs";
    }

    @Override
    public Path getTestPath() {
      return new Path("/contract");
    }
  }

  public static class Append extends AbstractContractAppendTest {
    // The client's append() returns before any server has read the request, so that a rename may overtake it. With this option the test waits.
    @Override protected AbstractFSContract createContract(Configuration conf) {
      WebHdfs contract = new WebHdfs(conf);
      conf.setBoolean(contract.getConfKey(ContractOptions.CREATE_VISIBILITY_DELAYED), true);
      return contract;
    }
  }
  public static class Concat extends AbstractContractConcatTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class ContentSummary extends AbstractContractContentSummaryTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class CopyFromLocal extends AbstractContractCopyFromLocalTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class Create extends AbstractContractCreateTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class Delete extends AbstractContractDeleteTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class GetFileStatus extends AbstractContractGetFileStatusTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class Mkdir extends AbstractContractMkdirTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class Open extends AbstractContractOpenTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class Rename extends AbstractContractRenameTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class Seek extends AbstractContractSeekTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class SetTimes extends AbstractContractSetTimesTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class VectoredRead extends AbstractContractVectoredReadTest {
    public VectoredRead(String bufferType) { super(bufferType); }
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }
  public static class RootDirectory extends AbstractContractRootDirectoryTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new WebHdfs(conf); }
  }

  public static void main(String[] arguments) {
    address = arguments[0];
    Result result = JUnitCore.runClasses(Append.class, Concat.class, ContentSummary.class, CopyFromLocal.class, Create.class,
        Delete.class, GetFileStatus.class, Mkdir.class, Open.class, Rename.class, Seek.class, SetTimes.class, VectoredRead.class,
        RootDirectory.class);
    Map<String, Failure> failed = new TreeMap<>();
    for (Failure failure : result.getFailures()) {
      failed.put(failure.getDescription().getTestClass().getSimpleName() + "." + failure.getDescription().getMethodName(), failure);
    }
    List<String> wrong = new ArrayList<>();
    for (Map.Entry<String, Failure> test : failed.entrySet()) {
      if (!DIFFERENCES.containsKey(test.getKey())) wrong.add(test.getKey() + " failed: " + test.getValue().getTrimmedTrace());
    }
    for (String name : DIFFERENCES.keySet()) {
      if (!failed.containsKey(name)) wrong.add(name + " holds now: take it from the list of differences");
    }
    wrong.forEach(System.err::println);
    System.out.println("Hadoop " + org.apache.hadoop.util.VersionInfo.getVersion() + ", contract tests: "
        + (result.getRunCount() - failed.size()) + " hold, " + DIFFERENCES.size() + " known differences");
    System.exit(wrong.isEmpty() ? 0 : 1);
  }
}
