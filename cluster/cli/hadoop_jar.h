// `hadoop jar FILE ARGUMENTS`: the jars that everybody has are commands here, whatever their folder and version.
//
//   hadoop-streaming-3.4.1.jar               `tusk job streaming`
//   hadoop-mapreduce-examples-3.4.1.jar      wordcount, grep, teragen, terasort and teravalidate: the example jobs beside `tusk`
//   any other jar or example                 `tusk java`
//
// Thread: pure functions, but TranslateJarCommand reads the jar if it exists.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::cluster {

inline constexpr const char* kRunJarClass = "org.apache.hadoop.util.RunJar";

// Whether these bytes of a jar list a class outside the package, such as "org/apache/hadoop/".
bool HasClassOutside(std::string_view jar, std::string_view package);

// What follows `hadoop jar`, in the words of `tusk`; the example jobs lie in `examples`.
Result<std::vector<std::string>> TranslateJarCommand(std::vector<std::string> arguments, const std::string& examples);

}  // namespace tusk::cluster
