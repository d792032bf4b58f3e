import static org.apache.hadoop.fs.permission.AclEntryScope.ACCESS;
import static org.apache.hadoop.fs.permission.AclEntryScope.DEFAULT;
import static org.apache.hadoop.fs.permission.AclEntryType.USER;

import java.io.FileNotFoundException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.PrivilegedExceptionAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.ContentSummary;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.QuotaUsage;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.fs.Trash;
import org.apache.hadoop.fs.XAttrSetFlag;
import org.apache.hadoop.fs.permission.AclEntry;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.web.WebHdfsFileSystem;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.hadoop.util.VersionInfo;

/**
 * Every call of Hadoop's FileSystem that WebHDFS has, against a cluster with a trash of a day.
 * usage: FileSystemCalls webhdfs://HOST:PORT BLOCK_BYTES
 */
public final class FileSystemCalls {
  private static final Path ROOT = new Path("/java");

  private final WebHdfsFileSystem fs;
  private final URI uri;
  private final int block;

  private FileSystemCalls(String address, int block) throws Exception {
    uri = URI.create(address);
    this.block = block;
    fs = (WebHdfsFileSystem) FileSystem.get(uri, new Configuration());
  }

  private static Path at(String name) {
    return new Path(ROOT, name);
  }

  /** What is wrong with a new file may be told only when it is closed. */
  private static Object closed(FSDataOutputStream out) throws Exception {
    out.close();
    return null;
  }

  private Path write(String name, String text) throws Exception {
    try (FSDataOutputStream out = fs.create(at(name), true)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
    return at(name);
  }

  private String read(Path path) throws Exception {
    try (FSDataInputStream in = fs.open(path)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void files() throws Exception {
    Path file = write("file", "one");
    Check.equal("a new file", read(file), "one");
    Check.refused("create without overwrite", "FileAlreadyExistsException", "/java/file", () -> closed(fs.create(file, false)));
    Check.refused("createNonRecursive", "FileNotFoundException", "/java/none",
        () -> closed(fs.createNonRecursive(at("none/x"), false, 4096, (short) 1, block, null)));
    Check.refused("createNonRecursive of what exists", "FileAlreadyExistsException", "/java/file",
        () -> closed(fs.createNonRecursive(file, false, 4096, (short) 1, block, null)));
    try (FSDataOutputStream out = fs.createFile(file).overwrite(true).blockSize(block).replication((short) 2).build()) {
      out.writeBytes("two");
    }
    Check.equal("createFile().overwrite()", read(file), "two");
    try (FSDataOutputStream out = fs.createNonRecursive(file, FsPermission.getFileDefault(),
             EnumSet.of(CreateFlag.CREATE, CreateFlag.OVERWRITE, CreateFlag.SYNC_BLOCK), 4096, (short) 3, block, null)) {
      out.writeBytes("three");
    }
    Check.equal("createNonRecursive with flags", read(file), "three");
    Check.refused("a flag that means APPEND", "IllegalArgumentException", "op=APPEND",
        () -> closed(fs.createNonRecursive(file, FsPermission.getFileDefault(), EnumSet.of(CreateFlag.CREATE, CreateFlag.APPEND),
            4096, (short) 1, block, null)));
    try (FSDataOutputStream out = fs.append(file)) {
      out.writeBytes(" four");
    }
    Check.equal("append", read(file), "three four");
    Check.that("truncate", fs.truncate(file, 5));
    fs.concat(file, new Path[] {write("part1", "/a"), write("part2", "/b")});
    Check.equal("truncate and concat", read(file), "three/a/b");
    Check.that("the sources are gone", !fs.exists(at("part1")));
    Check.refused("open of nothing", FileNotFoundException.class.getName(), "/java/none", () -> fs.open(at("none")));
    Check.refused("open of a directory", FileNotFoundException.class.getName(), "/java", () -> fs.open(ROOT).read());
  }

  private void seeks() throws Exception {
    byte[] bytes = new byte[3 * block + 17];
    for (int i = 0; i < bytes.length; ++i) bytes[i] = (byte) (i * 31 >> 3);
    Path file = at("large");
    try (FSDataOutputStream out = fs.create(file, true, 65536, (short) 2, block)) {
      out.write(bytes);
    }
    byte[] part = new byte[1000];
    try (FSDataInputStream in = fs.open(file)) {
      for (int offset : new int[] {2 * block - 500, 0, bytes.length - 1000, block}) {
        in.seek(offset);
        in.readFully(part);
        Check.that("seek to " + offset, Arrays.equals(part, Arrays.copyOfRange(bytes, offset, offset + 1000)));
      }
      in.readFully(block - 7, part, 0, 100);
      Check.that("a positional read", Arrays.equals(Arrays.copyOf(part, 100), Arrays.copyOfRange(bytes, block - 7, block + 93)));
      Check.equal("the position after it", in.getPos(), block + 1000);
      in.seek(bytes.length);
      Check.equal("read at the end", in.read(), -1);
    }
    FileStatus status = fs.getFileStatus(file);
    Check.equal("its length", status.getLen(), bytes.length);
    Check.equal("its block size", status.getBlockSize(), block);
    BlockLocation[] blocks = fs.getFileBlockLocations(status, 0, Long.MAX_VALUE);
    Check.equal("its blocks", blocks.length, 4);
    Check.equal("hosts of a block", blocks[1].getHosts().length, 2);
    Check.equal("where a block begins", blocks[2].getOffset(), 2 * block);
    Check.equal("blocks of a part", fs.getFileBlockLocations(file, block, 1).length, 1);
    Check.that("the checksum is HDFS's", fs.getFileChecksum(file).getAlgorithmName().startsWith("MD5-of-"));
    Check.equal("its checksum again", fs.getFileChecksum(file), fs.getFileChecksum(file));
    Check.refused("checksum of nothing", "FileNotFoundException", "/java/none", () -> fs.getFileChecksum(at("none")));
  }

  private void directories() throws Exception {
    Path many = at("many");
    Check.that("mkdirs", fs.mkdirs(many, new FsPermission((short) 0750)));
    for (int i = 0; i < 1200; ++i) fs.mkdirs(new Path(many, String.format("e%04d", i)));
    Check.equal("listStatus", fs.listStatus(many).length, 1200);
    TreeSet<String> names = new TreeSet<>();
    RemoteIterator<FileStatus> each = fs.listStatusIterator(many);
    int listed = 0;
    for (; listed <= 1200 && each.hasNext(); ++listed) names.add(each.next().getPath().getName());
    Check.equal("listStatusIterator, which has once gone on for ever", listed + " " + names.size(), "1200 1200");
    Check.equal("its last name", names.last(), "e1199");
    Check.equal("a glob", fs.globStatus(new Path(many, "e0[0-4]{1,2}[!3-9]")).length, 30);
    Check.equal("a glob over directories", fs.globStatus(new Path("/j?va/m*/e1199")).length, 1);
    Check.that("a glob of nothing", fs.globStatus(new Path(many, "x*")).length == 0);
    write("tree/a/1", "x");
    write("tree/b c/2 +%é", "xy");
    List<String> files = new ArrayList<>();
    for (RemoteIterator<LocatedFileStatus> all = fs.listFiles(at("tree"), true); all.hasNext(); ) {
      files.add(all.next().getPath().toUri().getPath());
    }
    Check.equal("listFiles", files, "[/java/tree/a/1, /java/tree/b c/2 +%é]");
    Check.equal("a name with signs", read(at("tree/b c/2 +%é")), "xy");
    ContentSummary summary = fs.getContentSummary(at("tree"));
    Check.equal("a summary", summary.getDirectoryCount() + " " + summary.getFileCount() + " " + summary.getLength(), "3 2 3");
    Check.refused("a full directory", "PathIsNotEmptyDirectoryException", "tree", () -> fs.delete(at("tree"), false));
    Check.refused("a name with a colon", "InvalidPathException", "/java/12:30", () -> fs.mkdirs(new Path("/java/12:30")));
    Check.refused("a file's name with a colon", "InvalidPathException", "/java/12:30", () -> closed(fs.create(new Path("/java/12:30"))));
    Check.refused("mkdirs below a file", "ParentNotDirectoryException", "/java/file", () -> fs.mkdirs(at("file/x")));
    Check.that("delete", fs.delete(at("tree"), true) && !fs.delete(at("tree"), true));
    Check.that("is for good", !fs.exists(new Path(fs.getHomeDirectory(), ".Trash/Current/java/tree")));
  }

  @SuppressWarnings("deprecation")
  private void renames() throws Exception {
    Path a = write("a", "a"), b = write("b", "b");
    Check.that("rename onto a file", !fs.rename(a, b));
    Check.that("rename of nothing", !fs.rename(at("none"), b));
    Check.refused("rename that says why not", "FileAlreadyExistsException", "/java/b", () -> {
      fs.rename(a, b, Options.Rename.NONE);
      return null;
    });
    fs.rename(a, b, Options.Rename.OVERWRITE);
    Check.equal("rename that overwrites", read(b), "a");
    fs.createSymlink(b, at("link"), false);
    if (!VersionInfo.getVersion().startsWith("3.3.")) {  // which makes links and cannot ask about them
      Check.equal("a link's target", fs.getLinkTarget(at("link")).toUri().getPath(), "/java/b");
      Check.that("it is one", fs.getFileLinkStatus(at("link")).isSymlink());
    }
    Check.equal("through it", read(at("link")), "a");
    fs.mkdirs(at("moved"));
    Check.that("rename into a directory", fs.rename(b, at("moved")) && fs.exists(at("moved/b")));
  }

  private void attributes() throws Exception {
    Path file = write("attributes", "12345");
    fs.setPermission(file, new FsPermission((short) 0640));
    fs.setOwner(file, "ann", "staff");
    fs.setTimes(file, 1_600_000_000_000L, 1_500_000_000_000L);
    Check.that("setReplication", fs.setReplication(file, (short) 1) && !fs.setReplication(ROOT, (short) 1));
    FileStatus status = fs.getFileStatus(file);
    Check.equal("what was set", status.getPermission() + " " + status.getOwner() + " " + status.getGroup() + " "
        + status.getModificationTime() + " " + status.getAccessTime() + " " + status.getReplication(),
        "rw-r----- ann staff 1600000000000 1500000000000 1");
    fs.access(file, FsAction.READ_WRITE);

    AclEntry eve = new AclEntry.Builder().setScope(ACCESS).setType(USER).setName("eve").setPermission(FsAction.READ).build();
    AclEntry bob = new AclEntry.Builder().setScope(DEFAULT).setType(USER).setName("bob").setPermission(FsAction.ALL).build();
    fs.modifyAclEntries(ROOT, Arrays.asList(eve, bob));
    Check.equal("ACL entries", fs.getAclStatus(ROOT).getEntries(), "[user:eve:r--, group::r-x, default:user::rwx, "
        + "default:user:bob:rwx, default:group::r-x, default:mask::rwx, default:other::r-x]");
    Check.that("a status tells of them", fs.getFileStatus(ROOT).hasAcl());
    AclEntry nameOnly = new AclEntry.Builder().setScope(ACCESS).setType(USER).setName("eve").build();
    fs.removeAclEntries(ROOT, List.of(nameOnly));
    fs.removeDefaultAcl(ROOT);
    fs.removeAcl(ROOT);
    Check.equal("none is left", fs.getAclStatus(ROOT).getEntries(), "[]");
    fs.setAcl(file, AclEntry.parseAclSpec("user::rw-,user:eve:r--,group::---,other::---", true));
    Check.equal("setAcl", fs.getAclStatus(file).getEntries(), "[user:eve:r--, group::---]");

    fs.setXAttr(file, "user.a", new byte[] {0, 1, (byte) 255});
    fs.setXAttr(file, "user.b", "text".getBytes(StandardCharsets.UTF_8), EnumSet.of(XAttrSetFlag.CREATE));
    fs.setXAttr(file, "user.none", null);
    Check.equal("getXAttr", Arrays.toString(fs.getXAttr(file, "user.a")), "[0, 1, -1]");
    Check.equal("listXAttrs", new TreeSet<>(fs.listXAttrs(file)), "[user.a, user.b, user.none]");
    Map<String, byte[]> some = fs.getXAttrs(file, List.of("user.b", "user.none"));
    Check.equal("getXAttrs", new String(some.get("user.b"), StandardCharsets.UTF_8) + some.get("user.none").length, "text0");
    fs.removeXAttr(file, "user.none");
    Check.equal("after removeXAttr", fs.getXAttrs(file).size(), 2);
    Check.refused("an attribute that exists", "IOException", "user.a",
        () -> { fs.setXAttr(file, "user.a", new byte[0], EnumSet.of(XAttrSetFlag.CREATE)); return null; });

    fs.setQuota(at("moved"), 10, 1L << 30);
    QuotaUsage quota = fs.getQuotaUsage(at("moved"));
    Check.equal("a quota", quota.getQuota() + " " + quota.getSpaceQuota() + " " + quota.getFileAndDirectoryCount(), "10 1073741824 2");
    fs.setQuota(at("moved"), 2, -1);
    Check.refused("more names than it allows", "NSQuotaExceededException", "/java/moved", () -> fs.mkdirs(at("moved/more")));
    fs.setStoragePolicy(file, "COLD");
    Check.equal("a storage policy", fs.getStoragePolicy(file).getName(), "COLD");
    fs.unsetStoragePolicy(file);
    Check.equal("none of its own", fs.getStoragePolicy(file).getName(), "HOT");
    Check.that("policies", fs.getAllStoragePolicies().size() >= 6);
    fs.satisfyStoragePolicy(file);
  }

  private void snapshots() throws Exception {
    Path directory = at("snapped");
    write("snapped/old", "old");
    write("snapped/gone", "gone");
    Check.refused("a snapshot that is not allowed", "IOException", "not a snapshottable", () -> fs.createSnapshot(directory, "s1"));
    fs.allowSnapshot(directory);
    Check.equal("createSnapshot", fs.createSnapshot(directory, "s0").toUri().getPath(), "/java/snapped/.snapshot/s0");
    fs.renameSnapshot(directory, "s0", "s1");
    write("snapped/old", "changed");
    write("snapped/new", "new");
    fs.delete(at("snapped/gone"), false);
    fs.createSnapshot(directory, "s2");
    Check.equal("what was", read(at("snapped/.snapshot/s1/old")), "old");
    TreeSet<String> changes = new TreeSet<>(Arrays.asList(fs.getSnapshotDiffReport(directory, "s1", "s2").toString().split("\n")));
    for (String change : new String[] {"M\t.", "+\t./new", "-\t./gone"}) Check.that(change + " is in " + changes, changes.contains(change));
    Check.that("it is told as snapshottable", Arrays.stream(fs.getSnapshottableDirectoryList())
        .anyMatch(told -> told.getFullPath().equals(directory)));
    Check.equal("snapshots", fs.listStatus(at("snapped/.snapshot")).length, 2);
    Check.refused("a directory with snapshots", "IOException", "snapshot", () -> fs.delete(directory, true));
    fs.deleteSnapshot(directory, "s1");
    fs.deleteSnapshot(directory, "s2");
    fs.disallowSnapshot(directory);
  }

  private void others() throws Exception {
    Check.equal("home", fs.getHomeDirectory().toUri().getPath(), "/user/root");
    Check.that("its capacity", fs.getStatus(new Path("/")).getCapacity() > 0);
    Check.equal("the trash's minutes", fs.getServerDefaults(ROOT).getTrashInterval(), 1440);
    Path doomed = write("doomed", "doomed");
    Check.that("to the trash", Trash.moveToAppropriateTrash(fs, doomed, fs.getConf()));
    Check.equal("there", read(new Path(fs.getTrashRoot(doomed), "Current/java/doomed")), "doomed");
    Check.equal("trash roots", fs.getTrashRoots(true).size() + " " + fs.getTrashRoots(false).size(), "1 1");
    Check.refused("a delegation token, as of an HDFS without security", "AccessControlException", "secure cluster",
        () -> fs.getDelegationToken("root"));
    Check.refused("erasure coding", "UnsupportedOperationException", "GETECPOLICY", () -> fs.getErasureCodingPolicy(ROOT));
    PrivilegedExceptionAction<FileSystem> connect = () -> FileSystem.newInstance(uri, new Configuration());
    FileSystem eve = UserGroupInformation.createRemoteUser("eve").doAs(connect);
    Check.refused("a stranger's file", "AccessControlException", "eve", () -> closed(eve.create(at("hers"))));
    Check.refused("access", "AccessControlException", "eve", () -> { eve.access(ROOT, FsAction.WRITE); return null; });
    eve.close();
  }

  public static void main(String[] arguments) throws Exception {
    FileSystemCalls calls = new FileSystemCalls(arguments[0], Integer.parseInt(arguments[1]));
    calls.fs.delete(ROOT, true);
    calls.fs.mkdirs(ROOT);
    for (Check.Part part : new Check.Part[] {calls::files, calls::seeks, calls::directories, calls::renames, calls::attributes,
             calls::snapshots, calls::others}) {
      Check.part(part);
    }
    calls.fs.delete(ROOT, true);
    Check.end("FileSystem");
  }
}
