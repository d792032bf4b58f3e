package org.apache.hadoop.fs.contract.hdfs;

import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.contract.AbstractFSContract;
import org.apache.hadoop.fs.contract.AbstractFSContractTestBase;

/** Takes the place of the class of this name in HDFS's test jar, so that its tests use fs.defaultFS instead of a cluster in their process. */
public class HDFSContract extends AbstractFSContract {
  private static FileSystem fs;

  public HDFSContract(Configuration conf) {
    super(conf);
    addConfResource("contract/hdfs.xml");
  }

  public static void createCluster() throws IOException {
    Configuration conf = new Configuration();
    conf.setInt("dfs.blocksize", AbstractFSContractTestBase.TEST_FILE_LEN);
    fs = FileSystem.newInstance(conf);
  }

  public static void destroyCluster() throws IOException {
    fs.close();
  }

  @Override
  public FileSystem getTestFileSystem() {
    return fs;
  }

  @Override
  public String getScheme() {
    return "hdfs";
  }

  @Override
  public Path getTestPath() {
    return new Path("/test");
  }
}
