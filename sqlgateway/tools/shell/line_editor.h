// Lines typed at a terminal, with a history that outlives the shell, and the Tab key (libedit).
//
// Durability: a statement is in the history file as soon as it has been entered, so that shells side by side keep each other's.
// Thread: main.
#pragma once

#include <histedit.h>

#include <functional>
#include <string>
#include <vector>

#include "common/base/status.h"

namespace tusk::sql::shell {

// In place of the word before the cursor, which is `size` bytes long.
struct Completions {
  size_t size = 0;
  std::vector<std::string> words;
};

class LineEditor {
 public:
  // `complete` gets the line on both sides of the cursor.
  using Complete = std::function<Completions(const std::string& before, const std::string& after)>;
  LineEditor(std::string history_file, Complete complete);  // an empty name: no file
  ~LineEditor();
  LineEditor(const LineEditor&) = delete;

  enum class Got { kLine, kEnd, kInterrupt };
  Got Read(const std::string& prompt, std::string* line);  // with its "\n"
  void Remember(const std::string& statement);

 private:
  static char* PromptOf(EditLine* editor);
  static int ReadLetter(EditLine* editor, wchar_t* letter);
  static unsigned char OnTab(EditLine* editor, int key);
  unsigned char CompleteWord();

  const std::string history_file_;
  const Complete complete_;
  std::string prompt_;
  bool interrupted_ = false;
  EditLine* editor_;
  History* history_;
};

// ~/.local/state/tusk/sql_history, or where XDG_STATE_HOME says; its folder is made. Empty: there is no home.
std::string HistoryFile();

}  // namespace tusk::sql::shell
