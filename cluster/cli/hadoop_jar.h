// `hadoop jar FILE ARGUMENTS`: the jars that everybody has are commands here, whatever their folder and version.
//
//   hadoop-streaming-3.4.1.jar               `tusk job streaming`
//   hadoop-mapreduce-examples-3.4.1.jar      wordcount, grep, teragen, terasort and teravalidate: the example jobs beside `tusk`
//
// Thread: pure function.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.h"

namespace tusk::cluster {

// What follows `hadoop jar`, in the words of `tusk`; the example jobs lie in `examples`. kUnimplemented: another jar, whose
// classes nothing here runs.
Result<std::vector<std::string>> TranslateJarCommand(std::vector<std::string> arguments, const std::string& examples);

}  // namespace tusk::cluster
