import java.io.*;
import java.security.PrivilegedExceptionAction;
import java.util.*;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.*;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.security.*;
import org.apache.hadoop.security.token.Token;

/** Runs one step for each line of its input with Hadoop's client, and prints one line: the result or the exception. */
public class LoginSteps {
  static final Configuration conf = new Configuration();
  static UserGroupInformation user;
  static FSDataOutputStream open;

  static Credentials credentials(String file) throws IOException {
    return Credentials.readTokenStorageFile(new File(file), conf);
  }

  static Token<?> token(String file) throws IOException {
    return credentials(file).getAllTokens().iterator().next();
  }

  static Object step(String[] words) throws Exception {
    FileSystem fs = new Path(words[0].equals("copy") ? words[1] : "/").getFileSystem(conf);
    switch (words[0]) {
      case "set" -> conf.set(words[1], words[2]);
      case "ticket" -> user = UserGroupInformation.getUGIFromTicketCache(words[1], null);
      case "proxy" -> user = UserGroupInformation.createProxyUser(words[1], user);
      case "claim" -> user = UserGroupInformation.createRemoteUser(words[1]);
      case "add" -> user.addCredentials(credentials(words[1]));
      case "cancel" -> token(words[1]).cancel(conf);
      case "create" -> open = fs.create(new Path(words[1]), true, 4096, (short) 3, 1 << 20);
      case "close" -> open.close();
      case "renew" -> {
        return token(words[1]).renew(conf) > System.currentTimeMillis();
      }
      case "count" -> {
        return fs.listStatus(new Path(words[1])).length;
      }
      case "fetch" -> {
        Credentials fetched = new Credentials();
        fs.addDelegationTokens(words[2], fetched);
        fetched.writeTokenStorageFile(new Path("file://" + new File(words[1]).getAbsolutePath()), conf);
      }
      case "sync" -> {
        open.write(new byte[Integer.parseInt(words[1])]);
        open.hsync();
      }
      case "length" -> {
        try (InputStream in = fs.open(new Path(words[1]))) {
          return in.readAllBytes().length;
        }
      }
      case "copy" -> {
        byte[] bytes = "confidential content ".repeat(100_000).getBytes();
        try (OutputStream out = fs.create(new Path(words[1]))) {
          out.write(bytes);
        }
        try (InputStream in = fs.open(new Path(words[1]))) {
          return Arrays.equals(bytes, in.readAllBytes()) ? fs.getFileStatus(new Path(words[1])).getOwner() : "other bytes";
        }
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
    return "ok";
  }

  public static void main(String[] unused) throws Exception {
    user = UserGroupInformation.getCurrentUser();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      String[] words = line.split(" ");
      try {
        System.out.println(user.doAs((PrivilegedExceptionAction<Object>) () -> step(words)));
      } catch (IOException error) {
        System.out.println(error.toString().replace('\n', ' '));
      }
    }
  }
}
