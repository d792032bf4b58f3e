import java.io.*;
import org.apache.hadoop.examples.ExampleDriver;

/** Runs one of Hadoop's examples for each argument, in one JVM, because starting one takes longer than these jobs. */
public class RunExamples {
  @SuppressWarnings("removal")
  public static void main(String[] commands) throws Exception {
    Integer[] code = {null};
    System.setSecurityManager(new SecurityManager() {
      public void checkPermission(java.security.Permission permission) {}

      public void checkExit(int status) {
        if (code[0] == null) code[0] = status;
        throw new SecurityException();
      }
    });
    for (String command : commands) {
      code[0] = null;
      try {
        ExampleDriver.main(command.split(" "));
      } catch (SecurityException exited) {
        if (code[0] != 0) throw new IOException(command + " ended with " + code[0]);
      }
    }
  }
}
