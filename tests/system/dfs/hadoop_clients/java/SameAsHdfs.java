import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.PrivilegedExceptionAction;
import java.util.*;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.crypto.CryptoProtocolVersion;
import org.apache.hadoop.fs.*;
import org.apache.hadoop.fs.permission.*;
import org.apache.hadoop.hdfs.DFSClient;
import org.apache.hadoop.hdfs.XAttrHelper;
import org.apache.hadoop.hdfs.protocol.*;
import org.apache.hadoop.io.EnumSetWritable;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.security.UserGroupInformation;

/**
 * Sends the same random calls of ClientProtocol to a real HDFS and to Tusk, as the superuser and as another user, and compares
 * results, exception classes and the resulting trees. Arguments: HDFS_URL TUSK_URL SEED ROUNDS.
 */
public class SameAsHdfs {
  interface Action {
    Object run(ClientProtocol namenode) throws IOException;
  }

  interface Change {
    void run(ClientProtocol namenode) throws IOException;
  }

  record Step(String method, String arguments, Action action) {}

  static final int STEPS_PER_ROUND = 60;
  static final String[] NAMES = {"/a", "/b", "/c", "/a/a", "/a/b", "/b/a", "/a/a/a"};
  static final String[] ACLS = {"user:ann:rwx", "user:bob:r--,group:staff:rw-", "default:user:ann:r-x", "mask::r--", "user::rwx,group::r-x,other::r-x"};
  static final String[] XATTRS = {"user.x", "user.y", "trusted.z"};
  static final int[] MODES = {0777, 0777, 0755, 0700, 01777, 0644};

  // The differences that are meant, as patterns for "METHOD as USER: HDFS'S OUTCOME / TUSK'S OUTCOME".
  static final String[] ACCEPTED = {
      // The call is wrong in two ways, and the checks have another order.
      "\\w+ as ann: (\\w+Exception / AccessControlException|AccessControlException / \\w+Exception)",
      "rename as \\w+: (ParentNotDirectory|AccessControl)Exception / returns false",
      "rename as ann: returns false / AccessControlException",
      "rename2 as \\w+: ParentNotDirectoryException / FileNotFoundException",
      // In a directory that is over its quota, HDFS deletes the old file and then refuses the new one. Tusk replaces it.
      "create as \\w+: NSQuotaExceededException / returns",
      // Tusk throws a subclass.
      "rename2 as \\w+: IOException / File(AlreadyExists|NotFound)Exception",
      // A path below a file is absent for every user, and not only for the superuser.
      "getFileInfo as ann: AccessControlException / returns null",
      // Whoever may see a file's status may see its policy and the names of its attributes.
      "(getStoragePolicy|listXAttrs) as ann: AccessControlException / returns",
      // Tusk checks the directories that it reads for an answer, and HDFS the whole tree.
      "(getQuotaUsage|getSnapshotDiffReport) as ann: AccessControlException / returns",
      // Tusk asks for the right to write even if the file is closed, and for the right to list each changed directory.
      "(recoverLease|getSnapshotDiffReport) as ann: returns( true)? / AccessControlException",
  };

  static Random random;
  static String root;

  static <T> T pick(T[] choices) {
    return choices[random.nextInt(choices.length)];
  }

  static Step change(String method, String arguments, Change change) {
    return new Step(method, arguments, namenode -> {
      change.run(namenode);
      return "done";
    });
  }

  static String describe(HdfsFileStatus status) {
    if (status == null) return "null";
    return String.join(" ", status.getLocalName(), status.isDirectory() ? "directory" : "file", status.getOwner(), status.getGroup(),
        status.getPermission().toString(), "length=" + status.getLen(), "replication=" + status.getReplication(),
        "block=" + status.getBlockSize(), "acl=" + status.hasAcl(), "children=" + status.getChildrenNum(), "policy=" + status.getStoragePolicy(),
        "snapshots=" + status.isSnapshotEnabled());
  }

  static String describe(DirectoryListing listing) {
    return listing == null ? "null" : Arrays.stream(listing.getPartialListing()).map(SameAsHdfs::describe).toList().toString();
  }

  static String describe(List<XAttr> xattrs) {
    TreeMap<String, String> sorted = new TreeMap<>();
    for (XAttr xattr : xattrs) {
      sorted.put(XAttrHelper.getPrefixedName(xattr), xattr.getValue() == null ? "" : new String(xattr.getValue(), StandardCharsets.UTF_8));
    }
    return sorted.toString();
  }

  static String tree(ClientProtocol namenode, String path) throws IOException {
    StringBuilder text = new StringBuilder();
    for (HdfsFileStatus child : namenode.getListing(path, HdfsFileStatus.EMPTY_NAME, false).getPartialListing()) {
      String below = path + "/" + child.getLocalName();
      text.append(path).append('/').append(describe(child));
      if (child.hasAcl()) text.append(namenode.getAclStatus(below).getEntries());
      text.append('\n').append(child.isDirectory() ? tree(namenode, below) : "");
    }
    return text.toString();
  }

  static Step nextStep() {
    String path = root + pick(NAMES), other = root + pick(NAMES), xattr = pick(XATTRS), acl = pick(ACLS), snapshot = "s" + random.nextInt(2);
    boolean flag = random.nextBoolean(), parents = random.nextBoolean();
    FsPermission mode = new FsPermission((short) MODES[random.nextInt(MODES.length)]);
    List<AclEntry> entries = AclEntry.parseAclSpec(acl, true);
    String two = path + " " + other;
    return switch (random.nextInt(45)) {
      case 0, 1, 2, 3, 4 -> new Step("mkdirs", path + " " + mode + " parents=" + parents, n -> n.mkdirs(path, mode, parents));
      case 5, 6, 7, 8 -> new Step("create", path + " " + mode + " overwrite=" + flag, n -> {
        EnumSet<CreateFlag> flags = flag ? EnumSet.of(CreateFlag.CREATE, CreateFlag.OVERWRITE) : EnumSet.of(CreateFlag.CREATE);
        HdfsFileStatus status = n.create(path, mode, "writer", new EnumSetWritable<>(flags), parents, (short) 2, 1 << 20,
            CryptoProtocolVersion.supported(), null, null);
        return describe(status) + n.complete(path, "writer", null, status.getFileId());
      });
      case 9, 10 -> new Step("rename", two, n -> n.rename(path, other));
      case 11, 12 -> change("rename2", two + " overwrite=" + flag, n -> n.rename2(path, other, flag ? Options.Rename.OVERWRITE : Options.Rename.NONE));
      case 13 -> new Step("delete", path + " recursive=" + flag, n -> n.delete(path, flag));
      case 14 -> new Step("getFileInfo", path, n -> describe(n.getFileInfo(path)));
      case 15 -> new Step("getListing", path, n -> describe(n.getListing(path, HdfsFileStatus.EMPTY_NAME, flag)));
      case 16 -> new Step("getBlockLocations", path, n -> n.getBlockLocations(path, 0, 10).getLocatedBlocks());
      case 17 -> new Step("getContentSummary", path, n -> n.getContentSummary(path).toString(true));
      case 18 -> new Step("getQuotaUsage", path, n -> n.getQuotaUsage(path).toString());
      case 19 -> change("setPermission", path + " " + mode, n -> n.setPermission(path, mode));
      case 20 -> change("setOwner", path + " " + flag, n -> n.setOwner(path, flag ? "ann" : null, flag ? null : "staff"));
      case 21 -> new Step("setTimes", path, n -> {
        n.setTimes(path, 1234, -1);
        return n.getFileInfo(path).getModificationTime();
      });
      case 22 -> new Step("setReplication", path, n -> n.setReplication(path, (short) 1));
      case 23 -> new Step("append", path, n -> {
        HdfsFileStatus status = n.append(path, "writer", new EnumSetWritable<>(EnumSet.of(CreateFlag.APPEND))).getFileStatus();
        return n.isFileClosed(path) + " " + n.complete(path, "writer", null, status.getFileId());
      });
      case 24 -> new Step("truncate", path + " " + flag, n -> n.truncate(path, flag ? 1 : 0, "writer"));
      case 25 -> new Step("recoverLease", path, n -> n.recoverLease(path, "writer"));
      case 26 -> new Step("isFileClosed", path, n -> n.isFileClosed(path));
      case 27 -> change("checkAccess", path + " " + flag, n -> n.checkAccess(path, flag ? FsAction.WRITE : FsAction.READ_EXECUTE));
      case 28 -> change("modifyAclEntries", path + " " + acl, n -> n.modifyAclEntries(path, entries));
      case 29 -> change("setAcl", path + " " + acl, n -> n.setAcl(path, entries));
      case 30 -> flag ? change("removeAcl", path, n -> n.removeAcl(path)) : change("removeDefaultAcl", path, n -> n.removeDefaultAcl(path));
      case 31 -> new Step("getAclStatus", path, n -> n.getAclStatus(path) + " " + n.getAclStatus(path).getPermission());
      case 32 -> change("setXAttr", path + " " + xattr + " " + flag, n -> n.setXAttr(path, XAttrHelper.buildXAttr(xattr, new byte[] {'v'}),
          EnumSet.of(flag ? XAttrSetFlag.CREATE : XAttrSetFlag.REPLACE)));
      case 33 -> change("removeXAttr", path + " " + xattr, n -> n.removeXAttr(path, XAttrHelper.buildXAttr(xattr)));
      case 34 -> new Step("getXAttrs", path + " " + flag, n -> describe(n.getXAttrs(path, flag ? null : XAttrHelper.buildXAttrAsList(xattr))));
      case 35 -> new Step("listXAttrs", path, n -> n.listXAttrs(path).stream().map(XAttrHelper::getPrefixedName).sorted().toList());
      case 36 -> change("setQuota", path + " " + flag, n -> n.setQuota(path, flag ? 2 : HdfsConstants.QUOTA_RESET, HdfsConstants.QUOTA_DONT_SET, null));
      case 37 -> change("setStoragePolicy", path + " " + flag, n -> n.setStoragePolicy(path, flag ? "COLD" : "NONE"));
      case 38 -> new Step("getStoragePolicy", path, n -> n.getStoragePolicy(path).toString());
      case 39 -> new Step("getPreferredBlockSize", path, n -> n.getPreferredBlockSize(path));
      case 40 -> new Step("createSnapshot", snapshot, n -> n.createSnapshot(root, snapshot));
      case 41 -> change("deleteSnapshot", snapshot, n -> n.deleteSnapshot(root, snapshot));
      case 42 -> new Step("getSnapshotListing", "", n -> {
        SnapshotStatus[] all = n.getSnapshotListing(root);
        return all == null ? "null" : Arrays.stream(all).map(status -> status.getFullPath().toString()).sorted().toList();
      });
      case 43 -> change("setSpaceQuota", path + " " + flag, n -> n.setQuota(path, HdfsConstants.QUOTA_DONT_SET, flag ? 0 : HdfsConstants.QUOTA_RESET, null));
      default -> new Step("getSnapshotDiffReport", snapshot, n -> n.getSnapshotDiffReport(root, snapshot, "").getDiffList().stream()
          .map(Object::toString).sorted().toList());
    };
  }

  static String outcome(Step step, ClientProtocol namenode) throws IOException {
    try {
      return "returns " + step.action.run(namenode);
    } catch (RemoteException e) {
      return e.getClassName().substring(e.getClassName().lastIndexOf('.') + 1);
    }
  }

  static String brief(String outcome) {
    return outcome.matches("returns (true|false|null)") ? outcome : outcome.split(" ")[0];
  }

  // After changes that cancel out, the two differ in what they report as modified. The trees are compared anyway.
  static List<String> diffEntries(String outcome) {
    String entries = outcome.substring("returns [".length(), outcome.length() - 1);
    return Arrays.stream(entries.split(", ")).filter(entry -> !entry.isEmpty() && !entry.startsWith("M")).toList();
  }

  // HDFS may report what was moved out of a directory that was then deleted as new, and then lists no changes below it. Tusk reports it as renamed.
  static boolean isSameDiff(Step step, String expected, String found) {
    if (!step.method.equals("getSnapshotDiffReport") || !expected.startsWith("returns [") || !found.startsWith("returns [")) return false;
    List<String> hdfs = diffEntries(expected), tusk = diffEntries(found), translated = new ArrayList<>(tusk);
    for (String entry : tusk) {
      if (!entry.startsWith("R") || hdfs.contains(entry)) continue;
      String[] paths = entry.substring(2).split(" -> ");
      if (tusk.stream().noneMatch(other -> other.startsWith("-") && paths[0].startsWith(other.substring(2) + "/"))) continue;
      translated.removeIf(other -> other.equals(entry) || (other.substring(2).startsWith(paths[0] + "/") && !hdfs.contains(other)));
      translated.add("+\t" + paths[1]);
    }
    Collections.sort(translated);
    return translated.equals(hdfs);
  }

  // Tusk's counts and quotas leave out what only snapshots hold.
  static boolean countsSnapshots(Step step, String expected, String found, ClientProtocol hdfs) throws IOException {
    boolean counts = step.method.matches("getContentSummary|getQuotaUsage") && brief(expected).equals(brief(found));
    return (counts || expected.equals("NSQuotaExceededException")) && hdfs.getSnapshotListing(root) != null;
  }

  static ClientProtocol connect(String url, String user) throws Exception {
    PrivilegedExceptionAction<ClientProtocol> open = () -> new DFSClient(URI.create(url), new Configuration()).getNamenode();
    return UserGroupInformation.createRemoteUser(user).doAs(open);
  }

  public static void main(String[] arguments) throws Exception {
    String[] users = {System.getProperty("user.name"), "ann"};
    ClientProtocol[] hdfs = {connect(arguments[0], users[0]), connect(arguments[0], users[1])};
    ClientProtocol[] tusk = {connect(arguments[1], users[0]), connect(arguments[1], users[1])};
    long seed = Long.parseLong(arguments[2]);
    random = new Random(seed);
    TreeMap<String, String> differences = new TreeMap<>();
    int calls = 0, accepted = 0;
    for (int round = 0; round < Integer.parseInt(arguments[3]); round++) {
      root = "/" + seed + "-" + round;
      for (ClientProtocol namenode : List.of(hdfs[0], tusk[0])) {
        namenode.mkdirs(root, new FsPermission((short) 0777), false);
        namenode.allowSnapshot(root);
      }
      String before = "";
      for (int i = 0; i < STEPS_PER_ROUND; i++, calls++) {
        Step step = nextStep();
        int user = random.nextInt(3) / 2;
        String expected = outcome(step, hdfs[user]), found = outcome(step, tusk[user]);
        String expectedTree = tree(hdfs[0], root), foundTree = tree(tusk[0], root);
        if (!expected.equals(found) || !expectedTree.equals(foundTree)) {
          String kind = step.method + " as " + users[user] + ": " + (expected.equals(found) ? "another tree" : brief(expected) + " / " + brief(found));
          if (Arrays.stream(ACCEPTED).anyMatch(kind::matches) || isSameDiff(step, expected, found) || countsSnapshots(step, expected, found, hdfs[0])) {
            accepted++;
          } else {
            String example = String.format("%s%n  HDFS: %s%n  Tusk: %s%nbefore:%n%s%s", step.arguments, expected, found, before,
                expectedTree.equals(foundTree) ? "" : "HDFS after:\n" + expectedTree + "Tusk after:\n" + foundTree);
            differences.merge(kind, example, (a, b) -> a.length() <= b.length() ? a : b);
          }
          // The states may differ from here on, unless both refused the call.
          if (expected.startsWith("returns") || found.startsWith("returns")) break;
        }
        before = expectedTree;
      }
    }
    differences.forEach((kind, example) -> System.out.println("== " + kind + "\n" + example));
    System.out.printf("%d calls, %d accepted differences, %d kinds of other differences%n", calls, accepted, differences.size());
    System.exit(differences.isEmpty() ? 0 : 1);
  }
}
