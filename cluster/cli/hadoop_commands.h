// Translates the commands of `hadoop`, `hdfs` and `mapred` to those of `tusk`. Most have the same name. An unsupported command
// fails with a message that says what to use instead. docs/hadoop.md has the table.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::cluster {

bool IsHadoopName(std::string_view program);  // of argv[0], without its folder

struct HadoopCall {
  std::string configuration;       // the folder of --config; empty: none was named
  std::vector<std::string> words;  // for `tusk`
};
// The example jobs lie in `examples`. kUnimplemented: the command is not there.
Result<HadoopCall> TranslateHadoopCommand(std::string_view program, std::vector<std::string> arguments,
                                          const std::string& examples);

}  // namespace tusk::cluster
