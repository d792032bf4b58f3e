#include "sqlgateway/tools/pig/command/verbs.h"

#include <algorithm>
#include <iostream>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "dfs/shell/verb.h"
#include "sqlgateway/tools/pig/command/local_host.h"

namespace tusk::sql::pig {
namespace {

using Words = std::vector<std::string>;

struct GruntVerb {
  std::string_view name, usage;
  size_t min_words, max_words;
  // The words for `fs` that do the same.
  std::string_view fs_verb{}, fs_flag{};
};

constexpr GruntVerb kGruntVerbs[] = {
    {"cat", "PATH ...", 1, SIZE_MAX},
    {"cd", "[DIRECTORY]", 0, 1},
    {"copyfromlocal", "LOCAL PATH", 2, 2, "-put"},
    {"copytolocal", "PATH LOCAL", 2, 2, "-get"},
    {"cp", "FROM TO", 2, 2, "-cp"},
    {"exec", "[SCRIPT]", 0, SIZE_MAX},
    {"fs", "-VERB ...", 1, SIZE_MAX},
    {"help", "", 0, 0},
    {"ls", "[PATH]", 0, 1},
    {"mkdir", "DIRECTORY", 1, 1, "-mkdir", "-p"},
    {"mv", "FROM TO", 2, 2, "-mv"},
    {"pwd", "", 0, 0},
    {"quit", "", 0, 0},
    {"rm", "PATH ...", 1, SIZE_MAX},
    {"rmf", "PATH ...", 1, SIZE_MAX},
    {"sh", "COMMAND", 1, SIZE_MAX},
};

// Also finds the verbs that Hadoop has deprecated, such as -rmr.
const dfs::shell::Verb* FindFsVerb(std::string_view word) {
  word.remove_prefix(std::min(word.find_first_not_of('-'), word.size()));
  if (word == "rmr" || word == "lsr" || word == "dus") word.remove_suffix(1);
  const auto verbs = dfs::shell::Verbs();
  const auto found = std::ranges::find(verbs, word, &dfs::shell::Verb::name);
  return found == verbs.end() ? nullptr : &*found;
}

// Makes the paths among the words absolute, because `tusk dfs` knows neither `cd` nor local mode.
Status ResolveFsPaths(Runner& runner, Words* words) {
  const dfs::shell::Verb& verb = *FindFsVerb(words->front());
  std::vector<size_t> places;
  Words operands;
  bool has_flags = !verb.takes_expression;
  for (size_t i = 1; i < words->size(); ++i) {
    const std::string& word = (*words)[i];
    if (!has_flags || !word.starts_with('-') || word.size() == 1 ||
        (operands.empty() && verb.dashed.find(word[1]) != std::string_view::npos)) {
      places.push_back(i);
      operands.push_back(word);
      continue;
    }
    has_flags = word != "--";
    const auto option = std::ranges::find(verb.options, text::Trim(word, "-"), &dfs::shell::Option::name);
    if (option == verb.options.end() || option->value.empty() || i + 1 == words->size()) continue;
    if (option->otherwise.empty() || std::ranges::all_of((*words)[i + 1], text::IsDigit)) ++i;
  }
  for (size_t i = 0; i < operands.size(); ++i) {
    if (!verb.paths(i, operands)) continue;
    TUSK_ASSIGN((*words)[places[i]], runner.Resolve(operands[i]));
    if (operands[i].ends_with('/') && !(*words)[places[i]].ends_with('/')) (*words)[places[i]] += '/';
  }
  if (verb.begins_at_home && (operands.empty() || !verb.paths(0, operands)))
    words->insert(places.empty() ? words->end() : words->begin() + static_cast<ptrdiff_t>(places[0]), runner.directory());
  return OkStatus();
}

Status RunFs(Runner& runner, Words words) {
  TUSK_TRY(ResolveFsPaths(runner, &words));
  const std::string name = words[0];
  dfs::shell::Shell shell([&runner]() -> Result<std::shared_ptr<dfs::FileSystem>> { return runner.files(); }, std::cout,
                          std::cerr, true);
  return dfs::shell::RunVerb(shell, std::move(words)) == 0 ? OkStatus() : IoError("fs " + name + " has failed");
}

// Returns the file, or the entries of the directory.
Result<std::vector<dfs::FileStatus>> EntriesOf(Runner& runner, const std::string& word) {
  TUSK_ASSIGN(const std::string path, runner.Resolve(word));
  TUSK_ASSIGN(dfs::FileStatus file, runner.files()->Stat(path));
  if (file.is_directory) return runner.files()->List(path);
  return std::vector{std::move(file)};
}

Status PrintFiles(Runner& runner, const std::string& word) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> files, EntriesOf(runner, word));
  std::string buffer(1 << 20, '\0');
  for (const dfs::FileStatus& file : files) {
    if (file.is_directory) continue;
    TUSK_ASSIGN(const auto input, runner.files()->Open(file.path));
    for (size_t count = 1; count > 0;) {
      TUSK_ASSIGN(count, input->Read(std::as_writable_bytes(std::span(buffer))));
      TUSK_TRY(WriteStandardOutput(std::string_view(buffer).substr(0, count)));
    }
  }
  return OkStatus();
}

std::string UriOf(Runner& runner, const std::string& path) {
  const std::string root = runner.files()->Uri();
  return (root.starts_with("file:") ? "file:" : root) + path;
}

Status ListFiles(Runner& runner, const std::string& word) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> files, EntriesOf(runner, word));
  std::string lines;
  for (const dfs::FileStatus& file : files) {
    lines += UriOf(runner, file.path) +
             (file.is_directory ? "\t<dir>" : "<r " + std::to_string(file.replication) + ">\t" + std::to_string(file.length)) +
             "\n";
  }
  return WriteStandardOutput(lines);
}

// As in Pig, the word is a path and not a pattern.
Status RemovePath(Runner& runner, const std::string& word, bool may_be_missing) {
  TUSK_ASSIGN(const std::string path, runner.Resolve(word));
  if (path == "/") return InvalidArgument("the root directory cannot be removed");
  TUSK_ASSIGN(const auto removal, runner.files()->Delete(path, true, dfs::Trash::kUse));
  return removal.existed || may_be_missing ? OkStatus() : NotFound("File or directory " + word + " does not exist");
}

Status PrintVerbs() {
  std::string help =
      "Statements of Pig Latin end with a semicolon. These end with their line:\n"
      "  dump ALIAS\n  describe ALIAS\n  explain [ALIAS]\n  set NAME VALUE\n  register FILE\n  run SCRIPT\n";
  for (const GruntVerb& verb : kGruntVerbs) help += "  " + std::string(verb.name) + " " + std::string(verb.usage) + "\n";
  return WriteStandardOutput(help);
}

Status CarryOut(const syntax::Statement& verb, Runner& runner) {
  const GruntVerb& known = *std::ranges::find(kGruntVerbs, verb.text, &GruntVerb::name);
  Words words = verb.words;
  if (!known.fs_flag.empty()) words.emplace(words.begin(), known.fs_flag);
  if (!known.fs_verb.empty()) words.emplace(words.begin(), known.fs_verb);
  if (verb.text == "fs" || !known.fs_verb.empty()) return RunFs(runner, std::move(words));
  if (verb.text == "cd") return runner.ChangeDirectory(words.empty() ? runner.files()->HomeDirectory() : words[0]);
  if (verb.text == "pwd") return WriteStandardOutput(UriOf(runner, runner.directory()) + "\n");
  if (verb.text == "ls") return ListFiles(runner, words.empty() ? runner.directory() : words[0]);
  if (verb.text == "help") return PrintVerbs();
  std::string command;
  for (const std::string& word : words) {
    if (verb.text == "cat") TUSK_TRY(PrintFiles(runner, word));
    if (verb.text == "rm" || verb.text == "rmf") TUSK_TRY(RemovePath(runner, word, verb.text == "rmf"));
    command += (command.empty() ? "" : " ") + word;
  }
  return verb.text == "sh" ? RunShellVerb(command) : OkStatus();
}

enum class Effect : uint8_t { kNone, kRepeatable, kOnce };

Effect EffectOf(const syntax::Statement& verb) {
  constexpr std::string_view kReading[] = {"cat",  "cd",      "checksum", "count", "df",   "du", "exec",
                                           "find", "getfacl", "getfattr", "head",  "help", "ls", "pwd",
                                           "quit", "stat",    "tail",     "test",  "text"};
  constexpr std::string_view kRepeatable[] = {"chgrp", "chmod", "chown", "mkdir", "rmf", "setrep", "touchz"};
  const std::string_view name = verb.text == "fs" ? FindFsVerb(verb.words[0])->name : std::string_view(verb.text);
  if (std::ranges::count(kReading, name) > 0) return Effect::kNone;
  const bool is_forced_removal = verb.text == "fs" && name == "rm" && std::ranges::count(verb.words, "-f") > 0;
  return is_forced_removal || std::ranges::count(kRepeatable, name) > 0 ? Effect::kRepeatable : Effect::kOnce;
}

}  // namespace

Status CheckVerb(const syntax::Statement& verb) {
  const auto* const known = std::ranges::find(kGruntVerbs, verb.text, &GruntVerb::name);
  if (known == std::end(kGruntVerbs))
    return ErrorAt(verb.at, "the verb " + verb.text + " is not supported", Code::kUnimplemented);
  if (verb.words.size() < known->min_words || verb.words.size() > known->max_words)
    return ErrorAt(verb.at, "expected " + verb.text + " " + std::string(known->usage));
  if (verb.text != "sh" && std::ranges::count(verb.words, "") > 0)
    return ErrorAt(verb.at, "a word after " + verb.text + " is empty");
  if (verb.text == "fs" && FindFsVerb(verb.words[0]) == nullptr)
    return ErrorAt(verb.at, "fs has no verb " + verb.words[0] + "; `tusk dfs -help` lists them");
  return OkStatus();
}

Status RunVerb(const syntax::Statement& verb, Runner& runner) {
  const Effect effect = EffectOf(verb);
  if (effect == Effect::kNone) return CarryOut(verb, runner);
  return runner.RunEffect(effect == Effect::kRepeatable, [&] { return CarryOut(verb, runner); });
}

}  // namespace tusk::sql::pig
