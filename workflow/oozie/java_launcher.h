// What the actions in Java need to start a JVM.
//
// Thread: constants and a pure function.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tusk::flow::oozie {

// In the list of commands that is stored with an application, this entry says that java.class_path was set.
inline constexpr const char* kOwnJava = "tusk java";

inline constexpr const char* kLauncherOptionProperties[] = {
    "oozie.launcher.mapred.child.java.opts", "oozie.launcher.mapreduce.map.java.opts",
    "oozie.launcher.yarn.app.mapreduce.am.command-opts", "oozie.launcher.javaopts", "oozie.launcher.java-opts"};
// The tasks of a map-reduce action run in the launcher's JVM.
inline constexpr const char* kTaskOptionProperties[] = {"mapred.child.java.opts", "mapreduce.map.java.opts",
                                                        "mapreduce.reduce.java.opts"};

// Splits at white space outside quotes, and drops the quotes.
inline std::vector<std::string> SplitJavaOptions(std::string_view options) {
  std::vector<std::string> words(1);
  char quote = 0;
  for (const char c : options) {
    if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
      quote = quote == 0 ? c : '\0';
    } else if (quote == 0 && static_cast<unsigned char>(c) <= ' ') {
      words.emplace_back();
    } else {
      words.back() += c;
    }
  }
  std::erase(words, "");
  return words;
}

// Runs a map-reduce action. It is started as source code, because Tusk ships no jar.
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
