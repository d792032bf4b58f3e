import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FsShell;
import org.apache.hadoop.util.ToolRunner;

/** `hadoop fs` with webhdfs:// as its file system, verb after verb. usage: ShellVerbs webhdfs://HOST:PORT FOLDER */
public final class ShellVerbs {
  private final Configuration conf = new Configuration();
  private int code;

  /** What the command prints, on both streams, as one text without the dates of listings. */
  private String run(String... arguments) throws Exception {
    PrintStream out = System.out, error = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try (PrintStream both = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
      System.setOut(both);
      System.setErr(both);
      code = ToolRunner.run(conf, new FsShell(), arguments);
    } finally {
      System.setOut(out);
      System.setErr(error);
    }
    return printed.toString(StandardCharsets.UTF_8).strip();
  }

  private void prints(String expected, String... arguments) throws Exception {
    String printed = run(arguments);
    Check.equal(String.join(" ", arguments) + " ended with " + code + " and printed", printed, expected);
  }

  private void tells(String words, String... arguments) throws Exception {
    String printed = run(arguments);
    Check.that(String.join(" ", arguments) + " ended with " + code + " and printed: " + printed, code == 0 && printed.contains(words));
  }

  private void fails(String words, String... arguments) throws Exception {
    String printed = run(arguments);
    Check.that(String.join(" ", arguments) + " ended with " + code + ": " + printed, code != 0 && printed.contains(words));
  }

  private void files(Path folder) throws Exception {
    Path local = Files.writeString(folder.resolve("local"), "some text\n");
    prints("", "-mkdir", "-p", "/shell/d/deep");
    prints("", "-put", local.toString(), "/shell/d/f");
    fails("File exists", "-put", local.toString(), "/shell/d/f");
    prints("", "-put", "-f", local.toString(), "/shell/d/f");
    prints("some text", "-cat", "/shell/d/f");
    prints("", "-appendToFile", local.toString(), "/shell/d/f");
    prints("", "-get", "/shell/d/f", folder.resolve("back").toString());
    Check.equal("what -get wrote", Files.readString(folder.resolve("back")), "some text\nsome text\n");
    prints("", "-getmerge", "/shell/d", folder.resolve("merged").toString());
    Check.equal("what -getmerge wrote", Files.size(folder.resolve("merged")), 20);
    prints("some text\nsome text", "-tail", "/shell/d/f");
    prints("some text\nsome text", "-text", "/shell/d/f");
    prints("", "-cp", "-p", "/shell/d", "/shell/copy");
    prints("", "-mv", "/shell/copy/f", "/shell/copy/g");
    prints("/shell/copy/g\n/shell/d/f", "-find", "/shell", "-name", "[fg]");
    prints("", "-touchz", "/shell/empty");
    prints("Truncated /shell/copy/g to length: 4", "-truncate", "4", "/shell/copy/g");
    prints("", "-cp", "/shell/copy/g", "/shell/copy/h");
    prints("", "-concat", "/shell/d/f", "/shell/copy/g", "/shell/copy/h");
    prints("28  84  /shell/d/f", "-du", "-s", "/shell/d/f");
    fails("No such file or directory", "-ls", "/shell/none");
    prints("", "-test", "-d", "/shell/d");
    run("-test", "-z", "/shell/d/f");
    Check.equal("-test -z of a full file", code, 1);
  }

  private void attributes() throws Exception {
    prints("", "-chmod", "640", "/shell/d/f");
    prints("", "-chown", "ann:staff", "/shell/d/f");
    prints("", "-touch", "-m", "-t", "20200102:030405", "/shell/d/f");
    prints("640 ann staff f 28 regular file 2020-01-02 03:04:05", "-stat", "%a %u %g %n %b %F %y", "/shell/d/f");
    prints("Replication 1 set: /shell/d/f", "-setrep", "1", "/shell/d/f");
    tells("-rw-r-----   1 ann  staff              28 2020-01-02 03:04 /shell/d/f", "-ls", "/shell/d");
    prints("2            1                 28 /shell/d", "-count", "/shell/d");
    tells("/shell/d", "-count", "-e", "/shell/d");
    prints("", "-setfacl", "-m", "user:eve:r--,default:user:eve:rwx", "/shell/d");
    prints("", "-setfacl", "-x", "user:eve,default:user:eve", "/shell/d");
    prints("", "-setfacl", "-b", "/shell/d");
    prints("# file: /shell/d\n# owner: root\n# group: supergroup\nuser::rwx\ngroup::r-x\nother::r-x", "-getfacl", "/shell/d");
    prints("", "-setfattr", "-n", "user.a", "-v", "one", "/shell/d");
    prints("", "-setfattr", "-n", "user.a", "-v", "two", "/shell/d");
    prints("# file: /shell/d\nuser.a=\"two\"", "-getfattr", "-d", "/shell/d");
    tells("MD5-of-", "-checksum", "/shell/d/f");
    tells("Use%", "-df", "/");
  }

  private void removal() throws Exception {
    prints("", "-rm", "/shell/d/f");
    prints("some text\nsome text\nsomesome", "-cat", "/user/root/.Trash/Current/shell/d/f");
    prints("Deleted /shell/empty", "-rm", "-skipTrash", "/shell/empty");
    fails("No such file", "-cat", "/user/root/.Trash/Current/shell/empty");
    fails("Is a directory", "-rm", "/shell/d");
    prints("", "-rmdir", "/shell/d/deep");
    prints("Deleted /shell", "-rm", "-r", "-skipTrash", "/shell");
    run("-expunge", "-immediate");
    Check.equal("-expunge", code, 0);
    fails("No such file", "-ls", "/user/root/.Trash/Current");
  }

  public static void main(String[] arguments) throws Exception {
    ShellVerbs shell = new ShellVerbs();
    shell.conf.set("fs.defaultFS", arguments[0]);
    shell.run("-rm", "-r", "-f", "-skipTrash", "/shell");
    Check.part(() -> shell.files(Path.of(arguments[1])));
    Check.part(shell::attributes);
    Check.part(shell::removal);
    Check.end("hadoop fs");
  }
}
