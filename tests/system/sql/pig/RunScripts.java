// Runs each script in Apache Pig's local mode, all in one JVM, and writes what it prints and its exit code to NAME.out.
import java.io.PrintStream;

public class RunScripts {
  public static void main(String[] scripts) throws Exception {
    for (String script : scripts) {
      try (PrintStream out = new PrintStream(script.replaceAll("pig$", "out"), "UTF-8")) {
        System.setOut(out);
        String[] arguments = {"-x", "local", "-d", "ERROR", "-l", System.getProperty("java.io.tmpdir"), script};
        out.println("exit " + org.apache.pig.PigRunner.run(arguments, null).getReturnCode());
      }
    }
    System.exit(0);
  }
}
