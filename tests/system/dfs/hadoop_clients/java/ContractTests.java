import java.io.File;
import java.io.IOException;
import java.security.PrivilegedExceptionAction;
import java.util.HashMap;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSMainOperationsBaseTest;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileContextMainOperationsBaseTest;
import org.apache.hadoop.fs.FileContextTestHelper;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileSystemContractBaseTest;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.contract.AbstractContractConcatTest;
import org.apache.hadoop.fs.contract.AbstractContractContentSummaryTest;
import org.apache.hadoop.fs.contract.AbstractContractCopyFromLocalTest;
import org.apache.hadoop.fs.contract.AbstractFSContract;
import org.apache.hadoop.fs.contract.hdfs.HDFSContract;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.security.Credentials;
import org.apache.hadoop.security.UserGroupInformation;
import org.junit.Before;
import org.junit.runner.Description;
import org.junit.runner.JUnitCore;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunListener;

/** Runs test classes against fs.defaultFS, and prints one line for each test: passed, skipped or failed. usage: ContractTests CLASS... */
public final class ContractTests extends RunListener {
  public static class Concat extends AbstractContractConcatTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new HDFSContract(conf); }
  }

  public static class ContentSummary extends AbstractContractContentSummaryTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new HDFSContract(conf); }
  }

  public static class CopyFromLocal extends AbstractContractCopyFromLocalTest {
    @Override protected AbstractFSContract createContract(Configuration conf) { return new HDFSContract(conf); }
  }

  public static class FileSystemBase extends FileSystemContractBaseTest {
    @Before
    public void connect() throws IOException {
      Configuration conf = new Configuration();
      conf.set("fs.permissions.umask-mode", TEST_UMASK);
      fs = FileSystem.newInstance(conf);
    }
  }

  public static class FileSystemOperations extends FSMainOperationsBaseTest {
    public FileSystemOperations() { super("/operations"); }

    // Some of these tests expect to be denied, so they cannot run as the superuser.
    @Override
    protected FileSystem createFileSystem() throws Exception {
      FileSystem superuser = FileSystem.get(new Configuration());
      // A test of Hadoop 3.3 writes to /test, whatever the root is.
      for (Path root : new Path[] {new Path("/operations"), new Path("/test")}) {
        superuser.mkdirs(root);
        superuser.setOwner(root, "ann", null);
      }
      UserGroupInformation ann = UserGroupInformation.createRemoteUser("ann");
      String tokens = superuser.getConf().get("test.tokens.of.ann");
      if (tokens != null) ann.addCredentials(Credentials.readTokenStorageFile(new File(tokens), superuser.getConf()));
      return ann.doAs((PrivilegedExceptionAction<FileSystem>) () -> FileSystem.get(superuser.getConf()));
    }

    @Override protected IOException unwrapException(IOException error) { return unwrap(error); }
  }

  /** FileContext is the interface that YARN, Delta Lake and Spark's streaming checkpoints use. */
  public static class FileContextOperations extends FileContextMainOperationsBaseTest {
    @Before
    @Override
    public void setUp() throws Exception {
      fc = FileContext.getFileContext(new Configuration());
      super.setUp();
    }

    @Override protected FileContextTestHelper createFileContextHelper() { return new FileContextTestHelper("/context"); }
    @Override protected Path getDefaultWorkingDirectory() { return fc.getHomeDirectory(); }
    @Override protected boolean listCorruptedBlocksSupported() { return true; }
    @Override protected IOException unwrapException(IOException error) { return unwrap(error); }
  }

  private static IOException unwrap(IOException error) {
    return error instanceof RemoteException remote ? remote.unwrapRemoteException() : error;
  }

  private final Map<Description, String> outcomes = new HashMap<>();

  private static String nameOf(Description test) {
    return test.getClassName().replaceAll(".*[.$]", "") + "." + test.getMethodName();
  }

  @Override
  public void testFailure(Failure failure) {
    String trace = failure.getTrimmedTrace().replaceAll("\\s+", " ");
    System.out.println("\nfailed " + nameOf(failure.getDescription()) + ": " + trace.substring(0, Math.min(trace.length(), 500)));
    outcomes.put(failure.getDescription(), "failed");
  }

  @Override
  public void testAssumptionFailure(Failure failure) {
    System.out.println("\nskipped " + nameOf(failure.getDescription()) + ": " + failure.getMessage());
    outcomes.put(failure.getDescription(), "skipped");
  }

  @Override
  public void testFinished(Description test) {
    if (!outcomes.containsKey(test)) System.out.println("\npassed " + nameOf(test));
  }

  public static void main(String[] classes) throws Exception {
    JUnitCore junit = new JUnitCore();
    junit.addListener(new ContractTests());
    for (String name : classes) {
      HDFSContract.createCluster();
      junit.run(Class.forName(name));
    }
    System.exit(0);
  }
}
