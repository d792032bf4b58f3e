import java.util.concurrent.Callable;

/** What calls gave against what HDFS gives; all differences are told before the program fails. */
final class Check {
  interface Part {
    void run() throws Exception;
  }

  private static int checks, wrong;

  static void that(String what, boolean right) {
    ++checks;
    if (!right) tell(what, new Throwable());
  }

  static void equal(String what, Object found, Object expected) {
    that(what + ": found <" + found + ">, expected <" + expected + ">", String.valueOf(expected).equals(String.valueOf(found)));
  }

  /** That the call ends with this exception, by the name of its class in HDFS's answer or here, and these words. */
  static void refused(String what, String exception, String words, Callable<?> call) {
    ++checks;
    try {
      call.call();
      tell(what + ": expected " + exception + ", but it was done", new Throwable());
    } catch (Exception error) {
      String found = error.toString();
      if (!found.contains(exception) || !found.contains(words)) tell(what + ": expected " + exception + " with \"" + words + "\"", error);
    }
  }

  /** A part that ends early does not keep the next from being tried. */
  static void part(Part part) {
    try {
      part.run();
    } catch (Exception error) {
      tell("ended by an exception", error);
    }
  }

  static void end(String what) {
    System.out.println("Hadoop " + org.apache.hadoop.util.VersionInfo.getVersion() + ", " + what + ": " + (checks - wrong) + " of " + checks
        + " results are HDFS's");
    System.exit(wrong == 0 ? 0 : 1);
  }

  private static void tell(String what, Throwable where) {
    ++wrong;
    StringBuilder text = new StringBuilder(what);
    if (where.getMessage() != null) text.append(": ").append(where);
    for (StackTraceElement frame : where.getStackTrace()) {
      if (frame.getClassName().matches("FileSystemCalls|ShellVerbs")) text.append(" (").append(frame).append(")");
    }
    System.err.println(text);
  }

  private Check() {}
}
