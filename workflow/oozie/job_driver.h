// The program that runs a map-reduce action in Java. It is started as source code, because Tusk ships no jar.
#pragma once

namespace tusk::flow::oozie {

// In the list of commands that is stored with an application, this entry says that java.class_path was set.
inline constexpr const char* kOwnJava = "tusk java";

inline constexpr const char* kJobDriverSource = R"(import org.apache.hadoop.mapred.*;

public class OozieJobDriver {
  public static void main(String[] arguments) throws Exception {
    JobConf job = new JobConf(arguments[0]);
    job.set("mapreduce.framework.name", "local");
    JobClient.runJob(job);
  }
}
)";

}  // namespace tusk::flow::oozie
