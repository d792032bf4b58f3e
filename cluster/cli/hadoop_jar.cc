#include "cluster/cli/hadoop_jar.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <string_view>

#include "cluster/cli/generic_options.h"
#include "common/base/try.h"
#include "dfs/protocol/hadoop_settings.h"

namespace tusk::cluster {
namespace {

constexpr std::array<std::string_view, 5> kExamples{"grep", "teragen", "terasort", "teravalidate", "wordcount"};

// Properties that are flags of job binaries.
std::string_view FlagOf(std::string_view property) {
  if (property == "mapreduce.job.reduces" || property == "mapred.reduce.tasks") return "--reduces";
  if (property == "mapreduce.job.name" || property == "mapred.job.name") return "--name";
  if (property == "mapreduce.job.queuename" || property == "mapred.job.queue.name") return "--queue";
  if (property == "mapreduce.job.priority" || property == "mapred.job.priority") return "--priority";
  if (property == "textinputformat.record.delimiter") return "--record-delimiter";
  return {};
}

// Refuses a property of a job that would change the example's output, and names one that has no effect.
Status CheckExampleProperty(const std::string& name, const std::string& value) {
  const bool compresses = name == "mapreduce.output.fileoutputformat.compress" || name == "mapred.output.compress";
  if (compresses && value != "false") {
    return InvalidArgument("the property " + name + " cannot be obeyed here; add --compress FORMAT after the arguments");
  }
  if (name.ends_with("textoutputformat.separator") && value != "\t") {
    return InvalidArgument("the property " + name + " cannot be obeyed here; the examples separate key and value with a tab");
  }
  // Tusk's own settings, such as mapreduce.split_bytes, have one dot.
  const bool is_hadoops = name.starts_with("mapred.") || (name.starts_with("mapreduce.") && std::ranges::count(name, '.') > 1);
  TUSK_ASSIGN(const dfs::HadoopMeaning meaning, dfs::FromHadoopProperty(name, value));
  if (is_hadoops && !meaning) std::fprintf(stderr, "hadoop jar: warning: the property %s has no effect in Tusk\n", name.c_str());
  return OkStatus();
}

Result<std::vector<std::string>> ExampleInTusksWords(const std::vector<std::string>& arguments, const std::string& examples) {
  if (arguments.empty() || std::find(kExamples.begin(), kExamples.end(), arguments.front()) == kExamples.end()) {
    return Status(Code::kUnimplemented,
                  "of Hadoop's examples there are wordcount, grep, teragen, terasort and teravalidate here" +
                      (arguments.empty() ? std::string() : ", and no " + arguments.front()));
  }
  TUSK_ASSIGN(const GenericOptions options, TakeGenericOptions({arguments.begin() + 1, arguments.end()}, nullptr));
  std::vector<std::string> words, flags;
  for (const std::string& file : options.hadoop_files) words.insert(words.end(), {"-conf", file});
  if (!options.config_file.empty()) words.insert(words.end(), {"--conf", options.config_file});
  for (const auto& [name, value] : options.properties) {
    if (const std::string_view flag = FlagOf(name); !flag.empty()) {
      flags.insert(flags.end(), {std::string(flag), value});
    } else {
      TUSK_TRY(CheckExampleProperty(name, value));
      words.insert(words.end(), {"-D", name + "=" + value});
    }
  }
  words.insert(words.end(), {"job", "submit", examples + "/" + arguments.front()});
  words.insert(words.end(), options.rest.begin(), options.rest.end());
  words.insert(words.end(), flags.begin(), flags.end());
  return words;
}

}  // namespace

Result<std::vector<std::string>> TranslateJarCommand(std::vector<std::string> arguments, const std::string& examples) {
  if (arguments.empty()) return InvalidArgument("jar wants a file, for example hadoop-streaming.jar");
  const std::string jar = arguments.front();
  const std::string_view name = std::string_view(jar).substr(jar.rfind('/') + 1);
  arguments.erase(arguments.begin());
  const auto is = [&](std::string_view what) {
    return name.starts_with("hadoop") && name.ends_with(".jar") && name.find(what) != std::string_view::npos;
  };
  if (is("examples")) return ExampleInTusksWords(arguments, examples);
  if (!is("streaming")) {
    return Status(Code::kUnimplemented,
                  "nothing here runs the Java classes of " + jar +
                      "; a job is programs that read and write lines (tusk job streaming -help) or a C++ program (docs/jobs)");
  }
  // Some name the jar's main class too.
  if (!arguments.empty() && arguments.front() == "org.apache.hadoop.streaming.HadoopStreaming")
    arguments.erase(arguments.begin());
  arguments.insert(arguments.begin(), {"job", "streaming"});
  return arguments;
}

}  // namespace tusk::cluster
