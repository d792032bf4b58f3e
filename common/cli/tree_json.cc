#include "common/cli/tree_json.h"

#include <iostream>

#include "common/base/json_writer.h"
#include "common/cli/exit_code.h"

namespace tusk::cli {
namespace {

void WriteTree(const CommandTree& tree, JsonWriter& json) {
  json.Object([&] {
    json.Add("name", tree.name, "about", tree.about, "examples", tree.examples);
    json.Array("flags", tree.flags, [&](const CommandFlag& flag) {
      json.Object([&] {
        json.Array("names", flag.names);
        json.Add("value", flag.value, "help", flag.help);
        json.Array("choices", flag.choices);
      });
    });
    json.Array("words", tree.words, [&](const CommandWord& word) {
      json.Object([&] {
        json.Add("name", word.name, "help", word.help, "required", word.required, "several", word.several);
        json.Array("choices", word.choices);
      });
    });
    json.Array("commands", tree.commands, [&](const CommandTree& command) { WriteTree(command, json); });
  });
}

}  // namespace

int PrintTree(const CommandTree& tree) {
  std::string text;
  JsonWriter json(&text);
  WriteTree(tree, json);
  return (std::cout << text << '\n').flush() ? kExitOk : Fail(tree.name, IoError("cannot write to the standard output"));
}

}  // namespace tusk::cli
